import { expect, test } from 'vitest';
import { solved, value } from './design.js';

const SHOP = (payment: string): string => `users u { rate: 500/s }
  app_server shop { replicas: 4  instrument: [traces]  trace_sampling: head(10%) }
  app_server payment { replicas: 4  instrument: [traces] ${payment} }
  tempo t flow f { u -> shop -> payment }`;

test('a component without `trace_sampling` follows the decision of its caller', async () => {
  // 10% of 500 spans/s of each.
  const results = await solved(SHOP(''));
  expect(value(results, 'components.t.spans')).toBeCloseTo(100, 6);
  expect(value(results, 'components.t.failures_traced')).toBeCloseTo(0.1, 6);
  expect(value(await solved(SHOP('trace_sampling: head(100%)')), 'components.t.spans')).toBeCloseTo(550, 6);
});

test('the database of a trace store indexes and stores its spans', async () => {
  const text = (store: string): string => `users u { rate: 100/s }
    app_server a { instrument: [traces]  span_rate: 20 per request  time: 1ms }
    jaeger t { ${store}  retention: 1d  span_size: 500B  compressed_to: 30% }
    search_engine es { nodes: 3  time: 500us } flow f { u -> a }`;
  const results = await solved(text('store: es'));
  expect(value(results, 'components.es.indexing_rate')).toBeCloseTo(2000, 6);
  expect(value(results, 'components.es.storage_used')).toBeCloseTo(2000 * 150 * 86_400, -3);
  expect(value(results, 'components.es.utilisation')).toBeGreaterThan(0.04);
  expect(value(await solved(text('')), 'components.es.indexing_rate')).toBe(0);
});

test('serialisable transactions are rolled back when another one touches their row', async () => {
  const text = (isolation: string): string =>
    `users u { rate: 200/s } sql_database d { isolation: ${isolation}  hot_rows: 50  time: { write: constant(2ms) } } flow f { u -> d: write }`;
  const results = await solved(text('serializable'));
  const aborts = value(results, 'components.d.aborts');
  // 200 writes/s on 50 rows: another one starts on the same row within 2 ms with the probability 1 − e^(−0.008).
  expect(aborts).toBeCloseTo(1 - Math.exp((-200 * 0.002) / 50), 3);
  expect(value(await solved(text('read_committed')), 'components.d.aborts')).toBe(0);
  expect(value(results, 'components.d.utilisation')).toBeGreaterThan(
    value(await solved(text('read_committed')), 'components.d.utilisation'),
  );
});

test('a write without `acid` does not wait for the disk, and a crash loses it', async () => {
  const text = (acid: string): string => `users u { rate: 10/s } sql_database d { replicas: 1  acid: ${acid} } flow f { u -> d: write }`;
  const [safe, fast] = [await solved(text('on')), await solved(text('off'))];
  expect(value(safe, 'flows.f.mean') - value(fast, 'flows.f.mean')).toBeCloseTo(0.5e-3, 4);
  expect(value(fast, 'components.d.rpo')).toBe(0.6);
});

test('connections of a layer-4 balancer spread the requests at random', async () => {
  const text = (layer: string): string =>
    `users u { rate: 320/s } load_balancer b { layer: ${layer} } app_server s { replicas: 4  time: 10ms } flow f { u -> b -> s }`;
  // Four separate M/M/1 queues at 80%: 50 ms each.
  expect(value(await solved(text('l4')), 'components.s.mean')).toBeCloseTo(0.05, 4);
  expect(value(await solved(text('l7')), 'components.s.mean')).toBeLessThan(0.04);
});
