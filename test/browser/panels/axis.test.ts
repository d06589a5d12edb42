import { expect, test } from 'vitest';
import { metricText } from '../../../src/features/report/metric-text.js';
import { timeTicks } from '../../../src/ui/panels/results/axis.js';

test.each([
  [180, 6, ['0s', '30s', '1m', '1m 30s', '2m', '2m 30s', '3m']],
  [45, 4, ['0s', '15s', '30s', '45s']],
  [7200, 5, ['0s', '30m', '1h', '1h 30m', '2h']],
  [0.5, 5, ['0s', '100ms', '200ms', '300ms', '400ms', '500ms']],
])('a time axis of %d s has round labels', (end, wanted, labels) => {
  expect(timeTicks(end, wanted).map((at) => metricText(at, 's'))).toEqual(labels);
});
