/** The edit table, from the recorded answers of the AWS provider and of the CloudFormation schemas. */
import { readFileSync } from 'node:fs';
import type { Tool } from '../../../../src/features/export/edits/stores.js';
import type { Exported } from '../../../../src/features/export/index.js';
import { table } from '../../../../src/features/export/markdown.js';
import { propertiesText, ROUNDS, TOOLS, type Exports, type Round } from './rounds.js';
import { SUBJECTS, type Subject } from './subjects.js';

export const ANSWERS = new URL('answers.json', import.meta.url);
export const PAGE = new URL('../../../../docs/reference/edit-table.md', import.meta.url);

/** The changes of a round by store. A change is `ACTION RESOURCE`, followed by ` = PROTECTION` if it takes away a resource with data. */
export interface Answer {
  readonly fingerprint: string;
  readonly changes: Readonly<Record<string, readonly string[]>>;
}

export interface Answers {
  /** The version of the AWS provider. */
  readonly provider: string;
  readonly rounds: Readonly<Record<string, Readonly<Record<Tool, Answer>>>>;
}

export const UNPROTECTED = 'unprotected';

export function readAnswers(): Answers {
  return JSON.parse(readFileSync(ANSWERS, 'utf8')) as Answers;
}

/** The protections of the resources with data that some changes take away. */
export function protectionsIn(changes: readonly string[] = []): string[] {
  return [...new Set(changes.flatMap((change) => change.split(' = ').slice(1)))];
}

function cellOf(id: string, changes: readonly string[], { notes }: Exported): string {
  const has = (action: string): boolean => changes.some((change) => change.startsWith(`${action} `));
  const protections = protectionsIn(changes);
  if (protections.length > 0) return `**${has('replace') || has('create') ? 'replaced' : 'removed'}**: ${protections.join(', ')}`;
  if (notes.some((note) => note.startsWith(`${id}: It keeps`))) return 'kept';
  if (has('move')) return 'moved';
  return changes.length > 0 ? 'in place' : 'unchanged';
}

function sectionOf({ id, kind, before }: Subject, answers: Answers, exported: ReadonlyMap<Round, Exports>): string {
  const rows = new Map<string, string[]>();
  for (const round of ROUNDS.filter(({ edits }) => edits.has(id))) {
    const cells = TOOLS.map((tool) => cellOf(id, answers.rounds[round.name]![tool].changes[id] ?? [], exported.get(round)![tool])).join(
      '\n',
    );
    rows.set(cells, [...(rows.get(cells) ?? []), round.edits.get(id)!]);
  }
  return `## \`${kind}\` with ${propertiesText(before)}\n\n${table(
    ['Edit', 'Terraform', 'CDK'],
    [...rows].map(([cells, edits]) => [edits.join('; '), ...cells.split('\n')]),
  )}`;
}

export function pageOf(answers: Answers, exported: ReadonlyMap<Round, Exports>): string {
  return `<!-- Written by \`npm run record:edits\`. Change test/features/export/edits, not this file. -->

# Edit table

What a deployment does to an existing store after an edit of the design. [Exports](exports.md#edits-of-a-deployed-design) explains the results and the protections. A property that no table of its kind lists changes no resource.

The Terraform column is the plan of the AWS provider ${answers.provider} against the state of the first export. The CDK column compares the synthesised templates by the \`createOnlyProperties\` of the CloudFormation resource schemas. Nothing was deployed to AWS.

\`home\`, \`away\`, \`third\`, \`north\` and \`south\` are regions. \`home\` has 3 zones, and \`north\` has one database. \`remote\` is a database in \`away\`. \`brokers\` and \`spare\` are Kafka clusters.

${SUBJECTS.map((subject) => sectionOf(subject, answers, exported)).join('\n\n')}
`;
}
