import { describe, expect, test } from 'vitest';
import type { FaultEvent } from '../../../src/model/index.js';
import { architecture, messages, problems, read, repaired } from '../reading.js';

const SYSTEM = `region r { zones: 3 }
region q { zones: 2 }
users u { rate: 1/s }
app_server a { in: r  replicas: 4 }
sql_database d { in: r  replicas: 2  shards: 4 }
flow f { u -> a -> d }
`;

async function event(text: string): Promise<Omit<FaultEvent, 'source'>> {
  const found = (await architecture(`${SYSTEM}scenario s { ${text} }`)).scenarios[0]?.events[0];
  if (!found) throw new Error('No event');
  const { source, ...rest } = found;
  expect(source.file).toBe('file:///project/main.arch');
  return rest;
}

function problemsIn(text: string): Promise<string[]> {
  return problems(`${SYSTEM}scenario s { ${text} }`);
}

const componentTarget = (component: string): FaultEvent['target'] => ({ component, part: null, index: null });

describe('faults', () => {
  test.each<[string, Omit<FaultEvent, 'source'>]>([
    ['at 60s: fail a for 5m', { at: 60, duration: 300, fault: 'fail', target: componentTarget('a'), other: null, amount: null }],
    [
      'at 60s: fail r.zone(3)',
      { at: 60, duration: null, fault: 'fail', target: { component: 'r', part: 'zone', index: 3 }, other: null, amount: null },
    ],
    [
      'at 60s: fail d.primary',
      { at: 60, duration: null, fault: 'fail', target: { component: 'd', part: 'primary', index: null }, other: null, amount: null },
    ],
    [
      'at 1m: fail a.replica(4)',
      { at: 60, duration: null, fault: 'fail', target: { component: 'a', part: 'replica', index: 4 }, other: null, amount: null },
    ],
    ['at 1m: fail r.a', { at: 60, duration: null, fault: 'fail', target: componentTarget('a'), other: null, amount: null }],
    [
      'at 1m: fail r.d.shard(2)',
      { at: 60, duration: null, fault: 'fail', target: { component: 'd', part: 'shard', index: 2 }, other: null, amount: null },
    ],
    ['at 2m: slow d by 10x for 30s', { at: 120, duration: 30, fault: 'slow', target: componentTarget('d'), other: null, amount: 10 }],
    ['at 2m: slow d by 10', { at: 120, duration: null, fault: 'slow', target: componentTarget('d'), other: null, amount: 10 }],
    [
      'at 2m: lose 2% of a -> d',
      { at: 120, duration: null, fault: 'lose', target: componentTarget('a'), other: componentTarget('d'), amount: 0.02 },
    ],
    [
      'at 2m: delay a ~> d by 50ms',
      { at: 120, duration: null, fault: 'delay', target: componentTarget('a'), other: componentTarget('d'), amount: 0.05 },
    ],
    [
      'at 2m: partition r from q for 20s',
      { at: 120, duration: 20, fault: 'partition', target: componentTarget('r'), other: componentTarget('q'), amount: null },
    ],
    ['at 2m: surge u to 5x', { at: 120, duration: null, fault: 'surge', target: componentTarget('u'), other: null, amount: 5 }],
    ['at 2m: fill d to 95%', { at: 120, duration: null, fault: 'fill', target: componentTarget('d'), other: null, amount: 0.95 }],
    ['at 2m: throttle a to 10/s', { at: 120, duration: null, fault: 'throttle', target: componentTarget('a'), other: null, amount: 10 }],
    ['at 2m: fail 20% of a', { at: 120, duration: null, fault: 'fail_share', target: componentTarget('a'), other: null, amount: 0.2 }],
    [
      'at 2m: fail 20% of a -> d for 1m',
      { at: 120, duration: 60, fault: 'fail_share', target: componentTarget('a'), other: componentTarget('d'), amount: 0.2 },
    ],
    [
      'at 2m: throttle 5% of a',
      { at: 120, duration: null, fault: 'throttle_share', target: componentTarget('a'), other: null, amount: 0.05 },
    ],
    ['at 2m: skew d by 5s for 1m', { at: 120, duration: 60, fault: 'skew', target: componentTarget('d'), other: null, amount: 5 }],
    [
      'at 2m: stress a.cpu to 80%',
      { at: 120, duration: null, fault: 'stress', target: { component: 'a', part: 'cpu', index: null }, other: null, amount: 0.8 },
    ],
    [
      'at 2m: pause d.replication for 1m',
      { at: 120, duration: 60, fault: 'pause', target: { component: 'd', part: 'replication', index: null }, other: null, amount: null },
    ],
    ...['flush', 'corrupt', 'expire', 'revoke', 'deploy', 'pause'].map((fault): [string, Omit<FaultEvent, 'source'>] => [
      `at 0s: ${fault} d`,
      { at: 0, duration: null, fault, target: componentTarget('d'), other: null, amount: null },
    ]),
  ])('%s is converted to an event', async (text, expected) => {
    expect(await event(text)).toEqual(expected);
  });

  test.each([
    ['at 60: fail a', ['wrong-dimension at 60']],
    ['at 60s: fail a for 5', ['wrong-dimension at 5']],
    ['at 60s: slow a by 5s', ['wrong-dimension at 5s']],
    ['at 60s: skew a by 5x', ['wrong-dimension at 5x']],
    ['at 60s: lose 120% of a -> d', ['out-of-range at 120%']],
    ['at 60s: fill d to 95', ['wrong-dimension at 95']],
    ['at 60s: fail 120% of a', ['out-of-range at 120%']],
    ['at 60s: throttle 5/s of a', ['wrong-dimension at 5/s']],
    ['at 60s: throttle a to 20%', ['wrong-dimension at 20%']],
    ['at 60s: fail r.zone(4)', ['unknown-part at 4']],
    ['at 60s: fail r.zone(0)', ['out-of-range at 0']],
    ['at 60s: fail r.zone(1.5)', ['out-of-range at 1.5']],
    ['at 60s: fail r.zone', ['unknown-part at zone']],
    ['at 60s: fail d.primary(1)', ['unknown-part at 1']],
    ['at 60s: fail a.replica(5)', ['unknown-part at 5']],
    ['at 60s: fail r.q', ['unknown-part at q']],
    ['at 60s: fail d.primary.primary', ['unknown-part at primary']],
    ['at 60s: fail nobody', ['unknown-name at nobody']],
    ['at 60s: fail f', ['unknown-name at f']],
  ])('%s is reported', async (text, expected) => {
    expect(await problemsIn(text)).toEqual(expected);
  });

  test('are reported for components that cannot have them', async () => {
    const more = 'cache c\ndataset rows\n';
    const at = (fault: string): Promise<string[]> => messages(`${SYSTEM}${more}scenario s { at 1s: ${fault} }`);
    expect(await at('surge a to 5x')).toEqual(['`surge` needs a source of requests such as `users`, but `a` is an `app_server`']);
    expect(await at('slow u by 10x')).toEqual([
      '`slow` needs a component that serves requests, an `external_service`, a `region` or a `network_link`, but `u` is a `users`',
    ]);
    expect(await at('fill rows to 95%')).toEqual(['`fill` needs a component that serves requests, but `rows` is a `dataset`']);
    for (const fault of ['flush c', 'corrupt rows', 'corrupt d.primary', 'deploy a', 'surge u to 5x', 'fail r', 'expire a', 'revoke a']) {
      expect(await at(fault)).toEqual([]);
    }
  });

  test('are reported when they start after the end of the scenario', async () => {
    const { findings } = await read(`${SYSTEM}scenario s { duration: 1m  at 30s: fail a  at 1m: fail a  at 2m: fail d }`);
    expect(findings.map(({ code, severity }) => `${severity} ${code}`)).toEqual(['warning never-happens', 'warning never-happens']);
  });
});

describe('the period of an expectation', () => {
  test.each([
    ['after 90s', { from: 90, until: null }],
    ['until 2m', { from: 0, until: 120 }],
    ['after 90s until 2m', { from: 90, until: 120 }],
  ])('%s', async (written, period) => {
    const { scenarios } = await architecture(`${SYSTEM}scenario s { expect errors(f) < 1% ${written}  at 1s: fail a }`);
    expect(scenarios[0]?.expectations).toMatchObject([{ text: `errors(f) < 1% ${written}`, period }]);
  });

  test.each([
    ['expect errors(f) < 1% after 90s', '`after` needs the times of a scenario'],
    ['expect recovery_time(f) < 1m', '`recovery_time` needs the times of a scenario'],
    ['alert x { when: recovery_time(f) > 1m }', '`recovery_time` needs the times of a scenario'],
    ['scenario s { expect recovery_time(f) < 1m after 1s }', 'covers the whole scenario'],
    ['scenario s { expect errors(f) < 1% after 2m until 1m }', 'must be later than 2m'],
    ['scenario s { duration: 1m  expect errors(f) < 1% after 1m }', 'The scenario ends after 1m'],
    ['scenario s { duration: 1m  expect errors(f) < 1% until 61s }', 'The scenario ends after 1m'],
    ['scenario s { expect errors(f) < 1% after 5% }', 'a duration such as `90s`'],
    ['scenario s {\n  expect errors(f) < 1% from 90s\n}', 'Expected `after`, found `from`'],
    ['scenario s {\n  expect errors(f) < 1% after 90s before 2m\n}', 'Expected `until`, found `before`'],
  ])('is an error in %s', async (text, message) => {
    expect(await messages(SYSTEM + text)).toEqual([expect.stringContaining(message)]);
  });

  test('leaves `after` and `until` usable as names', async () => {
    const { components, expectations } = await architecture(`kind until extends app_server { property after: duration = 1s }
      users after { rate: 1/s } expect utilisation(until) < 50% until until { after: 2s }
      expect errors(until) < 1% after -> until`);
    expect(components.map(({ id }) => id)).toEqual(['after', 'until']);
    expect(expectations.map(({ period }) => period)).toEqual([undefined, undefined]);
  });
});

describe('a scenario', () => {
  test('has its own load, duration, events and expectations', async () => {
    const a = await architecture(
      `${SYSTEM}scenario s "Peak" { load: u * 2.5  duration: 4m  at 1m: fail a  expect p99(f) < 800ms }\nexpect p99(f) < 1s`,
    );
    expect(a.scenarios).toMatchObject([
      {
        name: 's',
        title: 'Peak',
        load: [{ users: 'u', factor: 2.5 }],
        properties: { load: 'u', duration: 240 },
        expectations: [{ limit: 0.8 }],
      },
    ]);
    expect(a.expectations).toMatchObject([{ limit: 1 }]);
  });
  test('has the load factor 1 by default', async () => {
    expect((await architecture(`${SYSTEM}scenario s { load: u }`)).scenarios[0]?.load).toEqual([{ users: 'u', factor: 1 }]);
    expect((await architecture(`${SYSTEM}scenario s { load: u * 3x }`)).scenarios[0]?.load).toEqual([{ users: 'u', factor: 3 }]);
    expect((await architecture(`${SYSTEM}scenario s { }`)).scenarios[0]?.load).toEqual([]);
  });
  test('accepts only users as load', async () => {
    expect(await problemsIn('load: a * 2')).toEqual(['wrong-kind at a']);
    expect(await problemsIn('load: u * 2s')).toEqual(['wrong-dimension at 2s']);
  });
});

describe('an expectation', () => {
  test.each([
    ['p99(f) < 250ms', { metric: 'p99', subject: 'f', subjectKind: 'flow', comparison: '<', limit: 0.25 }],
    ['availability(f) >= 99.95%', { metric: 'availability', subject: 'f', subjectKind: 'flow', comparison: '>=', limit: 0.9995 }],
    ['lost_writes(d) == 0', { metric: 'lost_writes', subject: 'd', subjectKind: 'component', comparison: '==', limit: 0 }],
    ['utilisation(r.a) <= 70%', { metric: 'utilisation', subject: 'a', subjectKind: 'component', comparison: '<=', limit: 0.7 }],
    ['throughput(d) > 10k/s', { metric: 'throughput', subject: 'd', subjectKind: 'component', comparison: '>', limit: 10_000 }],
    ['cost() < $60k/mo', { metric: 'cost', subject: null, subjectKind: 'architecture', comparison: '<', limit: 60_000 }],
  ])('%s is converted to data', async (text, expected) => {
    const a = await architecture(`${SYSTEM}expect  ${text.replace('(', '( ')}`);
    expect(a.expectations).toMatchObject([{ text, ...expected }]);
  });
  test('needs a limit with the dimension of the metric', async () => {
    expect(await problems(`${SYSTEM}expect p99(f) < 5`)).toEqual(['wrong-dimension at 5']);
    expect(await problems(`${SYSTEM}expect cost() < $5`)).toEqual(['wrong-dimension at $5']);
  });
  test('refers to a flow, a component or the architecture', async () => {
    expect(await problems(`${SYSTEM}expect p99(d.primary) < 5s`)).toEqual(['part-measured at d.primary']);
    expect(await problems(`${SYSTEM}expect p99() < 5s`)).toEqual(['unknown-metric at p99']);
  });
  test('can refer to the default flow', async () => {
    const a = await architecture('users u\ncache c\nu -> c\nexpect p99(default) < 1s');
    expect(a.expectations).toMatchObject([{ subject: 'default', subjectKind: 'flow' }]);
    expect(await problems('users u\ncache c\nflow f { u -> c }\nexpect p99(default) < 1s')).toEqual(['unknown-name at default']);
    expect(await messages('cache c\napp_server a\na -> c\nexpect p99(default) < 1s')).toEqual([
      'There is no flow `default`: no connection starts at a source of requests such as `users`',
    ]);
  });
});

describe('a view', () => {
  test('includes components by name, by kind, or all, as a list of ids', async () => {
    const a = await architecture(
      `${SYSTEM}view all "All" { include: *  direction: right }\nview some { include: [a, d] }\nview kinds { include: kind(region, sql_database)  exclude: [q]  neighbours: on }\nview bare { }`,
    );
    expect(a.views.map(({ name, title, properties }) => [name, title, { ...properties }])).toEqual([
      ['all', 'All', { include: ['r', 'q', 'u', 'a', 'd'], direction: 'right', neighbours: false }],
      ['some', null, { include: ['a', 'd'], direction: 'right', neighbours: false }],
      ['kinds', null, { include: ['r', 'q', 'd'], exclude: ['q'], direction: 'right', neighbours: true }],
      ['bare', null, { direction: 'right', neighbours: false }],
    ]);
  });
  test('of a kind includes components of kinds that extend it', async () => {
    const a = await architecture('kind hot_cache extends cache\nhot_cache h\ncache c\ndataset d\nview v { include: kind(cache) }');
    expect(a.views[0]?.properties.include).toEqual(['h', 'c']);
  });
  test('reports unknown names', async () => {
    expect(await problems(`${SYSTEM}view v { include: [nobody]  direction: sideways }`)).toEqual([
      'unknown-name at nobody',
      'not-an-option at sideways',
    ]);
    expect(await problems(`${SYSTEM}view v { include: kind(nothing) }`)).toEqual(['unknown-kind at nothing']);
  });
});

test.each([
  ['fail r.zone(4)', 'fail r.zone(3)'],
  ['fail r.zone', 'fail r.zone(1)'],
  ['fail d.primary(1)', 'fail d.primary'],
])('%s is an unknown part, and the fix is %s', async (unknown, fixed) => {
  const text = (fault: string): string =>
    `region r { zones: 3 }\nsql_database d { replicas: 1 }\napp_server a\nscenario s { at 60s: ${fault} for 10s }`;
  expect(await problems(text(unknown))).toHaveLength(1);
  expect(await repaired(text(unknown))).toBe(text(fixed));
  expect(await problems(text(fixed))).toEqual([]);
});
