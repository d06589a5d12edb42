import type { PropertyDeclaration } from '../generated/ast.js';
import { hidesAddedKind } from './added-kinds.js';
import type { KindTable } from './kinds.js';

/**
 * The properties that standard kinds have got since the first release, by the kind that declares them. An older design may declare one of
 * these names in a kind of its own, with another meaning.
 */
export const ADDED_PROPERTIES: Readonly<Record<string, readonly string[]>> = {
  alert: ['window'],
  prometheus: ['sample_time'],
  thanos: ['sample_time'],
  loki: ['ingestion_per_core'],
  tempo: ['ingestion_limit', 'ingestion_per_core'],
  jaeger: ['span_time'],
  api_gateway: ['api_type'],
  app_server: [
    'spot',
    'line_size',
    'push_time',
    'socket_limit',
    'wait',
    'measured_on',
    'workers',
    'queue_timeout',
    'workload',
    'drop_cancelled',
    'pool_idle_timeout',
    'memory_per_request',
    'idle_memory',
    'startup',
    'startup_calls',
    'liveness',
    'readiness',
    'restart_backoff',
    'rollout',
    'scheduling',
    'image',
    'command',
    'port',
    'env',
    'secrets',
  ],
  web_server: [
    'spot',
    'line_size',
    'push_time',
    'readiness',
    'socket_limit',
    'engine',
    'burst_delay',
    'workload',
    'queue_timeout',
    'drop_cancelled',
    'image',
    'command',
    'port',
    'env',
    'secrets',
  ],
  function: ['line_size', 'workload', 'wait', 'image', 'command', 'env', 'secrets'],
  cache: ['connections', 'entry_overhead', 'key_size', 'max_record_size'],
  document_database: ['retention', 'workload', 'secondary_indexes', 'iops', 'disk_bandwidth'],
  graph_database: ['retention', 'timeout', 'iops', 'disk_bandwidth'],
  search_engine: ['retention', 'workload', 'max_record_size', 'iops', 'disk_bandwidth'],
  time_series_database: ['replication_factor', 'connections', 'timeout', 'disk_bandwidth'],
  wide_column_database: ['retention', 'max_record_size', 'timeout', 'iops', 'disk_bandwidth'],
  sql_database: [
    'acu',
    'retention',
    'workload',
    'secondary_indexes',
    'lock_timeout',
    'max_retained_log',
    'max_record_size',
    'iops',
    'disk_bandwidth',
  ],
  key_value_store: [
    'retention',
    'partition_key',
    'partition_key_type',
    'sort_key',
    'sort_key_type',
    'max_record_size',
    'iops',
    'disk_bandwidth',
  ],
  call: [
    'request',
    'response',
    'connections',
    'forward_client',
    'fan_out',
    'network',
    'errors',
    'units',
    'circuit_breaker',
    'concurrency_limit',
    'retry_budget',
    'batch',
    'linger',
    'item_time',
    'record',
    'insert',
    'idempotency_key',
    'read_from',
    'lock',
    'conditional',
    'atomic',
    'outbox',
  ],
  load_balancer: ['engine', 'retry', 'passive_check', 'burst_delay'],
  message_queue: [
    'prefetch',
    'visibility_timeout',
    'consumer_timeout',
    'max_poll_interval',
    'static_membership',
    'max_receives',
    'max_message_size',
    'high_throughput',
    'enhanced_fan_out',
    'disk_bandwidth',
    'network',
  ],
  component: ['description', 'technology', 'icon', 'links', 'system', 'fitted'],
  placed: ['existing'],
  system: ['description', 'technology', 'links', 'system'],
  flow: ['description', 'technology', 'links', 'route', 'priority'],
  scenario: ['description', 'technology', 'links'],
  region: ['gateway_requests', 'location', 'jurisdiction', 'machines', 'discount', 'commitment'],
  job: ['to', 'output', 'bandwidth', 'read_per_core', 'write_per_core'],
  backup: ['method', 'to', 'read_per_core', 'write_per_core'],
  storage: ['retention'],
  view: ['pins', 'arranges'],
  users: ['request', 'response'],
};

/** The added properties that a kind declares again. Such a declaration is the design's own, and the standard kind does not read it. */
export function redeclaredIn({ lineage, properties }: KindTable): readonly string[] {
  return lineage.flatMap((kind) =>
    (kind.name !== undefined && Object.hasOwn(ADDED_PROPERTIES, kind.name) ? (ADDED_PROPERTIES[kind.name] ?? []) : []).filter(
      (name) => properties.has(name) && properties.get(name)?.$container !== kind,
    ),
  );
}

/** True for the declaration of an added property in its standard kind. */
export function isAddedProperty(property: PropertyDeclaration | undefined): boolean {
  if (!property || hidesAddedKind(property.$container)) return false;
  const kind = property.$container.name ?? '';
  return Object.hasOwn(ADDED_PROPERTIES, kind) && ADDED_PROPERTIES[kind]?.includes(property.name ?? '') === true;
}
