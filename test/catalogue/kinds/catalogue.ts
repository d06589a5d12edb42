import { compileDesign } from '../../../src/analysis/compile/compile.js';
import { solveOnce } from '../../../src/analysis/measure/solved-network.js';
import { isDeepEqual, memoiseByObject } from '../../../src/base/index.js';
import { Recent } from '../../../src/base/recent.js';
import type { Network } from '../../../src/queueing/network/index.js';
import { plan } from '../../../src/catalogue/aws-plan/plan.js';
import { experimentOf } from '../../../src/analysis/measure/scenarios/experiment.js';
import { resultsOfMeasurements } from '../../../src/analysis/judge/results-of.js';
import type { MetricValues, RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import {
  modelName,
  ABOUT_PROPERTIES,
  type Architecture,
  type KindDeclaration,
  type PropertyDeclaration,
} from '../../../src/model/index.js';
import { COMPANION_PROPERTIES } from './companion-properties.js';

/** True when two of the designs have different keys. It computes only as many keys as it needs. */
function differ([first, ...others]: readonly Architecture[], keyOf: (architecture: Architecture) => unknown): boolean {
  const key = first && JSON.stringify(keyOf(first));
  return others.some((other) => JSON.stringify(keyOf(other)) !== key);
}

const networks = new Recent<Network>(20);

/** Designs with equal networks get the same object, so that it is solved once. */
const compiledOnce = memoiseByObject((architecture: Architecture) => {
  const compiled = compileDesign(architecture);
  const key = JSON.stringify(compiled.network);
  const known = networks.get(key);
  const network = known && isDeepEqual(known, compiled.network) ? known : compiled.network;
  networks.set(key, network, 1);
  return { ...compiled, network };
});

/** True when two of the designs differ in their network, their metrics or the effects of their scenario. The cheap comparison is first. */
export function differInMetrics(designs: readonly Architecture[]): boolean {
  return differ(designs, (each) => compiledOnce(each).network) || differ(designs, figuresOf) || differ(designs, releaseOf);
}

function releaseOf(architecture: Architecture) {
  const release = architecture.scenarios.find(({ name }) => name === 'release');
  return release ? experimentOf(release, compiledOnce(architecture)) : null;
}

export function differInExport(designs: readonly Architecture[]): boolean {
  // `kept` contains the text of the design, so it always differs.
  return differ(designs, (each) => ({ ...plan(each), kept: null }));
}

/** The results of the solver's formulas, without a scenario. */
export const plainResults = memoiseByObject((architecture: Architecture): RunResults => {
  const compiled = compiledOnce(architecture);
  const plain = { load: [], disruptions: [] };
  return resultsOfMeasurements(compiled, solveOnce(compiled.network, plain), { scenario: null, experiment: plain, seed: null, notes: [] });
});

function figuresOf(architecture: Architecture): unknown {
  // Its notes name the properties that nothing has read so far.
  const plain = plainResults(architecture);
  const compiled = compiledOnce(architecture);
  const [scenario = null] = architecture.scenarios;
  const { experiment } = experimentOf(scenario, compiled);
  const lived = scenario?.name === LIVED ? simulateArchitecture(architecture, { scenario: LIVED, seed: 1, replications: 1 }) : null;
  const ruled = scenario
    ? resultsOfMeasurements(compiled, solveOnce(compiled.network, experiment), { scenario, experiment, seed: null, notes: [] })
    : null;
  const values = (metrics: MetricValues): unknown => Object.values(metrics).map(({ value }) => value);
  const figures = (of: RunResults | null): unknown =>
    of && [...Object.values(of.components).map(({ metrics }) => values(metrics)), ...Object.values(of.flows).map(values), values(of.whole)];
  return [experiment, figures(plain), figures(ruled), figures(lived)];
}

/** A scenario with this name is also simulated, because the solver does not cover its effects. */
const LIVED = 'lived';

/** The components around `x`, and the settings in which its properties have an effect. */
interface Setting {
  /** Properties that `x` always has, unless the test sets them. */
  readonly properties?: readonly string[];
  readonly around?: string;
  /** Flows and other statements about `x`. */
  readonly about: string;
}

const SERVED: Setting = { about: 'flow f { u -> x -> s }' };
const STORE: Setting = {
  properties: ['holds: d'],
  about: 'flow f { u -> s  s -> x: read  s -> x: write  s -> x: scan }  scenario z { at 1s: fail x for 10s }',
};
/** A size larger than the buffer or the memory of a collector, while its receiver is unavailable. */
const LOGGED: Setting = {
  properties: ['exports_to: [l, t]'],
  around:
    'app_server late { span_rate: 2k/s  instrument: [traces, logs]  log_rate: 900/s  trace_sampling: tail(errors) } loki l {} tempo t {} grafana g { sources: [x] }',
  about: 'flow f { u -> s  s -> late }  scenario z { duration: 2m  at 1s: fail l for 60s  at 70s: fail x for 10s }',
};
const STORED: Setting = { around: 'grafana g { sources: [x] }', about: 'flow f { u -> s }' };
const WORKED: Setting = { around: 'job j { on: x  reads: d  shuffle: 50%  skew: 4  stages: 3 }', about: 'flow f { u -> s }' };
const WATCHED = `prometheus p { scrape_interval: 1s  evaluation_interval: 1s  alerts_to: WHO }
  flow f { u -> s }  scenario lived { duration: 4m  at 5s: slow s by 100x for 70s  at 150s: slow s by 100x for 60s }`;

const SETTINGS: Readonly<Record<string, Setting>> = {
  users: {
    properties: ['rate: 20/s'],
    about:
      'flow f { share: 50% x -> s } flow g { x -> m -> g1 -> s }  waf g1 { cost: $1/mo }  load_balancer m { rate_limit: 1/s per client }',
  },
  schedule: { properties: ['every: 10s'], around: 'function fn { in: here }', about: 'flow f { x -> s } flow g { x -> fn }' },
  dns: {
    properties: ['targets: [b, c]', 'health_check: { interval: 10s }'],
    around: 'load_balancer b { in: here } load_balancer c { in: there } app_server t { in: there }',
    about: 'flow f { u -> x  x -> b -> s  x -> c -> t }  scenario z { at 1s: fail x for 10s }',
  },
  load_balancer: {
    properties: ['redundancy: active_passive', 'rate_limit: 30/s', 'health_check: { interval: 5s }'],
    around: 'app_server t { in: here }',
    about: 'flow f { u -> x  x -> s  x -> t }  scenario z { at 1s: fail x.replica(1) for 10s }',
  },
  web_server: {
    properties: [
      'validate_requests: on',
      'invalid: 2%',
      'authentication: oidc',
      'unauthenticated: 3%',
      'tls: terminate',
      'rate_limit: 30/s',
    ],
    about: 'flow f { u -> x -> s }',
  },
  api_gateway: {
    properties: ['validate_requests: on', 'invalid: 2%', 'authentication: oidc', 'unauthenticated: 3%', 'rate_limit: 30/s'],
    about: 'flow f { u -> x -> s }',
  },
  waf: {
    properties: ['rate_limit: 30/s'],
    around: 'users bad { rate: 5/s  malicious: on }',
    about: 'flow f { u -> x -> s } flow g { bad -> x -> s }',
  },
  identity_provider: { properties: ['rate_limit: 30/s'], about: 'flow f { u -> s  s -> x: login }' },
  external_service: {
    properties: ['rate_limit: 30/s', 'units: { a: 100 }', 'unit_limit: 100k/min', 'price: $1 per thousand'],
    about: 'flow f { u -> s -> x }',
  },
  cdn: {
    properties: ['origin: s', 'ttl: 1d'],
    around: 'app_server t { time: 90ms }',
    about: 'flow f { u -> x }  scenario z { at 1s: fail s for 10s }',
  },
  stream_processor: {
    properties: ['window: 1m', 'keys: 1000', 'checkpoint_interval: 5s'],
    around: 'message_queue q { in: here }',
    about: 'flow f { u -> s  s ~> q: publish  q ~> x }',
  },
  worker: { around: 'message_queue q { in: here }', about: 'flow f { u -> s  s ~> q: publish  q ~> x }' },
  message_queue: {
    around: 'worker w {} worker w2 {} worker w3 {}',
    about: 'flow f { u -> s  s ~> x: publish  x ~> w  x ~> w2  x ~> w3 }  scenario z { at 1s: fail x.replica(1) for 10s }',
  },
  dataset: {
    properties: ['objects: 10k', 'object_size: 2KiB'],
    around: 'cache c { content: x  capacity: 1MiB } sql_database q { holds: x }',
    about: 'flow f { u -> s  s -> c: read  s -> q: read }',
  },
  cache: {
    properties: ['ttl: 1m', 'replication_factor: 2', 'shards: 2', 'capacity: 1MiB'],
    around: 'sql_database q {}',
    about: 'flow f { u -> s  s -> x: read on miss -> q: read  s -> x: write -> q: write }  scenario z { at 1s: fail x.shard(1) for 10s }',
  },
  sql_database: { ...STORE, properties: ['holds: d', 'replication_factor: 3', 'shards: 2', 'read_from: any', 'instance: "m6i.2xlarge"'] },
  document_database: { ...STORE, properties: ['holds: d', 'shards: 2', 'read_preference: nearest'] },
  graph_database: { ...STORE, properties: ['holds: d', 'replication_factor: 3', 'read_from: any'] },
  wide_column_database: {
    ...STORE,
    about: 'flow f { u -> s  s -> x: read  s -> x: write  s -> x: scan }  scenario z { at 1s: fail x.replica(1) for 10s }',
  },
  key_value_store: { ...STORE, about: 'flow f { u -> s  s -> x: read  s -> x: write }  scenario z { at 1s: fail x for 10s }' },
  block_storage: { ...STORE, about: 'flow f { u -> s  s -> x: read  s -> x: write }' },
  object_storage: {
    ...STORE,
    properties: ['holds: large'],
    around: 'dataset large { object_size: 1MiB  size: 20GiB  growth: 1GiB/d }',
    about: 'flow f { u -> s  s -> x: read  s -> x: write }',
  },
  file_storage: { ...STORE, about: 'flow f { u -> s  s -> x: read  s -> x: write }' },
  time_series_database: {
    properties: ['time: 2ms', 'batch: 100', 'replicas: 3'],
    about: 'flow f { u -> s  s -> x: query  s -> x: write { size: 1KB } }',
  },
  search_engine: { properties: ['holds: d', 'shards: 2'], about: 'flow f { u -> s  s -> x: query  s -> x: index  s -> x: read }' },
  system: { around: 'app_server member { system: x }', about: 'flow f { u -> member -> s }' },
  quota: { properties: ['of: s', 'limit: 1000/s'], around: 'app_server t', about: 'flow f { u -> s  s -> t  s -> t }' },
  network_link: { properties: ['between: [u, here]'], about: 'flow f { u -> s }' },
  region: {
    around: 'app_server a { in: x  replicas: 4 } app_server b { in: x  replicas: 4 } api_gateway g { in: x }',
    about: 'flow f { u -> g -> a -> b }',
  },
  job: {
    properties: ['on: k', 'reads: d'],
    around: 'spark_cluster k { in: here  network: 1Gbps  cost: $5/mo } sql_database sink {}',
    about: 'flow f { u -> s }',
  },
  hadoop_cluster: { ...WORKED, properties: ['memory: 8GiB'] },
  spark_cluster: WORKED,
  backup: {
    properties: ['of: [q]'],
    around: 'sql_database q { in: here  holds: d } sql_database q2 { in: here  holds: d } file_storage nas { bandwidth: 10MB/s }',
    about: 'flow f { u -> s  s -> q: write }',
  },
  disaster_recovery: {
    properties: ['primary: here', 'secondary: there'],
    around: 'sql_database q { in: here  holds: d  replicas: 1 } backup b { of: [q]  copy_to: there }',
    about: 'flow f { u -> s }',
  },
  alert: {
    properties: ['when: p99(f) > 800ms', 'window: 2s', 'notify: "us"'],
    around: 'alertmanager m { group_wait: 1s  repeat: 10s }',
    about: WATCHED.replace('WHO', 'm'),
  },
  alertmanager: {
    properties: ['receiver: "all"', 'group_wait: 1s', 'group_interval: 2s', 'repeat: 10s', 'group_by: ["job"]'],
    around: 'alert a1 { when: p99(f) > 100ms  window: 2s } alert a2 { when: p99(f) > 200ms  window: 2s  for: 9s  severity: ticket }',
    about: WATCHED.replace('WHO', 'x'),
  },
  prometheus: {
    around: 'alertmanager am { receiver: "all" } grafana g { sources: [x] } alert a1 { when: p99(f) > 800ms }',
    about: 'flow f { u -> s }',
  },
  thanos: {
    around: 'prometheus p { replicas: 2 } prometheus pw { remote_write: x } grafana g { sources: [x] }',
    about: 'flow f { u -> s }',
  },
  loki: STORED,
  tempo: STORED,
  jaeger: STORED,
  grafana: { around: 'prometheus pr {}', about: 'flow f { u -> s }' },
  otel_collector: LOGGED,
  fluentd: LOGGED,
  fluent_bit: LOGGED,
};

/** Stands for a property that is not set. */
const LEFT_OUT = '';

/** Values for properties whose type does not determine them, by `kind.name` or by name. */
const VALUES: Readonly<Record<string, readonly string[]>> = {
  tags: ['{ a: "1" }', '{ b: "2" }'],
  image: ['"a:1"', '"a:2"'],
  sender: ['"a@example.com"', '"b@example.com"'],
  startup_calls: ['[]', '[s]'],
  liveness: ['{}', '{ interval: 100ms, calls: [s] }'],
  restart_backoff: ['{}', '{ first: 1s }'],
  acu: ['{ max: 4 }', '{ min: 2, max: 32 }'],
  deployments: ['{ every: 1d }', '{ in_place: on }'],
  rollout: ['{ batch: 1 }', '{ batch: 2 }'],
  command: ['["a"]', '["b"]'],
  env: ['{ A: "1" }', '{ A: "2" }'],
  mount_path: ['"/mnt/a"', '"/mnt/b"'],
  file_owner: ['33', '82'],
  handler: ['"a.main"', '"b.main"'],
  layers: ['["a:1"]', '["b:1"]'],
  iam_actions: ['["ses:SendEmail"]', '["sns:Publish"]'],
  iam_resources: ['["arn:aws:s3:::a"]', '["arn:aws:s3:::b"]'],
  health_path: ['"/a"', '"/b"'],
  writable: ['["/var/a"]', '["/var/b"]'],
  secrets: ['["A"]', '["B"]'],
  max_record_size: ['10B', '1GiB'],
  max_message_size: ['10B', '1MiB'],
  'wide_column_database.R': ['1', '2'],
  key_size: ['8B', '400B'],
  entry_overhead: ['0B', '400B'],
  instrument: ['[metrics]', '[logs, traces]'],
  receives: ['[metrics]', '[logs, traces]'],
  iops: ['1/s', '2/s'],
  disk_bandwidth: ['10B/s', '20B/s'],
  log_rate: ['2/s', '30/s'],
  span_rate: ['2/s', '30/s'],
  rate_limit: ['20/s', '2/s per client'],
  trace_sampling: ['head(10%)', 'tail(errors)'],
  popularity: ['uniform', 'zipf(1.1)'],
  holds: ['d', 'd2'],
  reads: ['d', 'd2'],
  indexes: ['{ read: off }', '{ read: on }'],
  failover: ['{ detect: 3s }', '{ detect: 9s, promote: 4s }'],
  'message_queue.failover': ['3s', '9s'],
  'cache.failover': ['3s', '9s'],
  'load_balancer.failover': ['3s', '9s'],
  'cdn.compression': ['off', 'on', '40%'],
  'wide_column_database.acks': ['1', 'majority', 'all'],
  'loki.store': [LEFT_OUT, 'os'],
  'tempo.store': [LEFT_OUT, 'os'],
  'thanos.store': [LEFT_OUT, 'os'],
  snapshots: ['{ every: 1h }', '{ every: 12h }'],
  lifecycle: ['after(5d, cold)', '[after(9d, archive)]'],
  'quota.of': ['s', 't'],
  'quota.limit': ['10/s', '20/s per client'],
  'quota.use': ['2', '3'],
  'quota.held': ['2', '3'],
  'quota.used': ['2', '3'],
  'quota.burst': ['2', '3'],
  'quota.refill': ['2/s', '3/s'],
  'quota.retention': ['1h', 'forever'],
  between: ['[u, here]', '[here, there]'],
  'region.prices': ['{ "fargate.vcpu": 0.04 }', '{ "fargate.vcpu": 0.05 }'],
  'region.commitment': ['{ discount: 20% }', '{ discount: 40% }'],
  'region.location': ['"Tokyo"', '"Oslo"'],
  'region.machines': ['{ big: { cores: 2 } }', '{ big: { cores: 8 } }'],
  key_rotation: [LEFT_OUT, '90d'],
  'search_engine.replication_factor': ['1', '2'],
  'sql_database.acks': ['1', '2', 'all'],
  acks: ['1', 'all', 'chain'],
  'search_engine.query_fan_out': ['1', '2'],
  'search_engine.heap': ['8GiB', '20GiB'],
  attached_to: ['[s]', '[s, x]'],
  exports_to: ['[l]', '[]'],
  'otel_collector.buffer': ['3', '1000'],
  'otel_collector.batch': ['2', '3'],
  'log_shipper.buffer': ['3KiB', '2GiB'],
  overflow: ['drop_newest', 'block'],
  ingestion_limit: ['1KB/s', '4MB/s'],
  startup_memory: ['1GiB', '20GiB'],
  'backup.jobs': ['1', '2'],
  'prometheus.memory': ['3MiB', '2GiB'],
  'time_series_database.replication_factor': ['1', '2'],
  // The dataset is as large as the growth of 20 days.
  ...Object.fromEntries(
    'sql_database document_database graph_database wide_column_database key_value_store search_engine block_storage file_storage object_storage'
      .split(' ')
      .map((kind) => [`${kind}.retention`, ['30d', '60d']]),
  ),
  'time_series_database.memory': ['8GiB', '30GiB'],
  memory_per_worker: ['3GiB', '6GiB'],
  'app_server.memory': ['3GiB', '6GiB'],
  'stream_processor.memory': ['3GiB', '6GiB'],
  'stream_processor.window': ['10s', '1m'],
  'worker.memory': ['3GiB', '6GiB'],
  'alert.notify': [LEFT_OUT, '"oncall"'],
  'alert.severity': ['page', 'info'],
  'alert.window': ['2s', '1m'],
  'alert.for': ['0s', '20s'],
  'alertmanager.repeat': ['10s', '20s'],
  'alertmanager.group_wait': ['0s', '5s'],
  remote_write: [LEFT_OUT, 'th'],
  store: [LEFT_OUT, 'os'],
  group_by: ['["severity"]', '["cluster"]'],
  silences: ['[]', '[a1]'],
  inhibit: ['{ a1: a2 }', '{ a2: a1 }'],
  routes: [LEFT_OUT, '{ page: "a" }'],
  dashboards: ['[s]', '[]'],
  'grafana.sources': ['[]', '[pr]'],
  scrapes: ['[s]', '[]'],
  'alertmanager.receiver': [LEFT_OUT, '"all"'],
  window: ['{ length: 1s }', '{ length: 1h }'],
  promise: ['{ rpo: 1m }', '{ rto: 2m }'],
  'api_gateway.cache': ['{ ttl: 1m }', '{ ttl: 9m }'],
  'web_server.cache': ['{ ttl: 1m }', '{ ttl: 9m }'],
  when: ['p99(f) > 800ms', 'p99(f) > 900ms'],
  'cdn.origin': ['s', 't'],
  'cdn.ttl': ['3s', '2m'],
  'dns.targets': ['[b]', '[b, c]'],
  'dns.weights': ['{ b: 1, c: 2 }', '{ b: 5, c: 1 }'],
  'dns.locations': ['{ europe: b, default: c }', '{ europe: c, default: b }'],
  'dns.primary': ['b', 'c'],
  measured_on: ['"m5.large"', '"m7a.large"'],
  instance: ['"m7g.large"', '"c7g.4xlarge"'],
  concurrent_executions: ['1000', '2000'],
  zones: ['1', '3'],
  zone: ['1', '3'],
  storage: ['100GiB', '900GiB'],
  'key_value_store.read_capacity': ['3/s', '9/s'],
  'key_value_store.write_capacity': ['3/s', '9/s'],
  version: ['"16.4"', '"15.8"'],
  of: ['[q]', '[q, q2]'],
  keep: ['2d', '35d'],
  copy_to: [LEFT_OUT, 'there'],
  'job.to': [LEFT_OUT, 'sink'],
  'backup.to': [LEFT_OUT, 'nas'],
  'job.from': [LEFT_OUT, 'q1'],
  follows: [LEFT_OUT, 'there1'],
  'dns.secondary': ['b', 'c'],
  'load_balancer.weights': ['[1, 2]', '[4, 1, 1]'],
  'load_balancer.retry': ['{ times: 0 }', '{ times: 2 }'],
  'load_balancer.passive_check': ['{ failures: 0 }', '{ failures: 2 }'],
  request_quota: ['5/s', '10/s'],
  gateway_requests: ['10/s', '20000/s'],
  'load_balancer.circuit_breaker': ['{ errors: 20% }', '{ errors: 60%, window: 3s }'],
  'load_balancer.targets': ['[s, t]', '[s]'],
  'load_balancer.split': ['{ s: 40% }', '{ t: 70% }'],
  'users.rate': ['20/s', '45/s'],
  'users.arrivals': ['poisson', 'constant', 'bursty(scv: 4)', 'trace([1s, 3s, 4s])'],
  'users.shape': ['flat', 'ramp(to: 3x, over: 10m)'],
  'users.from': ['{ europe: 100% }', '{ asia: 100% }'],
  'object_storage.erasure_code': ['{ data: 4, parity: 2 }', '{ data: 8, parity: 3 }'],
  'message_queue.consumers': ['{ w: 2 }', '{ w: 5 }'],
  'message_queue.dead_letter': [LEFT_OUT, 'mq'],
  'schedule.one_replica_of': [LEFT_OUT, 's'],
  'message_queue.acks': ['0', '1', 'all'],
  'document_database.acks': ['1', '2', 'majority', 'all'],
  'job.on': ['k', 'k2'],
  'alert.evaluated_by': ['pr', 'pr2'],
  'prometheus.alerts_to': ['am', 'am2'],
  'thanos.sources': ['[]', '[p]'],
  'api_gateway.identity_provider': ['ip', 'ip2'],
  'external_service.rate_limit': ['20/s', '5/s'],
  units: ['{ a: 10 }', '{ a: 500 }'],
  unit_limit: ['10k/min', '{ a: 20k/min }'],
  unit_time: ['{ a: 1ms }', '{ a: 2ms }'],
  unit_prices: ['{ a: $1 per million }', '{ a: $1 per unit }'],
  price: ['$1 per thousand', '$0.01 per request'],
  url: ['"https://a.example"', '"https://b.example"'],
  'function.runtime': ['"node"', '"java"'],
};

/** Further components that the values refer to. */
const WATCHERS = 'prometheus pr1 {} loki lk {} otel_collector oc { exports_to: [tp] } tempo tp {}';
const NAMED: Readonly<Record<string, string>> = {
  rollout: 'scenario release { duration: 10m  at 10s: deploy x }',
  startup_memory: 'scenario release { duration: 10m  at 10s: restart x }',
  maximum_concurrency: 'message_queue trigger { in: here  engine: sqs } flow triggered { u -> s  s ~> trigger: publish  trigger ~> x }',
  payload_format: 'function handler { in: here } flow handled { u -> x -> handler }',
  instrument: WATCHERS,
  series: WATCHERS,
  log_rate: WATCHERS,
  span_rate: WATCHERS,
  trace_sampling: WATCHERS,
  holds: 'dataset d2 { objects: 5k  object_size: 9KiB  size: 70GiB }',
  reads: 'dataset d2 { size: 70GiB }',
  iops: 'dataset vast { objects: 1000M  object_size: 1KiB }',

  connection_pool: 'sql_database pooled {} x -> pooled',
  pool_idle_timeout: 'sql_database limited { connections: 2 } x -> limited',
  store: 'object_storage os {}',
  from: 'sql_database q1 {}',
  dead_letter: 'message_queue mq {}',
  partition_threads: 'worker pool { threads: 8 } flow pooled { u -> s  s ~> x: publish  x ~> pool }',
  on: 'hadoop_cluster k2 { in: here }',
  evaluated_by: 'prometheus pr { scrape_interval: 1s } prometheus pr2 { scrape_interval: 1s  evaluation_interval: 5s }',
  alerts_to: 'alertmanager am2 { receiver: "all"  group_wait: 99s }',
  remote_write: 'thanos th { sources: [] }',
  identity_provider: 'identity_provider ip {} identity_provider ip2 {}',
};

/** The store that `x` follows, with writes and a plan for its region. */
function sourceOf(kind: string, engine: string | undefined): string {
  const store = `${kind} there1 { in: there  ${engine ? `engine: ${engine}` : ''} }`;
  if (kind === 'sql_database') return store;
  return `${store} flow copied { u -> s -> there1: write } disaster_recovery rescue { strategy: warm_standby  primary: there  secondary: here }`;
}

export function designOf(
  kind: string,
  placed: boolean,
  written: Readonly<Record<string, string>>,
  companions = COMPANION_PROPERTIES,
): string {
  const setting = SETTINGS[kind] ?? SERVED;
  const properties = new Map<string, string>();
  const beside = Object.keys(written).flatMap((name) => companions[`${kind}.${name}`] ?? companions[name] ?? []);
  for (const property of [...(placed ? ['in: here'] : []), ...(setting.properties ?? []), ...beside]) {
    const [name = '', ...value] = property.split(': ');
    if (value.length > 0) properties.set(modelName([kind], name), value.join(': '));
  }
  for (const [name, value] of Object.entries(written)) properties.set(name, value);
  const x = [...properties]
    .filter(([, value]) => value !== LEFT_OUT)
    .map(([name, value]) => `${name}: ${value}`)
    .join('  ');
  return `
    region here "us-east-1" {}
    region there "eu-west-1" {}
    users u { rate: 50/s  from: { europe: 60%, asia: 40% } }
    app_server s { in: here  replicas: 4  time: 5ms  instrument: [metrics, logs, traces] }
    dataset d { objects: 100k  object_size: 1KiB  size: 20GiB  growth: 1GiB/d  popularity: zipf(0.9) }
    ${setting.around ?? ''}
    ${Object.keys(written)
      .map((name) => NAMED[name] ?? '')
      .join(' ')}
    ${properties.has('follows') ? sourceOf(kind, properties.get('engine')) : ''}
    ${kind} x { ${x} }
    ${setting.about}`;
}

const SAMPLES: Readonly<Record<string, readonly [string, string]>> = {
  duration: ['3s', '40s'],
  rate: ['20/s', '45/s'],
  size: ['3MiB', '2GiB'],
  bandwidth: ['1MB/s', '3Gbps'],
  percent: ['20%', '45%'],
  factor: ['1.2x', '1.7x'],
  integer: ['2', '3'],
  number: ['2', '3'],
  price: ['$10/mo', '$20/mo'],
  flag: ['on', 'off'],
  condition: ['p99(s) > 1ms', 'p99(s) > 900ms'],
  text: ['"one"', '"two"'],
  time_of_day: ['03:00', '15:00'],
  distribution: ['4ms', '9ms'],
  region: ['here', 'there'],
  place: ['here', 'there'],
  placed: ['s', 's2'],
  encryption: ['none', 'both'],
  health_check: ['{ interval: 3s }', '{ interval: 7s, failures: 2 }'],
  codel: ['{}', '{ target: 20ms, interval: 1s }'],
  scaling: ['{ min: 2, max: 4 }', '{ min: 3, max: 8, target: 50% }'],
};

/** The properties that can have an effect. `test/analysis/measure/metrics/systems.test.ts` shows that `system` changes nothing, `guests.test.ts` has each pair of `runs_in`, and `measured-times.test.ts` the kinds of `measured`. */
export function variedProperties({ properties }: KindDeclaration): PropertyDeclaration[] {
  return properties.filter(({ name }) => !['system', 'runs_in', 'measured'].includes(name) && !ABOUT_PROPERTIES.includes(name));
}

/** Different values of a property. Empty when its type allows only one. */
export function valuesOf(kind: string, { name, type }: PropertyDeclaration): readonly string[] {
  const written = VALUES[`${kind}.${name}`] ?? VALUES[name];
  if (written) return written;
  const word = /^\w+/.exec(type)?.[0] ?? '';
  const sample = SAMPLES[word];
  if (sample) return sample;
  if (name === 'workload') return type.includes('lookup') ? ['static_file', 'lookup'] : ['aggregation', '{ read: aggregation }'];
  const members = type.split('|').map((option) => option.trim());
  if (members.every((member) => /^\w+$/.test(member))) return members;
  throw new Error(`The test has no values of ${kind}.${name}: ${type}`);
}
