import { describe, expect, test } from 'vitest';
import { figure, solved } from '../../catalogue/kinds/design.js';

describe('bounds of values that ignore a feature', () => {
  test('the highest utilisation counts every retry', async () => {
    const design = (options: string): string => `users u { rate: 100/s } users v { rate: 100/s } load_balancer l { shed: 50% }
      app_server s { time: 30ms  concurrency: 4 } app_server later { time: 1ms } flow f { u -> l -> s\ns -> later ${options} } flow g { v -> s }`;
    const highest = async (options: string): Promise<number | undefined> =>
      figure(await solved(design(options)), 'components.later.utilisation').bounds?.high;
    expect(await highest('')).toBeCloseTo(0.1, 9);
    expect(await highest('{ timeout: 1s, retries: 2 }')).toBeCloseTo(0.3, 9);
  });

  test('the highest utilisation counts the retries of a load balancer', async () => {
    const results = await solved(`users u { rate: 10/s } load_balancer l { retry: { times: 2, errors: [timeout] } }
      app_server s { replicas: 4  concurrency: 1  time: 100ms } flow f { u -> l\nl -> s { timeout: 50ms } } expect utilisation(s) < 40%`);
    expect(figure(results, 'components.s.utilisation').bounds?.high).toBeCloseTo(0.75, 9);
    expect(results.expectations[0]?.passed).toBeNull();
  });

  test.each(['engine: sqs  visibility_timeout: 2s', 'engine: kafka  partitions: 10  max_poll_interval: 2s'])(
    'consumers that get messages again have no highest utilisation: %s',
    async (queue) => {
      const results = await solved(`users u { rate: 2/s } message_queue q { ${queue} } worker w { replicas: 10  time: constant(3s) }
        flow f { u -> q: publish\nq ~> w } expect utilisation(w) < 80%`);
      expect(results.expectations[0]).toMatchObject({ passed: null, needsSimulation: true });
    },
  );

  test('errors have no bound when health checks can remove busy replicas', async () => {
    const results = await solved(`users u { count: 200  think: 1s } load_balancer l { health_check: { interval: 1s, timeout: 1s } }
      app_server s { replicas: 2  concurrency: 1  time: 100ms } flow f { u -> l -> s } expect errors(f) < 1%`);
    expect(results.expectations[0]).toMatchObject({ passed: null, needsSimulation: true });
  });

  test('users who wait for answers meet no errors without a timeout or a limit', async () => {
    const design = (load: string): string => `users u { ${load} } app_server s { time: 1ms  concurrency: 10  threads: 10 }
      app_server far { time: constant(99ms)  concurrency: 100 } flow f { u -> s\ns -> far } expect errors(f) < 1%`;
    expect((await solved(design('rate: 99.9/s'))).expectations[0]?.passed).toBeNull();
    expect((await solved(design('count: 300  think: 1s'))).expectations[0]?.passed).toBe(true);
  });

  test('threads that wait for their own server can block each other for ever', async () => {
    const results = await solved(`users u { count: 100  think: 1s } app_server s { time: 1ms  concurrency: 10  threads: 10 }
      app_server far { time: 99ms  concurrency: 100 } flow f { u -> s\ns -> far\nfar -> s } expect errors(f) < 1%`);
    expect(results.expectations[0]).toMatchObject({ passed: null, reason: expect.stringContaining('for ever') as string });
  });

  test('other values have none', async () => {
    const results = await solved('users u { rate: 50/s } app_server s { time: 10ms } flow f { u -> s }');
    expect(figure(results, 'flows.f.mean').bounds).toBeUndefined();
    expect(figure(results, 'components.s.utilisation').bounds).toBeUndefined();
  });
});
