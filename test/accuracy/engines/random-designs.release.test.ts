import { beforeAll, describe, expect, test } from 'vitest';
import { createArchServices } from '../../../language/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { isCampaign, runs } from '../../support/campaign.js';
import { compareDesign, type DesignDifference } from './design-difference.js';
import { describeDesigns, summarise, type DesignSummary } from './design-summary.js';
import { randomDesign } from './random-design.js';

/** Seeds of this test. The labels were calibrated on others. */
const FIRST = 50_000;
const DESIGNS = runs(8, 200);
const EVENTS = runs(150_000, 1_000_000);

// `node test/bench/random-designs.mjs` prints the details.
describe(`${DESIGNS} random designs with all features: the solver matches the simulator`, () => {
  let designs: readonly DesignDifference[] = [];
  let summary: DesignSummary;

  beforeAll(async () => {
    const services = createArchServices({ library: LIBRARY });
    const found: DesignDifference[] = [];
    for (let seed = FIRST; seed < FIRST + DESIGNS; seed++) found.push(await compareDesign(services, seed, randomDesign(seed), EVENTS));
    designs = found;
    summary = summarise(designs);
  });

  test('metrics are within the limit of their label, with few exceptions', () => {
    expect(summary.judged).toBeGreaterThan(40 * DESIGNS);
    // The wrong metrics of a small sample are those of one or two designs.
    expect(summary.outside.length / summary.judged, describeDesigns(designs, 1)).toBeLessThan(isCampaign ? 0.01 : 0.03);
  });

  test('no expectation passes only when it is solved', () => {
    expect(summary.expectations).toBeGreaterThanOrEqual(3 * DESIGNS);
    expect(summary.falsePasses).toEqual([]);
  });

  // The designs combine rare features on purpose. Their doubts go to a simulation; `stored/random.txt` lists those of other seeds.
  test('formulas give most verdicts', () => {
    expect(summary.roughRatio).toBeLessThan(isCampaign ? 0.6 : 0.7);
    expect(summary.unknown / summary.expectations).toBeLessThan(0.5);
  });
});
