import { describe, expect, test } from 'vitest';
import { compileDesign } from '../../../../src/analysis/compile/compile.js';
import { plan } from '../../../../src/catalogue/aws-plan/plan.js';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { conditionsOf } from '../../../../src/features/export/programs/telemetry/conditions.js';
import { design, findings, simulated, solved } from '../../../catalogue/kinds/design.js';
import { graphOf } from '../../../../src/features/diagram/graph/graph-of.js';
import { compare } from '../../../features/review/designs.js';
import { flowDetailOf } from '../../../../src/features/diagram/flow/detail.js';
import { sampled } from '../../../support/sample.js';

const of = (results: RunResults, endpoint: string, metric: string): number =>
  results.components.c?.endpoints?.[endpoint]?.[metric]?.value ?? NaN;

describe.each([
  ['solver', solved, 0.01],
  ['simulator', (text: string) => simulated(text, { seed: 1, duration: 600, replications: 3 }), 0.05],
])('metrics of the %s', (_, run, tolerance) => {
  const near = (found: number, expected: number): void => {
    expect(Math.abs(found / expected - 1)).toBeLessThan(tolerance);
  };

  test('each endpoint has its rate, its share of the work and its latency', async () => {
    const results = await run(`users u { rate: 50/s }
      kind server extends placed
      system s { server c { time: { view: constant(5ms), search: constant(30ms) } } }
      flow a { share: 80%  u -> c: view }
      flow b { share: 20%  u -> c: search }
      expect mean(c.view) < 18ms
      expect mean(c.search) < 30ms
      expect mean(c.write) < 1s`);
    // Pollaczek-Khinchine: (40 × 0.005² + 10 × 0.03²) / (2 × (1 − 0.5)) is a wait of 10 ms.
    near(of(results, 'view', 'mean'), 0.015);
    near(of(results, 'search', 'mean'), 0.04);
    near(of(results, 'search', 'throughput'), 10);
    near(of(results, 'search', 'work_share'), 0.6);
    near(results.systems?.s?.metrics.throughput?.value ?? NaN, 50);
    expect(results.expectations).toMatchObject([
      { subject: 'c.view', passed: true },
      { subject: 'c.search', passed: false },
      { passed: null, reason: 'no flow calls it' },
    ]);
  });

  test('timeouts count for their endpoint only', async () => {
    const results = await run(`users u { rate: 20/s }
      external_service c { time: { fast: 10ms, slow: 100ms }  availability: 100% }
      flow a { u -> c: fast  u -> c: slow { timeout: 100ms } }`);
    near(of(results, 'slow', 'errors'), Math.exp(-1));
    expect(of(results, 'fast', 'errors')).toBe(0);
    near(of(results, 'fast', 'p99'), 0.01 * Math.log(100));
  });

  test('a consumer has the metrics of its jobs', async () => {
    const results = await run(`users u { rate: 20/s }
      message_queue q
      worker c { time: { mail: 2ms, resize: 6ms } }
      flow a { u ~> q -> c: mail }
      flow b { u ~> q -> c: resize }`);
    near(of(results, 'resize', 'throughput'), 10);
    near(of(results, 'resize', 'work_share'), 0.75);
  });
});

test.each(
  sampled(
    'kinds with named operations',
    [
      'sql_database c { replicas: 2  isolation: serializable  hot_rows: 100',
      'document_database c {',
      'key_value_store c { engine: dynamodb',
      'key_value_store c { engine: redis',
      'wide_column_database c {',
      'graph_database c {',
      'time_series_database c {',
      'search_engine c {',
      'function c {',
      'web_server c {',
      'external_service c {',
    ],
    4,
  ),
)('a named read or write acts as its operation: %s }', async (callee) => {
  const outcome = async (times: string, read: string, write: string): Promise<unknown> => {
    const text = `users u { rate: 20/s }
      cdn edge { ttl: 1d }
      app_server api
      ${callee} time: { ${times} } }
      flow a { u -> edge -> api -> c: ${read} }
      flow b { u -> edge -> api -> c: ${read}  api -> c: ${write} { retries: 1 } }`;
    const architecture = await design(text);
    // `print` is a hash of the written properties.
    const plain = (data: unknown): unknown =>
      JSON.parse(JSON.stringify(data, (key, value: unknown) => (/^boundar|^print$|[sS]ource$/.test(key) ? undefined : value)));
    const codes = (await findings(text)).map(({ code }) => code).sort();
    return plain([compileDesign(architecture).network, plan(architecture), (await solved(text)).bill, codes]);
  };
  // The names suggest the opposite operations.
  expect(await outcome('get: write 7ms, put: read 2ms', 'put', 'get')).toEqual(await outcome('read: 2ms, write: 7ms', 'read', 'write'));
});

test('a call that takes the time of another endpoint is reported', async () => {
  const found = await findings('users u { rate: 1/s }\nexternal_service c { time: { pay: 85ms } }\nflow a { u -> c: pay  u -> c }');
  expect(found.filter(({ code }) => code === 'load/borrowed-time').map(({ message }) => message)).toEqual([
    'u calls c without a name, so the call takes the 85ms of `pay`',
  ]);
});

test.each([
  ['outbox', 'u -> a  a -> c: add  a -> b { outbox: c }'],
  ['idempotency_key', 'u -> a { idempotency_key: on }  a -> c: add'],
])('the row of an %s is reported when it takes the time of a query', async (option, steps) => {
  const messages = async (more: string): Promise<string[]> => {
    const store = `sql_database c { time: { top: read 90ms, add: write 5ms${more} } }`;
    const found = await findings(`users u { rate: 1/s }\napp_server a\napp_server b\n${store}\nflow f { ${steps} }`);
    return found.filter(({ code }) => code === 'load/borrowed-time').map(({ message }) => message);
  };
  expect(await messages('')).toEqual([`\`time\` of c has no \`write\`, so each row of an \`${option}\` takes the 90ms of \`top\``]);
  expect(await messages(', write: 1ms')).toEqual([]);
});

test('an export does not apply the limit of an endpoint to its whole component', async () => {
  const architecture = await design('users u { rate: 1/s }\nfunction c { time: { pay: 85ms } }\nu -> c: pay\nexpect p99(c.pay) < 1s');
  expect(conditionsOf(architecture).map(({ labels }) => labels)).toEqual([{ component: 'c', operation: 'pay' }]);
  expect(JSON.stringify(plan(architecture))).toContain('There is no alarm for `p99(c.pay) < 1s`');
});

const SHOP = `users u { rate: 1/s }
  sql_database c { time: { top: read 1ms, add: write 5ms } }
  flow f { u -> c: top  u -> c: add "Save" }`;

test('diagrams show the name of a query', async () => {
  const architecture = await design(SHOP);
  expect(graphOf(architecture, { results: null, findings: [], view: null }).edges[0]?.label).toBe('Save\ntop');
  expect(JSON.stringify(flowDetailOf(architecture, 'f', null))).toContain('Save (add)');
});

test('a review finds a changed time and a changed operation', async () => {
  expect((await compare(SHOP, SHOP.replace('write 5ms', 'read 7ms'))).edits).toMatchObject([
    { name: 'c', properties: [{ name: 'time.add', before: '5ms', after: '7ms' }] },
    { name: 'u -> c: add', properties: [{ name: 'operation', before: 'write', after: 'read' }] },
  ]);
});
