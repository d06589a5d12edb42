import { newComponent, numberOf, set, type Component } from './system.js';
import { snakeCase } from './words.js';

/** Well-known software by its name in an image, in `db.system` or in a technology: pattern, kind, engine. */
const SOFTWARE: readonly (readonly [string, string, string?])[] = [
  ['timescaledb', 'time_series_database', 'timescaledb'],
  ['influxdb', 'time_series_database', 'influxdb'],
  ['victoria_?metrics', 'time_series_database', 'victoriametrics'],
  ['postgres|postgre_?sql|postgis|pgvector|spilo|cockroach(?:db)?', 'sql_database', 'postgres'],
  ['mongo(?:db)?', 'document_database', 'mongodb'],
  ['my_?sql|maria_?db|percona|inno_?db', 'sql_database', 'mysql'],
  ['mssql|sql_?server|azure_sql_edge', 'sql_database', 'sqlserver'],
  ['oracle|db2|clickhouse', 'sql_database'],
  ['couchdb|couchbase|cosmosdb', 'document_database'],
  ['redis|valkey|keydb|dragonfly', 'cache', 'redis'],
  ['memcached', 'cache', 'memcached'],
  ['cassandra', 'wide_column_database', 'cassandra'],
  ['scylla(?:db)?', 'wide_column_database', 'scylladb'],
  ['neo4j', 'graph_database', 'neo4j'],
  ['dynamo_?db', 'key_value_store', 'dynamodb'],
  ['etcd', 'key_value_store', 'etcd'],
  ['consul', 'key_value_store', 'consul'],
  ['zookeeper', 'key_value_store', 'zookeeper'],
  ['elastic_?search', 'search_engine', 'elasticsearch'],
  ['open_?search', 'search_engine', 'opensearch'],
  ['solr', 'search_engine', 'solr'],
  ['meilisearch|typesense|qdrant|weaviate|milvus', 'search_engine'],
  ['kafka|redpanda', 'message_queue', 'kafka'],
  ['rabbit_?mq', 'message_queue', 'rabbitmq'],
  ['sqs|elasticmq', 'message_queue', 'sqs'],
  ['kinesis', 'message_queue', 'kinesis'],
  ['nats|active_?mq|pulsar|mosquitto', 'message_queue'],
  ['minio|s3|seaweedfs|azurite|versitygw', 'object_storage'],
  ['keycloak|dex|authelia|zitadel', 'identity_provider'],
  ['haproxy|traefik|envoy|ingressgateway|ingress_nginx|nginx_proxy', 'load_balancer'],
  ['kong|tyk|krakend|apisix', 'api_gateway'],
  ['nginx|openresty|httpd|caddy|varnish', 'web_server'],
  ['otelcol|(?:otel|opentelemetry)_collector', 'otel_collector'],
  ['alertmanager', 'alertmanager'],
  ['prometheus', 'prometheus'],
  ['jaeger(?:tracing)?|zipkin', 'jaeger'],
  ['loki', 'loki'],
  ['tempo', 'tempo'],
  ['thanos', 'thanos'],
  ['grafana', 'grafana'],
  ['fluent_?bit', 'fluent_bit'],
  ['fluentd', 'fluentd'],
  ['locust|k6|jmeter|gatling', 'users'],
];

const PORTS = new Map([
  [3306, 'mysql'],
  [5432, 'postgres'],
  [1433, 'mssql'],
  [27017, 'mongo'],
  [6379, 'redis'],
  [11211, 'memcached'],
  [5672, 'rabbitmq'],
  [9042, 'cassandra'],
]);

/** Kinds that a name suggests. */
const ROLES: readonly (readonly [string, string])[] = [
  ['load_?(?:gen|generator|test|tester)', 'users'],
  ['api_?gateway', 'api_gateway'],
  ['(?:proxy|router|balancer|lb|ingress)$', 'load_balancer'],
  ['workers?|consumers?|subscriber|celery|sidekiq', 'worker'],
  ['(?:db|database)$', 'sql_database'],
  ['front_?end|ui|web|www|website|storefront', 'web_server'],
];

const word = (pattern: string): RegExp => new RegExp(`(?:^|_)(?:${pattern})(?:_|$)`);
const software = SOFTWARE.map(([pattern, kind, engine]) => ({ pattern: word(pattern), kind, engine }));
const roles = ROLES.map(([pattern, kind]) => ({ pattern: word(pattern), kind }));
/** Programs that have the name of a product which they only use, such as `kafka-ui`. */
const CLIENT = word(
  'ui|exporter|express|commander|admin|dashboards|operator|connect|client|consumer|producer|worker|api|app|backup|reader|writer|uploader|loader|indexer|processor|etl|sync|bridge|registry',
);

export interface Software {
  readonly kind: string;
  readonly engine?: string | undefined;
}

export function softwareOf(name: string): Software | undefined {
  const words = snakeCase(name);
  return CLIENT.test(words) ? undefined : software.find(({ pattern }) => pattern.test(words));
}

/** The software that has this default port. */
export function softwareAtPort(port = 0): Software | undefined {
  return softwareOf(PORTS.get(port) ?? '');
}

/** A component of known software, or else of the kind that its name or a hint suggests. */
export function classified(name: string, origin: string, known?: Software, hint = ''): Component {
  const role = [name, hint].map((each) => roles.find(({ pattern }) => pattern.test(snakeCase(each)))).find(Boolean);
  const found: Software | undefined = known ?? softwareOf(name) ?? role;
  const component = newComponent(name, found?.kind ?? 'app_server', origin, !known);
  set(component, 'engine', found?.engine);
  return component;
}

const among = (kinds: string): ((component: Software) => boolean) => {
  const all = new Set(kinds.split(' '));
  return ({ kind }) => all.has(kind);
};

export const isSource = among('users schedule');
export const isQueue = among('message_queue');
/** Components that run the user's code. */
export const isProgram = among('app_server web_server worker function');
/** Components that pass each request to one of their targets. */
export const isRouter = among('load_balancer api_gateway cdn waf dns');
export const isTelemetry = among('otel_collector prometheus alertmanager jaeger loki tempo thanos grafana fluent_bit fluentd');
/** Kinds whose `replicas` does not count the primary. */
const hasPrimary = among('sql_database document_database graph_database');

export function isStore({ kind }: Software): boolean {
  return /^cache$|_(?:database|store|storage|engine)$/.test(kind);
}

/** The number of machines that `setMachines` has set for a database or for Redis. */
export function machinesOf(component: Component): number {
  return (numberOf(component, 'replicas') ?? 1) + Number(hasPrimary(component));
}

/** Sets the number of machines, in the properties that the kind uses for it. */
export function setMachines(component: Component, machines: number | undefined, note?: string): void {
  const { kind, properties } = component;
  const engine = properties.get('engine')?.value;
  if (machines === undefined || isSource(component) || kind === 'object_storage' || engine === 'dynamodb' || engine === 'sqs') return;
  const count = Math.max(1, Math.round(machines));
  const remark = machines < 1 ? 'assumed: it is scaled to zero' : note;
  if (kind === 'search_engine') {
    set(component, 'nodes', count, remark);
    if (count < 3) set(component, 'master_eligible', count);
    if (count === 1) set(component, 'replicas', 0);
  } else if (engine === 'memcached') set(component, 'shards', count, remark);
  else set(component, 'replicas', hasPrimary(component) ? count - 1 : count, remark);
  if (count < 3 && kind === 'message_queue') set(component, 'replication', count);
  if (count < 3 && kind === 'wide_column_database') set(component, 'N', count);
  if (count > 1 && kind === 'load_balancer') set(component, 'redundancy', 'active_active');
}

/** Sets the limits of autoscaling, and keeps `replicas` within them. `target` is a percentage. */
export function setScaling(component: Component, min: number | undefined, max: number | undefined, target?: number): void {
  const least = Math.max(1, min ?? 1);
  if (max === undefined || max <= least || !isProgram(component) || component.kind === 'function') return;
  set(component, 'replicas', Math.min(max, Math.max(least, numberOf(component, 'replicas') ?? 1)));
  set(
    component,
    'scaling',
    `{ min: ${least}, max: ${max}${target !== undefined && target > 0 && target <= 100 ? `, target: ${target}%` : ''} }`,
  );
}
