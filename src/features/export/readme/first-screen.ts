// The start of the README of an export to AWS: the steps of the first deployment, and the conditions of its verdicts.
import { shortList, sumBy } from '../../../base/index.js';
import type { Plan } from '../../../catalogue/aws-resources/plan.js';
import { archiveOf } from '../programs/application/archives.js';
import { programsOf } from '../programs/application/aws-endpoints.js';
import { FIRST_DEPLOYMENT } from './readme-parts.js';

const SCREEN = { rows: 40, columns: 100 };

/** The steps that differ between the tools. */
export interface ToolSteps {
  readonly prepare: readonly string[];
  readonly deploy: string;
  /** The file in which the tool records the versions of its packages. Absent for a part of another project. */
  readonly lockFile?: string;
}

/** `later` has the sections of the README whose steps follow the deployment. */
export function firstDeployment(plan: Plan, { prepare, deploy, lockFile }: ToolSteps, later: readonly string[]): string {
  const programs = plan.regions.flatMap(programsOf).filter(({ standIn }) => !standIn);
  const hasImages = programs.some((each) => !archiveOf(each));
  const hasDomain = plan.domains.length > 0 && lockFile !== undefined;
  const links = later.map((section) => /^### (.*)/.exec(section)?.[1] ?? '').map((title) => `[${title}](#${anchorOf(title)})`);
  const steps = [
    ...(plan.notes.some(({ warning }) => warning === 'step') ? ['Read the manual steps below. Some come before the deployment.'] : []),
    ...(hasImages ? ['Push the images. Each must meet the [requirements](#containers), or the deployment fails.'] : []),
    ...(programs.some(archiveOf)
      ? ['Build the zip archive of each function. Keep it as a file, or upload it to S3 in the region of the function.']
      : []),
    ...(programs.length > 0 ? schemaSteps(plan) : []),
    ...prepare,
    ...(hasDomain ? ['For a new domain, [create its hosted zone](#a-new-domain) first.'] : []),
    deploy,
    ...(links.length > 0 ? [`${links.join('. ')}.`] : []),
    `Commit the folder with \`.spandrel.json\`${lockFile === undefined ? '' : ` and \`${lockFile}\``}.`,
  ];
  return [FIRST_DEPLOYMENT, steps.map((step, index) => `${index + 1}. ${step}`).join('\n')].join('\n\n');
}

/** A new SQL database has no tables. */
function schemaSteps({ regions }: Plan): string[] {
  const empty = regions.flatMap(({ databases }) => databases.filter(({ follows, migration }) => !follows && migration === undefined));
  const ids = [...new Set(empty.map(({ origin }) => origin.component.replace(/@.*/, '')))];
  const [first] = ids;
  if (first === undefined) return [];
  return [
    `Your program must create the schema of ${shortList(ids.map((id) => `\`${id}\``))}. For a migration task, add \`schedule setup { once: on }\`, a \`worker migrate\` with its \`image\`, \`command\` and \`env\`, and \`flow schema { setup -> migrate -> ${first}: write }\`.`,
  ];
}

function anchorOf(title: string): string {
  return title
    .toLowerCase()
    .replace(/[^\p{L}\p{N}_ -]/gu, '')
    .replaceAll(' ', '-');
}

/** The number of the first `items` that fit on one screen together with the `fixed` texts. Each text starts a line. */
export function fittingCount(fixed: readonly string[], items: readonly string[]): number {
  let free = SCREEN.rows - sumBy(fixed, rowsOf);
  const first = items.findIndex((item) => (free -= rowsOf(item)) < 0);
  return first < 0 ? items.length : first;
}

/** The rows of a text in an editor that wraps lines between words. */
function rowsOf(text: string): number {
  const row = new RegExp(`.{1,${SCREEN.columns}}(?: |$)|.{${SCREEN.columns}}`, 'g');
  return sumBy(text.split('\n'), (line) => line.match(row)?.length ?? 1);
}
