// Holds the solver to stored simulations. The counts are exact, so that every change of a label or a verdict shows here. After an intended
// change, write the new counts into this file and give the reason in the commit.
import { beforeAll, describe, expect, test } from 'vitest';
import { createArchServices } from '../../../language/index.js';
import { solveArchitecture } from '../../../src/analysis/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import type { Results } from '../../../src/catalogue/contracts/metrics/results.js';
import { architectureOf, differenceOf, type DesignDifference } from './design-difference.js';
import { describeDesigns, summarise } from './design-summary.js';
import { hashOf, readStored, SETS } from './stored/designs.js';

const PINNED = {
  random: {
    judged: 22_456,
    outside: 19,
    labels: { exact: 39_335, close: 5107, fair: 10_283, rough: 27_571 },
    sumOfMargins: 3004,
    verdicts: { holds: 841, fails: 201, unknown: 443 },
    falsePasses: 0,
    falseFailures: 0,
  },
  examples: {
    judged: 2628,
    outside: 20,
    labels: { exact: 3706, close: 1089, fair: 816, rough: 212 },
    sumOfMargins: 52,
    verdicts: { holds: 82, fails: 0, unknown: 0 },
    falsePasses: 0,
    falseFailures: 0,
  },
  tasks: {
    judged: 2240,
    outside: 10,
    labels: { exact: 2858, close: 564, fair: 427, rough: 130 },
    sumOfMargins: 66,
    verdicts: { holds: 162, fails: 0, unknown: 7 },
    falsePasses: 0,
    falseFailures: 0,
  },
};

const services = createArchServices({ library: LIBRARY });

describe.each(['random', 'examples', 'tasks'] as const)('Stored simulations: %s', (set) => {
  const stored = readStored(set);
  const solved: Results[] = [];
  const designs: DesignDifference[] = [];

  beforeAll(async () => {
    for (const [id, text] of SETS[set]) {
      const results = solveArchitecture(await architectureOf(services, id, text));
      const simulated = stored.get(id);
      solved.push(results);
      if (simulated) designs.push(differenceOf(id, text, results, simulated));
    }
  });

  test('belong to the texts of today (if not: `npx --no-install tsx test/accuracy/engines/stored/renew.ts`)', () => {
    expect([...stored.values()].map(({ id, hash }) => `${id} ${hash}`)).toEqual(
      [...SETS[set]].map(([id, text]) => `${id} ${hashOf(text)}`),
    );
  });

  test('the labels, margins and verdicts of the solver are the pinned ones', () => {
    const { judged, outside, falsePasses, falseFailures } = summarise(designs);
    const metrics = solved
      .flatMap(({ flows, components }) => [...Object.values(flows), ...Object.values(components).map((each) => each.metrics)])
      .flatMap((each) => Object.values(each))
      .filter(({ value }) => value !== null);
    const labelled = (label: string) => metrics.filter(({ accuracy }) => accuracy === label).length;
    const verdicts = (wanted: boolean | null) =>
      solved.flatMap(({ expectations }) => expectations).filter(({ passed }) => passed === wanted).length;
    expect(
      {
        judged,
        outside: outside.length,
        labels: { exact: labelled('exact'), close: labelled('close'), fair: labelled('fair'), rough: labelled('rough') },
        sumOfMargins: Math.round(metrics.reduce((sum, { margin = 0 }) => sum + Math.min(1, margin), 0)),
        verdicts: { holds: verdicts(true), fails: verdicts(false), unknown: verdicts(null) },
        falsePasses: falsePasses.length,
        falseFailures: falseFailures.length,
      },
      describeDesigns(designs, 0),
    ).toEqual(PINNED[set]);
  });
});
