import { describe, expect, test } from 'vitest';
import { exportDesign, startExport, type ExportOptions } from '../../src/api/export.js';
import type { Runtime } from '../../src/api/runtime.js';
import { simulateJob } from '../../src/api/simulate-in-process.js';
import { writeExport, type WriteOptions } from '../../src/api/write-export.js';
import { blockingOf } from '../../src/features/export/judgement/differences/consequence.js';
import { EXPORT_TARGETS, MANIFEST, type ExportFolder } from '../../src/features/export/index.js';
import { embedded, yaml } from '../../src/features/export/output/text.js';
import { design } from '../features/export/design.js';
import { counting, withStore } from '../support/store.js';

const SITE = `users u { rate: 20/s }  load_balancer lb  app_server api { replicas: 2  time: 2ms }  flow f { u -> lb -> api }
  expect cost() < $2k/mo
  scenario busy { duration: 20s  load: u * 2  expect mean(f) < 1s }`;
const LARGER = SITE.replace('replicas: 2', 'replicas: 3');
const README = 'README.md';
const HOLDS = 'As deployed, 2 expectations hold.';

const exported = async (text: string, options: Partial<ExportOptions> = {}, runtime: Runtime = {}) =>
  exportDesign({ architecture: await design(text) }, { target: 'terraform', previous: null, ...options }, runtime);

/** `meanwhile` runs at the start of the judgement. */
type Options = Partial<ExportOptions> & WriteOptions & Runtime & { readonly meanwhile?: () => unknown };

function folder() {
  const files = new Map<string, string>();
  const writes: string[] = [];
  const access: ExportFolder = {
    read: async (path) => files.get(path) ?? null,
    write: async (path, text) => {
      writes.push(path);
      files.set(path, text);
    },
    create: async (path, text) => !files.has(path) && files.set(path, text).has(path),
    remove: async (path) => void files.delete(path),
  };
  const run = async (text: string, options: Options = {}) => {
    const architecture = await design(text);
    writes.length = 0;
    const make = async (previous: string | null) => {
      const { draft, finish } = await startExport({ architecture }, { target: 'terraform', previous, ...options });
      return { draft, finish: () => Promise.resolve(options.meanwhile?.()).then(() => finish(options)) };
    };
    return writeExport(access, { machine: 'test', process: 1, isRunning: () => true }, make, options);
  };
  const edit = (path: string, from: string | RegExp, to: string) => files.set(path, files.get(path)!.replace(from, to));
  return { files, writes, run, edit };
}

const cancel = () => Promise.reject(new Error('cancelled'));

describe('the files come first', () => {
  test('a cancelled judgement leaves them with a warning, and the next export finishes the README', () =>
    withStore(async () => {
      const { files, writes, run } = folder();
      const { events } = await counting(() => expect(run(SITE, { pause: cancel })).rejects.toThrow('cancelled'));
      expect(events).toBe(0);
      expect(files.get(README)).toContain('**Warning.** The design was not judged as deployed');
      await run(SITE);
      expect(new Set(writes)).toEqual(new Set([MANIFEST, README]));
      expect(files.get(README)).toContain(HOLDS);
    }));

  test('the folder ends as that of an export in one step', async () => {
    const [early, late] = [folder(), folder()];
    for (const text of [SITE, LARGER]) {
      const { comparison } = await early.run(text);
      expect(comparison).toEqual((await late.run(text, { strict: true })).comparison);
      expect(early.files).toEqual(late.files);
    }
  });

  test('the verdicts of the last export do not stay beside new files', async () => {
    const { files, run } = folder();
    await run(SITE);
    await expect(run(LARGER, { pause: cancel })).rejects.toThrow('cancelled');
    expect(files.get(README)).not.toContain(HOLDS);
  });

  test('an edited README is merged with the finished one, and its conflict stops all files', async () => {
    const { files, writes, run, edit } = folder();
    await run(SITE);
    edit(README, /$/, 'Ask Ann.\n');
    expect((await run(LARGER)).comparison.merged).toEqual([README]);
    expect(files.get(README)).toMatch(/2 expectations hold[\s\S]*Ask Ann\.\n$/);
    edit(README, HOLDS, 'Fine.');
    await run(`${SITE}  expect mean(f) < 2s`);
    expect(writes).toEqual([]);
  });

  test.each([
    ['## Monthly cost', false],
    ['was not judged', true],
  ])('an edit of "%s" during the judgement stays, also with `force`', async (line, isConflict) => {
    const { files, run, edit } = folder();
    const meanwhile = () => edit(README, line, 'Mine').set('main.tf', '# Mine\n');
    const { readmeWarning } = await run(SITE, { force: true, meanwhile });
    expect([files.get(README), files.get('main.tf')]).toEqual([expect.stringContaining('Mine'), '# Mine\n']);
    expect([readmeWarning !== undefined, files.get(README)!.includes(HOLDS)]).toEqual([isConflict, !isConflict]);
  });

  test('a later export keeps its files', async () => {
    const { files, run } = folder();
    let later: unknown;
    const { readmeWarning } = await run(SITE, { meanwhile: () => run(LARGER).then(() => (later = new Map(files))) });
    expect([files, readmeWarning]).toEqual([later, expect.stringContaining('Export again')]);
  });
});

describe('a strict export writes nothing', () => {
  test.each([{ simulate: false }, { budget: 10 }])('with %o', async (options) => {
    const { files, run } = folder();
    const result = await run(SITE, { strict: true, ...options });
    expect([files.size, blockingOf(result.exported).map(({ about }) => about)]).toEqual([0, ['unknown']]);
  });

  test('when it is cancelled', async () => {
    const { files, run } = folder();
    await expect(run(SITE, { strict: true, pause: cancel })).rejects.toThrow('cancelled');
    expect(files.size).toBe(0);
  });
});

test('a skipped judgement simulates nothing, and reports protections, broken flows and losses', async () => {
  const { run } = folder();
  await run(`${SITE}  sql_database db`, { simulate: false });
  const text = `${SITE.replace('lb ', 'lb { shed: 90% }')}  app_server other  flow g { u -> other }`;
  expect((await run(text, { simulate: false })).exported).toMatchObject({
    consequences: [{ about: 'protection' }, { about: 'flow' }],
    losses: [{ component: 'db' }],
  });
  // Only an export that is not refused would be judged.
  const decisions = { acceptLoss: ['db'], acceptMissing: ['lb'] };
  const { result, events } = await counting(() => run(text, { simulate: false, decisions }));
  expect(events).toBe(0);
  expect(result.exported.consequences?.map(({ about }) => about)).toEqual(expect.arrayContaining(['flow', 'unknown']));
});

describe('a scenario of a design that deploys as it is', () => {
  const BROKEN = SITE.replace('load_balancer lb', '').replace('lb -> ', '').replace('time:', 'routing: round_robin  time:');
  const SAME = `${BROKEN.replace('u -> api', 'u -> maps')}  external_service maps { time: 2ms  cost: $1/mo }`;

  test('is named and not simulated', async () => {
    const { result, events } = await counting(() => exported(SAME));
    expect([events, result.notes.join()]).toEqual([0, expect.stringContaining('No difference reaches the scenario `busy`')]);
  });

  test('counts as not judged beside the expectations that hold', async () => {
    expect((await exported(SAME)).verdict).toBe('As deployed, 1 expectation holds. 1 more is not judged, and may fail.');
  });

  test('cannot hold when its users have no entry', async () => {
    const result = await exported(BROKEN);
    expect(result.notes.join()).not.toContain('No difference reaches');
    expect(result.verdict).toContain('`mean(f) < 1s` cannot hold');
  });

  test('is simulated for its cost, which the export raises', async () => {
    expect((await counting(() => exported(SAME.replace('mean(f) < 1s', 'cost() < $2k/mo')))).events).toBeGreaterThan(0);
  });

  test('needs a verdict in a strict export, which has the same files', async () => {
    expect((await exported(SAME, { strict: true }, { budget: 10 })).consequences!.map(({ about }) => about)).toContain('unknown');
    expect(await exported(SAME, { strict: true })).toEqual(await exported(SAME));
  });
});

test('only several large runs go to the threads of the host', async () => {
  const scenarios: unknown[] = [];
  const simulate: Runtime['simulate'] = async (job) => {
    scenarios.push(job.settings.scenario);
    return simulateJob(job, () => undefined);
  };
  const text = `${SITE}  scenario calm { duration: 20s  expect mean(f) < 1s }`;
  await exported(text, {}, { simulate });
  expect(scenarios).toEqual([]);
  await exported(text.replaceAll('20s', '5h'), {}, { simulate, budget: 10 });
  expect(new Set(scenarios)).toEqual(new Set(['busy', 'calm']));
});

describe('a second export', () => {
  test.each(EXPORT_TARGETS)('to %s writes nothing, and with a store it judges nothing', async (target) => {
    const { writes, run } = folder();
    const warm = await withStore(async () => {
      await run(SITE, { target });
      return counting(() => run(SITE, { target, pause: cancel }));
    });
    expect([writes, warm.solves, warm.events]).toEqual([[], 0, 0]);
    expect(await run(SITE, { target })).toEqual(warm.result);
    expect(writes).toEqual([]);
  });

  test('with other inputs gets no stored answer', async () => {
    const { files, run } = folder();
    await run(SITE.replaceAll('api', 'former'));
    const all = async () => [
      await exported(SITE),
      await exported(LARGER),
      await exported(SITE.replace('< 1s', '< 1us')),
      await exported(SITE, {}, { budget: 10 }),
      await exported(SITE, { simulate: false }),
      await exported(SITE, { target: 'k6' }),
      await exported(SITE, { previous: files.get(MANIFEST)! }),
    ];
    expect(await withStore(all)).toEqual(await all());
  });
});

test('documents with the same JSON keep their own YAML', () => {
  const values = [null, Infinity, 'a\nb', embedded('a\nb'), {}, new Map([['a', 1]])];
  expect(new Set(values.map((value) => yaml({ value }))).size).toBe(values.length);
});
