// The anomalies of all runs of a scorecard.
import { compareAnomalies, type Anomaly } from '../../report/anomalies.js';

/** One entry for each anomaly and component: that of the first run if it has seen a case, or else that of the worst fault. */
export function worstAnomalies(all: readonly Anomaly[]): Anomaly[] {
  const weight = ({ count, during }: Anomaly): number => during?.cases ?? (count > 0 ? Infinity : 0);
  return [...Map.groupBy(all, ({ metric, component }) => `${metric} ${component}`).values()]
    .map((same) => same.reduce((worst, each) => (weight(each) > weight(worst) ? each : worst)))
    .sort(compareAnomalies);
}
