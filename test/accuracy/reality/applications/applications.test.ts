import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { work } from '../../../../src/base/work.js';
import { design } from '../../../catalogue/kinds/design.js';
import { attempt } from '../../../features/calibrate/read/support.js';
import { calibrated } from '../../../features/calibrate/support.js';
import { applicationFile } from './application.js';
import { sourcesOf } from './fit.js';
import { APPLICATIONS } from './index.js';
import { pack, readMeasurement, unpack } from './measurement.js';
import { agreement, predict, replay } from './score.js';

const evenly = (count: number, gap: number, latency: number): string =>
  pack(Array.from({ length: count }, (_, index) => ({ flow: 'get', sent: index * gap, ended: index * gap + latency, ok: true })));

test.each(APPLICATIONS)('the design of $name has its routes and their shares', async ({ name, routes }) => {
  const text = readFileSync(applicationFile(name, 'design.arch'), 'utf8');
  expect((await design(text)).flows.map((flow) => flow.name)).toEqual(Object.keys(routes));
  expect([...text.matchAll(/share: (\d+)%/g)].map(([, share]) => Number(share))).toEqual(
    Object.values(routes).map(({ percent }) => percent),
  );
});

test('stored requests keep short latencies, and rounded gaps do not add up', () => {
  const { sent, ended } = unpack({ get: evenly(1001, 0.0014, 0.000_321) }).at(-1)!;
  expect(sent).toBe(1.4);
  expect(ended - sent).toBeCloseTo(0.000_321, 9);
});

test.each([
  [1.19, 0.1, 'within 20 %'],
  [0.79, 0.1, 'missed'],
  [1.29, 0.3, 'within the noise'],
  [1.31, 0.3, 'missed'],
  [0.01, 1.03, 'missed'],
  [null, 2, 'missed'],
])('%s for a measured 1 ± %s is %s', (simulated, halfWidth, expected) => {
  expect(agreement({ value: 1, halfWidth }, simulated)).toBe(expected);
});

test('a prediction uses the rate and the shares that arrived', async () => {
  const text = `users clients { rate: 1/s }
app_server a { time: 100ms }
app_server b { time: 100ms }
flow often { share: 10%  clients -> a }
flow rare { share: 90%  clients -> b }`;
  // M/M/1 has a mean of 1 / (10 - rate), and a p99 of 4.6 times that.
  const requests = { often: evenly(500, 0.2, 1 / 5), rare: evenly(100, 1, 4.6 / 9) };
  const predictions = await predict(text, { requests, seconds: 100 });
  expect(predictions.filter((each) => each.agreement !== 'missed').map(({ metric }) => metric)).toEqual([
    'flows.often.mean',
    'flows.rare.p99',
  ]);
});

test('a replay keeps the times between the arrivals of different routes', async () => {
  const text = `users clients { rate: 1/s }
app_server api { time: constant(100ms) }
flow first { share: 50%  clients -> api }
flow second { share: 50%  clients -> api }`;
  const requests = { first: `500:100${' 1000:100'.repeat(59)}`, second: `530:170${' 1000:170'.repeat(59)}` };
  for (const { measured, simulated } of await replay(text, { requests, seconds: 60 })) expect(simulated).toBeCloseTo(measured.value, 2);
});

test('the fit of MediaWiki finds the processor times of its routes, with few solves', { tags: 'release' }, async () => {
  const measurement = readMeasurement('mediawiki');
  const sources = await attempt(...Object.values(sourcesOf(measurement)));
  if ('error' in sources) throw new Error(sources.error);
  const before = work.solves;
  const { fit } = (await calibrated(readFileSync(applicationFile('mediawiki', 'design.arch'), 'utf8'), [...sources])).calibration;
  expect(work.solves - before).toBeLessThan(300);
  const times = fit!.values.filter(({ name, operation }) => name === 'time' && operation);
  expect([fit!.outcome, times.length]).toEqual(['fitted', 8]);
  for (const { component, operation, value, interval } of times) {
    const { workers, store } = measurement.alone[operation!];
    if (component === 'app') expect(Math.abs(value / workers.mean - 1), operation).toBeLessThan(0.2);
    else expect([interval[0] < store.mean, store.mean < interval[1]], operation).toEqual([true, true]);
  }
});
