import { describe, expect, it } from 'vitest';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import { readPolicy, reviewOf, summaryOf, violations, type Comparison, type Simulate } from '../../../src/features/review/index.js';
import { SAFEGUARDS } from '../../../src/features/review/safeguards.js';
import { compare, design, edited, example, review } from './designs.js';

const SYSTEM = `region home "us-east-1" { zones: 3 }
users visitors { rate: 100/s }
app_server api { in: home  replicas: 3  time: 10ms }
sql_database db { in: home  replicas: 1  backup: on }
flow buy {
  visitors -> api
  api -> db: read { timeout: 1s }
  api -> db: write
}
expect p99(buy) < 200ms
`;

const change = (find: string, replace: string, text = SYSTEM): Promise<Comparison> => compare(text, edited(text, find, replace, true));
const texts = ({ consequences }: Comparison): string[] => consequences.map(({ text }) => text);

it('tells of a bucket that becomes readable by everyone', async () => {
  const opened = await change('object_storage media', 'object_storage media { public_read: on }', `${SYSTEM}object_storage media\n`);
  expect(texts(opened).join()).toContain('lets everyone read its objects');
});

describe('defences', () => {
  it.each([
    ['circuit_breaker: {}', '`api` keeps calling `db`', '{ errors: 50%, window: 10s, open_for: 60s, half_open: 10 }'],
    ['concurrency_limit: 40', 'more requests of `api` wait', '40'],
    ['retry_budget: 10%', 'sends more retries', '10%'],
    ['optional: on', 'no longer catches a failure of `db`', 'on'],
    ['idempotency_key: on', 'takes effect twice', 'on'],
    ['read_from: primary', 'stale data', 'primary'],
    ['lock: on', 'lets other requests change the record', 'on'],
    ['conditional: on', 'can overwrite', 'on'],
  ])('are weakened without `%s`', async (option, effect, before) => {
    const [guarded, plain] = [`, ${option}`, ''].map((more) => SYSTEM.replace('timeout: 1s', `timeout: 1s, retries: 1${more}`));
    const comparison = await compare(guarded, plain);
    expect(texts(comparison).join()).toContain(effect);
    expect(comparison.edits).toMatchObject([{ properties: [{ before }] }]);
    expect(texts(await compare(plain, guarded)).join()).not.toContain(effect);
  });

  it.each([
    ['engine: sqs', 'engine: sqs  visibility_timeout: 90s', 'again sooner'],
    ['~> mail', '~> mail { retries: 0 }', 'fails at the first error'],
  ])('are weakened below the defaults of AWS: %s, %s', async (find, replace, effect) => {
    const text = `users u { rate: 1/s }  app_server api  message_queue jobs { engine: sqs }  function job { timeout: 60s }  function mail
      flow f { u -> api ~> mail\n api -> jobs: publish\n jobs ~> job }`;
    expect(texts(await change(find, replace, text)).join()).toContain(effect);
  });

  it('include the priority of a flow', async () => {
    const { edits } = await change('flow buy {', 'flow buy { priority: low');
    expect(edits).toMatchObject([{ properties: [{ name: 'priority', before: 'normal', after: 'low' }] }]);
  });
});

describe('metrics', () => {
  const queue = 'users u { rate: 50/s }\napp_server s { time: 10ms }\nu -> s\n';

  it('have the values of M/M/1 on both sides', async () => {
    const { metrics } = await change('50/s', '80/s', queue);
    const values = (name: string): unknown =>
      metrics.filter(({ subject, metric }) => `${metric}(${subject})` === name).map(({ before, after }) => [before.value, after.value]);
    expect(values('utilisation(s)')).toEqual([[expect.closeTo(0.5, 6), expect.closeTo(0.8, 6)]]);
    // 1 / (μ − λ)
    expect(values('mean(default)')).toEqual([[expect.closeTo(1 / 50, 4), expect.closeTo(1 / 20, 4)]]);
  });

  it('are left out when they move by less than their uncertainty', async () => {
    const comparison = await change('10ms', '10.05ms', queue);
    expect(comparison.edits).toHaveLength(1);
    expect(comparison.metrics).toEqual([]);
    expect(comparison.consequences).toEqual([]);
  });

  it('are missing for a file without flows, and a note says so', async () => {
    const { notes } = await change('10ms', '90ms', 'app_server s { time: 10ms }\n');
    expect(notes).toEqual([expect.stringContaining('Compare the designs that import it')]);
  });

  it('give the load limit of M/M/1', async () => {
    const { capacity } = await change('50/s', '25/s', queue);
    expect(capacity?.before).toBeCloseTo(2, 1);
    expect(capacity?.after).toBeCloseTo(4, 1);
  });
});

describe('the load limit', () => {
  // The objective fails at 1.1 times the load, and the server is saturated at twice the load.
  const queue = 'users u { rate: 50/s }\napp_server s { time: 10ms }\nu -> s\nexpect utilisation(s) < 55%\n';

  it('falls when a change breaks the expectation that set it, and rises with the repair', async () => {
    const slower = edited(queue, '10ms', '12.5ms');
    expect((await compare(queue, slower)).capacity).toMatchObject({ before: expect.closeTo(2, 1), after: expect.closeTo(1.6, 1) });
    expect((await compare(slower, queue)).capacity).toMatchObject({ before: expect.closeTo(1.6, 1), after: expect.closeTo(2, 1) });
  });

  it('is set by an expectation that holds in both designs, also after a rename', async () => {
    const { capacity } = await compare(queue, edited(queue, '10ms', '5ms').replace(/\bs\b(?<!\/s)/g, 'server'));
    expect(capacity).toMatchObject({ before: expect.closeTo(1.1, 1), after: expect.closeTo(2.2, 1) });
  });
});

describe('a higher cost', () => {
  it('names the line of the bill that moved', async () => {
    // On RDS a replica without reads is the standby, and one that serves reads needs a standby besides.
    const { cost } = await change('  acks: all', '  acks: all  read_from: any', example('failover.arch'));
    expect(cost.components).toMatchObject([
      { component: 'safe', reason: '0 → 1 × postgres db.m7g.large read replicas, for `replication_factor`' },
    ]);
    const larger = await change('backup: on', 'backup: on  instance: "r7g.xlarge"');
    expect(texts(larger).join()).toContain('most at `db` (postgres db.m7g.large → postgres db.r7g.xlarge)');
  });

  it('is summarised with what it buys', { tags: 'release' }, async () => {
    const slow = edited(SYSTEM, '10ms', '28ms');
    const { verdict, consequence } = summaryOf(await review(slow, edited(slow, 'replicas: 3', 'replicas: 9')));
    expect(verdict).toMatch(/the change costs \+\$.*, meets 1 more expectation/);
    expect(consequence).toMatch(/^the cost rises .*; `p99\(buy\) < 200ms` now holds/);
  });
});

describe('edits', () => {
  it('name the property with both values and its line', async () => {
    const { edits } = await change('replicas: 3', 'replicas: 4');
    expect(edits).toMatchObject([{ name: 'api', change: 'changed', line: 3, properties: [{ name: 'replicas', before: '3', after: '4' }] }]);
  });

  it('name only the changed field of a record', { tags: 'release' }, async () => {
    const { edits } = await change('max: 12', 'max: 9', example('scaling.arch'));
    expect(edits[0]?.properties).toEqual([{ name: 'scaling.max', before: '12', after: '9' }]);
  });

  it('list added, removed and changed calls', async () => {
    const { edits } = await compare(SYSTEM, `${edited(edited(SYSTEM, 'timeout: 1s', 'retries: 2'), 'db: write', 'log')}app_server log\n`);
    expect(edits.map(({ change: mark, name, properties }) => [mark, name, ...properties.map((each) => each.name)])).toEqual([
      ['added', 'log'],
      ['changed', 'api -> db: read', 'timeout', 'retries'],
      ['added', 'api -> log'],
      ['removed', 'api -> db: write'],
    ]);
  });

  it('follow a component that is renamed and changed at once', async () => {
    const comparison = await compare(SYSTEM, edited(edited(SYSTEM, 'api', 'shop', true), 'replicas: 3', 'replicas: 2'));
    expect(comparison.renames).toEqual([{ subject: 'component', before: 'api', after: 'shop' }]);
    expect(comparison.edits).toMatchObject([{ name: 'shop', change: 'changed' }]);
  });

  it.each([
    ['another unit', 'timeout: 1s', 'timeout: 1000ms'],
    ['no retries', 'timeout: 1s', 'timeout: 1s, retries: 0'],
    ['a block that always runs', 'api -> db: write', '100% { api -> db: write }'],
    ['the share of the only flow', 'flow buy {', 'flow buy { share: 100%'],
    ['a kind of the user', 'app_server api', 'kind service extends app_server { time: 1ms }\nservice api'],
    ['an owner', 'replicas: 3', 'replicas: 3  owner: "team"'],
    ['a connection that a flow has already', 'expect', 'api -> db\nexpect'],
    ['a limit in another unit', '200ms', '0.2s'],
    ['a name that is also a word of a property', 'db', 'postgres'],
    ['a name of the object prototype', 'api', '__proto__'],
  ])('do not include %s', async (_, find, replace) => {
    expect(await change(find, replace)).toMatchObject({ edits: [], objectives: [], consequences: [] });
  });

  it('do not include an exchange of two names', async () => {
    const text = example('messaging.arch');
    const exchanged = text.replace(/billing|mailer\b/g, (name) => (name === 'billing' ? 'mailer' : 'billing'));
    expect(await compare(text, exchanged)).toMatchObject({
      edits: [],
      consequences: [],
      renames: [{ after: 'mailer' }, { after: 'billing' }],
    });
  });

  it.each(['three_regions.arch', 'observability.arch', 'social_network.arch'])(
    'do not include new names for everything in %s',
    { tags: 'release' },
    async (file) => {
      const before = await design(example(file));
      const { components, flows, scenarios } = before.architecture;
      const names = new Set([...components, ...flows, ...scenarios].map(({ name }) => name));
      // These names are also words of the language or of a list.
      for (const word of ['metrics', 'logs', 'traces', 'store', 'pages', 'asia', 'index', 'fan_out']) names.delete(word);
      const text = example(file).replace(/"[^"]*"|\w+/g, (word) => (names.has(word) ? `new_${word}` : word));
      const { comparison } = await review(before, text);
      expect(comparison).toMatchObject({ edits: [], objectives: [], metrics: [], consequences: [] });
      expect(comparison?.renames.filter(({ before: old, after }) => after.replaceAll('new_', '') !== old)).toEqual([]);
    },
  );
});

describe('objectives', () => {
  it.each([
    ['fails', 'time: 10ms', 'time: 28ms'],
    ['loosened', '200ms', '300ms'],
    ['tightened', '200ms', '190ms'],
    ['removed', 'expect p99(buy) < 200ms', ''],
    ['added', 'expect', 'expect mean(buy) < 1s\nexpect'],
  ])('are reported as %s', async (outcome, find, replace) => {
    expect((await change(find, replace)).objectives.map((each) => each.change)).toEqual([outcome]);
  });

  it('hold again after the repair', async () => {
    const repaired = await review(edited(SYSTEM, '10ms', '28ms'), SYSTEM);
    expect(summaryOf(repaired)).toMatchObject({ outcome: 'better', verdict: expect.stringContaining('meets 1 more expectation') });
  });

  it('count as loosened when only a higher limit makes them hold', async () => {
    const comparison = await change('200ms', '9s', edited(SYSTEM, '10ms', '28ms'));
    expect(comparison.consequences).toMatchObject([{ topic: 'requirement', direction: 'worse' }]);
  });
});

describe('changes that leave the steady state as it is', () => {
  it('report a zone whose loss overloads the other machines', async () => {
    // 100/s × 15 ms are 1.5 busy machines. Two zones have two machines and one.
    const busy = edited(SYSTEM, '10ms', '15ms');
    const { faults } = await change('replicas: 3', 'replicas: 3  zones: 2', busy);
    expect(faults).toEqual([
      { component: 'api', fault: 'zone', survived: false, reason: 'the other 1 of its 3 machines would be 150% busy' },
    ]);
  });

  it('state no utilisation after a fault for a saturated component', async () => {
    const { faults } = await change('10ms', '40ms');
    expect(faults[0]?.reason).toBe('its 3 machines are saturated even without a fault');
  });

  it('report neither lost calls nor resolved findings of a deleted design', async () => {
    const text = `${edited(SYSTEM, 'api -> db: read', 'api -> pages: read\n    on miss -> db: read')}cache pages\n`;
    const { comparison } = await reviewOf(await design(text), null, { file: 'design.arch' });
    expect(new Set(comparison?.consequences.map(({ topic }) => topic))).toEqual(new Set(['data', 'requirement', 'cost', 'structure']));
  });

  it('count the machines that an autoscaler can add after the loss of a zone', { tags: 'release' }, async () => {
    const { faults } = await change('max: 60', 'max: 10', example('shop.arch'));
    // 8.1 busy machines on the 6 that two zones hold.
    expect(faults).toMatchObject([{ component: 'api', fault: 'zone', reason: 'the other 6 of its 10 machines would be 135% busy' }]);
  });

  it('report a database without a replica, also with several shards', async () => {
    const comparison = await change('replicas: 1', 'replicas: 0', edited(SYSTEM, 'backup: on', 'backup: on  shards: 4'));
    expect(texts(comparison)[0]).toMatch(/^`db` no longer survives the loss of a machine/);
  });

  it('report the data that another engine destroys', async () => {
    const comparison = await change('backup: on', 'backup: on  engine: mysql');
    expect(comparison.consequences[0]).toMatchObject({
      topic: 'data',
      isBreaking: true,
      text: expect.stringContaining('empty MySQL database'),
    });
  });

  it('name the step for a renamed store that an export would replace', async () => {
    const renamed = await review(SYSTEM, edited(edited(SYSTEM, 'db', 'orders', true), 'replicas: 1', 'replicas: 2'));
    expect(renamed.comparison?.infrastructure).toMatchObject([{ component: 'orders', effect: 'step' }]);
    expect(summaryOf(renamed).consequence).toContain('replace db by orders in .spandrel.json');
  });

  it('report a call without a timeout', async () => {
    expect(texts(await change(' { timeout: 1s }', ''))).toEqual(['`api` waits without a limit when `db` hangs']);
  });

  it('report a removed write, and a firewall that a flow bypasses', async () => {
    expect(texts(await change('  api -> db: write\n', ''))).toContain('`db` no longer gets the operation `write` of `buy`');
    const guarded = `${edited(SYSTEM, 'visitors -> api', 'visitors -> filter -> api')}waf filter\n`;
    expect(texts(await change('-> filter ', '', guarded))).toContain('requests of `buy` bypass `filter`');
  });

  it('report a new finding that a comment suppresses', async () => {
    const text = edited(edited(SYSTEM, '  backup: on', ''), 'sql_database', '// arch-ignore sql/no-backup: later\nsql_database');
    expect((await compare(SYSTEM, text)).findings.added).toMatchObject([{ code: 'sql/no-backup', suppressed: 'later' }]);
  });

  it('have only safeguards whose kinds and properties exist', async () => {
    const { kinds } = (await design(SYSTEM)).architecture.catalogue;
    const declares = (name: string, of?: string): boolean =>
      kinds.some(({ lineage, properties }) => (of === undefined || lineage.includes(of)) && properties.some((each) => each.name === name));
    const unknown = SAFEGUARDS.filter(
      ({ kinds: own, path: [name = ''] }) =>
        own.some((kind) => !kinds.some((each) => each.name === kind)) ||
        !(own.length > 0 ? own.some((kind) => declares(name, kind)) : declares(name)),
    );
    expect(unknown).toEqual([]);
  });
});

describe('scenarios', () => {
  const text = `${SYSTEM}scenario crash {\n  duration: 30s\n  at 5s: fail db.primary\n  expect failover_time(db) <= 10s\n}\n`.replace(
    'backup: on',
    'backup: on  failover: { detect: 2s, promote: 3s }',
  );
  const simulated = async (after: string): Promise<{ comparison: Comparison | null; runs: number }> => {
    let runs = 0;
    const simulate: Simulate = (architecture, scenario) => {
      runs += 1;
      return Promise.resolve(simulateArchitecture(architecture, { scenario, seed: 1, replications: 2 }));
    };
    const { comparison } = await reviewOf(await design(text), await design(after), { file: 'design.arch', simulate });
    return { comparison, runs };
  };

  it('show an expectation that fails only under a fault', async () => {
    const { comparison } = await simulated(edited(text, 'detect: 2s', 'detect: 12s'));
    expect(comparison?.objectives).toMatchObject([
      { scenario: 'crash', change: 'fails', before: { value: expect.closeTo(5, 1) }, after: { value: expect.closeTo(15, 1) } },
    ]);
  });

  it('are not simulated after a rename', async () => {
    expect(await simulated(edited(text, 'api', 'shop', true))).toMatchObject({ runs: 0, comparison: { consequences: [], simulated: [] } });
  });

  it('count as a relaxed requirement when a fault is removed', async () => {
    expect(texts(await change('  at 5s: fail db.primary\n', '', text))[0]).toBe('scenario `crash` no longer tests the same faults');
  });
});

describe('a policy', () => {
  const violated = async (list: string, find: string, replace: string): Promise<string[]> => {
    const policy = readPolicy(list);
    if ('error' in policy) throw new Error(policy.error);
    return violations(policy, [await review(SYSTEM, edited(SYSTEM, find, replace))]);
  };
  const ALL = 'breaking,objective,error,data-loss,warning,fault,requirement,safeguard,worse,never';

  it.each([
    ['200ms', '300ms', 'requirement,worse'],
    ['  backup: on', '', 'warning,safeguard,worse'],
    ['backup: on', 'backup: on  engine: mysql', 'breaking,data-loss,worse'],
    ['200ms', '2ms', 'breaking,objective,warning,worse'],
  ])('judges the change from %s to %s', async (find, replace, expected) => {
    expect((await violated(ALL, find, replace)).join()).toBe(expected);
  });

  it('limits the increase of the cost in dollars and in percent', async () => {
    const limits = 'cost=499,cost=$500/mo,cost=1%,cost=1000%';
    expect(await violated(limits, 'expect', 'app_server extra { cost: $500/mo }\nexpect')).toEqual(['cost=499', 'cost=1%']);
  });

  it.each(['objectives', 'cost=', 'cost=5ms', ''])('rejects %j', (list) => {
    expect(readPolicy(list)).toEqual({ error: expect.stringContaining('is not a condition') });
  });
});
