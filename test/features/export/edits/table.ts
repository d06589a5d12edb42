/** The edit table, from the recorded answers of the AWS provider and of the CloudFormation schemas. */
import { readFileSync } from 'node:fs';
import type { Tool } from '../../../../src/catalogue/aws-plan/tool.js';
import type { Exported } from '../../../../src/features/export/index.js';
import { table } from '../../../../src/features/export/output/markdown.js';
import { propertiesText, ROUNDS, type Exports, type Round } from './rounds.js';
import { SUBJECTS, type Subject } from './subjects.js';

export const ANSWERS = new URL('answers.json', import.meta.url);
export const PAGE = new URL('../../../../docs/tables/edit-table.md', import.meta.url);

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

/** Edits with their results. */
type Results = readonly (readonly [edit: string, result: string])[];

function resultsOf({ id }: Subject, answers: Answers, exported: ReadonlyMap<Round, Exports>): Results {
  return ROUNDS.filter(({ edits }) => edits.has(id)).map((round) => {
    const cell = (tool: Tool): string => cellOf(id, answers.rounds[round.name]![tool].changes[id] ?? [], exported.get(round)![tool]);
    return [round.edits.get(id)!, [...new Set([cell('terraform'), cell('cdk')])].join('; CDK: ')];
  });
}

const resultOf = (results: Results, edit: string): string | undefined => results.find(([each]) => each === edit)?.[1];

/** The edits that all subjects get, with the result that most of them have. A loss of data stays at its subject. */
function usualIn(all: readonly Results[]): Results {
  return all[0]!.flatMap(([edit]): Results => {
    const results = all.map((each) => resultOf(each, edit));
    const usual = results.find((result) => results.filter((each) => each === result).length > all.length / 2);
    return usual === undefined || usual.includes('**') || results.includes(undefined) ? [] : [[edit, usual]];
  });
}

function tableOf(results: Results): string {
  const editsOf = new Map<string, string[]>();
  for (const [edit, result] of results) editsOf.set(result, [...(editsOf.get(result) ?? []), edit]);
  const rows = [...editsOf].map(([result, edits]) => [edits.join('; '), result]);
  return table(['Edit', 'Result'], rows);
}

export function pageOf(answers: Answers, exported: ReadonlyMap<Round, Exports>): string {
  const all = SUBJECTS.map((subject) => resultsOf(subject, answers, exported));
  const usual = usualIn(all);
  const sections = SUBJECTS.map(({ kind, before }, index) => {
    const own = all[index]!.filter(([edit, result]) => resultOf(usual, edit) !== result);
    return `## \`${kind}\` with ${propertiesText(kind, before)}\n\n${tableOf(own)}`;
  });
  return `<!-- Written by \`npm run record:edits\`. Change test/features/export/edits, not this file. -->

# Edit table

What a deployment does to an existing store after an edit of the design. [Exports](../reference/exports.md#edits-of-a-deployed-design) explains the results and the protections. A property that neither the first table nor one of its kind lists changes no resource.

A result applies to Terraform and the CDK, unless it has another one after "CDK". That of Terraform is the plan of the AWS provider ${answers.provider} against the state of the first export. That of the CDK compares the synthesised templates by the \`createOnlyProperties\` of the CloudFormation resource schemas. Nothing was deployed to AWS.

\`home\`, \`away\`, \`third\`, \`north\` and \`south\` are regions. \`home\` has 3 zones, and \`north\` has one database. \`remote\` is a database in \`away\`. \`brokers\` and \`spare\` are Kafka clusters.

## Every store

These results apply unless the table of a store lists the edit.

${tableOf(usual)}

${sections.join('\n\n')}
`;
}
