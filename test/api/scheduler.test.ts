import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { Runtime } from '../../src/api/runtime.js';
import { Scheduler } from '../../src/api/scheduler.js';
import { Budget, OVER_BUDGET, type Task } from '../../src/base/budget.js';
import { design } from '../catalogue/kinds/design.js';
import { counting, withStore } from '../support/store.js';

/** Its value is its share. Tasks take different numbers of turns, so they do not end in their order. */
function task(name: string, least: number, cost: number): Task<number> {
  const run = async (share: Budget): Promise<number> => {
    for (let turn = 0; turn <= cost % 7; turn++) await setImmediate();
    share.spend(Math.min(cost, share.left));
    return share.events;
  };
  return { name, least, run, needs: (events) => (events < cost ? cost : null) };
}

test.each([1, 8])('%i threads: the cheapest tasks come first, and the next round gets what they leave', async (threads) => {
  const budget = new Budget(100, threads);
  const shares = await budget.share([task('huge', 101, 101), task('late', 70, 70), task('a', 30, 6), task('b', 10, 8)]);
  expect(shares).toEqual([null, 86, 60, 40]);
  expect(budget).toMatchObject({ spent: 84, leftOut: ['huge'] });
});

test('an open task runs again only with a share that can finish it', async () => {
  const budget = new Budget(100);
  expect(await budget.share([task('a', 0, 1), task('b', 0, 1), task('c', 0, 40), task('d', 0, 60)])).toEqual([25, 25, 48, 25]);
  expect(budget.leftOut).toEqual(['d']);
});

async function scheduled(runtime: Runtime) {
  const architecture = await design('users u { rate: 100/s }  app_server api { time: 1ms }  flow f { u -> api }');
  const scheduler = new Scheduler(runtime, architecture, 100_000);
  const jobs = [10, 1e5].map((duration) => ({
    name: `${duration}s`,
    job: { architecture, settings: { scenario: null, seed: 1, duration, replications: 1 } },
  }));
  const results = await scheduler.all('simulating', jobs);
  return { results, spent: scheduler.budget.spent, leftOut: scheduler.budget.leftOut };
}

test('a job that cannot finish is not started, and a stored one costs as much as a fresh one', async () => {
  const [cold, warm] = await withStore(async () => [await counting(() => scheduled({})), await counting(() => scheduled({}))] as const);
  expect(cold.result.results.map((each) => each?.error)).toEqual([undefined, OVER_BUDGET]);
  expect(cold.result).toMatchObject({ spent: cold.events, leftOut: ['100000s'] });
  expect(cold.events).toBeLessThan(20_000);
  expect(warm).toMatchObject({ result: cold.result, events: 0 });
});

test('the host sets the budget, and can cancel', async () => {
  expect(await scheduled({ budget: 10 })).toMatchObject({ spent: 0, leftOut: ['10s', '100000s'] });
  await expect(scheduled({ pause: () => Promise.reject(new Error('cancelled')) })).rejects.toThrow('cancelled');
});
