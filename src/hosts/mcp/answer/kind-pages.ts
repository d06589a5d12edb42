// The pages of `describe` about kinds. A property that several kinds share has its text on one page.
import { oneLine } from '../../../base/index.js';
import { conditionalWordsText, withOfferedWords, type KindDeclaration, type PropertyDeclaration } from '../../../model/index.js';

/** The properties of a program that only the exports read. */
const EXPORTED: ReadonlySet<string> = new Set(['image', 'command', 'port', 'health_path', 'env', 'secrets', 'built_in_tls', 'writable']);

export function kindList(kinds: readonly KindDeclaration[]): string {
  return kinds.map(({ name, doc }) => `- \`${name}\`: ${firstSentence(doc)}`).join('\n');
}

export function sharedPage(kinds: readonly KindDeclaration[]): string {
  const of = (kind: string): PropertyDeclaration[] => kinds.filter(({ name }) => name === kind).flatMap(({ properties }) => properties);
  return [
    '# Shared properties',
    'The page of a kind names those that it has, and its own defaults.',
    of('placed').map(propertyLine).join('\n'),
    '## Programs in exports',
    of('app_server')
      .filter(({ name }) => EXPORTED.has(name))
      .map(propertyLine)
      .join('\n'),
  ].join('\n\n');
}

/** A kind with its own members and defaults, and the names of the others. */
export function kindPage(declared: KindDeclaration, kinds: readonly KindDeclaration[]): string {
  const kind = withOfferedWords(declared);
  const { name, doc, metrics, operations, parts } = kind;
  const isCommon = (declaredBy: string): boolean => declaredBy !== name && (declaredBy === 'placed' || declaredBy === 'component');
  const topics = Map.groupBy(kind.properties, (property) => {
    const parent = kinds.find((each) => each.name === property.declaredBy);
    if (parent?.properties.find((each) => each.name === property.name)?.default !== property.default) return name;
    if (isCommon(parent.name) || EXPORTED.has(property.name)) return 'shared';
    return parent.abstract ? name : parent.name;
  });
  const common = metrics.filter(({ declaredBy }) => isCommon(declaredBy));
  return [
    `# ${name}`,
    oneLine(doc),
    '## Properties',
    (topics.get(name) ?? []).map(propertyLine).join('\n'),
    ...[...topics]
      .filter(([topic]) => topic !== name)
      .map(([topic, others]) => `See the topic \`${topic}\` for \`${others.map((each) => each.name).join(' ')}\`.`),
    ...(metrics.length > 0 ? ['## Metrics'] : []),
    [
      ...metrics.filter((each) => !common.includes(each)).map((each) => `- \`${each.name}\` (${each.dimension}) ${oneLine(each.doc)}`),
      ...(common.length > 0 ? [`- ${code(common.map((each) => each.name))}`] : []),
    ].join('\n'),
    ...conditionalWordsText(kind),
    operations.length > 0 ? `Operations: ${code(operations)}` : '',
    parts.length > 0 ? `Parts: ${code(parts)}` : '',
  ]
    .filter((block) => block !== '')
    .join('\n\n');
}

function firstSentence(doc: string): string {
  return /^.*?\.(?=\s|$)/.exec(oneLine(doc))?.[0] ?? oneLine(doc);
}

function propertyLine({ name, type, default: value, doc, defaultDoc }: PropertyDeclaration): string {
  return `- \`${name}: ${type}${value === null ? '' : ` = ${value}`}\` ${oneLine(`${doc} ${defaultDoc ?? ''}`)}`;
}

function code(words: readonly string[]): string {
  return words.map((word) => `\`${word}\``).join(', ');
}
