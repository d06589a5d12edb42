import { describe, expect, test } from 'vitest';
import { flowMetrics, outageAfter } from './flow-metrics.js';
import type { LoadRun } from './load.js';
import { parseListeners } from './sockets.js';
import { overBatches, overRepetitions } from './statistics.js';

describe('listeners in /proc/net', () => {
  const line = (address: string, state: string): string =>
    `   0: ${address}:1F90 00000000:0000 ${state} 00000000:00000000 00:00000000 00000000     0        0 4711 1 0000000000000000 100 0 0 10 0\n`;

  test.each([
    ['127.0.0.1', 'tcp', '0100007F', true],
    ['0.0.0.0', 'tcp', '00000000', false],
    ['192.0.2.127', 'tcp', '7F0200C0', false],
    ['::1', 'tcp6', '00000000000000000000000001000000', true],
    ['::ffff:127.0.0.1', 'tcp6', '0000000000000000FFFF00000100007F', true],
    ['::', 'tcp6', '00000000000000000000000000000000', false],
    ['2001:db8::7f', 'tcp6', 'B80D012000000000000000007F000000', false],
  ] as const)('%s', (_, table, address, loopback) => {
    expect(parseListeners(table, line(address, '0A'))).toEqual([{ inode: '4711', port: 8080, loopback }]);
  });

  test('a bound UDP socket is a listener, and a TCP connection is none', () => {
    expect(parseListeners('udp', line('00000000', '07'))).toEqual([{ inode: '4711', port: 8080, loopback: false }]);
    expect(parseListeners('tcp', line('00000000', '01'))).toEqual([]);
  });
});

describe('estimates', () => {
  test("the interval of repetitions uses Student's t", () => {
    expect(overRepetitions([1, 2, 3])).toEqual({ value: 2, halfWidth: expect.closeTo(4.303 / Math.sqrt(3), 6) });
  });

  test('a long run has the value of all samples, and the interval of eight batches', () => {
    const samples = [0, 1, 0, 1, 0, 1, 0, 1, 0, 3, 0, 3, 0, 3, 0, 3];
    const estimate = overBatches(samples, (batch) => Math.max(...batch));
    expect(estimate).toEqual({ value: 3, halfWidth: expect.closeTo(2.365 / Math.sqrt(7), 6) });
  });

  const run: LoadRun = {
    seconds: 10,
    requests: [
      { flow: 'get', sent: 1, ended: 2, ok: true },
      { flow: 'get', sent: 4, ended: 4.5, ok: false },
      { flow: 'get', sent: 5, ended: 8, ok: true },
      { flow: 'get', sent: 9, ended: 19, ok: true },
      { flow: 'put', sent: 6, ended: 6.5, ok: false },
    ],
  };

  test('errors count all requests of a flow, and latencies those that were answered within the run', () => {
    const values = Object.values(flowMetrics('get', 'errors', 'mean')).map((estimate) => estimate([run, run]).value);
    expect(values).toEqual([0.25, 2]);
  });

  test('an outage ends with the first answer to a later request', () => {
    expect(outageAfter(3)([run, run]).value).toBe(5);
  });
});
