/** Pairs the resources of both tools, and compares all their settings. */
import { awsDefault } from './aws-defaults.js';
import { printed, snakeCase, textsAt, type BuiltResource, type Setting } from './settings.js';

export type Tool = 'terraform' | 'cdk';

/** A value that only one tool has. Two unequal values are two differences. */
export interface Difference {
  readonly only: Tool;
  readonly type: string;
  readonly resource: string;
  /** Empty for a resource without a counterpart, whose value lists its settings. */
  readonly path: string;
  readonly value: string;
}

type Mismatch = Pick<Difference, 'only' | 'path' | 'value'>;
/** The resource of Terraform for each ID of the CDK. */
type Counterparts = Map<string, BuiltResource>;

/** Each round pairs by the references that the last one resolved. The longest chain is key, database, replica, alarm. */
const PAIRING_ROUNDS = 4;
const byNumbers = new Intl.Collator('en', { numeric: true }).compare;

export function differencesBetween(terraform: readonly BuiltResource[], cdk: readonly BuiltResource[]): Difference[] {
  const counterparts = paired(terraform, cdk);
  const taken = new Set(counterparts.values());
  const alone = (only: Tool, { id, type, settings }: BuiltResource): Difference => ({
    only,
    type,
    resource: id,
    path: '',
    value: printed(settings),
  });
  return [
    ...terraform.filter((each) => !taken.has(each)).map((each) => alone('terraform', each)),
    ...cdk.flatMap((each) => {
      const other = counterparts.get(each.id);
      if (!other) return [alone('cdk', each)];
      return mismatches(each.type, other.settings, each.settings, counterparts).map((found) => ({
        ...found,
        type: each.type,
        resource: other.id,
      }));
    }),
  ];
}

/** Pairs the most similar resources of each type, and alarms by their metric. Equal ones, such as shards, pair in the order of their names. */
function paired(terraform: readonly BuiltResource[], cdk: readonly BuiltResource[]): Counterparts {
  const groupsOf = (resources: readonly BuiltResource[]): Map<string, BuiltResource[]> =>
    Map.groupBy(
      resources.toSorted((a, b) => byNumbers(withoutHash(a), withoutHash(b))),
      (each) => `${each.type} ${textsAt(each, 'metric_name')[0]}`,
    );
  const ours = groupsOf(terraform);
  const counterparts: Counterparts = new Map();
  for (let round = 0; round < PAIRING_ROUNDS; round++) {
    for (const [key, theirs] of groupsOf(cdk)) {
      const pairs = closestPairs(
        ours.get(key) ?? [],
        theirs,
        (a, b) => mismatches(a.type, a.settings, b.settings, counterparts).length + nameDistance(a, b),
      );
      for (const { id } of theirs) counterparts.delete(id);
      for (const [a, b] of pairs) counterparts.set(b.id, a);
    }
  }
  return counterparts;
}

/** Returns a number below 1 that grows with the words that only one of two IDs has. */
function nameDistance(a: BuiltResource, b: BuiltResource): number {
  const wordsOf = (resource: BuiltResource): Set<string> => new Set(snakeCase(withoutHash(resource)).match(/[a-z]+/g));
  const ours = wordsOf(a);
  const theirs = wordsOf(b);
  return [...ours, ...theirs].filter((word) => ours.has(word) !== theirs.has(word)).length / 1000;
}

function withoutHash({ id }: BuiltResource): string {
  return id.replace(/[\dA-F]{8}(?:[\da-f]{32})?$/, '');
}

function closestPairs<T>(left: readonly T[], right: readonly T[], distance: (a: T, b: T) => number): [T, T][] {
  const candidates = left.flatMap((a) => right.map((b) => ({ a, b, far: distance(a, b) }))).sort((x, y) => x.far - y.far);
  const taken = new Set<T>();
  const pairs: [T, T][] = [];
  for (const { a, b } of candidates) {
    if (taken.has(a) || taken.has(b)) continue;
    taken.add(a).add(b);
    pairs.push([a, b]);
  }
  return pairs;
}

function mismatches(type: string, terraform: readonly Setting[], cdk: readonly Setting[], counterparts: Counterparts): Mismatch[] {
  const inner = (a: readonly Setting[], b: readonly Setting[]): Mismatch[] => mismatches(type, a, b, counterparts);
  return [...new Set([...terraform, ...cdk].map(({ path }) => path))].flatMap((path) => {
    const ours = valuesAt(type, terraform, path);
    const theirs = valuesAt(type, cdk, path);
    const spelled = theirs.texts.map((text) => spellings(text, counterparts));
    const pairs = closestPairs(ours.blocks, theirs.blocks, (a, b) => inner(a, b).length);
    const unpaired = (blocks: readonly (readonly Setting[])[]): string[] =>
      blocks.filter((each) => !pairs.some((pair) => pair.includes(each))).map(printed);
    const onlyOurs = ours.texts.filter((text) => !spelled.some((all) => all.includes(text)));
    const onlyTheirs = spelled.filter((all) => !all.some((text) => ours.texts.includes(text))).map(([text]) => text!);
    return [
      ...[...onlyOurs, ...unpaired(ours.blocks)].map((value): Mismatch => ({ only: 'terraform', path, value })),
      ...[...onlyTheirs, ...unpaired(theirs.blocks)].map((value): Mismatch => ({ only: 'cdk', path, value })),
      ...pairs.flatMap(([a, b]) => inner(a, b)),
    ];
  });
}

function valuesAt(type: string, settings: readonly Setting[], path: string): { texts: string[]; blocks: (readonly Setting[])[] } {
  const written = settings.filter((each) => each.path === path).map(({ value }) => value);
  const values = written.length > 0 ? written : awsDefault(type, path);
  return { texts: values.filter((each) => typeof each === 'string'), blocks: values.filter((each) => typeof each !== 'string') };
}

/** Returns the ways in which Terraform can write a value of the CDK: with references, with names, or with references for composed ARNs. */
function spellings(text: string, counterparts: Counterparts): string[] {
  if (!text.includes('«')) return [text];
  const translated = (value: string): string => value.replace(/(?<=«)[^»#]+/g, (id) => counterparts.get(id)?.id ?? id);
  const named = (value: string): string => value.replace(/«([^»#]+)»/g, (reference, id: string) => counterparts.get(id)?.name ?? reference);
  return [text, text.replace(/arn:aws:[\w:/-]*(?=«)/g, '')].flatMap((each) => [each, named(each)]).map(translated);
}
