import { describe, expect, test } from 'vitest';
import { exportInto, MANIFEST, type ExportFolder, type Holder } from '../../../../src/features/export/index.js';

type Files = Readonly<Record<string, string>>;

const OLD: Files = { 'a.tf': 'one\n', 'b.tf': 'two\n', 'c.tf': 'three\n' };
const NEW: Files = { 'a.tf': 'one, changed\n', 'b.tf': 'two\n', 'd/e.tf': 'four\n' };
const NEWER: Files = { 'a.tf': 'one, changed again\n', 'b.tf': 'two, changed\n', 'f.tf': 'five\n' };

const holder = (process: number, running: readonly number[] = [process]): Holder => ({
  machine: 'here',
  process,
  isRunning: (id) => running.includes(id),
});

/** A folder in memory. After a number of writes its process is killed, and all further writes fail. */
function folder(texts: Map<string, string>, writes = Infinity): ExportFolder {
  let left = writes;
  const change = async (work: () => void): Promise<void> => {
    await Promise.resolve();
    if (left <= 0) throw new Error('killed');
    left -= 1;
    work();
  };
  return {
    read: (path) => Promise.resolve(texts.get(path) ?? null),
    write: (path, text) => change(() => texts.set(path, text)),
    create: async (path, text) => {
      let isNew = false;
      await change(() => {
        isNew = !texts.has(path);
        if (isNew) texts.set(path, text);
      });
      return isNew;
    },
    remove: (path) => change(() => texts.delete(path)),
  };
}

async function put(target: ExportFolder, files: Files, by: Holder): Promise<readonly string[]> {
  const exported = { files: Object.entries(files).map(([path, text]) => ({ path, text })), kept: null };
  const { comparison } = await exportInto(target, by, () => exported, {
    source: 'x.arch',
    mayWrite: ({ conflicts }) => conflicts.length === 0,
  });
  return comparison.conflicts.map(({ path }) => path);
}

const plain = (texts: ReadonlyMap<string, string>): Files => Object.fromEntries([...texts].filter(([path]) => !path.startsWith('.')));

describe('an interrupted export', () => {
  // The writes are: the lock, the list of new files, the files, the manifest and the removal of the lock.
  const steps = Array.from({ length: 7 }, (_, index) => index);

  test.each(steps)('is finished by the next one, after %i writes', async (writes) => {
    const texts = new Map<string, string>();
    await put(folder(texts), OLD, holder(1));
    await put(folder(texts, writes), NEW, holder(2)).catch(() => undefined);
    expect(await put(folder(texts), NEW, holder(3))).toEqual([]);
    expect(plain(texts)).toEqual({ ...OLD, ...NEW });
    expect([...texts.keys()]).not.toContain('.spandrel.lock');
    expect(JSON.parse(texts.get(MANIFEST) ?? '')).not.toHaveProperty('next');
  });

  test.each(steps)('is replaced by another one, after %i writes', async (writes) => {
    const texts = new Map<string, string>();
    await put(folder(texts), OLD, holder(1));
    await put(folder(texts, writes), NEW, holder(2)).catch(() => undefined);
    await put(folder(texts, 3), NEWER, holder(3)).catch(() => undefined);
    expect(await put(folder(texts), OLD, holder(4))).toEqual([]);
    expect(plain(texts)).toMatchObject(OLD);
  });

  test('keeps files that a user has changed since', async () => {
    const texts = new Map<string, string>();
    await put(folder(texts), OLD, holder(1));
    await put(folder(texts, 3), NEW, holder(2)).catch(() => undefined);
    texts.set('b.tf', 'mine\n');
    expect(await put(folder(texts), NEWER, holder(3))).toEqual(['b.tf']);
    expect(texts.get('b.tf')).toBe('mine\n');
  });

  test.each(steps)('keeps an edit, and does not take its own merge for one, after %i writes', async (writes) => {
    const texts = new Map<string, string>();
    await put(folder(texts), { 'a.tf': 'one\ntwo\n', 'b.tf': 'old\n' }, holder(1));
    texts.set('a.tf', 'one\ntwo\nmine\n');
    await put(folder(texts, writes), { 'a.tf': 'new\ntwo\n', 'b.tf': 'new\n' }, holder(2)).catch(() => undefined);
    expect(await put(folder(texts), { 'a.tf': 'newer\ntwo\n', 'b.tf': 'newer\n' }, holder(3))).toEqual([]);
    expect(plain(texts)).toEqual({ 'a.tf': 'newer\ntwo\nmine\n', 'b.tf': 'newer\n' });
  });

  test('of version 0.1.0, with incomplete files and no manifest, is finished', async () => {
    const texts = new Map([
      ['a.tf', ''],
      ['c.tf', 'thr'],
    ]);
    expect(await put(folder(texts), OLD, holder(1))).toEqual([]);
    expect(plain(texts)).toEqual(OLD);
  });
});

describe('two exports into one folder', () => {
  test('run one after the other, without conflicts', async () => {
    const texts = new Map<string, string>();
    const running = [1, 2, 3];
    const all = await Promise.all([OLD, NEW, NEWER].map((files, index) => put(folder(texts), files, holder(index + 1, running))));
    expect(all).toEqual([[], [], []]);
    const whole = [OLD, NEW, NEWER].filter((files) => Object.entries(files).every(([path, text]) => texts.get(path) === text));
    expect(whole).toHaveLength(1);
    expect(await put(folder(texts), OLD, holder(4))).toEqual([]);
  });

  test('share names: the second uses the manifest of the first', async () => {
    const texts = new Map<string, string>();
    const seen: (string | null)[] = [];
    const make = async (previous: string | null) => {
      seen.push(previous);
      // Another export finishes in the meantime.
      if (seen.length === 1) await put(folder(texts), OLD, holder(2));
      return { files: [{ path: 'a.tf', text: 'mine\n' }], kept: null };
    };
    await exportInto(folder(texts), holder(1), make, { source: 'x.arch', mayWrite: () => true });
    expect(seen).toEqual([null, expect.stringContaining('c.tf')]);
    expect(texts.get('a.tf')).toBe('mine\n');
  });
});

test('a manifest of a newer version is rejected', async () => {
  const texts = new Map([[MANIFEST, '{ "version": 3, "files": [] }']]);
  await expect(put(folder(texts), OLD, holder(1))).rejects.toThrow(
    '.spandrel.json was written by a newer version of Spandrel (format 3; this version reads up to 2)',
  );
  expect(plain(texts)).toEqual({});
});
