import { expect, test } from 'vitest';
import { only, planned } from '../../planned.js';

const BASE = `users u { rate: 5/s }  api_gateway door  function fn
  message_queue jobs { engine: sqs }  message_queue events { engine: kinesis }
  message_queue bus { engine: kafka }  message_queue clicks { engine: kafka  in: bus }
  sql_database db { engine: aurora_postgres  replicas: 2  read_from: any }  sql_database old { existing: on }
  flow f { u -> door -> fn -> db: read }`;

async function alerting(when: string) {
  const plan = await planned(`${BASE} alert it { when: ${when} }`);
  return {
    alarms: only(plan).alarms.filter(({ origin }) => origin.component === 'it'),
    built: plan.placements.find(({ origin }) => origin.component === 'it')?.built,
    warnings: plan.notes.flatMap(({ component, warning }) => (component === 'it' ? (warning ?? []) : [])),
  };
}

test.each([
  ['throughput(f) < 10/s', 'Count', 600, true],
  ['throughput(fn) > 10/s', 'Invocations', 600, undefined],
  ['throughput(events) < 10/s', 'IncomingRecords', 600, true],
  ['throughput(clicks) < 10/s', 'MessagesInPerSec', 10, true],
  ['lag_time(events) > 30s', 'GetRecords.IteratorAgeMilliseconds', 30_000, undefined],
  ['lag_time(jobs) > 30s', 'ApproximateAgeOfOldestMessage', 30, undefined],
  ['oldest_age(jobs) > 30s', 'ApproximateAgeOfOldestMessage', 30, undefined],
  ['oldest_age(clicks) > 30s', 'EstimatedMaxTimeLag', 30, undefined],
  ['delivery_p99(events) > 30s', 'GetRecords.IteratorAgeMilliseconds', 30_000, undefined],
  ['lag(clicks) > 1000', 'SumOffsetLag', 1000, undefined],
  ['replication_lag(db) > 2s', 'AuroraReplicaLag', 2000, undefined],
])('`%s` watches %s', async (when, name, threshold, firesWithoutData) => {
  const found = await alerting(when);
  expect(found).toMatchObject({ alarms: [{ reading: { name }, threshold }], built: 'CloudWatch alarm', warnings: [] });
  expect(found.alarms[0]!.withoutData).toBe(firesWithoutData && 'breaching');
});

test.each([
  ['lag(jobs) > 5', { is: 'sum', part: ['ApproximateNumberOfMessagesVisible', 'ApproximateNumberOfMessagesNotVisible'] }],
  ['errors(fn) > 1%', { part: ['Errors', 'Throttles'], of: ['Invocations', 'Throttles'] }],
])('`%s` counts all that the design counts', async (when, reading) => {
  expect((await alerting(when)).alarms).toMatchObject([{ reading }]);
});

test.each([
  ['lag_time(jobs) < 30s', /not a mean.*three receives/],
  ['delivery_p99(clicks) < 30s', /not a percentile.*time to drain/],
  ['p99(fn) < 1s', /cold starts/],
  ['lag(jobs) < 5', /^$/],
])('the notes on `%s` state the difference of its alarm', async (text, difference) => {
  const { notes } = await planned(`${BASE} expect ${text}`);
  expect(notes.flatMap(({ message }) => (message.includes(text) ? message : [])).join()).toMatch(difference);
});

test('a topic on shared brokers is selected by its name', async () => {
  const [alarm] = (await alerting('lag(clicks) > 5')).alarms;
  expect(alarm!.watches).toBe('bus');
  expect(JSON.stringify(alarm!.reading)).toContain("= 'clicks'");
});

test.each([
  ['utilisation', [null, ['1', '2']]],
  ['primary_utilisation', [null]],
  ['replica_utilisation', [['1', '2']]],
])('`%s` watches the instances of its roles', async (metric, parts) => {
  expect((await alerting(`${metric}(db) > 70%`)).alarms.map((alarm) => alarm.parts)).toEqual(parts);
});

test.each([
  ['lag(events) > 5', ['action']],
  ['utilisation(old) > 70%', ['action']],
  ['lag(events) > 5  severity: ticket', []],
])('`%s` has no alarm', async (when, warnings) => {
  expect(await alerting(when)).toEqual({ alarms: [], built: null, warnings });
});

test('an expected throughput raises no alarm in quiet hours', async () => {
  const { alarms } = only(await planned(`${BASE} expect throughput(f) > 4/s`));
  expect(alarms.filter(({ description }) => description.includes('throughput'))).toEqual([]);
});
