import { describe, expect, test } from 'vitest';
import { value } from '../../../catalogue/kinds/design.js';
import { eventsOf, expectNear, run } from './run.js';
import { sampled } from '../../../support/sample.js';

const STORES = `dataset rows { size: 1GB  growth: 10MB/s }  users u { rate: 150/s }  message_queue q
  sql_database db { holds: rows  storage: 10GB  replicas: 1 }
  flow put { u -> db: write }  flow get { u -> db: read }  flow send { u -> q: publish }`;

test.each([
  ['fill db to 100% for 30s', [0.3, 0, 0]],
  // 500 MB are left for 50 s.
  ['fill db to 95%', [0.4, 0, 0]],
  ['fill db to 95% for 40s', [0, 0, 0]],
  ['fill q to 100% for 30s', [0, 0, 0.3]],
  ['corrupt db', [0.9, 0.9, 0]],
  ['corrupt rows for 20s', [0.2, 0.2, 0]],
])('`%s` fails writes, reads and messages by %j', async (fault, errors) => {
  const results = await run(STORES, 100, `at 10s: ${fault}`);
  for (const [index, flow] of ['put', 'get', 'send'].entries())
    expectNear(results, `flows.${flow}.errors`, errors[index], 0.06 * errors[index]);
  expect(results.faults[0].notSimulated).toBeUndefined();
});

describe('a log of 1 MB/s on a disk with 100 MB free', () => {
  const feed = (own = ''): string => `dataset rows { size: 99.9GB  record_size: 100KB }  users u { rate: 10/s  arrivals: constant }
    sql_database db { holds: rows  storage: 100GB  ${own} }  worker reader { time: 1ms }  app_server sink
    flow f { u -> db: write ~> reader -> sink }`;
  const available = 'expect availability(f) > 99%';

  test.each(
    sampled(
      'full disks',
      [
        ['at 10s: fail reader', 110],
        ['at 10s: pause sink', 110],
        ['at 10s: partition db from reader for 2m', 110],
        ['at 10s: fail reader  at 30s: surge u to 4x', 50],
        ['at 10s: fail reader  at 10s: fill db to 99.95%', 60],
        // 10 s of catching up release 30 MB.
        ['at 10s: fail reader for 60s  at 80s: fail reader', 150],
      ],
      1,
    ),
  )('fills it after `%s` at %d s', async (faults, at) => {
    const results = await run(feed(), 200, faults, available);
    expect(eventsOf(results)).toContainEqual({ type: 'disk_full', component: 'db', target: 'reader', at: expect.closeTo(at, 3) });
    expect(eventsOf(results).at(-1)).toMatchObject({ causes: expect.arrayContaining([{ type: 'disk_full', component: 'db' }]) });
    expect(results.expectations[0].passed).toBe(false);
  });

  test.each([
    ['', 'at 10s: fail reader for 90s', true],
    ['', 'at 150s: fail reader', null],
    ['', 'at 10s: slow reader by 500x', null],
    ['engine: mysql', 'at 10s: fail reader', null],
    ['max_retained_log: 200MB', 'at 10s: fail reader', false],
    ['max_retained_log: 50MB', 'at 10s: fail reader', true],
  ])('with `%s`, `%s` gives the verdict %s', async (own, fault, passed) => {
    expect((await run(feed(own), 200, fault, available)).expectations[0].passed).toBe(passed);
  });

  test('costs the reader its slot at `max_retained_log`', async () => {
    const results = await run(feed('max_retained_log: 50MB'), 200, 'at 10s: fail reader for 60s');
    expect(value(results, 'flows.f.errors')).toBe(0);
    const delivered = value(results, 'components.reader.throughput') / value(results, 'flows.f.throughput');
    expect(Math.abs(delivered - 0.05)).toBeLessThanOrEqual(0.002);
  });
});
