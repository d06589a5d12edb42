import { describe, expect, test } from 'vitest';
import { readMeasurements } from '../../../../src/features/calibrate/read/index.js';
import { K6_TEXT, LOCUST_STATS, locustHistory, rangeQuery, redisInfo, scrape, statements, WRK2 } from './samples.js';
import { codesOf, errorOf, namesOf, periodsOf, read, START } from './support.js';

const near = (value: number): object => ({ value: expect.closeTo(value, 6) });

describe('summaries', () => {
  const metrics = {
    http_req_duration: { avg: 91 },
    'http_req_duration{expected_response:true}': { avg: 100, med: 0.85, 'p(90)': 1500, 'p(95)': 61_500 },
    http_req_failed: { passes: 100, fails: 900 },
    http_reqs: { count: 1000, rate: 50 },
    vus: { min: 5, max: 5 },
    vus_max: { max: 5 },
  };

  test.each([
    ['text', K6_TEXT],
    ['older text with colours', K6_TEXT.replace('100 out of 1000', '\x1b[36m✓ 100\x1b[0m ✗ 900')],
    ['--summary-export', JSON.stringify({ metrics })],
    ['handleSummary', JSON.stringify({ metrics: Object.fromEntries(Object.entries(metrics).map(([name, values]) => [name, { values }])) })],
  ])('k6: %s', async (_, text) => {
    const result = await read(text);
    expect(periodsOf(result)).toMatchObject([
      {
        users: 5,
        duration: 20,
        rate: near(50),
        errors: near(0.1),
        latency: { mean: near(0.1), p50: near(0.00085), p90: near(1.5), p95: near(61.5) },
      },
    ]);
    expect(codesOf(result)).toEqual(['summary', 'failed-requests', 'coordinated-omission']);
  });

  test('k6 without a successful request has no latency', async () => {
    const result = await read(
      JSON.stringify({ metrics: { http_req_duration: { avg: 0 }, http_req_failed: { passes: 9 }, http_reqs: { count: 9, rate: 1 } } }),
    );
    expect(periodsOf(result)[0]?.latency).toBeUndefined();
    expect(codesOf(result)).toContain('all-failed');
  });

  test('k6 with a changing number of users is not steady', async () => {
    expect(periodsOf(await read(K6_TEXT.replace('min=5', 'min=1')))[0]?.unsteady).toBe(true);
  });

  test('wrk2 gives only corrected latencies, and wrk a closed load', async () => {
    const [period] = periodsOf(await read(WRK2));
    expect(period).toMatchObject({
      rate: near(2000),
      errors: near(0.01),
      includesFailures: true,
      latency: { mean: near(0.06), p50: near(0.008), p95: near(0.5), p99: near(1.25) },
    });
    expect([period?.users, period?.latency?.p90]).toEqual([undefined, undefined]);
    expect(periodsOf(await read(WRK2.replace(/.*(?:calibration|HdrHistogram).*\n/g, '')))[0]?.users).toBe(100);
  });

  test('Locust names the failed requests in its latencies, and its list of failures is skipped', async () => {
    const result = await read(LOCUST_STATS, 'Method,Name,Error,Occurrences\nGET,/,x,1');
    expect(namesOf(result)).toEqual(['total', 'POST /buy', 'GET /items/:id']);
    expect(periodsOf(result)).toMatchObject([{ errors: near(0.5), includesFailures: true, latency: { p99: near(0.15) } }]);
    expect(periodsOf(result, 'GET /items/:id')).toMatchObject([{ rate: near(4), latency: { mean: near(0.025) } }]);
    expect(codesOf(result)).toEqual(['summary', 'coordinated-omission', 'failures-in-latency', 'skipped-files']);
  });

  test('Locust, after a spreadsheet added separators of thousands and mixed the line ends', async () => {
    const text = 'Type;Name;Request Count;Failure Count;Requests/s;99%\nGET;/a;1;0;1;1\r;Aggregated;1.200;0;10,5;2.000\r\n';
    expect(periodsOf(await read(text))).toMatchObject([{ requests: 1200, rate: near(10.5), latency: { p99: near(2) } }]);
  });

  test('the history of Locust gives the mean of each step, and no percentile of the run so far', async () => {
    const periods = periodsOf(await read(locustHistory()));
    expect(periods).toMatchObject([
      { users: 10, rate: near(50), latency: { mean: near(0.02) } },
      { users: 20, rate: near(80), latency: { mean: near(0.045) } },
    ]);
    expect(periods[1]?.latency?.p99).toBeUndefined();
  });
});

describe('Prometheus', () => {
  const at = (seconds: number, text: string): { text: string; modified: number } => ({ text, modified: START + seconds });

  test('two scrapes give the time between them, in any order', async () => {
    const result = await read(at(100, scrape(6000)), at(0, scrape(5000)));
    expect(periodsOf(result, '/orders/{id}')).toMatchObject([
      {
        duration: 100,
        rate: near(11),
        errors: near(1 / 11),
        latency: { mean: near(0.075), p50: { value: expect.closeTo(0.075, 6), noise: expect.closeTo(0.025, 6) } },
      },
    ]);
    expect(codesOf(result)).toEqual(['failed-requests', 'file-times', 'buckets']);
  });

  test('scrapes of two replicas are added', async () => {
    const result = await read(at(0, scrape(0)), at(1, scrape(500, START - 50)), at(100, scrape(1000)), at(101, scrape(2500, START - 50)));
    expect(periodsOf(result)).toMatchObject([{ rate: near(33) }]);
  });

  test('one scrape, or two with a restart, give times and no rate', async () => {
    for (const [code, result] of [
      ['one-reading', await read(at(0, scrape(1000)))],
      ['counter-reset', await read(at(0, scrape(5000)), at(100, scrape(1000, START + 50)))],
    ] as const) {
      expect(periodsOf(result)).toMatchObject([{ requests: 1100, latency: { mean: near(0.075) } }]);
      expect(periodsOf(result)[0]?.rate).toBeUndefined();
      expect(codesOf(result)).toContain(code);
    }
  });

  test('scrapes with the same time are refused', async () => {
    expect(await errorOf(at(0, scrape(1000)), at(0, scrape(2000)))).toContain('changed at the same time');
  });

  test("HAProxy's exporter has its own clock", async () => {
    const exported = (uptime: number, count: number): string => `haproxy_process_uptime_seconds ${uptime}
haproxy_process_start_time_seconds ${START}
haproxy_backend_http_responses_total{proxy="api",code="2xx"} ${count}
haproxy_backend_http_responses_total{proxy="api",code="5xx"} 0
haproxy_backend_active_servers{proxy="api"} 3
haproxy_backend_queue_time_average_seconds{proxy="api"} 0.05
haproxy_backend_response_time_average_seconds{proxy="api"} 0.2
`;
    expect(periodsOf(await read(exported(10, 100) + exported(70, 1900)), 'api')).toMatchObject([
      { rate: near(30), replicas: 3, latency: { mean: near(0.25) }, withoutQueue: { mean: near(0.2) } },
    ]);
  });

  test('a day of counters gives hourly rates and replicas, across a reset', async () => {
    const counter = (resetAt: number): number[] => {
      let count = 0;
      return Array.from({ length: 145 }, (_, index) => (count = (index === resetAt ? 0 : count) + (index > 72 ? 6000 : 600)));
    };
    const labels = { __name__: 'http_requests_total', job: 'api', code: '200' };
    const result = await read(
      rangeQuery(
        [
          [{ ...labels, pod: 'a' }, counter(30)],
          [{ ...labels, pod: 'b' }, counter(-1)],
        ],
        600,
      ),
    );
    expect(periodsOf(result, 'api')).toMatchObject([
      { rate: near(2), replicas: 2 },
      { rate: near(20), replicas: 2 },
    ]);
    expect(result.series[0]?.hourlyRates).toEqual([...Array<number>(12).fill(2), ...Array<number>(12).fill(20)]);
    expect(codesOf(result)).toEqual(['counter-reset']);
  });

  test('two metrics of the same requests count once, and a mesh gives calls', async () => {
    const labels = { source_workload: 'web', destination_workload: 'api', reporter: 'destination', response_code: '200' };
    const counts = [0, 600];
    const result = await read(
      rangeQuery([
        [{ ...labels, __name__: 'istio_requests_total' }, counts],
        [{ ...labels, __name__: 'istio_requests_total', reporter: 'source' }, counts],
        [{ ...labels, __name__: 'istio_request_duration_milliseconds_count' }, counts],
        [{ ...labels, __name__: 'istio_request_duration_milliseconds_sum' }, [0, 6000]],
      ]),
    );
    expect(periodsOf(result, 'web -> api')).toMatchObject([{ rate: near(10), latency: { mean: near(0.01) } }]);
  });

  test('a result without the name of a metric takes its meaning from the name of its file', async () => {
    const file = (name: string, value: number) => ({
      name,
      chunks: [new TextEncoder().encode(rangeQuery([[{ route: '/a' }, [value, value, value]]]))],
    });
    const result = await readMeasurements([file('rate.json', 20), file('p99-ms.json', 250)]);
    expect('error' in result ? result : periodsOf(result[0]!, '/a').at(-1)).toMatchObject({ rate: near(20), latency: { p99: near(0.25) } });
    expect(await readMeasurements([file('answer.json', 1)])).toEqual({
      error: expect.stringContaining('answer.json has no name of a metric'),
    });
  });
});

describe('Redis INFO', () => {
  test('two readings leave out the cold start and the monitoring', async () => {
    const result = await read(redisInfo('a', 0, 100, 1000, 100), redisInfo('a', 50, 150, 3000, 1900));
    expect(periodsOf(result, 'redis')).toMatchObject([{ rate: near(40), hitRatio: near(0.9), withoutQueue: { mean: near(1e-5) } }]);
  });

  test('after a restart, the later reading counts alone', async () => {
    const result = await read(redisInfo('a', 0, 100, 1000, 100), redisInfo('b', 50, 20, 4000, 2000));
    expect(periodsOf(result, 'redis')).toMatchObject([{ rate: near(200), hitRatio: near(0.5) }]);
    expect(codesOf(result)).toContain('counter-reset');
  });

  test('the servers of a cluster are added', async () => {
    expect(periodsOf(await read(redisInfo('a', 0, 100, 1000, 100), redisInfo('b', 0, 50, 1000, 900)), 'redis')).toMatchObject([
      { rate: near(30), hitRatio: near(0.5) },
    ]);
  });
});

describe('pg_stat_statements', () => {
  test('two snapshots give reads and writes', async () => {
    const result = await read(statements(0, 1000, 9000), statements(100, 3000, 13_000));
    expect(periodsOf(result, 'postgresql read')).toMatchObject([{ rate: near(20), withoutQueue: { mean: near(0.002) } }]);
    expect(periodsOf(result, 'postgresql write')).toMatchObject([{ rate: near(2), withoutQueue: { mean: near(0.02) } }]);
  });

  test('a reset leaves the times, and no rate', async () => {
    const result = await read(statements(0, 3000, 9000), statements(100, 1000, 5000));
    expect(periodsOf(result, 'postgresql read')).toEqual([
      { requests: 1000, withoutQueue: expect.objectContaining({ mean: expect.objectContaining(near(0.005)) }) },
    ]);
    expect(codesOf(result)).toContain('counter-reset');
  });

  test('the table of psql can have queries with bars and several lines', async () => {
    const table = [
      ' query | calls | mean_exec_time',
      '---+---+---',
      ' WITH x AS (SELECT a || b) +| 10 | 4',
      ' DELETE FROM t |  | ',
      ' SELECT 1 | 30 | 2',
      '(2 rows)',
    ];
    const result = await read(table.join('\n'));
    expect(['postgresql write', 'postgresql read'].map((name) => periodsOf(result, name)[0]?.requests)).toEqual([10, 30]);
  });
});

test('summaries and counters give no address, query string or literal', async () => {
  const texts = [
    WRK2,
    LOCUST_STATS,
    scrape(1000),
    redisInfo('a', 0, 100, 1000, 100),
    statements(0, 1000, 9000),
    'url,rate,mean ms,note\n/a?k=hunter2,1,1,203.0.113.77',
  ];
  for (const text of texts) expect(JSON.stringify(await read(text))).not.toMatch(/hunter2|203\.0/);
  expect(await errorOf('rate,mean ms\n203.0.113.77,1')).not.toContain('203.0');
  expect(await errorOf('{"status":"error","errorType":"bad_data","error":"hunter2"}')).toBe('file1 is the answer to a query that failed');
});
