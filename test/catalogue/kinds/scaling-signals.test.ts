import { describe, expect, test } from 'vitest';
import { figure, findings, simulated, solved, value } from './design.js';

const CALLEE = 'app_server t { time: constant(190ms)  concurrency: 1000 }';

describe('autoscaling on requests', () => {
  const design = (signals: string): string => `users u { rate: 90/s } ${CALLEE} flow f { u -> s -> t }
    app_server s { workers: 4  time: 10ms  scaling: { max: 40, delay: 10s, ${signals} } }
    scenario start { duration: 10m  at 1s: slow s by 1x }`;

  test('counts the requests that wait for a worker', async () => {
    // One replica carries 20/s, and 90/s at 12/s for each need eight.
    expect(value(await solved(design('requests: 12/s')), 'components.s.instances')).toBe(8);
    const run = await simulated(design('requests: 12/s'), { scenario: 'start', replications: 2 });
    expect(value(run, 'components.s.instances') / 8).toBeCloseTo(1, 1);
    expect(value(run, 'components.s.scaling_lag')).toBe(25);
  });

  test('follows the utilisation too only with a written `target`', async () => {
    const instances = async (signals: string) =>
      value(
        await solved(`users u { rate: 100/s } app_server s { time: 30ms  scaling: { max: 40, ${signals} } } u -> s`),
        'components.s.instances',
      );
    expect([
      await instances('requests: 25/s'),
      await instances('requests: 25/s, target: 60%'),
      await instances('requests: 10/s, target: 60%'),
    ]).toEqual([4, 5, 10]);
  });
});

describe('autoscaling on the lag', () => {
  const design = (signals: string, queue = 'engine: sqs'): string => `users u { rate: 48/s } message_queue q { ${queue} } ${CALLEE}
    worker w { time: 10ms  scaling: { max: 40, delay: 10s ${signals} } } flow f { u -> q\nq ~> w -> t }`;
  const RUN = { duration: 3600, warmup: 600, replications: 1 };

  test('keeps up where the CPU utilisation does not', async () => {
    const codes = async (signals: string) => (await findings(design(signals))).map(({ code }) => code);
    expect(await codes('')).toEqual(expect.arrayContaining(['queue/lag-grows', 'app/scaling-never-starts']));
    expect((await codes(', lag: 500')).filter((code) => /lag|scaling/.test(code))).toEqual([]);
    // 48/s × 200 ms keep 9.6 consumers busy. The lag stays near that for which the autoscaler runs ten.
    const run = await simulated(design(', lag: 500'), RUN);
    expect(value(run, 'components.w.throughput') / 48).toBeCloseTo(1, 1);
    expect(Math.abs(value(run, 'components.w.instances') - 10)).toBeLessThan(1);
    expect(Math.abs(value(run, 'components.q.lag') / 4800 - 1)).toBeLessThan(0.25);
  });

  test('the solver has the fewest replicas that keep up, and a doubt', async () => {
    expect(figure(await solved(design(', lag: 500')), 'components.w.instances')).toMatchObject({
      value: 10,
      doubt: { cause: 'lag_scaling' },
    });
    // Ten or eleven consumers leave one of them with two of the twelve partitions.
    expect(value(await solved(design(', lag: 500', 'partitions: 12')), 'components.w.instances')).toBe(12);
  });
});
