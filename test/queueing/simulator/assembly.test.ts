import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type {
  DurationDistribution,
  NetworkExperiment,
  Network,
  RouterPolicy,
  RequestSource,
  ProgramStep,
  CacheStore,
} from '../../../src/queueing/network/index.js';
import { createWasmKernel } from '../../../src/queueing/simulator/wasm-kernel.js';
import { kernelInputOf } from '../../../src/queueing/simulator/program/write-input.js';
import { simulateNetwork } from '../../../src/queueing/simulator/index.js';
import { prepareSimulationModel } from '../../../src/queueing/simulator/program/model.js';
import { design, disruption } from '../network/arbitrary.js';
import { guardedDesign, guardedDisruption } from '../network/guarded.js';
import { loadedDesign } from '../network/loaded.js';
import {
  balanced,
  call,
  closed,
  constant,
  delay,
  during,
  exponential,
  fork,
  hyperexponential,
  lognormal,
  network,
  plain,
  poisson,
  sequence,
  serve,
  station,
  store,
} from '../network/build.js';
import { runs } from '../../support/campaign.js';

/** Checks that the WebAssembly kernel and the TypeScript kernel give the same results, bit for bit. */
function same(of: Network, experiment: NetworkExperiment = plain, duration = 20): void {
  const options = { seed: 11, replications: 2, duration, warmup: 2 };
  const bytes = JSON.stringify(simulateNetwork(of, experiment, options));
  expect(bytes).toBe(JSON.stringify(simulateNetwork(of, experiment, { ...options, compiled: false })));
  expect(bytes).not.toContain('"error"');
}

test('WebAssembly is available', () => {
  const model = prepareSimulationModel(balanced('random', 2, 0.5), plain);
  const contents = [] as const;
  const kernel = createWasmKernel(kernelInputOf(model, 1, 0, 100), contents);
  expect(kernel?.run(100, 1e9)).toBe(true);
  expect(kernel?.eventCount).toBeGreaterThan(100);
});

const policies: readonly RouterPolicy[] = [
  'round_robin',
  'weighted_round_robin',
  'least_connections',
  'least_response_time',
  'ip_hash',
  'random',
  'power_of_two',
];

describe('WebAssembly and TypeScript give the same results, bit for bit', () => {
  test.each(policies)('with %s, while replicas fail and return', (policy) => {
    const experiment: NetworkExperiment = {
      load: [1],
      disruptions: [
        during(3, 5, { effect: 'down', station: 0, replicas: [0, 2] }),
        during(9, 4, { effect: 'slow', station: 0, factor: 3 }),
      ],
    };
    same(balanced(policy, 5, 0.8, { weights: policy === 'weighted_round_robin' ? [1, 2, 3, 4, 5] : null, detection: 1 }), experiment);
  });

  test.each(['round_robin', 'ip_hash', 'power_of_two', 'least_response_time'] as const)(
    'with %s among targets, of which one is lost',
    (policy) => {
      const owners = ['a', 'b'];
      const retry = { times: 1, on: ['connect'], replica: 'next', delay: 0 } as const;
      const choices = owners.map((_, at) => ({
        probability: 0.5,
        step: call(at, { do: 'serve', station: at, router: at, time: exponential(0.004) }),
      }));
      const of = network(
        poisson(100),
        { do: 'choose', choices, balanced: { targets: [{ router: 0 }, { router: 1 }], keepsShares: false } },
        {
          owners,
          stations: owners.map((owner) => station({ owner, replicas: 2, queueing: 'per_replica' })),
          routers: owners.map((_, at) => ({ owner: 'entry', policy, station: at, weights: null, detection: 2, retry, isGrouped: true })),
        },
      );
      same(of, { load: [], disruptions: [during(5, 9, { effect: 'down', station: 0, replicas: null })] });
    },
  );

  test('with choices whose probabilities shift', () => {
    const choices = [0.7, 0.3, 0].map((probability, at) => ({ probability, step: call(at, serve(0, exponential(0.004))) }));
    const of = network(poisson(100), { do: 'choose', split: 0, choices });
    same(of, { load: [], disruptions: [during(5, 9, { effect: 'shift', split: 0, from: [0.7, 0.3, 0], to: [0, 0.3, 0.7] })] });
  });

  const distributions: readonly DurationDistribution[] = [
    constant(0.01),
    exponential(0.01),
    { type: 'uniform', min: 0.005, max: 0.02 },
    lognormal(0.01, 2),
    { type: 'pareto', min: 0.004, shape: 2.2 },
    { type: 'erlang', stages: 3, mean: 0.01 },
    hyperexponential(0.01, 5),
    { type: 'empirical', values: [0.001, 0.002, 0.03] },
    { type: 'sum', parts: [exponential(0.004), constant(0.006)] },
  ];
  test.each(distributions)('with $type service times', (time) => {
    same(network(poisson(70), serve(0, time)));
  });

  const evictions: readonly CacheStore['eviction'][] = ['lru', 'lfu', 'fifo', 'random', 'ttl_only', 'none'];
  test.each(evictions)('with a store with eviction %s that is flushed once', { tags: 'release' }, (eviction) => {
    const lookup: ProgramStep = { do: 'lookup', store: 0, hit: delay(constant(0.001)), miss: serve(0, exponential(0.001)) };
    const step = sequence(lookup, { do: 'choose', choices: [{ probability: 0.1, step: { do: 'put', store: 0, mode: 'invalidate' } }] });
    const experiment: NetworkExperiment = { load: [1], disruptions: [during(5, null, { effect: 'flush', store: 0 })] };
    same(network(poisson(300), step, { stores: [store({ eviction, ttl: 3 })] }), experiment);
    same(network(poisson(300), step, { stores: [store({ eviction, entries: 50, popularity: { type: 'uniform' } })] }), experiment);
  });

  // The second replication gets a copy of the lists that the first one was filled with.
  test.each(evictions.slice(0, runs(2, evictions.length)))(
    'with a store with eviction %s that is large enough to be filled once for all replications',
    { tags: 'release' },
    (eviction) => {
      const lookup: ProgramStep = { do: 'lookup', store: 0, hit: delay(constant(0)), miss: delay(constant(0.001)) };
      const large = { eviction, entries: 60_000, popularity: { type: 'zipf', exponent: 0.9 } } as const;
      same(network(poisson(30_000), lookup, { stores: [store({ ...large, keys: 240_000, ttl: 10 })] }), plain, 3);
      same(network(poisson(30_000), lookup, { stores: [store({ ...large, keys: 2e7, ttl: null })] }), plain, 3);
    },
  );

  test('with so many keys that they are hashed', () => {
    const lookup: ProgramStep = { do: 'lookup', store: 0, hit: delay(constant(0)), miss: delay(constant(0.001)) };
    same(network(poisson(2000), lookup, { stores: [store({ keys: 2e7, entries: 3000, popularity: { type: 'zipf', exponent: 1 } })] }));
  });

  test.each(['lifo', 'priority', 'sharing'] as const)('with %s stations whose replicas fail', (discipline) => {
    const experiment: NetworkExperiment = {
      load: [1],
      disruptions: [
        during(4, 3, { effect: 'down', station: 0, replicas: [1] }, { effect: 'slow', station: 1, factor: 2 }),
        during(9, 3, { effect: 'down', station: 1, replicas: [0] }),
      ],
    };
    const body = sequence(
      { do: 'serve', station: 0, time: exponential(0.02), router: null, rank: 2 },
      fork(2, serve(1, constant(0.01)), serve(1, lognormal(0.02, 2))),
    );
    const apart = station({ replicas: 3, queueing: 'per_replica', discipline, servers: 2 });
    same(network(poisson(160), body, { stations: [apart, station({ replicas: 6, discipline, capacity: 30 })] }), experiment);
  });

  const sources: readonly [string, RequestSource][] = [
    ['closed', closed(40, exponential(0.5))],
    ['regular', poisson(40, { load: { type: 'open', rate: 40, arrivals: { type: 'bursty', scv: 0.4 }, shape: { type: 'flat' } } })],
    ['bursty', poisson(40, { load: { type: 'open', rate: 40, arrivals: { type: 'bursty', scv: 6 }, shape: { type: 'flat' } } })],
    [
      'a trace',
      poisson(3, { load: { type: 'open', rate: 3, arrivals: { type: 'trace', times: [0, 1, 1.5, 3] }, shape: { type: 'flat' } } }),
    ],
    [
      'a spike',
      poisson(30, {
        load: { type: 'open', rate: 30, arrivals: { type: 'poisson' }, shape: { type: 'spike', at: 5, to: 3, lasts: 4 } },
      }),
    ],
  ];
  test.each(sources)('with a source of type "%s" and a surge', (_, source) => {
    const experiment: NetworkExperiment = { load: [1], disruptions: [during(12, 4, { effect: 'surge', source: 0, factor: 2 })] };
    same(network(source, serve(0, exponential(0.02))), experiment);
  });

  test('with timeouts, retries, fallbacks, limits and full queues, above saturation', () => {
    const inner = call(1, serve(0, hyperexponential(0.02, 4)), {
      timeout: 0.05,
      retries: 3,
      backoff: 0.01,
      onFailure: delay(constant(0.003)),
    });
    const body = sequence({ do: 'limit', limiter: 0 }, fork(1, inner, call(2, serve(1, exponential(0.03)), { timeout: 0.1 })));
    same(
      network(poisson(150), body, {
        stations: [station({ capacity: 5, replicas: 2 }), station({ replicas: 3, queueing: 'per_replica' })],
        limiters: [{ owner: 'limit', rate: 120, burst: 20, clients: 3 }],
      }),
    );
  });

  test('with replication lag and lost writes', () => {
    for (const replication of ['sync', 'async', 'semi_sync'] as const) {
      const body = sequence(
        { do: 'commit', set: 0, shard: 0 },
        { do: 'read', set: 0, shard: 0, from: 'follower' },
        serve(0, exponential(0.001)),
      );
      const set = {
        owner: 'set',
        primaries: [0],
        followers: [1],
        replication,
        lag: exponential(0.2),
        records: 50,
        failover: { detect: 1, promote: 1 },
        shardShares: [1],
      };
      const experiment: NetworkExperiment = { load: [1], disruptions: [during(5, 6, { effect: 'down', station: 0, replicas: null })] };
      same(network(poisson(100), body, { stations: [station(), station({ replicas: 3 })], replicaSets: [set] }), experiment);
    }
  });

  test('with remote replicas after a total loss', () => {
    const copy = {
      owner: 'set',
      primaries: [0],
      followers: [null],
      replication: 'async',
      failover: { detect: 0, promote: 0 },
      shardShares: [1],
    } as const;
    const body = sequence(serve(0, exponential(0.001)), { do: 'commit', set: 0, shard: 0 }, { do: 'commit', set: 1, shard: 0 });
    const replicaSets = [
      { ...copy, lag: exponential(0.2), elsewhere: 'follows' },
      { ...copy, lag: constant(0), elsewhere: { every: 3, takes: 1 } },
    ] as const;
    const experiment: NetworkExperiment = { load: [1], disruptions: [during(8, null, { effect: 'down', station: 0, replicas: null })] };
    same(network(poisson(100), body, { replicaSets }), experiment);
  });

  test('with random networks', { tags: 'release' }, async () => {
    await fc.assert(
      fc.property(design, fc.array(disruption, { maxLength: 3 }), (of, disruptions) => {
        same(of, { load: [1], disruptions }, 5);
      }),
      { numRuns: runs(30), seed: 9 },
    );
  });

  test('with random networks of all primitives', async () => {
    await fc.assert(
      fc.property(guardedDesign, fc.array(guardedDisruption, { maxLength: 3 }), (of, disruptions) => {
        same(of, { load: [1], disruptions }, 4);
      }),
      { numRuns: runs(30), seed: 10 },
    );
  });

  test('with random sources, load shapes and coalesced cache misses', { tags: 'release' }, async () => {
    await fc.assert(
      fc.property(loadedDesign, fc.array(disruption, { maxLength: 2 }), (of, disruptions) => {
        same(of, { load: of.sources.map(() => 1), disruptions }, 4);
      }),
      { numRuns: runs(20), seed: 12 },
    );
  });
});
