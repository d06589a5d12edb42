import { expect, test } from 'vitest';
import { figure, ms, simulated, solved, value } from './design.js';

const PLACES = `region east "us-east-1" region west "us-west-2" users u { rate: 60/s }
  app_server a { in: east  time: constant(0ms) } app_server b { in: west  time: constant(0ms) }
  network_link wan { between: [east, west]  bandwidth: 80Mbps }`;
const CALLS = `${PLACES} flow f { u -> a -> b { size: 100KB } }`;
const FOLLOWS = `${PLACES} sql_database main { in: east } sql_database copy { in: west  follows: main }
  flow w { share: 50%  u -> a -> main: write { size: 20KB } } flow r { u -> b -> copy: read }`;
const OUTAGE = 'scenario x { duration: 100s  at 20s: fail wan for 30s }';

test('transfers share the bandwidth: M/G/1-PS', async () => {
  // 100 KB take 10 ms alone, and 10 ms / (1 − 0.6) among the others. The round trip is 87 ms.
  const results = await solved(CALLS);
  expect(value(results, 'components.wan.utilisation')).toBeCloseTo(0.6, 9);
  expect(value(results, 'components.wan.transfer_time')).toBeCloseTo(ms(25), 6);
  expect(value(results, 'flows.f.mean')).toBeCloseTo(ms(112), 6);
  const run = await simulated(CALLS, { duration: 200 });
  const [low = 0, high = 0] = figure(run, 'flows.f.mean').ci ?? [];
  expect(Math.abs(value(run, 'flows.f.mean') - ms(112))).toBeLessThan(high - low);
});

test('a link carries the writes that a database follows', async () => {
  for (const text of [FOLLOWS, FOLLOWS.replace('follows: main', 'follows: main  replication: sync')])
    expect(value(await solved(text), 'components.wan.traffic')).toBeCloseTo(30 * 20_000, 3);
});

test('a link answers no more calls than its bandwidth carries', async () => {
  expect(value(await solved(CALLS.replace('80Mbps', '24Mbps')), 'flows.f.throughput')).toBeCloseTo(30, 3);
  expect(value(await solved(CALLS.replace('80Mbps', '0Mbps')), 'flows.f.throughput')).toBe(0);
});

test('a failed link fails calls and stops replication', async () => {
  expect(value(await simulated(`${CALLS} ${OUTAGE}`, { scenario: 'x' }), 'flows.f.unavailable')).toBeCloseTo(0.3, 1);
  // The lag grows to 30 s and is gone 10 s later: a mean of 15 s for 40% of the reads.
  expect(value(await simulated(`${FOLLOWS} ${OUTAGE}`, { scenario: 'x' }), 'components.copy.replication_lag')).toBeCloseTo(6, 0);
});
