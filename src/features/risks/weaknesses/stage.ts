// The healthy state of a design at its peak, against which faults are judged.
import { legitimateFlows, TOLERATED_ERROR_RATIO, trialTimingOf, appliesToFaults } from '../../../analysis/probe/index.js';
import { overloadsOf, resourcesOf } from '../../../analysis/measure/index.js';
import { compiledOf } from '../../../analysis/compile/index.js';
import { solveAtPeak } from '../../../analysis/judge/index.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { componentAt, componentsOf } from '../../../catalogue/contracts/view.js';
import { withoutWindow, type Component, type Expectation } from '../../../model/index.js';
import { isDailyShape, peakPeriod } from '../../../queueing/network/index.js';
import { offeredRateOf, pathOf, reaches } from './exposure.js';
import { componentLimit, recoversWithin, type TrialHarm } from '../causes/harm.js';
import { weaknessOfHarm } from '../causes/index.js';
import { fullAmong, lossesIn, outageIn, type Observation } from './observation.js';
import { probeOf, type Stage } from './probe.js';
import type { Prober } from './prober.js';
import { faultOf, type Design } from './triggers.js';
import { obstacleIn } from './obstacles.js';
import type { SearchObstacle, Weakness } from './weakness.js';

/** Seconds before a fault that show the normal service, and the latest peak that a probe waits for. */
const LEAD = { least: 15, most: 3600 };
/** Saturation of the fullest resource below which a design that does not carry its peak is searched. */
const RELIEVED = 0.8;
const FULL = 0.95;
const LOADS = [1, 0.6, 0.3, 0.1];

export interface HealthyState {
  readonly stage: Stage;
  /** The overloads without a fault. */
  readonly found: readonly Weakness[];
  /** The reason why no short fault can be judged. */
  readonly problem: SearchObstacle | null;
}

export async function stageOf(design: Design, prober: Prober): Promise<HealthyState> {
  const { architecture, results } = design;
  const lead = Math.max(LEAD.least, trialTimingOf(architecture, results, 0).at);
  const stated = architecture.expectations
    .map(withoutWindow)
    .filter((_, index) => results.expectations[index] && appliesToFaults(results.expectations[index]));
  const peak: Stage = { ...design, at: lead + peakTimeOf(design), load: 1, users: null, expectations: [], unhealthy: [] };
  const source = componentsOf(architecture, 'users')[0] ?? componentAt(architecture, architecture.flows[0]?.origin ?? '');
  if (!source || results.error !== undefined)
    return { stage: peak, found: [], problem: { cause: 'inconclusive', reason: 'the design could not be solved' } };
  // Outages are measured from a fault, so the run has one that changes nothing.
  const idle = probeOf({ ...peak, at: lead }, { nature: 'shock', events: [faultOf('surge', source, peak.at - lead + 60, 1)] });
  const suspects = overloadsAtPeak(design, source, { from: peak.at, until: idle.duration });
  const found: Weakness[] = [];
  let [stage, problem]: [Stage, SearchObstacle | null] = [peak, null];
  for (const load of LOADS) {
    const users = load === 1 ? null : mainUsersOf(found, design);
    const expectations = [...stated, ...suspects.flatMap(({ witnesses }) => witnesses)];
    const run = await prober.run(architecture, { ...idle, load, users }, expectations, 'screen');
    // A queue that holds up one flow by chance holds up the others in another run.
    const queues = (run.impacts ?? []).flatMap(({ flow, effect, waitsAt }) =>
      effect === 'hang' && outageIn(run, flow) > 0 ? (waitsAt ?? []) : [],
    );
    const down = architecture.flows.flatMap((flow) =>
      outageIn(run, flow.name) > 0 || queues.some((id) => reaches(flow, id)) ? flow.name : [],
    );
    const unhealthy = [...down, ...(load === 1 ? throttledLater(design, run) : []), ...lossesIn(run).map(({ component }) => component)];
    stage = { ...peak, load, users, unhealthy, expectations: stated.filter((_, index) => run.expectations[index]?.passed !== false) };
    problem = run.run && run.run.abortedAt === undefined ? null : obstacleIn(run, 'without a fault, ');
    // The solver also reports a collapse that only a trigger would start.
    const overloads = suspects.filter(
      (_, index) => (run.expectations[stated.length + index]?.value ?? Infinity) >= (load === 1 ? FULL : RELIEVED),
    );
    const own = overloads.length > 0 ? overloads : outagesAtPeak({ stage, probe: { ...idle, at: peak.at - lead }, run });
    if (load === 1) found.push(...own.map((harm) => ({ ...weaknessOfHarm(harm, { id: '', stage, probe: idle, run }), trials: [] })));
    if (own.length === 0 || !run.run) break;
    problem = { cause: 'unhealthy', reason: 'the design is overloaded without a fault' };
  }
  return { stage, found, problem };
}

/** The flows that exceed a rate limit whose burst outlasts the run. They fail in any longer probe, also without its fault. */
function throttledLater({ architecture, results }: Design, run: RunResults): string[] {
  const limits = overloadsOf(resourcesOf(results)).filter(({ type }) => type === 'rate limit');
  return architecture.flows
    .filter((flow) => limits.some(({ component }) => reaches(flow, component)))
    .map(({ name }) => name)
    .filter(
      (name) =>
        (results.flows[name]?.errors?.value ?? 0) > TOLERATED_ERROR_RATIO && (run.flows[name]?.errors?.value ?? 1) <= TOLERATED_ERROR_RATIO,
    );
}

/** The origin of the largest flow through an overloaded component. */
function mainUsersOf(overloads: readonly Weakness[], { architecture, results }: Design): string | null {
  const flows = architecture.flows.filter(({ name }) => overloads.some((each) => each.flows.includes(name)));
  return flows.sort((a, b) => offeredRateOf(b, results) - offeredRateOf(a, results))[0]?.origin ?? architecture.flows[0]?.origin ?? null;
}

/** A run stays at the peak of a daily curve, and follows the other shapes. */
function peakTimeOf({ architecture }: Design): number {
  const { network } = compiledOf(architecture);
  const sources = network.sources.filter(({ load }) => load.type === 'closed' || !isDailyShape(load.shape));
  const peak = peakPeriod({ ...network, sources }, 2 * LEAD.most);
  return peak && peak.from <= LEAD.most ? Math.ceil(peak.from) : 0;
}

function overloadsAtPeak({ architecture }: Design, users: Component, period: NonNullable<Expectation['period']>): TrialHarm[] {
  const overloads = overloadsOf(resourcesOf(solveAtPeak(architecture))).filter(({ type }) => type !== 'rate limit');
  return [...new Set(overloads.map(({ component }) => component))].map((component) => ({
    type: 'overload',
    component,
    flows: architecture.flows.filter((flow) => reaches(flow, component)).map(({ name }) => name),
    witnesses: [{ ...componentLimit(component, users, 'saturation', 100 * FULL, '%'), period }],
  }));
}

/** The outages that only a run shows: those of a spike, or of a load that autoscaling follows too late. */
function outagesAtPeak(seen: Observation): TrialHarm[] {
  const down = legitimateFlows(seen.stage.architecture).filter(({ name }) => outageIn(seen.run, name) > LEAD.least);
  return [...Map.groupBy(down, (flow) => fullAmong(pathOf(flow, 'awaited'), seen).at(-1))].flatMap(([component, flows]): TrialHarm | [] => {
    const witnesses = flows.map((flow) => recoversWithin(flow, LEAD.least));
    return component === undefined ? [] : { type: 'overload', component, flows: flows.map(({ name }) => name), witnesses };
  });
}
