// The expected times are calculated by hand. `test/export-tools/alert-times.release.test.ts` compares such times with those of Prometheus.
import { describe, expect, test } from 'vitest';
import { figure, simulated, solved, value } from './design.js';

/** A window of 5 min has 20 samples, with 285 s between the first and the last. Scrape, evaluation and group wait add 15 + 15 + 5 s. */
const watched = (alert: string, faults = ''): string =>
  `users u { rate: 100/s } app_server api { time: 1ms  concurrency: 50  instrument: [metrics] } flow f { u -> api }
  prometheus p { scrape_interval: 15s  evaluation_interval: 15s } alertmanager m { receiver: "oncall"  group_wait: 5s }
  alert a { ${alert} } ${faults === '' ? '' : `scenario z { duration: 8m  ${faults} }`}`;
const run = (text: string): ReturnType<typeof simulated> => simulated(text, { scenario: 'z', replications: 1 });
const expectDetection = async (text: string, seconds: number, tolerance = 3): Promise<void> => {
  expect(Math.abs(value(await run(text), 'components.a.detection_time') - seconds)).toBeLessThanOrEqual(tolerance);
};

describe('the solved detection time', () => {
  test.each([
    ['when: errors(f) > 5%', 285 + 35],
    ['when: errors(f) > 5%  window: 1m', 45 + 35],
    ['when: errors(f) > 5%  window: 50s', 45 + 35],
    ['when: utilisation(api) > 80%', 35],
    ['when: utilisation(api) > 80%  window: 1m', 45 + 35],
    ['when: utilisation(api) > 80%  for: 20s', 30 + 35],
  ])('of %s is %i s', async (alert, seconds) => {
    expect(value(await solved(watched(alert)), 'components.a.detection_time')).toBe(seconds);
  });

  test('is unknown for a window without two samples', async () => {
    const results = await solved(watched('when: errors(f) > 5%  window: 15s'));
    expect(figure(results, 'components.a.detection_time').method).toMatch(/^undetected: its window is too short/);
  });
});

describe('a simulated alert', () => {
  test.each([0, 60])('on errors waits until a fault at %i s has raised their share in the window', async (at) => {
    // 40% errors reach 10% of the window after a quarter of 285 s.
    await expectDetection(watched('when: errors(f) > 10%', `at ${at}s: fail 40% of api for 5m`), 285 / 4 + 35);
  });

  test('fires for a fault that is shorter than `for` and stays in the window', async () => {
    const fault = 'at 60s: fail 100% of api for 20s';
    await expectDetection(watched('when: availability(f) < 95%  for: 1m', fault), 0.05 * 285 + 60 + 35);
    expect(value(await run(watched('when: availability(f) < 95%  for: 1m  window: 30s', fault)), 'components.a.pages')).toBe(0);
  });

  test('counts each second with its requests', async () => {
    // 400 failures per second are half of the requests of the window after t s, where 400 t = 100 (285 - t).
    await expectDetection(watched('when: errors(f) > 50%', 'at 60s: fail 100% of api for 2m  at 60s: surge u to 4x for 2m'), 57 + 35);
  });

  test('on throughput counts failed requests', async () => {
    const fault = 'at 60s: fail 100% of api for 5m';
    expect(value(await run(watched('when: throughput(f) < 50/s', fault)), 'components.a.pages')).toBe(0);
    // 300 requests per second raise the mean of the window from 100 to 200 in half of 285 s.
    await expectDetection(watched('when: throughput(f) > 200/s', `${fault}  at 60s: surge u to 3x for 5m`), 285 / 2 + 35, 5);
  });

  test('on p99 waits until 1% of the requests of the window are slow', async () => {
    // Exponential times with a mean of 30 ms exceed 100 ms in a share of e^(-10/3) = 3.6% of the requests.
    const text = watched('when: p99(f) > 100ms', 'at 60s: slow api by 30x for 5m').replace('time: 1ms', 'time: exponential(1ms)');
    await expectDetection(text, (285 * 0.01) / Math.exp(-10 / 3) + 35, 15);
  });
});
