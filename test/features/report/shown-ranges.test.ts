import { expect, test } from 'vitest';
import { showsRange } from '../../../src/features/report/likely-ranges.js';

test.each([
  ['cpu 20 to 70%', 0.7, true],
  ['p99 20ms', 0.7, false],
  ['cpu 20%', 0.201, false],
])('only a visible range counts: %s', (text, high, isShown) => {
  const saturation = { value: 0.2, ci: null, unit: 'ratio', accuracy: 'exact', method: '', likely: [0.2, high] } as const;
  expect(showsRange(text, { saturation })).toBe(isShown);
});
