import type { Architecture, Scenario } from '../model/index.js';
import type { Results } from '../modelling/metrics/results.js';
import { runGapOf } from '../modelling/metrics/run-gap.js';
import type { MetricChange, ObjectiveChange } from './comparison.js';
import type { Design } from './design.js';
import { aligned, type Sides } from './edits.js';
import { gapOf, runGaps, type Compared, type Gap } from './gaps.js';
import { metricChanges } from './metrics.js';
import { objectiveChanges, objectiveGaps } from './objectives.js';

/** Simulates a scenario, or with null the steady state. Both designs should get the same seed. */
export type Simulate = (architecture: Architecture, scenario: string | null) => Promise<Results>;

/**
 * Adds the outcomes of the scenarios to a comparison. The steady state is simulated when the solver leaves one of its expectations open.
 * Runs that no edit affects are left out: their differences would be random.
 */
export async function simulateBoth(solved: Compared, before: Design, after: Design, sides: Sides, simulate: Simulate): Promise<Compared> {
  const { matching, label } = sides;
  const isOpen = after.results.expectations.some(({ passed }) => passed === null) && isAffected(solved, null);
  const hadSystem = before.architecture.components.length > 0;
  const runs = [
    ...(isOpen ? [{ name: null, oldName: null, old: hadSystem ? before.architecture : null, current: after.architecture }] : []),
    ...affectedScenarios(solved, sides).map(({ old, current }) => ({ name: current.name, oldName: old?.name ?? null, old, current })),
  ];

  let objectives: readonly ObjectiveChange[] = solved.objectives;
  const metrics = [...solved.metrics];
  const gaps = isOpen ? solved.gaps.flatMap(afterSteadyRun) : [...solved.gaps];
  const simulated: string[] = [];
  for (const { name, oldName, old, current } of runs) {
    const was = old ? await simulate(sides.before, oldName) : null;
    const is = await simulate(sides.after, name);
    const expected = [
      { expectations: old?.expectations ?? [], results: was && name === null ? withSolved(was, before.results) : was },
      { expectations: current.expectations, results: name === null ? withSolved(is, after.results) : is },
    ] as const;
    objectives = [...objectives.filter(({ scenario }) => scenario !== name), ...objectiveChanges(...expected, name, matching.names, label)];
    gaps.push(...runGaps(was, is), ...(runGapOf(is) ? [] : objectiveGaps(...expected, name, matching.names)));
    if (name === null) continue;
    if (is.error === undefined) simulated.push(name);
    if (was) metrics.push(...metricChanges(was, is, matching, name).filter((change) => isCredible(change, was, is)));
  }
  return { ...solved, objectives, metrics, gaps, simulated };
}

/** The gaps of a comparison without a simulation: the affected scenarios that have expectations. */
export function skippedScenarios(solved: Compared, sides: Sides): Gap[] {
  return affectedScenarios(solved, sides)
    .filter(({ current }) => current.expectations.length > 0)
    .map(({ current }) => gapOf('skipped', 'only a simulation judges its expectations', { scenario: current.name }));
}

function isAffected({ metrics, edits, objectives }: Compared, scenario: string | null): boolean {
  return (
    metrics.length > 0 ||
    edits.some(({ subject, name }) => subject !== 'scenario' || name === scenario) ||
    objectives.some((each) => each.scenario === scenario)
  );
}

function affectedScenarios(solved: Compared, { before, after, matching }: Sides): { old: Scenario | null; current: Scenario }[] {
  return aligned(before.scenarios, after.scenarios, ({ name }) => name, matching.scenarios).flatMap(({ old, current }) =>
    current && isAffected(solved, current.name) ? [{ old: old ?? null, current }] : [],
  );
}

/** The part of a gap of the solver that is left when the simulator judges the objectives of the steady state. */
function afterSteadyRun(gap: Gap): Gap[] {
  return gap.objective === null ? [{ ...gap, blocks: gap.blocks.filter((topic) => topic !== 'objective') }] : [];
}

/** The metrics of an aborted run look better than they are. */
function isCredible({ direction }: MetricChange, before: Results, after: Results): boolean {
  return direction !== 'neutral' && runGapOf(direction === 'worse' ? before : after) === null;
}

/** Keeps the outcomes that the solver decided. */
function withSolved(simulated: Results, solved: Results): Results {
  return { ...simulated, expectations: [...solved.expectations.filter(({ passed }) => passed !== null), ...simulated.expectations] };
}
