// A simulation of a few minutes to hours has too few runs of an hourly schedule. That opens only the verdicts that the runs can move.
import { describe, expect, test } from 'vitest';
import { compiledOf } from '../../../../src/analysis/compile/compile.js';
import { runCanMoveMetric } from '../../../../src/analysis/measure/schedules/burst-effect.js';
import { solvedRunsOf } from '../../../../src/analysis/measure/schedules/solved-run.js';
import { withSimulatedRemarks } from '../../../../src/analysis/probe/guesses/simulated-remarks.js';
import { suggest } from '../../../../src/api/suggest.js';
import { verdicts } from '../../../../src/api/verdicts.js';
import { design, simulated } from '../../../catalogue/kinds/design.js';

const DASHBOARDS = `users analysts { rate: 10/s }  load_balancer ingress  app_server web { replicas: 2  workers: 8 }
  sql_database metadata  cache results { ttl: 1h }  message_queue broker { engine: redis }  worker celery { replicas: 2  workers: 4 }
  external_service warehouse { time: 2s }  external_service smtp  schedule beat { every: 1h  count: 20 }
  flow chart {
    share: 90%
    analysts -> ingress -> web -> metadata: read
    web -> results: read
      on miss -> warehouse
  }
  flow sqllab {
    share: 10%
    analysts -> ingress -> web -> metadata: write
    web -> broker: publish ~> celery -> warehouse
    celery -> results: write
  }
  flow reports { beat -> broker: publish ~> celery -> warehouse  celery -> smtp }`;

const functions = (count: number): string => `users learners { rate: 20/s }  schedule hourly { every: 1h  count: ${count} }
  region aws "us-east-1" {
    concurrent_executions: 1000
    api_gateway gateway  function api { time: 147ms  cold_start: constant(1.2s) }  function maintenance { cold_start: constant(1.2s) }
    sql_database db { engine: postgres  instance: "db.t4g.micro"  time: 3ms }
  }
  flow learn { learners -> gateway -> api -> db }
  flow maintain { hourly -> maintenance -> db: write }`;

const shop = (burst: string, count = 500): string => `users u { rate: 20/s }  schedule hourly { every: 1h  count: ${count} }
  app_server web { workers: 8  time: 10ms }  app_server batch { cores: 1  time: 50ms }  sql_database db { concurrency: 1  time: 10ms }
  flow page { share: 50%  u -> web }
  flow search { u -> web -> db }
  flow sums { ${burst} }`;

async function canMove(text: string, expectation: string): Promise<boolean> {
  const architecture = await design(`${text}\nexpect ${expectation}`);
  const [run] = solvedRunsOf(compiledOf(architecture), []);
  return runCanMoveMetric(run!, architecture.expectations[0]!);
}

describe('a run', () => {
  test.each([
    ['shares no component', shop('hourly -> batch'), 'p999(search) < 1s'],
    ['shares no component, for a load', shop('hourly -> batch'), 'queue_length(db) < 5'],
    ['fills only the consumers behind its queue', DASHBOARDS, 'availability(sqllab) > 99.9%'],
    // 3 × 10 ms in an hour touch 0.001 % of the requests.
    ['takes a database for a moment', shop('hourly -> db', 3), 'p99(search) < 1s'],
    ['takes 3 of 112 connections', functions(3), 'availability(learn) >= 99.5%'],
    ['is not behind the gateway', functions(3), 'errors(gateway) < 1%'],
  ])('cannot move the metric when it %s', async (_, text, expectation) => {
    expect(await canMove(text, expectation)).toBe(false);
  });

  test.each([
    ['sends the requests', shop('hourly -> batch'), 'p99(sums) < 1m'],
    ['sends the requests of the component', shop('hourly -> batch'), 'p99(batch) < 1m'],
    // 500 × 10 ms are a wait of 5 s.
    ['fills a database on the path', shop('hourly -> db'), 'p99(search) < 1s'],
    ['fills a database for which the threads on the path wait', shop('hourly -> db'), 'p99(page) < 1s'],
    ['takes a database for a moment, and no request may fail', shop('hourly -> db', 3), 'errors(search) <= 0%'],
    ['takes 150 of 112 connections', functions(150), 'availability(learn) >= 99.5%'],
    ['delays the messages of the queue', DASHBOARDS, 'delivery_p99(broker) < 30s'],
    ['fills a bounded queue', DASHBOARDS.replace('engine: redis', 'engine: redis  queue: 5'), 'errors(sqllab) < 1%'],
  ])('can move the metric when it %s', async (_, text, expectation) => {
    expect(await canMove(text, expectation)).toBe(true);
  });
});

test('flows that do not wait for hourly reports get verdicts, and the question about the hit ratio', { tags: 'release' }, async () => {
  const architecture = await design(`${DASHBOARDS}  expect p95(chart) < 8s  expect p99(sqllab) < 2s`);
  const judged = verdicts(architecture, { explains: false, seed: 1 });
  expect(judged.confirmation?.duration).toBeLessThan(3 * 3600);
  const [chart, sqllab] = withSimulatedRemarks(architecture, judged, { seed: 1 }).expectations;
  expect([chart?.passed, sqllab?.passed]).toEqual([true, true]);
  const [condition] = chart?.conditions ?? [];
  expect(condition?.question).toBe('What share of the reads does results answer?');
  // 9/s × 2 s fill the 16 workers at a hit ratio of 1/9.
  expect(condition?.bound?.value).toBeGreaterThan(1 / 9);
  expect(condition?.bound?.value).toBeLessThan(condition?.bound?.assumed ?? 0);
});

test('three hourly writes leave the verdicts about a gateway decided', async () => {
  const text = `${functions(3)}  expect errors(gateway) < 1%  expect p95(gateway) < 2s  expect availability(learn) >= 99.5%`;
  const { expectations, confirmation } = verdicts(await design(text), { explains: false, seed: 1, simulate: 'all' });
  expect(confirmation?.duration).toBeLessThan(3 * 3600);
  expect(expectations).toMatchObject(Array.from({ length: 3 }, () => ({ passed: true, engine: 'simulator' })));
});

test('the advice of a short run names only the schedule that reaches the flow', async () => {
  const text = `schedule daily { every: 1d  count: 10 }  app_server other  flow apart { daily -> other }
    ${shop('hourly -> db', 3000)}  expect mean(search) < 100ms`;
  const [verdict] = (await simulated(text, { duration: 60, replications: 2 })).expectations;
  expect(verdict).toMatchObject({ passed: null, reason: expect.stringContaining('run hourly') as string });
  expect(verdict?.reason).not.toContain('daily');
});

test('the fixes of a flow leave a schedule alone with which it shares nothing', async () => {
  const text = `users u { rate: 40/s }  app_server web { cores: 1  time: 20ms }  flow page { u -> web }
    schedule hourly { every: 1h  count: 500 }  app_server batch { cores: 1  time: 50ms }  flow sums { hourly -> batch }
    expect p99(page) < 200ms`;
  const { problems } = await suggest({ uri: 'file:///main.arch', text }, { read: () => null, list: () => [] }, {});
  const fixes = problems.flatMap((each) => each.fixes);
  expect(fixes[0]).toMatchObject({ effect: 'cures' });
  expect(fixes.map(({ title }) => title).join()).not.toMatch(/hourly|batch/);
});
