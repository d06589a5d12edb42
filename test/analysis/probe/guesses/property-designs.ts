const behind = (callee: string, steps = 'a -> x: read  a -> x: write'): string =>
  `users u { rate: 50/s }  dataset d { objects: 10M  record_size: 1KB  growth: 1GB/d }
  region r "us-east-1" { app_server a { time: 1ms }  ${callee} }  flow f { u -> a  ${steps} }`;

const followed = (kind: string, engine: string): string =>
  `${behind(`${kind} x { engine: ${engine} ${kind === 'search_engine' ? 'holds: d' : ''} }`, 'a -> x: write  a -> y: read')}
  region w "us-west-2" { ${kind} y { engine: ${engine}  follows: x } }  disaster_recovery p { strategy: pilot_light  primary: r  secondary: w }`;

/** Designs that together leave out every guess that is one plain property. */
export const PROPERTY_DESIGNS: Readonly<Record<string, string>> = {
  edge: `users u { rate: 500/s }  users bots { rate: 5/s  malicious: on }  users staff { count: 10 }  dns n  waf w  cdn c { mode: push  ttl: 1h }
    web_server s { tls: terminate  rate_limit: 1/s per client  instrument: [logs] }  identity_provider i
    flow f { u -> n -> w -> s }  flow g { bots -> w -> s }  flow h { staff -> i: login  staff -> i  staff -> c: read }`,
  server: behind(
    'app_server x { cores: 16  time: 450ms  mtbf: 30d  scaling: { min: 2, max: 4 }  instrument: [logs] }  external_service e',
    'a -> x -> e',
  ),
  names: `users u { rate: 50/s }  app_server a  app_server b  flow f { u -> n -> a }
    dns n { routing: failover  primary: a  secondary: b  health_check: { interval: 10s } }`,
  year: `${behind('web_server s { readiness: off }  app_server x { readiness: off }', 'a -> s -> x')}  expect yearly_availability(f) >= 99%`,
  function: behind('function x { instrument: [logs] }', 'a -> x'),
  stream: `users u { rate: 5000/s }  region r { provider: on_premises  message_queue q { key: skewed  partitions: 8  disk_bandwidth: 5GB/s }  stream_processor p { concurrency: 8 } }
    flow f { u -> q ~> p }`,
  sql: behind('sql_database x { holds: d  shards: 4  replication_factor: 2  read_from: any }'),
  documents: behind('document_database x { engine: mongodb  holds: d  shards: 4  read_preference: secondary }'),
  graph: behind('graph_database x { engine: neo4j  holds: d  replication_factor: 3  read_from: any }'),
  etcd: behind('key_value_store x { holds: d  consistency: eventual }'),
  // The dataset fits into the assumed memory, and not into a quarter of it.
  redis: `users u { rate: 50/s }  dataset d { objects: 1M  record_size: 1KB  growth: 1GB/d }
    region r { provider: on_premises  app_server a { time: 1ms }  key_value_store x { engine: redis  holds: d } }
    flow f { u -> a  a -> x: read  a -> x: write }`,
  table: behind('key_value_store x { engine: dynamodb  partitions: 4 }'),
  columns: behind('wide_column_database x { engine: cassandra  holds: d  consistency: one }'),
  series: followed('time_series_database', 'timescaledb'),
  search: followed('search_engine', 'elasticsearch'),
  volume: behind('block_storage x { existing: on }'),
  objects: behind('object_storage x { managed: off  holds: d }'),
  bucket: 'users u { rate: 10/s }  app_server a  object_storage x  flow f { u -> a -> x: read }',
  files: `${behind('file_storage x { managed: off  holds: d }')}  network_link l { between: [a, x] }`,
  jobs: 'dataset d { size: 2TB }  region r { provider: on_premises  spark_cluster c { disks: 40 } }  job j { on: c  reads: d }',
  telemetry: behind(
    `app_server x { instrument: [metrics, logs, traces] }  worker w { instrument: [metrics]  series: 1M }
    prometheus p  grafana g { sources: [p] }  fluentd s { exports_to: [l] }  loki l  tempo t  jaeger j  thanos h { sources: [p] }`,
    'a -> x',
  ),
  recovery: `${behind('sql_database x { holds: d }')}  region w "us-west-2"  backup b { of: [x]  copy_to: w }
    disaster_recovery p { strategy: pilot_light  primary: r  secondary: w }`,
};
