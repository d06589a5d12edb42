import { describe, expect, test } from 'vitest';
import { figure, ms, simulated, solved, value } from './design.js';

const CDN = (cdn: string, more = ''): string => `
  users u { rate: 1k/s ${more} }
  region home "eu-central-1"
  app_server origin { in: home  replicas: 100  time: constant(20ms) }
  cdn edge { time: constant(1ms)  ${cdn} }
  flow f { u -> edge -> origin }`;

/** The same design with 1/100,000 of the requests and 100,000 times the TTL, so that no object is requested while it is loaded. */
const RARE = (text: string): string => text.replace('1k/s', '0.01/s').replace('ttl: 30s', 'ttl: 3000000s');

describe('hit ratio of a point of presence', () => {
  test('with enough capacity, each object is loaded once per TTL: 1 / (1 + rate × TTL)', async () => {
    // 1,000 equally popular objects: each of ten points gets 0.1 requests per second for each object. With a TTL of 30 s: 1 - 1 / (1 + 3).
    const results = await solved(RARE(CDN('objects: 1000  popularity: uniform  points_of_presence: 10  ttl: 30s')));
    expect(value(results, 'components.edge.hit_ratio')).toBeCloseTo(0.75, 6);
    expect(value(results, 'components.edge.origin_requests')).toBeCloseTo(0.0025, 8);
    expect(value(results, 'components.origin.throughput')).toBeCloseTo(0.0025, 8);
    // A hit takes 1 ms. Every fourth request also takes the 20 ms of the origin.
    expect(value(results, 'flows.f.mean')).toBeCloseTo(ms(1 + 20 / 4), 5);
    expect(value(results, 'components.edge.miss_penalty')).toBeCloseTo(ms(20), 5);
  });

  test('more points of presence share the requests, and each has its own misses', async () => {
    const hits = async (points: number): Promise<number> =>
      value(
        await solved(RARE(CDN(`objects: 1000  popularity: uniform  points_of_presence: ${points}  ttl: 30s`))),
        'components.edge.hit_ratio',
      );
    // 1 - 1 / (1 + 1000/1000/P × 30).
    expect(await hits(1)).toBeCloseTo(30 / 31, 6);
    expect(await hits(30)).toBeCloseTo(1 / 2, 6);
  });

  test('a capacity for half of equally popular objects gives a hit ratio of one half', async () => {
    const results = await solved(CDN('objects: 1000  object_size: 1MiB  popularity: uniform  capacity: 500MiB  ttl: 1y'));
    expect(value(results, 'components.edge.hit_ratio')).toBeCloseTo(0.5, 2);
  });

  test('the simulator gives the same hit ratio', async () => {
    const run = await simulated(CDN('objects: 1000  popularity: uniform  points_of_presence: 10  ttl: 30s'), {
      duration: 60,
      replications: 3,
    });
    expect(Math.abs(value(run, 'components.edge.hit_ratio') - 0.75)).toBeLessThan(0.02);
  });

  test('published objects have no misses, and publishing takes size / bandwidth', async () => {
    const results = await solved(CDN('mode: push  objects: 1000  object_size: 1MB  publish_bandwidth: 10MB/s'));
    expect(value(results, 'components.edge.hit_ratio')).toBe(1);
    expect(value(results, 'components.edge.publish_delay')).toBeCloseTo(100, 9);
    expect(figure(results, 'components.origin.throughput').value ?? 0).toBe(0);
  });
});

describe('outgoing traffic', () => {
  test('a thousand responses of 50 KB per second are 50 MB/s, or 15 MB/s compressed', async () => {
    const egress = async (cdn: string): Promise<number> => value(await solved(CDN(`object_size: 50KB ${cdn}`)), 'components.edge.egress');
    expect(await egress('')).toBeCloseTo(50e6, 0);
    expect(await egress('compress: on')).toBeCloseTo(15e6, 0);
  });

  test('the cost consists of traffic per GiB, and requests per million', async () => {
    const results = await solved(CDN('object_size: 50KB'));
    const seconds = 730 * 3600;
    // 10 TB, 40 TB and the rest have prices of their own.
    const traffic = 10_240 * 0.085 + 40_960 * 0.08 + ((50e6 * seconds) / 2 ** 30 - 51_200) * 0.06;
    expect(value(results, 'components.edge.egress_cost')).toBeCloseTo(traffic, 1);
    const own = traffic + ((1000 * seconds) / 1e6) * 1;
    expect(value(results, 'components.edge.cost')).toBeCloseTo(own, 1);
    expect(value(await solved(CDN('cost: $7/mo')), 'components.edge.cost')).toBe(7);
  });
});

describe('network distance', () => {
  test('users reach a nearby point of presence, and misses go on to the region', async () => {
    const results = await solved(CDN('objects: 1000  popularity: uniform  points_of_presence: 10  ttl: 30s', 'from: { asia: 100% }'));
    // The nearest of ten points on 135 million km² is 1,837 km away on average: 2 ms + 0.015 ms/km.
    const near = 0.002 + 0.015e-3 * 0.5 * Math.sqrt(135e6 / 10);
    expect(near).toBeCloseTo(0.02956, 4);
    // Singapore and Frankfurt are about 10,270 km apart.
    const far = 0.002 + 0.015e-3 * 10_270;
    expect(Math.abs(value(results, 'flows.f.mean') - (near + ms(1) + (far + ms(20)) / 4))).toBeLessThan(ms(1));
  });

  test('misses go to the named origin when the flow ends at the CDN', async () => {
    const text = CDN('objects: 1000  popularity: uniform  points_of_presence: 10  ttl: 30s  origin: origin').replace(
      '-> edge -> origin',
      '-> edge',
    );
    expect(value(await solved(RARE(text)), 'components.origin.throughput')).toBeCloseTo(0.0025, 8);
  });
});

test('stale-while-revalidate: a request soon after the TTL gets the old object while the CDN reloads it', async () => {
  const CDN = (more: string): string => `users u { rate: 0.00001/s } app_server o { time: constant(50ms)  concurrency: 100 }
    cdn c { origin: o  objects: 1  points_of_presence: 1  ttl: 900000s  time: constant(0ms) ${more} } flow f { u -> c }`;
  // With a request every 100,000 s and a TTL of 900,000 s, one request in ten is late. 1 − e^−2 of these come within 200,000 s.
  const stale = 0.1 * (1 - Math.exp(-2));
  const [plain, used] = [await solved(CDN('')), await solved(CDN('stale_while_revalidate: 200000s'))];
  expect(value(plain, 'components.c.hit_ratio')).toBeCloseTo(0.9, 6);
  expect(value(plain, 'components.c.stale_responses')).toBe(0);
  expect(value(used, 'components.c.stale_responses')).toBeCloseTo(stale, 6);
  expect(value(used, 'components.c.hit_ratio')).toBeCloseTo(0.9 + stale, 6);
  // The origin gets as many requests as without `stale_while_revalidate`.
  for (const results of [plain, used]) expect(value(results, 'components.o.throughput')).toBeCloseTo(0.000001, 11);
  expect(value(used, 'flows.f.mean')).toBeCloseTo((0.1 - stale) * 0.05, 5);
});
