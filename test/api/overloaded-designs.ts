export const ARCHIVER = `users scanners { rate: 400/s }
app_server ingest { replicas: 4  time: 4ms }
message_queue scans { engine: kafka  partitions: 12 }
worker archiver { replicas: 2  time: 1ms  batch: 500 }
object_storage archive
flow scan { scanners -> ingest -> scans -> archiver -> archive: write }
expect lag_time(scans) < 1m
`;

export const CLINIC = `region eu "eu-west-1"
users patients { rate: 120/s  from: { europe: 100% } }
load_balancer lb { in: eu }
app_server api { in: eu  replicas: 3  time: 20ms }
cache slots { in: eu }
sql_database db { in: eu }
message_queue reminders { in: eu }
worker sender { in: eu  time: 15ms }
external_service sms { time: 300ms }
flow browse {
  share: 90%
  patients -> lb -> api
  api -> slots: read
  api -> db: read
}
flow book {
  share: 10%
  patients -> lb -> api
  api -> db: write
  api -> reminders: publish
  reminders -> sender -> sms
}
expect p99(browse) < 300ms
expect availability(book) > 99.9%
`;

export const INVOICING = `architecture invoicing "Invoicing"

region main "eu-west-1"
users tenants { rate: 108/s  from: { europe: 100% } }
users issuers { rate: 12/s  from: { europe: 100% } }
load_balancer lb { in: main }
app_server api { in: main  replicas: 3  concurrency: 2  time: 20ms }
cache settings { engine: redis  in: main  keys: 1500  ttl: 5m }
sql_database db { engine: postgres  in: main  concurrency: 4  replication_factor: 2  time: { read: 4ms, write: 8ms } }
message_queue pdf_jobs { engine: sqs  in: main }
worker renderer { in: main  replicas: 6  concurrency: 2  time: 800ms }
object_storage pdfs { in: main }
message_queue hooks { engine: sqs  in: main }
worker sender { in: main  replicas: 2  threads: 10  time: 5ms }
external_service customers { time: 400ms  availability: 98% }
external_service tax { time: 150ms }
external_service mail { time: 100ms  rate_limit: 14/s }

flow list {
  share: 78%
  tenants -> lb -> api
  api -> settings: read
  on miss -> db: read
  api -> db: read
}
flow issue {
  issuers -> lb -> api
  api -> tax { timeout: 2s }
  api -> db: write
  api -> pdf_jobs
  pdf_jobs -> renderer
  renderer -> db: read
  renderer -> pdfs: write
  renderer -> db: write
  renderer -> mail { timeout: 5s }
  renderer -> hooks
  hooks -> sender
  sender -> customers { timeout: 10s, retries: 3, backoff: 1s }
}
flow download {
  share: 22%
  tenants -> lb -> api
  api -> db: read
  api -> pdfs: read
}

expect p99(list) < 300ms
expect p99(issue) < 1s
expect oldest_age(pdf_jobs) < 30s
expect cost() < $4000/mo

scenario month_end {
  duration: 15m
  at 1m: surge issuers to 3x for 5m
  expect oldest_age(pdf_jobs) < 2m
}
scenario slow_customers {
  duration: 8m
  at 1m: slow customers by 12.5x for 3m
  expect oldest_age(hooks) < 1m
}
scenario tax_down {
  duration: 5m
  at 1m: fail tax for 1m
  expect availability(list) >= 99.9%
}
`;

export const PARCELS = `architecture parcels "Parcel tracking"

region main "eu-central-1"
users scanners { rate: 400/s  from: { europe: 100% } }
users recipients { rate: 900/s  from: { europe: 100% } }
api_gateway gate { in: main }
app_server ingest { in: main  replicas: 3  concurrency: 1  time: 4ms }
message_queue scans { engine: kafka  in: main  partitions: 12  retention: 7d }
worker projector { in: main  replicas: 4  concurrency: 1  time: 5ms }
worker notifier { in: main  replicas: 2  concurrency: 1  time: 1ms }
worker archiver { in: main  replicas: 2  concurrency: 1  time: 1ms  batch: 500 }
key_value_store status { engine: dynamodb  in: main }
cache recent { engine: redis  in: main  keys: 2M  ttl: 1h }
object_storage archive { in: main }
cdn edge { objects: 2M  ttl: 30s }
load_balancer lb { in: main }
app_server lookup { in: main  replicas: 4  concurrency: 2  time: 8ms }
external_service sms { time: 250ms  rate_limit: 30/s }

flow scan {
  scanners -> gate { timeout: 5s, retries: 3, backoff: 1s }
  gate -> ingest -> scans
  scans -> projector
  projector -> status: write
  projector -> recent: write
  scans -> notifier
  5% { notifier -> sms { timeout: 3s } }
  scans -> archiver -> archive: write
}
flow track {
  recipients -> edge -> lb -> lookup
  lookup -> recent: read
  on miss -> status: read
}

expect p99(scan) < 200ms
expect p99(track) < 200ms
expect lag_time(scans) < 10s

scenario morning {
  duration: 6m
  at 1m: surge scanners to 3x for 3m
  expect availability(scan) >= 99.9%
  expect lag_time(scans) < 1m
}
scenario cache_down {
  duration: 3m
  at 1m: fail recent for 1m
  expect availability(track) >= 99%
}
`;
