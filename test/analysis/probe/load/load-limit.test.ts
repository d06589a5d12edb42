import { describe, expect, test } from 'vitest';
import { designAtLoad } from '../../../../src/analysis/probe/load/at-load.js';
import { loadLimitOf, lowestSolvedFailingLoad, type LoadLimit } from '../../../../src/analysis/probe/load/load-limit.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import { loadChanges } from '../../../../src/api/what-if/changes.js';
import { contextOf } from '../../../../src/features/checks/context.js';
import { capacityConditions } from '../../../../src/features/optimize/search/capacity.js';
import { sliderLimit } from '../../../../src/features/what-if/load-limit.js';
import { design, findings, repaired, solved, value } from '../../../catalogue/kinds/design.js';
import { LIMITED } from '../../measure/capacity/designs.js';

const RUNNING = { aborted: false };

async function limitOf(text: string, simulates = false): Promise<LoadLimit> {
  return loadLimitOf(await design(text), { simulates });
}

test.each(LIMITED)('the load limit, the slider and the headroom agree on $type', async ({ type, text }) => {
  const architecture = await design(text(42));
  const limit = loadLimitOf(architecture, { simulates: false });
  expect(limit).toMatchObject({ isLowerBound: false, breach: { bottleneck: { component: 'it', type } } });
  // 200 servers without a queue reject 1% at 179.7 erlangs (Erlang B).
  const served = type === 'concurrency' || type === 'instances' ? 89.9 : 100;
  expect(Math.abs((limit.load! * 42) / served - 1)).toBeLessThan(0.02);
  expect(sliderLimit(architecture, RUNNING).load).toBe(served === 100 ? 2.5 : 2.2);
  const context = contextOf(architecture, solveArchitecture(architecture));
  const obstacles = (factor: number): unknown[] =>
    capacityConditions(context, factor, { type: 'headroom', words: '' }).flatMap(({ isMet, subject }) => (isMet ? [] : subject));
  expect([obstacles(2), obstacles(2.5)]).toEqual([[], ['it']]);
});

test.each([
  [7, '', 100],
  [7, 'expect utilisation(s) < 60%', 60],
  // 1 / (μ − λ) is 20 ms at 50/s.
  [7, 'expect mean(s) < 20ms', 50],
  [80, 'expect mean(s) < 20ms', 50],
  [7, 'expect mean(s) < 5ms', 100],
  [300, 'expect throughput(s) > 90/s', 100],
])('M/M/1 at %i/s with `%s` carries %i/s', async (rate, expectation, carried) => {
  const architecture = await design(`users u { rate: ${rate}/s }\napp_server s { time: 10ms }\nu -> s\n${expectation}`);
  const { load, failure } = loadLimitOf(architecture, { simulates: false });
  expect([load! <= carried / rate, carried / rate <= failure!.load, failure!.load / load! < 1.011]).toEqual([true, true, true]);
  expect((lowestSolvedFailingLoad(architecture, {}, 1.045) * rate) / carried).toBeCloseTo(1, 1);
});

test('a limit beyond the reach of the formulas is simulated, or else a lower bound', { tags: 'release' }, async () => {
  // 60 threads that are held for 0.48 s carry 125/s, which is 3.1 times the load.
  const text = `users u { rate: 40/s }  load_balancer entry { engine: alb  tls: terminate }
    app_server api { replicas: 3  concurrency: 2  threads: 20  time: 10ms }
    external_service psp { time: lognormal(median: 400ms, p99: 1.5s)  availability: 100%  rate_limit: 1k/s }
    flow f { u -> entry -> api -> psp }  expect p99(f) < 2.5s`;
  const quick = await limitOf(text);
  expect(quick.isLowerBound).toBe(true);
  expect(Math.abs(quick.failure!.load / 3.125 - 1)).toBeLessThan(0.011);
  expect(sliderLimit(await design(text), RUNNING).text).toMatch(/^The limit is at least 1\.\dx\. From 3\.5x, /);
  const full = await limitOf(text, true);
  expect(full).toMatchObject({ isLowerBound: false, breach: { bottleneck: { type: 'threads' } } });
  expect([full.load! > 2.7, full.load! < 3.13]).toEqual([true, true]);
});

describe('a spike before an autoscaler', () => {
  // Two replicas serve 160/s, and the spike has 200/s.
  const SPIKE = `users u { rate: 50/s  shape: spike(to: 4x, at: 20s, lasts: 1m) }
    app_server api { time: 25ms  concurrency: 2  scaling: { min: 2, max: 12, target: 60% } }  flow f { u -> api }`;

  test('sets the limit at which the ordinary verdict turns', async () => {
    const architecture = await design(`${SPIKE}  expect p99(f) < 500ms`);
    const { load, failure } = loadLimitOf(architecture, { simulates: true });
    expect([load! > 0.65, failure!.load < 0.95]).toEqual([true, true]);
    const verdictAt = (factor: number): unknown =>
      verdictsOf(designAtLoad(architecture, factor), { simulate: 'undecided' }).expectations[0]?.passed;
    expect([verdictAt(load!), verdictAt(failure!.load)]).toEqual([true, false]);
  });

  test('leaves a lower bound without an expectation', async () => {
    expect(await limitOf(SPIKE)).toMatchObject({ isLowerBound: true, load: expect.closeTo(0.8, 1) as number });
  });
});

test.each([0.3, 1.3, 3, 400])('%f times the load multiplies schedules and calculated rates, also in the text', async (factor) => {
  const text = `let orders = 5/s  users u { rate: orders * 2 }
    schedule tick { every: 1s  count: 40  jitter: 1s }  schedule once { every: 100ms }
    app_server api { time: 10us }  flow f { u -> api }  flow g { tick -> api }  flow h { once -> api }`;
  const architecture = await design(text);
  const edited = await repaired(text, () => ({ title: '', changes: loadChanges(factor, architecture) }));
  expect(edited).toContain(`(orders * 2) * ${factor}`);
  for (const results of [solveArchitecture(designAtLoad(architecture, factor)), await solved(edited)])
    expect(value(results, 'components.api.throughput') / factor).toBeCloseTo(60, 1);
});

test.each([
  ['a server that a rate limit protects', 'load_balancer b { rate_limit: 50/s }  app_server s { time: 10ms }  u -> b -> s', false],
  ['a server whose requests slow each other down', 'app_server s { time: 10ms  concurrency: 4  contention: 90% }  u -> s', true],
])('the rule and the metric agree on %s', async (_, rest, isOverloaded) => {
  const text = `users u { rate: 200/s }  ${rest}`;
  expect(value(await solved(text), 'components.s.saturation') >= 1).toBe(isOverloaded);
  expect((await findings(text)).some(({ code }) => code === 'load/overload')).toBe(isOverloaded);
});

test('a verdict that is open for lack of requests limits no load', async () => {
  // Eight workers of 850 ms carry 9.4/s. No run has the three million requests that would show the availability.
  const architecture =
    await design(`users u { rate: 2/s }  load_balancer lb  app_server api { replicas: 2  workers: 4  time: 800ms }  sql_database db { time: 50ms }
    flow f { u -> lb -> api { timeout: 60s } -> db: write }  expect availability(f) >= 99.9999%`);
  const stated = verdictsOf(architecture, { simulate: 'undecided', events: 200_000 });
  expect(stated.expectations).toMatchObject([{ passed: null, value: 1 }]);
  const { load, isLowerBound, unknown } = loadLimitOf(architecture, { stated, simulates: false });
  expect([load! > 4, load! < 4.75, isLowerBound, unknown]).toEqual([true, true, false, ['availability(f) >= 99.9999%']]);
});
