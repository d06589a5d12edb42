import { describe, expect, test } from 'vitest';
import { figure, ms, simulated, solved, value } from './design.js';

describe('a replica that applies writes too slowly', () => {
  const design = (more: string): string => `users u { rate: 200/s } dataset rows { objects: 10k }
    sql_database d { replicas: 1  concurrency: 2  time: { read: 1ms, write: 3ms }  holds: rows  ${more} }
    flow w { share: 95%  u -> d: write } flow r { share: 5%  u -> d: read }
    scenario s { duration: 100s  at 0s: slow d.replica(1) by 10x }`;
  const run = (more: string): ReturnType<typeof simulated> => simulated(design(more), { scenario: 's', replications: 2, warmup: 0 });
  /** The replica applies 2 / 30 ms of 190 writes per second, so it falls behind by 0.65 s each second. */
  const MEAN_LAG = 0.65 * 50;

  test.each(['read_from: primary', 'read_from: replicas', 'connections: 20', 'replication: sync'])('falls behind with %s', async (more) => {
    expect(value(await run(more), 'components.d.replication_lag') / MEAN_LAG).toBeCloseTo(1, 0.8);
  });

  test('answers reads at once, with stale data', async () => {
    const results = await run('read_from: replicas');
    expect(value(results, 'flows.r.p99')).toBeLessThan(ms(200));
    // A record is written 0.019 times per second: the mean of 1 − e^(−0.019 × lag) over lags up to 65 s.
    expect(value(results, 'components.d.stale_reads')).toBeCloseTo(0.43, 0.8);
  });

  test('catches up afterwards', async () => {
    // 10 s leave 1,233 writes, which take 2.6 s at 667 − 190 per second. The triangle has 7,770 write-seconds.
    const results = await simulated(design('').replace('by 10x', 'by 10x for 10s'), { scenario: 's', replications: 3, warmup: 0 });
    expect(value(results, 'components.d.replication_lag')).toBeCloseTo(7770 / 19_000 + 0.01, 1);
  });
});

describe('a follower that is too small for the writes of its source', () => {
  const design = (more: string): string => `users u { rate: 500/s } sql_database d
    sql_database copy { follows: d  concurrency: 1  ${more} } flow w { u -> d: write }`;

  test('has a lag without limit', async () => {
    expect(figure(await solved(design('')), 'components.copy.replication_lag').unbounded).toBe(true);
  });

  test('cannot reject them, which the solver leaves to a simulation', async () => {
    expect(figure(await solved(design('connections: 5')), 'components.copy.replication_lag').doubt?.cause).toBe('replay_backlog');
    // It applies two thirds of the writes.
    const run = await simulated(design('connections: 5'), { duration: 30, warmup: 0, replications: 2 });
    expect(value(run, 'components.copy.replication_lag')).toBeCloseTo(15 / 3, 0);
  });
});

test.each([
  ['PostgreSQL loses half of its flush interval', 'acid: off', 'd for 1s', 0.1],
  ['MySQL loses half a second', 'acid: off  engine: mysql', 'd.primary for 1s', 0.5],
  [
    'a failover also loses the lag',
    'acid: off  replicas: 1  lag: constant(100ms)  failover: { detect: 1s, promote: 0s }',
    'd.primary',
    0.2,
  ],
  ['several primaries lose the commits of all', 'acid: off  replicas: 2  write_to: any', 'd for 1s', 0.1],
  ['flushed commits survive', 'acid: on', 'd for 1s', 0],
])('a crash and the commits without a flush: %s', async (_, database, target, seconds) => {
  const text = `users u { rate: 200/s } sql_database d { ${database} } flow w { u -> d: write } scenario s { duration: 4s  at 2s: fail ${target} }`;
  const lost = value(await simulated(text, { scenario: 's', replications: 40, warmup: 0 }), 'components.d.lost_writes');
  expect(Math.abs(lost - 200 * seconds)).toBeLessThanOrEqual(0.3 * 200 * seconds);
});
