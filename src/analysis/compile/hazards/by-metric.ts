// Looks up the hazards of a component that can raise one of its anomaly metrics, such as `stale_reads`. A hazard is a pattern of calls that
// allows a consistency anomaly.
import type { AnomalyMetric } from '../../../catalogue/contracts/metrics/anomalies.js';
import { selector } from '../../../catalogue/contracts/selector.js';
import type { Architecture } from '../../../model/index.js';
import { hazardsOf, type AnomalyHazard } from './index.js';

/** The types of hazard that each metric counts. */
const HAZARDS_BY_METRIC: Readonly<Record<AnomalyMetric, readonly AnomalyHazard['anomaly'][]>> = {
  stale_reads: ['stale_fill', 'early_removal', 'missed_own_write'],
  missed_own_writes: ['missed_own_write'],
  lost_updates: ['lost_update'],
  duplicate_effects: ['duplicate_effect'],
  lost_writes: ['lost_write'],
  diverged_writes: ['diverged_write'],
};

const hazardsByComponent = selector((architecture) => Map.groupBy(hazardsOf(architecture), ({ component }) => component));

/** A read that misses an uncommitted write is not a stale read, so it does not count for `stale_reads`. */
export function hazardsAt(id: string, metric: AnomalyMetric, architecture: Architecture): AnomalyHazard[] {
  return (hazardsByComponent(architecture).get(id) ?? []).filter(
    (each) => HAZARDS_BY_METRIC[metric].includes(each.anomaly) && !(metric === 'stale_reads' && 'isUncommitted' in each),
  );
}
