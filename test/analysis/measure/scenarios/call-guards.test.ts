import { describe, expect, test } from 'vitest';
import { figure, findings, solved, value } from '../../../catalogue/kinds/design.js';
import { expectNear, run } from './run.js';
import { sampled } from '../../../support/sample.js';

describe('`concurrency_limit`', () => {
  test.each(['app_server b { concurrency: 100  time: 100ms }', 'function b { time: 100ms  cold_start: 0ms }'])(
    "rejects by Erlang's loss formula before %s",
    async (callee) => {
      const text = `users u { rate: 20/s }  app_server a { replicas: 2  time: 0ms }  ${callee}
        flow f { u -> a -> b { concurrency_limit: 2 } }`;
      // Each replica has half of the load: B(2, 1) = 1 / 5.
      expectNear(await solved(text), 'flows.f.rejected', 1 / 5, 0.003);
      expectNear(await run(text, 1000), 'flows.f.rejected', 1 / 5, 0.01);
    },
  );

  const shop = (way: string, options: string): string => `users u { rate: 100/s }  load_balancer lb
    app_server web { replicas: 3  workers: 8  time: 20ms }  app_server avatars  app_server plain
    flow checkout { share: 95%  u -> ${way} { timeout: 5s } }
    flow profile { share: 5%  u -> ${way} -> avatars ${options} }`;

  test.each(sampled('call guards', ['web', 'lb -> web'], 1))('leaves workers of %s to other flows while its callee hangs', async (way) => {
    // 5 calls a second hold all 24 workers after 4.8 s.
    expectNear(await run(shop(way, ''), 100, 'at 10s: pause avatars'), 'flows.checkout.availability', 0.15, 0.03);
    const limited = await run(shop(way, '{ concurrency_limit: 2 } on failure -> plain'), 100, 'at 10s: pause avatars');
    expect(value(limited, 'flows.checkout.availability')).toBe(1);
    expectNear(limited, 'flows.profile.errors', 6 / 500, 0.003);
  });
});

const calling = (options: string): string =>
  `users u { rate: 60/s }  app_server a { time: 0ms }  app_server b { time: constant(10ms) }  flow f { u -> a -> b { ${options} } }`;

test('`circuit_breaker` opens when half of its window has failed, and refuses calls for `open_for`', async () => {
  const results = await run(calling('circuit_breaker: { open_for: 30s }'), 100, 'at 20s: fail b for 20s');
  expectNear(results, 'flows.f.unavailable', 0.05, 0.01);
  expectNear(results, 'flows.f.refused', 0.3, 0.015);
});

describe('`retry_budget`', () => {
  test('limits the retries to its share of the calls', async () => {
    // Each of 1.2 tries succeeds with 50 %.
    expectNear(await run(calling('retries: 5, retry_budget: 20%'), 200, 'at 0s: fail 50% of b'), 'flows.f.availability', 0.6, 0.015);
  });

  test.each([
    ['', true],
    [', retry_budget: 10%', false],
  ])('decides whether a storm of `retries: 2%s` lasts, in a run and in the rules', async (budget, lasts) => {
    const text = calling(`timeout: 1s, retries: 2${budget}`);
    expect(figure(await run(text, 100, 'at 10s: pause b for 10s'), 'flows.f.recovery_time').value === null).toBe(lasts);
    expect((await findings(text)).some(({ code }) => code.includes('retry-storm'))).toBe(lasts);
  });
});

test.each(['retry_budget: 10%', 'concurrency_limit: 2'])('`%s` is named where it has no effect', async (option) => {
  const found = await findings(`users u { rate: 1/s }  app_server a  flow f { u -> a { ${option} } }`);
  expect(found.map(({ message }) => message).join()).toContain('of u -> a has no effect');
});
