// Splits a design into parts that share no flow or component, and assigns each verdict of a run to its part. `conditions.ts` solves many
// variants of a design to find the defaults on which a verdict depends. A part is faster to solve than the whole, and gets its own budget.
// It also has the regions, the telemetry and all that the scenario acts on. It is used only if solving it alone gives the same metrics.
import { memoiseByObject, withFields } from '../../../base/index.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { kindNamed } from '../../../catalogue/contracts/metrics/units.js';
import { expectedMetricOf } from '../../../catalogue/contracts/scenarios/expectations.js';
import { EVERYTHING, isKind, type Architecture, type Expectation, type Scenario } from '../../../model/index.js';
import { compiledOf } from '../../compile/compile.js';
import { solveCandidate } from '../../judge/solve.js';
import {
  componentKeys,
  flowStateKey,
  indirectlyActingComponents,
  linkedGroups,
  namedComponents,
  subjectKeys,
  stringsInValue,
  type LinkedGroupNumbers,
} from '../trials/parts/links.js';
import { subDesign } from '../trials/parts/sub-design.js';
import { rejudge } from '../../judge/verdict/judge.js';

/** The relative difference between a metric of a part and of its design that the solver's iterations can cause. */
const AGREEMENT_TOLERANCE = 1e-3;
/** Removing up to this many components without requests saves less than the further solution of a part costs. */
const MAX_IDLE_COMPONENTS = 12;

/** A run of a design, with the solver's results without a scenario. */
export interface JudgedDesign {
  readonly design: Architecture;
  readonly results: RunResults;
  readonly solved: RunResults;
}

interface ConnectedPart extends JudgedDesign {
  /** The position of each of its verdicts in the whole run. Null for a verdict of another part. */
  readonly positions: readonly (number | null)[];
}

/**
 * Returns the parts that have a passing or failing verdict. A verdict is tested in the whole design when it concerns all parts or something
 * shared, or when its part gives other metrics alone.
 */
export function connectedParts(whole: JudgedDesign): ConnectedPart[] {
  const { design, results } = whole;
  const groups = groupsOf(design);
  const scenario = design.scenarios.find(({ name }) => name === results.scenario);
  const { expectations } = scenario ?? design;
  const undivided = [{ ...whole, positions: expectations.map((_, position) => position) }];
  if (groups.size === 0) return undivided;

  const affected = scenario ? affectedKeys(scenario, design).flatMap((key) => groups.get(key) ?? []) : [];
  const verdicts = expectations.flatMap((expectation, position) => {
    if ((results.expectations[position]?.passed ?? null) === null) return [];
    const own = subjectKeys(expectation, design).map((key) => groups.get(key));
    const kept = new Set([...own, ...affected]);
    const isKept = (key: string): boolean => !groups.has(key) || kept.has(groups.get(key));
    const isWhole = expectation.subject === null || kept.has(undefined) || !isWorthDividing(design, isKept);
    return { position, isKept, name: isWhole ? null : [...kept].map(String).sort().join() };
  });
  const parts: ConnectedPart[] = [];
  const remaining: number[] = [];
  for (const [name, own] of Map.groupBy(verdicts, (each) => each.name)) {
    const positions = own.map(({ position }) => position);
    const part = name !== null && own[0] ? partOf(whole, own[0].isKept, scenario, positions) : null;
    if (part) parts.push(part);
    else remaining.push(...positions);
  }
  if (parts.length === 0) return undivided;
  return remaining.length === 0 ? parts : [...parts, restOf(whole, remaining)];
}

/** False for a flow that nothing links to a component. */
export function isLinkedFlow(flow: string, component: string, design: Architecture): boolean {
  const [own, other] = [flowStateKey(flow), component].map((key) => groupsOf(design).get(key));
  return own === undefined || other === undefined || own === other;
}

function isWorthDividing({ flows, components }: Architecture, isKept: (key: string) => boolean): boolean {
  return flows.some(({ name }) => !isKept(flowStateKey(name))) || components.filter(({ id }) => !isKept(id)).length > MAX_IDLE_COMPONENTS;
}

/**
 * Numbers the groups of linked flows and components. A key is the id of a component or a `flowStateKey`, and a key without a group belongs
 * to every part. Regions and telemetry have no group. An alert joins the group that it watches. A component that can act on others, such as
 * a recovery plan, has a group only when it is linked to a flow.
 */
const groupsOf = memoiseByObject((design: Architecture): LinkedGroupNumbers => {
  if (new Set(design.flows.map(({ origin }) => origin)).size < 2 && design.components.length <= MAX_IDLE_COMPONENTS) return new Map();
  const indirect = indirectlyActingComponents(design);
  const named = namedComponents(design);
  const shared = new Set(design.components.flatMap((each) => (isKind(each, 'region') ? each.id : [])));
  for (const component of indirect) {
    const { id, kind, properties } = component;
    if (isKind(component, 'alert')) {
      const watched = design.flows.filter(({ name }) => stringsInValue(properties.when).includes(name));
      named.set(id, [...(named.get(id) ?? []), ...watched.map(({ name }) => flowStateKey(name))]);
    } else if (kindNamed(design, kind)?.family === 'observability') {
      named.delete(id);
      shared.add(id);
    }
  }
  const groups = linkedGroups(design, compiledOf(design).network, named, shared);
  const common = new Set(indirect.map(({ id }) => groups.get(id)));
  for (const { name } of design.flows) common.delete(groups.get(flowStateKey(name)));
  return new Map([...groups].filter(([, group]) => !common.has(group)));
});

/** The components that the load and the events of a scenario name. A region stands for its components in each part. */
function affectedKeys({ load, events }: Scenario, design: Architecture): string[] {
  const targets = events.flatMap(({ target, other }) => [target.component, (other ?? target).component]);
  return [...load.map(({ users }) => users), ...targets].filter((id) => id !== EVERYTHING).flatMap((id) => componentKeys(id, design));
}

/** Builds and solves the part for the verdicts at `positions`. Null when its metrics differ from those of the whole design. */
function partOf(
  whole: JudgedDesign,
  isKept: (key: string) => boolean,
  scenario: Scenario | undefined,
  positions: readonly number[],
): ConnectedPart | null {
  const expectations = itemsAt((scenario ?? whole.design).expectations, positions);
  const design: Architecture = {
    ...subDesign(whole.design, ({ name }) => isKept(flowStateKey(name)), isKept),
    ...(scenario ? { scenarios: [{ ...scenario, expectations }] } : { expectations }),
  };
  const solved = solveCandidate(design);
  const isSame = solved.error === undefined && expectations.every((each) => agreeIn(each, whole.solved, solved));
  if (!isSame) return null;
  return {
    design,
    solved,
    results: withFields(whole.results, { expectations: () => itemsAt(whole.results.expectations, positions) }),
    positions,
  };
}

/**
 * The whole design for the remaining verdicts. It stays the same object, so its cached solutions apply. The other verdicts are marked as
 * not known, so that no search tests them.
 */
function restOf(whole: JudgedDesign, positions: readonly number[]): ConnectedPart {
  const own = whole.results.expectations.map((verdict, position) =>
    positions.includes(position) ? verdict : rejudge(verdict, { type: 'not-run', effect: 'opens' }),
  );
  return {
    ...whole,
    results: withFields(whole.results, { expectations: () => own }),
    positions: own.map((_, position) => (positions.includes(position) ? position : null)),
  };
}

/** True when two solutions agree in the metric of an expectation, and in the traffic of its subject. */
function agreeIn(written: Expectation, one: RunResults, other: RunResults): boolean {
  const { period: _, ...expectation } = written;
  return [expectation.metric, 'mean', 'throughput'].every((metric) => {
    const [first = null, second = null] = [one, other].map((results) => expectedMetricOf({ ...expectation, metric }, results)?.value);
    return first === null || second === null ? first === second : Math.abs(first - second) <= AGREEMENT_TOLERANCE * Math.abs(first);
  });
}

function itemsAt<T>(items: readonly T[], positions: readonly number[]): T[] {
  return positions.flatMap((position) => items.slice(position, position + 1));
}
