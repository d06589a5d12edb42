import { withFields } from '../base/index.js';
import { designInScenario } from '../catalogue/kinds/recovery/rebuilt-region.js';
import type { Architecture, CallStep, Scenario } from '../model/index.js';
import { networkProblem, type Experiment, type Measurements } from '../queueing/network/index.js';
import type { FlowProgress, Results } from '../catalogue/contracts/metrics/results.js';
import { simulatedDuration } from './scenarios/started-run.js';
import { leftOutScenarioText } from '../catalogue/contracts/scenarios/left-out.js';
import {
  planOf,
  simulate,
  simulateShare,
  simulateShared,
  type Helper,
  type Part,
  type Share,
  type SimulationOptions,
} from '../queueing/simulator/index.js';
import { impactsIn } from './diagnosis/impact.js';
import { withTestedCauses } from './causes/tested.js';
import { compile, type Compiled } from './compile.js';
import { resultsOf, resultsOnDemand } from './metrics/results-of.js';
import { experimentOf, BASELINE } from './scenarios/experiment.js';
import { withArrows } from './scenarios/traffic-timeline.js';
import { declinedRun } from './verdict/declined-run.js';
import { wantsRecords } from './records/wanted.js';
import { withOmissions } from './guesses/omissions.js';
import { plainResults, type ResultSelection } from '../catalogue/contracts/metrics/selection.js';
import { OVER_BUDGET } from '../base/budget.js';
import { extended } from './scenarios/extension.js';
import { fullRunSize } from './verdict/run-size.js';
import { CANCELLED, VERDICT_EVENTS } from './verdict/runs.js';

/** The multiple of the events of a large run up to which a longer one simulates every request. */
const FULL_EXTENSION = 6;

export interface SimulationSettings {
  /** The name of a scenario. Null simulates the design without one. */
  readonly scenario: string | null;
  /** The same seed gives the same results. */
  readonly seed: number;
  /** Number of independent runs, which give the confidence intervals. Absent: the simulator chooses. */
  readonly replications?: number;
  /** Simulated time in seconds. Null or absent: the duration of the scenario, or else one that the simulator chooses. */
  readonly duration?: number | null;
  /** Warm-up in seconds, which the metrics exclude. `auto` when absent. */
  readonly warmup?: number | 'auto';
  /** Adds the calls of each arrow and the latency of each component to the timeline. No other result changes. */
  readonly playback?: boolean;
  /** True follows the records and counts their anomalies. An expectation on one of them does so too, and so does a call with a word for records. */
  readonly records?: boolean;
  /** False saves the further runs that find the cause of a failure under faults or a changing load. */
  readonly explains?: boolean;
  /** True adds `impacts` to the results, in place of the causes of failures. */
  readonly impacts?: boolean;
  /** Computes only the verdicts and this part of the results. With `explains: false`, no verdict has a cause. Absent: everything. */
  readonly select?: ResultSelection;
  /** A clock in milliseconds, which measures the duration of the run. */
  readonly now?: () => number;
}

/** Called several times a second with the progress from 0 to 1. `flows` returns the metrics of the flows at that time. */
export type OnProgress = (ratio: number, flows: () => readonly FlowProgress[]) => void;

function withFlowNames({ architecture }: Compiled, onProgress: OnProgress): NonNullable<SimulationOptions['onProgress']> {
  return (ratio, flows) => {
    onProgress(ratio, () =>
      flows().flatMap((each, index) => {
        const flow = architecture.flows[index];
        return flow ? [{ flow: flow.name, ...each }] : [];
      }),
    );
  };
}

/**
 * Computes every metric by discrete-event simulation, in the caller's thread. `onProgress` gets values from 0 to 1 several times a second.
 * An aborted `signal` ends the run. `error` in the results tells the reason of a failure.
 */
export function simulateArchitecture(
  architecture: Architecture,
  settings: SimulationSettings,
  onProgress?: OnProgress,
  signal?: { readonly aborted: boolean },
): Results {
  const run = prepareRun(architecture, settings);
  if (run === null) return noScenario(compile(architecture), settings);
  const options = {
    ...run.options,
    ...(onProgress ? { onProgress: withFlowNames(run.compiled, onProgress) } : {}),
    ...(signal ? { signal } : {}),
  };
  return resultsOfRun(run, simulate(run.compiled.network, run.experiment, options), settings, { signal, onProgress });
}

/**
 * Simulates as `simulateArchitecture`, but distributes the replications over other threads (see `simulateShared`), which call
 * `simulateArchitectureShare`.
 */
export async function simulateArchitectureShared(
  architecture: Architecture,
  settings: SimulationSettings,
  onProgress: OnProgress,
  threads: number,
  helpers: (count: number) => readonly Helper[] | Promise<readonly Helper[]>,
  run: ReturnType<typeof prepareRun> = prepareRun(architecture, settings),
): Promise<Results> {
  if (run === null) return noScenario(compile(architecture), settings);
  const measured = await simulateShared(
    run.compiled.network,
    run.experiment,
    { ...run.options, onProgress: withFlowNames(run.compiled, onProgress) },
    threads,
    helpers,
  );
  return resultsOfRun(run, measured, settings, { onProgress });
}

interface RunHost {
  readonly signal?: { readonly aborted: boolean } | undefined;
  readonly onProgress?: OnProgress | undefined;
  /** The events that longer runs may take. Without a limit, a large one takes shortcuts. */
  readonly events?: number;
}

/** The results of a finished simulation, with the causes of its failures. A scenario that has ended too early for a verdict goes on. */
export function resultsOfRun(run: PreparedRun, measurements: Measurements, settings: SimulationSettings, host: RunHost = {}): Results {
  const { explains = true, impacts = false, select } = settings;
  const { signal } = host;
  const usual = judgedRun(run, measurements, settings, host);
  const selected = (all: Results): Results => (select ? plainResults(all, select) : all);
  if (impacts) return selected(withFields(usual, { impacts: () => impactsIn(run, measurements, usual) }));
  const results = run.hasAskedDuration ? usual : extendedRun(run, usual, settings, host);
  if (!explains) return selected(results);
  return selected(
    withOmissions(run.compiled.design, withTestedCauses({ ...run, options: { ...run.options, ...(signal && { signal }) } }, results)),
  );
}

/** The longer runs stay in the caller's thread, so that threads and shards give the same results. */
function extendedRun(run: PreparedRun, usual: Results, settings: SimulationSettings, { signal, onProgress, events }: RunHost): Results {
  const { onPartial: _, ...asked } = run.options;
  // The progress of the usual run has reached its end.
  const keepAlive = (): void => {
    onProgress?.(1, () => []);
  };
  const watched = { ...(signal && { signal }), onProgress: keepAlive };
  const most = Math.max(VERDICT_EVENTS, FULL_EXTENSION * (usual.run?.events ?? 0));
  let left = events ?? Infinity;
  const results = extended(run, usual, (longer) => {
    const next = { ...run, ...longer, options: { ...asked, duration: longer.duration } };
    const size = fullRunSize(next).events;
    if (size > left) return null;
    if (size > most) {
      const host = { seed: settings.seed, signal, onProgress: keepAlive };
      return events === undefined ? declinedRun({ ...next, asked: next.options }, { ...usual, error: OVER_BUDGET }, host) : null;
    }
    const measured = simulate(next.compiled.network, next.experiment, { ...next.options, ...watched });
    left -= measured.run?.events ?? 0;
    return judgedRun(next, measured, settings, { signal });
  });
  return signal?.aborted === true && results.error === undefined ? { ...results, error: CANCELLED } : results;
}

/** A simulation that the simulator has declined takes shortcuts. */
function judgedRun(
  run: PreparedRun,
  measurements: Measurements,
  { seed, explains = true, select }: SimulationSettings,
  { signal, onProgress }: RunHost,
): Results {
  const { compiled, experiment, options } = run;
  const own = select
    ? resultsOnDemand(compiled, measurements, { ...run, seed, causes: explains })
    : resultsOf(compiled, measurements, { ...run, seed });
  const isDeclined =
    own.error !== undefined &&
    networkProblem(compiled.network, experiment) === null &&
    own.error === planOf(compiled.network, experiment, options);
  const subject = { ...run, duration: options.duration ?? null, asked: options };
  return isDeclined ? declinedRun(subject, own, { seed, signal, onProgress: (ratio) => onProgress?.(ratio, () => []) }) : own;
}

export function simulateArchitectureShare(architecture: Architecture, settings: SimulationSettings, share: Share): Part {
  const run = prepareRun(architecture, settings);
  return run === null ? { samples: [], stoppedAt: null } : simulateShare(run.compiled.network, run.experiment, run.options, share);
}

export type { Part as SimulationPart, Share as SimulationShare } from '../queueing/simulator/index.js';

interface PreparedRun {
  readonly compiled: Compiled;
  readonly scenario: Scenario | null;
  readonly experiment: Experiment;
  readonly notes: readonly string[];
  readonly options: SimulationOptions;
  /** True when the settings state a duration. */
  readonly hasAskedDuration: boolean;
}

/** Compiles the design and translates the scenario. Null when there is no such scenario. */
export function prepareRun(
  architecture: Architecture,
  settings: SimulationSettings,
  sites: CallStep[] | undefined = settings.playback === true ? [] : undefined,
): PreparedRun | null {
  const scenario = architecture.scenarios.find(({ name }) => name === settings.scenario) ?? null;
  const plain = compile(
    designInScenario(architecture, scenario),
    null,
    sites,
    settings.records === true || wantsRecords(architecture, scenario),
  );
  const compiled = sites && settings.playback === true ? withArrows(plain, sites) : plain;
  if (settings.scenario !== null && scenario === null) return null;
  const { experiment, notes } = experimentOf(scenario, compiled);
  const options: SimulationOptions = {
    seed: settings.seed,
    duration: settings.duration ?? simulatedDuration(scenario, compiled),
    ...(settings.replications === undefined ? {} : { replications: settings.replications }),
    ...(settings.warmup === undefined ? {} : { warmup: settings.warmup }),
    ...(settings.now ? { now: settings.now } : {}),
  };
  return { compiled, scenario, experiment, notes, options, hasAskedDuration: typeof settings.duration === 'number' };
}

const NOTHING_MEASURED: Measurements = {
  engine: 'simulator',
  flows: [],
  owners: [],
  stations: [],
  stores: [],
  routers: [],
  limiters: [],
  replicaSets: [],
  timeline: null,
  run: null,
  notes: [],
};

export function noScenarioError(architecture: Architecture, scenario: string | null): string {
  const { name, scenarios } = architecture;
  const known = scenarios.length > 0 ? `it has ${scenarios.map((each) => each.name).join(', ')}` : 'it has none';
  return leftOutScenarioText(architecture, scenario ?? '') ?? `${name} has no scenario ${scenario ?? ''}; ${known}`;
}

function noScenario(compiled: Compiled, { scenario, seed }: SimulationSettings): Results {
  const error = noScenarioError(compiled.architecture, scenario);
  return resultsOf(compiled, { ...NOTHING_MEASURED, error }, { scenario: null, experiment: BASELINE, seed, notes: [] });
}
