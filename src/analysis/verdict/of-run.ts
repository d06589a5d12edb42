import { lazy } from '../../base/index.js';
import type { Scenario } from '../../model/index.js';
import { atDailyPeak, type Experiment, type Measurements } from '../../queueing/network/index.js';
import { causeOf, needsWindow, observer, withCause } from '../causes/index.js';
import { offeredLoad } from '../metrics/offered-load.js';
import type { Compiled } from '../compile.js';
import { evaluate } from '../../catalogue/contracts/scenarios/expectations.js';
import { BASELINE } from '../scenarios/experiment.js';
import { solveOnce } from '../solved-network.js';
import { withSeparatePeaks } from '../separate-peaks.js';
import { withShortcut } from '../metrics/shortcut-errors.js';
import { withLoad, type MetricsAt } from '../metrics/simulated.js';
import { withWindowBursts } from './window-bursts.js';
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import { withIgnoredValues } from '../metrics/ignored-values.js';
import type { variantsAt } from '../origins/variants.js';
import { unstatedProviders, withUnstatedValues } from '../origins/unstated-values.js';
import { limitsOfRun, withExceededLimits, withInstantDetection, withDefaultItemTimes } from '../origins/optimistic-defaults.js';
import type { fitRangesOf } from '../origins/fit-ranges.js';
import { withFitRange } from '../origins/fit-uncertainty.js';
import { withAssumedValues } from '../origins/assumed-values.js';
import { withPassingOverload } from './passing-overload.js';
import { withOmittedFaults } from '../metrics/omitted-faults.js';
import { duringBatches, slowedByBatches } from '../metrics/during-batches.js';
import { withExcludedWork } from './excluded-work.js';
import { withGrowingBacklog } from './growing-backlog.js';
import { bySolvedBill } from './solved-bill.js';
import { withUnbilledFiles } from '../origins/unbilled-files.js';
import { withLateAnswers } from '../origins/typical-client.js';
import { measuredCallRates } from '../call-rates.js';

/** A run with its metrics, and what the verdicts may ask about other loads and variants of its design. */
export interface MeasuredRun {
  readonly compiled: Compiled;
  readonly measurements: Measurements;
  readonly scenario: Scenario | null;
  readonly experiment: Experiment;
  readonly results: Results;
  readonly metricsAt: MetricsAt;
  /** The factors of the highest lasting load of the run. */
  readonly peakLoad: Experiment['load'];
  /** The solved variants of the design. A scenario has none. */
  readonly steady: ReturnType<typeof variantsAt> | null;
  readonly fit: ReturnType<typeof fitRangesOf>;
  /** False when nobody reads the cause of a failure. */
  readonly findsCauses: boolean;
  /** The calls per second that reach a component. */
  readonly arrivals: (id: string) => number;
  /** The verdicts of the solver under another load. */
  readonly solvedAt: (load: Experiment) => Results['expectations'];
}

/** Judges the expectations of a run. */
export function verdictsOfRun(measured: MeasuredRun): Results['expectations'] {
  const { compiled, measurements, scenario, experiment, results, metricsAt, peakLoad, steady, fit, arrivals, solvedAt } = measured;
  const { architecture, network } = compiled;
  const { run, engine } = measurements;
  const { expectations } = scenario ?? architecture;
  const observe = observer(compiled, measurements, experiment, []);
  let around: [Results, Results] | undefined;
  const aroundBatches = (): [Results, Results] => {
    if (around) return around;
    const load = { load: peakLoad, disruptions: [] };
    const between = solveOnce(network, load);
    const slowed = slowedByBatches(compiled, offeredLoad(compiled, between, load).offered);
    return (around = [metricsAt(between, load), metricsAt(solveOnce(slowed, load), load)]);
  };
  const limits = lazy(() => limitsOfRun(compiled, measurements, scenario ? experiment : BASELINE, peakLoad));
  const steadyState = lazy(() => solveOnce(network, run?.atDailyPeak ? atDailyPeak(network, experiment) : experiment));
  const callRates = lazy(() => measuredCallRates(compiled, measurements, offeredLoad(compiled, measurements, experiment).offered));
  const plain = expectations.map((expectation) => {
    const verdict =
      bySolvedBill(expectation, results, () => metricsAt(steadyState(), experiment)) ??
      withShortcut({ ...evaluate(expectation, results, run?.abortedAt), engine }, expectation, results);
    const loaded = run ? withLoad(verdict, expectation, network, run, results) : verdict;
    const detected = withInstantDetection(loaded, expectation, compiled, experiment, run?.simulatedSeconds ?? 0);
    const spread = withWindowBursts(
      withDefaultItemTimes(detected, expectation, architecture),
      expectation,
      compiled,
      results,
      () => offeredLoad(compiled, measurements, experiment).offered,
    );
    const billed = withUnbilledFiles(spread, expectation, architecture, results, callRates);
    const heeded = withExceededLimits(withIgnoredValues(billed, expectation, architecture), expectation, compiled, limits);
    const qualified = (result: typeof heeded): typeof heeded => {
      const fitted = withFitRange(result, expectation, results, fit, arrivals);
      return withAssumedValues(withOmittedFaults(fitted, expectation, results), expectation, architecture, steady);
    };
    const judged = qualified(withUnstatedValues(heeded, expectation, architecture, steady));
    const batched = duringBatches(judged, expectation, { architecture, results }, aroundBatches);
    if (batched) return batched;
    const holdsIfUp = unstatedProviders(expectation, architecture);
    if (holdsIfUp.length > 0 && !heeded.provisional && qualified(heeded).passed === true) return { ...judged, holdsIfUp };
    const final = withGrowingBacklog(
      withExcludedWork(judged, expectation, results),
      expectation,
      { network, experiment, measurements },
      steadyState,
    );
    if (final.passed) return withLateAnswers(final, expectation, compiled, measurements);
    if (final.passed !== false || (run && needsWindow(expectation, network, experiment, run.atDailyPeak === true))) return final;
    return measured.findsCauses ? withCause(final, causeOf(expectation, results, observe(expectation))) : final;
  });
  const verdicts = plain.map((each, at) => (expectations[at] ? withPassingOverload(each, expectations[at], architecture, results) : each));
  return run?.atDailyPeak && !scenario ? withSeparatePeaks(verdicts, network, solvedAt) : verdicts;
}
