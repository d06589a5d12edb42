import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { CancellationTokenSource } from 'vscode-languageserver/node';
import { setStore, type Store } from '../../../src/base/store.js';
import { work } from '../../../src/base/work.js';
import { memoryStore } from '../../../src/platform/store/memory-store.js';
import { PROGRESS, type ProgressParams } from '../../../src/protocol/designs.js';
import { OPTIONS, PRINT_OPTIONS, type OptionsState, type PrintOptionsResult, type ShownOptions } from '../../../src/protocol/options.js';
import { serverInProcess, useFakeTimers } from './in-process.js';
import { optionsThread } from './options-thread.js';

const [A, B, PART] = ['file:///options/a.arch', 'file:///options/b.arch', 'file:///options/part.arch'];
const server = (milliseconds: number): string => `app_server api { workers: 1  time: exponential(${milliseconds}ms) }\n`;
const REST = 'users u { rate: 5/s }\nflow f { u -> api }\nexpect utilisation(api) < 50%\n';

const { thread, createPool } = optionsThread();
let editor: Awaited<ReturnType<typeof serverInProcess>>;
let states: OptionsState[] = [];
let request: CancellationTokenSource;
let run = 0;
let store: Store | null;

useFakeTimers();
beforeAll(async () => {
  store = setStore(null);
  editor = await serverInProcess({}, undefined, createPool);
  editor.connection.onNotification(PROGRESS, (progress: ProgressParams) => {
    if (progress.options && progress.run === String(run)) states.push(progress.options);
  });
});
afterEach(() => request.cancel());
afterAll(async () => {
  await editor.connection.sendRequest('shutdown');
  setStore(store);
});

/** Longer than the pause after an edit, and shorter than the patience with a cancelled job. In milliseconds. */
const AFTER_TYPING = 1000;

const poll = <T>(read: () => T) => vi.waitUntil(read, { timeout: 120_000, interval: 10 });

function until<T>(read: () => T) {
  vi.advanceTimersByTime(AFTER_TYPING);
  return poll(read);
}

const utilisations = (state = states.at(-1)) => state?.shown?.words.rows[0]?.cells.map(({ figure }) => figure?.value?.toFixed(2));

/** The layout engine uses timers, which advance while a test polls. */
async function print(params: object): Promise<PrintOptionsResult> {
  const result = editor.connection.sendRequest<PrintOptionsResult>(PRINT_OPTIONS, { run: String(run), ...params });
  const onEnd = vi.fn();
  result.then(onEnd, onEnd);
  await poll(() => onEnd.mock.calls.length);
  return result;
}

function complete(): Promise<ShownOptions> {
  return until(() => {
    const { shown, error } = states.at(-1) ?? {};
    if (error) throw new Error(error);
    return shown?.isComplete === true && shown;
  });
}

async function compare(params: object = {}, first = server(20) + REST): Promise<ShownOptions> {
  await editor.write(PART, server(40));
  await editor.write(A, first);
  await editor.write(B, `import "part.arch"\n${REST}`);
  states = [];
  request = new CancellationTokenSource();
  void editor.connection.sendRequest(OPTIONS, { files: [A, B], size: false, seed: 1, run: String(++run), ...params }, request.token);
  return complete();
}

test('the solved rows come before any diagram or simulation, and each cell has its source', async () => {
  const { words, diagrams, sources } = await compare();
  expect(utilisations(states[0])).toEqual(['0.10', '0.20']);
  expect(states[0]?.shown).toMatchObject({ isComplete: false, diagrams: [null, null] });
  expect(diagrams).toMatchObject([{ alt: expect.stringContaining('api') }, { address: expect.stringMatching(/^data:image\/svg/) }]);
  expect(sources[1]?.cells[0]).toEqual({ file: B, line: 4 });
  expect(sources[1]?.cells[words.rows.findIndex(({ criterion }) => criterion === 'Highest load')]).toEqual({ file: PART, line: 1 });
});

test('an unsaved edit of an import withdraws its column at once, and computes no other', async () => {
  const workOf = async (milliseconds: number, prepare = (): unknown => null) => {
    await editor.write(PART, server(milliseconds));
    prepare();
    const before = { ...work };
    await complete();
    return { solves: work.solves - before.solves, charged: work.charged - before.charged };
  };
  const { diagrams } = await compare();
  states = [];
  const one = await workOf(60);
  expect(utilisations(states[0])).toEqual(['0.10', undefined]);
  expect(states[0]?.shown?.diagrams).toEqual([diagrams[0], null]);
  expect(states[0]?.shown?.words.rows.flatMap(({ cells }) => cells).filter(({ isBest }) => isBest)).toEqual([]);
  expect(new Set(states.slice(1).map((state) => utilisations(state)?.join()))).toEqual(new Set(['0.10,0.30']));
  // The edited column is known too, so any work would be that of the other one.
  expect(await workOf(40)).toEqual({ solves: 0, charged: 0 });
  const both = await workOf(60, () => setStore(memoryStore()));
  expect(one.solves).toBeGreaterThan(0);
  expect(one.solves).toBeLessThan(0.7 * both.solves);
});

test('an edit also withdraws the verdict of an option that borrows its expectation', async () => {
  await compare({}, server(20) + REST.replace(/expect.*/, ''));
  expect(utilisations()).toEqual(['0.10', '0.20']);
  states = [];
  await editor.write(B, server(40) + REST.replace('50%', '5%'));
  expect(utilisations(states[0])).toEqual([undefined, undefined]);
});

test('an edit cancels the running job without ending its thread, and none of its cells appears', async () => {
  await compare();
  let resume: (() => void) | undefined;
  thread.onStep = () => (!resume && utilisations()?.[1] === '0.35' ? new Promise((resolve) => (resume = resolve)) : undefined);
  await editor.write(PART, server(70));
  await until(() => resume);
  // States from before the edit can still be on their way.
  await editor.settle(PART);
  states = [];
  await editor.write(PART, server(40));
  expect(await print({ format: 'html' })).toMatchObject({ ok: false });
  const { solves } = work;
  resume?.();
  await complete();
  expect(states.flatMap((state) => utilisations(state))).not.toContain('0.35');
  expect([work.solves - solves, thread.killed]).toEqual([0, 0]);
});

test('an unchanged text and another file start no work, and a second keystroke sends nothing', async () => {
  await compare();
  const { jobs } = thread;
  states = [];
  await editor.write(A, server(20) + REST);
  await editor.write('file:///options/other.arch', server(1));
  expect(states).toEqual([]);
  for (const time of [1, 12, 123]) await editor.write(A, server(time) + REST);
  expect([states.length, thread.jobs]).toEqual([1, jobs]);
});

test('the document is Markdown alone, Markdown with pictures, or HTML', async () => {
  await compare();
  expect(await print({ format: 'markdown' })).toMatchObject({ text: expect.stringContaining('```mermaid'), pictures: [] });
  expect(await print({ format: 'markdown', stem: 'adr' })).toMatchObject({
    text: expect.stringContaining('](adr.b.svg)'),
    pictures: ['adr.a.svg', 'adr.b.svg'].map((name) => [name, expect.stringMatching(/<svg.*<!-- spandrel compare /s)]),
  });
  expect(await print({ format: 'html' })).toMatchObject({ text: expect.stringContaining('utilisation(api) &lt; 50%') });
});

test('the heading of an environment leads to its statement', async () => {
  const { words, sources } = await compare({ files: [A] }, `${server(20)}${REST}environment wide { api { workers: 2 } }\n`);
  expect([words.names, utilisations()]).toEqual([
    ['a', 'wide'],
    ['0.10', '0.05'],
  ]);
  expect(sources.map(({ heading }) => heading.line)).toEqual([1, 5]);
});

test('a file with errors and a deleted file are named, and the other option stays', async () => {
  await compare();
  await editor.write(A, `${server(20)}${REST}u -> nowhere\n`);
  const { words, sources } = await complete();
  expect(words.preface).toEqual([expect.stringMatching(/a\.arch:5.*nowhere/)]);
  expect([sources[0]?.heading.line, utilisations()]).toEqual([5, [undefined, '0.20']]);
  states = [];
  await editor.connection.sendNotification('workspace/didChangeWatchedFiles', { changes: [{ uri: A, type: 3 }] });
  await editor.settle(B);
  expect((await complete()).words.preface).toEqual([expect.stringMatching(/a\.arch.*The file does not exist/)]);
  expect(utilisations()).toEqual([undefined, '0.20']);
});
