import { expect, test } from 'vitest';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import { design, solved, value } from '../kinds/design.js';
import { sampled } from '../../support/sample.js';

const MILLIONS_A_MONTH = (730 * 3600) / 1e6;

test('the firewall of an overloaded server costs as much as that of a healthy one', async () => {
  const withReplicas = (replicas: number): Promise<RunResults> =>
    solved(`region main "us-east-1" users visitors { rate: 250/s } load_balancer entry { in: main  rate_limit: 50/s per client }
      web_server web { in: main  replicas: ${replicas}  time: 10ms  concurrency: 1 } visitors -> entry { timeout: 10s } -> web`);
  const [overloaded, healthy] = [await withReplicas(2), await withReplicas(5)];
  expect(overloaded.bill?.find(({ what }) => what.includes('WAF requests'))?.amount).toBeCloseTo(250 * MILLIONS_A_MONTH * 0.6, 2);
  expect(value(overloaded, 'components.entry.cost')).toBeCloseTo(value(healthy, 'components.entry.cost'), 2);
});

test('a throttled invocation of a function is free', async () => {
  const { bill } = await solved('users u { rate: 10/s } function f { time: 100ms  concurrency_limit: 1  provisioned: 1 } u -> f');
  // Erlang's loss formula for one instance and one erlang is 1/2.
  expect((bill?.find(({ what }) => what === 'requests')?.quantity ?? 0) / MILLIONS_A_MONTH).toBeCloseTo(5, 0);
});

/** The properties that give a kind a further price by request. */
const PRICED: Readonly<Record<string, readonly string[]>> = {
  load_balancer: ['rate_limit: 1000000/s'],
  api_gateway: ['api_type: rest', 'rate_limit: 100/s'],
  app_server: ['instrument: [logs]'],
  function: ['concurrency_limit: 10'],
  key_value_store: ['engine: dynamodb', 'engine: dynamodb  write_capacity: 50/s'],
  wide_column_database: ['engine: keyspaces'],
  sql_database: ['engine: aurora_postgres'],
  message_queue: ['engine: sqs', 'engine: kinesis'],
  external_service: ['price: $1 per million  time: 10ms  concurrency_limit: 2', 'price: $1 per million  rate_limit: 100/s'],
};

const { kinds } = (await design('')).catalogue;
const called = kinds.filter(({ abstract, metrics }) => !abstract && metrics.some(({ name }) => name === 'throughput'));

test.each(
  sampled(
    'billed arrivals',
    called.filter(({ name }) => !['users', 'schedule', 'system', 'box'].includes(name)),
    12,
    ({ name }) => name,
  ),
)('more arrivals lower no bill for the requests of $name', async ({ name, operations }) => {
  const calls = operations.length > 0 ? operations.map((each) => `: ${each}`) : [''];
  for (const properties of ['', ...(PRICED[name] ?? [])]) {
    // The server behind it is overloaded from 100/s on.
    const flows = calls.map((call, at) => `flow f${at} { u -> c${call} { timeout: 2s } -> behind }`).join('\n');
    let before = 0;
    for (const rate of [50, 400, 50_000]) {
      const { bill = [] } = await solved(
        `users u { rate: ${rate}/s } ${name} c { ${properties} } app_server behind { time: 10ms }\n${flows}`,
      );
      const amount = bill.reduce((sum, each) => sum + (each.component === 'c' && !each.hired ? each.amount : 0), 0);
      expect(amount, `${properties} at ${rate}/s`).toBeGreaterThanOrEqual(0.999 * before);
      before = amount;
    }
    if (properties !== '') expect(before, properties).toBeGreaterThan(0);
  }
});
