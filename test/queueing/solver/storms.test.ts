import { describe, expect, test } from 'vitest';
import type { Network, RouterPolicy } from '../../../src/queueing/network/index.js';
import { call, exponential, network, poisson, run, sequence, serve, solved, station } from '../network/build.js';
import { runs } from '../../support/campaign.js';
import { sampled } from '../../support/sample.js';

/** Exponential services of 10 ms, and callers with timeouts and retries. */
function retried(rate: number, timeout: number, retries: number, replicas = 1, policy: RouterPolicy | null = null): Network {
  return network(poisson(rate), call(0, serve(0, exponential(0.01), policy === null ? null : 0), { timeout, retries }), {
    stations: [station({ owner: 'orders', replicas, queueing: policy === null ? 'central' : 'per_replica' })],
    routers: policy === null ? [] : [{ owner: 'entry', policy, station: 0, weights: null, detection: null }],
  });
}

const availability = (measured: ReturnType<typeof solved>): number => measured.flows[0]?.availability.value ?? NaN;

describe('the solver describes a retry storm when the design is in it for most of an hour', () => {
  test.each(
    sampled(
      'retry storms',
      [
        ['a short timeout at 85% utilisation', retried(85, 0.4, 3), true],
        ['a long timeout at 85% utilisation', retried(85, 1.5, 3), false],
        ['four servers at 90%', retried(360, 0.12, 1, 4), true],
        ['four servers at 80%', retried(320, 0.2, 1, 4), false],
        ['retries that double a load of 45%', retried(45, 0.12, 1), false],
        ['retries that double a load of 50%', retried(50, 0.04, 1), true],
        ['separate queues, each of which overloads the others', retried(300, 0.25, 3, 4, 'random'), true],
        ['balanced queues', retried(300, 0.25, 3, 4, 'least_connections'), false],
      ] as const,
      2,
      ([name]) => name,
    ),
  )('%s', (_, of, storms) => {
    const simulated = availability(run(of, { duration: 3600, replications: runs(1, 2) }));
    expect(simulated < 0.5).toBe(storms);
    expect(availability(solved(of))).toSatisfy((ratio: number) => (storms ? ratio < 0.01 : Math.abs(ratio - simulated) < 0.02));
  });
});

test('a note names the station that retries keep overloaded, and the time until that happens', () => {
  const { notes, stations, flows } = solved(retried(85, 0.4, 3));
  expect(notes.join('\n')).toContain('Retries keep orders overloaded. Without them it handles its load, until a load peak');
  expect(stations[0]?.utilisation.value).toBe(1);
  expect(flows[0]?.errors.timeout.value).toBeCloseTo(1, 6);
});

test('a retry storm that occurs once in days is not part of the steady state, and a note mentions it', () => {
  const { notes } = solved(retried(85, 0.8, 3));
  expect(notes.join('\n')).toMatch(/may not recover by itself.*Random load peaks overload it about every \S+[hd]\./);
});

test('results are rough when a retry storm is likely within a day', () => {
  const figures = (timeout: number) => solved(retried(85, timeout, 3)).flows[0];
  expect(figures(0.65)?.availability).toMatchObject({ accuracy: 'rough' });
  expect(figures(0.65)?.latency.p50).toMatchObject({ accuracy: 'rough' });
  expect(figures(2)?.availability).toMatchObject({ accuracy: 'exact' });
  expect(figures(2)?.latency.p50).toMatchObject({ accuracy: 'exact' });
});

test('requests that are answered too late still load the following stations', () => {
  const body = call(0, sequence(serve(0, exponential(0.01)), call(1, serve(1, exponential(0.001)))), { timeout: 0.4, retries: 3 });
  const { owners } = solved(network(poisson(85), body, { stations: [station(), station()] }));
  // Late requests continue.
  expect(owners[1]?.arrivalRate.value).toBeCloseTo(100, 6);
});
