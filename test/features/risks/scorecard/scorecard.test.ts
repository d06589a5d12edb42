import { describe, expect, test } from 'vitest';
import { Budget } from '../../../../src/base/budget.js';
import { simulateArchitecture } from '../../../../src/analysis/probe/simulation/simulate.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { scorecardOf, scorecardText, type Scorecard } from '../../../../src/features/risks/scorecard/index.js';
import type { Aspect, Scored } from '../../../../src/features/risks/scorecard/card.js';
import type { ReportExtent } from '../../../../src/features/risks/weaknesses/extent.js';
import { loadLimitOf, type LoadLimit } from '../../../../src/analysis/probe/load/load-limit.js';
import { singleFaults } from '../../../../src/analysis/measure/downtime/single-faults.js';
import { scorecard } from '../../../../src/api/scorecard.js';
import { solve } from '../../../../src/api/solve.js';
import { design } from '../../../catalogue/kinds/design.js';
import { shareRuns } from '../../../support/shared-runs.js';

shareRuns();

/** The scorecard without the search for weaknesses, which no test here reads. */
async function card(text: string, extent: ReportExtent = 'whole'): Promise<Scorecard> {
  return scorecard(solve(await design(text)), { search: false, extent });
}

function line(of: Scorecard, aspect: Aspect): Scorecard['lines'][number] {
  const found = of.lines.find((each) => each.aspect === aspect);
  if (!found) throw new Error(`There is no line ${aspect}`);
  return found;
}

function scored(of: Scorecard, aspect: Aspect, name: RegExp): Scored['figure'] {
  const found = line(of, aspect).figures.find((each) => name.test(each.name));
  if (!found) throw new Error(`${aspect} has no ${String(name)}`);
  return found.figure;
}

/** An M/M/1 queue with a utilisation of 50 %. */
const QUEUE = `users u { rate: 50/s }
app_server s { time: exponential(10ms)  mtbf: 99h  mttr: 1h  cost: $100/mo }
flow f { u -> s }
expect p99(f) < 200ms`;
/** With failures, `solve` has no verdict near the limit. */
const RELIABLE = QUEUE.replace('mtbf: 99h  mttr: 1h  ', '');

const queue = await card(QUEUE);

describe('the scorecard of an M/M/1 queue', () => {
  test('has a line for every aspect, each with a metric and its method', () => {
    expect(queue.lines.map(({ aspect }) => aspect)).toEqual([
      'scalability',
      'concurrency',
      'consistency',
      'fault tolerance',
      'availability',
      'efficiency',
      'security',
    ]);
    for (const { figures } of queue.lines) for (const { figure } of figures) expect(figure.method).not.toBe('');
  });

  test('scalability: the p99 is ln 100 / (μ − λ), which is 200 ms at 77 of 100 requests per second', { tags: 'release' }, async () => {
    const reliable = await card(RELIABLE);
    const breaks = (100 - Math.log(100) / 0.2) / 50;
    expect(Math.abs((scored(reliable, 'scalability', /^load/).value ?? 0) / breaks - 1)).toBeLessThan(0.02);
    // The downtime of `queue` is exactly the 1 % that a p99 leaves out, so its p99 is not known at any load.
    const rarelyDown = await card(QUEUE.replace('99h', '499h'));
    expect(scored(rarelyDown, 'scalability', /^load/).atLeast).toBeLessThan(breaks);
    expect(line(queue, 'scalability').heldBackBy[0]).toMatchObject({ component: 's', line: 2 });
    expect(queue.growth?.component).toBe('s');
    // Two machines carry more than twice the load at the same p99 (M/M/2 compared with M/M/1), and less than their capacity.
    const [one, two] = reliable.growth?.steps ?? [];
    expect(two?.replicas).toBe(2);
    expect((two?.load ?? 0) / (one?.load ?? 1)).toBeGreaterThan(2);
    expect(two?.load ?? 0).toBeLessThan(200 / 50);
  });

  test('concurrency: one request in flight, by simulation and by Little’s law', () => {
    expect(scored(queue, 'concurrency', /Little/).value).toBeCloseTo(1, 6);
    expect(Math.abs((scored(queue, 'concurrency', /in flight/).value ?? 0) - 1)).toBeLessThan(0.15);
  });

  test('fault tolerance: the only machine is a single point of failure', () => {
    expect(queue.faults).toHaveLength(1);
    expect(queue.faults[0]).toMatchObject({
      fault: 'fail s.replica(1)',
      // A request without an answer is slower than any limit.
      objectives: [
        { text: 'p99(f) < 200ms', holds: false },
        { text: 'f is served', holds: false },
      ],
      servedAfter: null,
    });
    expect(line(queue, 'fault tolerance').heldBackBy[0]?.component).toBe('s');
    expect(scorecardText(queue, () => 'queue.arch')).toContain('queue.arch:2');
  });

  test('availability: 99 of 100 hours are two nines', () => {
    expect(scored(queue, 'availability', /^uptime of/).value).toBeCloseTo(0.99, 9);
    expect(scored(queue, 'availability', /nines/).value).toBeCloseTo(2, 6);
  });

  test('efficiency: $100 for 50 requests per second in 730 hours, of which half pays for idle time', () => {
    const million = 100 / ((50 * 730 * 3600) / 1e6);
    expect(Math.abs((scored(queue, 'efficiency', /million/).value ?? 0) / million - 1)).toBeLessThan(0.05);
    expect(Math.abs((scored(queue, 'efficiency', /idle/).value ?? 0) - 50)).toBeLessThan(4);
  });

  test('security: an attack with ten times the load is five times the capacity, so throughput at most doubles', () => {
    const answers = scored(queue, 'security', /10 times/).value ?? 0;
    expect(answers).toBeGreaterThan(1.4);
    expect(answers).toBeLessThan(2.6);
    expect(line(queue, 'security').heldBackBy.map(({ component }) => component)).toContain('s');
  });
});

test.each([
  ['another flow', 'flow f { u -> s }  flow g { u -> busy }', 'p99(f) < 50ms'],
  ['asynchronous work', 'flow f { share: 50%  u -> s ~> busy }  flow g { u -> idle }', 'p99(f) < 50ms'],
  ['a callee, for a utilisation', 'flow f { u -> s -> busy }  flow g { u -> idle }', 'utilisation(s) < 12%'],
  ['a caller, for a latency', 'flow f { u -> busy -> s }  flow g { u -> idle }', 'p99(s) < 50ms'],
])('the bottleneck of an expectation is not the busier component of %s', async (_, flows, objective) => {
  const architecture = await design(`users u { rate: 20/s }  app_server idle { time: 1ms }
    app_server s { time: exponential(9ms) }  app_server busy { time: 30ms }
    ${flows}
    expect ${objective}`);
  expect(loadLimitOf(architecture, { simulates: false }).breach).toMatchObject({
    expectation: objective,
    bottleneck: { component: 's' },
  });
});

test('consumers that fall behind are an overload, although the one without a partition is idle', async () => {
  // The only partition has one consumer, which serves 5 of 10 messages per second.
  const lagging = await card(`users u { rate: 10/s }  message_queue q  worker w { time: 200ms  replicas: 2 }
    flow f { u ~> q: publish  q ~> w }`);
  expect(line(lagging, 'scalability').verdict).toMatchObject({ grade: 'bad', headline: 'overloaded' });
  expect(line(lagging, 'scalability').verdict.sentence).toMatch(/^The consumer group of `w` on q is saturated at /);
  for (const { load } of lagging.growth?.steps ?? [{ load: null }]) expect(load).toBeCloseTo(0.5, 1);
  expect(line(lagging, 'concurrency').verdict).toMatchObject({ grade: 'bad', sentence: 'The lag of `q` grows without limit.' });
  expect(line(lagging, 'fault tolerance').verdict.grade).not.toBe('good');
});

describe('requests that fail before a component is always busy', () => {
  const limitOf = async (text: string): Promise<LoadLimit> => {
    const architecture = await design(text);
    return loadLimitOf(architecture, { simulates: false });
  };
  const LIMITED = 'users u { rate: 200/s }  load_balancer b { rate_limit: 100/s }  app_server s { time: 1ms }  flow f { u -> b -> s }';

  test('a full queue is an overload, and no uptime makes up for it', async () => {
    const full = await card(`users u { rate: 200/s }  web_server front { time: 0.1ms  concurrency: 100  mtbf: 1000d  mttr: 1m }
      app_server s { time: 10ms  queue: 5  mtbf: 1000d  mttr: 1m }  flow f { u -> front -> s }`);
    expect(line(full, 'scalability').verdict).toMatchObject({ grade: 'bad', headline: 'overloaded' });
    expect(line(full, 'scalability').heldBackBy[0]?.component).toBe('s');
    // M/M/1/6 rejects 1 % at a utilisation of about 0.53.
    expect(scored(full, 'scalability', /^load/).value).toBeCloseTo(0.53 / 2, 1);
    expect(line(full, 'availability').verdict.grade).toBe('bad');
  });

  test('a rate limit limits the load', async () => {
    const { load, breach } = await limitOf(LIMITED);
    expect(breach?.bottleneck?.component).toBe('b');
    expect(load).toBeCloseTo(0.5, 1);
  });

  test('an expectation on errors replaces the default limit', async () => {
    const { failure, breach } = await limitOf(`${LIMITED}  expect availability(f) >= 25%`);
    expect(breach?.expectation).toBe('availability(f) >= 25%');
    expect(failure?.load).toBeCloseTo(2, 1);
  });

  test('errors that do not depend on the load are no limit', async () => {
    const { load } = await limitOf(LIMITED.replace('rate_limit: 100/s', 'authorization: scopes  unauthorized: 5%'));
    expect(load).toBeGreaterThan(4.9);
  });
});

describe('faults', () => {
  test('a second machine takes over, and M/M/1 still meets the expectation', async () => {
    const pair = await card(QUEUE.replace('exponential(10ms)', 'exponential(10ms)  replicas: 2'), 'summary');
    expect(pair.faults.map(({ objectives }) => objectives[0]?.holds)).toEqual([true]);
    expect(scored(pair, 'fault tolerance', /survives/).value).toBe(1);
    // One of two machines is enough: 1 − 0.01².
    expect(scored(pair, 'availability', /^uptime of/).value).toBeCloseTo(0.9999, 9);
  });

  test('a store with a leader is unavailable during its failovers, and when no replica is left', async () => {
    const stores =
      await card(`users u { rate: 5/s } sql_database d { replicas: 2  mtbf: 5h  mttr: 10m  failover: { detect: 10s, promote: 15s } }
      flow f { u -> d: write }`);
    // Each of three machines is down for 600 of 18,600 s. A failover of 25 s counts for 600 s × (1 − e^(−25/600)), because the old leader
    // may be repaired first.
    const gap = 600 * (1 - Math.exp(-25 / 600));
    const there = (1 - (600 / 18_600) ** 3) * (18_000 / (18_000 + gap));
    expect(scored(stores, 'availability', /^uptime of/).value).toBeCloseTo(there, 9);
  });

  test('every machine, and every zone and region with components, fails once', async () => {
    const placed = await card(`region r "us-east-1" { zones: 2 } region empty "eu-west-1" {}
      users u { rate: 40/s } app_server a { in: r  replicas: 2 } sql_database d { in: r  replicas: 1  failover: { detect: 4s, promote: 2s } }
      flow f { u -> a  a -> d: write }`);
    expect(placed.faults.map(({ fault }) => fault).sort()).toEqual([
      'fail a.replica(1)',
      'fail d.primary',
      'fail d.replica(1)',
      'fail r',
      'fail r.zone(1)',
      'fail r.zone(2)',
    ]);
    const primary = placed.faults.find(({ fault }) => fault === 'fail d.primary');
    // Detection and promotion take six seconds without a primary. Afterwards the flow is served again.
    expect(primary?.objectives).toEqual([{ text: 'f is served', flow: 'f', holds: true }]);
    expect(primary?.servedAfter).toBeGreaterThanOrEqual(5);
    expect(primary?.servedAfter).toBeLessThanOrEqual(8);
    expect(placed.faults.find(({ fault }) => fault === 'fail r')?.objectives[0]?.holds).toBe(false);
  });
});

test('the usual errors of a provider are not blamed on a fault of another flow', async () => {
  const architecture = await design(`users u { rate: 20/s } app_server aside
    external_service x { time: 1ms  availability: 99.7% } external_service y { time: 1ms  availability: 99.2% }
    flow f { share: 34%  u -> x } flow g { share: 33%  u -> y } flow h { u -> aside } expect availability(f) >= 99.5%`);
  for (const seed of [1, 2, 3]) {
    const { faults } = await scorecard(solve(architecture), { seed, search: false });
    const broken = faults.map(({ objectives }) => objectives.filter(({ holds }) => holds === false).map(({ text }) => text));
    expect(broken).toEqual([['h is served'], ['availability(f) >= 99.5%'], ['g is served']]);
  }
});

describe('a flow that always loses some of its requests', async () => {
  const lossy = await card(`region r "us-east-1" { zones: 2 }
    users u { rate: 40/s } waf w { in: r  false_positives: 1% } app_server a { in: r  replicas: 2 } app_server aside { in: r }
    flow f { u -> w -> a } flow g { share: 5%  u -> aside }`);
  const served = (fault: string): number | null | undefined => lossy.faults.find((each) => each.fault === fault)?.servedAfter;

  test('counts as served during a fault that does not affect it', () => {
    expect(served('fail r.zone(2)')).toBe(0);
  });

  test('counts as not served during a fault that affects it', () => {
    expect(served('fail r')).toBeNull();
  });

  test('a managed service survives the loss of a zone, and other components do not', () => {
    expect(lossy.faults.find(({ fault }) => fault === 'fail r.zone(1)')?.objectives.map(({ text, holds }) => [text, holds])).toEqual([
      ['f is served', true],
      ['g is served', false],
    ]);
  });
});

test('no single machine of a managed service fails', async () => {
  const provided = await design(
    'users u { rate: 1/s } dns n { targets: [b] } load_balancer b { redundancy: active_active } app_server a {} flow f { u -> n -> b -> a }',
  );
  expect(singleFaults(provided).map(({ target }) => target.component)).toEqual(['b', 'a']);
});

test('consistency: each store gets a partition and a class by its behaviour', async () => {
  const stores = await card(`users u { rate: 20/s } app_server a { time: 1ms }
    key_value_store locks { engine: etcd  replicas: 3 } wide_column_database events { replicas: 3  N: 3  consistency: one }
    flow f { u -> a  a -> locks: read  a -> events: write }`);
  expect(stores.partitions.map(({ component, cap, pacelc }) => [component, cap, pacelc])).toEqual([
    ['locks', 'CP', 'PC/EC'],
    ['events', 'AP', 'PA/EL'],
  ]);
  expect(scored(stores, 'consistency', /CP/).value).toBe(0.5);
  const [events] = line(stores, 'consistency').heldBackBy;
  expect(events).toMatchObject({ component: 'events', line: 2 });
  expect(scorecardText(stores, () => 'x.arch')).toMatch(/locks +key_value_store +consistent +consistency/);
});

test('a design without users gives a scorecard', async () => {
  const empty = await card('app_server a {}');
  expect(scored(empty, 'scalability', /throughput/).value).toBeNull();
  expect(scored(empty, 'security', /boundaries/).value).not.toBeNull();
});

describe('verdicts', () => {
  const verdict = (of: Scorecard, aspect: Aspect): string => Object.values(line(of, aspect).verdict).join(' | ');

  test('of an M/M/1 queue agree with theory', async () => {
    // The p99 reaches 200 ms at 77 requests per second, and 1 % of a year is 3.65 days.
    expect(verdict(await card(RELIABLE), 'scalability')).toMatch(
      /^good \| 1\.5\d× the load \| `p99\(f\) < 200ms` fails at .* when `s` is 77% busy\.$/,
    );
    expect(verdict(queue, 'fault tolerance')).toBe('bad | survives 0 of 1 fault | The loss of one machine of `s` stops a flow.');
    expect(verdict(queue, 'availability')).toMatch(/^warning \| below 99\.9% \| /);
    expect(queue.errorBudget[0]!.secondsPerYear / 6000).toBeCloseTo(52.5, 0);
    expect(verdict(queue, 'consistency')).toMatch(/^unrated/);
    expect(verdict(queue, 'efficiency')).toMatch(/^good \| \$100\/mo/);
  });

  test('an overloaded design fails, and its faults are not blamed for it', async () => {
    const overloaded = await card(QUEUE.replace('50/s', '200/s'));
    expect(verdict(overloaded, 'scalability')).toMatch(/^bad \| overloaded \| `s` is saturated at (49\.\d|50)% of the stated load/);
    expect(verdict(overloaded, 'concurrency')).toBe('bad | growing queue | The queue of `s` grows without limit.');
    expect(verdict(overloaded, 'fault tolerance')).toContain('fails even without a fault');
  });

  test('an expectation that fails at the stated load leaves no headroom, and a missed budget fails', { tags: 'release' }, async () => {
    const strict = await card(`${QUEUE.replace('200ms', '50ms')}\nexpect cost() < $50/mo`);
    expect(verdict(strict, 'scalability')).toMatch(
      /^bad \| no headroom \| `p99\(f\) < 50ms` already fails at the stated load, with (?:92|91\.\d)ms: in requests near p99, waiting in the queue of s .*\)\. Without this expectation, the load limit is (1\.99|2)×/,
    );
    expect(strict.leftOut).toEqual(['p99(f) < 50ms']);
    expect(verdict(strict, 'efficiency')).toMatch(/^bad/);
    expect(line(strict, 'efficiency').heldBackBy[0]?.why).toMatch(/^costs /);
  });

  test('a failing expectation that does not depend on the load leaves the headroom', async () => {
    expect(verdict(await card(`${RELIABLE}\nexpect throughput(f) > 60/s`), 'scalability')).toMatch(/^good/);
  });

  test('a p99 that a fault breaks does not hold with five requests in a second, whose maximum is usually within the limit', async () => {
    // The p99 is 0.49 s with two machines, and ln 100 / (10 − 5) = 0.92 s with one. The mean maximum of five is about 0.4 s.
    const slow = await card(`users u { rate: 5/s } app_server s { time: exponential(100ms)  replicas: 2 } flow f { u -> s }
      expect p99(f) < 600ms`);
    expect(slow.faults.map(({ objectives }) => objectives.map(({ holds }) => holds === true))).toEqual([[false, true]]);
  });

  test('of runs that were aborted are not good', async () => {
    const architecture = await design(RELIABLE.replace('cost', 'replicas: 2  cost').replace('p99(f) < 200ms', 'utilisation(s) < 90%'));
    const aborted = await scorecardOf({
      architecture,
      solved: solveArchitecture(architecture),
      findings: [],
      search: false,
      budget: new Budget(Infinity),
      simulate: (settings) => {
        const results = simulateArchitecture(settings.architecture, { ...settings, seed: 1 });
        return Promise.resolve({ ...results, run: results.run && { ...results.run, abortedAt: results.run.simulatedSeconds } });
      },
    });
    expect(aborted.lines.filter(({ verdict: { grade } }) => grade === 'good').map(({ aspect }) => aspect)).toEqual(['scalability']);
    expect(verdict(aborted, 'fault tolerance')).toBe('unrated | 1 fault not decided | The outcome of `fail s.replica(1)` is not known.');
    expect(scorecardText(aborted, () => 'a.arch')).toMatch(/\? {2}fail s\.replica\(1\) +not known/);
  });

  test('that need an unknown value are not rated', async () => {
    const open = await card(`users u { rate: 40/s } app_server a { time: 20ms  cost: $900/mo  mtbf: 1000d  mttr: 1m }
      sql_database d { replicas: 1  instance: "db.x9z.large" }
      flow f { u -> a } flow g { u -> d: read  u -> d: write }
      expect p99(idle) < 1s  app_server idle`);
    for (const aspect of ['scalability', 'efficiency'] as const) expect(verdict(open, aspect)).toMatch(/^unrated/);
    // The database has a typical failure rate.
    expect(open.errorBudget[0]!.ceiling).toBeGreaterThan(0.99999);
    expect(verdict(open, 'availability')).toMatch(/^unrated \| no objective/);
  });

  test('a design that only the loss of its region stops needs a review', async () => {
    const zoned = await card(
      'region r "us-east-1" { zones: 2 } users u { rate: 40/s } app_server a { in: r  replicas: 2 } flow f { u -> a }',
    );
    expect(verdict(zoned, 'fault tolerance')).toMatch(/^warning \| survives 3 of 4 .* not of the region `r`/);
    expect(-Math.log10(1 - zoned.errorBudget[0]!.ceiling)).toBeCloseTo(4, 0);
  });

  test('a design without requests gets no good grade for its behaviour', async () => {
    const { lines } = await card('app_server a {}');
    expect(lines.filter(({ verdict: { grade } }) => grade === 'good').map(({ aspect }) => aspect)).toEqual(['security']);
  });
});

describe('an expectation that fails at the stated load', async () => {
  // 30 % of the requests call `advice`, and 8 % of its answers take over 90 ms. The database is the busiest component.
  const slowTail =
    await card(`users u { rate: 100/s } app_server api { replicas: 4  time: 4ms } sql_database db { time: 10ms  concurrency: 2 }
    app_server advice { time: lognormal(median: 10ms, p99: 400ms)  concurrency: 50 }
    flow page { u -> api -> db: read  30% { api -> advice } } expect p99(page) < 90ms`);

  test('is held back by the component with the slow answers', () => {
    expect(line(slowTail, 'scalability').heldBackBy.map(({ component }) => component)).toEqual(['advice']);
  });

  test('is not broken by a fault', () => {
    const { verdict, heldBackBy } = line(slowTail, 'fault tolerance');
    expect(verdict.sentence).toContain('The loss of one machine of `db` stops a flow');
    expect(heldBackBy.map(({ why }) => why)).toEqual(['`fail db.primary` stops page', '`fail advice.replica(1)` stops page']);
  });
});

describe('an external service', () => {
  const calling = (provider: string): string => `users u { rate: 5/s }
    app_server s { replicas: 2  time: 1ms  mtbf: 9999h  mttr: 1h }  external_service x { ${provider} }
    flow f { u -> s -> x }`;

  test('limits the uptime and the load, and its outage is a warning', async () => {
    const stated = await card(calling('time: 10ms  availability: 99.5%  rate_limit: 20/s  burst: 1000  cost: $9/mo'));
    expect(scored(stated, 'availability', /^uptime of f/).value).toBeCloseTo(0.995, 6);
    expect(scored(stated, 'scalability', /^load limit/).value).toBeCloseTo(4, 0.7);
    expect(line(stated, 'fault tolerance').verdict).toMatchObject({
      grade: 'warning',
      sentence: 'An outage of the external service `x` stops a flow.',
    });
    expect(line(stated, 'efficiency').heldBackBy.map(({ component }) => component)).toEqual(['s']);
  });

  test('without stated values leaves the grades open', async () => {
    const unstated = await card(calling(''));
    for (const aspect of ['availability', 'scalability'] as const) expect(line(unstated, aspect).verdict.grade, aspect).toBe('unrated');
    expect(line(unstated, 'availability').heldBackBy).toContainEqual(
      expect.objectContaining({ component: 'x', why: 'has no stated `availability`' }),
    );
  });
});
