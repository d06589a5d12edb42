import { expect, test } from 'vitest';
import { only, planned } from '../../planned.js';

const BASE = `users u { rate: 5/s }  api_gateway door  function fn  flow f { u -> door -> fn }
  message_queue jobs { engine: sqs }  message_queue bus { engine: kafka }`;

test.each([
  ['errors(f) > 1%  for: 5m', { periodSeconds: 60, periods: 5 }, false],
  ['errors(f) > 1.44%  window: 1h', { periodSeconds: 3600, periods: 1, threshold: 0.0144 }, false],
  ['mean(f) > 1s  window: 5m  for: 10m', { periodSeconds: 300, periods: 3, threshold: 1000 }, false],
  ['throughput(f) < 2/s  window: 10m', { periodSeconds: 600, threshold: 1200 }, false],
  ['queue_length(jobs) > 9  window: 10m', { reading: { statistic: 'Average' }, threshold: 9 }, false],
  ['errors(f) > 1%  window: 30m  for: 2d', { periodSeconds: 1800, periods: 48 }, false],
  ['errors(f) > 1%  window: 40s', { periodSeconds: 60, periods: 1 }, true],
  ['errors(f) > 1%  window: 30d', { periodSeconds: 604_800, periods: 1 }, true],
  ['lag(bus) > 9  window: 6h', { periodSeconds: 60, threshold: 9 }, true],
])('the alarm for %s', async (when, alarm, isNoted) => {
  const plan = await planned(`${BASE} alert it { when: ${when} }`);
  expect(only(plan).alarms.filter(({ origin }) => origin.component === 'it')).toMatchObject([alarm]);
  expect(plan.notes.some(({ message }) => message.includes('`window`'))).toBe(isNoted);
});
