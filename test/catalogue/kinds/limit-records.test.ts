import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { capacityRowsOf } from '../../../src/analysis/measure/capacity/list/capacity-rows.js';
import type { CapacityRow } from '../../../src/catalogue/contracts/capacity/capacity-row.js';
import { allLimitRecords } from '../../../src/catalogue/kinds/limit-resources.js';
import { RESOURCE_QUOTAS } from '../../../src/catalogue/aws-plan/resource-quotas.js';
import { design, findings, solved } from './design.js';

async function rows(text: string): Promise<CapacityRow[]> {
  const architecture = await design(text);
  return capacityRowsOf(architecture, solveArchitecture(architecture));
}

const REGION = 'region r "us-east-1"';
/** Users who call `x` at a rate. */
const calling = (rate: string, declaration: string, call = 'x'): string =>
  `${REGION}  users u { rate: ${rate} }  ${declaration}  flow f { u -> ${call} }`;
/** A server that calls `x`. */
const served = (declaration: string, call: string, rate = '1/s'): string =>
  `${REGION}  users u { rate: ${rate} }  app_server a { time: 1us }  ${declaration}  flow f { u -> a  a ${call} }`;
const sockets = (count: string, declaration: string): string =>
  `${REGION}  users u { count: ${count}  think: 1d }  ${declaration}  flow f { u -> x { protocol: "websocket" } }`;

const [KIB, MIB, GIB] = [2 ** 10, 2 ** 20, 2 ** 30];

/** The label of a record, a design above it, the demand and the limit, and the rule that reports it. */
const EXCESSES: readonly (readonly [label: string, text: string, demand: number, limit: number, rule: string])[] = [
  ['requests', calling('300k/s', 'cdn x { mode: push }'), 300_000, 250_000, 'load/beyond-real-limit'],
  ['requests', calling('150k/s', 'waf x  load_balancer b { in: r }', 'x -> b'), 150_000, 100_000, 'waf/above-quota'],
  ['requests', calling('12k/s', 'api_gateway x { in: r }'), 12_000, 10_000, 'gateway/above-quota'],
  ['logins', calling('200/s', 'identity_provider x { in: r }', 'x: login'), 200, 120, 'load/beyond-real-limit'],
  ['reads', calling('300k/s', 'file_storage x { in: r }', 'x: read { size: 1B }'), 300_000, 250_000, 'load/beyond-real-limit'],
  ['writes', calling('60k/s', 'file_storage x { in: r }', 'x: write { size: 1B }'), 60_000, 50_000, 'load/beyond-real-limit'],
  ['payload', served('api_gateway x { in: r }', '-> x { size: 11MiB }'), 11 * MIB, 10 * MIB, 'load/beyond-real-limit'],
  ['payload', served('function x { in: r }', '-> x { size: 7MiB }'), 7 * MIB, 6 * MIB, 'load/beyond-real-limit'],
  ['asynchronous payload', served('function x { in: r }', '~> x { size: 2MiB }'), 2 * MIB, MIB, 'load/beyond-real-limit'],
  ['payload', served('message_queue x { engine: sqs }', '-> x: publish { size: 2MiB }'), 2 * MIB, MIB, 'load/beyond-real-limit'],
  [
    'message size',
    'message_queue x { engine: kinesis  message_size: 11MiB  max_message_size: 20MiB }',
    11 * MIB,
    10 * MIB,
    'queue/message-too-large',
  ],
  [
    'record size',
    'dataset d { record_size: 500KiB } key_value_store x { engine: dynamodb  holds: d }',
    500 * KIB,
    400 * KIB,
    'engine/record-too-large',
  ],
  ['replicas', 'document_database x { engine: documentdb  replication_factor: 17 }', 16, 15, 'engine/too-many-replicas'],
  [
    'items of a write',
    served('key_value_store x { engine: dynamodb }', '~> x: write { batch: 26, linger: 1s }'),
    26,
    25,
    'load/beyond-real-limit',
  ],
  [
    'items of a write',
    served('wide_column_database x { engine: keyspaces }', '~> x: write { batch: 101, linger: 1s }'),
    101,
    100,
    'load/beyond-real-limit',
  ],
  [
    'items of a read',
    served('key_value_store x { engine: dynamodb }', '~> x: read { batch: 101, linger: 1s }'),
    101,
    100,
    'load/beyond-real-limit',
  ],
  ['time of a write', served('wide_column_database x { engine: cassandra  time: 3s }', '-> x: write'), 3, 2, 'limit/exceeded'],
  ['time of a scan', served('wide_column_database x { engine: scylladb  time: 12s }', '-> x: scan', '1/m'), 12, 10, 'limit/exceeded'],
  [
    'time of a read or query',
    served('time_series_database x { engine: victoriametrics  time: 40s }', '-> x: query', '1/h'),
    40,
    30,
    'limit/exceeded',
  ],
  ['time of a call', served('graph_database x { engine: neptune  time: 3m }', '-> x: query', '1/h'), 180, 120, 'limit/exceeded'],
  ['IOPS', `${REGION}  block_storage x { in: r  iops: 300k/s }`, 300_000, 256_000, 'load/beyond-real-limit'],
  ['throughput', `${REGION}  block_storage x { in: r  bandwidth: 3000MiB/s }`, 3000 * MIB, 2000 * MIB, 'load/beyond-real-limit'],
  ['volume size', `${REGION}  block_storage x { in: r  disk_size: 70000GiB }`, 70_000 * GIB, 65_536 * GIB, 'load/beyond-real-limit'],
  ['WebSockets', sockets('4M', 'api_gateway x { in: r }'), 4e6, 500 * 7200, 'load/beyond-real-limit'],
  ['open files', sockets('200k', 'app_server x { replicas: 2 }'), 100_000, 65_535, 'load/beyond-real-limit'],
  [
    'processors',
    'users u { rate: 3000/s } load_balancer x { engine: haproxy  time: 1ms } app_server a { time: 1us } flow f { u -> x -> a }',
    3,
    2,
    'load/beyond-real-limit',
  ],
  [
    'small inserts',
    served('time_series_database x { engine: clickhouse  batch: 1 }', '-> x: write', '150/s'),
    150,
    100,
    'timeseries/small-inserts',
  ],
  ['request size', served('web_server x { engine: nginx }', '-> x { request: 2MiB }'), 2 * MIB, MIB, 'limit/exceeded'],
  ['worker connections', sockets('3000', 'web_server x { engine: nginx  cores: 2 }'), 3000, 1024, 'limit/exceeded'],
  ['pods per node', 'app_server x { cores: 64 } app_server pods { runs_in: x  replicas: 120  cpu_share: 0.1 }', 120, 110, 'limit/exceeded'],
  [
    'CPU credits',
    calling('3k/s', 'cache x { in: r  instance: "cache.t3.micro"  time: 100us  entry_size: 100B }', 'x: read'),
    0.3,
    0.2,
    'limit/exceeded',
  ],
  ['active streams', 'loki x { streams: 6000 }', 6000, 5000, 'limit/exceeded'],
  ['shards per node', 'search_engine x { engine: elasticsearch  nodes: 3  shards: 1800 }', 1200, 1000, 'limit/exceeded'],
];

describe('the records of limits', () => {
  test('each has a source with an address', () => {
    for (const { product, label, source } of [...allLimitRecords(), ...RESOURCE_QUOTAS])
      expect(source.url, `${product} ${label}`).toMatch(/^(?:https:\/\/\S+|[a-z]+\/[a-z]+\.md#[a-z-]+)$/);
  });

  test('a design exceeds each kind of demand', () => {
    const records = allLimitRecords().filter(({ measure }) => !('isListedElsewhere' in measure));
    const exceeded = new Set(EXCESSES.map(([label]) => label));
    expect(records.filter(({ label }) => !exceeded.has(label)).map(({ product, label }) => `${product}: ${label}`)).toEqual([]);
  });

  test('the default of a property repeats its record', async () => {
    const [region] = (await design(REGION)).components;
    const ofRegion = allLimitRecords().filter(({ override }) => override?.on === 'region');
    expect(ofRegion.length).toBeGreaterThan(0);
    for (const { override, formula } of ofRegion) expect(region?.properties[override?.property ?? '']).toBe(formula);
  });
});

test.each(EXCESSES)('%s: %s', async (label, text, demand, limit, rule) => {
  const row = (await rows(text)).find(({ component, resource }) => component === 'x' && resource === label);
  expect(row).toMatchObject({ limit: { value: limit }, rule, state: expect.stringMatching(/exceeded|question/) });
  expect((row?.demand.value ?? 0) / demand).toBeCloseTo(1, 2);
  expect((await findings(text)).filter(({ code, component }) => code === rule && component === 'x')).toHaveLength(1);
});

test('a quota has one row, although the network has its limiter', async () => {
  const own = (await rows(calling('9k/s', 'api_gateway x { in: r }'))).filter(({ component, unit }) => component === 'x' && unit === '1/s');
  expect(own).toMatchObject([{ resource: 'requests', use: 0.9, limit: { origin: 'documented' } }]);
});

test('the gateways of a region share their quota, and a written one replaces it', async () => {
  const text = (quota: string): string => `region r "us-east-1" { ${quota} api_gateway x {} api_gateway y {} }
    users u { rate: 6k/s } users v { rate: 5k/s } flow f { u -> x } flow g { v -> y }`;
  const requests = async (quota: string): Promise<CapacityRow[]> =>
    (await rows(text(quota))).filter(({ resource }) => resource === 'requests');
  expect(await requests('')).toMatchObject([{ demand: { value: 11_000 }, state: 'exceeded' }]);
  expect(await requests('gateway_requests: 22000/s')).toMatchObject([{ use: 0.5, limit: { origin: 'written' } }]);
});

test('a limit applies only to a stated product', async () => {
  const text = 'users u { rate: 12k/s } api_gateway x flow f { u -> x { size: 11MiB } }';
  expect((await rows(text)).filter(({ limit }) => limit.origin === 'documented')).toEqual([]);
});

test('a size far below its limit has no row', async () => {
  const labels = async (size: string): Promise<string[]> =>
    (await rows(served('function x { in: r }', `-> x { size: ${size} }`))).map(({ resource }) => resource);
  expect(await labels('10KB')).not.toContain('payload');
  expect(await labels('3MB')).toContain('payload');
});

test('an excess that rests on a guess is a note', async () => {
  const text = served('wide_column_database x { engine: cassandra  time: assumed 3s }', '-> x: write');
  expect((await findings(text)).find(({ code }) => code === 'limit/exceeded')).toMatchObject({
    severity: 'info',
    message: expect.stringContaining('Confirm `time` of x'),
  });
});

test.each([
  ['a payload', served('function x { in: r }', '-> x { size: 7MiB }'), null],
  ['a volume', served('block_storage x { in: r  iops: 300k/s }', '-> x: read'), null],
  ['open files', sockets('200k', 'app_server x'), null],
  ['a quota that is raised on request', sockets('4M', 'api_gateway x { in: r }'), true],
])('above the limit on %s, a verdict has a caveat', async (_, text, passed) => {
  expect((await solved(`${text}  expect errors(f) < 5%`)).expectations[0]).toMatchObject({
    passed,
    caveats: expect.arrayContaining(['exceeded-limit']),
  });
});
