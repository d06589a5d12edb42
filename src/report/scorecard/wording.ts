import { metricText } from '../metric-text.js';
import type { FaultTrial } from './card.js';

/** How the metrics of a scorecard are measured. */
export const SCORECARD_METHOD = 'Solved at growing load. Simulated without faults, with each single fault, and under attack.';

/** The time from a fault until all flows are served again. */
export function servedText({ servedAfter }: FaultTrial): string {
  return servedAfter === null ? 'never' : servedAfter === 0 ? 'no outage' : `after ${metricText(servedAfter, 's')}`;
}

/** True when no objective fails in a fault. */
export function survives({ objectives }: FaultTrial): boolean {
  return objectives.every(({ holds }) => holds !== false);
}
