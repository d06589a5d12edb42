import { variantText } from '../../model/index.js';
import { nameText, type TitledResults } from './titles.js';

/** The design of a run, as far as it is needed to tell runs apart. */
export interface DesignSnapshot {
  /** Changes with the design, but not with comments and positions. */
  readonly hash: string;
  /** Components by id, and their written values by path: `['web.replicas', '8']`. The value of a component is its kind. */
  readonly components: readonly (readonly [id: string, kind: string])[];
  readonly values: readonly (readonly [component: string, property: string, text: string])[];
  /** Hashes of the other parts that change results: `['flow browse', '9c…']`. */
  readonly parts: readonly (readonly [name: string, hash: string])[];
}

interface LabelledRun {
  readonly title: string;
  readonly number?: number;
  readonly results: TitledResults;
  readonly design?: DesignSnapshot;
}

const MAX_DIFFERENCES = 2;
const MAX_VALUE_LENGTH = 40;

/** Names an earlier run by its differences from the shown one: `Run 2: web.replicas was 8`. A run from a file has the name of the file. */
export function runLabel(run: LabelledRun, shown: LabelledRun): string {
  if (run.number === undefined) return run.title;
  const all = [...settingDifferences(run.results, shown.results), ...designDifferences(run.design, shown.design)];
  const more = all.length > MAX_DIFFERENCES ? [`${all.length - MAX_DIFFERENCES} more`] : [];
  const isSame = run.design !== undefined && run.design.hash === shown.design?.hash;
  const texts = all.length > 0 ? [...all.slice(0, MAX_DIFFERENCES), ...more] : [isSame ? 'same design' : run.title];
  return `Run ${run.number}: ${texts.join(', ')}`;
}

function settingDifferences(before: TitledResults, now: TitledResults): string[] {
  const { scenario, titles, seed, run } = before;
  if (variantText(before) !== variantText(now)) return [variantText(before) || 'base design'];
  if (scenario !== now.scenario) return [scenario === null ? 'Steady state' : nameText(titles?.scenarios, scenario)];
  const isSameMethod = (before.quick === undefined) === (now.quick === undefined);
  return [
    ...(seed === now.seed ? [] : [`seed was ${seed ?? 'not set'}`]),
    ...(isSameMethod ? [] : [before.quick ? 'quick answer' : 'full run']),
    ...(isSameMethod && run && run.replications !== now.run?.replications ? [`replications were ${run.replications}`] : []),
  ];
}

function designDifferences(before: DesignSnapshot | undefined, now: DesignSnapshot | undefined): string[] {
  if (!before || !now) return [];
  const components = changedEntries(before.components, now.components);
  const changed = new Set(components.map(([id]) => id));
  const valuesOf = ({ values }: DesignSnapshot): Entry[] =>
    values.filter(([component]) => !changed.has(component)).map(([component, property, text]) => [`${component}.${property}`, text]);
  const [oldParts, newParts] = [new Map(before.parts), new Map(now.parts)];
  return [
    ...components.map(([id, kind]) => (kind === undefined ? `without ${id}` : `with ${kind} ${id}`)),
    ...changedEntries(valuesOf(before), valuesOf(now)).map(([path, text]) => `${path} was ${shortened(text ?? 'not set')}`),
    ...changedEntries(before.parts, now.parts).map(([name]) =>
      oldParts.has(name) ? `${newParts.has(name) ? 'before the edit of' : 'with'} ${name}` : `without ${name}`,
    ),
  ];
}

type Entry = readonly [key: string, value: string];

/** The keys whose values differ, each with its earlier value. */
function changedEntries(before: readonly Entry[], now: readonly Entry[]): (readonly [string, string | undefined])[] {
  const [old, current] = [new Map(before), new Map(now)];
  return [...new Set([...old.keys(), ...current.keys()])]
    .filter((key) => old.get(key) !== current.get(key))
    .map((key) => [key, old.get(key)]);
}

function shortened(text: string): string {
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH - 1)}…` : text;
}
