/** One design has all stores of the edit table. A round edits each store once, so that one plan answers many edits. */
import { createHash } from 'node:crypto';
import { inModelSpelling, modelName } from '../../../../src/model/index.js';
import { exportArchitecture, type Exported } from '../../../../src/features/export/index.js';
import type { Tool } from '../../../../src/catalogue/aws-plan/tool.js';
import { design } from '../design.js';
import { componentText, SUBJECTS, SURROUNDINGS, type Properties, type Subject } from './subjects.js';
import { manifestOf } from '../manifest.js';

export const TOOLS = ['terraform', 'cdk'] as const;
export type Exports = Readonly<Record<Tool, Exported>>;

export interface Round {
  readonly name: string;
  readonly text: string;
  /** The description of the edit, by the name of the store. */
  readonly edits: ReadonlyMap<string, string>;
}

export function propertiesText(kind: string, properties: Properties): string {
  return Object.entries(properties)
    .map(([name, value]) =>
      value === null ? `no \`${modelName([kind], name)}\`` : `\`${inModelSpelling([kind], name, value).join(': ')}\``,
    )
    .join(', ');
}

export function designWith(editOf: (subject: Subject) => Properties | undefined, subjects = SUBJECTS): string {
  const components = subjects.map((subject) => componentText(subject, editOf(subject)));
  return `architecture edits\nregion home "us-east-1" { zones: 3 }\n${SURROUNDINGS}\n${components.join('\n')}`;
}

export const BEFORE = designWith(() => ({}));

function propertyRound(name: string, editOf: (subject: Subject) => Properties | undefined): Round {
  const edits = SUBJECTS.filter(editOf).map((subject) => [subject.id, propertiesText(subject.kind, editOf(subject)!)] as const);
  return { name, text: designWith(editOf), edits: new Map(edits) };
}

function designRound(name: string, text: string): Round {
  return { name, text, edits: new Map(SUBJECTS.map(({ id }) => [id, name])) };
}

export const ROUNDS: readonly Round[] = [
  ...Array.from({ length: Math.max(...SUBJECTS.map(({ edits }) => edits.length)) }, (_, index) =>
    propertyRound(`edit ${index + 1}`, ({ edits }) => edits[index]),
  ),
  propertyRound('tags', () => ({ owner: '"shop"', tags: '{ Team: "a" }' })),
  propertyRound('region', ({ before }) => (before.in === 'home' ? { in: 'third' } : undefined)),
  designRound(
    'renamed',
    designWith(
      () => ({}),
      SUBJECTS.map((each) => ({ ...each, id: `${each.id}_new` })),
    ),
  ),
  designRound(
    'removed from the design',
    designWith(() => ({}), []),
  ),
  designRound('region with a zone more', BEFORE.replace('zones: 3', 'zones: 4')),
  designRound('region with a zone less', BEFORE.replace('zones: 3', 'zones: 2')),
  designRound('standby region added', `${BEFORE}\ndisaster_recovery rescue { strategy: pilot_light primary: home secondary: third }`),
];

/** Exports a design with both tools, into the folders of earlier exports. */
export async function exportsOf(text: string, earlier?: Exports): Promise<Exports> {
  const architecture = await design(text);
  const [terraform, cdk] = TOOLS.map((tool) => exportArchitecture(architecture, tool, earlier ? manifestOf(earlier[tool]) : null));
  return { terraform: terraform!, cdk: cdk! };
}

/** The export before all rounds. */
export function recordedExports(): Promise<Exports> {
  return exportsOf(BEFORE);
}

/** The lines of an export that define its resources, without comments and layout. */
export function codeOf({ files }: Exported): string[] {
  return files
    .filter(({ path }) => /^(?!variables|outputs)\w+\.tf$|^modules\/\w+\/(?:main|variables)\.tf$|^lib\/(?!config).*\.ts$/.test(path))
    .flatMap(({ text }) => text.replaceAll(' ', '').split('\n'))
    .filter((line) => !/^(?:#|\/\/|\/?\*|$)/.test(line));
}

/** Identifies the question to which an answer was recorded. */
export function fingerprintOf(before: Exported, after: Exported): string {
  return createHash('sha256')
    .update([...codeOf(before), ...codeOf(after)].join('\n'))
    .digest('hex')
    .slice(0, 16);
}
