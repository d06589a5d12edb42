import { describe, expect, test } from 'vitest';
import { randomDesign } from '../../../accuracy/engines/random-design.js';
import { design, figure, simulated, solved, value } from '../../../catalogue/kinds/design.js';
import { answerTo, differences, type Answer, type Rewritten } from './answer.js';
import { designFor, drawingFor, SEEDS, SUBJECTS } from './designs.js';
import { AT_POSITIONS, REWRITES } from './rewrites.js';
import { sampled } from '../../../support/sample.js';

type Name = keyof typeof REWRITES;
const ALL = Object.keys(REWRITES) as Name[];

/** Applies rewrites one after the other, and compares the answers. */
async function compared(before: Answer, names: readonly Name[], seed: number): Promise<{ applied: Name[]; found: string[]; text: string }> {
  const copies = new Map<string, string>();
  const applied: Name[] = [];
  let all: Required<Rewritten> = { text: before.text, copies, own: [], addedCalls: [], stated: [] };
  for (const name of names) {
    const architecture = applied.length > 0 && AT_POSITIONS.has(REWRITES[name]) ? await design(all.text) : before.architecture;
    const next = REWRITES[name]({ ...before, text: all.text, architecture }, drawingFor(name + before.text, seed));
    if (!next) continue;
    applied.push(name);
    for (const [copy, original] of next.copies ?? []) copies.set(copy, copies.get(original) ?? original);
    all = { ...all, ...next, copies, own: [...all.own, ...(next.own ?? [])] };
  }
  return { applied, found: differences(before, await answerTo(all.text), all), text: all.text };
}

/** All rewrites together need one more answer. After a difference, each one is tried alone, so that the failure names it. */
async function expectEqualAnswers(before: Answer, seed: number, names = ALL): Promise<Name[]> {
  const together = await compared(before, names, seed);
  for (const name of together.found.length > 0 ? together.applied : []) {
    const { found, text } = await compared(before, [name], seed);
    expect.soft(found, `${name} turns\n${before.text}\ninto\n${text}\n`).toEqual([]);
  }
  expect(together.found, `All rewrites turn\n${before.text}\ninto\n${together.text}\n`).toEqual([]);
  return together.applied;
}

describe.each(SEEDS)('equivalent designs have equal answers, seed %i', (seed) => {
  test.each(sampled('rewritten kinds', SUBJECTS, 2, ({ title }) => title))('$title', async (subject) => {
    const before = await answerTo(await designFor(subject, seed));
    const applied = await expectEqualAnswers(before, seed);
    if (seed > 0) return;
    const hasDefaults = subject.kind.properties.some((each) => each.default !== null);
    expect(applied).toEqual(expect.arrayContaining(ALL.filter((name) => hasDefaults || name !== 'writeDefaults')));
    const metrics = Object.values(before.results.components.x?.metrics ?? {});
    expect(metrics.length === 0 || metrics.some((each) => each.value !== null), 'The kind needs a setting in catalogue.ts').toBe(true);
  });

  test.each(
    sampled(
      'rewritten designs',
      [1, 2, 3, 4].map((each) => 4 * seed + each),
      2,
    ),
  )('random design %i', async (number) => {
    await expectEqualAnswers(await answerTo(randomDesign(number)), seed);
  });
});

test.each(SUBJECTS.filter(({ kind }) => kind.properties.some(({ name }) => name === 'max_record_size')))(
  'both names of a size meet the limits of $title',
  { tags: 'release' },
  async ({ kind, engine }) => {
    const dataset = kind.properties.find(({ type }) => type === 'dataset')?.name;
    const text = `dataset d { objects: 10  object_size: 20MiB } users u { rate: 1/s } app_server s
      ${kind.name} x { engine: ${engine}  ${dataset}: d } flow f { u -> s  s -> x: read  10% { s -> x: write } }`;
    expect(await expectEqualAnswers(await answerTo(text), 0, ['renameSize'])).toHaveLength(1);
  },
);

test.each([
  'web_server x { rate_limit: 120/s  burst: 10 }',
  'app_server x { time: 100ms  concurrency: 100  threads: 12 }',
  'app_server x { time: 7ms }',
])('the flows of one group share its bursts at %s', async (component) => {
  const flows = (count: number): string => Array.from({ length: count }, (_, flow) => `flow f${flow} { u -> x }`).join('\n');
  for (const source of ['users u { rate: 100/s  arrivals: bursty(scv: 6) }', 'schedule u { every: 10s  count: 100 }']) {
    const text = `${source} ${component}`;
    const [one, four] = [await solved(text + flows(1)), await solved(text + flows(4))];
    for (const metric of ['flows.f0.mean', 'flows.f0.availability'])
      expect(Math.abs(value(four, metric) / value(one, metric) - 1), source).toBeLessThan(0.02);
  }
});

test('two large groups of users behind `ip_hash` have a solved latency, as one has', async () => {
  const results = await solved(`users u { rate: 900/s  clients: 9000 } users v { rate: 100/s  clients: 1000 }
    load_balancer b { algorithm: ip_hash } app_server s { replicas: 12 } flow f { u -> b -> s } flow g { v -> b -> s }`);
  expect(figure(results, 'flows.g.mean').doubt).toBeUndefined();
});

test.each(['failover  primary: east  secondary: west', 'weighted  weights: { east: 1, west: 1 }', 'multivalue'])(
  'a proxy without cost changes no outage behind DNS with routing: %s',
  async (routing) => {
    const availability = async (one: string, two: string): Promise<number> => {
      const flow = (name: string, way: string): string => `flow ${name} { u -> names  names -> east -> ${way}  names -> west -> spare }`;
      const text = `users u { rate: 20/s } dns names { routing: ${routing}  ttl: 2s  health_check: { interval: 2s, failures: 2, timeout: 1s } }
        load_balancer east  load_balancer west  app_server app  app_server spare
        load_balancer a { time: constant(0s) } load_balancer b { time: constant(0s) }
        ${flow('one', one)} ${flow('two', two)} scenario outage { duration: 1m  at 5s: fail app }`;
      return value(await simulated(text, { scenario: 'outage', replications: 2 }), 'flows.one.availability');
    };
    const direct = await availability('app', 'app');
    expect(direct).toBeLessThan(0.99);
    expect(await availability('a -> app', 'app')).toBeCloseTo(direct, 1);
    expect(await availability('a -> app', 'b -> app')).toBeCloseTo(direct, 1);
  },
);
