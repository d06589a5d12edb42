import { AstUtils } from 'langium';
import type { KindTable } from '../../references/kinds.js';
import { isLibrary } from '../../workspace/library.js';
import type { EngineTable } from '../../../src/model/index.js';

/** A load that the snippet of each kind can serve. */
export const STARTER_RATE = '20/s';

/** False for an engine that lacks the starter properties of its kind. */
export const HAS_STARTERS: EngineTable<'cache' | 'message_queue', boolean> = {
  cache: { redis: true, memcached: false, custom: true },
  message_queue: { kafka: true, kinesis: true, rabbitmq: false, redis: false, sqs: false, custom: true },
};

/**
 * The properties in the snippet of a kind. A snippet gives the verdicts of a component without properties, so it lists no property whose
 * default is a guess or depends on the provider. A name alone proposes the default, or the components that fit. A value that the kind needs
 * and has no default for is `assumed`. `name: value` proposes that value. A kind that is not listed has the properties of its base.
 */
export const STARTER_PROPERTIES: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    users: [`rate: ${STARTER_RATE}`],
    schedule: ['every'],
    dns: ['targets'],
    cdn: ['origin'],
    waf: ['mode'],
    api_gateway: ['authentication'],
    web_server: ['replicas'],
    app_server: ['replicas'],
    system: ['owner'],
    stream_processor: ['engine', 'replicas'],
    cache: ['replication_factor'],
    dataset: ['objects', 'object_size'],
    sql_database: ['engine', 'replication_factor'],
    time_series_database: ['engine', 'replicas'],
    search_engine: ['engine'],
    file_storage: ['protocol'],
    message_queue: ['partitions'],
    job: ['on'],
    prometheus: ['scrapes'],
    alert: ['when', 'notify: "oncall"'],
    alertmanager: ['receiver: "oncall"'],
    grafana: ['sources'],
    thanos: ['sources', 'store'],
    loki: ['store'],
    tempo: ['store'],
    jaeger: ['store'],
    log_shipper: ['replicas', 'exports_to'],
    otel_collector: ['replicas', 'exports_to'],
    backup: ['of', 'every'],
    disaster_recovery: ['primary', 'secondary', 'strategy'],
    network_link: ['between'],
    quota: ['of', 'limit'],
    region: ['zones'],
  }),
);

/** The kinds whose snippet has only the choice of the engine, unless the typed word names one. */
export const NEEDS_ENGINE: readonly string[] = ['message_queue'];

/** The kinds whose title has a meaning for the design. Their snippets have an empty stop for it. */
export const TITLED_KINDS: readonly string[] = ['region'];

/** The properties that most designs set besides those of the snippet. They also apply to the kinds that extend the listed one. */
const ALSO_USUAL: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    users: ['from'],
    dns: ['ttl'],
    waf: ['encryption'],
    load_balancer: ['redundancy', 'tls', 'rate_limit', 'health_check'],
    api_gateway: ['rate_limit'],
    identity_provider: ['mfa', 'rate_limit'],
    app_server: ['workload', 'time', 'cores', 'measured', 'workers', 'threads', 'scaling', 'timeout', 'memory'],
    web_server: ['workload', 'time', 'cores', 'scaling'],
    function: ['workload', 'time', 'memory', 'timeout'],
    stream_processor: ['time', 'window', 'keys', 'checkpoint_interval'],
    external_service: ['time', 'availability', 'rate_limit', 'price'],
    cache: ['ttl', 'capacity'],
    sql_database: ['backup', 'time', 'instance', 'storage', 'read_from', 'connections'],
    data_store: ['backup', 'replicas', 'time', 'storage'],
    message_queue: ['dead_letter', 'ordered', 'min_in_sync'],
    schedule: ['at', 'count'],
    flow: ['share', 'route'],
    analytics_cluster: ['nodes'],
    job: ['every'],
    backup: ['restore_test'],
    disaster_recovery: ['drill'],
    network_link: ['bandwidth'],
    quota: ['use', 'held', 'retention', 'every', 'refill'],
    placed: ['in'],
  }),
);

/** The names that completion lists first. A custom kind begins with the properties that it declares. */
export function usualProperties({ standardKinds: names, properties }: KindTable): string[] {
  const custom = [...properties].filter(([, declaration]) => !isLibrary(AstUtils.getDocument(declaration).uri));
  const starters = names.map((name) => STARTER_PROPERTIES.get(name)).find((each) => each !== undefined) ?? [];
  return [
    ...custom.map(([name]) => name),
    'engine',
    ...starters.map((text) => text.replace(/:.*/, '')),
    ...names.flatMap((name) => ALSO_USUAL.get(name) ?? []),
  ];
}
