// Measures every formula at the corners of its domain, on each kind of queue that it solves.
import { describe, expect, test } from 'vitest';
import type { ReplicaRouter } from '../../../src/queueing/network/index.js';
import { QUEUE_FORMULAS, solveQueue } from '../../../src/queueing/solver/stations/formulas/index.js';
import { timeToFirstDeparture } from '../../../src/queueing/solver/stations/formulas/kimura.js';
import { POOL_DOMAIN, poolOfIndependentCalls } from '../../../src/queueing/solver/stations/pool-queue.js';
import type { QueueModel } from '../../../src/queueing/solver/stations/queue.js';
import type { FormulaResult } from '../../../src/queueing/solver/stations/waiting.js';
import { playQueue } from './naive-queue.js';
import { sampled } from '../../support/sample.js';

/** Stands for a variation without a limit. */
const LARGEST = 30;
const LOADS = [
  [1, 0.2],
  [1, 0.8],
  [2, 0.2],
  [2, 0.5],
  [2, 1.5],
  [8, 0.5],
  [8, 0.8],
] as const;

function queue(servers: number, utilisation: number, scv: number, arrivals: number): QueueModel {
  const times = { scv, arrivals, poisson: arrivals === 1, exponential: scv === 1, renewal: null };
  return { rate: utilisation * servers, service: 1, queues: 1, servers, places: null, ...times };
}

function routed(of: QueueModel, policy: ReplicaRouter['policy']): QueueModel {
  return { ...of, rate: 3 * of.rate, queues: 3, router: { owner: '', policy, station: 0, weights: null, detection: null } };
}

function batched(of: QueueModel, size: number, isPeriodic: boolean): QueueModel {
  return { ...of, batches: { rate: of.rate / 2, size, isPeriodic } };
}

/** A trace in which n requests arrive at once has a variation of n − 1. */
function traced(of: QueueModel): QueueModel {
  const values = [...Array.from({ length: of.arrivals }, () => 0), of.arrivals + 1];
  return { ...of, poisson: false, renewal: { type: 'empirical', values } };
}

const KINDS: readonly ((of: QueueModel) => QueueModel)[] = [
  (of) => of,
  (of) => ({ ...of, places: 0 }),
  (of) => ({ ...of, places: 5 }),
  (of) => routed(of, 'random'),
  (of) => routed(of, 'round_robin'),
  (of) => routed(of, 'least_connections'),
  (of) => routed(of, 'power_of_two'),
  (of) => routed({ ...of, places: 5 }, 'least_connections'),
  (of) => batched(of, 4, false),
  (of) => batched(of, 100, true),
  (of) => batched(routed(of, 'random'), 4, false),
  traced,
];

/** The misses by more than a factor of two: in the mean latency of a request of half the mean length, or in the losses beyond 1 %. */
function missesOf(of: QueueModel, { meanWait, loss, unserved = 0 }: Pick<FormulaResult, 'meanWait' | 'loss' | 'unserved'>): string[] {
  return (of.scv > 1 ? (['phases', 'long-or-instant'] as const) : (['phases'] as const)).flatMap((shape) => {
    // A long queue rejects the requests that an endless one never serves.
    const played = playQueue(unserved > 0 ? { ...of, places: 200 } : of, shape, 3000 + 1000 * Math.max(of.scv, of.arrivals / 2));
    const wait = unserved > 0 ? 1 : (played.meanWait + 0.5) / (meanWait + 0.5);
    const lost = (played.loss + 0.01) / (loss + unserved + 0.01);
    return wait > 0.5 && wait < 2 && lost < 2
      ? []
      : `wait × ${wait.toFixed(2)}, loss × ${lost.toFixed(2)}, ${shape}: ${JSON.stringify(of)}`;
  });
}

const CORNERS = QUEUE_FORMULAS.flatMap((formula, index) => formula.domain.map((corner) => ({ ...corner, formula, index })));

test.each(sampled('corners of the formulas', CORNERS, 8, ({ index, scv, arrivals }) => `${index} ${scv} ${arrivals}`))(
  'formula $index, $formula.source, holds up to variations of $scv and $arrivals',
  ({ formula, scv, arrivals }) => {
    const downFrom = (most: number): number[] => [most === Infinity ? LARGEST : most, 8, 1, 0].filter((each) => each <= most);
    const decides = (of: QueueModel): boolean =>
      QUEUE_FORMULAS.find((each) => each.applies(of) && each.solve(of, solveQueue)) === formula && !solveQueue(of).isOutsideDomain;
    const edges = KINDS.flatMap((kind) =>
      LOADS.flatMap(([servers, load]) => {
        const inside = downFrom(scv)
          .flatMap((services) => downFrom(arrivals).map((gaps) => kind(queue(servers, load, services, gaps))))
          .filter(decides);
        return inside.filter((_, index) => index === 0 || index === inside.length - 1);
      }),
    );
    expect(edges.length).toBeGreaterThan(0);
    expect(edges.flatMap((of) => missesOf(of, solveQueue(of)))).toEqual([]);
  },
);

test.each(POOL_DOMAIN)('a pool holds up to variations of $scv and $arrivals', ({ scv, arrivals }) => {
  const misses = LOADS.flatMap(([size, load]) => {
    const calls = { rate: size * load, size, places: null, arrivals, services: scv, outside: 1, error: 0, arrivalError: 0 };
    return missesOf(queue(size, load, scv, arrivals), poolOfIndependentCalls(calls, 1).wait);
  });
  expect(misses).toEqual([]);
});

describe('far beyond a corner', () => {
  const uneven = queue(2, 0.2, 50, 1);

  test('a formula misses, and says so', () => {
    expect(missesOf(uneven, solveQueue(uneven))).not.toEqual([]);
    expect(solveQueue(uneven).isOutsideDomain).toBe(true);
  });

  test('a queue that is reduced to that formula says so too', () => {
    expect(solveQueue({ ...routed(uneven, 'random'), shares: [0.5, 0.3, 0.2] }).isOutsideDomain).toBe(true);
  });

  test('an exact formula still decides, and so does any formula when nobody waits', () => {
    for (const of of [queue(1, 0.2, 500, 1), { ...uneven, places: 0 }, queue(32, 0.2, 50, 1)])
      expect(solveQueue(of).isOutsideDomain).toBeUndefined();
  });
});

test('the first of c busy servers is free after 1 / c of an exponential time, and after 1 / (c + 1) of a constant one', () => {
  expect(timeToFirstDeparture([{ rate: 3, time: { type: 'exponential', mean: 2 } }], 4)).toBeCloseTo(1 / 4, 2);
  expect(timeToFirstDeparture([{ rate: 3, time: { type: 'constant', value: 2 } }], 4)).toBeCloseTo(1 / 5, 9);
});
