import { expect, test } from 'vitest';
import { compileDesign } from '../../../src/analysis/compile/compile.js';
import { exactEstimate } from '../../../src/catalogue/contracts/metrics/estimate.js';
import { metricValue } from '../../../src/catalogue/contracts/metrics/units.js';
import { nanProblemOf } from '../../../src/queueing/solver/not-computed.js';
import { solveSteadyState } from '../../../src/queueing/solver/rates/timeouts.js';
import { finiteQueue } from '../../../src/queueing/solver/stations/erlang.js';
import { design, simulated, solved, value } from '../../catalogue/kinds/design.js';
import { sampled } from '../../support/sample.js';

const server = (rate: number, properties: string): string =>
  `users u { rate: ${rate}/s }  app_server a { time: 10ms  ${properties} }  flow f { u -> a }`;

test('a search engine at 250 % of its capacity fails its expectations', async () => {
  const results = await solved(`
    users u { rate: 6000/s }
    app_server api { replicas: 8  concurrency: 8 }
    search_engine products { concurrency: 8  nodes: 3  replicas: 2  time: 10ms }
    flow find { u -> api -> products: query }
    expect errors(find) < 1%
    expect availability(find) >= 99.9%`);
  expect(value(results, 'flows.find.errors')).toBeCloseTo(0.6, 3);
  expect(results.expectations.map(({ passed }) => passed)).toEqual([false, false]);
});

test.each([0.3, 0.999, 1 - 1e-8, 1, 1 + 1e-8, 1.1, 2.5, 100])('M/M/c/K at a utilisation of %d is the sum over its states', (ratio) => {
  const servers = 4;
  for (const places of [1, 7, 1000, 10_000]) {
    const logs = [0];
    for (let inside = 1; inside <= servers + places; inside++)
      logs.push(logs.at(-1)! + Math.log((ratio * servers) / Math.min(inside, servers)));
    const largest = Math.max(...logs);
    const weights = logs.map((log) => Math.exp(log - largest));
    const total = weights.reduce((sum, weight) => sum + weight);
    const queued = weights.reduce((sum, weight, inside) => sum + weight * Math.max(0, inside - servers), 0) / total;
    const { loss, meanWait } = finiteQueue(ratio * servers, 1, servers, places);
    expect(loss).toBeCloseTo(weights.at(-1)! / total, 9);
    expect((meanWait * ratio * servers * (1 - loss)) / queued).toBeCloseTo(1, 6);
  }
});

test.each(
  sampled(
    'percentiles of full queues',
    [
      [100, 30],
      [110, 100],
      [250, 1000],
    ],
    1,
  ),
)('the percentiles at %d %% load with %d places are the simulated ones', async (rate, places) => {
  const text = server(rate, `concurrency: 1  queue: ${places}`);
  const [theory, run] = [await solved(text), await simulated(text, { replications: 2, duration: 5000 })];
  for (const name of ['p50', 'p95', 'p99'])
    expect(Math.abs(value(theory, `flows.f.${name}`) / value(run, `flows.f.${name}`) - 1), name).toBeLessThan(0.02);
});

test.each(['least_connections', 'round_robin'])('long queues behind %s reject the excess', async (algorithm) => {
  const results = await solved(`
    users u { rate: 200k/s }
    load_balancer b { algorithm: ${algorithm}  time: 0ms }
    app_server a { replicas: 500  concurrency: 1  time: 10ms  queue: 1000 }
    flow f { u -> b -> a }`);
  expect(value(results, 'flows.f.errors')).toBeCloseTo(0.75, 3);
  expect(value(results, 'components.a.p50')).toBeCloseTo(10, 0);
});

test('bursts that overload a very long queue are rejected', async () => {
  const results = await solved(`
    users u { rate: 100/s }
    app_server s { time: 0ms }
    app_server a { concurrency: 1  time: 10ms  queue: 500000 }
    flow f { u -> s  parallel { s -> a  s -> a } }`);
  expect(value(results, 'components.a.rejected')).toBeCloseTo(0.5, 2);
});

test('contention among thousands of idle servers is that of the few busy ones', async () => {
  // The time t = 10 ms × (1 + 1 % × others), with 100/s × t others.
  expect(value(await solved(server(100, 'concurrency: 2000  contention: 1%')), 'flows.f.mean')).toBeCloseTo(0.01 / 0.99, 6);
});

test('a limited queue whose services have no finite mean answers nothing in the long run', async () => {
  const text = server(1, 'queue: 100').replace('10ms', 'pareto(min: 1ms, shape: 0.9)');
  expect(value(await solved(text), 'flows.f.errors')).toBe(1);
});

test('a NaN is no value', async () => {
  const { state } = solveSteadyState(compileDesign(await design(server(1, ''))).network, { load: [], disruptions: [] });
  expect(nanProblemOf(state)).toBeNull();
  expect(nanProblemOf({ ...state, stations: state.stations.map((each) => ({ ...each, loss: NaN })) })).toContain(
    'of a is outside the range',
  );
  expect(metricValue(exactEstimate(NaN, 'a formula'), 's').value).toBeNull();
});
