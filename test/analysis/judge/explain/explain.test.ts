import { describe, expect, test } from 'vitest';
import type { RequestActivity, FlowExplanation, LatencySplit, TraceSpan } from '../../../../src/analysis/judge/explain/explanation.js';
import { explainLatency, type ExplanationSettings } from '../../../../src/analysis/judge/explain/index.js';
import { simulateArchitecture } from '../../../../src/analysis/probe/simulation/simulate.js';
import { design, ms } from '../../../catalogue/kinds/design.js';
import { randomDesignWithAdditions } from '../../../accuracy/engines/added-features.js';
import { runs } from '../../../support/campaign.js';

async function explained(text: string, settings: ExplanationSettings = {}): Promise<FlowExplanation> {
  const { flows, error } = explainLatency(await design(text), { duration: 20, replications: 1, warmup: 0, ...settings });
  if (!flows[0]) throw new Error(error);
  return flows[0];
}

function secondsOf(split: LatencySplit | null, activity: RequestActivity, component?: string): number {
  const parts = split?.parts.filter((part) => part.activity === activity && (component ?? part.component) === part.component) ?? [];
  return parts.reduce((sum, { seconds }) => sum + seconds, 0);
}

function spansOf(span: TraceSpan | undefined): TraceSpan[] {
  return span ? [span, ...span.children.flatMap(spansOf)] : [];
}

/** The parts add up to the latency, and so do the segments on the critical path of each trace. */
function expectComplete({ mean, tail, traces }: FlowExplanation, message?: string): void {
  for (const split of [mean, tail]) {
    if (!split || split.seconds === 0) continue;
    expect(split.parts.reduce((sum, { seconds }) => sum + seconds, 0) / split.seconds, message).toBeCloseTo(1, 6);
    expect(Object.values(split.kinds).reduce((sum, seconds) => sum + seconds) / split.seconds, message).toBeCloseTo(1, 6);
  }
  for (const trace of Object.values(traces)) {
    const spans = spansOf(trace?.root);
    const segments = spans.filter(({ critical }) => critical).flatMap((span) => span.segments);
    expect(
      segments.reduce((sum, { seconds }) => sum + seconds, 0),
      message,
    ).toBeCloseTo(trace?.root.seconds ?? 0, 6);
    for (const { start, seconds, children } of spans)
      for (const child of children) expect(child.start + child.seconds, message).toBeLessThanOrEqual(start + seconds + 1e-9);
  }
}

const USERS = 'users u { rate: 50/s }';
const server = (name: string, time: string, more = 'concurrency: 1000'): string => `app_server ${name} { time: ${time}  ${more} }`;

describe('the split of a latency', () => {
  // For M/M/1 the latency is exponential with the mean 1 / (μ − λ), so the slowest 1% take 1 + ln 100 times as long. Given a latency t, the
  // service is min(t, an exponential time with the rate λ), whose mean in the tail is 1 / λ · (1 − (μ − λ) / μ · e^(−λ · p99)).
  test('matches the M/M/1 queue, for the mean and for the slowest 1%', async () => {
    const text = `${USERS} ${server('web', 'exponential(10ms)', 'replicas: 1  concurrency: 1')} flow f { u -> web }`;
    const { mean, tail, p50, p99 } = await explained(text, { duration: 1000 });
    expect(secondsOf(mean, 'service') / ms(10)).toBeCloseTo(1, 1);
    expect(secondsOf(mean, 'queue') / ms(10)).toBeCloseTo(1, 1);
    expect(mean?.parts.find(({ activity }) => activity === 'queue')?.frequency).toBeCloseTo(0.5, 1);
    const network = mean?.kinds.network ?? 0;
    expect(((p50 ?? 0) - network) / ms(20 * Math.LN2)).toBeCloseTo(1, 1);
    const within = (value: number, expected: number): void => {
      expect(Math.abs(value / expected - 1)).toBeLessThan(0.1);
    };
    within((p99 ?? 0) - network, ms(20 * Math.log(100)));
    within(secondsOf(tail, 'service'), ms(20 * (1 - 0.5 * 0.01)));
    within(secondsOf(tail, 'queue'), ms(20 * (1 + Math.log(100)) - 19.9));
  });

  // In design 7096, a call times out while it waits for a quorum.
  test.each([...new Set([7096, ...Array.from({ length: runs(6, 400) }, (_, index) => 7000 + index)])])(
    'adds up to the latency that a simulation measures, in random design %i',
    { tags: 'release' },
    async (seed) => {
      const architecture = await design(randomDesignWithAdditions(seed));
      const settings = { scenario: null, seed, replications: 1, duration: 3, warmup: 1 };
      const { flows } = explainLatency(architecture, settings);
      const results = simulateArchitecture(architecture, settings);
      expect(flows.length).toBeGreaterThan(0);
      for (const flow of flows) {
        expectComplete(flow, flow.flow);
        if (flow.mean) expect(flow.mean.seconds).toBeCloseTo(results.flows[flow.flow]?.mean?.value ?? NaN, 8);
      }
    },
  );

  test('names a rare slow branch for the tail, and the frequent work for the mean', async () => {
    const { mean, tail, traces } = await explained(
      `${USERS} ${server('web', 'constant(50ms)')} ${server('fraud', 'constant(1s)')}
      flow f {
        u -> web
        2% { web -> fraud }
      }`,
      { duration: 60 },
    );
    expect(mean?.parts[0]).toMatchObject({ kind: 'work', component: 'web', source: { start: { line: 2 } } });
    expect(tail?.parts[0]).toMatchObject({ kind: 'work', component: 'fraud', source: { start: { line: 3 } } });
    expect(spansOf(traces.typical?.root).map(({ component }) => component)).toEqual(['u', 'web']);
    expect(spansOf(traces.slow?.root).map(({ component }) => component)).toEqual(['u', 'web', 'fraud']);
    expect(traces.failed).toBeNull();
  });

  test('counts only the slowest branch of parallel calls', async () => {
    const { mean, traces } =
      await explained(`${USERS} ${server('web', '1ms')} ${server('a', 'constant(20ms)')} ${server('b', 'constant(30ms)')}
      flow f { u -> web  parallel { web -> a  web -> b } }`);
    expect(secondsOf(mean, 'service', 'a')).toBe(0);
    expect(secondsOf(mean, 'service', 'b')).toBeCloseTo(ms(30), 9);
    expect(traces.typical?.root.children[0]?.children).toMatchObject([
      { component: 'a', critical: false },
      { component: 'b', critical: true },
    ]);
  });

  test('counts tries that timed out and their backoff as retries', async () => {
    const flow = await explained(`${USERS} ${server('web', '1ms')} ${server('api', 'exponential(100ms)')}
      flow f { u -> web -> api { timeout: 100ms  retries: 1  backoff: 20ms } }`);
    expectComplete(flow);
    // A try times out with p = 1/e. Among the answered requests, p / (1 + p) have a second try.
    const retried = 1 / (Math.E + 1);
    expect(secondsOf(flow.mean, 'timed_out_try', 'api') / ms(100)).toBeCloseTo(retried, 1);
    expect(secondsOf(flow.mean, 'backoff', 'api') / ms(10)).toBeCloseTo(retried, 1);
    expect(flow.traces.failed?.root).toMatchObject({ outcome: 'timeout' });
    expect(flow.traces.failed?.root.children[0]?.children).toMatchObject([
      { attempt: 1, outcome: 'timeout', seconds: expect.closeTo(0.1, 9) as number },
      { attempt: 2, outcome: 'timeout' },
    ]);
  });

  test('counts the slices of other threads as a queue, not as work', async () => {
    const flow = await explained('users u { rate: 10/s } app_server web { threads: 50  time: constant(50ms) } flow f { u -> web }');
    expectComplete(flow);
    expect(secondsOf(flow.mean, 'service', 'web')).toBeCloseTo(ms(50), 6);
    expect(secondsOf(flow.mean, 'queue', 'web')).toBeGreaterThan(ms(30));
  });

  const CASES: readonly (readonly [RequestActivity, component: string, text: string])[] = [
    ['pool', 'web', `${server('web', '1ms', 'replicas: 1  connection_pool: 1')} sql_database db { time: 15ms } flow f { u -> web -> db }`],
    ['lock', 'db', `${server('web', '1ms')} sql_database db { time: 12ms  hot_rows: 1 } flow f { u -> web -> db: write }`],
    [
      'coalescing',
      'c',
      `${server('web', '1ms')} ${server('api', '300ms')} cache c { keys: 1  ttl: 1s  stampede: lock } flow f { u -> web -> c -> api }`,
    ],
    ['cpu_limit', 'web', `${server('web', '8ms', 'replicas: 1  cpu_share: 0.5')} flow f { u -> web }`],
    ['wait', 'web', `${server('web', '1ms', 'wait: 20ms')} flow f { u -> web }`],
    ['wait', 'fn', `function fn { time: 1ms  wait: 20ms } flow f { u -> fn }`],
    ['hedge_delay', 'web', `${server('web', 'exponential(50ms)')} flow f { u -> web { hedge_after: 20ms } }`],
    ['replication', 'db', `sql_database db { replicas: 1  replication: sync } flow f { u -> db: write }`],
    ['cold_start', 'fn', `function fn { time: 200ms  cold_start: 1s  keep_warm: 1s } flow f { u -> fn }`],
    ['publish', 'q', `${server('web', '1ms')} message_queue q { linger: 5ms } flow f { u -> web -> q }`],
  ];
  test.each(CASES)('finds the activity %s of %s', async (activity, component, text) => {
    const flow = await explained(`${USERS} ${text}`);
    expectComplete(flow);
    expect(secondsOf(flow.mean, activity, component)).toBeGreaterThan(0);
  });

  test('gives the distance of the users to the network, not to the load balancer', async () => {
    const { mean } = await explained(`region eu "eu-west-1" users u { rate: 50/s  from: { oceania: 100% } }
      load_balancer lb { in: eu }  app_server web { in: eu  time: 5ms }  flow f { u -> lb -> web }`);
    expect(mean?.parts[0]).toMatchObject({ kind: 'network', caller: 'u', component: 'lb' });
    expect(mean?.kinds.network).toBeGreaterThan(ms(200));
  });

  test('splits the time on a shared link into the transfer and the wait for others', async () => {
    const { mean } = await explained(
      `region eu "eu-west-1" region us "us-east-1" network_link link { between: [eu, us]  bandwidth: 1MB/s }
      ${USERS} app_server web { in: eu } app_server api { in: us } flow f { u -> web -> api { size: 10KB } }`,
      { duration: 200 },
    );
    // With processor sharing, the mean wait is ρ / (1 − ρ) times the service.
    const transfer = secondsOf(mean, 'transfer', 'link');
    expect(transfer).toBeGreaterThanOrEqual(ms(9.99));
    expect(secondsOf(mean, 'queue', 'link') / transfer / ((50 * transfer) / (1 - 50 * transfer))).toBeCloseTo(1, 0.7);
  });

  test('follows the faults of a scenario', async () => {
    const text = `${USERS} ${server('web', '1ms')} ${server('api', '5ms')} flow f { u -> web -> api }
      scenario s { duration: 20s  at 2s: delay web -> api by 300ms for 5s  at 10s: fail api for 2s }`;
    const flow = await explained(text, { scenario: 's' });
    expectComplete(flow);
    expect(secondsOf(flow.tail, 'round_trip', 'api')).toBeCloseTo(0.3, 2);
    expect(flow.traces.failed?.root.outcome).toBe('unavailable');
    expect(explainLatency(await design(text), { scenario: 'x' }).error).toMatch(/has no scenario x; it has s$/);
  });
});
