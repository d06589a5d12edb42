// The simulations that the editor saves: those after an edit that no run reads, and those of parts that no expectation reaches.
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { verdictKey } from '../../../src/analysis/judge/index.js';
import { work } from '../../../src/base/work.js';
import { verdicts } from '../../../src/api/verdicts.js';
import {
  confirmationRunner,
  type ConfirmationJob,
  type ConfirmationProgress,
} from '../../../src/hosts/language-server/confirmation/job.js';
import { createDivider } from '../../../src/hosts/language-server/confirmation/divided-jobs.js';
import { runPartsOf } from '../../../src/hosts/language-server/designs/run-parts.js';
import { runSubjectOf } from '../../../src/hosts/language-server/confirmation/run-subject.js';
import { PAUSE } from '../../../src/hosts/language-server/confirmation/scheduler.js';
import { design } from '../../catalogue/kinds/design.js';
import { serverInProcess, useFakeTimers, type HeldJob } from './in-process.js';

useFakeTimers();

const BUDGET = { events: 400_000 };

describe('after an edit', () => {
  const URI = 'file:///design/main.arch';
  const TEXT = `region r "us-east-1" { zones: 2 }
users u "People" { rate: 20/s }
load_balancer lb { in: r }
app_server a "Pages" { in: r  replicas: 2  port: 3000  command: ["node"]  image: "shop:1"  rollout: { batch: 1 } }
flow f "Browse" { u -> lb -> a }
expect p99(f) < 1s
expect cost() < $5k/mo
scenario release "A release" {
  duration: 20s
  at 2s: deploy a
  expect availability(f) > 50%
}
`;
  let server: Awaited<ReturnType<typeof serverInProcess>>;
  const simulated = async (): Promise<(string | null)[]> => {
    const started = (await server.afterPause(URI))?.run(structuredClone) ?? [];
    await server.settle(URI);
    return started;
  };
  const shown = async () => ({ ...(await server.objectives(URI)), hash: null, hints: await server.hints(URI) });
  let before: Awaited<ReturnType<typeof shown>>;

  beforeAll(async () => {
    server = await serverInProcess({}, BUDGET);
    await server.write(URI, TEXT);
    expect(await simulated()).toEqual([null, 'release']);
    before = await shown();
    expect(before.isPending).toBe(false);
  });

  test.each([
    ['3000', '8080'],
    ['["node"]', '["node", "main.js"]'],
    ['shop:1', 'shop:2'],
    ['image: "shop:1"', ''],
    ['port: 3000', 'port: 3000  env: { MODE: "live" }'],
    ['"Pages"', '"All pages"'],
    ['"Browse"', '"Look around"'],
    ['"A release"', '"The next release"'],
  ])('of %s to %s, the verdicts and the ranges stay', async (from, to) => {
    await server.write(URI, TEXT.replace(from, to));
    expect(await shown()).toEqual(before);
    expect(await simulated()).toEqual([]);
    expect(await shown()).toEqual(before);
  });

  test.each([
    ['replicas: 2', 'replicas: 3', [null, 'release']],
    ['replicas: 2', 'cores: 4, replicas: 2', [null, 'release']],
    ['replicas: 2', 'instance: "m5.large"  replicas: 2', [null, 'release']],
    ['us-east-1', 'eu-west-1', [null, 'release']],
    ['batch: 1', 'batch: 2', [null, 'release']],
  ])('of %s to %s, the runs that read it are repeated', async (from, to, runs) => {
    await server.write(URI, TEXT.replace(from, to));
    expect(await simulated()).toEqual(runs);
  });
});

describe('of a design with independent parts', () => {
  const group = (index: number): string =>
    `app_server a${index} { time: 10ms  cores: 1 }  sql_database d${index}  flow f${index} { u -> a${index} -> d${index}: read }`;
  const PARTS = `users u { rate: 400/s }\n${Array.from({ length: 10 }, (_, index) => group(index)).join('\n')}\n`;
  const ALL = 21;

  test.each([
    ['expect p99(f0) < 1s', ['u', 'a0', 'd0']],
    ['expect p99(f0) < 1s  expect utilisation(d3) < 90%', ['u', 'a0', 'd0', 'a3', 'd3']],
    ['scenario s { at 1s: fail d1  expect p99(f0) < 1s }', ['u', 'a0', 'd0', 'a1', 'd1']],
    ['flow both { u -> a0 -> d2: read }  expect p99(f0) < 1s', ['u', 'a0', 'd0', 'a2', 'd2']],
    ['function g  function h  flow m { u -> g }  flow n { u -> h }  expect p99(m) < 1s', ['u', 'g', 'h']],
    ['expect p99(u) < 1s', ALL],
    ['expect p99(f0) < 1s  expect cost() < $1M/mo', ALL],
  ])('`%s` simulates %j', async (added, reached) => {
    const whole = await design(PARTS + added);
    const ids = runSubjectOf(whole, whole.scenarios[0]?.name ?? null).design.components.map(({ id }) => id);
    expect(typeof reached === 'number' ? ids.length : ids).toEqual(reached);
  });

  test('the part gives the verdict of the whole design with a fraction of its events', async () => {
    const whole = await design(`${PARTS}scenario s { duration: 30s  at 10s: fail d0 for 10s  expect availability(f0) > 90% }`);
    const all: ConfirmationProgress[] = [];
    const run = confirmationRunner();
    const cancelled = new Int32Array(1);
    const start = work.charged;
    // The job ends before its conditions.
    run({ architecture: whole, scenarios: ['s'], seed: 1, cancelled }, (each) => (cancelled[0] = all.push(each) - 1));
    const ofPart = work.charged - start;
    const [own] = all.find((each) => each.type === 'done')?.expectations ?? [];
    const [expected] = verdicts(whole, { simulate: 'all', scenario: 's', seed: 1 }).expectations;
    expect([own?.passed, expected?.passed]).toEqual([false, false]);
    expect(own?.value).toBeCloseTo(expected?.value ?? NaN, 1);
    expect(ofPart).toBeLessThan((work.charged - start - ofPart) / 4);
  });

  test('the simulated metrics of a part replace none of its shared users, and none of the whole design', async () => {
    const whole = await design(`${PARTS}expect p99(f0) < 1s`);
    const subject = runSubjectOf(whole, null);
    const run = verdicts(subject.watched, { simulate: 'all', measured: true, seed: 1, ...BUDGET });
    expect([...subject.metricsIn({ ...run, engine: 'solver' }).places.keys()]).toEqual(['flow f0', 'component a0', 'component d0']);
  });

  test('the verdicts of a part outlast the edits of other parts, unless one joins it', async () => {
    const text = `${PARTS}expect p99(f0) < 1s`;
    const whole = await design(text);
    const subject = runSubjectOf(whole, null);
    verdicts(subject.watched, { simulate: 'never' });
    const reads = subject.reads();
    const isKept = async (from: string, to: string): Promise<boolean> =>
      verdictKey(await design(text.replace(from, to)), null, reads) === verdictKey(whole, null, reads);
    expect(await isKept('a5 { time: 10ms', 'a5 { image: "a:2"  time: 20ms')).toBe(true);
    expect(await isKept('a0 { time: 10ms', 'a0 { time: 20ms')).toBe(false);
    expect(await isKept('400/s', '500/s')).toBe(false);
    expect(await isKept('a5 { time: 10ms', 'a5 { runs_in: a0  time: 10ms')).toBe(false);
    expect(await isKept('a5 -> d5', 'a5 -> d0')).toBe(false);
  });
});

test('the job of a large design has only the part that its expectations reach, and its thread ends after an edit of the rest', async () => {
  const uri = 'file:///design/large.arch';
  const groups = Array.from({ length: 45 }, (_, index) => `app_server a${index} { time: 10ms }  flow f${index} { u -> a${index} }`);
  const text = `users u { rate: 400/s }\n${groups.join('\n')}\nscenario s { duration: 20s  at 10s: fail a1  expect availability(f1) > 90% }`;
  const server = await serverInProcess({}, BUDGET);
  await server.write(uri, text);
  vi.advanceTimersByTime(PAUSE);
  await server.settle(uri);
  const [job] = server.jobs as unknown as [HeldJob & ConfirmationJob];
  expect(job.architecture.components).toEqual([]);
  expect(job.parts?.get('s')?.design.components.map(({ id }) => id)).toEqual(['u', 'a1']);
  expect(job.run(structuredClone)).toEqual(['s']);
  await server.settle(uri);
  const { isPending, scenarios } = await server.objectives(uri);
  expect(isPending).toBe(false);
  expect(scenarios[0].objectives).toMatchObject([{ engine: 'simulator', sentence: expect.stringContaining('✗') as string }]);
  expect(server.threads).toEqual({ started: 1, killed: 0 });

  await server.write(uri, text.replace('a5 { time: 10ms', 'a5 { time: 20ms'));
  vi.advanceTimersByTime(PAUSE);
  await server.settle(uri);
  expect(server.jobs).toHaveLength(1);
  expect(server.threads).toEqual({ started: 1, killed: 1 });
});

test('a large design is divided again only after an edit that concerns its parts', async () => {
  const groups = Array.from({ length: 20 }, (_, index) => `app_server a${index} { time: 10ms }  flow f${index} { u -> a${index} }`);
  const text = `users u { rate: 400/s }\n${groups.join('\n')}\nexpect p99(f1) < 1s`;
  const partsOf = vi.fn((...[whole, runs]: Parameters<typeof runPartsOf>) => Promise.resolve(runPartsOf(whole, runs)));
  const divide = createDivider({ partsOf });
  const isDivided = async (from: string, to: string): Promise<boolean> => {
    await divide(await design(text), false);
    partsOf.mockClear();
    await divide(await design(text.replace(from, to)), false);
    return partsOf.mock.calls.length > 0;
  };
  expect(await isDivided('a5 { time: 10ms', 'a5 { time: 20ms')).toBe(false);
  expect(await isDivided('a1 { time: 10ms', 'a1 { time: 20ms')).toBe(true);
  expect(await isDivided('400/s', '500/s')).toBe(true);
  expect(await isDivided('u -> a5', 'u -> a5 -> a1')).toBe(true);
  expect(await isDivided('p99(f1)', 'p99(f2)')).toBe(true);
});
