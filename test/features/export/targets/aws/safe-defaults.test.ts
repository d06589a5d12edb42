import { expect, test } from 'vitest';
import { simulated, solved, value } from '../../../../catalogue/kinds/design.js';
import { only, planned } from '../../planned.js';

const resource = async (text: string, key: string): Promise<unknown> =>
  only(await planned(text)).managed.find(({ origin }) => origin.key === key);

const failing = (
  engine: string,
  consumer: string,
  rate: number,
): string => `users u { rate: ${rate}/s  arrivals: constant } message_queue q { engine: ${engine} }
  ${consumer} app_server gone { replicas: 0 } flow f { u -> q ~> c -> gone } scenario z { duration: 3000s  at 0s: surge u to 1x for 1s }`;

test.each([
  ['function c { timeout: 60s }', 360],
  ['worker c', 30],
  ['worker c { replicas: 20  time: constant(10s)  batch: 2 }', 120],
  ['worker c { timeout: 100s }', 100],
])('SQS makes five deliveries to `%s`, %i s apart, in the simulation and in the export', async (consumer, seconds) => {
  const text = failing('sqs', consumer, 0.1);
  expect(await resource(text, 'q')).toMatchObject({ visibilitySeconds: seconds, maxReceives: 5 });
  const deadLetters = value(await simulated(text, { scenario: 'z', replications: 1 }), 'components.q.dead_letters');
  expect(Math.abs(deadLetters - 0.1 * (3000 - 5 * seconds))).toBeLessThanOrEqual(1);
});

test.each([
  ['function c', 30],
  ['worker c', 0],
])('A failing record of a stream to `%s` gives %i dead letters', async (consumer, count) => {
  const results = await simulated(failing('kinesis', consumer, 0.01), { scenario: 'z', replications: 1 });
  expect(Math.abs(value(results, 'components.q.dead_letters') - count)).toBeLessThanOrEqual(1);
});

test.each([
  ['aws', '', 1 - Math.exp(-3)],
  ['aws', '{ retries: 0 }', 1 - Math.exp(-1)],
  ['google', '', 1 - Math.exp(-1)],
])('A scheduled function on %s %s has the retries of its provider', async (provider, options, availability) => {
  const results =
    await solved(`region r { provider: ${provider} } schedule s { every: 1min } function g { in: r  time: 1s  timeout: 1s  cold_start: 0s }
    flow f { s -> g ${options} }`);
  expect(value(results, 'flows.f.availability')).toBeCloseTo(availability, 2);
});

test.each([
  ['rate: 10/s', '', 50],
  ['rate: 100/s', '', 400],
  ['rate: 100/s', 'scenario z { at 1s: surge u to 3x for 9s }', 1200],
  ['rate: 100/s', 'users bots { rate: 900/s  malicious: on } flow y { bots -> door -> f }', 400],
  ['count: 10  think: 100ms', '', 400],
  ['rate: 9000/s', '', 10_000],
])('A gateway with a limit per client has a throttle from its load: %s %s', async (users, more, rate) => {
  const text = `users u { ${users} } api_gateway door { rate_limit: 50/s per client } function f flow x { u -> door -> f } ${more}`;
  expect(await resource(text, 'door')).toMatchObject({ throttle: { rate, burst: Math.min(5000, rate) } });
});
