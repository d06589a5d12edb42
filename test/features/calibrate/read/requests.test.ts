import { describe, expect, test } from 'vitest';
import { CLIENT, evenly, haproxyLine, JMETER_HEADINGS, jmeterRow, k6Point, nginxLine, otlpBatch, otlpSpan, WRITERS } from './samples.js';
import { attempt, codesOf, errorOf, namesOf, periodsOf, read, START } from './support.js';

describe.each(Object.entries(WRITERS))('%s', (_, write) => {
  test('has the rate of all requests, and the latency of successful ones', async () => {
    const requests = evenly(0, 20, 10, (index) =>
      index % 5 === 0 ? { ms: 2, status: 503, path: '/buy' } : { ms: index % 2 === 0 ? 100 : 300, path: `/items/${index}` },
    );
    const result = await read(write(requests));
    const [total, ...others] = periodsOf(result);
    expect(others).toEqual([]);
    expect(total).toMatchObject({ requests: 200, errors: { value: 0.2 } });
    expect(total?.rate?.value).toBeCloseTo(10, 1);
    expect(total?.latency?.mean?.value).toBeCloseTo(0.2, 6);
    expect(total?.latency?.p90?.value).toBeCloseTo(0.3, 6);
    expect(Math.abs(total!.start! - START)).toBeLessThan(1);
    expect(periodsOf(result, 'GET /items/:id')[0]?.requests).toBe(160);
    expect(periodsOf(result, 'GET /buy')[0]?.latency).toBeUndefined();
    expect(codesOf(result)).toContain('failed-requests');
  });

  test('gives no address, query string or token', async () => {
    const paths = [
      '/a?token=hunter2',
      '/a;jsessionid=hunter2',
      '/a%3Fk=hunter2',
      '/a#hunter2',
      `/ip/${CLIENT}`,
      '/u/hunter2@example.com',
      '/k/sk_live_hunter2Zq81',
      '/k/aGunterXQzRkWpLmN',
    ];
    const text = write(evenly(0, 8, 2, (index) => ({ ms: 5, path: paths[index % paths.length]! })));
    const result = await read(text);
    expect(
      namesOf(result)
        .filter((name) => name.startsWith('GET'))
        .sort(),
    ).toEqual(['GET /a', 'GET /ip/:id', 'GET /k/:id', 'GET /u/:id']);
    const damaged = [
      await attempt(text.slice(0, -30)),
      await attempt(text.replaceAll('"', '')),
      await attempt(text.replaceAll('2026', 'x')),
    ];
    expect(JSON.stringify([result, damaged])).not.toMatch(/unter|203\.0|10\.0\.0\./);
  });
});

describe('logs', () => {
  const steady = evenly(0, 30, 10, (index) => ({ ms: 50, server: index % 3 }));

  test('HAProxy has the wait in its queue apart, and ignores the time of a slow client', async () => {
    const [api] = periodsOf(await read(WRITERS.HAProxy(steady)), 'api');
    expect(api?.latency?.mean?.value).toBeCloseTo(0.05, 6);
    expect(api?.withoutQueue?.mean?.value).toBeCloseTo(0.049, 6);
  });

  test.each([
    ['nginx', 'upstream'],
    ['ingress-nginx', 'shop-api-80'],
    ['HAProxy', 'api'],
    ['ALB', 'api'],
  ] as const)('%s gives the replicas that answer at the same time, also during a deployment', async (format, name) => {
    const replaced = steady.map((request) => ({ ...request, server: request.server! + (request.at > 20 ? 3 : 0) }));
    expect(periodsOf(await read(WRITERS[format](replaced)), name)[0]?.replicas).toBe(3);
  });

  test('nginx: durations without names, and the sum of retries', async () => {
    const result = await read(steady.map((each) => nginxLine(each).replace(/rt=.*/, '0.050 0.010, 0.030')).join('\n'));
    expect(periodsOf(result)[0]?.latency?.mean?.value).toBeCloseTo(0.05, 6);
    expect(periodsOf(result, 'upstream')[0]?.latency?.mean?.value).toBeCloseTo(0.04, 6);
    expect(codesOf(result)).toEqual(['assumed-field']);
  });

  test('a log with two formats has the rate of both, and names the lines of a third', async () => {
    const lines = steady.map((each, index) => (index < 100 ? nginxLine(each).replace(/ rt=.*/, '') : nginxLine(each)));
    const result = await read([...lines, `2026/03/02 00:00:31 [error] client: ${CLIENT}`].join('\n'));
    expect(periodsOf(result)).toMatchObject([{ requests: 300, rate: { value: 10 } }]);
    expect(periodsOf(result)[0]?.latency?.mean?.value).toBeCloseTo(0.05, 6);
    expect(codesOf(result)).toEqual(['skipped-lines', 'two-formats']);
  });

  test('files of replicas are added, and a copy is refused', async () => {
    const [a, b] = [20, 30].map((rate) => WRITERS.nginx(evenly(0, 30, rate, () => ({ ms: 5 }))));
    const result = await read(a!, b!);
    expect(periodsOf(result)[0]?.rate?.value).toBe(50);
    expect(codesOf(result)).toEqual(['parallel-logs']);
    expect(await errorOf(a!, a!)).toBe('file2 has the same requests as another file; pass only one of them');
  });

  describe('time zones', () => {
    const day = Array.from({ length: 24 }, (_, hour) =>
      evenly(hour * 3600, 3600, (hour === 9 ? 120 : 12) / 3600, () => ({ ms: 5 })),
    ).flat();
    const peakOf = ({ series }: Awaited<ReturnType<typeof read>>): number => series[0]!.hourlyRates!.findIndex((rate) => rate > 0.02);

    test('hours are those of UTC, also when the offset changes within a log', async () => {
      const result = await read(day.map((each) => nginxLine(each, each.at < 7200 ? 1 : 2)).join('\n'));
      expect(peakOf(result)).toBe(9);
      expect(result.series[0]?.hourlyRates?.slice(8, 10)).toEqual([12 / 3600, 120 / 3600]);
      expect(codesOf(result)).not.toContain('time-zone');
    });

    test('the local time of HAProxy gets a note, or the offset of syslog', async () => {
      const local = day.map((each) => haproxyLine({ ...each, at: each.at + 7200 }));
      const plain = await read(local.join('\n'));
      expect([peakOf(plain), codesOf(plain).includes('time-zone')]).toEqual([11, true]);
      const logged = await read(
        local.map((line, index) => `${new Date((START + day[index]!.at) * 1000).toISOString()} lb haproxy[1]: ${line}`).join('\n'),
      );
      expect([peakOf(logged), codesOf(logged).includes('time-zone')]).toEqual([9, false]);
    });

    test('a part of a day has no hourly rates', async () => {
      expect((await read(WRITERS.nginx(day.slice(0, 300)))).series[0]?.hourlyRates).toBeUndefined();
    });
  });
});

describe('load tests', () => {
  test('the tags of an exported k6 script give steps and flows, without the warm-up', async () => {
    const step = (name: string, from: number, rate: number, ms: number): string[] =>
      evenly(from, 10, rate, () => ({ ms })).map((each) => k6Point(each, { step: name, flow: 'browse' }));
    const dropped = JSON.stringify({ metric: 'dropped_iterations', type: 'Point', data: { value: 4 } });
    const result = await read([...step('warmup', 0, 5, 900), ...step('50', 10, 10, 20), ...step('52', 20, 10.4, 30), dropped].join('\n'));
    expect(periodsOf(result, 'GET browse').map(({ rate, latency }) => [rate?.value.toFixed(1), latency?.p50?.value])).toEqual([
      ['10.0', 0.02],
      ['10.4', 0.03],
    ]);
    expect(codesOf(result)).toEqual(['warm-up', 'coordinated-omission']);
  });

  test('a closed load has a period for each number of users, even when the throughput is saturated', async () => {
    const requests = [...evenly(0, 10, 20, () => ({ ms: 100, users: 2 })), ...evenly(10, 10, 20, () => ({ ms: 400, users: 8 }))];
    const result = await read(WRITERS['JMeter CSV'](requests));
    expect(periodsOf(result).map(({ users, latency }) => [users, latency?.p50?.value])).toEqual([
      [2, 0.1],
      [8, 0.4],
    ]);
    expect(codesOf(result)).toEqual(['coordinated-omission']);
  });

  test('JMeter counts each request once: without transactions, and with its redirects', async () => {
    const transaction = 'Number of samples in transaction : 1, number of failing samples : 0';
    const csv = evenly(0, 10, 2, () => ({ ms: 50 })).flatMap((each) => [
      jmeterRow({ ...each, path: '/home' }),
      jmeterRow({ ...each, ms: 20, path: '/home-0' }),
      jmeterRow({ ...each, ms: 70, path: '/visit' }, transaction),
    ]);
    const sample = (label: string, ms: number, at: number): string => `t="${ms}" ts="${(START + at) * 1000}" s="true" lb="GET ${label}"`;
    const xml = Array.from(
      { length: 20 },
      (_, at) =>
        `<sample ${sample('/visit', 70, at)} rm="${transaction}"><httpSample ${sample('/home', 50, at)}>\n<httpSample ${sample('/x', 20, at)}/></httpSample></sample>`,
    );
    for (const text of [[JMETER_HEADINGS, ...csv].join('\n'), `<testResults>${xml.join('\n')}`]) {
      const result = await read(text);
      expect(namesOf(result).sort()).toEqual(['GET /home', 'GET /visit', 'total']);
      expect(periodsOf(result)).toMatchObject([{ requests: 20, latency: { p50: { value: 0.05 } } }]);
      expect(codesOf(result)).toContain('parent-samples');
    }
  });

  test('a character can lie in two chunks of a file', async () => {
    const result = await read(WRITERS.Gatling(evenly(0, 100, 30, () => ({ ms: 5, path: '/商品一覧表示画面' }))));
    expect(namesOf(result)).toEqual(['total', 'GET /商品一覧表示画面']);
  });

  test('a binary log of Gatling gets advice', async () => {
    expect(await errorOf('\0\0\0\0\x063.14.3\0\0\0\x05shop')).toContain('is a binary log of Gatling');
  });
});

describe('traces', () => {
  const traces = (root: object): string =>
    evenly(0, 10, 10, () => ({ ms: 100 }))
      .flatMap(({ at }, trace) => [
        otlpBatch(
          'stock',
          [
            otlpSpan(trace, 'c', 'b', 2, at + 0.01, 60, {}),
            otlpSpan(trace, 'd', 'c', 3, at + 0.02, 40, {
              'db.system': 'postgresql',
              'db.name': 'items',
              'db.statement': "SELECT 'hunter2'",
            }),
          ],
          `pod${trace % 2}`,
        ),
        otlpBatch('web', [
          otlpSpan(trace, 'a', '', 2, at, 100, { 'http.route': '/items/{id}', 'http.method': 'GET' }, root),
          otlpSpan(trace, 'b', 'a', 3, at + 0.01, 60, {}),
        ]),
      ])
      .join('\n');

  test('give routes, components with their own time, and calls', async () => {
    const result = await read(traces({}));
    expect(namesOf(result)).toEqual(['total', 'GET /items/:id', 'web', 'stock', 'web -> stock', 'items', 'items read', 'stock -> items']);
    expect(['web', 'stock', 'items'].map((name) => periodsOf(result, name)[0]?.ownTime?.p50?.value)).toEqual([0.04, 0.02, 0.04]);
    expect(periodsOf(result, 'stock')).toMatchObject([{ replicas: 2, latency: { p50: { value: 0.06 } } }]);
    expect(JSON.stringify(result)).not.toContain('hunter2');
  });

  test('are marked as sampled, or scaled by the probability that they state', async () => {
    const unknown = await read(traces({}));
    expect([unknown.sampled, codesOf(unknown)]).toEqual([true, ['sampled-traces']]);
    const quarter = await read(traces({ traceState: 'ot=th:c' }));
    expect(quarter.sampled).toBeUndefined();
    expect(periodsOf(quarter)[0]?.rate?.value).toBeCloseTo(40, 1);
  });

  test("in Jaeger's format", async () => {
    const tags = [
      { key: 'sampler.type', value: 'probabilistic' },
      { key: 'sampler.param', value: 0.1 },
    ];
    const data = evenly(0, 10, 2, () => ({ ms: 0 })).map(({ at }, traceID) => ({
      spans: [{ traceID, spanID: 'a', operationName: 'checkout', startTime: (START + at) * 1e6, duration: 5000, processID: 'p1', tags }],
      processes: { p1: { serviceName: 'web' } },
    }));
    const [web] = periodsOf(await read(JSON.stringify({ data })), 'web');
    expect([web?.rate?.value, web?.ownTime?.p50?.value]).toEqual([20, 0.005]);
  });
});
