import { expect, test } from 'vitest';
import type { NetworkMeasurements, Network } from '../../../src/queueing/network/index.js';
import { evictUnused, FingerprintCache } from '../../../src/queueing/solver/cache/fingerprint-cache.js';
import {
  call,
  constant,
  delay,
  exponential,
  fork,
  hyperexponential,
  lognormal,
  network,
  plain,
  poisson,
  refuse,
  sequence,
  serve,
  solved,
  station,
  store,
} from '../network/build.js';
import { randomNetwork } from '../../accuracy/engines/random.js';
import type * as Solver from '../../../src/queueing/solver/index.js';
import { freshModuleLoader } from '../../support/fresh-module.js';
import { sampled } from '../../support/sample.js';

const loadSolver = await freshModuleLoader<typeof Solver>('src/queueing/solver/index.ts');

/** Returns a solver with empty caches. */
function fresh(): (of: Network) => NetworkMeasurements {
  const { solve } = loadSolver();
  return (of) => solve(of, plain);
}

/** A network that contains every input of times and waits. */
const everything: Network = network(
  poisson(40),
  sequence(
    { do: 'limit', limiter: 0 },
    refuse(0.01),
    call(0, sequence(serve(0, lognormal(0.01, 2)), { do: 'repeat', times: 2, body: serve(1, exponential(0.004)) }), {
      timeout: 0.2,
      retries: 2,
      backoff: 0.01,
      onFailure: serve(2, constant(0.001)),
    }),
    { do: 'lookup', store: 0, hit: delay(exponential(0.001)), miss: call(1, serve(3, hyperexponential(0.02, 3), 0)) },
    fork(1, call(2, { do: 'serve', station: 4, time: exponential(0.01), router: null, rank: 0 }), delay(constant(0.02))),
    {
      do: 'choose',
      choices: [
        { probability: 0.3, step: { do: 'serve', station: 4, time: exponential(0.01), router: null, rank: 1 } },
        { probability: 0.2, step: call(3, serve(5, { type: 'uniform', min: 0.001, max: 0.02 })) },
      ],
    },
    call(4, serve(6, { type: 'erlang', stages: 3, mean: 0.01 }), { timeout: 0.3 }),
    serve(7, { type: 'sum', parts: [exponential(0.002), { type: 'empirical', values: [0.001, 0.004] }] }),
  ),
  {
    stations: [
      station(),
      station({ servers: 2 }),
      station(),
      station({ replicas: 3, queueing: 'per_replica' }),
      station({ discipline: 'priority' }),
      station({ capacity: 3 }),
      station({ discipline: 'sharing' }),
      station({ discipline: 'lifo', slowdown: { contention: 0.1, coherency: 0.01 } }),
    ],
    routers: [{ owner: 'balancer', policy: 'power_of_two', station: 3, weights: null, detection: null }],
    stores: [store({ ttl: 60 })],
    limiters: [{ owner: 'gateway', rate: 60, burst: 20, clients: 1 }],
    owners: ['a', 'b', 'c', 'd', 'e'],
  },
);

/** Fields that refer to other objects by index. */
const INDICES = new Set(['station', 'router', 'store', 'limiter', 'flow', 'owner']);

/** Yields the network once for each of its numbers, with that number changed slightly. */
function* changedOnce(of: Network): Generator<Network> {
  const visit = function* (value: unknown, put: (changed: unknown) => Network): Generator<Network> {
    if (typeof value === 'number') yield put(Number.isInteger(value) ? value + 1 : value * 1.01);
    else if (Array.isArray(value)) {
      for (const [at, each] of value.entries())
        yield* visit(each, (changed) => put(value.map((old: unknown, i) => (i === at ? changed : old))));
    } else if (typeof value === 'object' && value !== null) {
      for (const [key, each] of Object.entries(value))
        if (!INDICES.has(key)) yield* visit(each, (changed) => put({ ...value, [key]: changed }));
    }
  };
  yield* visit(of, (changed) => changed as Network);
}

test('the cache distinguishes networks that differ in a single number', () => {
  solved(everything);
  const all = [...changedOnce(everything)];
  expect(all.length).toBeGreaterThan(60);
  // This solver has cached the variants, which differ from each other in two numbers, and not the original.
  const anew = fresh();
  for (const changed of sampled('changed numbers', all, 30, (each) => String(all.indexOf(each))))
    expect(solved(changed)).toEqual(anew(changed));
});

test('a design has the same results after a series of edits as in a new solver', { tags: 'release' }, () => {
  const variants = [...changedOnce(everything)].flatMap(({ flows }) => (flows[0] === everything.flows[0] ? [] : flows));
  const [source] = everything.sources;
  // Several flows of one owner with calls to the same components.
  let now: Network = {
    ...everything,
    flows: variants.filter((_, at) => at % 12 === 0),
    sources: source ? [{ ...source, mix: variants.filter((_, at) => at % 12 === 0).map((_, flow) => ({ flow, share: 0.05 })) }] : [],
  };
  for (let edit = 0; edit < 24; edit++) {
    const before = solved(now);
    const changes = [...changedOnce(now)];
    const changed = changes[(edit * 37) % changes.length] ?? now;
    solved(changed);
    expect(solved(now)).toEqual(before);
    now = changed;
  }
  expect(now.flows.length).toBeGreaterThan(2);
  expect(solved(now)).toEqual(fresh()(now));
});

test('results do not depend on the networks that were solved before', { tags: 'release' }, () => {
  const networks = Array.from({ length: 40 }, (_, seed) => randomNetwork(seed + 1));
  const before = networks.map((each) => solved(each));
  for (const [index, each] of networks.entries()) {
    expect(solved(each)).toEqual(before[index]);
    if (index % 4 === 0) expect(fresh()(each)).toEqual(before[index]);
  }
});

test('the memo table keeps used values, evicts unused ones, and never evicts during a solve', () => {
  const remembered = new FingerprintCache<string>();
  let found = 0;
  const ask = (print: number): string =>
    remembered.of({ high: print, low: -print }, () => {
      found += 1;
      return `value ${print}`;
    });
  const solve = (from: number): void => {
    evictUnused();
    for (let print = from; print < from + 5000; print++) ask(print);
  };
  solve(1);
  solve(1);
  expect(found).toBe(5000);
  for (let round = 1; round < 5; round++) {
    solve(round * 10_000);
    expect(ask(1)).toBe('value 1');
  }
  expect(found).toBe(25_000);
  ask(2);
  expect(found).toBe(25_001);
  // A fingerprint with the same first half is a different key.
  expect(remembered.of({ high: 1, low: 1 }, () => 'other')).toBe('other');
});
