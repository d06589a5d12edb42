import { describe, expect, test } from 'vitest';
import { format } from '../../../language/index.js';
import { commentsIn, withComments } from '../../../src/features/calibrate/edits/comments.js';
import type { Measurements, Series } from '../../../src/features/calibrate/measurements.js';
import { unchangedReason } from '../../../src/features/calibrate/print/sections.js';
import { otlp, type Span } from '../import/otlp.js';
import { read, START } from './read/support.js';
import { calibrated, period, production, route, SHOP, shopLog } from './support.js';
import { sampled } from '../../support/sample.js';

const GROWN = production(route('browse', 42), route('order', 28));
const NOTE = 'access.log, 2026-03-02;';
/** M/M/1 with a service time of 5 ms. */
const TABLE = 'rate,mean (ms)\n40,6.25\n100,10\n160,25\n';

describe('the comments of a user', () => {
  const renewed = (old: string): string =>
    withComments(`  // calibrated a.b: ${old}\r\n  b: 1\r\n`, [{ key: 'a.b', text: 'new', displaced: [], line: 1 }]);
  const NEW = '  // calibrated a.b: new\r\n  b: 1\r\n';

  test.each([
    'mean of 10m',
    'mean of the day',
    'mean of 1h 30m, scaled to the day by `shape`',
    'of 42,000 requests',
    'busiest hour 90/s; times in UTC',
    'counted',
    'read mean time 5ms (4ms to 6ms, well determined), scv 2 (no other number fits)',
  ])('stay when they follow "%s"', (evidence) => {
    expect(renewed(`${NOTE} ${evidence}`)).toBe(NEW);
    for (const separator of [' ', '; ', ', ', ' // ', ' -- '])
      expect(renewed(`${NOTE} ${evidence}${separator}ask Ana (ops); 2 runs`)).toBe(`  // ask Ana (ops); 2 runs\r\n${NEW}`);
  });

  test('stay inside a reworded comment', () => {
    expect(renewed('a.log, 2026-03-02 (sale); counted')).toBe(`  // formerly calibrated a.b: a.log, 2026-03-02 (sale); counted\r\n${NEW}`);
  });

  test('stay through a second fit, also inside a replaced value', async () => {
    const design = 'users u { rate: 9/s }\napp_server s {\n  time: exponential( // guess\n 1ms)\n}\nflow f { u -> s }\n';
    const first = (await calibrated(design, await read(TABLE))).text;
    const remarked = first.replace('determined)', 'determined) cold cache').replace('fitted: {', 'fitted: { /* by Ana */');
    const { text } = await calibrated(remarked, await read('rate,mean (ms)\n20,12.5\n50,20\n80,50\n'));
    expect(commentsIn(text)).toEqual(['// guess', '// cold cache', expect.stringContaining('mean time 10ms'), '/* by Ana */']);
  });
});

describe('rates and shares', () => {
  test('are written with their source, and a second calibration replaces the comments', async () => {
    const { text } = await calibrated(SHOP, GROWN);
    expect(text).toContain(`// calibrated clients.rate: ${NOTE} mean of 10m\nusers clients { rate: 70/s }`);
    expect(text).toContain(`  // calibrated order.share: ${NOTE} of 42,000 requests\n  share: 40%\n`);
    expect(await calibrated(text, GROWN)).toMatchObject({ text, calibration: { verdict: 'agrees' } });
    const later = production(route('browse', 10, { start: START + 86_400 }), route('order', 10, { start: START + 86_400 }));
    const again = (await calibrated(text, later)).text;
    expect(again.match(/calibrated \S+: access.log, 2026-03-0./g)?.map((each) => each.at(-1))).toEqual(['3', '3', '3']);
  });

  test('of a load test, of sampled traces and behind a CDN stay', async () => {
    const cdn = `cdn edge\n${SHOP.replaceAll('clients ->', 'clients -> edge ->')}`;
    expect((await calibrated(SHOP, { ...GROWN, load: 'test' })).text).toBe(SHOP);
    expect((await calibrated(SHOP, GROWN, { isLoadTest: true })).text).toBe(SHOP);
    expect((await calibrated(SHOP, { ...GROWN, sampled: true })).text).toContain('rate: 50/s');
    expect(await calibrated(cdn, GROWN)).toMatchObject({ text: cdn, calibration: { verdict: 'unknown' } });
  });

  test('stay when a flow has no matching route, or when they are kept', async () => {
    const partial = SHOP.replace('  route: "POST /orders"\n', '');
    expect((await calibrated(partial, production(route('browse', 90), route('POST /buy', 30)))).text).toBe(partial);
    expect((await calibrated(SHOP, GROWN, { keep: ['*.rate', 'order'] })).text).toBe(SHOP);
  });

  test('replace an assumed value that happens to be right', async () => {
    const design = SHOP.replace('50/s', 'assumed 50/s').replace('80%', 'assumed 80%');
    const { text } = await calibrated(design, production(route('browse', 40), route('order', 10)));
    expect(text.replace(/ *\/\/.*\n/g, '')).toBe(SHOP);
  });

  test('add up to 100 %, also in flows on one line, with a title or with CRLF', async () => {
    const design =
      'users u { rate: 30/s }\r\napp_server s\r\nflow a "{ A" { u -> s }\r\nflow b { // first\r\n\tu -> s\r\n}\r\nflow c { share: 90%  u -> s }\r\n';
    const { text } = await calibrated(design, production(route('a', 10), route('b', 10), route('c', 10)));
    expect(text.replace(/\t?\/\/ calibrated.*\r\n/g, '')).toBe(
      design.replace('"{ A" {', '"{ A" { share: 33.4% ').replace('first', 'first\r\n\tshare: 33.3%').replace('90%', '33.3%'),
    );
  });

  test('of a day give the shape, whose peak is the busiest hour', async () => {
    const hourlyRates = Array.from({ length: 24 }, (_, hour) => 60 * (1 + 0.5 * Math.cos((2 * Math.PI * (hour + 0.5 - 20.5)) / 24)));
    const day = production({ subject: { type: 'total' }, periods: [period(60, { duration: 86_400 })], hourlyRates });
    const { text } = await calibrated(SHOP, day);
    expect(text).toContain('rate: 60/s  shape: diurnal(peak: 20:30, ratio: 3)');
    expect((await calibrated(text, day)).calibration.verdict).toBe('agrees');
  });
});

describe('places', () => {
  const obstacles = ({ calibration }: Awaited<ReturnType<typeof calibrated>>) =>
    Object.fromEntries(calibration.edits.map(({ subject, property, obstacle }) => [`${subject}.${property}`, obstacle]));

  test('a constant with one use gets the value and the comment, and its use loses `assumed`', async () => {
    const { text } = await calibrated(`let load = 50/s\n${SHOP.replace('50/s', 'assumed load')}`, GROWN);
    expect(text).toContain(`// calibrated clients.rate: ${NOTE} mean of 10m\nlet load = 70/s\nusers clients { rate: load }`);
  });

  test('a calculation is named, and so are the shares that depend on it', async () => {
    const design = SHOP.replace('50/s', '25/s * 2').replace('20%', '100% - 80%');
    const result = await calibrated(design, GROWN);
    expect(result.text).toBe(design);
    expect(obstacles(result)).toEqual({
      'clients.rate': expect.stringContaining('`25/s * 2`') as string,
      'browse.share': 'it depends on order.share',
      'order.share': expect.stringContaining('`100% - 80%`') as string,
    });
  });

  test('an environment gets the values, and the base design stays', async () => {
    const { text } = await calibrated(`${SHOP}environment live {\n  api { replicas: 2 }\n}\n`, GROWN, { environment: 'live' });
    expect(text.startsWith(SHOP)).toBe(true);
    expect(text).toContain(`// calibrated order.share in live: ${NOTE}`);
    expect((await calibrated(text, GROWN, { environment: 'live' })).calibration.verdict).toBe('agrees');
    const again = await calibrated(text, production(route('browse', 10), route('order', 10)), { environment: 'live' });
    expect(again.text.match(/share: \d+%/g)).toEqual(['share: 80%', 'share: 20%', 'share: 50%', 'share: 50%']);
  });

  test('a value in an imported file is fitted and named', async () => {
    const design = 'import "parts.arch"\nusers u { rate: 9/s }\nu -> a\n';
    const result = await calibrated(design, await read(TABLE), { imports: { 'parts.arch': 'app_server a { time: 2ms }' } });
    expect(result.text).toBe(design);
    expect(result.calibration.edits).toMatchObject([{ subject: 'a', after: '5ms', obstacle: 'it is written in parts.arch' }]);
  });

  test('a comment goes above a suppression, and a canonical text stays canonical', async () => {
    const design = 'users u { rate: 9/s }\n// arch-ignore reliability/spof: a test\napp_server a { time: assumed 2ms }\nu -> a\n';
    const { text } = await calibrated(design, await read(TABLE), { today: new Date('2026-04-01') });
    expect(text).toMatch(/\/\/ calibrated a.time: file1, read 2026-04-01; .*\n\/\/ arch-ignore .*\napp_server a \{\s+time: 5ms\s+fitted:/);
    expect(format(text)).toBe(text);
  });

  test('the copies of a database get the shared name, which counts its primary', async () => {
    const series: Series = { subject: { type: 'component', name: 'db' }, periods: [{ replicas: 3 }] };
    const edited = async (body: string) =>
      (await calibrated(`users u { rate: 9/s }\nsql_database db${body}\nu -> db\n`, production(series))).text;
    for (const body of [' { replicas: 1 }', ''])
      expect(await edited(body)).toMatch(/db\.replication_factor: .*\nsql_database db \{ replication_factor: 3 \}/);
  });
});

test('latencies under load in `empirical` become a short distribution with the service time', { tags: 'release' }, async () => {
  const latencies = Array.from({ length: 200 }, (_, index) => `${(-25 * Math.log((index + 0.5) / 200)).toFixed(2)}ms`);
  const { text } = await calibrated(`users u { rate: 160/s }\napp_server a { time: empirical("a.csv") }\nu -> a\n`, await read(TABLE), {
    imports: { 'a.csv': latencies.join('\n') },
  });
  expect(text).toMatch(/mean time 5(?:\.0\d)?ms/);
  expect(text.length).toBeLessThan(600);
});

describe('the times of statements', () => {
  const DESIGN =
    'users u { rate: 5/s }\napp_server a { time: assumed 1ms }\nsql_database db { time: 3ms }\nflow f { u -> a -> db: read }\n';
  const statements = (operation: string, mean: number, deviation = mean): Series => ({
    subject: { type: 'component', software: 'postgresql', operation },
    periods: [{ requests: 1e4, withoutQueue: { mean: { value: mean, noise: mean / 50 }, deviation: { value: deviation, noise: null } } }],
  });

  test('are the service times of a database, with their variance', async () => {
    const source = production(statements('read', 0.02), statements('write', 0.05, 0.01));
    const { text, calibration } = await calibrated(DESIGN, source);
    expect(calibration.verdict).toBe('drifted');
    expect(text).toMatch(/time: \{ read: 20ms, write: lognormal\(median: 49ms, p99: 77\.7ms\) \}/);
    expect((await calibrated(text, source)).calibration.verdict).toBe('agrees');
  });

  test('separate the database from its caller in a fit', { tags: 'release' }, async () => {
    // The latencies are those of 5 ms and 20 ms without waiting.
    const { text } = await calibrated(DESIGN, [await read('rate,mean (ms)\n0.2,25\n'), production(statements('read', 0.02))]);
    expect(text).toContain('time: { read: 20ms, write: 3ms }');
    expect(text).toMatch(/app_server a \{\s+time: assumed [45](?:\.\d+)?ms/);
  });
});

test('no address, query string or token reaches the design, also not from the name of a file', async () => {
  const log = await read(shopLog(1, { rate: 30, time: 0.08, orders: 0.5 }));
  const source: Measurements = { ...log, source: '203.0.113.7_2001:db8::7_0123456789abcdef0123456789.log?token=s3cr3t' };
  const { text, calibration } = await calibrated(SHOP, source);
  expect(calibration.edits.map(({ property }) => property)).toEqual(['rate', 'share', 'share', 'time']);
  expect(text).not.toMatch(/203\.|db8|abcdef|token|s3cr3t|ada|\?/);
});

test('requests that fail at once are no load in the fit', { tags: 'release' }, async () => {
  const log = await read(shopLog(1, { rate: 110, failures: 0.3, requests: 12_000 }));
  const { fit } = (await calibrated(SHOP.replace('40ms', 'assumed 10ms'), log)).calibration;
  const [low, high] = fit!.values.find(({ name }) => name === 'time')!.interval;
  expect([low > 0.036, low < 0.04, high > 0.04]).toEqual([true, true, true]);
  expect(fit?.notes.join()).toContain('too fast to have taken service');
});

const lasting = (mean: number): { latency: { mean: { value: number; noise: number } } } => ({
  latency: { mean: { value: mean, noise: 0.02 * mean } },
});

test('times that are not determined stay assumed', async () => {
  const start = `users u { rate: 1/s }
app_server a { concurrency: 1000  time: assumed 10ms }
app_server b { concurrency: 1000  time: assumed 5ms }
flow f { u -> a -> b }
`;
  const { text } = await calibrated(start, production(route('f', 1, lasting(0.04))));
  expect(text).toContain('it stays assumed');
  expect(text.match(/ time: assumed \d/g)).toHaveLength(2);
});

test('kept flows with different latencies on one server get the advice of separate times, which then fit', async () => {
  const source = production(route('browse', 4, lasting(0.02)), route('order', 1, lasting(0.085)));
  const shared = (await calibrated(SHOP, source, { keep: ['order'] })).calibration.fit;
  expect(shared?.notes.join()).toContain('browse and order share one time of api, but order takes longer');
  const advised = SHOP.replace('40ms', 'assumed { browse: 10ms, order: 10ms }').replace(/(orders"\s+clients -> api)/, '$1: order');
  expect(shared?.notes.join()).toContain('`time: assumed { browse: 10ms, order: 10ms }`');
  expect((await calibrated(advised, source)).calibration.fit?.outcome).toBe('fitted');
});

describe('a fitted time replaces', () => {
  const named = (api: string): string =>
    SHOP.replace('time: 40ms', api)
      .replace(/(:id"\s+clients -> api)/, '$1: browse')
      .replace(/(orders"\s+clients -> api)/, '$1: order');
  const browse = route('browse', 40, lasting(0.02));

  test.each([SHOP.replace('time: 40ms', 'workload: page'), named('workload: { browse: lookup, order: page }')])(
    'its workload',
    async (start) => {
      const { text } = await calibrated(start, production(browse, route('order', 10, lasting(0.02))));
      expect(text).toMatch(/mean time (?:19\.\d|20)ms/);
      expect(text).not.toContain('workload');
    },
  );

  test('no workload of an endpoint without measurements', async () => {
    const { text } = await calibrated(named('workload: { browse: lookup, order: api_call }'), production(browse));
    expect(text).toContain('workload: { order: api_call }');
    expect(text).toMatch(/time: \{ browse: lognormal\([^)]*\) \}/);
  });
});

describe('the options of a call', () => {
  test('get usual failures, and a second calibration changes nothing', async () => {
    const log = await read(shopLog(1, { failures: 0.1, requests: 6000 }));
    const { text } = await calibrated(SHOP, log);
    expect(text.match(/clients -> api \{ errors: (?:9|10|11)\b[\d.]*% \}/g)).toHaveLength(2);
    expect((await calibrated(text, log)).text).toBe(text);
    expect((await calibrated(SHOP, log, { keep: ['*.errors'] })).text).not.toContain('errors');
  });

  test('get no failures of an outage', async () => {
    const lines = shopLog(1).split(/(?<=\n)/);
    const log = lines.map((line, index) => (index > 1000 && index < 1400 ? line.replace('" 200 ', '" 503 ') : line)).join('');
    expect((await calibrated(SHOP, await read(log))).text).not.toContain('errors');
  });

  test('get the network time and the origin of the failures from traces', { tags: 'release' }, async () => {
    const traces = Array.from({ length: 200 }, (_, index) => {
      const status = { 'http.status_code': index % 5 === 0 ? '500' : '200', 'sampler.type': 'const' };
      return otlp(index, [
        ['shop', 'buy', '', 2, 0, 12, status],
        ['shop', 'c', 'buy', 3, 1, 11, status],
        ['pay', 's', 'c', 2, 5, 7, status],
      ]);
    });
    const start =
      'users u { rate: 1/s }\napp_server shop { time: constant(2ms) }\napp_server pay { time: constant(2ms) }\nflow buy { u -> shop -> pay }\n';
    const source = await read(traces.join(''));
    const { text, calibration } = await calibrated(start, source);
    expect(text).toMatch(/shop -> pay \{ network: \w+\((?:median: )?(?:8|7\.99\d)ms[^)]*\), errors: 20% \}/);
    expect(calibration.fit?.outcome).toBe('agrees');
    expect((await calibrated(text, source)).text).toBe(text);
  });
});

describe('a traced call', () => {
  const design = (options: string): string =>
    `users u { rate: 1/s }\napp_server shop { time: constant(2ms) }\napp_server pay { time: constant(10ms) }\nflow buy { u -> shop -> pay { ${options} } }\n`;
  /** Each run has the statuses of the attempts of one request. */
  const traced = (runs: string[][], tags = {}): Promise<Measurements> =>
    read(
      Array.from({ length: 400 }, (_, index) => {
        const run = runs[index % runs.length]!;
        const attempts = run.flatMap((status, at): Span[] => [
          ['shop', `c${at}`, 'buy', 3, 10 * at, 10 * at + 10, { 'http.status_code': status }],
          ['pay', `s${at}`, `c${at}`, 2, 10 * at, 10 * at + 10, { 'http.status_code': status, 'http.route': '/pay' }],
        ]);
        return otlp(index, [['shop', 'buy', '', 2, 0, 10 * run.length + 2, { 'http.status_code': run.at(-1)!, ...tags }], ...attempts]);
      }).join(''),
    );
  const RETRIED = [['200'], ['500', '200'], ['200'], ['500', '500']];

  test.each(sampled('calibrated retries', ['errors: 10%', 'errors: 10%, retries: 3'], 1))(
    'with %s gets its retries and the errors of its attempts',
    { tags: 'release' },
    async (options) => {
      const source = await traced(RETRIED);
      const { text } = await calibrated(design(options), source);
      expect(text).toContain('pay { errors: 50%, retries: 1 }');
      expect((await calibrated(text, source)).text).toBe(text);
    },
  );

  test('names retries that it does not get, and their time goes to no other value', async () => {
    const { calibration } = await calibrated(design('errors: 10%'), await traced(RETRIED, { 'sampler.type': 'const' }), {
      keep: ['*.retries'],
    });
    expect(calibration.edits).toEqual([]);
    expect(calibration.notes.join()).toContain('`retries: 1` on shop -> pay');
  });

  test.each(['', ', retries: 2'])('loses its errors and its network time without a known load%s', async (more) => {
    const { text } = await calibrated(design(`errors: 30%, network: constant(4ms)${more}`), await traced([['200']]));
    expect(text).toMatch(new RegExp(`errors: 0%, network: constant\\(0\\w+\\)${more}`));
  });

  test('with a timeout gets no errors from an unknown load', async () => {
    const { calibration } = await calibrated(design('timeout: 1s'), await traced([['200'], ['500']]));
    expect(calibration.edits).toEqual([]);
    expect(unchangedReason(calibration)).toBe('sampled traces do not show the load');
  });
});
