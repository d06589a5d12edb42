import { describe, expect, test } from 'vitest';
import { solved, value } from '../../catalogue/kinds/design.js';
import { agrees } from './agrees.js';

const balanced = (algorithm: string, rate: string, server: string): string =>
  `users u { ${rate} } load_balancer l { algorithm: ${algorithm} } app_server s { ${server} } flow f { u -> l -> s }`;

describe('load balancers', () => {
  test('round robin of constant arrivals gives each replica the wait of D/M/1', async () => {
    // σ = e^(−(1 − σ) / ρ) is 0.2032 at ρ = ½, and the mean wait is σ / (1 − σ) services.
    const results = await solved(balanced('round_robin', 'rate: 1000/s  arrivals: constant', 'replicas: 20  time: 10ms'));
    expect(value(results, 'components.s.queue_length') / ((1000 * 0.01 * 0.2032) / 0.7968)).toBeCloseTo(1, 1);
  });
});

test('the backlog of a burst delays a request once, however often it returns', async () => {
  const text = `users u { rate: 188/s } schedule nightly { every: 4s  count: 160 } flow reports { nightly -> api }
    app_server api { concurrency: 4  time: uniform(4ms, 14ms) } app_server s { time: 10ms  concurrency: 32 }
    flow f { u -> api  repeat 10 { api -> s } }`;
  await agrees(text, 80, { 'flows.f.mean': 0.15 });
});
