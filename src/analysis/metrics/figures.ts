import { table } from '../../model/index.js';
import type { Figures, MetricValue, Metrics } from '../../catalogue/contracts/metrics/results.js';

type Test = (name: string, metric: MetricValue) => boolean;

/** The metrics that pass a test. */
export function onlyMetrics(figures: Figures, isKept: Test): Figures {
  return mapMetrics(figures, (metrics) => tableOf(Object.entries(metrics).filter(([name, metric]) => isKept(name, metric))));
}

/** Replaces the metrics that `others` has as well. */
export function withMetrics(figures: Figures, others: Figures): Figures {
  return mapMetrics(figures, (metrics, read) => tableOf(Object.entries(metrics).map(([name, own]) => [name, read(others)?.[name] ?? own])));
}

/** `read` finds the metrics of the same subject in other figures. */
function mapMetrics(
  { flows, components, systems, whole }: Figures,
  map: (metrics: Metrics, read: (other: Figures) => Metrics | undefined) => Metrics,
): Figures {
  return {
    flows: tableOf(Object.entries(flows).map(([name, metrics]) => [name, map(metrics, (other) => other.flows[name])])),
    components: tableOf(
      Object.entries(components).map(([id, own]) => [id, { ...own, metrics: map(own.metrics, (other) => other.components[id]?.metrics) }]),
    ),
    ...(systems && {
      systems: tableOf(
        Object.entries(systems).map(([id, own]) => [id, { ...own, metrics: map(own.metrics, (other) => other.systems?.[id]?.metrics) }]),
      ),
    }),
    whole: map(whole, (other) => other.whole),
  };
}

function tableOf<T>(entries: readonly (readonly [string, T])[]): Record<string, T> {
  const all = table<T>();
  for (const [name, value] of entries) all[name] = value;
  return all;
}
