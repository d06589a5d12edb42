import { describe, expect, test } from 'vitest';
import type { Finding } from '../../../src/model/index.js';
import type { RunResults } from '../../../src/catalogue/contracts/metrics/results.js';
import { figure, findings, repaired, simulated, solved, value } from './design.js';
import { sampled } from '../../support/sample.js';

/** 50 messages per second. With the default time of 100 ms they keep 5 consumers busy. */
const jobs = (queue: string, worker: string, more = ''): string =>
  `users u { rate: 50/s } message_queue q { ${queue}  time: constant(0s) } worker w { ${worker} } flow f { u -> q -> w } ${more}`;

/** Each message takes 20 ms of a server, and holds its consumer for a call of 80 ms. */
const calling = (worker: string, more = '', kind = 'worker'): string =>
  `users u { rate: 50/s } message_queue q { engine: sqs } ${kind} w { time: 20ms  ${worker} }
  app_server mail { concurrency: 1000  time: 80ms } flow f { u -> q -> w -> mail } ${more}`;

const SCALING = 'time: 100ms  scaling: { min: 2, max: 24 }';
/** A scenario with an event starts with the written replicas. This one changes nothing for the consumers. */
const FROM_START = 'scenario z { duration: 600s  at 1s: slow q by 2x }';
const lagFinding = (all: readonly Finding[]): Finding | undefined => all.find(({ code }) => code === 'queue/lag-grows');

function lagAt({ timeline }: RunResults, second: number): number {
  return timeline?.series['components.q.lag']?.[Math.round(second / timeline.step)] ?? NaN;
}

/** Expects a growth of the simulated lag. The variance of its change is at most the number of published and processed messages. */
function expectGrowth(run: RunResults, from: number, to: number, perSecond: number, replications: number): void {
  const deviation = Math.sqrt((100 * (to - from)) / replications) / (to - from);
  expect(Math.abs((lagAt(run, to) - lagAt(run, from)) / (to - from) - perSecond)).toBeLessThan(4 * deviation);
}

/** Mean wait of M/M/c in service times, by the recursion of Erlang B. */
function erlangWait(servers: number, load: number): number {
  let loss = 1;
  for (let count = 1; count <= servers; count++) loss = (load * loss) / (count + load * loss);
  return loss / (1 - (load / servers) * (1 - loss)) / (servers - load);
}

function expectWithinInterval(run: RunResults, place: string, expected: number): void {
  const [low, high] = figure(run, place).ci ?? [NaN, NaN];
  // Twice the half width of the 95% interval.
  expect(Math.abs(value(run, place) - expected)).toBeLessThan(high - low);
  expect(high - low).toBeLessThan(0.3 * expected);
}

describe('competing consumers', () => {
  test.each(sampled('queue consumers', ['sqs', 'rabbitmq  prefetch: 1'], 1))('of %s are M/M/c', async (engine) => {
    const run = await simulated(jobs(`engine: ${engine}`, 'time: 100ms  replicas: 7'), { duration: 1000, replications: 6 });
    expectWithinInterval(run, 'components.q.lag_time', 0.1 * erlangWait(7, 5));
    expectWithinInterval(run, 'components.q.lag', 5 * (1 + erlangWait(7, 5)));
  });

  test('continue when one dies, and get its message after the visibility timeout', async () => {
    const text = jobs('engine: sqs', 'time: constant(100ms)  replicas: 8', 'scenario z { duration: 90s  at 10s: fail w.replica(1) }');
    const run = await simulated(text, { scenario: 'z', replications: 10 });
    expect(lagAt(run, 50)).toBeLessThan(10);
    expect(value(run, 'components.q.rebalances')).toBe(0);
    const stopped = text.replace('fail w.replica(1)', 'fail w for 1s');
    const again = await simulated(stopped.replace('rate: 50/s', 'rate: 50/s  arrivals: constant'), { scenario: 'z', replications: 1 });
    // Five messages are in progress at any time. Those of the dead consumers wait for 30 s.
    expect(lagAt(again, 35) - lagAt(again, 45)).toBeCloseTo(5, 0);
  });
});

describe('each thread of a worker is a consumer', () => {
  test.each(sampled('queue consumers', ['threads: 8', 'workers: 2  threads: 4', 'workers: 8  concurrency: 1'], 1))(
    '%s is M/M/8 when only a call takes time',
    async (size) => {
      const text = calling(size).replace('20ms', '1us').replace('80ms', '120ms').replace('sqs', 'sqs  time: constant(0s)');
      expect(lagFinding(await findings(text))).toBeUndefined();
      const theory = await solved(text);
      // 6 busy consumers at a target of 70%.
      expect(value(theory, 'components.w.replicas_needed')).toBe(2);
      expectWithinInterval(await simulated(text, { duration: 1000, replications: 6 }), 'components.q.lag_time', 0.12 * erlangWait(8, 6));
    },
  );

  test('and those without a partition take no CPU', async () => {
    const text = calling('replicas: 2  threads: 20').replace('engine: sqs', 'partitions: 12');
    expect(lagFinding(await findings(text))).toBeUndefined();
    expectWithinInterval(await simulated(text, { duration: 200, replications: 6 }), 'components.w.throughput', 50);
  });

  test('also while it waits for the CPU', async () => {
    // The machine-repair model with 5 customers, 80 ms of thinking and 18 ms of service has a throughput of 42.3/s.
    const text = calling('threads: 5', FROM_START).replace('20ms', '18ms');
    expect(lagFinding(await findings(text))).toBeDefined();
    expectGrowth(await simulated(text, { scenario: 'z', replications: 2 }), 100, 500, 50 - 42.3, 2);
  });

  test('but they share its CPU', async () => {
    const text = calling('threads: 20', FROM_START).replace('20ms', '25ms');
    expect(lagFinding(await findings(text))?.message).toContain('40/s');
    expectGrowth(await simulated(text, { scenario: 'z', replications: 2 }), 100, 500, 10, 2);
  });
});

describe('autoscaling adds consumers', () => {
  test.each(['engine: sqs', 'engine: rabbitmq', 'partitions: 36', 'engine: kinesis  partitions: 36'])('with %s', async (queue) => {
    const text = jobs(queue, SCALING);
    expect(lagFinding(await findings(text))).toBeUndefined();
    const theory = await solved(text);
    // 5 busy consumers at a target of 60%.
    expect(value(theory, 'components.w.instances')).toBe(9);
    expect(value(theory, 'components.w.utilisation')).toBeCloseTo(5 / 9, 6);
    expect(value(theory, 'components.q.lag_slope')).toBe(0);
    const run = await simulated(text, { duration: 200, replications: 3 });
    expect(value(run, 'components.q.lag_slope')).toBe(0);
    expect(value(run, 'components.q.end_to_end')).toBeLessThan(1);
  });

  test('after its delay: the lag grows by 50/s − 2 × 10/s, then by 50/s − 4 × 10/s, and disappears', async () => {
    // Two saturated replicas ask for 2 / 60% after 15 s, which serve from 105 s on.
    const run = await simulated(jobs('engine: sqs', SCALING, FROM_START), { scenario: 'z', replications: 4 });
    expectGrowth(run, 10, 100, 30, 4);
    expectGrowth(run, 110, 200, 10, 4);
    expect(lagAt(run, 590)).toBeLessThan(20);
  });

  test.each([
    ['its maximum', jobs('engine: sqs', 'time: 100ms  scaling: { max: 3 }'), 20, 'with its maximum of 3 replicas'],
    ['the partitions', jobs('partitions: 4', SCALING), 10, '4 partitions have at most 4 consumers'],
    // Saturated consumers keep their servers 20% busy, which is below the target.
    ['idle servers', calling('scaling: { min: 2, max: 24 }'), 30, 'autoscaling stops at 2 replicas'],
  ])('up to %s, and the fix ends the lag', async (_, text, growth, cause) => {
    expect(lagFinding(await findings(text))?.message).toMatch(new RegExp(`${cause}.*grows by ${growth}/s`));
    expect(value(await solved(text), 'components.q.lag_slope')).toBeCloseTo(growth, 2);
    const run = await simulated(`${text} ${FROM_START}`, { scenario: 'z', replications: 2 });
    expectGrowth(run, 350, 590, growth, 2);
    const fixed = await repaired(text, (all) => lagFinding(all)?.fixes?.[0]);
    expect(lagFinding(await findings(fixed))).toBeUndefined();
    expect(value(await simulated(fixed, { duration: 200, replications: 2 }), 'components.q.end_to_end')).toBeLessThan(2);
  });

  test('unless `consumers` sets their number', async () => {
    const text = jobs('engine: sqs  consumers: { w: 3 }', SCALING);
    expect(value(await solved(text), 'components.q.lag_slope')).toBeCloseTo(20, 2);
    expectGrowth(await simulated(`${text} scenario z { duration: 300s }`, { scenario: 'z', replications: 2 }), 150, 290, 20, 2);
  });
});

describe('consumers leave and return with their replicas', () => {
  // Six consumers process 60/s. The servers are never the limit.
  test.each([
    ['fail w.replica(1) for 100s', 'worker', 10],
    ['fail w.replica(1) for 100s', 'app_server', 10],
    ['fail east.zone(1) for 100s', 'worker', 10],
    ['deploy w for 100s', 'worker', 10],
    ['fail w for 100s', 'worker', 50],
  ])('%s of a %s', async (event, kind, growth) => {
    const more = `region east "us-east-1" { zones: 3 } scenario z { duration: 700s  at 20s: ${event} }`;
    const run = await simulated(calling('in: east  replicas: 3  concurrency: 2', more, kind), { scenario: 'z', replications: 2 });
    expectGrowth(run, 25, 115, growth, 2);
    expectGrowth(run, 125, 185, -10, 2);
  });
});

test('the consumer of the busiest partition falls behind first', async () => {
  // One of 8 partitions gets 3 / 8 of 50/s, and its consumer processes 10/s.
  const text = jobs('partitions: 8  key: skewed  key_skew: 3x', 'time: 100ms  replicas: 8');
  expect(value(await solved(text), 'components.q.lag_slope')).toBeCloseTo(8.75, 6);
  expect(lagFinding(await findings(text))?.message).toContain('The consumer of the busiest partition gets 18.8/s and can process 10/s');
  const run = await simulated(`${text} scenario z { duration: 200s }`, { scenario: 'z', replications: 3 });
  expect(lagAt(run, 190) / 190).toBeGreaterThan(8);
});

test('a database without read replicas consumes messages', async () => {
  const text = 'users u { rate: 50/s } message_queue q sql_database db flow f { u -> q -> db: write }';
  expect(value(await solved(text), 'components.q.lag_slope')).toBe(0);
  expect(value(await simulated(text, { duration: 60, replications: 2 }), 'components.db.throughput')).toBeGreaterThan(45);
});

test.each(['threads: 2', 'cpu_share: 2'])('`%s` limits the consumers of a replica', async (limit) => {
  const text = jobs('engine: sqs', `time: 100ms  concurrency: 20  ${limit}`);
  expect(lagFinding(await findings(text))?.message).toContain('its lag grows by 30/s');
  expect(value(await solved(text), 'components.q.lag_slope')).toBeCloseTo(30, 2);
});

test('a thread with a further partition keeps up while the processor of its replica has room', async () => {
  // The busier replica has 5 of 9 partitions: 50/s × 5/9 × 30ms = 83%, and 106% with 38ms.
  const withTime = (time: string): string => jobs('partitions: 9', `replicas: 2  threads: 4  time: ${time}`);
  expect(lagFinding(await findings(withTime('30ms')))).toBeUndefined();
  expect(lagFinding(await findings(withTime('38ms')))).toBeDefined();
  const run = await simulated(withTime('30ms') + FROM_START, { scenario: 'z', replications: 1 });
  expect(lagAt(run, 590)).toBeLessThan(100);
});
