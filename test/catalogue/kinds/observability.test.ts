import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { design, figure, findings, simulated, solved, value } from './design.js';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';

const DAY = 86_400;

const SYSTEM = (more: string, api = ''): string =>
  `users u { rate: 100/s } app_server api { replicas: 4  time: 1ms  instrument: [metrics, logs, traces]  series: 500  log_rate: 3 per request ${api} }
    flow f { u -> api } ${more}`;

describe('metrics, logs and traces', () => {
  test('Prometheus ingests series / interval samples and needs a fixed number of bytes for each, in memory and on disk', async () => {
    const run = await solved(SYSTEM('prometheus p { scrape_interval: 15s  retention: 10d  sample_size: 2B  series_memory: 4KiB }'));
    // 4 × 500 series every 15 s, with two bytes per sample for ten days.
    expect(value(run, 'components.p.samples')).toBeCloseTo(2000 / 15, 9);
    expect(value(run, 'components.p.memory_used')).toBe(2000 * 4096);
    expect(value(run, 'components.p.storage_used')).toBeCloseTo((2000 / 15) * 2 * 10 * DAY, 3);
  });

  test('Prometheus restarts when its series exceed its memory', async () => {
    const run = await solved(SYSTEM('prometheus p { memory: 4MiB }'));
    expect(value(run, 'components.p.samples')).toBe(0);
    expect(figure(run, 'components.p.samples').method).toMatch(/killed/);
    // The rule counts the same series: 4 × 500, without components that have no metrics.
    const told = await findings(SYSTEM('app_server mute { series: 1M } prometheus p { memory: 4MiB }'));
    expect(told.find(({ code }) => code === 'prometheus/memory')?.message).toMatch(/^p has 2,?(?:000|k) series/);
  });

  test('Thanos stores one of two replicas, and downsampled data with five values every 5 minutes and every hour', async () => {
    const run = await solved(SYSTEM('prometheus p { replicas: 2  scrape_interval: 15s } thanos t { retention: 30d }'));
    const rate = 2000 * (1 / 15 + 5 / 300 + 5 / 3600);
    expect(value(run, 'components.t.bytes_per_day')).toBeCloseTo(rate * 2 * DAY, 3);
  });

  test('Loki drops lines above its ingestion limit', async () => {
    // 300 lines of 200 B are 60 kB/s, of which 45 kB/s are accepted.
    const run = await solved(SYSTEM('loki l { ingestion_limit: 45KB/s  compressed_to: 10%  retention: 7d }'));
    expect(value(run, 'components.l.lines')).toBeCloseTo(300, 9);
    expect(value(run, 'components.l.dropped_lines')).toBeCloseTo(75, 9);
    expect(value(run, 'components.l.storage_used')).toBeCloseTo(45_000 * 0.1 * 7 * DAY, 3);
  });

  test('head sampling keeps its share of the failed requests, and tail sampling keeps all of them', async () => {
    const head = await solved(SYSTEM('tempo t {}', 'trace_sampling: head(10%)'));
    expect(value(head, 'components.t.spans')).toBeCloseTo(10, 9);
    expect(value(head, 'components.t.failures_traced')).toBeCloseTo(0.1, 9);
    // A fifth of the requests finds the only place occupied (Erlang's loss formula: a = 1/4, a / (1 + a)).
    const small = 'replicas: 1  queue: 0  time: 2.5ms  trace_sampling: tail(errors)';
    const tail = await solved(SYSTEM('otel_collector c { exports_to: [t] } tempo t {}', small).replace('replicas: 4  time: 1ms', ''));
    expect(value(tail, 'components.t.spans')).toBeCloseTo(20, 6);
    expect(value(tail, 'components.t.failures_traced')).toBeCloseTo(1, 9);
  });

  test('a collector drops lines when its receiver is unavailable for longer than its buffer lasts', async () => {
    // 300 lines/s × 200 B fill 1.2 MB in 20 s. Loki is unavailable for 60 s, so the lines of 40 s are dropped, of 200 s in total.
    const text = SYSTEM('fluent_bit b { exports_to: [l]  buffer: 1.2MB } loki l {} scenario z { duration: 200s  at 20s: fail l for 60s }');
    const run = await simulated(text, { scenario: 'z', replications: 1 });
    expect(Math.abs(value(run, 'components.b.buffer_time') - 20)).toBeLessThan(0.5);
    expect(Math.abs(value(run, 'components.b.dropped_lines') - 60)).toBeLessThan(2);
    const patient = await simulated(text.replace('buffer: 1.2MB', 'overflow: block'), { scenario: 'z', replications: 1 });
    expect(value(patient, 'components.b.dropped_lines')).toBe(0);
  });

  test.each(['jaeger', 'tempo'])('%s stores the spans of a day: rate × size × compression', async (kind) => {
    // One of 100 requests per second is sampled out of ten, with one span each: 10 spans of 500 B, compressed to 30 %.
    const run = await solved(SYSTEM(`${kind} t { span_size: 500B  compressed_to: 30%  retention: 2d }`, 'trace_sampling: head(10%)'));
    expect(value(run, 'components.t.spans')).toBeCloseTo(10, 9);
    expect(value(run, 'components.t.bytes_per_day')).toBeCloseTo(10 * 500 * 0.3 * DAY, 3);
    expect(value(run, 'components.t.storage_used')).toBeCloseTo(10 * 500 * 0.3 * 2 * DAY, 3);
  });

  test.each(['fluentd', 'fluent_bit'])('%s gets three lines per request, and its buffer lasts for its size / their bytes', async (kind) => {
    // 300 lines/s of 200 B are 60 kB/s, so 6 MB last for 100 s.
    const run = await solved(SYSTEM(`${kind} b { exports_to: [l]  buffer: 6MB } loki l {}`));
    expect(value(run, 'components.b.lines')).toBeCloseTo(300, 9);
    expect(Math.abs(value(run, 'components.b.buffer_time') - 100)).toBeLessThan(1);
  });

  test('dashboards send panels × viewers queries per refresh', async () => {
    const run = await solved(
      SYSTEM('prometheus p { time: 20ms  concurrency: 4 } grafana g { viewers: 6  panels: 20  refresh: 10s  sources: [p] }'),
    );
    expect(value(run, 'components.g.queries')).toBeCloseTo(12, 9);
    // 12 queries of 20 ms, and 2,000 samples a minute of 3 µs, on four servers.
    expect(value(run, 'components.p.utilisation')).toBeCloseTo(0.06 + ((2000 / 60) * 3e-6) / 4, 9);
  });
});

describe('resources of the monitoring system', () => {
  test('tail sampling holds rate × decision wait spans in memory and drops those that do not fit', async () => {
    // 1,000 successful requests per second with one span each wait for 30 s: 30,000 spans of 500 B are 15 MB.
    const text = (collector: string): string =>
      `users u { rate: 1000/s } app_server api { replicas: 4  time: 1ms  instrument: [traces]  trace_sampling: tail(errors) }
      otel_collector c { exports_to: [t]  decision_wait: 30s ${collector} } tempo t {} flow f { u -> api }`;
    const roomy = await solved(text('memory: 1GiB'));
    expect(value(roomy, 'components.c.memory_used')).toBeCloseTo(15e6, 3);
    expect(value(roomy, 'components.c.dropped_spans')).toBe(0);
    const narrow = await solved(text('memory: 5MB'));
    expect(value(narrow, 'components.c.memory_used')).toBe(5e6);
    expect(value(narrow, 'components.c.dropped_spans')).toBeCloseTo(1000 * (1 - 5 / 15), 6);
  });

  test('batching adds half of the timeout, or half of the time to fill a batch', async () => {
    // 300 lines per second. In 200 ms there are 60, fewer than a batch of 8,192: items wait for 100 ms on average. A batch of 30 is full in
    // 100 ms.
    const text = (collector: string): string =>
      `users u { rate: 100/s } app_server api { replicas: 4  time: 1ms  instrument: [logs]  log_rate: 3 per request }
      otel_collector c { exports_to: [l]  linger: 200ms ${collector} } loki l {} flow f { u -> api }`;
    expect(value(await solved(text('')), 'components.c.delay')).toBeCloseTo(0.1, 9);
    expect(value(await solved(text('batch: 30')), 'components.c.delay')).toBeCloseTo(0.05, 9);
  });

  test('Loki stores 40 GB of lines per month in 4 GB: rate × size × a tenth × retention, with a stream for each machine', async () => {
    const run = await solved(
      `users u { rate: 40/s } app_server api { replicas: 5  time: 1ms  instrument: [logs]  log_rate: 2 per request }
      app_server mute { replicas: 3 } loki l { line_size: 200B  compressed_to: 10%  retention: 30d } flow f { u -> api -> mute }`,
    );
    // 80 × 200 B × 86,400 s × 30 are 41.5 GB.
    expect(value(run, 'components.l.ingestion')).toBeCloseTo(16_000, 6);
    expect(value(run, 'components.l.storage_used')).toBeCloseTo(41.472e9 * 0.1, 0);
    expect(value(run, 'components.l.active_streams')).toBe(5);
  });

  test('a trace has a span for each server of the request, and 5 % of the traces are sampled', async () => {
    const server = (name: string): string =>
      `app_server ${name} { replicas: 2  time: 1ms  concurrency: 9  instrument: [traces]  trace_sampling: head(5%) }`;
    const run = await solved(
      `users u { rate: 60/s } ${server('a')} ${server('b')} ${server('c')} jaeger j { retention: 7d  span_size: 1KB  compressed_to: 50% }
      flow f { u -> a -> b  repeat 2 { a -> c } }`,
    );
    // Once a, once b and twice c: 60 × 4 × 5 % are 12 per second.
    expect(value(run, 'components.j.spans')).toBeCloseTo(12, 9);
    expect(value(run, 'components.j.storage_used')).toBeCloseTo(12 * 1000 * 0.5 * 7 * DAY, 3);
    expect(value(run, 'components.j.failures_traced')).toBeCloseTo(0.05, 9);
  });

  test('a year in Thanos follows the formula of Prometheus: retention × samples per second × bytes per sample', async () => {
    // https://prometheus.io/docs/prometheus/latest/storage/ has the formula, with one or two bytes per sample.
    const year = async (thanos: string): Promise<number> =>
      value(
        await solved(
          `users u { rate: 1/s } app_server api { replicas: 10  time: 1ms  instrument: [metrics]  series: 1000 }
          prometheus p { replicas: 2  scrape_interval: 30s  sample_size: 1.5B } thanos t { retention: 365d  downsampling: off ${thanos} } flow f { u -> api }`,
        ),
        'components.t.storage_used',
      );
    const raw = (365 * DAY * (10 * 1000) * 1.5) / 30;
    expect((await year('')) / raw).toBeCloseTo(1, 9);
    expect((await year('deduplication: off')) / raw).toBeCloseTo(2, 9);
  });

  test('each of two data sources gets half of the dashboard queries, and is busy for rate × time / servers', async () => {
    // 30 viewers × 20 panels / 30 s are 20 queries per second. 10 queries of 100 ms keep two servers half busy, and 10 of 500 ms keep eight
    // servers five eighths busy.
    const run = await solved(
      `users u { rate: 1/s } app_server api { time: 1ms } prometheus p { time: 100ms  concurrency: 2 }
      loki l { time: 500ms  concurrency: 8 } grafana g { viewers: 30  panels: 20  refresh: 30s  sources: [p, l]  time: 8ms  concurrency: 2 } flow f { u -> api }`,
    );
    expect(value(run, 'components.p.utilisation')).toBeCloseTo(0.5, 9);
    expect(value(run, 'components.l.utilisation')).toBeCloseTo(0.625, 9);
    // The dashboard server itself: 20 × 8 ms on two servers.
    expect(value(run, 'components.g.utilisation')).toBeCloseTo(0.08, 9);
  });

  test('a failed Fluentd drops new lines and half a minute of its memory buffer, but keeps a disk buffer', async () => {
    // 300 lines per second. It is down for 20 s of 200 s, and has the lines of 30 s in memory: a quarter of all.
    const text = SYSTEM('fluentd b { exports_to: [l] } loki l {} scenario z { duration: 200s  at 50s: fail b for 20s }');
    const run = await simulated(text, { scenario: 'z', replications: 1 });
    expect(Math.abs(value(run, 'components.b.dropped_lines') / 300 - 50 / 200)).toBeLessThan(0.01);
    const kept = await simulated(text.replace('exports_to: [l]', 'exports_to: [l]  buffer_on: disk'), { scenario: 'z', replications: 1 });
    expect(value(kept, 'components.b.dropped_lines')).toBe(0);
  });
});

describe('alerts', () => {
  const WATCHED = (alert: string, more = '', faults = 'at 60s: fail 100% of api for 3m'): string =>
    `users u { rate: 20/s } app_server api { time: 1ms  instrument: [metrics] }
    prometheus p { scrape_interval: 15s  evaluation_interval: 10s } alertmanager m { receiver: "oncall"  group_wait: 5s ${more} }
    alert broken { when: errors(f) > 50%  window: 30s  for: 30s ${alert} }
    flow f { u -> api } scenario z { duration: 8m  ${faults} }`;
  const lived = async (text: string): ReturnType<typeof solved> =>
    Promise.resolve(simulateArchitecture(await design(text), { scenario: 'z', seed: 1, replications: 1 }));

  test('a fault is detected after window + scrape + evaluation + `for` + group wait', async () => {
    // The two samples of the window are 15 s apart. Half of their requests have failed after 7.5 s.
    expect(value(await solved(WATCHED('')), 'components.broken.detection_time')).toBe(15 + 15 + 10 + 30 + 5);
    const run = await lived(WATCHED(''));
    expect(run.faults[0]?.detected?.alert).toBe('broken');
    // The timeline has steps of a few seconds.
    expect(Math.abs((run.faults[0]?.detected?.after ?? NaN) - 67.5)).toBeLessThanOrEqual(5);
    expect(Math.abs(value(run, 'components.broken.detection_time') - 67.5)).toBeLessThanOrEqual(5);
    expect(value(run, 'components.broken.pages')).toBe(1);
    expect(value(run, 'components.broken.false_alarms')).toBe(0);
    expect(value(run, 'components.m.pages')).toBe(1);
  });

  test(
    'the examples detect a long fault, but neither a short one nor one whose run ends before the alert fires',
    { tags: 'release' },
    async () => {
      const lost = async (name: string, scenario: string): Promise<ReturnType<typeof simulateArchitecture>['faults']> =>
        simulateArchitecture(await design(readFileSync(`examples/${name}.arch`, 'utf8')), { scenario, seed: 1, replications: 1 }).faults;
      const [long, short] = await lost('observability', 'payment_breaks');
      expect(long?.detected?.alert).toBe('buying_fails');
      // At most: the fault may begin just before a scrape or an evaluation. At a random time, both take half as long on average.
      // A fifth of the 30 s between the samples, then 10 + 10 + 30 + 10 s.
      expect(Math.abs((long?.detected?.after ?? NaN) - 66)).toBeLessThanOrEqual(2);
      expect(short?.detected).toBeNull();
      // The run ends 130 s after the fault. Scrape, evaluation and `for` take 15 + 60 + 120 s.
      const [region] = await lost('web_application', 'ireland_lost');
      expect(region?.detected).toBeNull();
    },
  );

  test('short faults, silenced alerts and alerts without a receiver or metrics are undetected', async () => {
    for (const text of [
      WATCHED('', '', 'at 60s: fail 100% of api for 25s'),
      WATCHED('', 'silences: [broken]'),
      WATCHED('severity: info'),
      WATCHED('').replace('receiver: "oncall"', ''),
      WATCHED('').replace('instrument: [metrics]', 'instrument: [logs]'),
    ]) {
      const run = await lived(text);
      expect(run.faults[0]?.detected, text).toBeNull();
      expect(value(run, 'components.broken.pages')).toBe(0);
      expect(figure(run, 'components.broken.detection_time').method).toMatch(/^undetected/);
    }
  });

  test('an active alert is repeated, and one alert can inhibit another', async () => {
    // The alert is active from 122 s to 272 s and sent at 127 s, 187 s and 247 s: the interval of 55 s is over at every second check.
    const repeated = await lived(WATCHED('', 'group_interval: 30s  repeat: 55s'));
    expect(value(repeated, 'components.broken.pages')).toBe(3);
    const second = 'alert slow { when: errors(f) > 40%  window: 30s  for: 50s }';
    const both = await lived(`${WATCHED('', 'group_by: ["severity"]')} ${second}`);
    // It fires 20 s later in the same group. The next check of the group comes after five minutes, when the fault is over.
    expect(value(both, 'components.slow.pages')).toBe(0);
    expect(value(both, 'components.m.pages')).toBe(1);
    const told = 'group_interval: 30s';
    expect(value(await lived(`${WATCHED('', told)} ${second}`), 'components.slow.pages')).toBe(1);
    const one = await lived(`${WATCHED('', `${told}  inhibit: { broken: slow }`)} ${second}`);
    expect(value(one, 'components.slow.pages')).toBe(0);
  });

  test('a later alert of a group waits for the group interval, and an alert in its own group is sent at once', async () => {
    // `broken` fires at 60 + 7.5 + 15 + 10 + 30 s, and its group is sent 5 s later, at 127.5 s. `slow` fires at 60 + 6 + 15 + 10 + 50 s,
    // and waits until 187.5 s.
    const second = 'alert slow { when: errors(f) > 40%  window: 30s  for: 50s }';
    const joined = await lived(`${WATCHED('', 'group_interval: 1m  group_by: ["severity"]')} ${second}`);
    expect(Math.abs(value(joined, 'components.slow.detection_time') - 127.5)).toBeLessThanOrEqual(5);
    expect(value(joined, 'components.m.pages')).toBe(2);
    const apart = await lived(`${WATCHED('', 'group_interval: 1m')} ${second}`);
    expect(Math.abs(value(apart, 'components.slow.detection_time') - 86)).toBeLessThanOrEqual(5);
    // The first alert determines the detection time of the fault.
    expect(joined.faults[0]?.detected?.alert).toBe('broken');
  });
});

test('Prometheus scrapes a database without replicas', async () => {
  const run = await solved('sql_database db { instrument: [metrics]  series: 300 }  prometheus p { scrape_interval: 15s }');
  expect(value(run, 'components.p.samples')).toBeCloseTo(300 / 15, 6);
});
