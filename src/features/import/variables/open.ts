// Variables that may have another value in production, and the facts that follow from them.
import { shortList } from '../../../base/index.js';
import { sorted } from '../data.js';
import { PRODUCTION, stageOfName, stemOf } from '../deployments/stages.js';
import type { Repository } from '../evidence/repository.js';
import { optionalText, type Disk } from '../input/disk.js';
import { alsoAssumed, assumed, ImportError, type Component, type Notes, type System } from '../system.js';
import { doubt } from '../unread/settings.js';
import { choosesStage, type GivenVariables, type Values } from './given.js';
import { pipelineValues } from './pipelines.js';

interface OpenVariable {
  readonly name: string;
  /** Its likely value in production. That of a pipeline is only compared, never shown. */
  readonly value: string;
  readonly places: readonly string[];
  /** The environment that its default chooses. */
  readonly stage?: string;
}

/** The defaults that choose another environment than production, and the variables that a pipeline sets. */
export function openVariables({ uses, values }: GivenVariables, repository: Repository, disk: Disk, notes: Notes): OpenVariable[] {
  const unset = [...uses].filter(([name]) => !values.has(name));
  const pipelines = unset.length === 0 ? undefined : pipelineValues(repository);
  return unset.flatMap(([name, { place, usual = '' }]): OpenVariable[] => {
    const set = pipelines?.get(name);
    const stage = choosesStage(name) ? stageOfName(usual) : undefined;
    if (stage === undefined)
      return set && set.value !== usual && !choosesStage(name) ? [{ name, value: set.value, places: [set.place] }] : [];
    notes.read.add(`${place}: the default of ${name} chooses ${stage}`);
    if (stage === PRODUCTION) return [];
    if (set && /^(?:prod|prd|production)$/i.test(set.value)) return [{ name, stage, value: set.value, places: [place, set.place] }];
    return [{ name, stage, value: spellingIn([...notes.contents.referenced.keys()], disk), places: [place] }];
  });
}

/** The most frequent word for production in the strings and keys of some files. */
function spellingIn(paths: readonly string[], disk: Disk): string {
  const words = paths.flatMap((path) => optionalText(disk, path)?.match(/(?<=["'\s])(?:prod|prd|production)(?=["':]| *=)/g) ?? []);
  return sorted([...Map.groupBy(words, (word) => word)], ([, all]) => [-all.length])[0]?.[0] ?? PRODUCTION;
}

/** The identity of each component in all environments. */
function keysOf({ components }: System): Map<Component, string> {
  const alike = Map.groupBy(components, ({ kind, name, scope = '' }) => `${kind} ${stemOf(name)} ${stemOf(scope)}`);
  return new Map([...alike].flatMap(([key, own]) => own.map((each, index) => [each, `${key} ${index}`] as const)));
}

/**
 * Reads the sources again with the likely values, marks the properties and calls that differ, and asks for those values. Returns a clause
 * for the first line when a default has chosen the environment.
 */
export function doubtOpenVariables(
  system: System,
  open: readonly OpenVariable[],
  read: (values: Values) => System,
  notes: Notes,
): string | undefined {
  if (open.length === 0) return undefined;
  try {
    return doubtDifferences(system, read(new Map(open.map(({ name, value }) => [name, value]))), open, notes);
  } catch (error) {
    if (!(error instanceof ImportError)) throw error;
    const selectors = open.filter(({ stage }) => stage !== undefined);
    if (selectors.length < open.length) return doubtOpenVariables(system, selectors, read, notes);
    // The sources cannot be read for production, so they prove nothing about it.
    return doubtDifferences(system, { components: [], calls: [] }, open, notes);
  }
}

function doubtDifferences(system: System, other: System, open: readonly OpenVariable[], notes: Notes): string | undefined {
  const keys = new Map([...keysOf(system), ...keysOf(other)]);
  const twins = new Map(other.components.map((each) => [keys.get(each), each.properties]));
  const selectors = open.filter(({ stage }) => stage !== undefined);
  const reason =
    shortList(
      selectors.map(({ name, stage = '' }) => `${name} defaults to ${stage}`),
      2,
    ) || 'a pipeline sets its variable';
  const newValues = new Set<unknown>();
  for (const component of system.components) {
    const twin = twins.get(keys.get(component));
    for (const name of new Set([...component.properties.keys(), ...(twin?.keys() ?? [])])) {
      const [own, theirs] = [component.properties.get(name), twin?.get(name)];
      if (twin && (typeof own?.value === 'object' || (own?.value === theirs?.value && own?.isAssumed === theirs?.isAssumed))) continue;
      doubt(component, [name], reason);
      newValues.add(theirs?.value);
    }
  }
  const pairsOf = ({ calls }: System): string[] => calls.map(({ from, to }) => [keys.get(from), keys.get(to)].join());
  const [pairs, kept] = [pairsOf(system), new Set(pairsOf(other))];
  for (const [index, call] of system.calls.entries())
    if (!kept.has(pairs[index] ?? '')) system.calls[index] = { ...call, ...(call.note ? alsoAssumed(call, reason) : assumed(reason)) };
  const hasSameCalls = new Set(pairs).size === kept.size && pairs.every((pair) => kept.has(pair));
  if (newValues.size === 0 && hasSameCalls && other.components.length === system.components.length) return undefined;
  if (selectors.length > 0) {
    const options = selectors.map(({ name, value }) => `--var ${name}=${value}`).join(' ');
    notes.questions.add(
      'deployment',
      `Which environment is meant? ${reason}; for production, import with \`${options}\`.`,
      selectors.flatMap(({ places }) => places),
    );
    return `${reason}, and production differs`;
  }
  // One evaluation has all values, so it does not tell which of them has caused a difference.
  const likely = sorted(open, ({ name, value }) => [!newValues.has(value) && !newValues.has(`"${value}"`), !/HOST|UR[IL]/i.test(name)]);
  const names = likely.map(({ name }) => name);
  notes.questions.add(
    'deployment',
    `What are the production values of ${shortList(names, 4)}? A pipeline sets values that change the design; import with \`--var NAME=VALUE\`.`,
    likely.flatMap(({ places }) => places),
  );
  return undefined;
}
