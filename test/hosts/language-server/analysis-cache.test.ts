import { expect, test, vi } from 'vitest';
import type { Architecture, Finding } from '../../../src/model/index.js';
import {
  createAnalysisCache,
  MAX_SYNC_COMPONENTS,
  type AnalysisReply,
  type AnalysisJob,
} from '../../../src/hosts/language-server/designs/analysis-cache.js';
import { analyse } from '../../../src/hosts/language-server/designs/analysis.js';
import type { Thread } from '../../../src/platform/workers/thread.js';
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
    posted: async (count: number) => {
      while (jobs.length < count) await new Promise((resolve) => setTimeout(resolve, 10));
    },
  };
}

async function design(size: number, file = 'file:///large.arch'): Promise<Architecture> {
  const { architecture } = await read(Array.from({ length: size }, (_, index) => `app_server a${index} { replicas: 2 }`).join('\n'));
  if (!architecture) throw new Error('The design is not sound');
  return { ...architecture, file };
}

test('a small design is solved at once, and a second request is answered from the cache', async () => {
  const small = await design(MAX_SYNC_COMPONENTS);
  const book = createAnalysisCache(() => {
    throw new Error('no thread is needed');
  }, console.error);
  const answers = book.get(small);
  expect(answers?.results?.components.a0?.kind).toBe('app_server');
  expect(book.get(small)).toBe(answers);
  expect(await book.compute(small)).toBe(answers);
});

test('a large design is solved in a thread, and only in its latest version', async () => {
  const [first, second, other] = [
    await design(MAX_SYNC_COMPONENTS + 2),
    await design(MAX_SYNC_COMPONENTS + 3),
    await design(MAX_SYNC_COMPONENTS + 1, 'file:///other.arch'),
  ];
  const { thread, jobs, answer, cancel } = puppet();
  const log: string[] = [];
  const book = createAnalysisCache(
    () => thread,
    (line) => log.push(line),
  );
  expect(book.get(first)).toBeNull();
  const outdated = book.compute(first);
  // A design that has just been opened is solved at once.
  expect(jobs[0]).toMatchObject({ delta: { components: first.components }, pause: 0 });
  const skipped = book.compute({ ...second });
  const wanted = [book.compute(second), book.compute(second)];
  const others = book.compute(other);
  expect(await skipped).toBeNull();
  cancel();
  expect(await outdated).toBeNull();
  // The smallest design comes first.
  expect(jobs[1]).toMatchObject({ delta: { components: other.components }, pause: 0 });
  answer();
  expect(await others).toEqual({ results: null, findings: [] });
  // An edited design is reported without metrics at once. Its metrics are computed when the user stops typing.
  expect(jobs[2]?.delta.components).toEqual(second.components);
  expect(jobs[2]?.pause).toBeGreaterThan(0);
  answer();
  const [one, two] = await Promise.all(wanted);
  expect(one).toBe(two);
  expect(book.get(second)).toBe(one);
  expect(log).toEqual(['said', 'said']);
  book.dispose();
});

test('a crashed thread gives a response, and the next design gets a new thread', async () => {
  const [first, second] = [await design(MAX_SYNC_COMPONENTS + 1), await design(MAX_SYNC_COMPONENTS + 2)];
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
  expect(await book.compute(await design(MAX_SYNC_COMPONENTS + 3))).toBeNull();
});

test('an idle thread ends after a while, and the next request starts a new one', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  try {
    const [first, second] = [await design(MAX_SYNC_COMPONENTS + 1), await design(MAX_SYNC_COMPONENTS + 2)];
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
    vi.advanceTimersByTime(60_000);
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
  const large = await design(MAX_SYNC_COMPONENTS + 1);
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
  const [first, second] = [await design(MAX_SYNC_COMPONENTS + 1), await design(MAX_SYNC_COMPONENTS + 2)];
  const { thread, jobs, cancel, answer, posted } = puppet();
  const book = createAnalysisCache(() => thread, console.error);
  const outdated = book.compute(first);
  await posted(1);
  expect(jobs[0]?.cancelled[0]).toBe(0);
  const wanted = book.compute(second);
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
  expect(analyse(small, console.error, () => true)).toBeNull();
  expect(analyse(small, console.error, () => ++asked > 5)).toBeNull();
  expect(analyse(small, console.error).results).not.toBeNull();
});
