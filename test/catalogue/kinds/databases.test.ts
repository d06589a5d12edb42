import { describe, expect, test } from 'vitest';
import { compileDesign } from '../../../src/analysis/compile/compile.js';
import { design, figure, ms, simulated, solved, value } from './design.js';
import { sampled } from '../../support/sample.js';

const AROUND = 'dataset d { objects: 1M  record_size: 1KiB  growth: 1GiB/d } users u { rate: 100/s }';

describe('stored data', () => {
  test('1 million records of 1 KiB have a size and a number of days until 10 GiB in two shards are full', async () => {
    const results = await solved(`${AROUND} sql_database x { holds: d  shards: 2  storage: 10GiB } u -> x`);
    // PostgreSQL adds 57 B to a row.
    expect(value(results, 'components.x.storage_used')).toBe(1081e6);
    expect(value(results, 'components.x.storage_growth')).toBeCloseTo((1081 * 2 ** 20) / 86_400, 6);
    // Each shard has half of the data and of the growth.
    expect(value(results, 'components.x.days_to_full') / 86_400).toBeCloseTo((10 - 1081e6 / 2 / 2 ** 30) / (1081 / 2048), 6);
  });

  test('without a dataset the size is unknown', async () => {
    expect(figure(await solved('users u { rate: 1/s } graph_database x u -> x'), 'components.x.storage_used').value).toBeNull();
  });
});

describe('sql_database', () => {
  test('a query without an index takes the time of a scan and counts as one', async () => {
    const DB = (indexes: string): string => `users u { rate: 10/s }
      sql_database x { time: { read: constant(1ms), query: constant(2ms), scan: constant(50ms) }  ${indexes} }
      flow f { share: 75% u -> x: read }  flow g { u -> x: query }`;
    const results = await solved(DB('indexes: { query: off }'));
    expect(value(results, 'components.x.scan_share')).toBeCloseTo(0.25, 9);
    expect(value(results, 'flows.g.mean')).toBeCloseTo(ms(50), 4);
    expect(value(await solved(DB('')), 'flows.g.mean')).toBeCloseTo(ms(2), 4);
  });

  test('the hottest of four shards has twice the mean load', async () => {
    expect(value(await solved(`${AROUND} sql_database x { shards: 4  key_skew: 2x } u -> x`), 'components.x.shard_imbalance')).toBeCloseTo(
      2,
      9,
    );
  });

  test('a replica returns stale data when the record changed within the lag: 1 − exp(−w L / n)', async () => {
    // 100 writes per second to 100 records, and a lag of 100 ms: each record changes 0.1 times within it.
    const DB = (records: string): string => `${records} users u { rate: 200/s }
      sql_database x { holds: d  replicas: 2  read_from: replicas  lag: constant(100ms)  concurrency: 64 } flow f { u -> x: read } flow g { u -> x: write }`;
    const stale = 1 - Math.exp(-0.1);
    expect(value(await solved(DB('dataset d { objects: 100 }')), 'components.x.stale_reads')).toBeCloseTo(stale, 9);
    const run = figure(await simulated(DB('dataset d { objects: 100 }'), { duration: 300 }), 'components.x.stale_reads');
    expect(Math.abs((run.value ?? 0) - stale)).toBeLessThan(0.05 * stale);
    // Two shards with half of the records each get half of the writes each.
    expect(
      value(await solved(DB('dataset d { objects: 100 }').replace('replicas: 2', 'shards: 2  replicas: 2')), 'components.x.stale_reads'),
    ).toBeCloseTo(stale, 9);
    expect(figure(await solved(DB('dataset d { size: 1GiB }')), 'components.x.stale_reads').value).toBeNull();
  });

  test('with a pooler, a request waits for a connection: M/M/2 at 80 %', async () => {
    const DB = 'users u { rate: 160/s } sql_database x { time: { read: 10ms }  connections: 2  pooler: on } u -> x';
    // Erlang C for two servers and 1.6 erlangs is 0.7111. The wait is that times 10 ms / (2 - 1.6).
    expect(value(await solved(DB), 'components.x.pool_wait')).toBeCloseTo((0.711111 * ms(10)) / 0.4, 6);
    expect(value(await solved(DB.replace('pooler: on', '')), 'components.x.rejected')).toBeGreaterThan(0.1);
  });
});

describe('document_database', () => {
  const WRITES = (concern: string, members = 4): string =>
    `users u { rate: 10/s }
    document_database x { replicas: ${members}  write_concern: ${concern}  time: { write: constant(1ms) }  lag: constant(20ms) } u -> x: write
    flow f { u -> x: write }`.replace(/ u -> x: write\n/, '\n');

  test('a majority of five needs two secondaries: the second of four exponential flushes of 0.5 ms', async () => {
    // The kth smallest of n exponential times has the mean × (1/n + 1/(n-1) + …), with k terms.
    const wait = async (concern: string): Promise<number> => value(await solved(WRITES(concern)), 'components.x.mean') - ms(1);
    expect(await wait('1')).toBeCloseTo(0, 5);
    expect(await wait('2')).toBeCloseTo(ms(0.5) * (1 / 4), 5);
    expect(await wait('majority')).toBeCloseTo(ms(0.5) * (1 / 4 + 1 / 3), 5);
    expect(await wait('all')).toBeCloseTo(ms(0.5) * (1 / 4 + 1 / 3 + 1 / 2 + 1), 5);
  });

  test('writes that only the primary has are lost with it and rolled back when it returns', async () => {
    const scenario = 'scenario s { at 20s: fail x.primary  expect lost_writes(x) >= 0 }';
    const lost = async (concern: string): Promise<number> => {
      const run = await simulated(`${WRITES(concern).replace('10/s', '200/s')} ${scenario}`, {
        scenario: 's',
        duration: 60,
        replications: 5,
      });
      expect(value(run, 'components.x.rolled_back_writes')).toBe(value(run, 'components.x.lost_writes'));
      return value(run, 'components.x.lost_writes');
    };
    // 200 writes per second during a lag of 20 ms: about four.
    expect(await lost('1')).toBeGreaterThan(1);
    expect(await lost('all')).toBe(0);
  });

  test('an election starts with the first of four timers between 10 s and 11.5 s', async () => {
    expect(value(await solved(WRITES('majority')), 'components.x.failover_time')).toBeCloseTo(10 + 1.5 / 5, 9);
  });
});

describe('wide_column_database', () => {
  const RING = (ring: string): string => `users u { rate: 100/s }
    wide_column_database x { replicas: 6  time: { read: constant(1ms), write: constant(1ms) }  concurrency: 1000  ${ring} }
    flow r { share: 50% u -> x: read } flow w { u -> x: write }`;

  test('every replica of a row processes a write, and as many as the consistency level requires a read', async () => {
    const work = async (ring: string): Promise<number> => 6 * 1000 * value(await solved(RING(ring)), 'components.x.utilisation');
    // 50 writes on three replicas and 50 reads of two, 1 ms each.
    expect(await work('consistency: quorum')).toBeCloseTo(50 * ms(3) + 50 * ms(2), 9);
    expect(await work('consistency: one')).toBeCloseTo(50 * ms(3) + 50 * ms(1), 9);
    expect(await work('N: 5  R: 1  W: 5')).toBeCloseTo(50 * ms(5) + 50 * ms(1), 9);
  });

  test('with R + W > N no read is stale; otherwise the probability falls with the time since the write', async () => {
    expect(value(await solved(RING('consistency: quorum')), 'components.x.t_visibility')).toBe(0);
    // N = 3, R = W = 1: two of three replicas lag, and 2/3 e^(-t/10ms) is 0.001 after 65 ms.
    const late = await solved(RING('consistency: one  lag: 10ms'));
    expect(value(late, 'components.x.t_visibility')).toBeCloseTo(ms(10) * Math.log(2 / 3 / 0.001), 9);
    // R = 2: both must be lagging replicas, which is 1/3 of the pairs, and both must still lag.
    const two = await solved(RING('R: 2  W: 1  lag: 10ms'));
    expect(value(two, 'components.x.t_visibility')).toBeCloseTo((ms(10) / 2) * Math.log(1 / 3 / 0.001), 9);
  });
});

describe('graph_database', () => {
  test('two hops with ten edges each visit 111 vertices', async () => {
    const G = (more: string): string =>
      `users u { rate: 1/s } graph_database x { time: constant(1ms)  vertex_time: 10us  ${more} } flow f { u -> x: query }`;
    const two = await solved(G('hops: 2  fan_out: 10'));
    expect(value(two, 'components.x.vertices_visited')).toBe(111);
    expect(value(two, 'flows.f.mean')).toBeCloseTo(ms(1 + 1.1), 5);
    expect(value(await solved(G('hops: 6  fan_out: 10  limit: 5k')), 'components.x.vertices_visited')).toBe(5000);
    expect(value(await solved(G('hops: 0')), 'components.x.vertices_visited')).toBe(1);
  });

  test('one hop more or less takes the time of its vertices and waits in the same queue', async () => {
    // 1 + 10 + 100 vertices at 10 µs each, the first in 1 ms. Then 1 + 10, and 1 + 10 + 100 + 1000.
    const idle = await solved(
      'users u { rate: 0.001/s } graph_database x { time: constant(1ms)  vertex_time: 10us  hops: 2  fan_out: 10 } flow f { u -> x: query }',
    );
    expect(value(idle, 'components.x.p99_one_hop')).toBeCloseTo(0.0011, 5);
    expect(value(idle, 'components.x.p99_two_hops')).toBeCloseTo(0.0021, 5);
    expect(value(idle, 'components.x.p99_three_hops')).toBeCloseTo(0.0121, 5);
    expect(value(idle, 'components.x.p99_two_hops')).toBeCloseTo(value(idle, 'components.x.p99'), 12);
  });

  test('graph queries wait for each other: M/D/1 with the service time of 585 vertices', async () => {
    // 1 + 8 + 64 + 512 vertices: 1 ms for the first, 10 µs for each of the others. At 100 per second the wait is ρ s / (2 (1 − ρ)).
    const seconds = ms(1 + 5.84);
    const busy = 100 * seconds;
    const text =
      'users u { rate: 100/s } graph_database x { time: constant(1ms)  vertex_time: 10us  hops: 3  fan_out: 8  concurrency: 1 } flow f { u -> x: query }';
    const mean = seconds + (busy * seconds) / (2 * (1 - busy));
    expect(value(await solved(text), 'flows.f.mean') / mean).toBeCloseTo(1, 3);
    const run = await simulated(text, { duration: 400, warmup: 20, replications: 3 });
    expect(Math.abs(value(run, 'flows.f.mean') / mean - 1)).toBeLessThan(0.04);
    expect(value(run, 'components.x.primary_utilisation')).toBeCloseTo(busy, 1);
  });
});

describe('key_value_store', () => {
  const KV = (store: string): string => `users u { rate: 100/s } key_value_store x { ${store} } flow f { u -> x: write }`;

  test('Raft commits when a majority has the write on disk', async () => {
    const commit = async (members: number): Promise<number> =>
      value(
        await solved(KV(`replicas: ${members}  fsync: exponential(6ms)  time: { write: constant(0ms) }`)),
        'components.x.commit_latency',
      );
    // Three members wait for the first of two flushes, five for the second of four.
    expect(await commit(3)).toBeCloseTo(ms(6) / 2, 4);
    expect(await commit(5)).toBeCloseTo(ms(6) * (1 / 4 + 1 / 3), 4);
    expect(await commit(1)).toBeCloseTo(0, 4);
  });

  test('an even number of members tolerates no more failures than the odd number below it', async () => {
    const losses = async (members: number): Promise<number> =>
      value(await solved(KV(`replicas: ${members}`)), 'components.x.tolerated_losses');
    expect([await losses(1), await losses(3), await losses(4), await losses(5)]).toEqual([0, 1, 1, 2]);
  });

  test('provisioned capacity: a partition takes 1,000 writes per second, and the hottest one throttles first', async () => {
    const limit = async (store: string): Promise<number | undefined> =>
      compileDesign(await design(KV(`engine: dynamodb  ${store}`))).network.limiters[1]?.rate;
    expect(await limit('partitions: 4')).toBe(4000);
    expect(await limit('partitions: 4  write_capacity: 500/s')).toBe(500);
    expect(await limit('partitions: 4  key_skew: 2x')).toBe(2000);
    const throttled = await simulated(KV('engine: dynamodb  write_capacity: 50/s'), { duration: 2000, warmup: 1000, replications: 2 });
    expect(value(throttled, 'components.x.throttled')).toBeGreaterThan(0.47);
    expect(value(throttled, 'components.x.throttled')).toBeLessThan(0.53);
  });
});

test('each loss of the etcd leader counts as a leader change, after one to two election timeouts', async () => {
  const text = `users u { rate: 100/s } app_server s { time: 1ms  concurrency: 9 } key_value_store k { election_timeout: 2s  fsync: constant(1ms) }
    flow f { u -> s  s -> k: write } scenario z { duration: 60s  at 10s: fail k.primary for 5s  at 30s: fail k.primary for 5s }`;
  const run = await simulated(text, { scenario: 'z', replications: 5 });
  expect(value(run, 'components.k.leader_changes')).toBe(2);
  // The first of two timers ends after 4/3 of the timeout on average, less one tick.
  expect(value(run, 'components.k.leaderless_time')).toBeCloseTo(2 * (2 * (4 / 3) - 0.1), 0);
  expect(value(await solved(text), 'components.k.leader_changes')).toBe(0);
});

describe('replicas of a ring', () => {
  const RING = (
    ring: string,
    more = '',
  ): string => `dataset d { objects: 1  popularity: uniform } users r { rate: 100/s } users w { rate: 10/s }
    wide_column_database x { holds: d  replicas: 3  lag: 50ms  ${ring} } flow f { r -> x: read } flow g { w -> x: write } ${more}`;

  test('a read from one of two replicas is stale when it reaches the one that lacks the last write', async () => {
    // Half of the reads go to the asynchronous replica, which lacks the last write with w L / (w L + 1) = 0.5 / 1.5.
    const results = await solved(RING('N: 2  consistency: one'));
    expect(value(results, 'components.x.stale_reads')).toBeCloseTo(0.5 / 3, 6);
    // A read of both finds a difference as often as that replica lags, and repairs it: a third of 100 reads per second.
    const both = RING('N: 2  R: 2  W: 1');
    expect(value(await solved(both), 'components.x.stale_reads')).toBe(0);
    expect(value(await solved(both), 'components.x.repairs')).toBeCloseTo(100 / 3, 4);
    expect(value(await solved(RING('N: 2  R: 2  W: 1  read_repair: off')), 'components.x.repairs')).toBe(0);
  });

  test('a quorum of three is available unless two nodes fail: 3 q² − 2 q³', async () => {
    const results = await solved(RING('mtbf: 90h  mttr: 10h'));
    expect(value(results, 'components.x.quorum_unavailable')).toBeCloseTo(3 * 0.01 - 2 * 0.001, 9);
    expect(value(await solved(RING('mtbf: 90h  mttr: 10h  consistency: one')), 'components.x.quorum_unavailable')).toBeCloseTo(0.001, 9);
    expect(value(await solved(RING('mtbf: 90h  mttr: 10h  consistency: all')), 'components.x.quorum_unavailable')).toBeCloseTo(
      1 - 0.9 ** 3,
      9,
    );
  });

  test('hinted handoff sends a node the writes that it missed while it was down', async () => {
    const scenario = 'scenario z { duration: 60s  at 10s: fail x.replica(1) for 20s }';
    const run = async (handoff: string): Promise<number> =>
      value(await simulated(RING(`hinted_handoff: ${handoff}`, scenario), { scenario: 'z', replications: 2 }), 'components.x.hints');
    // Every row is on all three nodes: 10 writes per second for 20 s.
    expect(Math.abs((await run('on')) / 200 - 1)).toBeLessThan(0.15);
    expect(await run('off')).toBe(0);
  });
});

describe('a clock that is ahead', () => {
  /**
   * Writes a row repeatedly, with some clocks ahead for a while. Returns the number of writes with an older timestamp than a previous
   * write.
   */
  const overtaken = (rate: number, share: number, ahead: number, lasts: number, until: number): number => {
    let lost = 0;
    let latest = -Infinity;
    for (let time = drawn(rate); time < until; time += drawn(rate)) {
      const stamp = time < lasts && random() < share ? time + ahead : time;
      if (stamp < latest) lost++;
      latest = Math.max(latest, stamp);
    }
    return lost;
  };
  let state = 1;
  const random = (): number => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
  const drawn = (rate: number): number => -Math.log(random()) / rate;

  test.each([
    ['x.replica(1)', 1 / 3, 5, 20],
    ['x.replica(1)', 1 / 3, 20, 5],
    ['x', 1, 5, 20],
  ])('skew %s: of %f of the writes, by %i s for %i s, hides later writes', async (target, share, ahead, lasts) => {
    const text = `dataset d { objects: 100  popularity: uniform } users w { rate: 40/s } wide_column_database x { holds: d  replicas: 3 }
      flow g { w -> x: write } scenario z { duration: 60s  at 10s: skew ${target} by ${ahead}s for ${lasts}s }`;
    let lost = 0;
    for (let row = 0; row < 20_000; row++) lost += overtaken(0.4, share, ahead, lasts, 50);
    const counted = value(await simulated(text, { scenario: 'z', replications: 2 }), 'components.x.lost_writes');
    expect(Math.abs(counted / (lost / 200) - 1)).toBeLessThan(0.05);
  });

  test('has no effect on stores that use elapsed time, and a note says so', async () => {
    const noted = async (store: string): Promise<string> =>
      (
        await simulated(`users u { rate: 1/s } ${store} flow f { u -> x: read } scenario z { duration: 20s  at 1s: skew x by 5s }`, {
          scenario: 'z',
          replications: 2,
        })
      ).notes.join();
    expect(await noted('key_value_store x {}')).toMatch(/no effect: for its leases and elections, etcd uses elapsed time/);
    expect(await noted('cache x { engine: memcached  ttl: 1m }')).toMatch(/no effect: memcached uses elapsed time/);
    expect(await noted('cache x { ttl: 1m }')).not.toMatch(/no effect/);
  });
});

describe('random machine failures (`mtbf`)', () => {
  const LED = (kind: string, more: string): string =>
    `users u { rate: 0.2/s } ${kind} x { mtbf: 5h  mttr: 10m ${more} } flow f { u -> x: write }`;

  test.each(
    sampled(
      'leaders that fail',
      [
        ['sql_database', 'replicas: 2  failover: { detect: 10s, promote: 15s }', 25, false],
        ['document_database', 'replicas: 2  failover: { detect: 40s, promote: 20s }', 60, true],
        ['key_value_store', 'replicas: 3  election_timeout: 60s  fsync: constant(1ms)', 80, true],
      ],
      1,
    ),
  )(
    '%s: a leader that fails every 5 hours is unavailable for the failover time',
    { tags: 'release' },
    async (kind, store, failover, votes) => {
      // Sometimes the old leader is repaired first: 600 s × (1 − e^(−failover / 600 s)) on average. 160 failures in 800 hours vary by 8 %.
      const gap = 600 * (1 - Math.exp(-failover / 600));
      const run = await simulated(LED(kind, store), { duration: 720_000, warmup: 0, replications: 4 });
      // Members that vote are also unavailable while two of the three are down.
      const down = 600 / 18_600;
      const noMajority = votes ? 3 * down ** 2 - 2 * down ** 3 : 0;
      const missed = value(run, 'components.x.unavailable') / (gap / (18_000 + gap) + noMajority);
      expect(missed).toBeGreaterThan(0.75);
      expect(missed).toBeLessThan(1.3);
    },
  );

  test('without a replica, it is unavailable until the repair', async () => {
    const run = await simulated(LED('sql_database', 'replicas: 0'), { duration: 720_000, warmup: 0, replications: 4 });
    // 600 s of 18,600 s.
    expect(Math.abs(value(run, 'flows.f.unavailable') / (600 / 18_600) - 1)).toBeLessThan(0.25);
  });
});
