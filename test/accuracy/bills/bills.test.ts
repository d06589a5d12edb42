import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sum } from '../../../src/base/index.js';
import { solved, value } from '../../catalogue/kinds/design.js';
import { BILLS } from './bills.js';

/** The manual explains these differences. */
const MISSES = new Set(['dashboard', 'clickstream', 'ai-gateway']);

test.each(Object.entries(BILLS))('the manual has the difference from the bill of %s', async (name, { lines }) => {
  const published = sum(Object.values(lines));
  const cost = value(await solved(readFileSync(`test/accuracy/bills/designs/${name}.arch`, 'utf8')), 'whole.cost');
  const percent = Math.round(100 * (cost / published - 1));
  expect(Math.abs(percent) > 25).toBe(MISSES.has(name));
  const row = `| \`${name}\` | ${published.toFixed(0)} | ${cost.toFixed(0)} | ${String(percent).replace('-', '−')} % |`;
  expect(readFileSync('docs/internals/validation.md', 'utf8')).toContain(row);
});
