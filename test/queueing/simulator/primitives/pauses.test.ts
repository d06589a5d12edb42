import { describe, expect, test } from 'vitest';
import type { QueueDiscipline, DisruptionEffect, Network, CacheStore } from '../../../../src/queueing/network/index.js';
import {
  agrees,
  closed,
  constant,
  delay,
  disrupted,
  during,
  exponential,
  network,
  over,
  poisson,
  run,
  serve,
  station,
  store,
  valueOf,
} from '../../network/build.js';
import { sampled } from '../../../support/sample.js';

const still = (replicas: readonly number[] | null = null): DisruptionEffect => ({ effect: 'pause', station: 0, replicas });

describe('a paused station', () => {
  const disciplines: readonly QueueDiscipline[] = ['fifo', 'lifo', 'priority', 'sharing'];
  const cases = disciplines.flatMap((discipline) =>
    (['central', 'per_replica'] as const).map((queueing) => [discipline, queueing] as const),
  );

  test.each(cases)('continues its services where they stopped: %s, %s', (discipline, queueing) => {
    // One request of ten seconds at a time, with a pause of three seconds.
    const of = network(closed(1, constant(1)), serve(0, constant(10)), { stations: [station({ discipline, queueing })] });
    const { flows } = run(of, { duration: 22, replications: 1 }, disrupted(during(5, 3, still())));
    expect(valueOf(flows[0]?.latency.mean)).toBeCloseTo(13, 0);
    expect(valueOf(flows[0]?.throughput) * 22).toBeCloseTo(1, 6);
  });

  test('pauses once for overlapping pauses', () => {
    const of = network(closed(1, constant(1)), serve(0, constant(10)));
    const { flows } = run(of, { duration: 22, replications: 1 }, disrupted(during(5, 3, still()), during(7, 3, still([0]))));
    expect(valueOf(flows[0]?.latency.mean)).toBeCloseTo(15, 0);
  });

  test.each(cases)('loses no request and processes the waiting ones afterwards: %s, %s', (discipline, queueing) => {
    const of = network(poisson(100), serve(0, exponential(0.005)), { stations: [station({ discipline, queueing })] });
    const { flows, timeline } = run(of, { duration: 60 }, disrupted(during(20, 10, still())));
    expect(valueOf(flows[0]?.availability)).toBe(1);
    expect(over(timeline?.flows[0]?.throughput, 20, 30)).toBe(0);
    // Fluid model: the queue grows at λ during the pause and shrinks at μ − λ, an area of λ P² / 2 / (1 − ρ), in addition to the 1 of
    // M/M/1.
    agrees(flows[0]?.inFlight, (100 * 10 ** 2) / 2 / 0.5 / 60 + 40 / 60, 0.02);
  });

  test('without an end does not change the utilisation before it', () => {
    const of = network(poisson(50), serve(0, constant(0.01)));
    const { timeline } = run(of, { duration: 40, replications: 20 }, disrupted(during(10, null, still())));
    expect(over(timeline?.stations[0]?.utilisation, 1, 10)).toBeCloseTo(0.5, 1);
    expect(over(timeline?.flows[0]?.throughput, 11, 40)).toBe(0);
  });

  test.each(['central', 'per_replica'] as const)('with one of two replicas still uses the other one: %s queueing', (queueing) => {
    const of = network(poisson(80), serve(0, constant(0.02)), { stations: [station({ replicas: 2, queueing })] });
    const { flows, timeline } = run(of, { duration: 80 }, disrupted(during(20, 10, still([1]))));
    expect(valueOf(flows[0]?.availability)).toBe(1);
    // One machine serves 50 per second. With two queues, 40 of them arrive at it.
    expect(over(timeline?.flows[0]?.throughput, 22, 29)).toBeCloseTo(queueing === 'central' ? 50 : 40, -1);
    expect(over(timeline?.flows[0]?.throughput, 60, 80)).toBeCloseTo(80, -1);
  });

  test('loses only the requests of replicas that fail during the pause', () => {
    const of = network(poisson(50), serve(0, constant(0.01)), { stations: [station({ replicas: 2, queueing: 'per_replica' })] });
    const { flows, timeline } = run(
      of,
      { duration: 60 },
      disrupted(during(20, 20, still()), during(30, 5, { effect: 'down', station: 0, replicas: [0] })),
    );
    // Half of the arrivals of ten seconds wait at the replica that fails.
    agrees(flows[0]?.errors.unavailable, (50 * 10) / 2 / (50 * 60), 0.1);
    expect(over(timeline?.flows[0]?.throughput, 50, 60)).toBeCloseTo(50, -1);
  });
});

describe('a store whose clock is ahead', () => {
  const kept: Network = network(
    poisson(1000),
    { do: 'lookup', store: 0, hit: delay(constant(0)), miss: delay(constant(0)) },
    { stores: [store({ keys: 100, entries: 100, ttl: 5, popularity: { type: 'uniform' } })], stations: [] },
  );

  test('expires entries with less remaining time than the skew', () => {
    const after = (effect: DisruptionEffect): ReturnType<typeof run> =>
      run(kept, { duration: 20, warmup: 0 }, disrupted(during(7, null, effect)));
    const flushed = after({ effect: 'flush', store: 0 });
    expect(after({ effect: 'skew', store: 0, seconds: 5 }).stores[0]?.hitRatio).toEqual(flushed.stores[0]?.hitRatio);
    // A fifth of its entries have less than a second left.
    const counted = valueOf(after({ effect: 'skew', store: 0, seconds: 1 }).stores[0]?.hitRatio);
    const plainly = valueOf(run(kept, { duration: 20, warmup: 0 }).stores[0]?.hitRatio);
    expect(counted).toBeLessThan(plainly);
    expect(counted).toBeGreaterThan(valueOf(flushed.stores[0]?.hitRatio));
  });

  test('keeps entries longer after the clock is corrected', () => {
    const { stores } = run(kept, { duration: 30, warmup: 0 }, disrupted(during(0, 10, { effect: 'skew', store: 0, seconds: 20 })));
    // 98 of 100 keys are stored at first (λT / (1 + λT)) and expire at once. All are loaded again, expire after 5 s, are loaded again, and
    // would expire after 10 s. Now they stay beyond the end.
    expect(valueOf(stores[0]?.expirations) * 30).toBeGreaterThan(195);
    expect(valueOf(stores[0]?.expirations) * 30).toBeLessThan(201);
  });
});

describe('a store with reduced capacity', () => {
  const lookups = (own: Partial<CacheStore>): Network =>
    network(
      poisson(500),
      { do: 'lookup', store: 0, hit: delay(constant(0)), miss: delay(constant(0)) },
      { stores: [store(own)], stations: [] },
    );
  const shrunk = disrupted(during(0, 200, { effect: 'shrink', store: 0, share: 0.8 }));

  test.each(sampled('shrunk stores', ['lru', 'lfu', 'fifo', 'random'] as const, 1))(
    'has the hit ratio of a store of that size: %s',
    (eviction) => {
      const small = run(lookups({ eviction, entries: 20 }), { duration: 200, warmup: 0 });
      const { stores } = run(lookups({ eviction, entries: 100 }), { duration: 200, warmup: 0 }, shrunk);
      agrees(stores[0]?.hitRatio, valueOf(small.stores[0]?.hitRatio), 0.02);
      expect(valueOf(stores[0]?.entries)).toBeLessThan(20.001);
    },
  );

  test('fills up again afterwards, and keeps its entries when its policy never evicts', () => {
    const back = run(lookups({ entries: 100 }), { duration: 100 }, disrupted(during(0, 10, { effect: 'shrink', store: 0, share: 0.8 })));
    expect(valueOf(back.stores[0]?.entries)).toBeGreaterThan(90);
    const kept = run(lookups({ entries: 100, eviction: 'none' }), { duration: 100 }, shrunk);
    expect(valueOf(kept.stores[0]?.evictions)).toBe(0);
    expect(valueOf(kept.stores[0]?.entries)).toBeGreaterThan(90);
  });
});
