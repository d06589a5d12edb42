import { describe, expect, test } from 'vitest';
import { compileDesign } from '../../../src/analysis/compile/index.js';
import { suggest } from '../../../src/api/suggest.js';
import { design, figure, findings, simulated, solved, value } from './design.js';

const PARTS = `users clients { rate: 1000/s }  dataset pages { objects: 1M  object_size: 100KB }
  app_server api { replicas: 4  time: 1ms }  app_server origin { replicas: 4  time: 1ms }`;
const wire = (bandwidth: string, ends = 'api, memo'): string => `network_link wire { between: [${ends}]  bandwidth: ${bandwidth} }`;
const VIEW = 'flow view { clients -> api -> memo: read { response: 10KB } on miss -> origin }';
const aside = (cache: string, bandwidth = '1Gbps', flow = VIEW): string => `${PARTS}  cache memo { ${cache} }  ${wire(bandwidth)}  ${flow}`;
const HALF = 'holds: pages  hit_ratio: 50%';
const trafficOf = async (text: string): Promise<number> => value(await solved(text), 'components.wire.traffic');

describe('a cache-aside over a link', () => {
  // Hits read 500/s × 10 KB, and misses store 500/s × 100 KB. The link carries 25 MB/s.
  test('is at 220% in both engines, and at 40% without misses', async () => {
    const text = aside(HALF, '200Mbps');
    expect(value(await solved(text), 'components.wire.saturation')).toBeCloseTo(2.2, 6);
    expect(value(await simulated(text, { duration: 5, replications: 3 }), 'components.wire.saturation')).toBeCloseTo(2.2, 0.8);
    expect(value(await solved(aside('holds: pages  hit_ratio: 100%', '200Mbps')), 'components.wire.saturation')).toBeCloseTo(0.4, 6);
    expect((await findings(text)).map(({ message }) => message)).toContain('wire gets 55MB/s and can carry 25MB/s');
  });

  test.each([
    ['a stated size of an entry', 'entry_size: 100KB  hit_ratio: 50%', 500 * 10e3 + 500 * 100e3],
    ['a guessed size, which adds nothing', 'hit_ratio: 50%', 1000 * 10e3],
    ['an entry that is smaller than the response', 'entry_size: 1KB  hit_ratio: 50%', 1000 * 10e3],
    ['a cache in the process', `${HALF}  runs_in: api`, 0],
  ])('carries the refills of %s', async (_, cache, bytes) => {
    expect(await trafficOf(aside(cache))).toBeCloseTo(bytes, 0);
  });

  test('carries a value once when the flow stores it itself', async () => {
    const flow = VIEW.replace('-> origin', '-> origin -> memo: write');
    expect(
      await trafficOf(
        aside(HALF, '1Gbps', flow).replace('[api, memo]', '[api, origin, memo]').replace('-> origin', '-> origin { size: 0B }'),
      ),
    ).toBeCloseTo(55e6, 0);
  });

  test('carries the old value and the new one for an early refresh', async () => {
    const results = await solved(aside('keys: 1000  popularity: uniform  entry_size: 100KB  ttl: 10s  stampede: early_refresh'));
    const loads = value(results, 'components.origin.throughput');
    expect(value(results, 'components.wire.traffic')).toBeCloseTo(
      1000 * value(results, 'components.memo.hit_ratio') * 10e3 + loads * 100e3,
      -3,
    );
  });

  test('does not wait for a refill', async () => {
    // Every lookup misses. Its refill takes 100 ms on the link.
    const text = aside('holds: pages  hit_ratio: 0%', '1MB/s').replace('1000/s', '1/s');
    expect(value(await solved(text), 'flows.view.mean')).toBeLessThan(0.003);
  });

  test('fails its misses too while the link is down', async () => {
    const text = `${aside(HALF).replace('1000/s', '100/s')}  scenario x { duration: 10s  at 0s: fail wire }`;
    expect(value(await simulated(text, { scenario: 'x', replications: 2 }), 'flows.view.errors')).toBeCloseTo(1, 2);
  });

  test('carries an entry for each lookup after a flush', async () => {
    const cache = 'holds: pages  hit_ratio: 90%  warm_up: 10h';
    const text = `${aside(cache).replace('1000/s', '100/s')}  scenario x { duration: 30s  at 0s: flush memo }`;
    expect(value(await simulated(text, { scenario: 'x', replications: 3 }), 'components.wire.traffic') / 10e6).toBeCloseTo(1, 1);
  });
});

describe('the network interfaces of a cache', () => {
  const text = (ratio: string, more = ''): string =>
    `${PARTS}  cache memo { holds: pages  hit_ratio: ${ratio}  instance: "cache.m5.large" }  ${VIEW}  ${more}`;

  test('receive the refills, and send only the hits', async () => {
    const resources = (await solved(text('50%').replace('10KB', '20KB'))).components.memo?.resources ?? [];
    const demandOf = (device: string): number | undefined => resources.find(({ name }) => name === `the ${device} network of memo`)?.demand;
    // The baseline of the type is 0.75 Gbit/s.
    expect(demandOf('incoming')).toBeCloseTo((500 * 100e3) / 93.75e6, 6);
    expect(demandOf('outgoing')).toBeCloseTo((500 * 20e3) / 93.75e6, 6);
  });

  test('have a queue when only the hits of a surge fill them', async () => {
    const quiet = text('99%', 'scenario x { load: clients * 100 }').replace('1000/s', '100/s').replace('10KB', '20KB');
    const { network } = compileDesign(await design(quiet));
    expect(network.stations.some(({ owner, role }) => owner === 'memo' && role === 'outgoing network')).toBe(true);
  });
});

test('refills between regions are billed', async () => {
  const text = (size: string): string => `region a "us-east-1"  region b "us-west-2"  users clients { rate: 10/s }
    app_server api { in: a }  app_server origin { in: a }  cache memo { in: b  entry_size: ${size}  hit_ratio: 50% }  ${VIEW}`;
  const [large, small] = [await solved(text('110KB')), await solved(text('10KB'))];
  // 5/s × 100 KB more, for 730 hours at $0.02 for each GiB.
  expect(value(large, 'components.api.cost') - value(small, 'components.api.cost')).toBeCloseTo(
    ((5 * 100e3 * 730 * 3600) / 2 ** 30) * 0.02,
    1,
  );
});

describe('a cache that fetches its values itself', () => {
  const through = (memo: string, call = 'origin'): string =>
    `${PARTS}  ${memo}  ${wire('1Gbps', 'memo, origin')}  flow view { clients -> memo: read { response: 10KB } -> ${call} }`;

  test.each([
    ['a read-through cache', `cache memo { ${HALF} }`],
    ['a CDN with a dataset', `cdn memo { ${HALF} }`],
    ['a CDN with a size of its objects', 'cdn memo { object_size: 100KB  hit_ratio: 50% }'],
  ])('gets a whole entry for each miss: %s', async (_, memo) => {
    expect(await trafficOf(through(memo))).toBeCloseTo(500 * 100e3, 0);
    expect(await trafficOf(through(memo, 'origin { response: 2KB }'))).toBeCloseTo(500 * 2e3, 0);
  });

  test('forwards a change with its own size', async () => {
    const text = through(`cdn memo { ${HALF} }`).replace('memo: read', 'memo: write').replace('1000/s', '1000/s  payload: 3KB');
    expect(await trafficOf(text)).toBeCloseTo(1000 * 3e3, 0);
  });
});

describe('permissions of 90 KB for each user, of which a request reads half', () => {
  const inbox = (growth: number, capacity = '2.25GB'): string => `users people { rate: ${600 * growth}/s }
    dataset permissions { objects: ${16_000 * growth}  object_size: 90KB  popularity: uniform }
    app_server roles { replicas: 30  cores: 1  time: 10ms }  external_service authz { time: 150ms }
    cache redis { capacity: ${capacity}  ttl: 15m  holds: permissions }
    network_link wire { between: [roles, redis]  bandwidth: 500Mbps }
    flow read { people -> roles -> redis: read { response: 45KB } on miss -> authz }
    expect p95(read) < 500ms`;

  test('fill the link when the users double, because the cache evicts live entries', async () => {
    const results = await solved(inbox(2));
    // An entry takes 96 KiB, so 22.9k of 32k fit: (857/s × 45 KB + 343/s × 90 KB) / 62.5 MB/s.
    expect(figure(results, 'components.wire.saturation').value).toBeCloseTo(1.115, 2);
    expect(results.expectations[0]?.passed).toBe(false);
    expect(results.expectations[0]?.why).toMatch(
      /^wire is overloaded: .*; redis has room for 22\.9k of 32k keys and evicts live entries, whose refills are 4[45]% of the traffic of wire \(3\d\d\/s × 87\.9KiB\)$/,
    );
  });

  test('get more capacity as a fix', { tags: 'release' }, async () => {
    const { problems } = await suggest(
      { uri: 'file:///a.arch', text: inbox(2) },
      { read: () => undefined, list: () => [] },
      { scenario: null },
    );
    expect(problems[0]?.fixes.map(({ title, effect }) => [title, effect])).toContainEqual(['Set `capacity: 4GiB` on redis', 'cures']);
  });

  test.each([
    ['at the present load', inbox(1)],
    ['with room for all entries', inbox(2, '4GiB')],
  ])('fit %s', async (_, text) => {
    expect((await solved(text)).expectations[0]?.passed).toBe(true);
  });
});
