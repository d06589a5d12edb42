import { expect, test } from 'vitest';
import { simulated, solved, value } from '../../catalogue/kinds/design.js';
import { workspace } from '../../hosts/cli/run.js';
import { optimized } from './designs.js';
import { withoutThreads } from './threads.js';

/** The spike needs 3.2 replicas. */
const SPIKE = `users u { rate: 8/s  shape: spike(to: 4x, at: 1m, lasts: 1m) }
app_server shop { time: 100ms  scaling: { min: 2, max: 12 } }
flow f { u -> shop }
expect p99(f) < 4s
`;

test('a spike that comes before autoscaling gets a higher minimum', async () => {
  const { answer, text } = await optimized(SPIKE, { headroom: 1 });
  expect([answer.verdict, text]).toEqual(['repaired', SPIKE.replace('min: 2', 'min: 4')]);
  expect((await simulated(text, { seed: 2 })).expectations[0]?.passed).toBe(true);
});

test('workers that are full with headroom get more replicas', async () => {
  // 6/s hold a worker for 4.2 s each: 25.2 workers, and three replicas have 24.
  const { answer, text } = await optimized(
    `users u { rate: 4/s }
load_balancer entry { engine: alb }
app_server chat { replicas: 3  workers: 8  time: 30ms }
external_service llm { time: lognormal(median: 3.6s, p99: 12s)  availability: 100%  rate_limit: 1000/min  price: $0.004 per request }
flow ask { u -> entry -> chat -> llm }
expect p95(ask) < 14s
`,
    {},
    1200,
    true,
  );
  expect(text).toContain('replicas: 4');
  expect(answer.obstacles.filter(({ isRemoved }) => !isRemoved)).toEqual([]);
});

test('a design that lacks its headroom exits with 2', async () => {
  const text = 'users u { rate: 21/s }\napp_server api { time: 100ms  replicas: 3 }\nu -> api\n';
  const budget = Math.ceil(value(await solved(text), 'whole.cost'));
  const { spandrel } = workspace({ 'a.arch': `${text}expect cost() <= $${budget}/mo\n` });
  expect(await withoutThreads(() => spandrel('optimize a.arch'))).toMatchObject({
    exit: 2,
    out: expect.stringContaining('is not reached'),
  });
});
