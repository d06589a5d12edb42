// The samples of metrics that Prometheus servers scrape and write to other stores.
import { isKind, type Architecture, type Component } from '../../../model/index.js';
import type { ComponentView } from '../../contracts/behaviour.js';
import { replicaRange } from '../../contracts/deployment/scaling.js';
import { selector } from '../../contracts/selector.js';
import { isSet } from '../../contracts/stated-values.js';
import { componentAt, viewOf, viewsOf } from '../../contracts/view.js';
import { scrapedBy, seriesOf } from './telemetry.js';

type Prometheus = ComponentView<'prometheus'>;

/** The series that one replica scrapes. A server that does not scrape itself adds its written `series`, for targets outside the design. */
export function scrapedSeries(prometheus: Prometheus, architecture: Architecture): number {
  const targets = scrapedBy(prometheus, architecture);
  const hasOwn = isSet(prometheus.component, 'series') && !targets.some(({ id }) => id === prometheus.id);
  return targets.reduce((sum, each) => sum + seriesOf(each), hasOwn ? prometheus.series : 0);
}

/** The samples per second that one replica scrapes. */
export function scrapedSamples(prometheus: Prometheus, architecture: Architecture): number {
  return scrapedSeries(prometheus, architecture) / Math.max(0.001, prometheus.scrape_interval);
}

const writers = selector((architecture) => Map.groupBy(viewsOf(architecture, 'prometheus'), ({ remote_write: store }) => store));

/** The servers whose `remote_write` names a component. */
export function remoteWritersTo(id: string, architecture: Architecture): readonly Prometheus[] {
  return (writers(architecture).get(id) ?? []).filter((writer) => writer.id !== id);
}

/** The series or the samples of one replica: its own, and those that each replica of other servers writes to it. */
export function withRemoteWrites(prometheus: Prometheus, architecture: Architecture, scraped: typeof scrapedSeries): number {
  return remoteWritersTo(prometheus.id, architecture).reduce(
    (sum, writer) => sum + scraped(writer, architecture) * replicaRange(writer).initial,
    scraped(prometheus, architecture),
  );
}

/** The servers whose samples Thanos stores. */
export function sourcesOf({ id, sources }: ComponentView<'thanos'>, architecture: Architecture): readonly Prometheus[] {
  return viewsOf(architecture, 'prometheus').filter(
    (each) => each.remote_write === id || (sources === undefined ? each.remote_write === undefined : sources.includes(each.id)),
  );
}

export function isMetricStore(component: Component): boolean {
  return isKind(component, 'prometheus') || isKind(component, 'thanos') || isKind(component, 'time_series_database');
}

/** Seconds between two samples in a design without a Prometheus: its default. */
const USUAL_INTERVAL = 60;

const allSeries = selector((architecture) => viewsOf(architecture, 'placed').reduce((sum, each) => sum + seriesOf(each), 0));

/** The samples per second that a collector receives: those of all components, when it exports to a store of metrics. */
export function collectedSamples(component: Component, architecture: Architecture): number {
  if (!isKind(component, 'otel_collector')) return 0;
  const { receives, exports_to: targets = [] } = viewOf<'otel_collector'>(component);
  if (receives?.includes('metrics') === false) return 0;
  if (!targets.flatMap((id) => componentAt(architecture, id) ?? []).some(isMetricStore)) return 0;
  return allSeries(architecture) / Math.max(0.001, viewsOf(architecture, 'prometheus')[0]?.scrape_interval ?? USUAL_INTERVAL);
}
