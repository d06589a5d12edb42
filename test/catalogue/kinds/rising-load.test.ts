import { expect, test } from 'vitest';
import { standardCatalogue } from '../../../language/index.js';
import { compileDesign } from '../../../src/analysis/compile/compile.js';
import type { KindDeclaration } from '../../../src/model/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { hash32 } from '../../../src/queueing/network/hash32.js';
import type { NetworkMeasurements, Network } from '../../../src/queueing/network/index.js';
import { solve } from '../../../src/queueing/solver/index.js';
import { runs } from '../../support/campaign.js';
import { designOf, valuesOf } from './catalogue.js';
import { design } from './design.js';
import { sampled } from '../../support/sample.js';

const { kinds } = await standardCatalogue(LIBRARY);

const CASES = kinds
  .filter(({ abstract, lineage }) => !abstract && lineage.includes('component'))
  .flatMap((kind) => {
    const engine = kind.properties.find(({ name }) => name === 'engine');
    return (engine ? valuesOf(kind.name, engine) : ['']).map((each) => [kind.name, each, kind] as const);
  });

/** Multiples of the capacity. */
const LOADS = [0.1, 0.5, 0.9, 1, 1.1, 1.5, 2.5, 10, 30, 100];

/** Errors that a higher load may really save, because more answers come from caches with a TTL. */
const CACHED = 1e-4;

/** Values of the properties that select a formula, or that it raises to a power. */
const SIZES: Readonly<Record<string, readonly string[]>> = {
  queue: ['0', '10', '1000', '10000', '500000'],
  concurrency: ['1', '8', '2000'],
  concurrency_limit: ['1', '5000'],
  replicas: ['1', '3', '5'],
  workers: ['4', '3000'],
  connections: ['20', '5000'],
  contention: ['0.1%'],
  time: ['10ms', 'constant(10ms)', 'lognormal(median: 5ms, p99: 80ms)'],
};

/** Seed 0 leaves the defaults. */
function sizesOf({ properties }: KindDeclaration, seed: number): Record<string, string> {
  const written = properties.flatMap(({ name }, index): [string, string][] => {
    const values = SIZES[name] ?? [];
    const value = values[hash32(1000 * seed + index) % (values.length + 1)];
    return seed === 0 || value === undefined ? [] : [[name, value]];
  });
  return Object.fromEntries(written);
}

function solvedAt(network: Network, factor: number): NetworkMeasurements {
  return solve(network, { load: network.sources.map(() => factor), disruptions: [] });
}

/** The load factor that saturates the servers of `x`, or the busiest others when it has none. */
function capacityOf(network: Network): number {
  const light = 1e-3;
  const all = solvedAt(network, light).stations.map(({ utilisation }) => utilisation.value ?? 0);
  const own = all.filter((each, at) => each > 0 && network.stations[at]?.owner === 'x');
  return light / Math.max(...(own.length > 0 ? own : all));
}

test.each(sampled('rising loads', CASES, 1, ([name, engine]) => `${name} ${engine}`))(
  'the errors of %s %s do not fall from 0.1 to 100 times its capacity',
  async (name, engine, kind) => {
    for (let seed = 0; seed < runs(3, 40); seed++) {
      const written = { ...sizesOf(kind, seed), ...(engine && { engine }) };
      // The server beside it must not be the bottleneck.
      const text = designOf(name, kind.lineage.includes('placed'), written, {}).replace('time: 5ms', 'time: 0.001ms  concurrency: 1000');
      const { network } = compileDesign(await design(text));
      const capacity = capacityOf(network);
      const before: number[] = [];
      for (const load of LOADS) {
        const { flows, error } = solvedAt(network, load * capacity);
        const place = `${JSON.stringify(written)} at ${load}`;
        expect(error, place).toBeUndefined();
        for (const [flow, { availability }] of flows.entries()) {
          const errors = 1 - (availability.value ?? NaN);
          // A value with a doubt gives no verdict of its own, but it must still show the overload.
          const least = (before[flow] ?? 0) * (availability.doubt ? 1 / 2 : 1);
          expect.soft(errors, place).toBeGreaterThanOrEqual(least - CACHED);
          if (!availability.doubt) before[flow] = errors;
        }
      }
    }
  },
);
