import type { AnomalyMetric } from '../../../catalogue/contracts/metrics/anomalies.js';
import { sameRecordOf, type Site } from '../../sites/sites.js';

/** A call for which no proof rules an anomaly out. */
export interface OpenCase {
  readonly metric: AnomalyMetric;
  /** Its callee has the metric. */
  readonly site: Site;
  /** The calls concern the same record for `certain`, a run has `presumed` that, or it is `unknown` and not counted. */
  readonly record: 'certain' | 'presumed' | 'unknown';
}

export function evidenceOf(a: Site, b: Site, isPresumed: boolean): OpenCase['record'] {
  if (sameRecordOf(a, b) === 'stated') return 'certain';
  return isPresumed ? 'presumed' : 'unknown';
}
