import { describe, expect, test } from 'vitest';
import { figure, simulated, solved, value } from '../../catalogue/kinds/design.js';
import { agrees } from './agrees.js';

const CALLER = 'app_server api { time: 0ms  concurrency: 1000 }';

describe('storms', () => {
  test('a call that is always hedged doubles its load and starts no storm', async () => {
    const results = await solved(`users u { rate: 400/s } ${CALLER} app_server s { time: constant(20ms)  concurrency: 20 }
      flow f { u -> api  api -> s { hedge_after: 5ms } } expect errors(f) < 1%`);
    expect(value(results, 'components.s.utilisation')).toBeCloseTo(0.8, 2);
    expect(results.notes.join()).not.toContain('peaks overload');
    expect(figure(results, 'flows.f.errors').ignores).toBeUndefined();
  });

  test('a storm among waiting users leaves the load of the later components unknown', async () => {
    const results = await solved(`users u { count: 1300  think: 1s } ${CALLER} app_server s { time: 1ms } app_server later { time: 0.1ms }
      flow f { u -> api  api -> s { hedge_after: 250ms }  api -> later } expect utilisation(later) < 8%`);
    expect(results.expectations[0]).toMatchObject({ passed: null, reason: expect.stringContaining('recurring storms') as string });
  });

  test('a load shedder that the solver ignores leaves the load behind an overload unknown', async () => {
    const results = await solved(`users u { rate: 100/s } users v { rate: 100/s } load_balancer l { shed: 50% }
      app_server s { time: 30ms  concurrency: 4 } app_server later { time: 1ms }
      flow f { u -> l -> s -> later } flow g { v -> s } expect utilisation(later) < 9%  expect utilisation(later) < 50%`);
    expect(results.expectations[0]).toMatchObject({ passed: null, reason: expect.stringContaining('load shedding of l') as string });
    // 100 requests a second take 1 ms each, when none is shed.
    expect(results.expectations[1]).toMatchObject({ passed: true, reason: 'at most 10% in any case' });
  });
});

describe('caches whose source cannot serve all lookups', () => {
  const design = (time: string): string => `users u { rate: 1000/s } ${CALLER} cache c { keys: 500  popularity: uniform  ttl: 1s }
    app_server d { time: ${time} } flow f { u -> api\napi -> c: read\n  on miss -> d } expect errors(f) < 1%`;

  test('slow loads that can keep the cache empty leave the verdict to a simulation', async () => {
    const [expectation] = (await solved(design('2.6ms'))).expectations;
    expect(expectation).toMatchObject({ passed: null, reason: expect.stringContaining('the values of c') as string });
  });

  test('loads that are too slow for any calm state fail in both engines', async () => {
    const text = design('2.7ms');
    expect((await solved(text)).expectations[0]?.passed).toBe(false);
    expect(value(await simulated(text, { duration: 200, replications: 2 }), 'flows.f.errors')).toBeGreaterThan(0.01);
  });

  test('a source with headroom keeps the verdict', async () => {
    expect((await solved(design('1.5ms'))).expectations[0]?.passed).toBe(true);
  });
});

describe('open flows beside waiting users', () => {
  const WAITING = 'users u { count: 10  think: 1s } app_server a { time: constant(10ms) } flow f { u -> a }';

  test('a flow that shares nothing with them stays exact', async () => {
    const results = await solved(`${WAITING} users v { rate: 80/s } app_server b { time: 10ms } flow g { v -> b }`);
    expect(figure(results, 'flows.g.mean')).toMatchObject({ accuracy: 'exact', value: expect.closeTo(0.05, 6) as number });
    expect(figure(results, 'components.b.queue_length').accuracy).toBe('exact');
  });

  test('an overload by repeated calls is found, and does not slow the others', async () => {
    const results = await solved(`${WAITING} users v { rate: 30/s } ${CALLER} app_server b { time: constant(3.7ms) }
      flow g { v -> api  repeat 10 { api -> b } } expect errors(g) < 1%`);
    expect(results.expectations[0]?.passed).toBe(false);
    expect(value(results, 'flows.f.throughput') / (10 / 1.01)).toBeCloseTo(1, 2);
  });
});

describe('pools', () => {
  test('long queues behind a function throttle it', async () => {
    const text = `users u { rate: 524/s } function s { time: 3ms  concurrency_limit: 22 } load_balancer l { algorithm: round_robin }
      app_server b { replicas: 6  time: hyperexponential(mean: 5ms, scv: 4) } app_server c { time: 6ms  concurrency: 50 }
      flow f { u -> s -> l -> b -> c } expect errors(f) < 1%`;
    expect((await solved(text)).expectations[0]?.passed).not.toBe(true);
    expect(value(await simulated(text, { duration: 100, replications: 2 }), 'flows.f.errors')).toBeGreaterThan(0.01);
  });

  test('a hedged call that is rejected holds its caller until the second call', async () => {
    const text = `users u { rate: 200/s } ${CALLER} app_server s { time: 10ms  queue: 0 } flow f { u -> api  api -> s { hedge_after: 200ms } }`;
    await agrees(text, 60, { 'flows.f.in_flight': 0.1 });
  });
});
