import type { Results } from '../../modelling/metrics/results.js';

/** The flow of the first failed expectation about a flow. */
export function failedFlow({ expectations, flows }: Results): string | null {
  return expectations.find(({ passed, subject }) => passed === false && Object.hasOwn(flows, subject ?? ''))?.subject ?? null;
}
