// The codes that each release added, for the releases whose baselines do not list their rules. These lists never change.

const codes = (text: string): readonly string[] => text.trim().split(/\s+/);

export const RULES_OF_0_1 = codes(`
  alert/nobody-told alert/none-on-objective alert/nothing-evaluates alertmanager/no-receiver analytics/copies app/beyond-usl-peak
  app/no-scaling app/timeout-below-callee backup/at-the-peak backup/longer-than-window backup/missing backup/never-tested
  backup/of-nothing backup/rarer-than-promised backup/same-region backup/unencrypted block/many-writers cache/cold-start
  cache/memcached-persistence cache/memcached-replicas cache/no-source cache/no-ttl cache/stale-against-promise cache/too-small
  cache/write-back-loses cap/promise-in-a-partition cdn/never-published cdn/no-ttl cdn/none cdn/origin-exposed cdn/private-content
  cdn/writes cloud/not-on-aws component/unused data/asked-in-a-loop data/far-copy data/no-followers data/no-index
  data/payments-without-transactions data/public data/storage data/strong-on-followers data/unencrypted-personal
  dns/failover-same-region dns/failover-without-health-check dns/failover-without-secondary dns/geolocation-without-default
  dns/one-target dns/private-target dns/slow-failover dns/weights document/joins document/write-concern-1
  document/write-concern-too-high flows/no-users flows/reaches-nothing flows/retries-without-backoff flows/retry-amplification
  flows/retry-storm flows/shares flows/timeout-above-caller flows/timeout-below-p99 flows/waits-for-itself
  function/cold-start-breaks-objective function/timeout-too-short function/too-few-instances function/too-many-connections
  gateway/no-rate-limit gateway/no-validation gateway/nobody-to-ask graph/unbounded identity/long-token identity/no-rate-limit
  identity/no-second-proof job/few-tasks job/longer-than-interval job/many-tasks job/no-cluster job/reads-from-primary
  keyvalue/throttled keyvalue/too-large latency/round-trips lb/choice-of-one lb/hardware-in-cloud lb/ip-hash-behind-proxy
  lb/l4-with-l7-features lb/limit-above-capacity lb/no-health-check lb/no-rate-limit lb/no-redundancy lb/split-shares
  lb/sticky-and-algorithm load/high-utilisation load/no-mean load/no-replicas load/overload observability/blind-spot
  observability/exports-nowhere observability/no-store observability/personal-logs observability/traces-all-kept prometheus/memory
  prometheus/no-long-term-store prometheus/single public/no-authentication public/no-tls queue/acks-all-of-one queue/disk
  queue/idle-consumers queue/in-sync-unasked queue/lag-grows queue/more-copies-than-brokers queue/needs-every-copy
  queue/no-dead-letter queue/not-idempotent queue/one-copy queue/order-lost queue/short-retention queue/topic-with-brokers
  quorum/even-members quorum/two-zones recovery/impossible-time recovery/never-drilled recovery/no-copy recovery/no-name
  recovery/same-region recovery/slow-name recovery/too-small region/forgotten region/unknown reliability/objective-unreachable
  reliability/spof scenario/no-effect scenario/nothing-happens scenario/overload schedule/all-at-once schedule/no-interval
  search/even-masters search/large-shards search/many-shards search/more-copies-than-nodes search/no-copies search/system-of-record
  sql/cannot-follow sql/conflicts sql/far-sync sql/hot-shard sql/no-acid sql/no-backup sql/no-replica sql/public
  sql/reads-from-nothing sql/storage sql/strong-on-async sql/writes-to-follower storage/archive-on-path
  storage/encrypted-before-packing storage/no-snapshots storage/one-copy storage/tiering-costs-more storage/too-slow
  suppression/unused trust/cleartext-between-regions trust/late-authentication trust/leaves-jurisdiction trust/personal-to-public
  trust/store-on-the-internet users/from-shares users/no-load users/two-loads waf/counts-only waf/false-alarms web/no-rate-limit
  web/no-validation web/sessions-lost wide/more-copies-than-nodes wide/needs-every-copy wide/one-copy wide/reads-miss-writes
`);

export const ADDED_IN_E3E60A75 = codes(`
  component/no-effect component/share-above-all data/too-many-connections dns/no-health-check dns/unknown-location flows/long-chain
  function/account-limit function/reserved-above-quota link/no-ends link/overload load/idle-cores load/idle-replicas
  load/limit-refuses-users load/starts-too-small queue/no-consumer recovery/restored-standby timeseries/cardinality
  timeseries/retention
`);

export const ADDED_IN_0_2 = codes(`
  app/concurrency-holds-no-calls app/scaling-never-starts app/scaling-without-queue app/threads-on-one-cpu app/unusable-cpus
  assumption/open cloud/aws-only-engine cloud/no-such-instance cloud/unknown-instance cloud/unknown-machine component/ignored-value
  component/time-under-load engine/record-too-large engine/too-many-connections engine/too-many-replicas expectation/fails
  external/above-quota external/consumes-queue external/in-transaction external/no-timeout external/not-stated
  external/objective-above-provider external/retries-against-quota external/units-elsewhere external/unknown-unit
  flows/proxy-times-out gateway/above-quota lb/check-only-connects lb/engine-not-set lb/fixed-by-engine lb/limit-without-queue
  lb/retries-on-call lb/timeout-leaves-queue load/limit-without-burst load/not-solved load/pinned-connections load/too-many-sockets
  queue/bandwidth queue/late-acknowledgement queue/message-too-large queue/outside-quota queue/setting-of-another-engine
  queue/small-prefetch queue/throttled queue/unlimited-prefetch region/no-zones region/other-provider region/unknown-location
  search/too-many-documents waf/above-quota web/engine-not-set no-effect technology-not-engine
`);

export const ADDED_IN_2922A3A5 = codes(`
  alert/short-window app/no-readiness-probe assumption/question cache/exceeds-node cache/filled-from-replica cache/not-invalidated
  data/dual-write data/duplicate-effect data/lost-update data/missed-own-write data/only-in-memory engine/out-of-memory
  job/output-too-large load/bandwidth load/batch load/borrowed-time load/daily-peak load/unknown-bandwidth load/unsized-writes
  load/unused-machine observability/ingestion-limit prometheus/storage queue/many-partitions recovery/other-standby
  reliability/no-reserve sql/assumed-disk-wait sql/blocking-replica sql/instance-class
`);
