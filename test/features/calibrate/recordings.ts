// Random systems with their access logs or Prometheus counters. The queue is computed here, without the simulator.
import { randomOf, START } from './read/support.js';

export const INCIDENTS = ['outage', 'some failures', 'one route fails', 'slowdown', 'slow start', 'silence', 'mild slowdown'] as const;
export type Incident = (typeof INCIDENTS)[number];

interface Request {
  readonly end: number;
  readonly path: string;
  readonly status: number;
  readonly latency: number;
}

export function logLine({ end, path, status, latency }: Request): string {
  const time = new Date((START + end) * 1000).toISOString();
  return `192.0.2.7 - - [${time.slice(8, 10)}/Mar/2026:${time.slice(11, 19)} +0000] "GET ${path} HTTP/1.1" ${status} 9 "-" "-" rt=${latency.toFixed(3)}`;
}

function counters(requests: readonly Request[], seconds: number): string {
  const step = seconds / 240;
  const result = ['/browse', '/order'].flatMap((path) =>
    [200, 503].flatMap((status) =>
      ['count', 'sum'].map((part) => {
        const amounts = new Float64Array(241);
        for (const each of requests.filter((own) => own.path === path && own.status === status))
          amounts[Math.ceil(each.end / step)]! += part === 'sum' ? each.latency : 1;
        let total = 0;
        return {
          metric: { __name__: `http_server_request_duration_seconds_${part}`, http_route: path, http_response_status_code: String(status) },
          values: Array.from(amounts, (amount, index) => [START + index * step, String((total += amount))]),
        };
      }),
    ),
  );
  return JSON.stringify({ status: 'success', data: { resultType: 'matrix', result } });
}

/** An hour or a day of a queue with a peak utilisation of 10 to 85%, and its right design. An incident lasts 2 to 25% of that time. */
export function recording(seed: number, incident?: Incident): { design: string; source: string; seconds: number } {
  const random = randomOf(seed * 7919);
  const between = (low: number, high: number): number => low * (high / low) ** random();
  const seconds = random() < 0.7 ? 86_400 : 3600;
  const rate = between(15_000, 60_000) / seconds;
  const ratio = seconds > 3600 && random() < 0.6 ? between(2, 6) : 1;
  const amplitude = (ratio - 1) / (ratio + 1);
  const free = Array.from({ length: Math.round(between(1, 8)) }, () => 0);
  const time = (between(0.1, 0.85) * free.length) / (rate * (1 + amplitude));
  const isSkewed = random() < 0.4;
  const isLog = random() < 0.7;
  const hasObjectives = random() < 0.6;
  const length = between(0.02, 0.25) * seconds;
  const from = incident === 'slow start' ? 0 : (0.02 + 0.96 * random()) * (seconds - length);
  const failures = incident === 'some failures' ? between(0.1, 0.5) : Number(incident === 'outage' || incident === 'one route fails');
  const factor = incident === 'mild slowdown' ? between(1.5, 5) : incident?.startsWith('slow') ? between(5, 60) : 1;
  const normal = (): number => Math.sqrt(-2 * Math.log(random())) * Math.cos(2 * Math.PI * random());
  const requests: Request[] = [];
  for (let at = 0; at < seconds; at -= Math.log(random()) / (rate * (1 + amplitude))) {
    if (random() * (1 + amplitude) > 1 - amplitude * Math.cos((2 * Math.PI * at) / 86_400)) continue;
    const path = random() < 0.8 ? '/browse' : '/order';
    const isHit = at >= from && at < from + length && (incident !== 'one route fails' || path === '/order');
    const server = free.indexOf(Math.min(...free));
    free[server] = Math.max(at, free[server]!) + time * (isSkewed ? Math.exp(normal() - 0.5) : -Math.log(random()));
    const fails = random() < 0.0002 + (isHit ? failures : 0);
    const latency = fails ? 0.001 : (free[server] - at) * (isHit ? factor : 1);
    if (at + latency < seconds && !(isHit && incident === 'silence'))
      requests.push({ end: at + latency, path, status: fails ? 503 : 200, latency });
  }
  const times = (multiple: number): string => `${(multiple * time).toFixed(5)}s`;
  const design = [
    `users u { rate: ${rate.toFixed(5)}/s  shape: ${ratio > 1 ? `diurnal(peak: 12:00, ratio: ${ratio.toFixed(3)})` : 'flat'} }`,
    `app_server api { concurrency: ${free.length}  time: ${isSkewed ? `lognormal(median: ${times(Math.exp(-0.5))}, p99: ${times(Math.exp(1.8263))})` : times(1)} }`,
    'flow browse { share: 80%  u -> api }',
    'flow order { share: 20%  u -> api }',
    ...(hasObjectives
      ? ['expect errors(u) <= 0.1%', isLog ? `expect p99(browse) < ${times(60)}` : `expect mean(browse) < ${times(12)}`]
      : []),
  ].join('\n');
  return {
    design,
    seconds,
    source: isLog
      ? requests
          .sort((a, b) => a.end - b.end)
          .map(logLine)
          .join('\n')
      : counters(requests, seconds),
  };
}
