import { describe, expect, test } from 'vitest';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import { design, findings, solved } from '../../../catalogue/kinds/design.js';
import { expectNear, expectSameKernels, run } from './run.js';
import { sampled } from '../../../support/sample.js';

const shared = (own: string, many: number, one: number, way = 'api'): string => `users many { rate: ${many}/s  clients: 3 }
  users one { rate: ${one}/s  clients: 1 }  load_balancer lb  app_server api { time: 10ms  ${own} }  app_server b { time: 0ms }
  flow usual { priority: high  many -> ${way} -> b }  flow flood { one -> ${way} -> b }`;

// Cobham: 8 ms / (1 − 0.4), and that / (1 − 0.8).
const WAITS = { usual: 0.008 / 0.6, flood: 0.008 / 0.6 / 0.2 };

test("the solver has Cobham's waits", async () => {
  const results = await solved(shared('scheduling: priority', 40, 40));
  for (const [flow, wait] of Object.entries(WAITS)) expectNear(results, `flows.${flow}.mean`, 0.01 + wait, 1e-4);
});

describe.each(['concurrency: 1', 'workers: 1'])('a server with `%s`', (own) => {
  test("has Cobham's waits", async () => {
    const results = await run(shared(`${own}  scheduling: priority`, 40, 40), 2000);
    for (const [flow, wait] of Object.entries(WAITS)) expectNear(results, `flows.${flow}.mean`, 0.01 + wait, 0.1 * wait);
  });

  // Max-min fairness gives three of four clients 75/s, or all that they ask for.
  test.each(
    sampled(
      'scheduling',
      [
        ['fifo', 50, 20],
        ['fair', 50, 50],
        ['fair', 90, 75],
        ['priority', 90, 90],
      ],
      2,
    ),
  )('serves with `%s` of %d/s beside a flood %d/s', async (order, rate, served) => {
    expectNear(await run(shared(`${own}  scheduling: ${order}`, rate, 200), 100), 'flows.usual.throughput', served, 2);
    expectNear(
      await run(shared(`${own}  replicas: 2  scheduling: ${order}`, 2 * rate, 400, 'lb -> api'), 50),
      'flows.usual.throughput',
      2 * served,
      4,
    );
  });

  test.each(sampled(`orders with ${own}`, ['fair', 'priority'], 1))(
    'keeps the objective of one flow in an overload with `%s`',
    { tags: 'release' },
    async (order) => {
      const text = `${shared(`${own}  scheduling: ${order}`, 20, 100)}\nexpect p99(usual) < 500ms\nexpect p99(flood) < 500ms`;
      expect(verdictsOf(await design(text), { simulate: 'all' }).expectations.map(({ passed }) => passed)).toEqual([true, false]);
      expect((await solved(text)).expectations[0].passed).toBeNull();
    },
  );

  test('is the same in both kernels while its processes crash', () =>
    expectSameKernels(shared(`${own}  replicas: 2  scheduling: fair  startup: 1s  memory: 99MB  memory_per_request: 1MB`, 50, 200)));
});

test('`scheduling` is named where it has no effect', async () => {
  const found = await findings(shared('scheduling: fair  queue_timeout: 1s', 1, 1));
  expect(found.map(({ message }) => message).join()).toContain('`scheduling` of api has no effect');
});
