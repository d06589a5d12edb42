import type { KindTable } from '../../references/kinds.js';

const HTTP_SERVERS = ['waf', 'api_gateway', 'load_balancer', 'web_server', 'app_server', 'function', 'object_storage'];
const TELEMETRY_STORES = ['thanos', 'prometheus', 'loki', 'trace_store', 'time_series_database', 'search_engine'];

/** The kinds that a property usually names, the likeliest first, where its type allows many more. */
const LIKELY_KINDS: ReadonlyMap<string, readonly string[]> = new Map([
  ['cdn.origin', HTTP_SERVERS],
  ['dns.targets', ['cdn', ...HTTP_SERVERS]],
  ['grafana.sources', TELEMETRY_STORES],
  ['otel_collector.exports_to', TELEMETRY_STORES],
  ['log_shipper.exports_to', ['loki', 'search_engine', 'otel_collector', 'log_shipper', 'object_storage', 'message_queue']],
  ['prometheus.scrapes', ['app_server', 'web_server', 'cache', 'message_queue', 'data_store']],
  ['jaeger.store', ['search_engine', 'wide_column_database']],
]);

export function likelyKinds(owner: KindTable | null, property: string): readonly string[] | undefined {
  return LIKELY_KINDS.get(`${owner?.properties.get(property)?.$container.name ?? ''}.${property}`);
}
