import { describe, expect, test } from 'vitest';
import { firstTryRates } from '../../../src/analysis/compile/first-try-rates.js';
import { compileDesign, steadyStateLoad } from '../../../src/analysis/compile/compile.js';
import { sum } from '../../../src/base/index.js';
import { dependentShareOf, requiredComponents } from '../../../src/catalogue/contracts/required-calls.js';
import { callRowsOf } from '../../../src/catalogue/contracts/call-table.js';
import { randomDesignWithAdditions } from '../../accuracy/engines/added-features.js';
import { design, findings, simulated, solved, value } from '../../catalogue/kinds/design.js';

const SHOP = `
  users u { rate: 100/s }  app_server api  cache hot { keys: 100  ttl: 1s }  sql_database db  message_queue q  worker w
  app_server prices  sql_database list  app_server spare  app_server ads
  flow f {
    u -> api
    api -> hot: read
      on miss -> db: read
    api -> prices
      on failure -> spare
    prices -> list: read
    repeat 2 { 10% { api -> ads } }
    api -> q -> w
  }`;

describe('the table of calls', () => {
  test('tells whether a request waits for a call, and whether it needs it', async () => {
    const rows = callRowsOf((await design(SHOP)).flows[0]!);
    expect(rows.filter(({ isAwaited }) => !isAwaited).map(({ call }) => call.to)).toEqual(['w']);
    expect(rows.filter(({ isNeeded }) => !isNeeded).map(({ call }) => call.to)).toEqual(['prices', 'list', 'w']);
    expect(rows.find(({ call }) => call.to === 'db')?.parent?.call.to).toBe('api');
  });

  test('gives the share of the requests that depend on a component', async () => {
    const architecture = await design(SHOP);
    const flow = architecture.flows[0]!;
    expect([...requiredComponents(flow, architecture)]).toEqual(['api', 'hot', 'q']);
    expect(['db', 'list', 'spare', 'w'].map((id) => dependentShareOf(flow, id))).toEqual([1, 0, 0, 0]);
    expect(dependentShareOf(flow, 'ads')).toBeCloseTo(1 - 0.9 ** 2, 12);
  });

  const MIXED = `
    users u { rate: 100/s }  cdn edge { objects: 100  ttl: 10s }  api_gateway door { cache: { ttl: 1s, objects: 50 } }  app_server api
    sql_database db  message_queue q
    flow f { u -> edge -> door -> api  api -> db: read  10% { api -> db: write }  repeat 2 { 5% { api ~> q } } }`;

  test('has the rates of the network, in which each kind routes the calls itself', { tags: 'release' }, async () => {
    for (const text of [SHOP, MIXED, ...Array.from({ length: 40 }, (_, seed) => randomDesignWithAdditions(seed))]) {
      const compiled = compileDesign(await design(text));
      const offered = steadyStateLoad(compiled.network);
      const rates = firstTryRates(compiled, offered);
      for (const { call } of compiled.architecture.flows.flatMap(callRowsOf)) {
        const arrivals = sum(offered.transfers.flatMap(({ to, calls }) => (compiled.network.owners[to] === call.to ? calls : [])));
        expect(sum(rates[call.to]!), `${call.to} in ${text}`).toBeCloseTo(arrivals, 6);
      }
    }
  });
});

describe('readers of the table', () => {
  const reports = (table: string): string => `
    users analysts { rate: 20/s }  users visitors { rate: 2000/s }  app_server api { replicas: 4  time: 1ms }
    cache hot { keys: 100  ttl: 1h }  key_value_store table { engine: dynamodb  ${table} }
    flow reports { analysts -> api -> table: read { response: 400KiB } }
    flow lookup { visitors -> api  api -> hot: read on miss -> table: read { response: 1KiB } }`;

  test('small reads that a cache answers do not make large reads cheaper', async () => {
    // 20/s × 100 units against 1,000.
    expect((await solved(reports('read_capacity: 1000/s'))).flows.reports?.errors?.value).toBeCloseTo(0.5, 2);
    const alone = value(await solved(reports('').replace(/flow lookup.*/, '')), 'components.table.cost');
    expect(value(await solved(reports('')), 'components.table.cost') / alone).toBeCloseTo(1, 3);
  });

  test.each(['', 'replicas: 2  read_from: replicas'])('aborts follow from the rate of the writes, with { %s }', async (more) => {
    const results = await solved(`
      users readers { rate: 990/s }  users writers { rate: 10/s }  app_server api { replicas: 4  time: 1ms }
      sql_database db { isolation: repeatable_read  hot_rows: 10  time: { read: 1ms, write: 10ms }  ${more} }
      flow look { readers -> api -> db: read }  flow edit { writers -> api -> db: write }`);
    expect(value(results, 'components.db.aborts')).toBeCloseTo(1 - Math.exp((-10 * 0.01) / 10), 6);
  });

  test('a fallback that is never taken sends no spans', async () => {
    const results = await solved(`
      users visitors { rate: 1000/s }  users staff { rate: 100/s }
      app_server front { replicas: 4  time: 1ms }  app_server main { replicas: 4  time: 1ms }
      app_server back { time: 1ms  instrument: [traces]  trace_sampling: head(1%) }  app_server spare { time: 1ms  instrument: [traces] }
      otel_collector collector { receives: [traces] }
      flow page { visitors -> front  front -> main on failure -> spare }  flow admin { staff -> back -> spare }`);
    expect(value(results, 'components.collector.items')).toBeCloseTo(2 * 100 * 0.01, 3);
  });

  test('DNS leaves a target whose two ways lead to one dead service', async () => {
    const results = await simulated(
      `users u { rate: 20/s }
       dns names { routing: failover  primary: east  secondary: west  ttl: 10s  health_check: { interval: 10s, failures: 3 } }
       load_balancer east  load_balancer a  load_balancer b  app_server app { time: 5ms }  load_balancer west  app_server spare { time: 5ms }
       flow one { u -> names  names -> east -> a -> app  names -> west -> spare }
       flow two { u -> names  names -> east -> b -> app  names -> west -> spare }
       scenario outage { duration: 5m  at 20s: fail app  expect availability(one) > 99% after 2m }`,
      { scenario: 'outage', replications: 2 },
    );
    expect(results.expectations.map(({ passed }) => passed)).toEqual([true]);
  });

  test('`on miss` after a store that cannot miss passes no expectation', async () => {
    const text = `
      users u { rate: 1/s }  app_server api { time: 1ms }  key_value_store kv { engine: redis }  sql_database db { time: 1s }
      flow f { u -> api  api -> kv: read on miss -> db: read }  expect p99(f) < 100ms`;
    expect((await solved(text)).expectations).toMatchObject([{ passed: null, ignored: [{ component: 'kv', property: 'on miss' }] }]);
    expect((await findings(text)).map(({ message }) => message).join('\n')).toContain('`on miss` of api -> kv has no effect');
  });

  test.each(['record_size', 'object_size'])('`%s` alone is the size in every store', async (size) => {
    const results = await solved(`
      dataset pages { objects: 100  ${size}: 2MiB }  users u { rate: 5/s }  app_server api
      cache hot { engine: memcached  content: pages  ttl: 1h }  object_storage files { holds: pages  bandwidth: 20MiB/s }
      flow page { u -> api  api -> hot: read on miss -> files: read }`);
    expect(value(results, 'components.hot.hit_ratio')).toBeCloseTo(0, 6);
    expect(value(results, 'components.files.mean')).toBeGreaterThan(0.1);
  });
});
