import { fixed, quiet, type Case } from './case.js';

const PUBLISHED = 'users u { rate: 100/s } app_server s { time: 1ms } ';

const consumed = (queue: string, worker: string): string =>
  `users u { rate: 0.1/s } message_queue q { ${queue} } worker w { ${worker} } flow f { u -> q ~> w }`;

/** Cases of message queues and search engines. */
export const QUEUE_CASES: readonly Case[] = [
  // Queues
  quiet(
    'queue/many-partitions',
    'on larger brokers',
    'message_queue q { partitions: 2000  replication: 3 }',
    'message_queue q { partitions: 2000  replication: 3  instance: "kafka.m7g.2xlarge" }',
  ),
  quiet(
    'queue/no-consumer',
    'with a consumer, and a dead-letter queue that has none',
    `${PUBLISHED} message_queue q flow f { u -> s -> q: publish }`,
    `${PUBLISHED} message_queue q { dead_letter: d } message_queue d worker w flow f { u -> s -> q: publish  q ~> w  1% { w -> d: publish } }`,
  ),
  fixed(
    'queue/throttled',
    'add shards',
    'users u { rate: 1500/s } message_queue q { engine: kinesis  partitions: 1 } flow f { u -> q: publish }',
    'users u { rate: 1500/s } message_queue q { engine: kinesis  partitions: 3 } flow f { u -> q: publish }',
  ),
  fixed(
    'queue/throttled',
    'use high throughput mode',
    'users u { rate: 500/s } message_queue q { engine: sqs  key: hash } flow f { u -> q: publish }',
    'users u { rate: 500/s } message_queue q { engine: sqs  key: hash  high_throughput: on } flow f { u -> q: publish }',
  ),
  fixed(
    'queue/bandwidth',
    'add brokers and partitions',
    'users u { rate: 500/s } message_queue q { message_size: 1MiB  disk_bandwidth: 250MiB/s  network: 10Gbps  replicas: 3  partitions: 1 } flow f { u -> q: publish }',
    'users u { rate: 500/s } message_queue q { message_size: 1MiB  disk_bandwidth: 250MiB/s  network: 10Gbps  replicas: 9  partitions: 9 } flow f { u -> q: publish }',
  ),
  fixed(
    'queue/message-too-large',
    'raise the limit',
    'message_queue q { message_size: 5MB }',
    'message_queue q { message_size: 5MB  max_message_size: 5MiB }',
  ),
  fixed(
    'queue/outside-quota',
    'the longest retention',
    'message_queue q { engine: sqs  retention: 30d }',
    'message_queue q { engine: sqs  retention: 14d }',
  ),
  fixed('queue/outside-quota', 'the largest batch', consumed('engine: sqs', 'batch: 50'), consumed('engine: sqs', 'batch: 10')),
  fixed(
    'queue/late-acknowledgement',
    'the visibility timeout is twice as long as a job',
    consumed('engine: sqs  visibility_timeout: 30s', 'time: constant(50s)  replicas: 9'),
    consumed('engine: sqs  visibility_timeout: 2m', 'time: constant(50s)  replicas: 9'),
  ),
  fixed(
    'queue/late-acknowledgement',
    'the poll interval covers a full batch',
    consumed('partitions: 2', 'time: constant(1s)  batch: 400'),
    consumed('partitions: 2  max_poll_interval: 14m', 'time: constant(1s)  batch: 400'),
  ),
  quiet(
    'queue/late-acknowledgement',
    'the consumer timeout covers a full prefetch',
    consumed('engine: rabbitmq  prefetch: 500', 'time: constant(5s)'),
    consumed('engine: rabbitmq  prefetch: 100', 'time: constant(5s)'),
  ),
  fixed(
    'queue/unlimited-prefetch',
    'a replica gets as many messages as it works on',
    consumed('engine: rabbitmq', 'replicas: 2  concurrency: 4'),
    consumed('engine: rabbitmq  prefetch: 4', 'replicas: 2  concurrency: 4'),
  ),
  fixed(
    'queue/small-prefetch',
    'each consumer of a replica gets a message',
    consumed('engine: rabbitmq  prefetch: 1', 'concurrency: 4'),
    consumed('engine: rabbitmq  prefetch: 4', 'concurrency: 4'),
  ),
  fixed(
    'queue/setting-of-another-engine',
    'choose the engine of the setting',
    'message_queue q { visibility_timeout: 1m }',
    'message_queue q { visibility_timeout: 1m  engine: sqs }',
  ),
  fixed(
    'queue/setting-of-another-engine',
    'remove the setting',
    'message_queue q { engine: sqs  prefetch: 1 }',
    'message_queue q { engine: sqs }',
  ),
  fixed(
    'queue/topic-with-brokers',
    'remove the machines and disks of a topic in a cluster',
    'message_queue k message_queue q { in: k  replicas: 5  storage: 2TiB }',
    'message_queue k message_queue q { in: k }',
  ),
  fixed(
    'queue/topic-with-brokers',
    'use the engine of the cluster',
    'message_queue k { engine: rabbitmq } message_queue q { in: k }',
    'message_queue k { engine: rabbitmq } message_queue q { in: k  engine: rabbitmq }',
  ),
  fixed(
    'queue/idle-consumers',
    'add partitions for all consumers',
    `${PUBLISHED} message_queue q worker w { replicas: 4 } flow f { u -> s -> q: publish  q ~> w }`,
    `${PUBLISHED} message_queue q { partitions: 4 } worker w { replicas: 4 } flow f { u -> s -> q: publish  q ~> w }`,
  ),
  fixed('queue/acks-all-of-one', 'require two replicas in sync', 'message_queue q', 'message_queue q { min_in_sync: 2 }'),
  quiet(
    'queue/acks-all-of-one',
    'with a dead-letter queue',
    'message_queue q { min_in_sync: 2 } message_queue r',
    'message_queue q { min_in_sync: 2  dead_letter: r } message_queue r',
  ),
  fixed(
    'queue/in-sync-unasked',
    'wait for the required replicas with `acks: all`',
    'message_queue q { min_in_sync: 2  acks: 1 }',
    'message_queue q { min_in_sync: 2  acks: all }',
  ),
  fixed(
    'queue/one-copy',
    'store three replicas on three brokers',
    'message_queue q { replication_factor: 1  replicas: 1 }',
    'message_queue q { replication_factor: 3  replicas: 3 }',
  ),
  fixed('queue/more-copies-than-brokers', 'add brokers', 'message_queue q { replicas: 2 }', 'message_queue q { replicas: 3 }'),
  fixed(
    'queue/needs-every-copy',
    'accept writes without one replica',
    'message_queue q { min_in_sync: 3 }',
    'message_queue q { min_in_sync: 2 }',
  ),
  fixed(
    'queue/lag-grows',
    'add consumers and partitions',
    'users u { rate: 100/s } message_queue q worker w { time: 30ms } flow f { u -> q: publish  q ~> w }',
    'users u { rate: 100/s } message_queue q { partitions: 5 } worker w { time: 30ms  replicas: 5 } flow f { u -> q: publish  q ~> w }',
  ),
  fixed(
    'queue/lag-grows',
    'add a consumer, so that partitions are evenly distributed',
    'users u { rate: 60/s } message_queue q { partitions: 6 } worker w { time: 50ms  replicas: 5 } flow f { u -> q: publish  q ~> w }',
    'users u { rate: 60/s } message_queue q { partitions: 6 } worker w { time: 50ms  replicas: 6 } flow f { u -> q: publish  q ~> w }',
  ),
  fixed(
    'queue/lag-grows',
    'add consumers that wait for a slow callee',
    'users u { rate: 500/s } message_queue q { partitions: 6 } worker w { replicas: 6  time: 15ms } app_server a { replicas: 40  time: 30ms } flow f { u -> q: publish  q ~> w -> a }',
    'users u { rate: 500/s } message_queue q { partitions: 55 } worker w { replicas: 11  time: 15ms  threads: 5 } app_server a { replicas: 40  time: 30ms } flow f { u -> q: publish  q ~> w -> a }',
  ),
  quiet(
    'queue/lag-grows',
    'with a function, which scales',
    'users u { rate: 100/s } message_queue q worker w { time: 30ms } flow f { u -> q: publish  q ~> w }',
    'users u { rate: 100/s } message_queue q { engine: sqs } function w { time: 30ms } flow f { u -> q: publish  q ~> w }',
  ),
  fixed(
    'queue/lag-grows',
    'add partitions for a function, which gets one instance for each',
    'users u { rate: 100/s } message_queue q function w { time: 30ms } flow f { u -> q: publish  q ~> w }',
    'users u { rate: 100/s } message_queue q { partitions: 5 } function w { time: 30ms } flow f { u -> q: publish  q ~> w }',
  ),
  fixed(
    'queue/lag-grows',
    'add partitions for consumers with several threads',
    'users u { rate: 100/s } message_queue q worker w { time: 30ms  concurrency: 2 } flow f { u -> q: publish  q ~> w }',
    'users u { rate: 100/s } message_queue q { partitions: 6 } worker w { time: 30ms  concurrency: 2  replicas: 3 } flow f { u -> q: publish  q ~> w }',
  ),
  fixed(
    'queue/batch-only-fetches',
    'the worker writes in batches',
    `${PUBLISHED} message_queue q worker w { batch: 500 } sql_database db flow f { u -> s -> q: publish  q ~> w -> db: write }`,
    `${PUBLISHED} message_queue q worker w { batch: 500 } sql_database db flow f { u -> s -> q: publish  q ~> w -> db: write { batch: 500, linger: 1s } }`,
  ),
  fixed(
    'queue/short-retention',
    'raise the retention above the length of the outage',
    `${PUBLISHED} message_queue q { retention: 1h } worker w flow f { u -> s -> q: publish  q ~> w } scenario x { at 1m: fail w for 2h }`,
    `${PUBLISHED} message_queue q { retention: 4h } worker w flow f { u -> s -> q: publish  q ~> w } scenario x { at 1m: fail w for 2h }`,
  ),
  fixed(
    'queue/no-dead-letter',
    'add a dead-letter queue',
    'app_server s\nmessage_queue q { min_in_sync: 2 }\nworker w\ns -> q\nq -> w\n',
    'app_server s\nmessage_queue q { min_in_sync: 2  dead_letter: q_dead }\nmessage_queue q_dead { in: q  engine: kafka  min_in_sync: 2 }\nworker w\ns -> q\nq -> w\n',
  ),
  fixed(
    'queue/not-idempotent',
    'make the consumer idempotent',
    'app_server s message_queue q worker w s -> q -> w',
    'app_server s message_queue q worker w { idempotent: on } s -> q -> w',
  ),
  fixed(
    'queue/disk',
    'raise the storage for the whole retention',
    'users u { rate: 1000/s } message_queue q { message_size: 10KiB  storage: 100GiB } u -> q',
    'users u { rate: 1000/s } message_queue q { message_size: 10KiB  storage: 7300GiB } u -> q',
  ),

  fixed(
    'queue/disk',
    'set a retention that fits the storage',
    'users u { rate: 900/s } message_queue q { message_size: 10KiB } u -> q',
    'users u { rate: 900/s } message_queue q { message_size: 10KiB  retention: 1d } u -> q',
  ),

  // Search engines
  fixed('search/no-copies', 'add a replica', 'search_engine e { replication_factor: 1 }', 'search_engine e { replication_factor: 2 }'),
  fixed(
    'search/more-copies-than-nodes',
    'add nodes for all replicas',
    'search_engine e { replication_factor: 4 }',
    'search_engine e { replication_factor: 4  nodes: 4 }',
  ),
  fixed(
    'search/large-shards',
    'split the index into shards of 30 GiB',
    'dataset d { size: 300GiB } search_engine e { holds: d }',
    'dataset d { size: 300GiB } search_engine e { holds: d  shards: 11 }',
  ),
  quiet('search/many-shards', 'with fewer shards', 'search_engine e { shards: 1000 }', 'search_engine e { shards: 100 }'),
  fixed(
    'search/system-of-record',
    'turn off `system_of_record`',
    'search_engine e { system_of_record: on }',
    'search_engine e { system_of_record: off }',
  ),
  fixed(
    'search/even-masters',
    'use an odd number of masters',
    'search_engine e { master_eligible: 4 }',
    'search_engine e { master_eligible: 3 }',
  ),
  fixed(
    'search/even-masters',
    'use three masters, which survive the loss of one',
    'search_engine e { nodes: 2  master_eligible: 2 }',
    'search_engine e { nodes: 3  master_eligible: 3 }',
  ),
];
