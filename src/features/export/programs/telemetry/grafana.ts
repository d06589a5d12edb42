import { hash } from '../../../../catalogue/plan-parts/names.js';
import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import { viewAt, viewsOf } from '../../../../catalogue/contracts/view.js';
import { connections } from './routes.js';
import { duration, peerAt, PORTS, type Peer, type TelemetrySite } from './site.js';

/** An entry of `datasources` in a provisioning file. */
export interface DataSource {
  readonly name: string;
  readonly uid: string;
  readonly type: string;
  readonly access: 'proxy';
  readonly url: string;
  readonly jsonData?: Readonly<Record<string, string>>;
}

/** The `sources` of a Grafana. Without that property, they are all stores of telemetry. */
export function dataSources(view: ComponentView<'grafana'>, site: TelemetrySite): DataSource[] {
  if (view.sources) return connections(view.id, view.sources, site, (peer) => sourceAt(peer, site));
  return site.architecture.components.flatMap(({ id }) => {
    const peer = peerAt(id, site);
    return peer && peer.api !== 'elastic-bulk' ? (sourceAt(peer, site) ?? []) : [];
  });
}

function sourceAt({ component: { id }, api, host, port }: Peer, { architecture }: TelemetrySite): DataSource | undefined {
  const source = (type: string, at: number, jsonData?: DataSource['jsonData']): DataSource => ({
    name: id,
    uid: `${type}-${hash(id)}`,
    type,
    access: 'proxy',
    url: `http://${host}:${at}`,
    ...(jsonData && { jsonData }),
  });
  // Grafana assumes a sample every 15 s. With fewer, `$__rate_interval` is too short for a rate.
  const server = viewAt(architecture, id, 'prometheus') ?? viewsOf(architecture, 'prometheus')[0];
  const interval = { timeInterval: duration(server?.scrape_interval ?? 60) };
  if (api === 'prometheus' || api === 'remote-write') return source('prometheus', port, interval);
  if (api === 'thanos') return source('prometheus', PORTS.thanosHttp, interval);
  if (api === 'loki' || api === 'tempo' || api === 'jaeger') return source(api, PORTS[api]);
  if (api === 'alertmanager') return source(api, PORTS[api], { implementation: 'prometheus' });
  return api === 'elastic-bulk' ? source('elasticsearch', port, { index: 'logs*', timeField: '@timestamp' }) : undefined;
}
