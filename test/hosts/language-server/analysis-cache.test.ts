import { expect, test, vi } from 'vitest';
import type { Architecture, Finding } from '../../../src/model/index.js';
import { createAnalysisCache, type AnalysisReply, type AnalysisJob } from '../../../src/hosts/language-server/designs/analysis-cache.js';
import { MAX_SMALL_COMPONENTS } from '../../../src/hosts/language-server/designs/design-size.js';
import { analyse, Analyser } from '../../../src/hosts/language-server/designs/analysis.js';
import { THREAD_IDLE_TIME, type Thread } from '../../../src/platform/workers/thread.js';
import { read } from '../../language/reading.js';

/** A thread that answers when the test tells it to. */
function puppet() {
  const jobs: AnalysisJob[] = [];
  let answered: (answer: AnalysisReply) => void = () => undefined;
  let killed = 0;
  let lost: (why: string) => void = () => undefined;
  const thread: Thread<AnalysisJob, AnalysisReply> = {
    post: (job) => jobs.push(job),
    onReply: (listener) => (answered = listener),
    onLost: (listener) => (lost = listener),
    kill: () => {
      killed++;
    },
  };
  return {
    thread,
    jobs,
    answer: () => {
      answered({ results: null, findings: [], cancelled: false, log: ['said'] });
    },
    early: (early: readonly Finding[]) => {
      answered({ early });
    },
    cancel: () => {
      answered({ results: null, findings: [], cancelled: true, log: [] });
    },
    lose: () => {
      lost('it fell');
    },
    killed: () => killed,
    posted: (count: number) => expect.poll(() => jobs.length).toBeGreaterThanOrEqual(count),
  };
}

async function design(size: number, file = 'file:///large.arch'): Promise<Architecture> {
  const { architecture } = await read(Array.from({ length: size }, (_, index) => `app_server a${index} { replicas: 2 }`).join('\n'));
  if (!architecture) throw new Error('The design is not sound');
  return { ...architecture, file };
}

test('a design is solved in the thread, only in its latest version, and once', async () => {
  const [first, second, other] = [await design(2), await design(3), await design(1, 'file:///other.arch')];
  const { thread, jobs, answer, cancel } = puppet();
  const log: string[] = [];
  const book = createAnalysisCache(
    () => thread,
    (line) => log.push(line),
  );
  expect(book.get(first)).toBeNull();
  const outdated = book.replace(first);
  const others = book.replace(other);
  const skipped = book.replace({ ...second });
  const wanted = [book.replace(second), book.compute(second)];
  expect([await outdated, await skipped]).toEqual([null, null]);
  cancel();
  answer();
  answer();
  // An edited design comes before a smaller one that has just been opened.
  expect(jobs.map(({ architecture }) => architecture)).toEqual([first, second, other]);
  for (const each of [...wanted, others]) expect(await each).toEqual({ results: null, findings: [] });
  expect(await book.compute(second)).toBe(book.get(second));
  expect([jobs.length, log]).toEqual([3, ['said', 'said']]);
  book.dispose();
});

test('a request about an earlier text does not cancel the analysis of the current one', async () => {
  const [earlier, current] = [await design(1), await design(2)];
  const { thread, jobs, answer } = puppet();
  const book = createAnalysisCache(
    () => thread,
    () => undefined,
  );
  const asked = [book.replace(current), book.compute(earlier)];
  expect(jobs[0]?.cancelled[0]).toBe(0);
  answer();
  answer();
  expect(await Promise.all(asked)).not.toContain(null);
  book.dispose();
});

test('an edit of a small design interrupts a large one, which is analysed afterwards', async () => {
  const [small, edited, large] = [
    await design(1, 'file:///a.arch'),
    await design(2, 'file:///a.arch'),
    await design(MAX_SMALL_COMPONENTS + 1),
  ];
  const { thread, jobs, answer, cancel } = puppet();
  const book = createAnalysisCache(
    () => thread,
    () => undefined,
  );
  void book.replace(small);
  answer();
  const asked = [book.replace(large), book.replace(edited)];
  expect(jobs[1]?.cancelled[0]).toBe(1);
  cancel();
  answer();
  answer();
  expect(jobs.map(({ architecture }) => architecture)).toEqual([small, large, edited, large]);
  expect(await Promise.all(asked)).not.toContain(null);
  book.dispose();
});

test('a crashed thread gives a response, and the next design gets a new thread', async () => {
  const [first, second] = [await design(MAX_SMALL_COMPONENTS + 1), await design(MAX_SMALL_COMPONENTS + 2)];
  const puppets = [puppet(), puppet()];
  const log: string[] = [];
  let spawned = 0;
  const book = createAnalysisCache(
    () => puppets[spawned++]?.thread ?? puppet().thread,
    (line) => log.push(line),
  );
  const lost = book.compute(first);
  await puppets[0]?.posted(1);
  puppets[0]?.lose();
  expect(await lost).toEqual({ results: null, findings: [] });
  expect(log).toEqual(['Solving stopped: it fell']);
  const next = book.compute(second);
  await puppets[1]?.posted(1);
  book.dispose();
  expect(await next).toBeNull();
  expect(await book.compute(await design(MAX_SMALL_COMPONENTS + 3))).toBeNull();
});

test('an idle thread ends after a while, and the next request starts a new one', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  try {
    const [first, second] = [await design(MAX_SMALL_COMPONENTS + 1), await design(MAX_SMALL_COMPONENTS + 2)];
    const puppets = [puppet(), puppet()];
    let spawned = 0;
    const book = createAnalysisCache(
      () => puppets[spawned++]?.thread ?? puppet().thread,
      () => undefined,
    );
    const asked = book.compute(first);
    vi.advanceTimersByTime(1000);
    puppets[0]?.answer();
    await asked;
    expect(puppets[0]?.killed()).toBe(0);
    vi.advanceTimersByTime(THREAD_IDLE_TIME);
    expect(puppets[0]?.killed()).toBe(1);

    const again = book.compute(second);
    vi.advanceTimersByTime(1000);
    puppets[1]?.answer();
    expect(await again).not.toBeNull();
    book.dispose();
  } finally {
    vi.useRealTimers();
  }
});

test('findings that need no metrics are reported first', async () => {
  const large = await design(MAX_SMALL_COMPONENTS + 1);
  const { thread, early, answer, posted } = puppet();
  const book = createAnalysisCache(() => thread, console.error);
  const told: Architecture[] = [];
  book.onEarlyFindings((architecture) => told.push(architecture));
  const wanted = book.compute(large);
  await posted(1);
  const found: Finding[] = [];
  early(found);
  expect(told).toEqual([large]);
  expect(book.earlyFindings(large)).toBe(found);
  expect(book.get(large)).toBeNull();
  answer();
  expect(await wanted).toEqual({ results: null, findings: [] });
  book.dispose();
});

test('an edit cancels the running analysis, and its result is ignored', async () => {
  const [first, second] = [await design(MAX_SMALL_COMPONENTS + 1), await design(MAX_SMALL_COMPONENTS + 2)];
  const { thread, jobs, cancel, answer, posted } = puppet();
  const book = createAnalysisCache(() => thread, console.error);
  const outdated = book.compute(first);
  await posted(1);
  expect(jobs[0]?.cancelled[0]).toBe(0);
  const wanted = book.replace(second);
  expect(jobs[0]?.cancelled[0]).toBe(1);
  cancel();
  expect(await outdated).toBeNull();
  expect(book.get(first)).toBeNull();
  await posted(2);
  expect(jobs[1]?.cancelled[0]).toBe(0);
  answer();
  expect(await wanted).toEqual({ results: null, findings: [] });
  book.dispose();
});

test('a cancelled analysis gives no result, at whatever time it is cancelled', async () => {
  const small = await design(2);
  let asked = 0;
  expect(new Analyser(console.error).analyse(small, { isCancelled: () => true })).toBeNull();
  expect(new Analyser(console.error).analyse(small, { isCancelled: () => ++asked > 5 })).toBeNull();
  expect(analyse(small, console.error).results).not.toBeNull();
});
