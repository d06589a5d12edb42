import { beforeAll, describe, expect, test } from 'vitest';
import { readPage, writePage } from '../table-page.js';
import { isWithinLimit, type EngineDifference } from './engine-difference.js';
import { compareSolver, describeComparison, factsToSimulate } from './compare.js';
import { MODELS, RUNS, type Coverage } from './coverage.js';
import { results } from './facts.js';
import { data, page } from './page.js';
import { NETWORKS } from './random.js';
import type { Posted, Share, Simulated } from './simulate-all.js';
import { inThreads } from './threads.js';

/** Time limit in milliseconds for a busy machine. */
const LONGEST = 1_800_000;
const PAGE = 'engine-accuracy.md';
const DATA = 'accuracy.csv';

const simulated = new Map<string, Simulated>();
let apart: readonly EngineDifference[] = [];
let covered: readonly Coverage[] = [];

beforeAll(async () => {
  const share: Share = { taken: new Int32Array(new SharedArrayBuffer(4)) };
  const posted = await inThreads<Posted>('simulate-all.ts', share);
  for (const each of posted) if ('fact' in each) simulated.set(each.fact.id, each.fact);
  apart = posted
    .flatMap((each) => ('apart' in each ? [each] : []))
    .sort((a, b) => a.seed - b.seed)
    .flatMap((each) => each.apart);
  covered = posted.flatMap((each) => ('covered' in each ? each.covered : []));
}, LONGEST);

describe('simulator results match the expected numbers', () => {
  test.each(factsToSimulate().map(({ id }) => [id] as const))('%s', (id) => {
    const { compared, broken } = simulated.get(id) ?? { compared: [], broken: ['nothing was simulated'] };
    expect(compared.filter(({ agree }) => !agree).map(describeComparison)).toEqual([]);
    expect(broken).toEqual([]);
  });

  test.each(MODELS.map((model, index) => ({ ...model, index })))(
    'intervals contain the exact value as often as they promise: $name, $replications × $customers',
    ({ replications, customers, given, index }) => {
      for (const figure of ['mean', 'p50', 'p95', 'p99', 'utilisation']) {
        const parts = covered.filter((each) => each.model === index && each.figure === figure);
        const runs = parts.reduce((sum, each) => sum + each.runs, 0);
        expect(runs, `${figure} with ${replications} × ${customers}`).toBe(given.includes(figure) ? RUNS : 0);
        const held = parts.reduce((sum, each) => sum + each.held, 0);
        // At a coverage of 92%, fewer than 80 of 100 runs, or 14 of 20, occur once in ten thousand times.
        expect(held, `${figure} with ${replications} × ${customers}`).toBeGreaterThanOrEqual((runs < 100 ? 0.7 : 0.8) * runs);
      }
    },
  );
});

describe(`${NETWORKS} random networks: the solver matches the simulator`, () => {
  test('every network has metrics to compare', () => {
    expect(new Set(apart.map(({ network }) => network)).size).toBe(NETWORKS);
    expect(apart.length).toBeGreaterThan(15 * NETWORKS);
  });

  test.each(['exact', 'close', 'fair', 'rough'] as const)('results with accuracy "%s" are within its limit', (label) => {
    const labelled = apart.filter(({ accuracy }) => accuracy === label);
    expect(labelled.length).toBeGreaterThan(NETWORKS);
    const broken = labelled.filter((each) => !isWithinLimit(each));
    // 99.9% intervals fail sometimes, and the metrics of one network fail together.
    expect(broken.length, JSON.stringify(broken.slice(0, 5))).toBeLessThanOrEqual(0.01 * labelled.length);
  });
});

/** The page without measured numbers, which are between backticks. */
const frame = (text: string): string => text.replaceAll(/`[^`\n]*`/g, '`…`');

/** The data without measured numbers: the last four values of each line. */
const facts = (text: string): string => text.replaceAll(/(?:,[^,\n]*){4}$/gm, '');

test('engine-accuracy.md and accuracy.csv in docs/tables are up to date (`npm run measure:engines` writes them)', () => {
  const solved = new Map(results.map((fact) => [fact.id, compareSolver(fact)]));
  const found = { solved, simulated, apart, covered };
  for (const [file, text, comparable] of [[PAGE, page(found), frame] as const, [DATA, data(found), facts] as const]) {
    if (process.env.VALIDITY === 'write') writePage(file, text);
    // Another build of the simulator may give different numbers. Each of them is compared with the expected number above.
    expect(comparable(readPage(file))).toBe(comparable(text));
  }
});
