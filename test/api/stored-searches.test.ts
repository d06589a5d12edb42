import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { calibrate } from '../../src/api/calibrate.js';
import { compare } from '../../src/api/compare/index.js';
import { draw } from '../../src/api/draw/diagram.js';
import { fixText } from '../../src/api/fix/index.js';
import { optimize } from '../../src/api/optimize.js';
import type { Runtime } from '../../src/api/runtime.js';
import { storedForText } from '../../src/api/stored-with-reads.js';
import { suggest } from '../../src/api/suggest.js';
import { sweep } from '../../src/api/sweep.js';
import { elkInProcess } from '../../src/features/diagram/layout/elk-in-process.js';
import { designOf } from '../../src/features/review/index.js';
import { nodeStore } from '../../src/platform/store/node-store.js';
import { design } from '../features/review/designs.js';
import { workspace } from '../hosts/cli/run.js';
import { counting, withStore } from '../support/store.js';

const TEXT = `users u { rate: 5/s }
app_server api { replicas: 3  time: 20ms }
sql_database db { public: on }
flow f { u -> api -> db }
scenario calm { duration: 20s  expect mean(f) < 1s }
`;
const source = { uri: 'file:///a.arch', text: TEXT };
const disk = { read: () => undefined, list: () => [] };
const slow = { ...source, text: 'users u { rate: 45/s } app_server api { time: 20ms } flow f { u -> api } expect utilisation(api) < 50%' };
const [before, after] = [await design(TEXT), await design(TEXT.replace('20ms', '25ms'))];
const measured = (value: number) => () => {
  const period = { rate: { value: 45, noise: 0.1 }, latency: { mean: { value, noise: 0.001 } } };
  return [{ source: 'test', format: 'table', notes: [], series: [{ subject: { type: 'total' as const }, periods: [period] }] }];
};
const SWEEP = { vary: ['api.replicas=1,2'], scenario: 'calm' };

const CASES: [name: string, run: (options: object, runtime?: Runtime) => Promise<unknown>, others: object[]][] = [
  [
    'optimize',
    (more, runtime) => optimize(slow, disk, { keep: ['api'], ...more }, runtime),
    [{ seed: 2 }, { headroom: 2 }, { keep: ['api', 'u'] }, { severities: { 'cache/no-ttl': 'off' } }],
  ],
  [
    'sweep',
    (more, runtime) => sweep(source, disk, { ...SWEEP, ...more }, runtime),
    [
      { seed: 2 },
      { replications: 2 },
      { duration: 9 },
      { warmup: 1 },
      { metric: ['p50(f)'] },
      { shard: { index: 2, count: 2 } },
      { vary: ['api.replicas=4'] },
    ],
  ],
  ['suggest', (more, runtime) => suggest(slow, disk, more, runtime), [{ seed: 2 }, { flow: 'f' }]],
  [
    'fix',
    (more, runtime) => fixText(source, disk, more, runtime),
    [
      { all: true },
      { layout: { name: 'same', format: String } },
      { configuration: { severities: { 'cache/no-ttl': 'off' }, findings: [] } },
    ],
  ],
  [
    'calibrate',
    (more, runtime) => calibrate(slow, disk, { measurements: measured(0.1), fits: false, ...more }, runtime),
    [
      { measurements: measured(0.2) },
      { tolerance: 0.5 },
      { noise: 0.1 },
      { fits: true },
      { isLoadTest: true },
      { keep: ['api'] },
      { ignore: ['x'] },
      { today: new Date(0) },
    ],
  ],
  [
    'compare',
    async (more, runtime) => (await compare(before, after, { scenarios: true, weaknesses: false, ...more }, runtime)).review,
    [{ seed: 2 }, { replications: 2 }, { scenarios: false }, { simulate: 'all' }, { file: 'b' }, { label: () => 'b' }],
  ],
];

test.each(CASES)('%s repeats its answer without work, and computes one for other options', async (_, run, others) => {
  const store = nodeStore(null, 'test');
  const write = vi.spyOn(store, 'write');
  await withStore(async () => {
    const cold = await run({});
    write.mockClear();
    expect(await counting(() => run({}))).toEqual({ result: cold, solves: 0, events: 0 });
    expect(write).not.toHaveBeenCalled();
    for (const other of [...others, null]) {
      write.mockClear();
      await run(other ?? {}, other ? {} : { budget: 10 });
      expect(write, JSON.stringify(other)).toHaveBeenCalled();
    }
  }, store);
});

test('a stored search reports its stages again', () =>
  withStore(async () => {
    const stages = async () => {
      const onFound = vi.fn();
      await suggest(slow, disk, { onFound });
      return onFound.mock.calls;
    };
    const cold = await stages();
    expect(cold.at(-1)).toMatchObject([{}, 'done']);
    expect(await stages()).toEqual(cold);
  }));

test('a review follows the severities', () =>
  withStore(async () => {
    const { findings, architecture } = before;
    const added = async (version: typeof before) => (await compare(null, version)).review.comparison?.findings.added;
    expect(await added(before)).not.toEqual([]);
    expect(await added(designOf(architecture, Object.fromEntries(findings.map(({ code }) => [code, 'off' as const]))))).toEqual([]);
  }));

test('an answer follows an imported file', () =>
  withStore(async () => {
    const { cwd, spandrel } = workspace({ 'a.arch': 'import "./b.arch"\napp_server api { time: 10ms }\nu -> api' });
    for (const rate of [25, 50, 25]) {
      writeFileSync(path.join(cwd, 'b.arch'), `users u { rate: ${rate}/s }`);
      expect((await spandrel('sweep a.arch --vary api.replicas=1 --metric utilisation(api) --format csv')).out).toContain(
        `1,${rate / 100},`,
      );
    }
  }));

test('an answer is not stored when a file changes during its computation', () =>
  withStore(async () => {
    const texts = ['old'];
    const files = { ...disk, read: () => texts.pop() ?? 'new' };
    const run = () => storedForText('test', source, files, {}, async ({ read }) => [await read('b'), await read('b')]);
    expect([await run(), await run()].join(' ')).toBe('old,new new,new');
  }));

test('a stored layout needs no engine, and a failed one is not stored', () =>
  withStore(async () => {
    const failing = { layout: () => Promise.reject(new Error('no engine')) };
    expect((await draw(before.architecture, {}, failing)).laidOut.notice).not.toBeNull();
    const cold = await draw(before.architecture, {}, elkInProcess());
    expect(cold.laidOut.notice).toBeNull();
    expect((await draw(before.architecture, {}, failing)).text()).toBe(cold.text());
    expect((await draw((await design(slow.text)).architecture, {}, failing)).laidOut.notice).not.toBeNull();
  }));

describe('without a budget for its runs', () => {
  const runtime = { budget: 10 };
  const ofBudget = expect.stringContaining('budget') as string;

  test('optimize proposes nothing', async () => {
    const { answer, text } = await optimize(source, disk, {}, runtime);
    expect([answer.verdict, answer.gaps[0]?.reason, text]).toEqual(['unknown', ofBudget, TEXT]);
  });

  test('sweep names each design', async () => {
    expect((await sweep(source, disk, SWEEP, runtime)).points).toMatchObject([{ error: ofBudget }, { error: ofBudget }]);
  });

  test('suggest names the expectation', async () => {
    expect((await suggest(source, disk, { scenario: 'calm' }, runtime)).notes).toEqual([expect.stringContaining('mean(f) < 1s')]);
  });

  test('fixes name the expectation', async () => {
    expect((await fixText(source, disk, { all: true }, runtime)).regressions).toMatchObject([{ scenario: 'calm', passed: null }]);
  });
});
