import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { lazy } from '../../../src/base/index.js';
import { sampled } from '../../support/sample.js';
import { readPage } from '../table-page.js';
import { compareFits } from './calibration/fits.js';
import { compare, tolerance } from './compare.js';
import { ALL, EXPERIMENTS } from './experiments/index.js';
import { KNOWN_MISSES } from './known-misses.js';
import { readMeasurements } from './measurements.js';
import { PAGE, table } from './table.js';

const measurements = readMeasurements();
const names = ALL.map(({ name }) => name);
const comparisons = new Map(EXPERIMENTS.map((each) => [each.name, lazy(() => compare(each, measurements[each.name]))]));
const allRows = lazy(async () => (await Array.fromAsync(comparisons.values(), (rowsOf) => rowsOf())).flat());
const allFits = lazy(() => compareFits(measurements));
const IN_CI = sampled('running software', [...comparisons.keys()], 16);

test('designs, measurements and known misses belong to the experiments', () => {
  expect(readdirSync(new URL('designs', import.meta.url)).sort()).toEqual(names.map((name) => `${name}.arch`).sort());
  expect(Object.keys(measurements).sort()).toEqual(names.toSorted());
  expect(names).toEqual(expect.arrayContaining(KNOWN_MISSES.map(({ experiment }) => experiment)));
});

describe('the simulator agrees with running software, except for the metrics in known-misses.ts', () => {
  for (const { name, metrics } of ALL)
    test(name, { tags: IN_CI.includes(name) ? [] : ['release'] }, async () => {
      const own = (await comparisons.get(name)?.()) ?? (await allFits()).rows.filter(({ experiment }) => experiment === name);
      expect(own.map(({ metric }) => metric)).toEqual(Object.keys(metrics));
      const misses = own.filter(({ agrees }) => !agrees).map(({ metric }) => metric);
      const known = KNOWN_MISSES.filter(({ experiment }) => experiment === name).flatMap((miss) => miss.metrics);
      const values = own.map(({ metric, measured, simulated }) => `${metric}: measured ${measured.value}, simulated ${simulated}`);
      expect(misses.sort(), values.join('; ')).toEqual(known.sort());
    });
});

test('the exported load test and the fit find the configured times within 10 %', { tags: 'release' }, async () => {
  const ratios = (await allFits()).times
    .filter(({ system }) => system === 'calibrate-k6')
    .map(({ fitted, configured }) => fitted / configured);
  expect(
    ratios.map((ratio) => Math.abs(ratio - 1) <= 0.1),
    ratios.join(', '),
  ).toEqual([true, true]);
});

test.each([
  ['20 % of a duration', 2, 0.1, 's', 0.4],
  ['the noise, when it is larger', 2, 0.5, 's', 0.5],
  ['20 % of the misses of a high ratio', 0.9, 0, 'ratio', 0.02],
  ['0.2 points of a ratio of 0', 0, 0, 'ratio', 0.002],
] as const)('the tolerance is %s', (_, value, halfWidth, unit, expected) => {
  expect(tolerance({ value, halfWidth }, unit)).toBeCloseTo(expected, 9);
});

test('docs/tables/running-software.md is up to date (`npm run measure:programs -- --table` writes it)', { tags: 'release' }, async () => {
  // Another build of the simulator may give different numbers. Each of them is compared with its measurement above.
  const withoutSimulated = (text: string): string => text.replaceAll(/\| `[^`]*` \|/g, '| … |');
  expect(withoutSimulated(readPage(PAGE))).toBe(withoutSimulated(table(await allRows(), await allFits(), Object.values(measurements))));
});

test('docs/concepts/accuracy.md has the score', { tags: 'release' }, async () => {
  const rows = await allRows();
  const agreeing = rows.filter(({ agrees }) => agrees);
  expect(readFileSync('docs/concepts/accuracy.md', 'utf8')).toContain(`${agreeing.length} of ${rows.length} values`);
});
