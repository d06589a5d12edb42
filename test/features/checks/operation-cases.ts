import { ENTRY, fixed, quiet, type Case } from './case.js';

const REGIONS = 'region a "us-east-1" region b "eu-west-1" ';
const PLAN = 'disaster_recovery p { primary: a  secondary: b  drill: 90d';

/** Cases of backup, recovery, analytics and monitoring. */
export const OPERATION_CASES: readonly Case[] = [
  // Backups
  quiet('backup/of-nothing', 'with a component to back up', 'sql_database d backup x { }', 'sql_database d backup x { of: [d] }'),
  fixed(
    'backup/rarer-than-promised',
    'back up as often as the recovery point objective requires',
    `${REGIONS} sql_database d { in: a } backup x { of: [d] copy_to: b } ${PLAN}  promise: { rpo: 1h } }`,
    `${REGIONS} sql_database d { in: a } backup x { of: [d] copy_to: b  every: 1h } ${PLAN}  promise: { rpo: 1h } }`,
  ),
  quiet(
    'backup/rarer-than-promised',
    'with a warm standby',
    `${REGIONS} sql_database d { in: a } backup x { of: [d] copy_to: b } ${PLAN}  promise: { rpo: 1h } }`,
    `${REGIONS} sql_database d { in: a } backup x { of: [d] copy_to: b } ${PLAN}  strategy: warm_standby  promise: { rpo: 1h } }`,
  ),
  quiet(
    'backup/rarer-than-promised',
    'with a replica of the database',
    'sql_database d { replication_factor: 1 } backup x { of: [d] } expect rpo(d) <= 1h',
    'sql_database d { replication_factor: 2 } backup x { of: [d] } expect rpo(d) <= 1h',
  ),
  fixed(
    'backup/same-region',
    'copy to the other region',
    `${REGIONS} sql_database d { in: a } backup x { of: [d] }`,
    `${REGIONS} sql_database d { in: a } backup x { of: [d]  copy_to: b }`,
  ),
  quiet(
    'backup/same-region',
    'with a copy in another region',
    `region a "us-east-1" region b "eu-west-1" sql_database d { in: a } backup x { of: [d]  copy_to: a }`,
    `region a "us-east-1" region b "eu-west-1" sql_database d { in: a } backup x { of: [d]  copy_to: b }`,
  ),
  quiet(
    'backup/same-region',
    'in a design with a single region',
    'region a "us-east-1" sql_database d { in: a } backup x { of: [d]  copy_to: a }',
    'region a "us-east-1" sql_database d { in: a } backup x { of: [d] }',
  ),
  fixed('backup/never-tested', 'add restore tests', 'backup x', 'backup x { restore_test: 30d }'),
  fixed('backup/unencrypted', 'encrypt the backup', 'backup x { encryption: none }', 'backup x { encryption: at_rest }'),
  fixed(
    'backup/at-the-peak',
    'move the window twelve hours away from the peak',
    'users u { rate: 1/s  shape: diurnal(peak: 14:00, ratio: 3) } backup x { window: { start: 12:00, length: 4h } }',
    'users u { rate: 1/s  shape: diurnal(peak: 14:00, ratio: 3) } backup x { window: { start: 00:00, length: 4h } }',
  ),
  fixed(
    'backup/longer-than-window',
    'make incremental backups',
    'dataset s { size: 10TB } sql_database d { holds: s } backup x { of: [d]  kind: full  window: { start: 02:00, length: 4h } }',
    'dataset s { size: 10TB } sql_database d { holds: s } backup x { of: [d]  kind: incremental  window: { start: 02:00, length: 4h } }',
  ),
  quiet(
    'backup/longer-than-window',
    'with changes that fit into the window',
    'dataset s { size: 100TB } sql_database d { holds: s } backup x { of: [d]  change: 100%  bandwidth: 500MB/s }',
    'dataset s { size: 100TB } sql_database d { holds: s } backup x { of: [d]  change: 10%  bandwidth: 500MB/s }',
  ),

  // Recovery from the loss of a region
  quiet(
    'recovery/same-region',
    'with the secondary in another region',
    `${REGIONS} disaster_recovery p { primary: a  secondary: a }`,
    `${REGIONS} disaster_recovery p { primary: a  secondary: b }`,
  ),
  fixed(
    'recovery/never-drilled',
    'add a drill every 180 days',
    `${REGIONS} disaster_recovery p { primary: a  secondary: b }`,
    `${REGIONS} disaster_recovery p { primary: a  secondary: b  drill: 180d }`,
  ),
  quiet(
    'recovery/impossible-time',
    'with data that can be restored in time',
    `${REGIONS} dataset s { size: 10TB } sql_database d { in: a  holds: s } backup x { of: [d]  copy_to: b } ${PLAN}  promise: { rto: 4h } }`,
    `${REGIONS} dataset s { size: 1TB } sql_database d { in: a  holds: s } backup x { of: [d]  copy_to: b } ${PLAN}  promise: { rto: 4h } }`,
  ),
  fixed(
    'recovery/slow-name',
    'lower the TTL of a name that is changed by hand',
    `${REGIONS} load_balancer x { in: a } dns n { targets: [x]  ttl: 1d } ${PLAN}  strategy: active_active  promise: { rto: 10m } }`,
    `${REGIONS} load_balancer x { in: a } dns n { targets: [x]  ttl: 60s } ${PLAN}  strategy: active_active  promise: { rto: 10m } }`,
  ),
  fixed(
    'recovery/slow-name',
    'lower the TTL of a name that fails over',
    `${REGIONS} load_balancer x { in: a } load_balancer y { in: b } dns n { routing: failover  primary: x  secondary: y  ttl: 1h  health_check: { interval: 10s } } ${PLAN}  strategy: active_active  promise: { rto: 10m } }`,
    `${REGIONS} load_balancer x { in: a } load_balancer y { in: b } dns n { routing: failover  primary: x  secondary: y  ttl: 60s  health_check: { interval: 10s } } ${PLAN}  strategy: active_active  promise: { rto: 10m } }`,
  ),
  fixed(
    'recovery/no-name',
    'add DNS failover',
    `${REGIONS} load_balancer x { in: a } load_balancer y { in: b } dns n { targets: [x] } ${PLAN} }`,
    `${REGIONS} load_balancer x { in: a } load_balancer y { in: b } dns n { targets: [x, y]  routing: failover  primary: x  secondary: y  health_check: { interval: 10s, failures: 3 } } ${PLAN} }`,
  ),
  fixed(
    'recovery/no-copy',
    'add backups in the standby region',
    `${REGIONS}\nsql_database d { in: a }\n${PLAN}  promise: { rpo: 1h } }\n`,
    `${REGIONS}\nsql_database d { in: a }\n${PLAN}  promise: { rpo: 1h } }\nbackup p_copies { of: [d]  every: 1h  copy_to: b  restore_test: 30d }\n`,
  ),
  quiet(
    'recovery/no-copy',
    'with a database that follows the first one in the standby region',
    `${REGIONS} dataset s sql_database d { in: a  holds: s } sql_database e { in: b  holds: s } ${PLAN} }`,
    `${REGIONS} dataset s sql_database d { in: a  holds: s } sql_database e { in: b  holds: s  follows: d } ${PLAN} }`,
  ),
  fixed(
    'recovery/no-copy',
    'add backups of storage that a flow writes to',
    `${ENTRY} ${REGIONS}\nobject_storage o { in: a }\nflow f { u -> o: write }\n${PLAN} }\n`,
    `${ENTRY} ${REGIONS}\nobject_storage o { in: a }\nflow f { u -> o: write }\n${PLAN} }\nbackup p_copies { of: [o]  every: 24h  copy_to: b  restore_test: 30d }\n`,
  ),
  fixed(
    'recovery/restored-standby',
    'let the standby database follow the first one',
    `${REGIONS}\nsql_database d { in: a }\nsql_database e { in: b }\nbackup x { of: [d]  every: 6h  copy_to: b }\n${PLAN}  strategy: warm_standby  promise: { rpo: 1h } }\n`,
    `${REGIONS}\nsql_database d { in: a }\nsql_database e { in: b  follows: d }\nbackup x { of: [d]  every: 6h  copy_to: b }\n${PLAN}  strategy: warm_standby  promise: { rpo: 1h } }\n`,
  ),
  fixed(
    'recovery/too-small',
    'raise the scale of the standby',
    `users u { rate: 50/s } ${REGIONS} app_server s { in: a  replicas: 4  time: 40ms } u -> s ${PLAN}  strategy: warm_standby  scale: 25% }`,
    `users u { rate: 50/s } ${REGIONS} app_server s { in: a  replicas: 4  time: 40ms } u -> s ${PLAN}  strategy: warm_standby  scale: 72% }`,
  ),
  quiet(
    'recovery/other-standby',
    'with a strategy that runs servers',
    `${REGIONS} app_server s { in: a } app_server t { in: b } ${PLAN}  strategy: pilot_light }`,
    `${REGIONS} app_server s { in: a } app_server t { in: b } ${PLAN}  strategy: warm_standby }`,
  ),
  quiet(
    'recovery/other-standby',
    'with the servers of its scale',
    `${REGIONS} app_server s { in: a  replicas: 3 } app_server t { in: b  replicas: 3 } ${PLAN}  strategy: warm_standby  scale: 50% }`,
    `${REGIONS} app_server s { in: a  replicas: 3 } app_server t { in: b  replicas: 2 } ${PLAN}  strategy: warm_standby  scale: 50% }`,
  ),

  // Analytics
  fixed('job/no-cluster', 'set the only cluster', 'spark_cluster c job j', 'spark_cluster c job j { on: c }'),
  fixed(
    'job/longer-than-interval',
    'add nodes',
    'dataset s { size: 100TB } spark_cluster c job j { on: c  reads: s  every: 1h }',
    'dataset s { size: 100TB } spark_cluster c { nodes: 220 } job j { on: c  reads: s  every: 1h }',
  ),
  fixed(
    'job/reads-from-primary',
    'read from a replica',
    'sql_database d spark_cluster c job j { on: c  from: d }',
    'sql_database d { replication_factor: 2  read_from: replicas } spark_cluster c job j { on: c  from: d }',
  ),
  fixed(
    'job/few-tasks',
    'lower the block size for more tasks',
    'dataset s { size: 1GiB } hadoop_cluster c job j { on: c  reads: s }',
    'dataset s { size: 1GiB } hadoop_cluster c { block_size: 21MiB } job j { on: c  reads: s }',
  ),
  fixed(
    'job/many-tasks',
    'raise the block size for fewer tasks',
    'dataset s { size: 2TiB } spark_cluster c { nodes: 1  cores: 4 } job j { on: c  reads: s }',
    'dataset s { size: 2TiB } spark_cluster c { nodes: 1  cores: 4  block_size: 1GiB } job j { on: c  reads: s }',
  ),
  quiet(
    'analytics/no-room',
    'a hundred nodes hold three petabytes',
    'dataset d { size: 1000TB } hadoop_cluster c { nodes: 3 } job j { on: c  reads: d  every: 365d }',
    'dataset d { size: 1000TB } hadoop_cluster c { nodes: 100 } job j { on: c  reads: d  every: 365d }',
  ),
  fixed('analytics/copies', 'add a node for each replica', 'hadoop_cluster c { nodes: 2 }', 'hadoop_cluster c { nodes: 3 }'),
  fixed(
    'analytics/copies',
    'store three replicas',
    'hadoop_cluster c { nodes: 5  replication_factor: 1 }',
    'hadoop_cluster c { nodes: 5  replication_factor: 3 }',
  ),

  // Monitoring
  fixed(
    'observability/blind-spot',
    'export metrics',
    `${ENTRY} prometheus p app_server s { instrument: [metrics] } app_server t u -> s -> t`,
    `${ENTRY} prometheus p app_server s { instrument: [metrics] } app_server t { instrument: [metrics] } u -> s -> t`,
  ),
  fixed(
    'observability/traces-all-kept',
    'sample one of ten traces',
    'users u { rate: 2000/s } app_server s { time: 100us  instrument: [traces] } u -> s',
    'users u { rate: 2000/s } app_server s { time: 100us  instrument: [traces]  trace_sampling: head(10%) } u -> s',
  ),
  fixed(
    'observability/personal-logs',
    'encrypt the logs',
    'dataset s { classification: pii } object_storage o loki l { store: o } sql_database d { holds: s  instrument: [logs] }',
    'dataset s { classification: pii } object_storage o loki l { store: o  encryption: at_rest } sql_database d { holds: s  instrument: [logs] }',
  ),
  fixed('observability/no-store', 'set the only object storage', 'object_storage o loki l', 'object_storage o loki l { store: o }'),
  fixed('observability/no-store', 'add object storage', 'loki l', 'loki l { store: l_kept }\nobject_storage l_kept\n'),
  quiet('observability/exports-nowhere', 'with an export destination', 'loki l fluent_bit f', 'loki l fluent_bit f { exports_to: [l] }'),
  quiet(
    'grafana/not-a-data-source',
    'with a store of metrics',
    'dns s grafana g { sources: [s] }',
    'prometheus s grafana g { sources: [s] }',
  ),
  fixed('prometheus/single', 'add a second server', 'prometheus p alert x', 'prometheus p { replicas: 2 } alert x'),
  fixed(
    'prometheus/no-long-term-store',
    'lower the retention to 30 days',
    'prometheus p { retention: 1y }',
    'prometheus p { retention: 30d }',
  ),
  quiet(
    'prometheus/no-long-term-store',
    'with Thanos as long-term store',
    'prometheus p { retention: 1y }',
    'prometheus p { retention: 1y } object_storage o thanos t { sources: [p]  store: o }',
  ),
  fixed(
    'prometheus/memory',
    'raise the memory for the number of series',
    'app_server s { replicas: 20  series: 300k  instrument: [metrics] } prometheus p',
    'app_server s { replicas: 20  series: 300k  instrument: [metrics] } prometheus p { memory: 29GiB }',
  ),
  fixed(
    'prometheus/storage',
    // 1.5 million series × 2 B × 30 d / 15 s are 482.8 GiB.
    'the disk holds the samples of the retention time, with a reserve of a quarter',
    'app_server s { replicas: 5  series: 300k  instrument: [metrics] } prometheus p { scrape_interval: 15s  retention: 30d }',
    'app_server s { replicas: 5  series: 300k  instrument: [metrics] } prometheus p { scrape_interval: 15s  retention: 30d  storage: 604GiB }',
  ),
  fixed(
    'observability/ingestion-limit',
    '6 MB/s take at most 70% of the limit',
    'app_server s { instrument: [logs]  log_rate: 30k/s } loki l { concurrency: 8 }',
    'app_server s { instrument: [logs]  log_rate: 30k/s } loki l { concurrency: 8  ingestion_limit: 9MB/s }',
  ),
  fixed('alertmanager/no-receiver', 'add a receiver', 'alertmanager m', 'alertmanager m { receiver: "oncall" }'),
  fixed(
    'alert/short-window',
    'the window has four samples',
    'app_server s prometheus p alert x { when: errors(s) > 1%  window: 1m }',
    'app_server s prometheus p alert x { when: errors(s) > 1%  window: 4m }',
  ),
  quiet(
    'alert/not-scraped',
    'the server exposes metrics',
    'app_server s prometheus p alert x { when: utilisation(s) > 90% }',
    'app_server s { instrument: [metrics] } prometheus p alert x { when: utilisation(s) > 90% }',
  ),
  quiet(
    'alert/not-simulated',
    'the alert reads the flow',
    'users u app_server s flow f { u -> s } alert x { when: errors(s) > 5% }',
    'users u app_server s flow f { u -> s } alert x { when: errors(f) > 5% }',
  ),
  fixed('alert/nobody-told', 'add a receiver', 'prometheus p alert x', 'prometheus p alert x { notify: "oncall" }'),
  fixed(
    'alert/nothing-evaluates',
    'add a Prometheus server',
    'alert x { notify: "oncall" }\n',
    'alert x { notify: "oncall" }\nprometheus metrics { replicas: 2 }\n',
  ),
  fixed(
    'schedule/repeats-in-export',
    'remove the interval',
    'schedule s { once: on  every: 1h } worker w flow f { s -> w }',
    'schedule s { once: on } worker w flow f { s -> w }',
  ),
  fixed(
    'schedule/no-interval',
    'state the interval of a nightly run',
    'schedule s { at: 02:00  count: 50 } worker w flow f { s -> w }',
    'schedule s { at: 02:00  count: 50  every: assumed 24h } worker w flow f { s -> w }',
  ),
];
