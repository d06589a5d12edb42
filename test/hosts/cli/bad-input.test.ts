import { describe, expect, test } from 'vitest';
import { networkOfArchitecture } from '../../../src/analysis/judge/solve.js';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import { solve } from '../../../src/queueing/solver/index.js';
import { design } from '../../catalogue/kinds/design.js';
import { network, plain, poisson, sequence, serve, station, exponential } from '../../queueing/network/build.js';
import { workspace } from './run.js';

const one = (rate: string, time: string): string => `users u { rate: ${rate} }\napp_server a { time: ${time} }\nflow f { u -> a }\n`;
const solved = async (text: string, options = ''): Promise<{ exit: number; said: string }> => {
  const { exit, out, err } = await workspace({ 'main.arch': text }).spandrel(`solve main.arch${options}`);
  return { exit, said: out + err };
};

describe('unreasonable designs get a clear answer', () => {
  test('an overloaded design: the output names the component and the growth of its queue, and the latency is unbounded', async () => {
    const { exit, said } = await solved(one('200/s', 'exponential(10ms)'), ' --details');
    expect(exit).toBe(1);
    expect(said).toContain('a is overloaded: its queue grows by 100 requests per second, without end.');
    expect(said).toMatch(/( +overloaded){4}/);
    const run = simulateArchitecture(await design(one('200/s', 'exponential(10ms)')), { scenario: null, seed: 1, replications: 2 });
    expect(run.notes.join('\n')).toContain('no steady state');
  });

  test('a text without components', async () => {
    const { exit, said } = await solved('// nothing yet\n');
    expect(exit).toBe(0);
    expect(said).toContain('The design has no components');
  });

  test('a service time without a finite mean overloads the component at any load', async () => {
    const { exit, said } = await solved(one('1/s', 'pareto(min: 1ms, shape: 0.9)'), ' --details');
    expect(exit).toBe(1);
    expect(said).toContain('service times have no finite mean');
    expect(said).not.toMatch(/Infinity|NaN/);
    expect(said).toMatch(/f +0\/s( +overloaded)+ +100%/);
  });

  test('a billion users of one server wait for 10^9 / 100 s, which is 116 days', async () => {
    const { said } = await solved(one('1/s', 'constant(10ms)').replace('rate: 1/s', 'count: 1000000000'));
    expect(said).toMatch(/f +100\/s +116d/);
  });

  test('a request rate of 0', async () => {
    expect((await solved(one('0/s', 'exponential(10ms)'))).exit).toBe(0);
    const run = simulateArchitecture(await design(one('0/s', 'exponential(10ms)')), { scenario: null, seed: 1, replications: 2 });
    expect(run.error).toBeUndefined();
    expect(run.run?.events).toBeLessThan(100);
  });

  test(
    'a billion requests per second: a short simulation works, and an hour of bursts is rejected with the reason',
    { tags: 'release' },
    async () => {
      const huge = await design(one('1000000k/s', 'exponential(10ms)'));
      const short = simulateArchitecture(huge, { scenario: null, seed: 1, replications: 1 });
      expect(short.error).toBeUndefined();
      expect(short.run?.events).toBeLessThan(2e7);
      const hour = { scenario: null, seed: 1, duration: 3600 };
      expect(simulateArchitecture(huge, hour).run?.shortcut?.fluid).toBe(true);
      expect(simulateArchitecture(await design(one('1000000k/s  arrivals: bursty(scv: 2)', 'exponential(10ms)')), hour).error).toContain(
        'events',
      );
    },
  );

  test.each([
    ['a negative service time', 'exponential(-5ms)', 'main.arch:2'],
    ['an infinite service time', '1e999s', 'Unknown unit'],
  ])('%s is reported at its place', async (_, time, message) => {
    const { exit, said } = await solved(one('1/s', time));
    expect(exit).toBe(1);
    expect(said).toContain(message);
  });

  test.each(['DESIGN.ARCH', 'design.txt', 'design'])('%s is read in spite of its file ending', async (name) => {
    const { exit, out } = await workspace({ [name]: one('80/s', '5ms') }).spandrel(`solve ${name} --format json`);
    expect(exit).toBe(0);
    expect(out).toContain('"utilisation"');
  });

  test('a cycle of calls is followed only as far as the flow contains it', async () => {
    const cycle = `users u { rate: 10/s }\napp_server a { time: 1ms }\napp_server b { time: 1ms }\nflow f { u -> a -> b -> a -> b }\n`;
    expect((await solved(cycle)).exit).toBe(0);
    const open = `users u { rate: 10/s }\napp_server a { time: 1ms }\napp_server b { time: 1ms }\nu -> a\na -> b\nb -> a\n`;
    const { stations } = solve(networkOfArchitecture(await design(open)), plain);
    for (const { utilisation } of stations) expect(utilisation.value).toBeLessThan(0.1);
  });

  test(
    'a network of 100,000 stations is rejected when one request visits all of them, and solved when requests visit few',
    { tags: 'release' },
    () => {
      const stations = Array.from({ length: 100_000 }, () => station());
      const all = network(poisson(1), sequence(...stations.map((_, at) => serve(at, exponential(1e-3)))), { stations });
      expect(solve(all, plain).error).toContain('steps');
      const few = solve(
        network(poisson(100), sequence(serve(7, exponential(1e-3)), serve(99_999, exponential(1e-3))), { stations }),
        plain,
      );
      expect(few.error).toBeUndefined();
      expect(few.stations[99_999]?.utilisation.value).toBeCloseTo(0.1, 9);
    },
  );
});
