// Decisions of public design documents, each with its options.
export const DECISIONS = {
  compute: {
    lambda: `users clients { rate: 5500/min }
region home "ca-central-1" {
  api_gateway entry
  function api { memory: 1GiB  provisioned: 2  cold_start: constant(1s)  timeout: 30s  time: lognormal(median: 100ms, p99: 230ms) }
}
flow post { clients -> entry { timeout: 60s } -> api }
expect errors(post) < 1%
expect p99(post) < 500ms
`,
    pods: `users clients { rate: 5500/min }
region home "ca-central-1" {
  load_balancer entry { engine: alb }
  app_server api { replicas: 4  workers: 4  cpu_share: 1  time: 65ms  wait: 45ms }
}
flow post { clients -> entry { timeout: 60s } -> api }
expect errors(post) < 1%
expect p99(post) < 500ms
`,
  },
  capture: {
    disk: `users sdks { rate: 200/s }
region home "us-east-1" {
  app_server capture { replicas: 3  time: 1ms }
  message_queue events { partitions: 12  }
  worker ingest { replicas: 6  time: 5ms }
  block_storage spool { attached_to: [capture]  disk_size: 20GB }
}
flow track {
  sdks -> capture { timeout: 10s }
  capture -> spool: write
  capture -> events: publish { outbox: spool, network: constant(248ms) }
  events ~> ingest
}
scenario broker_down {
  duration: 3m
  at 30s: fail events for 60s
  expect availability(track) >= 99.9%
}
expect p50(track) < 40ms
`,
    diskless: `users sdks { rate: 200/s }
region home "us-east-1" {
  app_server capture { replicas: 3  time: 1ms }
  message_queue events { partitions: 12  technology: "WarpStream" }
  worker ingest { replicas: 6  time: 5ms }
}
flow track {
  sdks -> capture { timeout: 10s }
  capture -> events: publish { network: constant(248ms) }
  events ~> ingest
}
scenario broker_down {
  duration: 3m
  at 30s: fail events for 60s
  expect availability(track) >= 99.9%
}
expect p50(track) < 40ms
`,
    fallback: `users sdks { rate: 200/s }
region home "us-east-1" {
  app_server capture { replicas: 3  time: 1ms }
  message_queue events { partitions: 12  }
  worker ingest { replicas: 6  time: 5ms }
  object_storage spill { retention: 7d }
}
flow track {
  sdks -> capture { timeout: 10s }
  capture -> events: publish { network: constant(28ms) }
    on failure -> spill: write { size: 1KB }
  events ~> ingest
}
scenario broker_down {
  duration: 3m
  at 30s: fail events for 60s
  expect availability(track) >= 99.9%
}
expect p50(track) < 40ms
`,
    kafka: `users sdks { rate: 200/s }
region home "us-east-1" {
  app_server capture { replicas: 3  time: 1ms }
  message_queue events { partitions: 12  }
  worker ingest { replicas: 6  time: 5ms }
}
flow track {
  sdks -> capture { timeout: 10s }
  capture -> events: publish { network: constant(28ms) }
  events ~> ingest
}
scenario broker_down {
  duration: 3m
  at 30s: fail events for 60s
  expect availability(track) >= 99.9%
}
expect p50(track) < 40ms
`,
  },
  sync: {
    direct: `schedule adapter { every: 18m }
region home "eu-west-1" {
  function sync { memory: 512MiB  time: 60s  timeout: 15m }
  object_storage manifests { retention: 90d }
}
flow run {
  adapter -> sync -> manifests: write { size: 100KB }
}
expect cost() < $5/mo
`,
    queue: `schedule adapter { every: 18m }
region home "eu-west-1" {
  function sync { memory: 512MiB  time: 60s  timeout: 15m }
  object_storage manifests { retention: 90d }
  message_queue jobs { engine: sqs }
}
flow run {
  adapter -> jobs: publish ~> sync -> manifests: write { size: 100KB }
}
expect cost() < $5/mo
`,
    steps: `schedule adapter { every: 18m }
region home "eu-west-1" {
  function sync { memory: 512MiB  time: 60s  timeout: 15m }
  object_storage manifests { retention: 90d }
  external_service steps "Step Functions" { time: 50ms  availability: 100%  price: $0.025 per thousand }
}
flow run {
  adapter -> steps -> sync { retries: 3, backoff: 2s } -> manifests: write { size: 100KB }
}
expect cost() < $5/mo
`,
    table: `schedule adapter { every: 18m }
region home "eu-west-1" {
  function sync { memory: 512MiB  time: 60s  timeout: 15m }
  key_value_store manifests { engine: dynamodb  retention: 90d }
}
flow run {
  adapter -> sync
  repeat 12 { sync -> manifests: write { size: 1KB } }
}
expect cost() < $5/mo
`,
  },
  workflow: {
    library: `users staff { rate: 1/s }
region home "us-east-1" {
  message_queue events { engine: sqs }
  worker machine { replicas: 2  cpu_share: 1  memory: 2GiB }
}
flow approve { staff -> events: publish ~> machine }
`,
    temporal: `users staff { rate: 1/s }
region home "us-east-1" {
  app_server frontend { cpu_share: 1  memory: 4GiB }
  app_server gui { cpu_share: 1  memory: 512MiB }
  app_server history { replicas: 2  cpu_share: 2  memory: 4GiB }
  app_server matching { cpu_share: 1  memory: 2GiB }
  app_server internal { cpu_share: 0.5  memory: 2GiB }
  app_server machine { replicas: 2  cpu_share: 1  memory: 2GiB }
  sql_database state { engine: aurora_postgres  acu: { min: 2 }  replication_factor: 2 }
}
flow approve {
  staff -> frontend -> history -> state: write
  history ~> matching -> machine
}
`,
  },
  disks: {
    efs: `dataset rows { size: 500GB }
users apps { rate: 200/s }
region home "us-east-1" {
  app_server pod { instance: "r6i.xlarge"  spot: on }
  file_storage disk { holds: rows }
}
flow query { apps -> pod -> disk: write }
`,
    gp3: `dataset rows { size: 500GB }
users apps { rate: 200/s }
region home "us-east-1" {
  app_server pod { instance: "r6i.xlarge"  }
  block_storage disk { holds: rows  attached_to: [pod] }
}
flow query { apps -> pod -> disk: write }
`,
    io2: `dataset rows { size: 500GB }
users apps { rate: 200/s }
region home "us-east-1" {
  app_server pod { instance: "r6i.xlarge"  }
  block_storage disk { holds: rows  attached_to: [pod]  iops: 64k/s }
}
flow query { apps -> pod -> disk: write }
`,
    spot: `dataset rows { size: 500GB }
users apps { rate: 200/s }
region home "us-east-1" {
  app_server pod { instance: "r6i.xlarge"  spot: on }
  block_storage disk { holds: rows  attached_to: [pod] }
}
flow query { apps -> pod -> disk: write }
`,
  },
};
