// The simulations behind a verdict: longer and longer runs within a budget of events.
import type { Scenario } from '../../model/index.js';
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import type { Experiment } from '../../queueing/network/index.js';
import { cancellable, planOf, Simulation, startSimulation, type Plan } from '../../queueing/simulator/index.js';
import type { Compiled } from '../compile.js';
import { resultsOf } from '../metrics/results-of.js';

/** Lengths of the runs of a steady state, as multiples of the length that `simulate` chooses. */
const LENGTHS = [1 / 64, 1 / 16, 1 / 4, 1, 4];
/** Numbers of replications after which a run of a given length is judged. `simulate` makes the second number. */
const REPLICATIONS = [3, 6, 12, 24] as const;
const [FEWEST, STANDARD] = REPLICATIONS;

/** A design under one load, with or without faults. */
export interface Subject {
  readonly compiled: Compiled;
  readonly scenario: Scenario | null;
  readonly experiment: Experiment;
  readonly notes: readonly string[];
  /** Seconds of a replication. Null when the simulator chooses. */
  readonly duration: number | null;
}

/** The events that the runs of one verdict may take together, and the host's way to follow and to stop them. */
export interface Budget {
  readonly seed: number;
  readonly events: number;
  spent: number;
  readonly signal: { readonly aborted: boolean } | undefined;
  readonly onProgress: ((ratio: number) => void) | undefined;
}

export interface Run {
  readonly subject: Subject;
  readonly plan: Plan;
  readonly results: Results;
  /** False when the length is given by a scenario or by the shape of the load. */
  readonly isSteady: boolean;
  /** The size of the run against that of `simulate` without options: below 1 it is smaller. */
  readonly size: number;
}

/** The reason why no further run follows. */
export type End =
  | { readonly cause: 'done' | 'cancelled' }
  | { readonly cause: 'budget'; readonly events: number }
  | { readonly cause: 'error'; readonly results: Results };

/** Expected events of the smallest run that can give a verdict. Infinity when the simulator declines the run. */
export function fewestEvents(subject: Subject): number {
  const plan = planOf(subject.compiled.network, subject.experiment, { seed: 0, duration: subject.duration, replications: 1 });
  if (typeof plan === 'string') return Infinity;
  return isSteady(subject, plan) ? plan.events / 16 : plan.events * FEWEST;
}

function isSteady({ duration }: Subject, plan: Plan): boolean {
  return duration === null && !plan.terminating;
}

/** Parts of the simulator's batch. A keystroke cancels a run, which must then free its core within a few milliseconds. */
const SLICES = 20;

/** The runs of a subject, each larger than the one before. A run is made only when the caller asks for it. */
export function* runsOf(subject: Subject, budget: Budget): Generator<Run, End> {
  const { compiled, experiment, duration } = subject;
  const plan = planOf(compiled.network, experiment, { seed: budget.seed, duration });
  if (typeof plan === 'string') return { cause: 'budget', events: Infinity };
  const each = plan.events / plan.replications;
  if (!isSteady(subject, plan)) {
    const affordable = Math.floor((budget.events - budget.spent) / each);
    if (affordable < FEWEST) return { cause: 'budget', events: each * FEWEST };
    const most = Math.min(affordable, Math.max(...REPLICATIONS));
    const looks = [...REPLICATIONS.filter((count) => count < most), most];
    return yield* simulated(subject, budget, plan.duration, looks, (count) => ({ isSteady: false, size: count / STANDARD }));
  }
  for (const size of LENGTHS) {
    if (budget.spent + size * plan.events > budget.events) return { cause: 'budget', events: budget.spent + size * plan.events };
    const end = yield* simulated(subject, budget, size * plan.duration, [STANDARD], () => ({ isSteady: true, size }));
    if (end.cause !== 'done') return end;
  }
  return { cause: 'done' };
}

/** One simulation, whose results are given after each of the numbers of replications. */
function* simulated(
  subject: Subject,
  budget: Budget,
  duration: number,
  looks: readonly number[],
  describe: (replications: number) => Pick<Run, 'isSteady' | 'size'>,
): Generator<Run, End> {
  const { compiled, experiment } = subject;
  const { seed, signal } = budget;
  // The simulator follows a daily curve when it is asked for a whole day or more.
  const options = { seed, duration, staysAtPeak: subject.duration === null, replications: Math.max(...looks) };
  const simulation = cancellable(signal, () => startSimulation(compiled.network, experiment, options));
  if (simulation === null) return { cause: 'cancelled' };
  if (!(simulation instanceof Simulation)) return { cause: 'error', results: resultsOf(compiled, simulation, { ...subject, seed }) };
  const batch = Math.ceil(simulation.batch / SLICES);
  const before = budget.spent;
  let isDone = false;
  for (const count of looks) {
    if (isDone) break;
    while (!isDone && simulation.finished < count) {
      if (budget.spent >= budget.events) return { cause: 'budget', events: budget.spent };
      const hasEnded = signal?.aborted === true ? null : cancellable(signal, () => simulation.advance(batch));
      if (hasEnded === null) {
        simulation.abandon();
        return { cause: 'cancelled' };
      }
      isDone = hasEnded;
      budget.spent = before + simulation.eventCount;
      budget.onProgress?.(Math.min(1, budget.spent / budget.events));
    }
    const results = resultsOf(compiled, simulation.measurements(0), { ...subject, seed });
    yield { subject, plan: simulation.planned, results, ...describe(simulation.finished) };
  }
  return { cause: 'done' };
}
