import { expect, test } from 'vitest';
import { exportDesign } from '../../../src/api/export.js';
import { Random } from '../../accuracy/interpreter/random.js';
import { design, figure, findings, repaired, simulated, solved, value } from './design.js';
import { sampled } from '../../support/sample.js';

const shop = (stock = '', limit = 'p99(buy) < 250ms', callers = 2) => `users shoppers { rate: 60/s }  load_balancer entry { time: 1us }
  app_server shop { replicas: ${callers}  time: 1us }
  app_server stock { replicas: 4  time: 40ms  ${stock} }
  flow buy { shoppers -> entry -> shop -> stock { timeout: 5s } }
  expect ${limit}`;
const warning = async (text: string) => (await findings(text)).find(({ code }) => code === 'expectation/shared-queue');

/** The mean time at four replicas, by the recursion of Lindley. Each caller takes them in turn. */
function meanInTurn(callers: number): number {
  const random = new Random(7);
  const turns = new Array(callers).fill(0);
  const free = [0, 0, 0, 0];
  const requests = 2_000_000;
  let [now, sum] = [0, 0];
  for (let request = 0; request < requests; request++) {
    now -= Math.log(1 - random.uniform()) / 60;
    const replica = turns[Math.floor(random.uniform() * callers)]++ % 4;
    free[replica] = Math.max(now, free[replica]!) - 0.04 * Math.log(1 - random.uniform());
    sum += free[replica] - now;
  }
  return sum / requests;
}

test('random routing gives each replica an M/M/1 queue', async () => {
  expect(value(await solved(shop('routing: random')), 'components.stock.p99')).toBeCloseTo((0.04 / 0.4) * Math.log(100), 2);
});

test.each(sampled('callers with a round robin', [1, 3, 20], 1))('each of %d calling replicas has its own round robin', async (callers) => {
  const [text, right] = [shop('routing: round_robin', undefined, callers), meanInTurn(callers)];
  expect(Math.abs(value(await solved(text), 'components.stock.mean') / right - 1)).toBeLessThan(0.1);
  const { value: mean, ci } = figure(await simulated(text, { duration: 600, replications: 8 }), 'components.stock.mean');
  expect(Math.abs(mean! - right)).toBeLessThan(ci![1] - ci![0]);
});

test('a routing avoids a lost replica, and keeps sending to a slow one', async () => {
  const run = (stock: string, fault: string) =>
    simulated(`${shop(stock)}  scenario s { at 10s: ${fault} }`, { scenario: 's', duration: 200, replications: 2 });
  expect(value(await run('routing: random', 'fail stock.replica(1)'), 'flows.buy.errors')).toBeLessThan(0.002);
  expect(value(await run('routing: random', 'slow stock.replica(1) by 5x'), 'flows.buy.errors')).toBeCloseTo(0.25 * 0.94, 1);
});

test('a warning names the verdict that the shared queue turns', async () => {
  expect((await warning(shop()))?.message).toContain('holds, but fails (460ms) if shop picks a replica of stock at random');
  expect(await warning(shop('', 'p99(buy) < 500ms'))).toBeUndefined();
  expect(await warning(shop('routing: shared_queue'))).toBeUndefined();
});

test('its fix divides the places of the shared queue', async () => {
  const text = shop('queue: 20', 'errors(buy) < 0.1%');
  const fixed = await repaired(text, (all) => all.find(({ code }) => code === 'expectation/shared-queue')?.fixes[0]);
  // M/M/1/6 at 60 %.
  expect(value(await solved(fixed), 'flows.buy.errors')).toBeCloseTo((0.4 * 0.6 ** 6) / (1 - 0.6 ** 7), 3);
});

test('a routing behind a load balancer has no effect, and says so', async () => {
  const found = await findings(shop().replace('replicas: 2', 'replicas: 2  routing: random'));
  expect(found.filter(({ message }) => message.includes('`routing`'))).toHaveLength(1);
});

test.each([
  ['kubernetes', /fails as deployed \(46\dms.*routing: random/],
  ['terraform', /fails as deployed \(3\d\dms.*routing: round_robin/],
] as const)('the export for %s is judged with its own routing', async (target, message) => {
  const { consequences } = await exportDesign({ architecture: await design(shop()) }, { target, previous: null });
  expect(consequences!.find(({ about }) => about === 'verdict')?.message).toMatch(message);
});

test('Compose gives a written routing to its proxy', async () => {
  const { files } = await exportDesign({ architecture: await design(shop('routing: random')) }, { target: 'compose', previous: null });
  expect(files.map(({ text }) => text).join()).toContain('balance random(1)');
});
