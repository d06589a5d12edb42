import type { Results } from '../../../catalogue/contracts/metrics/results.js';

/** The flow of the first failed expectation about a flow. */
export function failedFlow({ expectations, flows }: Results): string | null {
  return expectations.find(({ passed, subject }) => passed === false && Object.hasOwn(flows, subject ?? ''))?.subject ?? null;
}

/** The metric of the chart that shows another metric over time. */
const CHARTED_AS: ReadonlyMap<string, string> = new Map([
  ...['mean', 'p50', 'p90', 'p95', 'p999', 'apdex'].map((metric) => [metric, 'p99'] as const),
  ...['availability', 'recovery_time', 'refused', 'rejected', 'timed_out', 'unavailable'].map((metric) => [metric, 'errors'] as const),
]);

/** The metrics of the charts that show the failed expectations, in their order. */
export function failedCharts({ expectations }: Results): readonly string[] {
  return expectations.flatMap(({ passed, metric }) => (passed === false && metric !== undefined ? [CHARTED_AS.get(metric) ?? metric] : []));
}
