import { expect, test } from 'vitest';
import { compare, describeComparison } from './compare.js';
import type { Call } from './design.js';
import { generateBackground } from './generate-background.js';
import { generateDesign } from './generate.js';
import { limitsAround } from './limits.js';
import { measure } from './measure.js';
import { printDesign } from './print.js';
import { sampled } from '../../support/sample.js';

const SEEDS = Array.from({ length: 8 }, (_, index) => index + 1);
const REQUESTS = 2500;
const EFFORT = { events: 2_000_000, duration: 200 };

test.each([
  ...sampled('interpreted designs', SEEDS, 2).map((seed) => ['design', seed, generateDesign(seed, [])] as const),
  ...sampled('interpreted background work', SEEDS, 1).map((seed) => ['background work', seed, generateBackground(seed)] as const),
])('solve and simulate agree with the interpreter on %s %d', { tags: 'release' }, async (_, __, design) => {
  // A design with long times has low rates, and `simulate` needs as many requests as the interpreter.
  const duration = Math.max(EFFORT.duration, REQUESTS / design.flows.reduce((sum, { rate }) => sum + rate, 0));
  const comparisons = await compare(design, measure(design, REQUESTS).flatMap(limitsAround), {
    events: EFFORT.events,
    ...(!design.run && { duration }),
  });
  const decided = comparisons.filter(({ outcome }) => outcome !== 'open');
  expect(decided.filter(({ outcome }) => outcome !== 'right').map(describeComparison), printDesign(design, [])).toEqual([]);
  // Neither command reaches this share alone.
  expect(decided.length / comparisons.length).toBeGreaterThan(2 / 3);
});

test.each([
  [0.5, 'wrong pass'],
  [2, 'wrong failure'],
])('a product that takes %d times as long gets a %s', async (factor, outcome) => {
  const to = { kind: 'external_service', name: 'provider', availability: 1 } as const;
  const call = (mean: number): Call => ({ type: 'call', to, time: { type: 'constant', mean }, steps: [] });
  const [mean] = measure({ flows: [{ name: 'main', rate: 1, call: call(1) }] }, 200);
  const comparisons = await compare({ flows: [{ name: 'main', rate: 1, call: call(factor) }] }, limitsAround(mean!), EFFORT);
  expect(comparisons.filter((each) => each.outcome !== 'right')).toMatchObject([
    { command: 'solve', outcome },
    { command: 'simulate', outcome },
  ]);
});
