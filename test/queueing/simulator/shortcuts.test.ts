// Sampled periods and scaled systems against theory.
import { describe, expect, test } from 'vitest';
import {
  DAY_SECONDS,
  storeState,
  type NetworkExperiment,
  type NetworkMeasurements,
  type Network,
  type ProgramStep,
} from '../../../src/queueing/network/index.js';
import type { SimulationOptions } from '../../../src/queueing/simulator/index.js';
import { fewestUnits } from '../../../src/queueing/simulator/shortcuts/scaling/machines.js';
import {
  agrees,
  call,
  constant,
  delay,
  disrupted,
  during,
  exponential,
  network,
  over,
  poisson,
  run,
  sequence,
  serve,
  station,
  store,
  valueOf,
} from '../network/build.js';
import { sampled } from '../../support/sample.js';

const short = (
  of: Network,
  experiment: NetworkExperiment,
  duration: number,
  scale = 1,
  options: Partial<SimulationOptions> = {},
): NetworkMeasurements => run(of, { duration, replications: 6, shortcut: { scale, sampleEvents: 10_000 }, ...options }, experiment);
const factsOf = ({ run: facts }: NetworkMeasurements) => facts?.shortcut ?? expect.fail('no shortcut');
const down = (at: number, seconds: number | null, replicas: number[] | null = null) =>
  during(at, seconds, { effect: 'down', station: 0, replicas });
const queue = (rate: number): Network => network(poisson(rate), serve(0, exponential(0.01)), { stations: [station()] });
const lookup = (miss: ProgramStep): ProgramStep => ({ do: 'lookup', store: 0, hit: sequence(), miss });
const nothing = disrupted(during(0, null));

describe('a sampled run', () => {
  test('has the availability of a day with an outage, and the latency of M/M/1', () => {
    const found = short(queue(50), disrupted(down(40_000, 864)), DAY_SECONDS);
    agrees(found.flows[0].availability, 0.99);
    agrees(found.flows[0].throughput, 49.5);
    agrees(found.flows[0].latency.mean, 1 / 50);
    agrees(found.flows[0].latency.p99, Math.log(100) / 50);
    expect(factsOf(found).simulatedTime).toBeLessThan(0.05);
    // The steps of 144 s from 278 to 282 lie within the outage.
    expect(found.timeline?.flows[0].errors.slice(276, 285).map((ratio) => (ratio < 1e-9 ? 'up' : ratio > 0.999 ? 'down' : 'both'))).toEqual(
      ['up', 'both', 'down', 'down', 'down', 'down', 'down', 'both', 'up'],
    );
  });

  test('takes hardly more events for a month than for a day', () => {
    const [day, month] = [DAY_SECONDS, 30 * DAY_SECONDS].map(
      (seconds) => short(queue(50), disrupted(down(seconds / 2, 600)), seconds).run?.events ?? NaN,
    );
    expect(month / day).toBeLessThan(1.5);
  });

  test('counts only the simulated requests as evidence of no errors', { tags: 'release' }, () => {
    const found = short(queue(50), disrupted(down(2 * DAY_SECONDS, 1)), DAY_SECONDS);
    const simulated = 6 * 50 * DAY_SECONDS * factsOf(found).simulatedTime;
    expect(1 - (found.flows[0].availability.ci?.[0] ?? 1)).toBeGreaterThan(3 / simulated);
  });

  test('measures a period on its own', () => {
    const found = short(queue(50), { ...disrupted(down(40_000, 1000)), periods: [{ from: 40_500, until: 42_500 }] }, DAY_SECONDS);
    agrees(found.periods?.[0].measurements.flows[0].availability, 0.75);
  });

  test('skips no part of a slowly growing backlog', { tags: 'release' }, () => {
    const found = short(queue(50), disrupted(during(1000, null, { effect: 'surge', source: 0, factor: 2.1 })), 3000);
    // 5/s for 2,000 s are 10,000 requests at the end, and half of that during two thirds of the run.
    agrees(found.stations[0].queueLength, 10_000 / 3);
    expect(factsOf(found).simulatedTime).toBeGreaterThan(2 / 3);
    expect(factsOf(found).simulatedTime).toBeLessThan(0.9);
  });

  test('skips nothing of a fault that brings a queue near its limit', { tags: 'release' }, () => {
    expect(factsOf(short(queue(50), disrupted(during(0, null, { effect: 'slow', station: 0, factor: 1.7 })), 2000)).simulatedTime).toBe(1);
  });

  test('skips nothing of a fault whose errors are at the border of an outage', { tags: 'release' }, () => {
    const called = network(poisson(50), call(0, serve(0, exponential(0.01))), { stations: [station()] });
    const timeAt = (share: number): number =>
      factsOf(short(called, disrupted(during(0, null, { effect: 'errors', from: null, to: 0, share, cause: 'unavailable' })), 3000))
        .simulatedTime;
    expect(timeAt(0.007)).toBe(1);
    expect(timeAt(0.016)).toBeLessThan(0.5);
    expect(timeAt(0.1)).toBeLessThan(0.5);
  });

  test('has a wide p99 when nearly 1% of the requests are slow', () => {
    const called = network(poisson(50), call(0, delay(constant(0.01))));
    const { p99 } = short(called, disrupted(during(5000, 90, { effect: 'delay', from: null, to: 0, seconds: 2 })), 10_000).flows[0].latency;
    expect(p99.value).toBeCloseTo(0.01, 3);
    expect(p99.ci?.[1]).toBeCloseTo(2.01, 1);
  });

  test('skips nothing while one replica of many is overloaded', { tags: 'release' }, () => {
    const many = network(poisson(100), serve(0, exponential(0.05)), { stations: [station({ replicas: 10, queueing: 'per_replica' })] });
    const found = short(many, disrupted(during(0, null, { effect: 'slow', station: 0, replicas: [0], factor: 2.5 })), 1000);
    expect(factsOf(found).simulatedTime).toBe(1);
  });

  test('lets the entries of a cache expire while their source is down', { tags: 'release' }, () => {
    const cached = network(poisson(2000), lookup(serve(0, constant(1e-4))), {
      stations: [station()],
      stores: [store({ keys: 20_000, entries: 20_000, ttl: 190, popularity: { type: 'uniform' } })],
    });
    const found = short(cached, disrupted(down(100, null)), 400);
    // The hit ratio of 19/20 falls linearly to 0 within a TTL. Each skip has the ratio of its start, which is up to a tenth higher.
    agrees(found.flows[0].availability, (100 + 0.95 * 95) / 400, 0.03);
    expect(over(found.timeline?.flows[0].errors, 310, 400)).toBeCloseTo(1, 6);
    expect(factsOf(found).simulatedTime).toBeLessThan(0.6);
  });

  test('keeps the delay and the cooldown of an autoscaler', () => {
    const scaled = network(poisson(500), serve(0, constant(0.1)), {
      stations: [station({ replicas: 2, servers: 100 })],
      scalers: [{ owner: 'api', station: 0, min: 2, max: 4, target: 0.3, delay: 300, cooldown: 900, tick: 10 }],
    });
    const found = short(scaled, disrupted(during(1000, 2000, { effect: 'surge', source: 0, factor: 3 })), 6000);
    const instances = found.timeline?.instances?.[0] ?? [];
    expect([1280, 1340, 3870, 3940].map((time) => instances[time / 10])).toEqual([2, 4, 4, 2]);
    expect(factsOf(found).simulatedTime).toBeLessThan(0.2);
  });

  test('follows a daily curve', { tags: 'release' }, () => {
    const load = {
      type: 'open',
      rate: 400,
      arrivals: { type: 'poisson' },
      shape: { type: 'diurnal', peak: DAY_SECONDS / 2, ratio: 3 },
    } as const;
    const found = short(network(poisson(0, { load }), serve(0, exponential(0.001)), { stations: [station()] }), nothing, DAY_SECONDS);
    // The mean of ρ / (1 − ρ) for ρ = 0.4 + 0.2 cos t.
    agrees(found.flows[0].inFlight, 1 / Math.sqrt(0.6 ** 2 - 0.2 ** 2) - 1);
    expect(factsOf(found).simulatedTime).toBeLessThan(0.03);
  });

  test('runs every request of a rare source, and every random failure', () => {
    const rare = poisson(0, {
      load: { type: 'open', rate: 1 / 3500, arrivals: { type: 'constant' }, shape: { type: 'flat' } },
      mix: [{ flow: 1, share: 1 }],
    });
    const plain = queue(50);
    const found = short(
      {
        ...plain,
        stations: [station({ breakdowns: { mtbf: 9000, mttr: 1000 } })],
        sources: [...plain.sources, rare],
        flows: [...plain.flows, { name: 'job', body: delay(constant(5)) }],
      },
      nothing,
      DAY_SECONDS,
    );
    expect(valueOf(found.flows[1].throughput) * DAY_SECONDS).toBeCloseTo(24, 6);
    agrees(found.flows[0].availability, 0.9);
    expect(factsOf(found).simulatedTime).toBeLessThan(0.3);
  });

  test('skips nothing where a run of timeouts could start a retry collapse', { tags: 'release' }, () => {
    const timeWith = (retries: number): number =>
      factsOf(
        short(
          network(poisson(60), call(0, serve(0, exponential(0.01)), { timeout: 0.35, retries }), { stations: [station()] }),
          nothing,
          1000,
        ),
      ).simulatedTime;
    expect(timeWith(2)).toBe(1);
    expect(timeWith(0)).toBeLessThan(0.7);
  });
});

describe('a scaled system', () => {
  const third = Array.from({ length: 1000 }, (_, index) => 3 * index);
  const fleet = network(poisson(150_000), serve(0, exponential(0.01)), {
    stations: [station({ replicas: 3000, queueing: 'per_replica', detection: 30 })],
  });

  test('has the metrics of 3,000 queues of which a third fail', () => {
    const found = short(fleet, disrupted(down(70, null, third)), 100, 250);
    agrees(found.flows[0].availability, 0.9);
    agrees(found.flows[0].throughput, 135_000);
    agrees(found.flows[0].latency.mean, 0.02);
    agrees(found.stations[0].utilisation, 0.45);
    expect(found.timeline?.usage?.at(-1)?.replicas).toEqual([2000]);
    expect(factsOf(found).distortion).toBe(0);
  });

  test('has the same results in both kernels', { tags: 'release' }, () => {
    const cached = {
      ...fleet,
      stores: [store({ keys: 1e7, entries: 1e6, ttl: 60, popularity: { type: 'zipf', exponent: 0.9 } })],
      flows: [{ name: 'get', body: lookup(fleet.flows[0].body) }],
    };
    const faults = disrupted(down(70, 50, third), during(200, null, { effect: 'flush', store: 0 }));
    const [one, other] = [true, false].map((compiled) => short(cached, faults, 600, 250, { compiled, replications: 1 }));
    expect(one).toEqual(other);
    expect(factsOf(one).simulatedTime).toBeLessThan(1);
  });

  test('keeps a single server as overloaded as it is', () => {
    const primary = network(poisson(50_000), serve(0, constant(1 / 40_000)), { stations: [station()] });
    agrees(short(primary, nothing, 60, 100).stations[0].queueLength, 300_000);
  });

  test.each(sampled('shortcuts', [0.7, 1, 1.2], 1))('keeps the hit ratio of a cache with the Zipf exponent %d', (exponent) => {
    const cache = store({ keys: 5e6, entries: 5e5, ttl: 20, popularity: { type: 'zipf', exponent } });
    const found = short(network(poisson(200_000), lookup(delay(constant(1e-4))), { stores: [cache] }), nothing, 60, 100);
    // Che's approximation has an error of its own.
    agrees(found.stores[0].hitRatio, storeState(cache, 200_000).hitRatio, 0.01);
  });

  test('names a busy pool that cannot shrink', () => {
    const problemAt = (seconds: number) => {
      const pools = [{ owner: 'db', name: 'the lock of db', size: 1, waiting: null }];
      return factsOf(short(network(poisson(10_000), call(0, delay(constant(seconds)), { pool: 0 }), { pools }), nothing, 60, 50)).problem;
    };
    expect(problemAt(1.2e-4)).toBe('the lock of db is near its limit, and does not shrink with the rest');
    expect(problemAt(1e-6)).toBeUndefined();
  });

  test('loses as many requests to a dead replica as least connections does', () => {
    const of = network(poisson(16_000), call(0, serve(0, exponential(0.002), 0)), {
      stations: [station({ replicas: 4, servers: 16, queueing: 'per_replica' })],
      routers: [{ owner: 'entry', policy: 'least_connections', station: 0, weights: null, detection: null }],
    });
    const fault = disrupted(down(0, null, [0]));
    agrees(
      short(of, fault, 20, 16).flows[0].availability,
      valueOf(run(of, { duration: 20, replications: 1 }, fault).flows[0].availability),
    );
  });

  test('keeps the share of the machines that each fault hits', () => {
    expect(fewestUnits(3000, 4, [third]).count).toBe(6);
    expect(fewestUnits(100, 4, [[99]]).count).toBe(100);
    expect(fewestUnits(100, 4, []).count).toBe(4);
  });
});
