import { describe, expect, test } from 'vitest';
import { verdictsOf } from '../../../src/analysis/judge/verdicts.js';
import { open } from '../../../src/api/open.js';
import { check, type Checked } from '../../../src/api/check.js';
import { fixText, type FixedText } from '../../../src/api/fix/index.js';
import { Drawing } from '../../accuracy/engines/drawing.js';
import { randomDesign } from '../../accuracy/engines/random-design.js';
import { runs } from '../../support/campaign.js';
import { canBeCopied, renamed } from './copies.js';
import { CASES } from './cases.js';
import { shareRuns } from '../../support/shared-runs.js';
import { sampled } from '../../support/sample.js';

shareRuns();

const FILE = 'file:///design.arch';

const look = async (text: string): Promise<Checked> => check(await open({ uri: FILE, text }));
const fixAll = (text: string): Promise<FixedText> => fixText({ uri: FILE, text }, { read: () => undefined, list: () => [] }, { all: true });

/** Highest error rate of a flow whose latency and errors are expected to stay. Fixes let more requests through, which then take time. */
const HEALTHY = 0.01;

/** Adds expectations that the design meets with little room: 0.5% more errors, and half as much time again. */
async function withExpectations(text: string): Promise<string> {
  const { architecture, results } = await look(text);
  const { flows = {} } = results ?? {};
  // Attackers are meant to be rejected.
  const isAttack = (name: string): boolean => {
    const origin = architecture?.flows.find((flow) => flow.name === name)?.origin;
    return architecture?.components.find(({ id }) => id === origin)?.properties.malicious === true;
  };
  const lines = Object.entries(flows).flatMap(([flow, { errors, p99 }]) => {
    if (flow === 'default' || isAttack(flow) || typeof errors?.value !== 'number' || errors.value > HEALTHY) return [];
    const latency = typeof p99?.value === 'number' ? [`expect p99(${flow}) < ${(p99.value * 1500 + 5).toFixed(2)}ms`] : [];
    return [`expect errors(${flow}) <= ${(errors.value * 100 + 0.5).toFixed(3)}%`, ...latency];
  });
  return `${text}\n${lines.join('\n')}\n`;
}

/** Several designs with one mistake each, in one file. */
async function mistakes(seed: number): Promise<string> {
  const draw = new Drawing(seed);
  const parts: string[] = [];
  while (parts.length < 7) {
    const [, , wrong] = CASES[draw.whole(0, CASES.length - 1)] ?? ['', '', ''];
    if (canBeCopied(wrong)) parts.push(await renamed(wrong, `_${parts.length}`));
  }
  return parts.join('\n');
}

/** Fixes all findings, and returns the number of expectations that held before, and everything that went wrong. */
async function harmOf(text: string): Promise<{ readonly held: number; readonly harm: string[] }> {
  const before = await look(text);
  const fixed = await fixAll(text);
  const after = await look(fixed.text);
  const held = before.results?.expectations.filter(({ passed }) => passed === true) ?? [];
  const broken = held.filter((was) => {
    const is = after.results?.expectations.find((each) => each.text === was.text);
    if (is?.passed !== false) return false;
    if (!is.provisional) return true;
    // A failure within the margin of the formulas counts unless a simulation refutes it.
    const { expectations } = verdictsOf(after.architecture!, { simulate: 'undecided', scenario: null });
    return expectations.find((each) => each.text === was.text)?.passed !== true;
  });
  const errorsOf = ({ findings }: Checked): string[] =>
    findings.flatMap(({ severity, code, component }) => (severity === 'error' ? `${code} ${component}` : []));
  const explained = fixed.skippedFixes.flatMap(({ finding, reason }) =>
    /break|add an error|large expense|changes the structure|price is not known/.test(reason) ? finding.message : [],
  );
  // All overloads share one fix, which is declined at the first of them.
  const sizing = fixed.skippedFixes.find(({ finding, fix }) => fix.sizesDesign && explained.includes(finding.message));
  const sized = sizing?.fix.changes.map((each) => 'component' in each && each.component) ?? [];
  const left = after.findings
    .filter(({ fixes: [fix], message }) => fix && !fix.interactive && !explained.includes(message))
    .filter(({ code, component = '' }) => code !== sizing?.finding.code || !sized.includes(component));
  return {
    held: held.length,
    harm: [
      ...broken.map((each) => `${each.text} fails`),
      ...errorsOf(after).filter((each) => !errorsOf(before).includes(each)),
      ...left.map(({ code, message }) => `${code} is left: ${message}`),
      ...(await fixAll(fixed.text)).appliedFixes.map(({ fix }) => `a second run applies: ${fix.title}`),
    ],
  };
}

describe.each([
  ['random designs', runs(6, 400), 5000, (seed: number) => Promise.resolve(randomDesign(seed)), []],
  ['designs with common mistakes', runs(6, 400), 7000, mistakes, 'release'],
] as const)('`check --fix-all` of %s', (name, designs, first, write, tags) => {
  const all = Array.from({ length: designs }, (_, index) => first + index);
  const sample = sampled(name, all, 2);

  test('reaches a fixed point, adds no error and fails no expectation that held', { tags }, async () => {
    let held = 0;
    const harm: string[] = [];
    for (const seed of new Set([...sample, ...all])) {
      // Designs beyond the sample run only until enough expectations have held.
      if (!sample.includes(seed) && held > sample.length) break;
      const outcome = await harmOf(await withExpectations(await write(seed)));
      held += outcome.held;
      harm.push(...outcome.harm.map((each) => `design ${seed}: ${each}`));
    }
    expect(held).toBeGreaterThan(sample.length);
    expect(harm).toEqual([]);
  });
});

test('`check --fix-all` leaves a fix that adds calls to a flow', async () => {
  const text = 'users u { rate: 1/s } app_server s cache c { ttl: 1m } sql_database d flow f { u -> s -> c: read }';
  const isMissing = ({ code }: { readonly code: string }): boolean => code === 'cache/no-source';
  expect((await look(text)).findings.find(isMissing)?.fixes[0]?.title).toBe('Add `on miss -> d: read`');
  expect((await fixAll(text)).text).not.toContain('on miss');
});

test('`check --fix-all` adds a statement before a line that it removes', async () => {
  const { text } = await fixAll('object_storage o object_storage p loki l\n// arch-ignore cache/no-ttl: static\napp_server s\n');
  expect(text).toContain('object_storage l_kept\n');
  expect(text).not.toContain('arch-ignore');
});

test('no replica takes over the replicated writes of a lost one', async () => {
  const reserveWith = async (reads: number): Promise<string | undefined> => {
    const { findings } = await look(`region r "eu-west-1"  users w { rate: 70/s }  users v { rate: ${reads}/s }
      document_database d { in: r  engine: mongodb  replicas: 2  concurrency: 1  time: 10ms  read_preference: secondary }
      flow a { w -> d: write }  flow b { v -> d: read }`);
    return findings.find(({ code }) => code === 'reliability/no-reserve')?.message;
  };
  // The last secondary has 70% of writes, and all reads.
  expect(await reserveWith(10)).toBeUndefined();
  expect(await reserveWith(40)).toContain('110% busy');
});

test('more connections leave some for a caller without a pool', async () => {
  const { text } = await fixAll(`users u { rate: 50/s }
    app_server api { replicas: 2  time: 10ms  scaling: { min: 2, max: 12 }  connection_pool: 20 }
    sql_database db { replicas: 1  backup: on }
    flow f { u -> api -> db: write }
    schedule cleanup { every: 1m }
    worker sweeper
    flow expire { cleanup -> sweeper -> db: write }`);
  expect((await look(text)).findings.filter(({ component }) => component === 'db')).toEqual([]);
  expect((await fixAll(text)).text).toBe(text);
});

test.each([
  ['sqs', 1],
  ['rabbitmq', 1],
  ['kafka', 1],
  // One shard at $0.015 an hour, and at most $0.02 for its retention.
  ['kinesis', 26],
])('the dead-letter queue of %s keeps engine and region, and adds no cluster', async (engine, most) => {
  const { text, appliedFixes } = await fixAll(`region us "us-east-1"
    users u { rate: 5/s }
    message_queue q { in: us  engine: ${engine} ${engine === 'sqs' ? ' existing: on ' : ''}}
    worker w { in: us }
    flow f { u -> q: publish  q ~> w }`);
  const { architecture, findings } = await look(text);
  const dead = architecture?.components.find(({ id }) => id === 'q_dead');
  expect(dead?.properties.engine).toBe(engine);
  expect(['us', 'q']).toContain(dead?.container);
  expect(findings.filter(({ component, severity }) => component === 'q_dead' && severity !== 'hint')).toEqual([]);
  expect(appliedFixes.find(({ finding }) => finding.code === 'queue/no-dead-letter')?.price).toBeLessThan(most);
});

test.each([
  'queue/not-idempotent',
  'queue/idle-consumers',
  'app/concurrency-holds-no-calls',
  'app/threads-on-one-cpu',
  'recovery/never-drilled',
  'backup/never-tested',
  'users/no-load',
  'schedule/no-interval',
  'flows/no-users',
  'component/ignored-value',
])('only a person fixes %s', async (code) => {
  const { text } = await fixAll(CASES.find(([each]) => each === code)?.[2] ?? '');
  expect((await look(text)).findings.map((each) => each.code)).toContain(code);
});

describe('an overloaded service', () => {
  const OVERLOADED = 'users u { rate: 250/s }\napp_server api { replicas: 2  time: 10ms }\nflow f { u -> api }\n';
  const costOf = async (text: string): Promise<number> => (await look(text)).results?.whole.cost?.value ?? NaN;

  test('gets a fix with its name and with the difference of the bills', async () => {
    const { text, appliedFixes, price } = await fixAll(OVERLOADED);
    const added = (await costOf(text)) - (await costOf(OVERLOADED));
    expect(added).toBeGreaterThan(10);
    expect(appliedFixes).toMatchObject([
      { fix: { title: 'Size for this load', changes: [{ component: 'api', value: '4' }] }, price: expect.closeTo(added, 1) },
    ]);
    expect(price).toBeCloseTo(added, 1);
  });

  const behindBalancer = (rate: number, time: string): string => `users u { rate: ${rate}/s }
    load_balancer lb { engine: alb }  app_server api { replicas: 2  time: ${time} }  flow f { u -> lb -> api }`;

  test('has prices that add up, with a rate limit that is billed for the whole load', async () => {
    const { appliedFixes, price } = await fixAll(behindBalancer(400, '20ms'));
    expect(appliedFixes.reduce((sum, each) => sum + (each.price ?? NaN), 0)).toBeCloseTo(price ?? NaN, 1);
    // 1,051 million requests at $0.60.
    expect(appliedFixes.find(({ finding }) => finding.code === 'lb/no-rate-limit')?.price).toBeGreaterThan(630);
  });

  test.each([
    ['1ms', /large expense \(\+\$6,?3\d\d\/mo\).*quick fix/],
    ['100ms', /price is not known/],
  ])('leaves a large expense to the user, at %s for a request', async (time, reason) => {
    const { skippedFixes, price } = await fixAll(behindBalancer(4000, time));
    expect(skippedFixes.find(({ finding }) => finding.code === 'lb/no-rate-limit')?.reason).toMatch(reason);
    expect(price).toBeLessThan(1000);
  });

  test('names a command for sizes that are a large expense', async () => {
    const [skipped] = (await fixAll('users u { rate: 4000/s } app_server api { time: 100ms } flow f { u -> api }')).skippedFixes;
    expect(skipped?.reason).toContain('spandrel optimize');
    expect(skipped?.fix.details?.join()).toContain('Edit of api: `replicas: ');
  });

  test('does not count the usage that its overload holds back as an expense', async () => {
    const { appliedFixes } = await fixAll(`users u { rate: 8k/s }
      message_queue q { partitions: 4  message_size: 200B }
      stream_processor agg { replicas: 1  time: 1ms  window: 10s  keys: 40k  spot: on }
      sql_database db { engine: aurora_postgres  acu: { max: 2 }  time: 4ms }
      flow f { u -> q: publish
        q ~> agg -> db: write { batch: 200, linger: 1s, item_time: 300us } }`);
    const details = appliedFixes[0]?.fix.details?.join('\n');
    expect(appliedFixes[0]?.price).toBeGreaterThan(1600);
    expect(details).toMatch(/\$1,6\d\d\/mo of the rise is charged by usage.*: db \(I\/O requests\)\./);
    for (const part of ['Edit of q: `partitions: ', '`acu: { max: 4 }`']) expect(details).toContain(part);
  });

  test('stays as it is when the fix would exceed its budget', async () => {
    const text = `${OVERLOADED}expect cost() < $${Math.ceil(await costOf(OVERLOADED)) + 1}/mo\n`;
    expect(await fixAll(text)).toMatchObject({ text, skippedFixes: [{ reason: expect.stringContaining('it would break cost() <') }] });
  });

  test.each([
    ['writes its size', 'u { rate: 5/s }  api { replicas: 1 }', 1],
    ['inherits its size', 'u { rate: 5/s }', 2],
    ['is overloaded as well', 'u { rate: 120/s }  api { replicas: 1 }', 2],
  ])('has only the replicas that it needs in a small environment that %s', async (_, overrides, replicas) => {
    const { text } = await fixAll(`${OVERLOADED}expect availability(f) >= 99%\nenvironment staging { ${overrides} }\n`);
    const { architecture } = await open({ uri: FILE, text, variant: { environment: 'staging' } });
    expect(text).toContain('app_server api { replicas: 4');
    expect(architecture?.components.find(({ id }) => id === 'api')?.properties.replicas).toBe(replicas);
    expect((await fixAll(text)).text).toBe(text);
  });
});
