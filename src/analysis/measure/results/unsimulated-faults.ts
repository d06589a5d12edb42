// Handles the faults of a scenario that the simulator could not apply. A run without such a fault looks healthier than the real system.
// These functions find the faults that could affect a subject (a flow or a component), and hide its failure metrics so that no table shows
// a false success.
import { copyTable, reasonClauses, type Period, type Wording } from '../../../model/index.js';
import type { Fault, MetricValues, RunResults } from '../../../catalogue/contracts/metrics/results.js';

/** The reasons of the faults that a run has not simulated, and that could affect a subject before `until`. Null stands for the architecture. */
export function unsimulatedFaultReasons(subject: string | null, results: Pick<RunResults, 'faults'>, until = Infinity): string[] {
  return omittedFaults(subject, results, until).map(({ reason }) => reason);
}

/** The same reasons as the clauses of a caveat. */
export function omissionClausesFor(subject: string | null, results: Pick<RunResults, 'faults'>, until: number): Wording[] {
  return omittedFaults(subject, results, until).flatMap(reasonClauses);
}

function omittedFaults(
  subject: string | null,
  { faults }: Pick<RunResults, 'faults'>,
  until: number,
): NonNullable<Fault['notSimulated']>[] {
  return faults.flatMap(({ at, notSimulated }) =>
    notSimulated && at < until && (subject === null || notSimulated.subjects.includes(subject)) ? notSimulated : [],
  );
}

/** True when an outage of a flow has ended in the run, and a fault that the run lacks could have made it longer. */
export function outageMayLastLonger(flow: string, { until }: Pick<Period, 'until'>, results: Pick<RunResults, 'faults'>): boolean {
  return until !== null && unsimulatedFaultReasons(flow, results, until).length > 0;
}

/** The metrics that count the failed requests. */
const FAILURE_METRICS = ['errors', 'availability', 'apdex'];

/** The metrics of a subject for a table. Its failures are not known when the run lacks a fault, and its `errors` are a lower bound. */
export function shownMetrics(subject: string, metrics: MetricValues, results: Pick<RunResults, 'faults'>): MetricValues {
  if (unsimulatedFaultReasons(subject, results).length === 0) return metrics;
  const shown = copyTable(metrics);
  for (const name of FAILURE_METRICS) {
    const own = metrics[name];
    if (typeof own?.value !== 'number') continue;
    const { value, unit, accuracy } = own;
    const bound = name === 'errors' && value > 0 && { atLeast: value };
    shown[name] = { value: null, ci: null, unit, accuracy, method: 'the run lacks a fault', lacks: 'mechanism', ...bound };
  }
  return shown;
}
