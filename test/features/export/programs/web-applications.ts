// Small applications, as users write them.

export const FRONT = `users visitors { rate: 20/s }
dns site { targets: [edge] }
cdn edge
load_balancer entry { redundancy: active_active  tls: terminate }
web_server web { replicas: 2  time: 10ms }
object_storage files
flow image { route: "GET /static/*"  visitors -> site -> edge -> files: read }
flow page { route: "GET /products/:id"  visitors -> site -> edge -> entry -> web }
flow order { route: "POST /orders"  visitors -> site -> edge -> entry -> web }
expect availability(page) > 99%
expect cost() < $3000/mo`;

export const MISS = `users visitors { rate: 20/s }
dns site { targets: [edge] }
cdn edge
load_balancer entry { redundancy: active_active  tls: terminate }
web_server web { replicas: 2  time: 10ms }
object_storage files
flow page { route: "GET /*"  visitors -> site -> edge -> entry -> web }
flow image {
  route: "GET /static/*"
  visitors -> site -> edge
  on miss -> files: read
}
expect availability(image) > 99%
expect cost() < $3000/mo`;

export const RENTALS = `architecture rentals "Bicycle rentals"
users riders { rate: 100/s }
dns site { targets: [edge] }
cdn edge { ttl: 1h  tls: terminate }
region eu "eu-central-1" {
  load_balancer entry { redundancy: active_active  tls: terminate  health_check: { interval: 5s, path: "/healthz" } }
  app_server web { replicas: 6  concurrency: 2  time: 25ms  scaling: { min: 6, max: 12, target: 60% } }
  app_server billing { replicas: 3  time: 30ms }
  cache stations { engine: redis  keys: 3000  ttl: 1m  capacity: 512MiB  replication_factor: 2 }
  sql_database db { replication_factor: 2  storage: 100GiB  backup: on }
  object_storage assets
  message_queue jobs { engine: sqs }
  worker receipts { replicas: 3  time: 80ms  idempotent: on }
}
external_service cards { time: 200ms }
external_service mail { time: 100ms }
flow asset {
  share: 30%
  route: "GET /assets/:file"
  riders -> site -> edge -> assets: read
}
flow look {
  share: 60%
  route: "GET /api/stations/:id"
  riders -> site -> edge -> entry -> web -> stations: read
  on miss -> db: read
}
flow rent {
  share: 10%
  route: "POST /api/rentals"
  riders -> site -> edge -> entry -> web
  web -> billing { timeout: 3s }
  billing -> cards { timeout: 2s }
  web -> db: write
  web ~> jobs ~> receipts -> mail { timeout: 2s }
}
scenario cache_lost {
  duration: 1m
  at 15s: fail stations for 15s
  expect availability(look) > 99%
}
expect p95(look) < 250ms
expect p95(rent) < 1s
expect availability(rent) > 99%`;

export const CLAIMS = `architecture claims "Expense claims"
users staff { rate: 20/s }
schedule nightly { every: 1d }
dns site { targets: [edge] }
cdn edge { ttl: 1h  tls: terminate }
region us "us-east-2" {
  identity_provider accounts { mfa: on }
  api_gateway api { authentication: oidc  identity_provider: accounts }
  object_storage app
  object_storage scans { versioning: on }
  function list_claims { time: 20ms }
  function submit { time: 60ms }
  function read_scan { time: 2s  timeout: 30s }
  function notify { time: 50ms }
  function settle { time: 20s  timeout: 5m }
  key_value_store ledger { engine: dynamodb  partition_key: "employee"  sort_key: "claim"  backup: on }
  message_queue approvals { engine: sqs }
}
external_service mail { time: 100ms }
flow page {
  share: 40%
  route: "GET /*"
  staff -> site -> edge -> app: read
}
flow login { share: 5%  staff -> accounts: login }
flow browse {
  share: 45%
  route: "GET /api/claims"
  staff -> site -> edge -> api -> list_claims -> ledger: read
}
flow claim {
  share: 10%
  route: "POST /api/claims"
  staff -> site -> edge -> api -> submit
  submit -> ledger: write
  submit -> scans: write
  scans ~> read_scan
  read_scan -> scans: read
  read_scan -> ledger: write
  read_scan ~> approvals ~> notify -> mail
}
flow pay {
  nightly -> settle -> ledger: read
  settle -> ledger: write
}
expect p95(browse) < 400ms
expect p95(claim) < 1s`;

export const VACANCIES = `architecture vacancies "A job board"
users seekers { rate: 150/s }
region eu "eu-west-1" {
  api_gateway gate
  load_balancer inner { redundancy: active_active  health_check: { interval: 10s } }
  app_server finder { replicas: 3  concurrency: 2  time: 10ms }
  app_server postings { replicas: 2  time: 20ms }
  sql_database db { replication_factor: 2  storage: 100GiB  backup: on }
  message_queue changes { engine: kafka  partitions: 6  min_in_sync: 2  storage: 100GiB }
  worker indexer { replicas: 2  time: 15ms  idempotent: on }
  worker matcher { replicas: 2  time: 40ms  idempotent: on }
  search_engine index { engine: opensearch  nodes: 3  shards: 3  documents: 2M  storage: 50GiB }
}
flow search {
  share: 70%
  route: "GET /jobs"
  seekers -> gate -> inner -> finder -> index: query
}
flow view {
  share: 25%
  route: "GET /jobs/:id"
  seekers -> gate -> inner -> postings -> db: read
}
flow post {
  share: 5%
  route: "POST /jobs"
  seekers -> gate -> inner -> postings -> db: write
  postings ~> changes
  changes ~> indexer -> index: index
  changes ~> matcher -> db: read
}
expect p99(search) < 300ms
expect p99(post) < 400ms
expect lag(changes) < 1000`;
