import { describe, expect, test } from 'vitest';
import { calibrate } from '../../../src/api/calibrate.js';
import { withEditable } from '../../../src/api/editable.js';
import { accountOf } from '../../../src/features/calibrate/account.js';
import type { Account, Calibration } from '../../../src/features/calibrate/calibration.js';
import type { CalibrationSettings } from '../../../src/features/calibrate/index.js';
import { matchSource } from '../../../src/features/calibrate/match/index.js';
import { calibrationPage } from '../../../src/features/calibrate/print/page.js';
import { headline } from '../../../src/features/calibrate/print/sections.js';
import { calibrationText } from '../../../src/features/calibrate/print/text.js';
import { readMeasurements, type Scope } from '../../../src/features/calibrate/read/index.js';
import { runs } from '../../support/campaign.js';
import { evenly, rangeQuery, WRITERS, type Request } from './read/samples.js';
import { periodsOf, randomOf, read } from './read/support.js';

const ONE = 'users clients { rate: assumed 10/s }\napp_server api { concurrency: 32  time: assumed 50ms }\nflow get { clients -> api }';
const TWO = `users clients { rate: 20/s }
app_server api { concurrency: 32  time: 10ms }
app_server finder { concurrency: 32  time: 200ms }
flow items { route: "GET /items"  clients -> api }
flow search { route: "GET /search"  clients -> finder }`;

const disk = { read: () => undefined, list: () => [] };

async function run(text: string, source: string, settings: CalibrationSettings = {}): Promise<Calibration> {
  const measurements = async (scope: Scope) => {
    const result = await readMeasurements([{ name: 'source', chunks: [Buffer.from(source)] }], undefined, scope);
    if ('error' in result) throw new Error(result.error);
    return result;
  };
  return (await calibrate({ uri: 'file:///design.arch', text }, disk, { ...settings, measurements })).calibration;
}

/** The parts of the account that have requests. */
function partsOf({ sources }: { readonly sources: readonly { readonly account: Account | null }[] }): Record<string, number> {
  const { total, dropped, ...main } = sources[0]!.account!;
  const parts = [...Object.entries(main), ...dropped.map(({ reason, requests }) => [reason, requests] as const)];
  expect(parts.reduce((sum, [, count]) => sum + count, 0)).toBe(total);
  expect(parts.filter(([, count]) => !Number.isInteger(count) || count < 0)).toEqual([]);
  return Object.fromEntries(parts.filter(([, count]) => count > 0));
}

const counts = async (design: string, source: string, ...ignore: string[]) => partsOf(await run(design, source, { fits: false, ignore }));
const valueOf = ({ comparisons }: Calibration, metric: string) => comparisons.find((each) => each.metric === metric);
const hundred = (each: Partial<Request> = {}): Request[] => evenly(0, 10, 10, (index) => ({ ms: 49 + 2 * (index % 2), ...each }));

/** The counters of a histogram with this many requests of 50 ms in each of ten steps. */
function histogram(name: string, ...groups: (readonly [labels: object, requests: number])[]): string {
  const parts = Object.entries({ count: 1, sum: name.endsWith('milliseconds') ? 50 : 0.05 });
  return rangeQuery(
    groups.flatMap(([labels, requests]) =>
      parts.map(([part, size]): [object, number[]] => [
        { __name__: `${name}_${part}`, job: 'api', ...labels },
        Array.from({ length: 11 }, (_, step) => step * requests * size),
      ]),
    ),
  );
}
const HTTP = 'http_server_request_duration_seconds';

describe('the account', () => {
  test.each(Object.entries(WRITERS))('has each request of random traffic once: %s', async (name, write) => {
    const { architecture } = await withEditable({ uri: 'file:///design.arch', text: TWO }, disk, (design) => Promise.resolve(design));
    for (let seed = 0; seed < runs(2, 40); seed++) {
      const random = randomOf(100 * seed + Object.keys(WRITERS).indexOf(name));
      const pick = <T>(...items: T[]): T => items[Math.floor(random() ** 2 * items.length)]!;
      const slowStart = pick(0, 40);
      const requests = evenly(0, pick(40, 2, 15), 10, (index) => ({
        ms: (index < slowStart ? 900 : 5) + Math.floor(20 * random()),
        path: pick('/items', '/search', '/healthz', '/static/a', '/else'),
        status: pick(200, 200, 503, 401),
      }));
      const source = await read(write(requests));
      const account = accountOf(matchSource(source, architecture, ['/static/*']), () => random() < 0.8);
      const fateOf = ({ path, status }: Request): string => {
        if (path === '/healthz' && source.load === 'production') return 'monitoring';
        if (status === 401) return 'refused';
        return { '/items': 'used', '/search': 'used', '/static/a': 'ignored' }[path!] ?? 'unmatched';
      };
      const sent = (fate: string): number => requests.filter((each) => fateOf(each) === fate).length;
      const {
        matched = 0,
        few = 0,
        monitoring = 0,
        refused = 0,
        ignored = 0,
        unmatched = 0,
        unsteady = 0,
      } = partsOf({ sources: [{ account }] });
      expect([account?.total, monitoring, refused]).toEqual([requests.length, sent('monitoring'), sent('refused')]);
      const missing = [sent('used') - matched - few, sent('ignored') - ignored, sent('unmatched') - unmatched];
      expect(missing.reduce((sum, each) => sum + Math.abs(each), 0)).toBe(unsteady);
    }
  });

  test('has each request of random counters once', async () => {
    const random = randomOf(3);
    const fates = Object.entries({
      matched: {},
      monitoring: { uri: '/actuator/health' },
      refused: { status: '404' },
      unmatched: { uri: '/else' },
      ignored: { env: 'dev' },
    });
    for (let round = 0; round < runs(2, 20); round++) {
      const groups = fates.map(([, labels]) => [{ uri: '/items', status: '200', ...labels }, Math.ceil(500 * random())] as const);
      expect(await counts(TWO, histogram(HTTP, ...groups), 'env=dev')).toEqual(
        Object.fromEntries(fates.map(([fate], index) => [fate, 10 * groups[index]![1]])),
      );
    }
  });

  test('is in the text and the page', async () => {
    const result = await run(ONE, `${WRITERS.nginx([...hundred(), { at: 1, ms: 1, path: '/metrics' }])}damaged\nlines`, { fits: false });
    for (const output of [calibrationText(result, false, {}).join('\n'), calibrationPage(result, '')])
      expect(output).toContain('103 requests: 100 matched, 1 monitoring, 0 refused, 2 dropped (2 unreadable)');
  });

  test('names too few requests as the reason for no comparison', async () => {
    expect(headline(await run(ONE, WRITERS['k6 JSON'](hundred().slice(0, 9)))).text).toContain('too few to compare');
  });

  test('has the outgoing calls of a sidecar apart', async () => {
    const log = WRITERS.Istio(hundred());
    expect(await counts(ONE, log + log.replaceAll('inbound|80||', 'outbound|80||pay.shop.svc'))).toEqual({ matched: 100, outgoing: 100 });
  });
});

describe('nothing is fitted to', () => {
  const twice = (text: string, word: string, other: string): string => text + text.replaceAll(word, other);
  const spans = WRITERS.Zipkin(hundred()).replaceAll('"tags":{', '"tags":{"deployment.environment":"prod",');

  test.each([
    ['scrapes', WRITERS.nginx(hundred({ path: '/metrics' })), { monitoring: 100 }, /only scrapes/],
    ['probes of any path', WRITERS.Envoy(hundred()).replaceAll('curl', 'kube-probe'), { monitoring: 100 }, /only scrapes/],
    ['401s', WRITERS.nginx(hundred({ status: 401 })), { refused: 100 }, /4xx for 100%/],
    [
      'a test whose token expires',
      WRITERS['k6 JSON']([...hundred(), ...hundred({ status: 401 })]),
      { refused: 100, matched: 100 },
      /4xx for 50%/,
    ],
    ['mostly 401s', histogram(HTTP, [{ code: '401' }, 90], [{ code: '200' }, 10]), { refused: 900, matched: 100 }, /4xx for 90%/],
  ])('%s', async (_, source, parts, gap) => {
    const result = await run(ONE, source);
    expect(result).toMatchObject({ fit: null, edits: [], gaps: [expect.stringMatching(gap)] });
    expect(partsOf(result)).toEqual(parts);
  });

  test('times that contain refusals', async () => {
    const source = `http_requests_total{code="200"} 70\nhttp_requests_total{code="401"} 30\n${HTTP}_count 100\n${HTTP}_sum 1`;
    const result = await run(ONE, source);
    expect([result.edits, partsOf(result)]).toEqual([[], { matched: 70, refused: 30 }]);
    expect(await counts(ONE, source.replace(/.*\n/, '').replace('30', '100'))).toEqual({ refused: 100 });
  });

  test.each([
    ['namespace=staging', histogram(HTTP, [{ namespace: 'shop' }, 10], [{ namespace: 'staging' }, 10])],
    ['cluster=eu-dev', histogram(HTTP, [{ cluster: 'eu-prod' }, 10], [{ cluster: 'eu-dev' }, 10])],
    ['upstream=shop-qa-api-80', twice(WRITERS['ingress-nginx'](hundred()), 'shop-api', 'shop-qa-api')],
    ['environment=dev', spans + spans.replaceAll('"prod"', '"dev"').replaceAll(':"t', ':"u')],
  ])('a mix of environments, until %s is ignored', async (other, source) => {
    const result = await run(ONE, source);
    expect(result).toMatchObject({ verdict: 'unknown', edits: [], gaps: [expect.stringContaining(other)] });
    expect(partsOf(result)).toEqual({ environments: 200 });
    expect(await counts(ONE, source, other)).toEqual({ matched: 100, ignored: 100 });
    expect(await counts(ONE, source, other.replace(/=.*/, ''))).toEqual({ matched: 200 });
  });
});

test.each([
  ['/ping', 'route: "GET /ping"', 'curl', 'matched'],
  ['/ping', 'route: "/*"', 'curl', 'monitoring'],
  ['/projects/7/metrics', '', 'curl', 'matched'],
  ['/news/health', '', 'Mozilla', 'matched'],
])('%s with `%s` from %s is %s', async (path, route, agent, fate) => {
  const log = WRITERS.nginx(hundred({ path })).replaceAll('curl', agent);
  expect(await counts(ONE.replace('get {', `get { ${route} `), log)).toEqual({ [fate]: 100 });
});

describe('Prometheus', () => {
  test.each([
    ['istio_request_duration_milliseconds', 'grpc_response_status', { response_code: '200' }, ['0', '14', '16']],
    ['grpc_server_handling_seconds', 'grpc_code', {}, ['OK', 'DeadlineExceeded', 'NotFound']],
    ['rpc_server_duration_milliseconds', 'rpc_grpc_status_code', {}, ['0', '99', '7']],
  ])('%s has the status of gRPC', async (name, label, others, codes) => {
    const result = await run(ONE, histogram(name, ...codes.map((code) => [{ ...others, [label]: code }, 300] as const)), { fits: false });
    expect(valueOf(result, 'errors')).toMatchObject({ measured: 0.5, verdict: 'drifted' });
    expect(partsOf(result)).toEqual({ matched: 6000, refused: 3000 });
  });

  test('counts the series of redundant servers once, and services in their own namespaces together', async () => {
    expect(await counts(ONE, histogram(HTTP, [{ prometheus_replica: 'a' }, 10], [{ prometheus_replica: 'b' }, 10]))).toEqual({
      matched: 100,
      duplicate: 100,
    });
    expect(await counts(TWO, histogram(HTTP, [{ namespace: 'a' }, 10], [{ job: 'finder', namespace: 'b' }, 10]))).toEqual({ matched: 200 });
  });

  test('an answer with warnings is a gap', async () => {
    expect((await read(histogram(HTTP, [{}, 10]).replace('{', '{"warnings":["partial"],'))).gaps?.join()).toContain('warnings');
  });

  test('takes the errors from the counter beside a histogram', async () => {
    const scrape = `shop_requests_total{method="GET",path="/items",status="200"} 900
shop_requests_total{method="GET",path="/items",status="500"} 100
cache_requests_total{status="hit"} 7000
shop_request_latency_seconds_count{path="/items"} 1000
shop_request_latency_seconds_sum{path="/items"} 200`;
    const result = await run(TWO, scrape);
    expect([valueOf(result, 'errors'), valueOf(result, 'mean')]).toMatchObject([{ measured: 0.1, verdict: 'drifted' }, { measured: 0.2 }]);
    expect(partsOf(result)).toEqual({ matched: 1000 });
  });
});

test('spans and lines of Envoy have the status of gRPC', async () => {
  const spans = WRITERS.Zipkin(hundred()).replaceAll('"tags":{', '"tags":{"grpc.status_code":"UNAVAILABLE",');
  const log = WRITERS['Istio as JSON'](hundred()).replaceAll('{', '{"grpc_status":"Unavailable",');
  for (const source of [spans, log]) expect(periodsOf(await read(source))[0]?.errors?.value).toBe(1);
});

describe('wrk', () => {
  const wrk = (path: string, ms: number): string =>
    `Running 30s test @ http://localhost:8000${path}\n  2 threads and 4 connections\n    Latency ${ms}ms 9ms 1s 70%\n  ${120_000 / ms} requests in 30s\nRequests/sec: ${4000 / ms}\n`;

  test('measures the flow of each URL', async () => {
    expect(await run(TWO, wrk('/search?q=a', 200), { noise: 0.05 })).toMatchObject({ verdict: 'agrees', edits: [], unmeasured: ['items'] });
    const result = await run(TWO, wrk('/search', 200) + wrk('/else', 500) + wrk('/items', 10), { noise: 0.05 });
    expect([result.verdict, result.edits, partsOf(result)]).toEqual(['agrees', [], { matched: 12_600, unmatched: 240 }]);
  });

  test('does not take one URL for all flows, or several for one', async () => {
    expect((await run(TWO, wrk('/else', 500))).fit).toBeNull();
    expect((await run(ONE, wrk('/a', 10) + wrk('/b', 500))).fit).toBeNull();
  });
});

test.each([
  [49.83, { users: 50 }],
  [30, { unsteady: true }],
])('a summary of k6 with 7 to 50 users and %d iterations of 1 s per second is %o', async (rate, period) => {
  const metrics = {
    http_reqs: { count: 15_000, rate },
    iterations: { rate },
    iteration_duration: { avg: 1001 },
    vus: { min: 7, max: 50 },
    vus_max: { max: 50 },
  };
  expect(periodsOf(await read(JSON.stringify({ metrics })))).toMatchObject([period]);
});

describe('pg_stat_statements', () => {
  const DESIGN = `${ONE.replace('-> api', '-> api -> db')}\nsql_database db { engine: postgres }`;
  const HEAD = 'queryid,query,calls,total_exec_time\n';

  test('names the calls that are left out', async () => {
    const result = await run(DESIGN, `${HEAD}1,DO $$ x $$,960,9\n2,SELECT a,40,40\n3,COMMIT,5,1\n4,SELECT * FROM pg_stat_activity,2,1`);
    expect(partsOf(result)).toEqual({ matched: 40, statement: 960, 'set-up': 5, monitoring: 2 });
    expect(result.gaps.join()).toContain('96%');
  });

  test('takes the growth between appended readings, and adds the rows of two users', async () => {
    const reading = (calls: number): string => `1,SELECT a,${calls},${calls}\n2,SELECT b,${calls},${calls}\n`;
    expect(await counts(DESIGN, HEAD + [1000, 1100, 1300].map(reading).join(''))).toEqual({ matched: 600 });
    expect(await counts(DESIGN, `${HEAD}${reading(1000)}1,SELECT a,5,5`)).toEqual({ matched: 2005 });
  });
});

test.each([
  ['duration=49.70ms', 'nginx log', 0.0497],
  ['duration_ms=50', 'nginx log', 0.05],
  ['duration=49.70xs', 'nginx log', undefined],
  ['duration=49700us', 'Apache log', 0.0497],
  ['431 5120', 'nginx log', undefined],
  ['443', 'nginx log', undefined],
  ['1 "api@docker" "http://10.0.0.1:80" 500ms', 'Traefik log', 0.5],
])('a line that ends in `%s` is of the format %s, with %s s', async (end, format, mean) => {
  const result = await read(WRITERS.nginx(hundred()).replaceAll(/rt=.*/g, end));
  expect([result.format, periodsOf(result)[0]?.latency?.mean?.value]).toEqual([format, mean && expect.closeTo(mean, 6)]);
});

test.each([
  ['Apache', '/?q=\\"a\\"'],
  ['Traefik', '/?q="a"'],
] as const)('%s has quotes in the target %s', async (name, path) => {
  expect(periodsOf(await read(WRITERS[name](hundred({ path }))), 'GET /')).toMatchObject([{ requests: 100 }]);
});

test.each([
  ['Apache', 101],
  ['Traefik', 0],
  ['Traefik as JSON', 0],
] as const)('%s has a WebSocket with the status %d', async (name, status) => {
  expect((await read(WRITERS[name]([...hundred(), { at: 5, ms: 2000, status }]))).excluded).toEqual({ connection: 1 });
});

test('the dummy connections of Apache are monitoring', async () => {
  expect((await read(WRITERS.Apache(hundred()).replace('GET /', 'OPTIONS *'))).excluded).toEqual({ monitoring: 1 });
});

test.each([
  ['some are under 10', (index: number) => ({ ms: index % 10 === 0 ? 0.002 : 0.5 })],
  ['later requests end first', (index: number) => (index % 10 === 5 ? { at: index / 10 - 1, ms: 1.5 } : { ms: 0.5 })],
])('unnamed durations are not microseconds when %s', async (_, each) => {
  const log = WRITERS.Apache(evenly(0, 10, 10, each)).replaceAll(' 0/', ' ');
  expect((await read(log)).notes).toContainEqual(expect.objectContaining({ code: 'no-durations' }));
});

test.each([
  [1, 0.3],
  [500, undefined],
])('a run of wrk with %d timeouts has the mean %s', async (late, mean) => {
  const result = await read(
    `Running 1m test @ http://shop/\nLatency 300ms 4ms\n6000 requests in 1m\nSocket errors: connect 0, read 0, write 0, timeout ${late}\nRequests/sec: 100`,
  );
  expect(periodsOf(result)[0]?.latency?.mean?.value).toBe(mean);
  expect(result.notes).toContainEqual(expect.objectContaining({ code: 'timeouts' }));
});

test('a span of Zipkin fails by the status of OpenTelemetry', async () => {
  const spans = WRITERS.Zipkin(hundred()).replaceAll('"tags":{', '"tags":{"otel.status_code":"ERROR",');
  expect(periodsOf(await read(spans))[0]?.errors?.value).toBe(1);
});

test('Envoy Gateway has its own keys', async () => {
  const log = WRITERS['Istio as JSON'](hundred({ path: '/items' })).replaceAll('"path"', '"x-envoy-origin-path"');
  const result = await read(log.replace('{', '{"user-agent":"kube-probe",'));
  expect([result.excluded, periodsOf(result, 'GET /items')]).toMatchObject([{ monitoring: 1 }, [{ requests: 99 }]]);
});

test.each(['proxy-1  | ', '2026-03-02T00:00:00.1Z stdout F '])('a line of JSON can follow `%s`', async (prefix) => {
  expect(periodsOf(await read(WRITERS['Traefik as JSON'](hundred()).replaceAll('{', `${prefix}{`)))).toMatchObject([{ requests: 100 }]);
});

test('the design does not explain a run in which all requests fail', async () => {
  const { fit } = await run(
    TWO,
    'Running 6s test @ http://shop/items\n1 threads and 2 connections\n120 requests in 6s\nNon-2xx or 3xx responses: 120\nRequests/sec: 20',
  );
  expect(fit?.notes[0]).toContain('against 100% measured');
});
