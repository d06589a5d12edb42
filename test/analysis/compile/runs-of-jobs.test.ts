// A run whose requests become jobs, beside the jobs of other flows. Four consumers end four jobs a second, and users send one.
import { describe, expect, test } from 'vitest';
import { verdicts } from '../../../src/api/verdicts.js';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import { design, findings, repaired, simulated, solved, value } from '../../catalogue/kinds/design.js';
import { sampled } from '../../support/sample.js';

const outcomes = ({ expectations }: Pick<RunResults, 'expectations'>): (boolean | null)[] => expectations.map(({ passed }) => passed);
const judged = async (text: string): Promise<(boolean | null)[]> =>
  outcomes(verdicts(await design(text), { scenario: null, explains: false, events: 3e6 }));
const played = (text: string, body = ''): Promise<RunResults> =>
  simulated(`${text}\nscenario x { at 10s: run s\n${body} }`, { scenario: 'x', replications: 2, explains: false });
const codes = async (text: string): Promise<string[]> => (await findings(text)).map(({ code }) => code);
const ratio = (results: RunResults, place: string, wanted: number): number => value(results, place) / wanted;
const MAKESPAN = 'components.s.makespan';

const bulk = ({ run = '', queue = '', job = 'delay: 0s', worker = '', errors = 0 }): string => `schedule s { count: 600  ${run} }
  message_queue q { engine: redis  ${queue} }  worker w { concurrency: 4  time: constant(1s)  ${worker} }
  flow bulk { s -> q: publish { ${job} } ~> w { errors: ${errors}% } }\n`;
const live = (queue = 'q', options = ''): string =>
  `users u { rate: 1/s }  app_server web { time: 1ms }  flow live { u -> web -> ${queue}: publish { await: on${options} } ~> w }\n`;
const beside = (priority: string): string => `message_queue v { engine: redis  priority: ${priority} }  ${live('v')}`;

test.each(
  sampled(
    'runs of jobs',
    [
      ['are awaited', 600 / 4, bulk({ job: 'await: on' }) + live()],
      ['are awaited by a few callers', 600 / 3, bulk({ run: 'concurrency: 8', job: 'await: on' }) + live()],
      ['have a low priority', 600 / 3, bulk({ job: 'priority: low' }) + live()],
      ['go before another queue', 600 / 4, bulk({}) + beside('low')],
      ['are delayed', 300 + 600 / 4, bulk({ job: 'delay: 5m' }) + live()],
      ['are retried', 600 + 60 + 120, bulk({ run: 'jitter: 10m', queue: 'backoff: 1m  max_receives: 3', errors: 30 })],
    ],
    2,
  ),
)('a run whose jobs %s takes %d s in both engines', async (_, seconds, text) => {
  for (const results of [await solved(text), await played(text)]) expect(ratio(results, MAKESPAN, seconds)).toBeCloseTo(1, 1);
});

describe('the jobs of other flows', () => {
  test('pass a backlog of a lower priority', async () => {
    const text = bulk({}) + beside('high');
    expect(await judged(`${text} expect end_to_end(v) < 3s  expect mean(live) < 1.1s`)).toEqual([true, false]);
    expect(await codes(text)).not.toContain('load/batch');
  });

  test('wait until the end of a run of a higher priority', async () => {
    const results = await solved(bulk({ run: 'jitter: 100s' }) + beside('low'));
    expect(ratio(results, 'components.v.oldest_age', 600 / 4)).toBeCloseTo(1, 1);
  });

  test('wait as long as the callers of a closed run, by Little’s law', async () => {
    const results = await solved(bulk({ run: 'concurrency: 8', job: 'await: on' }) + live());
    expect(value(results, 'flows.live.mean')).toBeCloseTo(8 / 3, 1);
  });

  test('need a timeout to be judged in a backlog of minutes, and fail only with a short one', async () => {
    const limits = 'expect errors(live) < 5%  expect mean(live) < 5s';
    expect(await judged(bulk({}) + live() + limits)).toEqual([null, false]);
    expect(await judged(bulk({}) + live().replace('u -> web', 'u -> web { timeout: 10m }') + limits)).toEqual([true, false]);
    expect(await judged(bulk({}) + live('q', ', timeout: 10s') + limits)).toEqual([false, false]);
  });

  test('are rejected by a full queue, and wait only for its places', async () => {
    const text = bulk({ run: 'jitter: 100s', queue: 'queue: 10' }) + live();
    expect(await judged(`${text} expect end_to_end(q) < 5s  expect errors(live) < 35%  expect makespan(s) < 1h`)).toEqual([
      true,
      false,
      null,
    ]);
  });

  test('do not wait for a later queue', async () => {
    const text = `${bulk({})} users u { rate: 1/s }  message_queue first { engine: redis }  worker a { concurrency: 4  time: 100ms }
      flow f { u -> first: publish ~> a -> q: publish ~> w }`;
    expect(value(await solved(text), 'components.first.end_to_end')).toBeCloseTo(0.1, 1);
  });

  test.each(['count: 2400  jitter: 1m', 'count: 2400  concurrency: 4'])('get their share of a database beside %s', async (run) => {
    const text = `schedule s { ${run} }  users u { rate: 2/s }  app_server web { threads: 4  time: 1ms }  message_queue q { engine: redis }
      worker w { threads: 4  time: 1ms }  sql_database db { concurrency: 1  time: 40ms }
      flow bulk { s -> web -> db: read }  flow f { u -> web -> q: publish ~> w -> db: read }  expect end_to_end(q) < 2s`;
    expect(await judged(text)).toEqual([true]);
  });
});

test('slow consumers overload no database', async () => {
  const text = `users u { rate: 0.5/s }  schedule s { count: 2000 }  message_queue q { engine: redis }  worker w { workers: 2  time: 400ms }
    sql_database db { time: 5ms  concurrency: 4 }  flow look { u -> db: write }  flow again { s -> q: publish ~> w -> db: write }`;
  expect(await codes(text)).not.toContain('load/batch');
});

test('two flows have the same consumers', async () => {
  const text = `users u { rate: 8/s }  worker w { threads: 5  time: 5ms }  message_queue q { engine: redis }  external_service x { time: 500ms }
    flow a { u -> q: publish ~> w -> x }  flow b { u -> q: publish ~> w -> x }`;
  // M/M/5 with 4.04 erlangs.
  expect(value(await solved(text), 'components.q.end_to_end')).toBeCloseTo(0.8, 1);
  expect(await codes(text)).not.toContain('queue/lag-grows');
});

test('job queues of one priority have the same consumers', async () => {
  const results = await played(`${bulk({})} message_queue v { runs_in: q }  users u { rate: 1/s }  flow f { u -> v: publish ~> w }`);
  expect(ratio(results, 'components.v.oldest_age', 600 / 4)).toBeCloseTo(1, 1);
});

test('a caller catches the failure of an awaited job', async () => {
  const text = `message_queue q { engine: redis  max_receives: 1 }  worker w { concurrency: 4  time: constant(1s) }
    ${live('q', ', optional: on').replace('~> w', '~> w { errors: 20% }')} expect errors(live) < 1%  expect mean(live) < 900ms`;
  expect(await judged(text)).toEqual([true, false]);
});

test('every call of a run is paid, also on shared consumers', async () => {
  const text = `${bulk({}).replace('{ errors: 0% }', '-> x')} external_service x { time: 1ms  price: $0.01 per request }  ${live()}`;
  expect(value(await solved(text), 'components.s.cost_per_run')).toBeCloseTo(6, 1);
});

describe('consumers that scale to zero', () => {
  const worker = 'scaling: { min: 0, max: 6, lag: 4, delay: 1m, cooldown: 5m }';
  const RARE = `message_queue q { engine: redis }  worker w { time: 1s  ${worker} }  ${live('q', ', timeout: 30s').replace('1/s', '1/h')}`;

  test('cost as much in a single run as in each hourly one', async () => {
    const monthly = value(await solved(bulk({ worker, run: 'every: 1h' })), 'components.w.cost');
    expect(ratio(await solved(bulk({ worker })), 'components.s.cost_per_run', monthly / 730)).toBeCloseTo(1, 1);
  });

  test('answer in time only within the cooldown of an earlier job', async () => {
    expect(value(await solved(RARE), 'flows.live.availability')).toBeCloseTo(5 / 66, 1);
  });

  test('recover from a surge once they have started', async () => {
    const text = `${RARE} scenario x { duration: 10m  at 1m: surge live to 0.5/s for 8m }`;
    const seconds = value(await simulated(text, { scenario: 'x', explains: false }), 'flows.live.recovery_time');
    expect(seconds).toBeGreaterThan(60);
    expect(seconds).toBeLessThan(150);
  });

  test('get their second machine from the minimum', async () => {
    const fixes = (all: Awaited<ReturnType<typeof findings>>) =>
      all.find(({ code, message }) => code === 'reliability/spof' && / w,/.test(message));
    expect(await repaired(`${RARE} expect availability(live) > 99%`, (all) => fixes(all)?.fixes?.[0])).toContain('min: 2');
  });
});

describe('a started run', () => {
  test('recovers with its last job', async () => {
    expect(ratio(await played(bulk({})), 'flows.bulk.recovery_time', 600 / 4)).toBeCloseTo(1, 1);
  });

  test('is measured to its end under a slowdown', async () => {
    const results = await played(bulk({}), 'at 5s: slow w by 3x  expect makespan(s) < 460s  expect makespan(s) < 440s');
    expect(outcomes(results)).toEqual([true, false]);
  });

  test('does not pass by giving up its jobs', async () => {
    const text = `${bulk({ queue: 'max_receives: 1' }).replace('{ errors: 0% }', '-> x')} external_service x { time: 1ms }`;
    expect(outcomes(await played(text, 'at 5s: fail x for 1m  expect makespan(s) < 1h'))).toEqual([null]);
  });
});

test.each([
  ['polls finds the rows of its whole interval', ', lock: skip', 600],
  ['reads without a claim is no poller', '', 700],
])('a run that %s', async (_, claim, rows) => {
  const text = `dataset mails { objects: 1M  record_size: 2KB }  users u { rate: 1/s }  schedule s { every: 10m  count: 700  jitter: 70s }
    sql_database db { holds: mails }  worker m { replicas: 2 }  app_server x { concurrency: 2  time: 100ms }
    flow a { u -> db: write { record: mails, insert: on } }
    flow send { s -> m\n m -> db: read { record: mails${claim} }\n m -> x: write { record: mails }\n m -> db: write { record: mails } }`;
  expect(value(await solved(text), 'components.x.utilisation')).toBeCloseTo((rows * 0.1) / (70 * 2), 2);
});
