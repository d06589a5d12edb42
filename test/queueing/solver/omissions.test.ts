// Designs with an effect that the formulas of stations omit. Each gets a doubt and no verdict, or a label that covers its error.
import { describe, expect, test } from 'vitest';
import type { DoubtCause } from '../../../src/queueing/network/index.js';
import { figure, simulated, solved, value } from '../../catalogue/kinds/design.js';
import { promised } from '../../accuracy/engines/promised.js';

const balanced = (algorithm: string, users: string, server: string, calls = ''): string =>
  `users u { ${users} } load_balancer l { algorithm: ${algorithm} } app_server s { ${server} } flow f { u -> l -> s ${calls} }`;
const codel = (rate: number): string => `users u { rate: ${rate}/s } app_server s { time: 10ms  codel: { } } flow f { u -> s }`;
const BURSTS =
  'schedule nightly { every: 20s  count: 300 } app_server api { concurrency: 2  time: uniform(7ms, 21ms) } flow g { nightly -> api }';

const DOUBTED: readonly (readonly [DoubtCause, name: string, text: string])[] = [
  [
    'even_arrivals',
    'two servers with constant times',
    'users u { rate: 40/s } app_server a { time: constant(8ms) } app_server b { time: constant(10ms) } flow f { u -> a -> b }',
  ],
  ['even_arrivals', 'round robin over constant services', balanced('round_robin', 'rate: 165/s', 'replicas: 3  time: constant(10ms)')],
  [
    'even_arrivals',
    'forks behind a single server at a limited queue',
    `users u { rate: 30/s } app_server api { time: uniform(7ms, 21ms) } app_server s { time: 5ms  queue: 2 }
      flow f { u -> api  parallel { api -> s  api -> s } }`,
  ],
  [
    'limited_callers',
    'the second of two queues behind two threads',
    `users u { rate: 55/s } app_server api { time: 0ms  concurrency: 100  threads: 2 }
      app_server a { time: 10ms } app_server b { time: 9ms } flow f { u -> api  api -> a  api -> b }`,
  ],
  [
    'repeated_visits',
    'twenty services with a long tail',
    `users u { rate: 4.4/s } app_server api { time: 0ms  concurrency: 100 }
      app_server s { time: hyperexponential(mean: 10ms, scv: 8) } flow f { u -> api  repeat 20 { api -> s } }`,
  ],
  [
    'released_backlog',
    'a slower next component',
    `users u { rate: 45/s } ${BURSTS} app_server s { time: constant(14ms) } flow f { u -> api -> s }`,
  ],
  [
    'regular_bursts',
    'small bursts at a busy server',
    'schedule u { every: 100ms  count: 7 } users v { rate: 5/s } app_server s { time: 10ms } flow f { u -> s } flow g { v -> s }',
  ],
  [
    'misrouting',
    'replicas that wait for a slow callee',
    `app_server far { time: 200ms  concurrency: 1000 } ${balanced('least_connections', 'rate: 1200/s', 'replicas: 16  time: 10ms', '-> far')}`,
  ],
  [
    'closed_queue',
    'a full queue before a timeout',
    'users u { count: 1300  think: 1s } app_server s { time: 1ms } flow f { u -> s { timeout: 480ms } }',
  ],
  [
    'closed_queue',
    'a full queue before a timeout with retries',
    'users u { count: 1300  think: 1s } app_server s { time: 1ms } flow f { u -> s { timeout: 480ms, retries: 2 } }',
  ],
  ['closed_queue', 'round robin', balanced('round_robin', 'count: 50  think: 100ms', 'replicas: 3  time: 10ms')],
  [
    'closed_queue',
    'round robin over constant services',
    balanced('round_robin', 'count: 99  think: 100ms', 'replicas: 3  time: constant(10ms)'),
  ],
  ['closed_beside_burst', 'a few users', `users u { count: 4  think: 100ms } ${BURSTS} flow f { u -> api }`],
  ['codel', 'at 60%', codel(60)],
  ['codel', 'at 85%', codel(85)],
  ['load_shedding', 'behind round robin', balanced('round_robin  shed: 70%', 'rate: 300/s', 'replicas: 8  time: 20ms')],
];

describe('an effect beyond every label', () => {
  test.each(DOUBTED)('%s: %s', async (cause, _, text) => {
    const results = await solved(`${text}\nexpect p99(f) < 1h`);
    const { doubt, accuracy } = figure(results, 'flows.f.throughput');
    expect([doubt, ...(doubt?.others ?? [])].map((each) => each?.cause)).toContain(cause);
    expect(accuracy).toBe('rough');
    expect(results.expectations[0]).toMatchObject({ passed: null, needsSimulation: true });
  });
});

/** Error of the short simulations. */
const SAMPLING = 0.05;

describe('a smaller effect is within the label', () => {
  test.each([
    [
      'repeated calls behind constant times',
      100,
      'flows.f.mean',
      `users u { rate: 50/s } app_server a { time: constant(10ms) } app_server b { time: constant(3.2ms) }
        flow f { u -> a  repeat 5 { a -> b } }`,
    ],
    [
      'even arrivals at constant times',
      10,
      'flows.f.p99',
      `users u { rate: 34/s  arrivals: constant } app_server s { time: constant(20ms)  concurrency: 2 }
        app_server d { time: constant(26ms) } flow f { u -> s -> d }`,
    ],
    [
      'least connections with long services',
      40,
      'components.s.queue_length',
      balanced('least_connections', 'rate: 960/s', 'replicas: 3  concurrency: 4  time: hyperexponential(mean: 10ms, scv: 4)'),
    ],
    ['two choices out of three', 100, 'flows.f.mean', balanced('power_of_two', 'rate: 240/s', 'replicas: 3  time: 10ms')],
    ['CoDel at 10%', 200, 'flows.f.p99', 'users u { rate: 100/s } app_server s { time: 1ms  codel: { } } flow f { u -> s }'],
    [
      'a load shedder far below its threshold',
      100,
      'flows.f.mean',
      balanced('round_robin  shed: 90%', 'rate: 100/s', 'replicas: 16  time: 10ms'),
    ],
  ])('%s', async (_, duration, place, text) => {
    const [found, run] = [figure(await solved(text), place), value(await simulated(text, { duration, replications: 2 }), place)];
    expect(found.doubt).toBeUndefined();
    expect(Math.abs((found.value ?? NaN) / run - 1)).toBeLessThan(SAMPLING + promised(found.accuracy, (found.value ?? 0) < run));
  });
});
