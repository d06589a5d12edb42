import { describe, expect, test } from 'vitest';
import { verdictsOf } from '../../../src/analysis/verdict/index.js';
import type { ExpectationResult } from '../../../src/catalogue/contracts/metrics/results.js';
import { design, simulated } from './design.js';

async function verdict(text: string, lines: string, replications = 1): Promise<ExpectationResult> {
  return (await simulated(`${text}\nscenario z { ${lines} }`, { scenario: 'z', replications })).expectations[0];
}

describe('an alert', () => {
  const MONITORED = `region home "us-east-1"
    users people { rate: 10/s }
    app_server api { in: home  replicas: 3  instrument: [metrics] }
    app_server backend { in: home }
    flow use { people -> api -> backend }
    prometheus metrics { in: home  replicas: 2  scrape_interval: 15s  evaluation_interval: 15s  alerts_to: pager }
    alertmanager pager { in: home  replicas: 2  receiver: "oncall" }
    alert failing { when: errors(use) > 5% }`;
  const detection = (faults: string): string => `duration: 8m  ${faults}  expect detection_time(failing) < 3m`;

  test.each([
    'at 2m: fail home',
    'at 2m: fail api',
    'at 1m: fail metrics  at 1m: fail pager  at 2m: fail 50% of api',
    'at 1m: pause metrics for 7m  at 2m: fail backend',
    'at 1m: fail pager  at 2m: fail backend',
  ])('pages nobody after `%s`', async (faults) => {
    const text = `${MONITORED} scenario z { ${detection(faults)} }`;
    const { expectations, components } = await simulated(text, { scenario: 'z', replications: 1 });
    expect(expectations).toMatchObject([{ passed: false, value: 360 }]);
    expect(components['pager'].metrics['pages'].value).toBe(0);
  });

  test('fails its expectation also in confirming runs', async () => {
    const architecture = await design(`${MONITORED} scenario z { ${detection('at 2m: fail api')} }`);
    expect(verdictsOf(architecture, { simulate: 'all', scenario: 'z' }).expectations).toMatchObject([{ passed: false }]);
  });

  test.each(['', 'at 2m: fail home.zone(1)', 'at 2m: fail metrics.replica(1)'])('sees a dead callee with `%s`', async (fault) => {
    expect(await verdict(MONITORED, detection(`at 2m: fail backend  ${fault}`))).toMatchObject({ passed: true });
  });

  // After the return: a scrape and an evaluation, or the delay of a resend; then the group wait.
  test.each([
    ['metrics', 180 + 30 + 30],
    ['pager', 180 + 60 + 30],
  ])('pages when %s is back', async (id, seconds) => {
    const { value } = await verdict(MONITORED, detection(`at 2m: fail backend  at 2m: fail ${id} for 3m`));
    expect(value).toBeCloseTo(seconds, -1);
  });

  test('is not known with a slow evaluator', async () => {
    const result = await verdict(MONITORED, detection('at 2m: fail backend  at 2m: slow metrics by 100x'));
    expect(result).toMatchObject({ passed: null, lacksFault: true, reason: expect.stringContaining('`slow metrics` at 2m on metrics') });
  });
});

test.each([
  ['fail spark', 'makespan(report) < 8m', { passed: false, value: expect.closeTo(19 * 60, -1) }],
  ['fail spark', 'freshness(report) < 20m', { passed: false, value: expect.closeTo(29 * 60, -1) }],
  ['fail spark', 'freshness(report) < 1h', { passed: null }],
  ['fail spark', 'freshness(report) < 1h until 30s', { passed: true }],
  ['fail spark for 25m', 'freshness(report) < 20m after 29m', { passed: null }],
  ['fail spark', 'data_read(report) < 1TB', { passed: true }],
  ['slow spark by 10x', 'makespan(report) < 8m', { passed: null, lacksFault: true }],
  ['fail home.zone(1)', 'makespan(report) < 8m', { passed: null, lacksFault: true }],
  ['fail api', 'makespan(report) < 30m', { passed: true }],
])('a job under `%s`: %s', async (fault, expectation, result) => {
  const text = `region home "us-east-1"  dataset clicks { size: 200GB }  users people { rate: 1/s }  app_server api  flow f { people -> api }
    spark_cluster spark { in: home  nodes: 4 }  job report { on: spark  reads: clicks  every: 10m }`;
  expect(await verdict(text, `duration: 30m  at 1m: ${fault}  expect ${expectation}`)).toMatchObject(result);
});

test.each([
  ['master_eligible: 3', 'index', '', 1],
  ['master_eligible: 3', 'query', '', 0],
  ['master_eligible: 3', 'index', 'for 20s', 0],
  ['master_eligible: 5', 'index', '', 0],
  ['engine: solr', 'index', '', 0],
])('a search cluster with `%s` that loses two of three nodes: errors of %s %s', async (property, operation, duration, errors) => {
  const text = `users people { rate: 20/s }  app_server api { replicas: 2  time: 1ms }
    search_engine products { nodes: 3  ${property}  replication_factor: 3 }
    flow add { people -> api -> products: ${operation} { timeout: 5s } }`;
  const faults = `at 20s: fail products.node(1)  at 20s: fail products.node(2) ${duration}`;
  expect((await verdict(text, `duration: 2m  ${faults}  expect errors(add) < 1% after 60s`)).value).toBeCloseTo(errors, 2);
});

test.each(['fail site for 1m', 'fail site', 'fail site for 1m  at 70s: fail site for 50s'])(
  'a CDN keeps its TTL under `%s`',
  async (fault) => {
    const text = `users readers { rate: 100/s }  cdn edge { objects: 100  ttl: 10m  points_of_presence: 13  popularity: uniform }
    app_server site { replicas: 2  time: 5ms }  flow view { readers -> edge -> site }`;
    const { value } = await verdict(text, `duration: 2m  at 1m: ${fault}  expect availability(view) >= 92% after 1m`, 20);
    // An entry lives for 600 s, and is then absent for 13 s. A tenth of the entries expire in the minute, so 5 % on average.
    expect(Math.abs(value! - (600 / 613) * 0.95)).toBeLessThan(0.015);
  },
);

test('a fault of a container passes nothing until its contents have it too', async () => {
  const text = 'users u { rate: 5/s }  app_server host  app_server api { in: host }  flow f { u -> api }';
  const lines = 'duration: 20s  at 5s: fail host  expect errors(f) < 1%';
  expect(await verdict(text, lines)).toMatchObject({ passed: null, reason: expect.stringContaining('add the same fault for api') });
  const both = await verdict(text, `${lines}  at 5s: fail api`);
  expect(both.passed).toBe(false);
  expect(both.caveats ?? []).not.toContain('omitted-fault');
});
