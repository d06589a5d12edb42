import { describe, expect, test } from 'vitest';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { built } from '../../built/index.js';
import { design } from '../../design.js';
import { notesOf, only, planned } from '../../planned.js';
import { exportsOf } from '../../edits/rounds.js';

const resource = async (text: string, key: string): Promise<unknown> =>
  only(await planned(text)).managed.find(({ origin }) => origin.key === key);

describe('An event source follows the model', () => {
  const consumed = (queue: string, consumer = ''): string =>
    `users u { rate: 1/s } function p { timeout: 5min } message_queue q { ${queue} } function f { ${consumer} } flow x { u -> p ~> q ~> f }`;

  test.each([
    ['engine: sqs', '', { batchSize: 1, reportsFailures: true, concurrency: null, stream: null }],
    ['engine: sqs', 'concurrency_limit: 20', { concurrency: 20 }],
    ['engine: sqs consumers: { f: 7 }', 'concurrency_limit: 20', { concurrency: 7 }],
    ['engine: sqs', 'concurrency_limit: 20 maximum_concurrency: 5', { concurrency: 5 }],
    ['engine: sqs', 'concurrency_limit: 20 maximum_concurrency: 30', { concurrency: 30 }],
    ['engine: sqs', 'concurrency_limit: 20 maximum_concurrency: none', { concurrency: null }],
    ['engine: sqs consumers: { f: 7 }', 'maximum_concurrency: 5', { concurrency: 7 }],
    ['engine: sqs', 'concurrency_limit: 1', { concurrency: 2 }],
    ['engine: sqs', 'concurrency_limit: 5000', { concurrency: null }],
    ['engine: kinesis max_receives: 3', '', { batchSize: 1, stream: { retries: 2 } }],
    ['engine: kafka delivery: at_most_once', '', { batchSize: 1, stream: { retries: 0 } }],
    ['engine: kafka', '', { stream: { retries: 10 } }],
  ])('%s, %s', async (queue, consumer, source) => {
    expect(await resource(consumed(queue, consumer), 'f')).toMatchObject({ sources: [source] });
  });

  test.each([
    ['engine: sqs', 'batch: 50, linger: 2s', 50, 2],
    ['engine: sqs ordered: on', 'batch: 50, linger: 2s', 10, 0],
    ['engine: kinesis', 'batch: 20000, linger: 200ms', 10_000, 1],
    ['engine: kafka', 'batch: 100', 100, 300],
  ])('%s has %s within the limits of Lambda', async (queue, options, batchSize, seconds) => {
    const text = consumed(queue).replace('~> f', `~> f { ${options} }`);
    expect(await resource(text, 'f')).toMatchObject({ sources: [{ batchSize, window: { seconds } }] });
  });

  test('the timeout of a publisher does not lengthen the visibility timeout', async () => {
    expect(await resource(consumed('engine: sqs'), 'q')).toMatchObject({ visibilitySeconds: 30, maxReceives: 5 });
  });
});

describe('A schedule runs at the simulated rate, or has a note', () => {
  test.each([
    ['every: 15m at: 07:20', 'cron(5/15 * * * ? *)', 900, /^$/],
    ['every: 7d at: 03:00', 'cron(0 3 ? * SUN *)', 604_800, /^$/],
    ['every: 90m at: 03:00', 'rate(90 minutes)', 5400, /`at` is not exported/],
    ['every: 5h at: 03:00', 'rate(300 minutes)', 18_000, /`at` is not exported/],
    ['every: 2d at: 03:00', 'rate(2880 minutes)', 172_800, /`at` is not exported/],
    ['every: 10s at: 03:00', 'cron(0/1 * * * ? *)', 60, /whole minutes/],
    ['at: 03:00', null, null, /It is a single run/],
  ])('%s', async (when, expression, everySeconds, note) => {
    const plan = await planned(`schedule s { ${when} } function f {} flow x { s -> f }`);
    expect(only(plan).managed.at(-1)).toMatchObject({ expression, everySeconds });
    expect(notesOf(plan, 's')).toMatch(note);
  });

  test.each([
    [0, 0],
    [1, 1],
    [4, 2],
  ])('%d retries of its call are %d on Lambda, and all on Kubernetes', async (retries, asyncRetries) => {
    const text = `schedule s { every: 1h } function f {} flow x { s -> f { retries: ${retries} } }`;
    expect(await resource(text, 'f')).toMatchObject({ asyncRetries });
    const { files } = exportArchitecture(await design(text), 'kubernetes');
    expect(files.map((file) => file.text).join()).toContain(`backoffLimit: ${retries}`);
  });
});

describe('A container that a schedule calls', () => {
  const NIGHTLY = 'schedule s { every: 1d count: 30 } worker w {} flow x { s -> w }';

  test('is a task without a service or its alarms', async () => {
    expect(only(await planned(NIGHTLY))).toMatchObject({
      services: [{ scheduled: true, count: 0 }],
      managed: [{ target: 'w', run: { count: 30 } }],
      alarms: [],
    });
  });

  test('warns before it replaces a deployed service', async () => {
    const { terraform } = await exportsOf(NIGHTLY, await exportsOf('worker w {}'));
    expect(JSON.stringify(terraform.warnings)).toContain('must exit after one run');
    expect(built(terraform).addresses('aws_ecs_service')).toEqual([]);
  });

  test.each([
    ['has other callers', 'app_server a {} a -> w', 's'],
    ['consumes a queue', 'message_queue q { engine: sqs } q -> w', 's'],
    ['calls a service', 'app_server a {} w -> a', 'w'],
  ])('breaks a flow when it %s', async (_, more, component) => {
    expect((await planned(`${NIGHTLY} ${more}`)).notes.filter(({ warning }) => warning === 'broken')).toMatchObject([{ component }]);
  });
});
