// The reference manual, as Markdown: what the standard library, the design rules and the command line say of themselves. The guide to the language
// (docs/reference/language.md) and the openings in families/ are written by hand.
import { readFileSync } from 'node:fs';
import { standardCatalogue } from '../../../language/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { UNIT_OF } from '../../../src/catalogue/contracts/metrics/units.js';
import { defaultClassText } from '../../../src/catalogue/kinds/default-class-text.js';
import {
  conditionalWordsText,
  inapplicableToKind,
  withOfferedWords,
  modelName,
  type KindDeclaration,
  type MetricDeclaration,
  type PropertyDeclaration,
} from '../../../src/model/index.js';
import { cliPage } from './cli-page.js';
import { CONTENTS } from './contents.js';
import { engineSections } from './engine-sections.js';
import { exportSection } from './export-sections.js';
import { jsonPage } from './json-page.js';
import { rulePages } from './rule-pages.js';
import { SKILL_PAGE, skillPage } from './skill.js';
import { defaultRangesPage } from './default-ranges-page.js';
import { limitsPage } from './limits-page.js';
import { modulesPage } from './modules-page.js';

const FAMILIES: Readonly<Record<string, string>> = {
  edge: 'Edge: users, DNS, load balancers and gateways',
  compute: 'Compute: servers, functions, workers and schedules',
  external: 'External services: payment, mail and model APIs',
  data: 'Data: databases and caches',
  storage: 'Storage: disks, files and objects',
  messaging: 'Messaging: queues and logs',
  search: 'Search',
  analytics: 'Analytics: clusters and jobs',
  observability: 'Observability: metrics, logs, traces and alerts',
  recovery: 'Recovery: backups and disaster recovery',
  place: 'Regions, systems, boxes and quotas',
  common: 'Common properties',
};

const NOTE = '<!-- Written by `npm run docs` from the standard library, the rules and the command line. Change those, not this file. -->\n';

/** The generated pages of the manual, by path below docs/. */
export async function manual(): Promise<ReadonlyMap<string, string>> {
  const { kinds } = await standardCatalogue(LIBRARY);
  const pages = new Map<string, string>();
  const pageOf = new Map(kinds.map((kind) => [kind.name, familyOf(kind)]));
  const families = [...new Set(kinds.map(familyOf))].sort((a, b) => Number(a === 'common') - Number(b === 'common'));
  for (const family of families) {
    const members = kinds.filter((kind) => familyOf(kind) === family);
    pages.set(`kinds/${family}.md`, familyPage(family, members, kinds, pageOf));
  }
  for (const [page, text] of await rulePages(NOTE)) pages.set(page, text);
  pages.set(SKILL_PAGE, await skillPage(kinds, '<!-- Written by `npm run docs`. -->\n'));
  pages.set('tables/terraform-modules.md', modulesPage(NOTE));
  pages.set('reference/cli.md', await cliPage(NOTE));
  pages.set('tables/defaults.md', defaultRangesPage(NOTE));
  pages.set('tables/limits.md', limitsPage(NOTE));
  pages.set('tables/json.md', jsonPage());
  pages.set('README.md', index(kinds, families));
  return pages;
}

function familyOf(kind: KindDeclaration): string {
  return kind.family === '' ? 'common' : kind.family;
}

function index(kinds: readonly KindDeclaration[], families: readonly string[]): string {
  const lines = [
    NOTE,
    CONTENTS,
    '## Kinds',
    '',
    'Everything on the diagram is a component of a kind. The editor shows the same texts in its hovers, and `spandrel kinds NAME` in a terminal.',
    '',
  ];
  for (const family of families) {
    const members = kinds.filter((kind) => familyOf(kind) === family);
    const links = members.map(({ name }) => `[\`${name}\`](kinds/${family}.md#${name})`);
    lines.push(`- **[${FAMILIES[family] ?? family}](kinds/${family}.md)**: ${links.join(', ')}`);
  }
  return `${lines.join('\n')}\n`;
}

function familyPage(
  family: string,
  members: readonly KindDeclaration[],
  all: readonly KindDeclaration[],
  pageOf: ReadonlyMap<string, string>,
): string {
  const lines = [NOTE, `# ${FAMILIES[family] ?? family}`, ''];
  if (family !== 'common') lines.push(openingOf(family), '## Kinds', '');
  lines.push(...members.map(({ name, doc }) => `- [\`${name}\`](#${name}): ${firstSentence(doc)}`), '');
  for (const kind of members) lines.push(...kindSection(withOfferedWords(kind), all, pageOf));
  return `${lines.join('\n').trimEnd()}\n`;
}

/** The uses of a family, and one trade-off. test/docs/tutorial.test.ts runs its command. */
function openingOf(family: string): string {
  return readFileSync(new URL(`families/${family}.md`, import.meta.url), 'utf8').replaceAll('\r\n', '\n');
}

function kindSection(kind: KindDeclaration, all: readonly KindDeclaration[], pageOf: ReadonlyMap<string, string>): string[] {
  const base = all.find(({ name }) => name === kind.extends);
  const linkTo = (name: string): string =>
    `[\`${name}\`](${pageOf.get(name) === familyOf(kind) ? '' : `${pageOf.get(name) ?? ''}.md`}#${name})`;
  const lines = [`## ${kind.name}`, '', kind.doc, ''];
  const facts = [
    ...(kind.abstract ? ['No component is of this kind itself; others extend it.'] : []),
    ...(base ? [`Extends ${linkTo(base.name)}, and has its properties and metrics${exceptionsOf(kind, base)}.`] : []),
    ...conditionalWordsText(kind),
    ...(kind.parts.length > 0 ? [`Parts: ${kind.parts.map((name) => `\`${name}\``).join(', ')}.`] : []),
    ...(kind.operations.length > 0 ? [`Operations: ${kind.operations.map((name) => `\`${name}\``).join(', ')}.`] : []),
  ];
  if (facts.length > 0) lines.push(facts.join(' '), '');
  const example = exampleOf(kind);
  if (example !== null) lines.push('```arch', example, '```', '');

  const { properties } = kind;
  const own = properties.filter(({ declaredBy }) => declaredBy === kind.name);
  if (own.length > 0) lines.push(...propertyTable(own, kind));
  const aliases = kind.aliases.filter((each) => own.some(({ name }) => name === modelName(kind.lineage, each.name)));
  if (aliases.length > 0) lines.push(...aliases.map(({ name, doc, defaultDoc }) => `- \`${name}\`: ${cell(defaultDoc ?? doc)}`), '');
  const inherited = new Map(base?.properties.map((property) => [property.name, property]));
  const changed = properties.filter(
    (property) => property.declaredBy !== kind.name && property.default !== (inherited.get(property.name)?.default ?? null),
  );
  if (changed.length > 0) {
    lines.push(`Other defaults than those of ${linkTo(kind.extends ?? '')}:`, '');
    for (const { name, default: value, defaultDoc } of changed)
      lines.push(`- \`${name}: ${value ?? ''}\`: ${cell([defaultDoc, defaultClassText(kind.lineage, name)].filter(Boolean).join(' '))}`);
    lines.push('');
  }
  const metrics = kind.metrics.filter(({ declaredBy }) => declaredBy === kind.name);
  if (metrics.length > 0) lines.push(...metricTable(metrics));
  return [...lines, ...exportSection(kind), ...engineSections(kind)];
}

/** The end of the sentence about the base of a kind, with the words of the base that do not apply. */
function exceptionsOf(kind: KindDeclaration, base: KindDeclaration): string {
  const namesOf = ({ lineage }: KindDeclaration): string[] => {
    const { properties, metrics } = inapplicableToKind(lineage);
    return [...properties.keys(), ...metrics.keys()];
  };
  const names = namesOf(kind).filter((name) => !namesOf(base).includes(name));
  return names.length === 0 ? ' as well' : `, [except](../reference/language.md#the-words-of-a-kind) ${names.map(code).join(', ')}`;
}

function propertyTable(properties: readonly PropertyDeclaration[], { lineage }: KindDeclaration): string[] {
  return [
    '| Property | Type | Default | |',
    '| --- | --- | --- | --- |',
    ...properties.map(({ name, type, default: value, doc }) => {
      const meaning = `${doc} ${defaultClassText(lineage, name) ?? ''}`;
      return `| \`${name}\` | ${code(type)} | ${value === null ? '' : code(value)} | ${cell(meaning)} |`;
    }),
    '',
  ];
}

function metricTable(metrics: readonly MetricDeclaration[]): string[] {
  return [
    '| Metric | Unit | |',
    '| --- | --- | --- |',
    ...metrics.map(({ name, dimension, doc }) => `| \`${name}\` | ${UNIT_OF[dimension]} | ${cell(doc)} |`),
    '',
  ];
}

/** A component of a kind with the first of its own properties, each at its default: an example that says what may be changed. */
function exampleOf(kind: KindDeclaration): string | null {
  if (kind.abstract || !kind.lineage.includes('component')) return null;
  const written = kind.properties
    .filter(({ declaredBy, default: value }) => declaredBy === kind.name && value !== null)
    .filter(({ default: value }) => value !== null && value.length < 40)
    .slice(0, 3)
    .map(({ name, default: value }) => `  ${name}: ${value ?? ''}`);
  const name = `my_${kind.name}`;
  return written.length > 0 ? `${kind.name} ${name} {\n${written.join('\n')}\n}` : `${kind.name} ${name}`;
}

function code(text: string): string {
  return text === '' ? '' : `\`${text.replaceAll('|', '\\|')}\``;
}

function cell(text: string): string {
  return text.replace(/\s*\n\s*/g, ' ').replaceAll('|', '\\|');
}

function firstSentence(doc: string): string {
  const text = doc.replace(/\s*\n\s*/g, ' ');
  return /^.*?[.:](?=\s|$)/.exec(text)?.[0].replace(/:$/, '.') ?? text;
}
