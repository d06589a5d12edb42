import { describe, expect, test } from 'vitest';
import { call, during, equals, exponential, network, poisson, sequence, serve, solved, station } from '../network/build.js';

describe('overload', () => {
  const overloaded = network(poisson(1.5), sequence(call(0, serve(0, exponential(1))), call(1, serve(1, exponential(0.1)))), {
    stations: [station({ owner: 'web' }), station()],
  });

  test('beyond capacity, throughput is the capacity, latency is infinite, and the rest is never answered', () => {
    const { flows, stations, owners, notes } = solved(overloaded);
    equals(flows[0]?.throughput, 1);
    expect(flows[0]?.latency.mean).toMatchObject({ value: Infinity, method: 'web is overloaded: latency grows without end' });
    expect(flows[0]?.latency.p99.value).toBe(Infinity);
    equals(flows[0]?.availability, 2 / 3);
    // There is no timeout.
    equals(flows[0]?.errors.timeout, 0);
    equals(stations[0]?.utilisation, 1);
    expect(stations[0]?.queueLength.value).toBe(Infinity);
    equals(owners[1]?.arrivalRate, 1);
    expect(notes.join()).toContain('web is overloaded');
  });

  test('with a timeout, an overloaded station answers no request in time', () => {
    const { flows } = solved(network(poisson(1.5), call(0, serve(0, exponential(1)), { timeout: 10 })));
    equals(flows[0]?.availability, 0);
    equals(flows[0]?.errors.timeout, 1);
  });

  test('an infinite variance of the service time gives an infinite mean wait', () => {
    const { stations } = solved(network(poisson(0.3), serve(0, { type: 'pareto', min: 1, shape: 1.5 })));
    expect(stations[0]?.wait.value).toBe(Infinity);
    expect(stations[0]?.utilisation.value).toBeCloseTo(0.9, 9);
  });

  test('a note says that results ignore faults', () => {
    const { notes } = solved(network(poisson(0.5), serve(0, exponential(1))), {
      load: [1],
      disruptions: [during(1, 2, { effect: 'down', station: 0, replicas: null })],
    });
    expect(notes.join()).toContain('without faults');
  });

  test('a note names a station that retries could keep overloaded', () => {
    const { notes } = solved(network(poisson(0.4), call(0, serve(0, exponential(1)), { timeout: 20, retries: 3 })));
    expect(notes.join()).toContain('may not recover');
  });
});
