// designs/ has model-written designs, made from memory of other tools and without the manual.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { standardCatalogue } from '../../../language/index.js';
import { ANY_KIND, parseEntries } from '../../../language/vocabulary/vocabulary.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { runs } from '../../support/campaign.js';
import { refusalsOf } from './refusals.js';

const CONTEXT = 'users u { rate: 1/s }\napp_server api\nmessage_queue q\ncache c\nu -> api\n';

describe('quick fixes translate the words of other tools', () => {
  test.each([
    ['wide_column_database a { nodes: 6  rf: 3 }', 'wide_column_database a { replicas: 6  replication_factor: 3 }'],
    ['message_queue a { replicationFactor: 3  minInsyncReplicas: 2 }', 'message_queue a { replication_factor: 3  min_in_sync: 2 }'],
    ['search_engine a { instances: 4 }', 'search_engine a { nodes: 4 }'],
    ['worker a { instances: 4  instanceType: t3.medium }', 'worker a { replicas: 4  instance: "t3.medium" }'],
    ['worker a { instance: t3.medium }', 'worker a { instance: "t3.medium" }'],
    ['users a { rps: 10k }', 'users a { rate: 10k/s }'],
    ['users a { requests_per_minute: 90 }', 'users a { rate: 90/min }'],
    ['api -> c { timeout_ms: 250, num_retries: 2 }', 'api -> c { timeout: 250ms, retries: 2 }'],
    ['sql_database a { allocated_storage: 20  storage_encrypted: true }', 'sql_database a { storage: 20GiB  encryption: at_rest }'],
    ['sql_database a { disk_size_gb: 50  ssl: true }', 'sql_database a { storage: 50GB  encryption: in_transit }'],
    ['sql_database a { read_time: 2ms, write_time: 8ms, shards: 2 }', 'sql_database a { time: { read: 2ms, write: 8ms }, shards: 2 }'],
    ['load_balancer a { ssl: true  balance: leastconn }', 'load_balancer a { tls: terminate  algorithm: least_connections }'],
    ['load_balancer a { ssl: false }', 'load_balancer a { tls: none }'],
    ['load_balancer a { healthCheckIntervalSeconds: 5 }', 'load_balancer a { health_check: { interval: 5s } }'],
    ['load_balancer a { health_check { unhealthy_threshold: 2 } }', 'load_balancer a { health_check: { failures: 2 } }'],
    ['app_server a { cpu_limit: 500m  mem_limit: 256Mi }', 'app_server a { cpu_share: 0.5  memory: 256MiB }'],
    ['app_server a { cpu: 2048  cost_per_hour: $2 }', 'app_server a { cores: 2  cost: $2/h }'],
    ['sql_database a { cpu: 4 }', 'sql_database a { cores: 4 }'],
    ['app_server a { cpu: 4 }', 'app_server a { cores: 4 }'],
    ['worker a { cpu: "2000m" }', 'worker a { cores: 2 }'],
    [
      'app_server a {\n  min_replicas: 2\n  maxReplicas: 9\n  target_cpu: 0.7\n}',
      'app_server a {\n  scaling: { min: 2, max: 9, target: 70% }\n}',
    ],
    ['app_server a { scaling: { min: 2 }  max_replicas: 9 }', 'app_server a { scaling: { min: 2, max: 9 } }'],
    ['app_server a { listen: 80, replicas: 2 }', 'app_server a { /* listen: 80 */ replicas: 2 }'],
    ['cache a { memory: 2GB  maxmemory_policy: "allkeys-lfu" }', 'cache a { capacity: 2GB  eviction: lfu }'],
    ['cache a { key_count: 5000 }', 'cache a { keys: 5000 }'],
    ['expect wait_time(q) < 1s', 'expect lag_time(q) < 1s'],
    ['object_storage a { latency_ms: 30 }', 'object_storage a { time: 30ms }'],
    ['users a { from: eu }', 'users a { from: { europe: 100% } }'],
    ['users a { from: asia }', 'users a { from: { asia: 100% } }'],
    ['mariadb a', 'sql_database a { engine: mariadb }'],
    ['statefulset redis { replicas: 2 }', 'cache redis { engine: redis  replicas: 2 }'],
    ['container a {\n  image: "mongo:7"\n}', 'document_database a {\n  engine: mongodb\n  /* image: "mongo:7" */\n}'],
    ['aws_s3_bucket a', 'object_storage a'],
    ['payment_service a', 'app_server a'],
    ['sql_database a { standby: true }', 'sql_database a { replication_factor: 2 }'],
    ['sql_database a { replicas: 1  multi_az: true }', 'sql_database a { replicas: 1  /* multi_az: true */ }'],
    ['sql_database a { replication_factor: 3  standby: true }', 'sql_database a { replication_factor: 3  /* standby: true */ }'],
    ['sql_database a { replication_factor: 1  multi_az: true }', 'sql_database a { replication_factor: 2 }'],
    ['sql_database a { standby: true, replicas: 0 }', 'sql_database a { replicas: 1 }'],
    ['app_server a { replicas: 2  instances: 2 }', 'app_server a { replicas: 2  /* instances: 2 */ }'],
    [
      'region a\nregion b { standby: true }\ndisaster_recovery d { primary: a  standby: b }',
      'region a\nregion b { /* standby: true */ }\ndisaster_recovery d { primary: a  secondary: b }',
    ],
    ['payment a', 'external_service a'],
    ['postg a', 'sql_database a { engine: postgres }'],
    ['load_bal a', 'load_balancer a'],
    ['gpu_worker a', 'worker a'],
    ['auth_db a', 'sql_database a'],
    ['LoadBalancer a', 'load_balancer a'],
    ['gamers a { qps: 5 }', 'users a { rate: 5/s }'],
    ['api -> c: get', 'api -> c: read'],
    ['expect error_rate(api) < 1%', 'expect errors(api) < 1%'],
    ['expect latency_p95(default) < 1s', 'expect p95(default) < 1s'],
    ['expect lag(q) < 30s', 'expect oldest_age(q) < 30s'],
    ['alert a { when: consumer_lag(q) > 1m }', 'alert a { when: oldest_age(q) > 1m }'],
    ['expect ApproximateAgeOfOldestMessage(q) < 30s', 'expect oldest_age(q) < 30s'],
    ['expect end_to_end_p95(q) < 30s', 'expect delivery_p95(q) < 30s'],
    ['expect delivery_time(q) < 30s', 'expect delivery_p99(q) < 30s'],
    ['expect queue_depth(q) < 10', 'expect lag(q) < 10'],
    ['expect monthly_cost(default) < 800/month', 'expect cost() < $800/mo'],
    ['scenario s { at 1s: fail api.pod(1) }', 'scenario s { at 1s: fail api.replica(1) }'],
  ])('%j', async (written, fixed) => {
    expect(await refusalsOf(CONTEXT + written)).toMatchObject({ text: CONTEXT + fixed, isValid: true });
  });

  test('two components in one region get one declaration of it', async () => {
    const { text } = await refusalsOf('cache a { region: "eu-west-1" }\r\ncache b { region: eu-west-1 }\r\n');
    expect(text).toBe('region eu_west_1 "eu-west-1"\r\ncache a { in: eu_west_1 }\r\ncache b { in: eu_west_1 }\r\n');
  });
});

test.each([
  ['app_server a { cpu: 500m }', 'whole CPUs'],
  ['app_server a { cpu: 256 }', 'whole CPUs'],
  ['app_server a { retries: 2 }', 'set it on the call: `a -> b { retries: 2 }`'],
  ['app_server a { capacity: 100/s }', 'capacity follows from `replicas` × `cores` / `time`'],
  ['app_server a { replicas: 2  instances: 3 }', 'Arch calls it `replicas`, which is set already'],
  ['sql_database a { replication_factor: 2  multi_az: false }', 'which is set already'],
  ['region a { standby: true }\nregion b\ndisaster_recovery d { primary: a  secondary: b }', 'names its regions as'],
  ['app_server a { batch_size: 8 }', '`batch` is a property of a `worker`'],
  ['app_server a { flavour_of_the_month: 1 }', 'and nothing like it; it has `timeout`'],
  ['sql_database a { engine: mongodb }', 'it is a `document_database`'],
  ['api -> c { max_attempts: 3 }', 'three attempts are `retries: 2`'],
  ['api -> c { connect_timeout: 1s }', 'limits the whole call'],
  ['sql_database a { pool_size: 10 }', '`connection_pool` is a property of the calling'],
  ['search_engine a { memory: 32GiB }', 'half of the memory'],
  ['cache a { max_entries: 5000 }', 'limits a cache in bytes'],
  ['external_service a { price: $500/mo }', 'a fixed fee is `subscription: $500/mo`'],
  ['cache a { nodes: 3 }', '`shards` counts the nodes'],
  ['cache a { replicas_per_shard: 1 }', 'one standby is `replication_factor: 2`'],
  ['app_server a { response_time: 200ms }', 'without waiting and without calls'],
  ['app_server a { latency: 20ms }', 'without waiting and without calls'],
  ['function a { avg_latency_ms: 20 }', 'without waiting and without calls'],
  ['sql_database a { read_latency: 2ms }', 'measured at a low load'],
  ['flow f { u -> c { hit_ratio: 70% } }', 'set `hit_ratio` on the called `cache` or `cdn`'],
  ['flow f { u -> c { conversion_ratio: 70% } }', 'nothing like it'],
  ['api -> c: read { time: 11ms }', '`time: { read: 2ms, write: 8ms }`'],
  ['api -> c: read { times: 3 }', '`repeat 3 { a -> b }`'],
  ['object_storage b { signed_by: api }', 'belongs on the call of the client: `visitors -> b { signed_by: api }`'],
  ['expect max_latency(api) < 1s', 'there is no maximum'],
  ['expect p75(api) < 1s', 'the percentiles are'],
  ['users a { from: japan }', '`asia`'],
  ['rate_limiter a', '`rate_limit` is a property of a `load_balancer`'],
  ['expect miss_rate(c) < 10%', 'its opposite, `hit_ratio`'],
  ['expect duplicate_effects(c) == 0%', 'a `sql_database`'],
  ['expect cpu(default) < 10%', '`utilisation` is a metric of components'],
])('`%s` gets advice, and no fix that would change its meaning', async (written, advice) => {
  const { refusals } = await refusalsOf(CONTEXT + written);
  expect(refusals).toMatchObject([{ message: expect.stringContaining(advice) as string, fix: null }]);
});

test('nine of ten refusals of the model-written designs name a word or say that there is none', { tags: 'release' }, async () => {
  const folder = path.join(import.meta.dirname, 'designs');
  const answers: string[] = [];
  for (const file of readdirSync(folder))
    answers.push(...(await refusalsOf(readFileSync(path.join(folder, file), 'utf8'))).refusals.map(({ answer }) => answer));
  expect(answers.length).toBeGreaterThan(200);
  expect(answers.filter((answer) => answer === 'word' || answer === 'absent').length / answers.length).toBeGreaterThan(0.9);
});

const entries = LIBRARY.flatMap(({ words }) => parseEntries(words));
const { kinds } = await standardCatalogue(LIBRARY);

test('every word of the vocabulary leads to something that its kind has', () => {
  const library = LIBRARY.map(({ text }) => text.replace(/\/\*[\s\S]*?\*\//g, '')).join('\n');
  const wrong = entries.filter(({ type, kind, target, value }) => {
    const covered = kinds.filter(({ lineage }) => kind === ANY_KIND || lineage.includes(kind));
    const properties = covered.flatMap((each) => [...each.properties, ...each.aliases]);
    if (covered.length === 0) return true;
    if (type === 'property' || type === 'complement') return !properties.some(({ name }) => name === target.split('.')[0]);
    if (type === 'metric' || type === 'opposite') return !covered.some(({ metrics }) => metrics.some(({ name }) => name === target));
    if (type === 'product') return value !== undefined && !properties.some((each) => each.name === 'engine' && each.type.includes(value));
    return ['field', 'value', 'operation', 'part'].includes(type) && !new RegExp(`\\b${target}\\b`).test(library);
  });
  expect([...new Set(wrong.map(({ kind, type, target }) => `[${kind}] ${type} ${target}`))]).toEqual([]);
});

test('only `database` and `log` lead to several kinds', () => {
  const kindWords = entries.filter(({ type }) => ['kind', 'generic', 'product', 'kind-note'].includes(type));
  const twice = kindWords.filter((entry) => kindWords.some(({ key, kind }) => key === entry.key && kind !== entry.kind));
  expect([...new Set(twice.map(({ key }) => key))]).toEqual(['database', 'log']);
});

test('quick fixes of unknown properties never break the syntax', async () => {
  const names = entries.filter(({ type }) => type === 'property' || type === 'absent').map(({ key }) => key);
  const values = ['2', '0.5', '5m', '1Gi', 'true', 'off', '"a */ b"', '"eu-west-1"', 'api', '[1, 2]', '{ a: 1 }', '$5', '5/s per client'];
  const property = fc.tuple(
    fc.constantFrom(...names.filter((name) => /^[a-z]/.test(name)), 'constructor', '__proto__'),
    fc.constantFrom(...values),
  );
  const kind = fc.constantFrom(...kinds.filter((each) => !each.abstract).map(({ name }) => name));
  await fc.assert(
    fc.property(kind, fc.array(property, { maxLength: 6 }), fc.constantFrom('  ', ', ', '\n  ', ',\r\n'), async (name, all, gap) => {
      const { refusals } = await refusalsOf(`${CONTEXT}${name} a { ${all.map((each) => each.join(': ')).join(gap)} }`);
      expect(refusals.filter(({ code }) => code === 'syntax')).toEqual([]);
    }),
    { seed: 1, numRuns: runs(60) },
  );
});
