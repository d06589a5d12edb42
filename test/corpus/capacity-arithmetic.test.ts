import { expect, test } from 'vitest';
import { solveArchitecture } from '../../src/analysis/judge/index.js';
import { capacityRowsOf } from '../../src/analysis/measure/index.js';
import type { Architecture } from '../../src/model/index.js';
import { design } from '../catalogue/kinds/design.js';
import { givesValue } from '../support/printed-arithmetic.js';
import { sampled } from '../support/sample.js';
import { SHIPPED_DESIGNS, shippedDesign } from '../support/shipped-designs.js';
import { corpusDesigns } from './designs.js';

test.each([
  ['150/s × 60ms = 9', 9, true],
  ['150/s × 60ms = 9', 9.2, false],
  ['150/s × 60ms = 8', 9, false],
  ['4 attempts × 92s / 2m + 1.5k/min × 2s', 4 * (92 / 120) + 50, true],
  ['(1,000 - 100 reserved) / 2 machines', 450, true],
  ['min(floor(1GiB / 9.53MB), 5,000) = 112', 112, true],
  ['857/s × 45KB × 50% at s3', 19_282_500, true],
  ['3 parsecs × 2pc', 6, false],
])('the pencil reads %s as %d: %s', (text, value, isRight) => {
  expect(givesValue(text, value)).toBe(isRight);
});

function wrongRows(architecture: Architecture): string[] {
  return capacityRowsOf(architecture, solveArchitecture(architecture)).flatMap(({ name, demand, limit, use }) => [
    ...[demand, limit].flatMap(({ text, calculation, value }) =>
      givesValue(text, value) && text.startsWith(calculation) ? [] : `${name}: ${text} is not ${value}`,
    ),
    ...(use === null || Math.abs(use * limit.value - demand.value) <= 1e-9 * demand.value ? [] : [`${name}: the use is not ${use}`]),
  ]);
}

test.each(sampled('capacity arithmetic', corpusDesigns(), 50, ({ name }) => name))(
  'each printed calculation of $name gives its figure',
  async ({ text }) => {
    expect(wrongRows(await design(text))).toEqual([]);
  },
);

test.each(sampled('capacity arithmetic', SHIPPED_DESIGNS, 10))('each printed calculation of %s gives its figure', async (name) => {
  expect(wrongRows(await shippedDesign(name))).toEqual([]);
});
