// Small outputs of each tool.
import { START } from './support.js';

export interface Request {
  /** Seconds after `START`, and the latency in whole milliseconds. */
  readonly at: number;
  readonly ms: number;
  readonly path?: string;
  readonly status?: number;
  readonly server?: number;
  readonly users?: number;
}

/** Requests at a constant rate. */
export function evenly(from: number, seconds: number, rate: number, each: (index: number) => Omit<Request, 'at'>): Request[] {
  return Array.from({ length: Math.round(seconds * rate) }, (_, index) => ({ at: from + (index + 0.5) / rate, ...each(index) }));
}

const millisOf = (at: number): number => Math.round((START + at) * 1000);
const isoOf = (at: number): string => new Date(millisOf(at)).toISOString();
const logDate = (at: number): string => isoOf(at).replace(/^2026-03-(\d\d)T(.*)Z$/, '$1/Mar/2026:$2');

export const CLIENT = '203.0.113.77';

export function nginxLine({ at, ms, path = '/', status = 200, server = 1 }: Request, zone = 0): string {
  const seconds = (ms / 1000).toFixed(3);
  const time = `${logDate(at + ms / 1000 + zone * 3600).slice(0, -4)} +0${zone}00`;
  return `${CLIENT} - - [${time}] "GET ${path} HTTP/1.1" ${status} 2 "-" "curl/8.100" rt=${seconds} ua="10.0.0.${server}:80" urt="${seconds}"`;
}

function combinedLine({ at, path = '/', status = 200 }: Request): string {
  return `${CLIENT} - - [${logDate(at).slice(0, -4)} +0000] "GET ${path} HTTP/1.1" ${status} 2 "-" "curl/8.100"`;
}

function envoyLine({ at, ms, path = '/', status = 200 }: Request, details: string): string {
  return `[${isoOf(at)}] "GET ${path} HTTP/1.1" ${status} -${details} 0 2 ${ms} ${ms - 1} "${CLIENT}" "curl/8.100" "0f3a" "shop" "10.0.0.1:80"`;
}

export function haproxyLine({ at, ms, path = '/', status = 200, server = 1 }: Request): string {
  return `${CLIENT}:4000 [${logDate(at)}] entry api/s${server} 7/1/0/${ms - 1}/${ms + 7} ${status} 12 - - ---- 1/1/0/0/0 0/0 "GET ${path} HTTP/1.1"`;
}

export function k6Point({ at, ms, path = '/', status = 200 }: Request, tags: object = {}): string {
  const all = { method: 'GET', name: `https://${CLIENT}${path}`, status: String(status), expected_response: String(status < 400), ...tags };
  return JSON.stringify({ metric: 'http_req_duration', type: 'Point', data: { time: isoOf(at + ms / 1000), value: ms, tags: all } });
}

export function jmeterRow({ at, ms, path = '/', status = 200, users }: Request, message = 'OK'): string {
  return `${millisOf(at)},${ms},GET ${path},${status},"${message}",Group 1-1,${status < 400},${users ?? ''}`;
}

export const JMETER_HEADINGS = 'timeStamp,elapsed,label,responseCode,responseMessage,threadName,success,allThreads';

export function otlpSpan(
  trace: number,
  id: string,
  parent: string,
  kind: number,
  at: number,
  ms: number,
  attributes: object,
  rest: object = {},
): object {
  return {
    traceId: `t${trace}`,
    spanId: id,
    parentSpanId: parent,
    kind,
    name: 'span',
    startTimeUnixNano: `${millisOf(at)}000000`,
    endTimeUnixNano: `${millisOf(at) + ms}000000`,
    attributes: Object.entries(attributes).map(([key, stringValue]) => ({ key, value: { stringValue } })),
    ...rest,
  };
}

export function otlpBatch(service: string, spans: object[], pod = 'a'): string {
  const attributes = Object.entries({ 'service.name': service, 'k8s.pod.name': pod }).map(([key, stringValue]) => ({
    key,
    value: { stringValue },
  }));
  return JSON.stringify({ resourceSpans: [{ resource: { attributes }, scopeSpans: [{ spans }] }] });
}

const lines = (head: string[], line: (request: Request, index: number) => string) => (requests: readonly Request[]) =>
  [...head, ...requests.map((request, index) => line(request, index)), ''].join('\n');

/** The writers of the formats that have a record for each request. */
export const WRITERS = {
  nginx: lines([], (request) => nginxLine(request)),
  'nginx as JSON': lines([], ({ at, ms, path = '/', status = 200 }) =>
    JSON.stringify({
      msec: String(START + at + ms / 1000),
      remote_addr: CLIENT,
      request: `GET ${path} HTTP/1.1`,
      status,
      request_time: ms / 1000,
    }),
  ),
  'ingress-nginx': lines([], (request) => nginxLine(request).replace(/rt=(\S+) ua="(\S+)".*/, '80 $1 [shop-api-80] [] $2 2 $1 200 0f3a')),
  Apache: lines([], (request, index) => `${combinedLine(request)} ${index % 2 === 0 ? '' : '0/'}${request.ms * 1000}`),
  Traefik: lines([], (request, index) => `${combinedLine(request)} ${index} "api@docker" "http://10.0.0.1:80" ${request.ms}ms`),
  'Traefik as JSON': lines([], ({ at, ms, path = '/', status = 200 }) =>
    JSON.stringify({
      ClientHost: CLIENT,
      DownstreamStatus: status,
      Duration: ms * 1e6,
      RequestMethod: 'GET',
      RequestPath: path,
      StartUTC: isoOf(at),
    }),
  ),
  Envoy: lines([], (request) => envoyLine(request, '')),
  Istio: lines([], (request) => `${envoyLine(request, ' via_upstream - "-"')} inbound|80|| 127.0.0.6:1 10.0.0.1:80 ${CLIENT}:1 - default`),
  'Istio as JSON': lines([], ({ at, ms, path = '/', status = 200 }) =>
    JSON.stringify({ start_time: isoOf(at), method: 'GET', path, response_code: status, duration: ms, upstream_host: null }),
  ),
  Zipkin: (requests: readonly Request[]) =>
    JSON.stringify(
      requests.map(({ at, ms, path = '/', status = 200 }, index) => [
        {
          traceId: `t${index}`,
          id: 'a',
          kind: 'SERVER',
          name: 'get',
          timestamp: millisOf(at) * 1000,
          duration: ms * 1000,
          localEndpoint: { serviceName: 'api', ipv4: '10.0.0.1' },
          tags: { 'http.method': 'GET', 'http.path': path, 'http.status_code': String(status) },
        },
      ]),
    ),
  HAProxy: lines([], haproxyLine),
  ALB: lines(
    [],
    ({ at, ms, path = '/', status = 200, server = 1 }) =>
      `https ${isoOf(at + ms / 1000)} app/lb/1 ${CLIENT}:4000 10.0.0.${server}:80 0.001 ${(ms - 1) / 1000} 0.000 ${status} ${status} 0 57 "GET https://${CLIENT}:443${path} HTTP/1.1" "curl" - - arn:aws:elasticloadbalancing:eu-west-1:1:targetgroup/api/73e2`,
  ),
  'k6 JSON': lines([], (request) => k6Point(request)),
  'k6 CSV': lines(
    ['metric_name,timestamp,metric_value,expected_response,method,name,status,extra_tags'],
    ({ at, ms, path = '/', status = 200 }) =>
      `http_req_duration,${Math.floor(START + at + ms / 1000)},${ms},${status < 400},GET,http://${CLIENT}${path},${status},`,
  ),
  'JMeter CSV': lines([JMETER_HEADINGS], (request) => jmeterRow(request)),
  'JMeter XML': lines(
    ['<?xml version="1.0"?>', '<testResults version="1.2">'],
    ({ at, ms, path = '/', status = 200 }) =>
      `<httpSample t="${ms}" ts="${millisOf(at)}" rc="${status}" s="${status < 400}" lb="GET ${path}"/>`,
  ),
  Gatling: lines(
    [],
    ({ at, ms, path = '/', status = 200 }) =>
      `REQUEST\t\tGET ${path}\t${millisOf(at)}\t${millisOf(at) + ms}\t${status < 400 ? 'OK\t ' : `KO\tstatus.find.is(200), but actually found ${status}`}`,
  ),
  traces: lines([], ({ at, ms, path = '/', status = 200 }, index) =>
    otlpBatch('api', [
      otlpSpan(index, 'a', '', 2, at, ms, { 'http.method': 'GET', 'http.target': path, 'http.status_code': String(status) }),
    ]),
  ),
};

export const K6_TEXT = `
  █ TOTAL RESULTS
    http_req_duration..............: avg=91ms min=1ms med=80ms max=1m2s p(90)=200ms p(95)=300ms
      { expected_response:true }...: avg=100ms min=9ms med=850µs max=1m2s p(90)=1.5s p(95)=1m1.5s
    http_req_failed................: 10.00% 100 out of 1000
    http_reqs......................: 1000   50/s
    vus............................: 5      min=5 max=5
    vus_max........................: 5      min=5 max=5
`;

export const WRK2 = `Running 30s test @ http://${CLIENT}/?token=hunter2
  2 threads and 100 connections
  Thread calibration: mean lat.: 1 usec, rate sampling interval: 10 msec
    Latency    60.00ms  220.00ms   1.42s    93.67%
  Latency Distribution (HdrHistogram - Recorded Latency)
 50.000%    8.00ms
 99.000%    1.25s
      500.000     0.950000        37000        20.00
  Latency Distribution (HdrHistogram - Uncorrected Latency (measured without taking delayed starts into account))
 50.000%    3.00ms
 90.000%    4.00ms
 99.000%    6.00ms
  60000 requests in 30.00s, 19.83MB read
  Non-2xx or 3xx responses: 600
Requests/sec:   2000.00
`;

export const LOCUST_STATS = `Type,Name,Request Count,Failure Count,Average Response Time,Requests/s,50%,99%
GET,/items/1?token=hunter2,100,0,10,1,9,30
GET,/items/2,300,0,30,3,20,90
POST,/buy,600,500,5,6,3,200
,Aggregated,1000,500,13,10,4,150
`;

export function locustHistory(): string {
  let [count, time] = [0, 0];
  const rows = Array.from({ length: 60 }, (_, second) => {
    const [users, rate, ms] = second < 30 ? [10, 50, 20] : [20, 80, 45];
    [count, time] = [count + rate, time + rate * ms];
    return `${START + second},${users},,Aggregated,999,${count},0,${time / count}`;
  });
  return ['Timestamp,User Count,Type,Name,99%,Total Request Count,Total Failure Count,Total Average Response Time', ...rows].join('\r\r\n');
}

export function redisInfo(id: string, at: number, uptime: number, gets: number, hits: number): string {
  return `# Server
redis_version:7.2.0
run_id:${id}
server_time_usec:${(START + at) * 1e6}
uptime_in_seconds:${uptime}
total_commands_processed:${gets + 500}
keyspace_hits:${hits}
keyspace_misses:${gets - hits}
slave0:ip=${CLIENT},port=6379
cmdstat_get:calls=${gets},usec=${gets * 10},usec_per_call=10.00
cmdstat_ping:calls=500,usec=1,usec_per_call=0.00
`.replaceAll('\n', '\r\n');
}

export function statements(at: number, reads: number, readMs: number): string {
  return `now,toplevel,query,calls,total_exec_time,stddev_exec_time
${isoOf(at)},t,"SELECT a, b
FROM t WHERE name = 'hunter2 update'",${reads},${readMs},0
${isoOf(at)},t,WITH x AS (SELECT 1) UPDATE t SET a = $1,${reads / 10},${reads * 2},0
${isoOf(at)},f,SELECT nested(),${reads},${readMs},0
${isoOf(at)},t,BEGIN,${reads},1,0
`;
}

/** A histogram of successful requests of 75 ms, and a tenth as many fast failures. */
export function scrape(count: number, start = START - 100): string {
  const name = 'http_server_request_duration_seconds';
  const series = (status: number, own: number, fast: number, seconds: number): string[] => {
    const labels = `http_route="/orders/{id}",http_response_status_code="${status}",client_address="${CLIENT}"`;
    return [
      ...[
        ['0.05', fast],
        ['0.1', own],
        ['+Inf', own],
      ].map(([bound, value]) => `${name}_bucket{${labels},le="${bound}"} ${value}`),
      `${name}_sum{${labels}} ${own * seconds}`,
      `${name}_count{${labels}} ${own}`,
    ];
  };
  return [
    `# TYPE ${name} histogram`,
    `process_start_time_seconds ${start}`,
    ...series(200, count, 0, 0.075),
    ...series(503, count / 10, count / 10, 0.001),
    '',
  ].join('\n');
}

export function rangeQuery(series: [labels: object, values: number[]][], step = 60): string {
  const result = series.map(([metric, values]) => ({
    metric,
    values: values.map((value, index) => [START + index * step, String(value)]),
  }));
  return JSON.stringify({ status: 'success', data: { resultType: 'matrix', result } });
}
