import { SECONDS_PER_MONTH } from '../../../model/index.js';
import type { Estimate } from '../../../queueing/network/index.js';
import { derive } from '../../contracts/metrics/estimate.js';

const DAY = 86_400;

/** Storage use after the full retention time. The retention counts as at most a century. */
export function storedTelemetry(
  bytes: Estimate,
  compression: number,
  retention: number,
): Readonly<Record<'storage_used' | 'bytes_per_day', Estimate>> {
  const retained = Math.min(retention, 1200 * SECONDS_PER_MONTH);
  return {
    storage_used: derive('bytes per second × retention', [bytes], (rate) => rate * compression * retained),
    bytes_per_day: derive('bytes per second × a day', [bytes], (rate) => rate * compression * DAY),
  };
}
