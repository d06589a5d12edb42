import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import type { Call, Component, Design, Effect, Provider, Queue, Server, Step, Store, Time } from './design.js';
import { interpret } from './interpret.js';
import { limitsAround } from './limits.js';
import { measure } from './measure.js';

const constant = (mean: number): Time => ({ type: 'constant', mean });
const exponential = (mean: number): Time => ({ type: 'exponential', mean });
const server = (more: Partial<Server> = {}): Server => ({ kind: 'app_server', name: 'api', replicas: 1, concurrency: 1, ...more });
const call = (to: Component, time: Time, more: Partial<Call> = {}): Call => ({ type: 'call', to, time, steps: [], ...more });
const provider: Provider = { kind: 'external_service', name: 'provider', availability: 1 };
const store: Store = { kind: 'sql_database', name: 'db', concurrency: 100 };
const remote = (more: Partial<Call> = {}): Call => call(provider, constant(1), more);
const through = (step: Step, more: Partial<Server> = {}): Call => call(server(more), constant(0), { steps: [step] });
const branch = (share: number, step: Step): Step => ({ type: 'branch', share, steps: [step] });
const at = (rate: number, entry: Call): Design => ({ flows: [{ name: 'main', rate, call: entry }] });
const publish = (delivery: Call, more: Partial<Queue> = {}): Call =>
  call({ kind: 'message_queue', name: 'jobs', maxReceives: 1000, ...more }, constant(0), { delivery });
/** The provider has the fault for a quarter of the run. */
const withFault = (effect: Effect, entry: Call): Design => ({
  ...at(2, entry),
  scenario: { duration: 1000, fault: { ...effect, target: provider, at: 100, lasts: 250 } },
});

/** The mean response time of M/M/2 with a service time of 1 at half its capacity: 1 / (1 - ρ²). */
const MM2 = 4 / 3;
const pollaczekKhinchine = (load: number, scv: number): number => 1 + (load * (1 + scv)) / (2 * (1 - load));
const random = call(provider, exponential(1));
const job: Call = { ...publish(through(remote())), isAwaited: true };
const shared = call(server(), exponential(1));

const CASES: Record<string, [Design, Record<string, number>]> = {
  'M/M/1': [at(0.3, call(server(), exponential(1))), { mean: 1 / 0.7, p99: Math.log(100) / 0.7 }],
  'M/M/2 of replicas': [at(1, call(server({ replicas: 2 }), exponential(1))), { mean: MM2 }],
  'M/M/2 of threads': [at(1, through(random, { threads: 2 })), { mean: MM2 }],
  'M/M/2 of connections': [at(1, through(call(store, exponential(1)), { pool: 2 })), { mean: MM2 }],
  'M/M/2 of consumers': [at(1, publish(through(random, { concurrency: 2 }))), { end_to_end: MM2 }],
  'M/D/1': [at(0.5, call(server(), constant(1))), { mean: pollaczekKhinchine(0.5, 0) }],
  'M/G/1': [at(0.5, call(server(), { type: 'lognormal', mean: 1, sigma: 0.5 })), { mean: pollaczekKhinchine(0.5, Math.expm1(0.25)) }],
  'processor sharing': [at(0.5, call(server({ threads: 1000 }), constant(1))), { mean: 2 }],
  'parallel calls': [at(1, through({ type: 'parallel', steps: [random, random, random] })), { mean: 1 + 1 / 2 + 1 / 3 }],
  'parallel calls that end at the first timeout': [
    at(1, through({ type: 'parallel', steps: [remote(), remote({ timeout: 0.25 })] })),
    { mean: 0.25, errors: 1 },
  ],
  'repeated calls': [at(1, through({ type: 'repeat', times: 3, steps: [remote({ errors: 0.2 })] })), { mean: 3, errors: 1 - 0.8 ** 3 }],
  'an asynchronous call': [at(1, through(remote({ isAsync: true, errors: 1 }))), { mean: 0 }],
  'a timeout': [at(1, { ...random, timeout: 1 }), { errors: Math.exp(-1), mean: 1 - Math.exp(-1) }],
  'work that goes on after its timeout': [at(0.5, call(server(), exponential(1), { timeout: 2 })), { errors: Math.exp(-1) }],
  // The three attempts end after 1 s, 3 s and 6 s on average.
  'retries with backoff': [at(1, remote({ errors: 0.5, retries: 2, backoff: 2 })), { errors: 1 / 8, mean: (4 * 1 + 2 * 3 + 6) / 7 }],
  'retries in an outage': [at(1, remote({ to: { ...provider, availability: 0.7 }, retries: 2 })), { errors: 0.3 }],
  'a fallback': [at(1, remote({ errors: 0.5, fallback: remote({ errors: 0.5 }) })), { errors: 1 / 4, mean: 4 / 3 }],
  'retries that keep their branch': [at(1, { ...through(branch(0.3, remote({ errors: 1 }))), retries: 2 }), { errors: 0.3 }],
  'redeliveries that keep their branch': [
    at(1, publish(through(branch(0.5, remote({ errors: 0.5 })), { concurrency: 100 }), { visibilityTimeout: 10 })),
    { end_to_end: 0.5 * (10 + 1) },
  ],
  'a message that holds its consumer for two attempts': [
    at(1 / 6, publish(through(remote({ errors: 1 })), { maxReceives: 2 })),
    { end_to_end: 3 * pollaczekKhinchine(0.5, 0) },
  ],
  'a caught failure': [
    at(1, through({ type: 'repeat', times: 2, steps: [remote({ errors: 1, isOptional: true })] })),
    { mean: 2, errors: 0 },
  ],
  'an awaited job': [at(1, { ...publish(through(random, { concurrency: 2 })), isAwaited: true }), { mean: MM2 }],
  'M/M/1/3 of a bounded queue': [at(1, publish(through(random), { limit: 2 })), { errors: 1 / 4, end_to_end: 2 }],
  // Cobham: the residual work of 0.3 s, divided by the share of the time that the high priority leaves.
  priorities: [
    {
      flows: [
        { name: 'high', rate: 0.3, call: { ...job, priority: 'high' } },
        { name: 'normal', rate: 0.3, call: job },
      ],
    },
    { mean: 1 + 0.3 / 0.7, end_to_end: pollaczekKhinchine(0.6, 0) },
  ],
  // The three attempts end after 6 s, 9 s and 14 s.
  'a delayed job with delayed retries': [
    at(1, {
      ...publish(through(remote({ errors: 0.5 }), { concurrency: 100 }), { maxReceives: 3, backoff: 2 }),
      isAwaited: true,
      delay: 5,
    }),
    { errors: 1 / 8, mean: (4 * 6 + 2 * 9 + 14) / 7 },
  ],
  // A mixed network: the closed class gets the idle time, and an open request finds its two requests ahead.
  'a run beside live traffic': [
    { ...at(0.5, shared), run: { name: 'bulk', call: shared, at: 0, count: 4000, concurrency: 2 } },
    { makespan: 4000 / 0.5, mean: (1 + 2) / 0.5 },
  ],
  'a run that ends with its last message': [
    { ...at(1, remote()), run: { name: 'bulk', call: publish(through(remote(), { concurrency: 4 })), at: 0, count: 100 } },
    { makespan: 25 },
  ],
  'a failure, which also ends the work in service': [withFault({ type: 'fail' }, remote({ time: constant(10) })), { errors: 260 / 990 }],
  'a partial failure': [withFault({ type: 'fail-share', share: 0.8 }, remote({ retries: 1 })), { errors: 0.8 ** 2 / 4 }],
  'a slowdown': [withFault({ type: 'slow', factor: 5 }, remote()), { mean: 2, p99: 5 }],
  'a pause': [
    withFault({ type: 'pause' }, publish(through(remote(), { concurrency: 1000 }))),
    { oldest_age: 251, end_to_end: 1 + 125 / 4 },
  ],
};

test.each(Object.entries(CASES))('the interpreter agrees with the theory of %s', { tags: 'release' }, (_, [design, expected]) => {
  const estimates = measure(design, 4000);
  for (const [metric, exact] of Object.entries(expected)) {
    const { value, low, high } = estimates.find((each) => each.metric === metric)!;
    expect(Math.abs(value - exact), metric).toBeLessThanOrEqual(0.05 * exact);
    expect(low, metric).toBeLessThan(exact + 1e-9);
    expect(high, metric).toBeGreaterThan(exact - 1e-9);
  }
});

test.each([{}, { timeout: 2 }, { to: server({ threads: 4 }) }])('an overloaded design has no steady state: %j', (options) => {
  expect(measure(at(1.1, call(server(), constant(1), options)), 1000)).toEqual([]);
});

test('a run is lengthened when its end cuts off the slowest requests', { tags: 'release' }, () => {
  const { value } = measure(at(300, random), 1000).find(({ metric }) => metric === 'p99')!;
  expect(value / Math.log(100)).toBeCloseTo(1, 1);
});

test('a message that returns is taken before newer ones', () => {
  const { messages } = interpret(at(100, publish(through(remote({ errors: 1 })), { visibilityTimeout: 2.5, maxReceives: 2 })), 10, 1);
  const { start, end } = messages.get('jobs')![0]!;
  expect(end - start).toBeCloseTo(3 + 2.5);
});

test.each([
  ['p99', 3, 4, { 'p99(main) < 2s': false, 'p99(main) < 6s': true }],
  ['mean', -1, 4, {}],
  ['errors', 0.03, 0.04, { 'errors(main) < 2%': false, 'errors(main) < 6%': true }],
  ['errors', -0.01, 0.02, { 'errors(main) < 3%': true }],
  ['errors', 0.6, 0.7, { 'availability(main) > 60%': false, 'availability(main) > 20%': true }],
] as const)('the limits on %s lie a factor of 1.5 beyond %d and %d', (metric, low, high, expected) => {
  const limits = limitsAround({ metric, subject: 'main', value: (low + high) / 2, low, high });
  expect(Object.fromEntries(limits.map(({ text, holds }) => [text, holds]))).toEqual(expected);
});

test('only the comparison imports code from outside of this folder', () => {
  const modules = readdirSync(import.meta.dirname).filter((file) => !file.endsWith('.test.ts'));
  expect(modules.filter((file) => /from '(?!\.\/)/.test(readFileSync(path.join(import.meta.dirname, file), 'utf8')))).toEqual([
    'compare.ts',
  ]);
});
