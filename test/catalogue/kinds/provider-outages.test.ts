import { expect, test } from 'vitest';
import { figure, simulated, solved, value } from './design.js';

const withProviders = (flow: string, more = ''): string => `
  users u { rate: 50/s }
  app_server web { time: 1ms }
  app_server api { time: 1ms }
  external_service x { time: 10ms  availability: 90% }
  external_service y { time: 10ms  availability: 80% }
  flow f { ${flow} } ${more}`;

const RETRIES = '{ retries: 2, backoff: 100ms }';

test('retries of the client do not lift a flow above its provider', async () => {
  const text = `
    users buyers { rate: 20/s }
    app_server api { replicas: 2 }
    external_service psp { time: 100ms  availability: 99%  rate_limit: 1000/s  price: $0.001 per request }
    flow pay { buyers -> api ${RETRIES}  api -> psp { timeout: 5s } }
    expect availability(pay) >= 99.9%`;
  for (const results of [await solved(text), await simulated(text, { duration: 1000 })]) {
    expect(Math.abs(value(results, 'flows.pay.availability') - 0.99)).toBeLessThan(0.001);
    expect(results.expectations[0]?.passed).toBe(false);
  }
});

test.each([
  ['retries two levels up', `u -> web ${RETRIES}  web -> api -> x`, 0.1],
  ['retries at each level', `u -> api ${RETRIES}  api -> x ${RETRIES}`, 0.1],
  ['a hedged call', 'u -> api { hedge_after: 50ms }  api -> x', 0.1],
  ['two calls', 'u -> api  api -> x  api -> x', 0.1],
  ['parallel calls', 'u -> api  parallel { api -> x  api -> x }', 0.1],
  ['a fallback to the same provider', 'u -> api  api -> x on failure -> x', 0.1],
  ['two providers', `u -> api ${RETRIES}  api -> x  api -> y`, 1 - 0.9 * 0.8],
  ['a second provider on failure', `u -> api ${RETRIES}  api -> x on failure -> y`, 0.1 * 0.2],
])('a request meets one state of each provider: %s', async (_, flow, errors) => {
  const theory = figure(await solved(withProviders(flow)), 'flows.f.errors');
  expect(theory.value).toBeCloseTo(errors, 9);
  expect(theory.doubt).toBeUndefined();
  const run = await simulated(withProviders(flow), { replications: 2, duration: 1000 });
  expect(Math.abs(value(run, 'flows.f.errors') - errors)).toBeLessThan(4 * Math.sqrt(errors / 90_000));
});

test('the confidence interval covers the availability', { tags: 'release' }, async () => {
  let covered = 0;
  for (let seed = 1; seed <= 40; seed++) {
    const { ci } = figure(await simulated(withProviders(`u -> api ${RETRIES}  api -> x`), { seed, duration: 30 }), 'flows.f.availability');
    if (ci && ci[0] < 0.9 && 0.9 < ci[1]) covered++;
  }
  expect(covered).toBeGreaterThanOrEqual(35);
});

test('retries over more providers than the solver combines get a doubt', async () => {
  const names = Array.from({ length: 12 }, (_, index) => `p${index}`);
  const text = withProviders(
    `u -> api ${RETRIES}  ${names.map((name) => `api -> ${name}`).join('  ')}`,
    names.map((name) => `external_service ${name} { time: 10ms  availability: 99% }`).join('\n'),
  );
  expect(figure(await solved(text), 'flows.f.errors').doubt?.cause).toBe('repeated_outage');
  expect(value(await simulated(text, { duration: 200 }), 'flows.f.availability')).toBeCloseTo(0.99 ** 12, 2);
});

test.each([
  ['x', null],
  ['web', true],
])('no dead letters of a consumer that calls %s: %s', async (callee, passed) => {
  const text = withProviders(
    `u -> api  api ~> q: publish  q ~> w  w -> ${callee}`,
    'message_queue q { dead_letter: dead  max_receives: 9 }  message_queue dead  worker w { time: 1ms }  expect dead_letters(q) < 1',
  );
  expect((await simulated(text, { duration: 60 })).expectations[0]?.passed).toBe(passed);
});
