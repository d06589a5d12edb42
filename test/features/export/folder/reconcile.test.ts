import { describe, expect, test } from 'vitest';
import { MANIFEST, pathsToRead, reconcile, type ExportFile } from '../../../../src/features/export/index.js';

const file = (path: string, text = `text of ${path}\n`): ExportFile => ({ path, text });
const nothing = new Map<string, string>();

/** A folder after an export, with its manifest. */
function exported(...files: ExportFile[]): { current: Map<string, string>; manifest: string } {
  return { current: new Map(files.map(({ path, text }) => [path, text])), manifest: reconcile(files, null, nothing).manifest.text };
}

describe('An export into a folder', () => {
  test('writes every file into an empty folder', () => {
    const done = reconcile([file('a.tf'), file('b.tf')], null, nothing);
    expect(done.write.map(({ path }) => path)).toEqual(['a.tf', 'b.tf']);
    expect(done.conflicts).toEqual([]);
    expect(done.manifest.path).toBe(MANIFEST);
  });

  test('does not write unchanged files', () => {
    const { current, manifest } = exported(file('a.tf'));
    expect(reconcile([file('a.tf')], manifest, current)).toMatchObject({ write: [], unchanged: ['a.tf'], conflicts: [], stale: [] });
  });

  test('replaces its own files if they were not edited', () => {
    const { current, manifest } = exported(file('a.tf', 'old\n'));
    expect(reconcile([file('a.tf', 'new\n')], manifest, current).write).toEqual([file('a.tf', 'new\n')]);
  });

  test('never replaces an edited file', () => {
    const { current, manifest } = exported(file('a.tf', 'old\n'));
    current.set('a.tf', 'mine\n');
    expect(reconcile([file('a.tf', 'new\n')], manifest, current)).toMatchObject({ write: [], conflicts: [{ path: 'a.tf' }] });
  });

  test('never replaces a file of the user', () => {
    expect(reconcile([file('a.tf')], null, new Map([['a.tf', 'mine\n']]))).toMatchObject({ write: [], conflicts: [{ path: 'a.tf' }] });
  });

  test('replaces a file of the user when forced', () => {
    const done = reconcile([file('a.tf')], null, new Map([['a.tf', 'mine\n']]), { force: true });
    expect(done).toMatchObject({ write: [file('a.tf')], conflicts: [] });
  });

  test('still has a conflict for an edited file in the next export', () => {
    const first = exported(file('a.tf', 'old\n'));
    first.current.set('a.tf', 'mine\n');
    const second = reconcile([file('a.tf', 'new\n')], first.manifest, first.current);
    const third = reconcile([file('a.tf', 'newer\n')], second.manifest.text, first.current);
    expect(third.conflicts).toMatchObject([{ path: 'a.tf' }]);
  });

  test('has no conflict if an edited file equals the new one', () => {
    const { current, manifest } = exported(file('a.tf', 'old\n'));
    current.set('a.tf', 'new\n');
    expect(reconcile([file('a.tf', 'new\n')], manifest, current)).toMatchObject({ unchanged: ['a.tf'], conflicts: [] });
  });

  test('ignores changed line ends', () => {
    const { current, manifest } = exported(file('a.tf', 'one\ntwo\n'));
    current.set('a.tf', 'one\r\ntwo\r\n');
    expect(reconcile([file('a.tf', 'three\n')], manifest, current).conflicts).toEqual([]);
    expect(reconcile([file('a.tf', 'one\ntwo\n')], manifest, current).unchanged).toEqual(['a.tf']);
  });

  test('lists outdated files, and if they were edited', () => {
    const { current, manifest } = exported(file('a.tf'), file('b.tf'), file('c.tf'));
    current.set('b.tf', 'mine\n');
    current.delete('c.tf');
    const done = reconcile([file('d.tf')], manifest, current);
    expect(done.stale).toEqual([
      { path: 'a.tf', edited: false },
      { path: 'b.tf', edited: true },
    ]);
    expect(reconcile([file('d.tf')], done.manifest.text, current).stale).toHaveLength(2);
  });

  test('needs the texts of its own files and of outdated ones', () => {
    const { manifest } = exported(file('a.tf'), file('b.tf'));
    expect(pathsToRead([file('b.tf'), file('c.tf')], manifest)).toEqual(['b.tf', 'c.tf', 'a.tf']);
  });

  test('has the same manifest for any order of files', () => {
    const one = reconcile([file('a.tf'), file('b.tf')], null, nothing).manifest.text;
    expect(reconcile([file('b.tf'), file('a.tf')], null, nothing).manifest.text).toBe(one);
  });
});

describe('An edited file', () => {
  const [BASE, EDITED] = ['a\nb\nc\n', 'mine\nb\nc\n'];
  const { manifest } = exported(file('a.tf', BASE));
  const withoutText = JSON.stringify(JSON.parse(manifest), (name, value: unknown) => (name === 'lines' ? undefined : value));
  const folder = (text: string): Map<string, string> => new Map([['a.tf', text]]);

  test('keeps its edit through several exports', () => {
    const second = reconcile([file('a.tf', 'a\nb\nnew\n')], manifest, folder(EDITED));
    expect(second).toMatchObject({ write: [file('a.tf', 'mine\nb\nnew\n')], merged: ['a.tf'], conflicts: [] });
    const third = reconcile([file('a.tf', BASE)], second.manifest.text, folder(second.write[0]!.text));
    expect(third.write).toEqual([file('a.tf', EDITED)]);
  });

  test.each([manifest, withoutText])('is up to date while its export is the same (%#)', (previous) => {
    const done = reconcile([file('a.tf', BASE)], previous, folder(EDITED));
    expect(done).toMatchObject({ write: [], unchanged: ['a.tf'], conflicts: [], manifest: { text: manifest } });
  });

  test('with conflict markers is in conflict until the user resolves them', () => {
    const files = [file('a.tf', 'new\nb\nc\n')];
    const marked = reconcile(files, manifest, folder(EDITED), { markers: true });
    expect(marked).toMatchObject({ marked: [{ cause: 'overlap' }], merged: [], conflicts: [] });
    const next = (text: string) => reconcile(files, marked.manifest.text, folder(text), { markers: true });
    expect(next(marked.write[0]!.text)).toMatchObject({ write: [], conflicts: [{ cause: 'markers' }] });
    expect(next('mine\n||||||| last export\na\n=======\nnew\nb\nc\n')).toMatchObject({ write: [], conflicts: [{ cause: 'markers' }] });
    expect(next(EDITED)).toMatchObject({ write: [], conflicts: [] });
  });

  describe('after a merge with a conflict and another change', () => {
    const files = [file('a.tf', 'new\nb\nother\n')];
    const marked = reconcile(files, manifest, folder(EDITED), { markers: true });
    const next = (text: string) => reconcile(files, marked.manifest.text, folder(text));

    test.each([EDITED, EDITED.replaceAll('\n', '\r\n')])('has the conflict again if the merge is undone (%#)', (text) => {
      expect(next(text)).toMatchObject({ write: [], unchanged: [], conflicts: [{ cause: 'overlap', overlaps: [{ line: 1 }] }] });
    });

    test('is outdated if the last export is restored', () => {
      expect(next(BASE)).toMatchObject({ write: files, unchanged: [], conflicts: [] });
    });

    test.each(['mine', 'new', 'third'])('is up to date with the choice %s, and the manifest forgets the conflict', (choice) => {
      const { text } = reconcile(files, null, nothing).manifest;
      expect(next(`${choice}\nb\nother\n`)).toMatchObject({ write: [], unchanged: ['a.tf'], conflicts: [], manifest: { text } });
    });
  });

  test.each([
    ['lacks its text', withoutText],
    ['has a changed text', manifest.replace('"a"', '"mine"')],
  ])('is merged only with a base that has the digest, if the manifest %s', (_, previous) => {
    expect(reconcile([file('a.tf', 'a\nb\nnew\n')], previous, folder(EDITED)).write).toEqual([file('a.tf', 'mine\nb\nnew\n')]);
    const { conflicts } = reconcile([file('a.tf', 'other\nb\nnew\n')], previous, folder(EDITED));
    expect(conflicts).toMatchObject([{ cause: 'no base', overlaps: [{ line: 1 }, { line: 3 }] }]);
  });

  test('of another origin gets no conflict markers', () => {
    expect(reconcile([file('a.tf')], null, folder(EDITED), { markers: true })).toMatchObject({
      write: [],
      conflicts: [{ cause: 'foreign' }],
    });
  });
});

describe('A manifest is untrusted', () => {
  const entry = (path: unknown, sha256: unknown = '0'.repeat(64)): unknown => ({ path, sha256 });
  test.each([
    'null',
    '[]',
    '{',
    '"x"',
    '{"files":{}}',
    '{"files":[null,1,"x",{},{"path":1,"sha256":2}]}',
    '{"files":[{"path":"__proto__"}]}',
    '\u0000',
    '{"__proto__":{"files":[]}}',
  ])('%j is refused', (text) => {
    expect(() => reconcile([file('a.tf')], text, nothing)).toThrow('Restore it from version control');
  });

  test('paths outside the folder are dropped', () => {
    const text = JSON.stringify({
      version: 2,
      files: ['../../etc/passwd', '/etc/passwd', 'C:\\x', 'a/../../x', '.', '..', MANIFEST].map((path) => entry(path)),
    });
    expect(pathsToRead([], text)).toEqual([]);
    expect(reconcile([], text, new Map([['../../etc/passwd', 'x']])).stale).toEqual([]);
  });

  test('an export with a path outside the folder throws', () => {
    expect(() => reconcile([file('../x')], null, nothing)).toThrow('may not write');
  });

  test('names such as __proto__ are ordinary names', () => {
    const { current, manifest } = exported(file('__proto__'), file('constructor'));
    expect(reconcile([], manifest, current).stale.map(({ path }) => path)).toEqual(['__proto__', 'constructor']);
    expect(({} as Record<string, unknown>).polluted).toBeUndefined();
  });
});
