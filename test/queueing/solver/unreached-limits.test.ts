import { expect, test } from 'vitest';
import { figure, solved, value } from '../../catalogue/kinds/design.js';

const database = (connections: number): string => `sql_database b { time: 20ms  connections: ${connections}  concurrency: 4 }`;
const pooled = (name: string, each: number, replicas = 1): string =>
  `app_server ${name} { time: 1ms  connection_pool: ${each}  replicas: ${replicas} }`;
const FLOW = 'users u { rate: 150/s } flow f { u -> a -> b: read }';

test.each(
  Object.entries({
    'connections behind a pool of the same size': `${pooled('a', 4)} ${database(4)} ${FLOW}`,
    'connections behind the pools of two replicas': `${pooled('a', 2, 2)} ${database(4)} ${FLOW}`,
    'connections behind the pools of two services': `${pooled('a', 4)} ${pooled('c', 2)} ${database(6)} ${FLOW}
      users v { rate: 20/s } flow g { v -> c -> b: read }`,
    'a function with an instance for each user':
      'users u { count: 20  think: 10ms } function a { time: 100ms  concurrency_limit: 20 } flow f { u -> a }',
    'a queue with a place for each user': 'users u { count: 4  think: 100ms } app_server b { time: 100ms  queue: 3 } flow f { u -> b }',
  }),
)('no request is rejected at %s', async (_, text) => {
  const errors = figure(await solved(text), 'flows.f.errors');
  expect(errors.value).toBeLessThan(1e-9);
  expect([errors.doubt, ...(errors.doubt?.others ?? [])].map((each) => each?.cause)).not.toContain('few_callers');
});

test('a caller without a pool can still reach the limit', async () => {
  const text = `${pooled('a', 4)} app_server c { time: 1ms } ${database(4)} ${FLOW} users v { rate: 20/s } flow g { v -> c -> b: read }`;
  expect(value(await solved(text), 'flows.g.errors')).toBeGreaterThan(0.05);
});
