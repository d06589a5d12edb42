import type { Architecture } from '../model/index.js';
import type { Results } from '../modelling/metrics/results.js';
import type { Comparison, ObjectiveChange } from './comparison.js';
import type { Design } from './design.js';
import { aligned, type Sides } from './edits.js';
import { metricChanges } from './metrics.js';
import { objectiveChanges } from './objectives.js';

/** Simulates a scenario, or with null the steady state. Both designs should get the same seed. */
export type Simulate = (architecture: Architecture, scenario: string | null) => Promise<Results>;

/**
 * Adds the outcomes of the scenarios to a comparison. The steady state is simulated when the solver leaves one of its expectations open.
 * Runs that no edit affects are left out: their differences would be random.
 */
export async function simulateBoth(
  solved: Comparison,
  before: Design,
  after: Design,
  sides: Sides,
  simulate: Simulate,
): Promise<Comparison> {
  const { matching, label } = sides;
  const isSystemChanged = solved.metrics.length > 0 || solved.edits.some(({ subject }) => subject !== 'scenario');
  const isAffected = (scenario: string | null): boolean =>
    isSystemChanged ||
    solved.edits.some(({ subject, name }) => subject === 'scenario' && name === scenario) ||
    solved.objectives.some((each) => each.scenario === scenario);
  const isOpen = after.results.expectations.some(({ passed }) => passed === null);
  const hadSystem = before.architecture.components.length > 0;
  const runs = [
    ...(isOpen ? [{ name: null, oldName: null, old: hadSystem ? before.architecture : null, current: after.architecture }] : []),
    ...aligned(sides.before.scenarios, sides.after.scenarios, ({ name }) => name, matching.scenarios).flatMap(({ old, current }) =>
      current ? [{ name: current.name, oldName: old?.name ?? null, old, current }] : [],
    ),
  ].filter(({ name }) => isAffected(name));

  let objectives: readonly ObjectiveChange[] = solved.objectives;
  const metrics = [...solved.metrics];
  const notes = [...solved.notes];
  for (const { name, oldName, old, current } of runs) {
    const was = old ? await simulate(sides.before, oldName) : null;
    const is = await simulate(sides.after, name);
    const subject = name ?? 'The steady state';
    if (is.error !== undefined) notes.push(`${subject} could not be simulated: ${is.error}`);
    else if (is.run?.abortedAt !== undefined) notes.push(`${subject} was aborted, because too much work had accumulated.`);
    const changes = objectiveChanges(
      { expectations: old?.expectations ?? [], results: was && name === null ? withSolved(was, before.results) : was },
      { expectations: current.expectations, results: name === null ? withSolved(is, after.results) : is },
      name,
      matching.names,
      label,
    );
    objectives = [...objectives.filter(({ scenario }) => scenario !== name), ...changes];
    if (was && name !== null) metrics.push(...metricChanges(was, is, matching, name).filter(({ direction }) => direction !== 'neutral'));
  }
  return { ...solved, objectives, metrics, notes, simulated: runs.flatMap(({ name }) => name ?? []) };
}

/** Keeps the outcomes that the solver decided. */
function withSolved(simulated: Results, solved: Results): Results {
  return { ...simulated, expectations: [...solved.expectations.filter(({ passed }) => passed !== null), ...simulated.expectations] };
}
