// After an edit, the editor keeps the metrics and findings of untouched parts. They must equal those of a first reading.
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { compiledOf } from '../../../src/analysis/compile/index.js';
import { work } from '../../../src/base/work.js';
import { analyse, Analyser } from '../../../src/hosts/language-server/designs/analysis.js';
import { isDeepEqual } from '../../../src/base/index.js';
import type { Architecture } from '../../../src/model/index.js';
import { CASES } from '../../features/checks/cases.js';
import { read } from '../../language/reading.js';
import { isExhaustive, sampled, seededSample } from '../../support/sample.js';

const fail = (message: string): never => expect.fail(message);

/** Parts with names that no case of a rule has. */
function parts(count: number, place: string, users = 'crowd'): string {
  const part = (n: number): string => `app_server xa${n} { ${place}  replicas: 1  cores: 2  time: 8ms }
sql_database xd${n} { ${place}  time: 2ms }
cache xc${n} { ${place}  ttl: 5min  capacity: 2GiB }
flow xf${n} {
  ${users} -> xa${n} { timeout: 2s  retries: 1 } -> xc${n}: read
    on miss -> xd${n}: read
}`;
  return Array.from({ length: count }, (_, n) => part(n)).join('\n');
}

const FRAME = 'region home "us-east-1" { zones: 3 }\nusers crowd { rate: 400/s }\n';
const BASE = `${FRAME}${parts(8, 'in: home')}\n`;
/** The solver divides a network of this size. */
const LARGE = `${FRAME}${parts(26, 'in: home')}\n`;
const FUNCTIONS = [0, 1].map((n) => `function g${n} { in: home  time: 9s  timeout: 90s }\nflow h${n} { crowd -> g${n} }\n`).join('');

/** Designs in which something joins the parts. */
const JOINS: Readonly<Record<string, string>> = {
  'a region and the bill': BASE,
  'expectations on the whole design': `expect cost() < $3k/mo\nexpect p99(crowd) < 60ms\nexpect availability(xf1) > 99.9%\n${BASE}`,
  'shared machines': `app_server host { in: home  replicas: 2  cores: 2  memory: 4GiB }\n${BASE.replace(/(?<=server xa[01] \{) in: home/g, ' runs_in: host  memory: 1GiB')}`,
  'a shared balancer': `load_balancer door { in: home  rate_limit: 500/s }\n${BASE.replaceAll('crowd ->', 'crowd -> door ->')}`,
  'a plain balancer': `load_balancer door { in: home }\n${BASE.replaceAll('crowd ->', 'crowd -> door ->')}`,
  'users who wait for answers': BASE.replace('rate: 400/s', 'count: 40  think: 100ms'),
  'a daily peak': BASE.replace('rate: 400/s', 'rate: 300/s  shape: diurnal(peak: 14:00, ratio: 3)'),
  'the concurrency of an account': BASE + FUNCTIONS,
  systems: `system one { owner: "a" }\n${BASE.replace(/(?<=(?:server|database) x[ad][01] \{)/g, ' system: one')}`,
  'a backup': `backup vault { of: [xd0, xd1]  every: 1d }\n${BASE}`,
  'a suppression': BASE.replace('sql_database xd3', '// arch-ignore sql/no-backup: test data\nsql_database xd3'),
  'enough parts to be solved one by one': LARGE,
  'systems across solved parts': `system one { owner: "a" }\nexpect p99(one) < 50ms\n${LARGE.replace(/(?<=server xa1\d \{)/g, ' system: one')}`,
  'an account across solved parts': `expect cost() < $9k/mo\n${LARGE}${FUNCTIONS}`,
  'assumed values': BASE.replace('time: 8ms', 'time: assumed 8ms'),
};

/** Mostly other numbers, and sometimes another structure. */
function edit(text: string, random: () => number): string {
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)]!;
  const splice = (pattern: RegExp, replace: (old: string) => string): string => {
    const found = pick([...text.matchAll(pattern)]) as RegExpExecArray | undefined;
    return found ? text.slice(0, found.index) + replace(found[0]) + text.slice(found.index + found[0].length) : text;
  };
  const type = random();
  if (type < 0.8) return splice(/(?<=[:(] ?)\d+/g, (old) => String(pick([1, 2, 3, 10 * Number(old), 100 * Number(old)])));
  if (type < 0.85) return splice(/\n/g, () => '\n\n');
  if (type < 0.9) return splice(/(?<=sql_database xd\d \{)/g, () => ' backup: on');
  return splice(/(?<=on miss -> xd)\d/g, () => String(pick([0, 1, 2])));
}

function randomOf(seed: number): () => number {
  let state = seed;
  return () => (state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32;
}

/** Compares each edit with a first reading. Returns the number of edits that have kept the metrics of a part. */
async function compareEdits(first: string, count: number, seed: number): Promise<number> {
  const random = randomOf(seed);
  const analyser = new Analyser(fail);
  let text = first;
  let before: ReturnType<Analyser['analyse']> = null;
  let partial = 0;
  for (let step = 0; step <= count; step++) {
    const edited = step === 0 ? text : edit(text, random);
    const { architecture } = await read(edited);
    if (!architecture) continue;
    text = edited;
    const analysis = analyser.analyse(architecture);
    const [kept, earlier] = [analysis?.results?.components ?? {}, before?.results?.components ?? {}];
    before = analysis;
    if (!Object.keys(kept).some((id) => kept[id] === earlier[id])) continue;
    partial++;
    const expected = analyse(copyOf(architecture), fail);
    if (!isDeepEqual(analysis, expected)) expect(analysis, `step ${step} of\n${text}`).toEqual(expected);
  }
  return partial;
}

/** New objects, for which no cache has a result. */
function copyOf(design: Architecture): Architecture {
  return { ...design, components: design.components.map((each) => ({ ...each })), flows: design.flows.map((each) => ({ ...each })) };
}

test.each(sampled('joins of parts', Object.entries(JOINS), 3, ([name]) => name))(
  'with %s, each edit gives the analysis of a first reading',
  async (name, text) => {
    expect((await read(text)).findings.filter(({ severity }) => severity === 'error')).toEqual([]);
    const partial = await compareEdits(text, isExhaustive ? 40 : 10, name.length);
    // These join everything.
    if (!/balancer|wait for/.test(name)) expect(partial).toBeGreaterThan(0);
  },
);

test('beside the design of each rule, each edit gives the analysis of a first reading', { tags: 'release' }, async () => {
  let partial = 0;
  for (const [index, [, , wrong]] of seededSample(
    'edited parts',
    CASES,
    isExhaustive ? CASES.length : 12,
    ([code, about]) => code + about,
  ).entries()) {
    // Connections are a flow only in a design without flows.
    const own = wrong.includes('flow ') ? wrong : wrong.replace(/(?<=^|\s)(\w+ [-~]> .*)$/s, 'flow own { $1 }');
    const others = `users crowd { rate: 50/s }\n${parts(4, '')}`;
    const text = (await read(`${own}\n${others}`)).architecture ? `${own}\n${others}` : `${wrong}\n${others}`;
    partial += await compareEdits(text, 4, index);
  }
  expect(partial).toBeGreaterThan(5);
});

test('a second machine in one part makes the others single points of failure', async () => {
  const analyser = new Analyser(fail);
  const failurePoints = async (text: string): Promise<number> =>
    analyser.analyse((await read(text)).architecture!)?.findings.filter(({ code }) => code === 'reliability/spof').length ?? NaN;
  expect(await failurePoints(BASE)).toBe(0);
  expect(await failurePoints(BASE.replace('replicas: 1', 'replicas: 2'))).toBeGreaterThanOrEqual(7);
});

test('an edit of one part of twenty checks and measures only that part', async () => {
  const text = `${FRAME}${parts(20, 'in: home')}`;
  const analyser = new Analyser(fail);
  const workOf = async (edited: string): Promise<{ checks: number; components: number }> => {
    const { architecture } = await read(edited);
    const { checks, components } = work;
    analyser.analyse(architecture!);
    return { checks: work.checks - checks, components: work.components - components };
  };
  const whole = await workOf(text);
  const part = await workOf(text.replace('8ms', '9ms'));
  expect(part.checks).toBeLessThan(whole.checks / 10);
  expect(part.components).toBeLessThanOrEqual(5);
});

test('an edit of a large design solves only the flows of its part, also when it adds a component', async () => {
  const text = LARGE.replaceAll('xf', 'counted');
  const analyser = new Analyser(fail);
  const solvedFlows = async (edited: string): Promise<number> => {
    const [{ architecture }, before] = [await read(edited), work.solvedFlows];
    analyser.analyse(architecture!);
    return work.solvedFlows - before;
  };
  expect(await solvedFlows(text)).toBe(26);
  expect(await solvedFlows(text.replace('8ms', '9ms'))).toBe(1);
  expect(await solvedFlows(text.replace('-> xd3: read', '-> xd4: read'))).toBe(2);
  expect(await solvedFlows(`cache more { in: home }\n${text.replace('-> xd3: read', '-> xd3: read\n  xa3 -> more: read')}`)).toBe(1);
  expect(await solvedFlows(text.replace('400/s', '500/s'))).toBe(26);
});

test('the programs of untouched flows keep no earlier design in memory', async () => {
  const analyser = new Analyser(fail);
  const analysed = async (text: string): Promise<WeakRef<object>> => {
    const design = copyOf((await read(text)).architecture!);
    analyser.analyse(design);
    return new WeakRef(compiledOf(design).builder);
  };
  const text = BASE.replaceAll('xf', 'kept');
  const first = await analysed(text);
  for (const time of ['9ms', '10ms']) await analysed(text.replace('8ms', time));
  // A weak reference holds its target until the end of the current job.
  await setImmediate();
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  expect(first.deref()).toBeUndefined();
});
