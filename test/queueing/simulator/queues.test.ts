import { describe, expect, test } from 'vitest';
import type { DurationDistribution, ArrivalProcess, Network, RouterPolicy } from '../../../src/queueing/network/index.js';
import {
  agrees,
  balanced,
  closed,
  constant,
  exponential,
  fork,
  hyperexponential,
  lognormal,
  network,
  poisson,
  run,
  sequence,
  serve,
  station,
  valueOf,
} from '../network/build.js';
import { sampled } from '../../support/sample.js';

const queue = (
  utilisation: number,
  servers = 1,
  time: DurationDistribution = exponential(1),
  arrivals: ArrivalProcess = { type: 'poisson' },
): Network =>
  network(
    {
      owner: 'users',
      load: { type: 'open', rate: utilisation * servers, arrivals, shape: { type: 'flat' } },
      mix: [{ flow: 0, share: 1 }],
    },
    serve(0, time),
    { stations: [station({ replicas: servers })] },
  );

/** Customers in each of ten replications, after an automatic warm-up. */
const customers = (count: number, rate: number): { duration: number } => ({ duration: count / rate });

describe('one station', () => {
  test('M/M/1 at 80%: mean, percentiles, utilisation, queue length and throughput', () => {
    const { flows, stations, run: facts } = run(queue(0.8), customers(40_000, 0.8));
    const latency = flows[0]?.latency;
    agrees(latency?.mean, 5);
    agrees(latency?.p50, 3.4657359);
    agrees(latency?.p90, 11.512925);
    agrees(latency?.p95, 14.978661);
    agrees(latency?.p99, 23.025851, 0.01);
    agrees(stations[0]?.utilisation, 0.8);
    agrees(stations[0]?.queueLength, 3.2);
    agrees(stations[0]?.wait, 4);
    agrees(flows[0]?.throughput, 0.8);
    agrees(flows[0]?.inFlight, 4);
    expect(facts?.replications).toBe(10);
  });

  // Erlang 1917 for M/M/c; Pollaczek 1930 and Khinchine 1932 for M/G/1; Kleinrock 1975 for GI/M/1.
  test.each(
    sampled(
      'textbook queues',
      [
        ['M/M/16 at 80%', queue(0.8, 16), 1.0952762, 20_000],
        ['M/M/4 at 90%', queue(0.9, 4), 2.9693832, 60_000],
        ['M/D/1 at 80%', queue(0.8, 1, constant(1)), 3, 30_000],
        ['M/E4/1 at 80%', queue(0.8, 1, { type: 'erlang', stages: 4, mean: 1 }), 3.5, 30_000],
        ['M/LogNormal/1 with scv 2 at 50%', queue(0.5, 1, lognormal(1, 2)), 2.5, 40_000],
        ['M/H2/1 with scv 4 at 50%', queue(0.5, 1, hyperexponential(1, 4)), 3.5, 40_000],
        ['D/M/1 at 90%', queue(0.9, 1, exponential(1), { type: 'constant' }), 5.1786594, 60_000],
      ],
      3,
      ([name]) => name,
    ),
  )('mean latency of %s', (_, of, response, count) => {
    const load = of.sources[0]?.load;
    const rate = load?.type === 'open' ? load.rate : 1;
    agrees(run(of, customers(count, rate)).flows[0]?.latency.mean, response);
  });

  test('M/D/1 at 80%: the 99th percentile of the exact distribution', () => {
    agrees(run(queue(0.8, 1, constant(1)), customers(40_000, 0.8)).flows[0]?.latency.p99, 11.3559, 0.01);
  });

  // Bolch et al. 2006, section 6.5.
  test.each([
    { rate: 1, servers: 1, places: 9, loss: 0.090909091, response: 5.5 },
    { rate: 20, servers: 16, places: 8, loss: 0.2111649, response: 1.3126033 },
  ])('M/M/$servers with $places waiting places loses $loss', ({ rate, servers, places, loss, response }) => {
    const of = network(poisson(rate), serve(0, exponential(1)), { stations: [station({ replicas: servers, capacity: places })] });
    const { flows } = run(of, customers(30_000, rate));
    agrees(flows[0]?.errors.rejected, loss);
    agrees(flows[0]?.latency.mean, response);
    expect(valueOf(flows[0]?.availability) + valueOf(flows[0]?.errors.rejected)).toBeCloseTo(1, 9);
  });

  test('the loss of Erlang B does not depend on the distribution of the service time', () => {
    for (const time of [constant(1), hyperexponential(1, 4)]) {
      const of = network(poisson(10), serve(0, time), { stations: [station({ replicas: 10, capacity: 0 })] });
      agrees(run(of, customers(30_000, 10)).flows[0]?.errors.rejected, 0.21458234);
    }
  });
});

describe('routers', () => {
  // Truncated chains for the shortest queue and two choices, GI/M/1 for round robin, M/M/1 for random.
  test.each<[RouterPolicy, number, number, number]>(
    sampled(
      'textbook policies',
      [
        ['least_connections', 2, 0.8, 2.9557],
        ['least_connections', 3, 0.8, 2.2855476],
        ['power_of_two', 3, 0.8, 2.5099998],
        ['round_robin', 4, 0.8, 3.2673836],
        ['random', 4, 0.7, 3.3333333],
      ],
      2,
    ),
  )('mean latency with %s over %d replicas at %f', (policy, replicas, utilisation, response) => {
    const { flows, routers } = run(balanced(policy, replicas, utilisation), customers(40_000, replicas * utilisation));
    agrees(flows[0]?.latency.mean, response);
    agrees(routers[0]?.routed, replicas * utilisation);
    agrees(routers[0]?.healthy, replicas);
  });

  test('two choices out of very many queues: Mitzenmacher’s limit, and slightly more for a hundred', () => {
    const mean = valueOf(run(balanced('power_of_two', 100, 0.9), { ...customers(100_000, 90), replications: 4 }).flows[0]?.latency.mean);
    // 2.614 in the limit. 2.642 for a hundred queues, by another program.
    expect(mean).toBeGreaterThan(2.6);
    expect(mean).toBeLessThan(2.7);
  });

  test('weighted shares follow the weights, round robin is exact to one request, and hashed clients return to their replica', () => {
    const imbalance = (of: Network): number => valueOf(run(of, customers(20_000, 4)).routers[0]?.imbalance);
    expect(imbalance(balanced('weighted_round_robin', 4, 0.3, { weights: [1, 1, 1, 3] }))).toBeCloseTo(2, 2);
    expect(imbalance(balanced('round_robin', 4, 0.5))).toBeCloseTo(1, 3);
    // One client uses one replica.
    expect(imbalance(balanced('ip_hash', 4, 0.1, { clients: 1 }))).toBeCloseTo(4, 9);
  });

  test('least response time sends fewer requests to a slower replica', () => {
    const policy = (name: RouterPolicy): number => valueOf(run(balanced(name, 4, 0.7), customers(20_000, 2.8)).flows[0]?.latency.mean);
    expect(policy('least_response_time')).toBeLessThan(policy('random'));
  });
});

describe('networks', () => {
  test('Jackson: every station of a tree behaves like a separate M/M/1 queue', () => {
    const mu = [2, 1.6, 1.25];
    const of = network(
      poisson(0.8),
      sequence(serve(0, exponential(1 / 2)), {
        do: 'choose',
        choices: [
          { probability: 0.5, step: serve(1, exponential(1 / 1.6)) },
          { probability: 0.5, step: serve(2, exponential(1 / 1.25)) },
        ],
      }),
      { stations: mu.map(() => station()) },
    );
    const { flows, stations } = run(of, customers(40_000, 0.8));
    agrees(stations[1]?.utilisation, 0.4 / 1.6);
    agrees(flows[0]?.latency.mean, 1 / (2 - 0.8) + 0.5 / (1.6 - 0.4) + 0.5 / (1.25 - 0.4));
  });

  // Nelson & Tantawi 1988: exact for two.
  test('a fork over two M/M/1 queues at 80% takes 7 service times', () => {
    const of = network(poisson(0.8), fork(2, serve(0, exponential(1)), serve(1, exponential(1))), { stations: [station(), station()] });
    agrees(run(of, customers(60_000, 0.8)).flows[0]?.latency.mean, 7);
  });

  test('the second of three replies arrives after H_3 − H_1', () => {
    const reply = (): { do: 'delay'; time: DurationDistribution } => ({ do: 'delay', time: exponential(1) });
    agrees(run(network(poisson(5), fork(2, reply(), reply(), reply())), customers(20_000, 5)).flows[0]?.latency.mean, 0.83333333);
  });

  // The recursion of Reiser & Lavenberg for demands of 0.605, 2.1 and 1.35 s.
  test('a closed central server network with 20 users and a think time of 15 s', () => {
    const of = network(
      closed(20, exponential(15)),
      sequence(serve(0, exponential(0.605)), serve(1, exponential(2.1)), serve(2, exponential(1.35))),
      {
        stations: [station(), station(), station()],
      },
    );
    const { flows } = run(of, { duration: 30_000 });
    agrees(flows[0]?.throughput, 0.47451633);
    agrees(flows[0]?.inFlight, 20 - 15 * 0.47451633);
  });
});
