import { setImmediate as nextTurn } from 'node:timers/promises';
import { DocumentState, URI, type FileSystemProvider, type LangiumDocument } from 'langium';
import { describe, expect, test } from 'vitest';
import { createArchServices, initialize, type ArchDocument } from '../../../language/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { architecture, flow, messages, problems, read, tree } from '../reading.js';

describe('an import', () => {
  const KINDS = 'kind queue extends placed { property depth: integer = 10 }\ntype colour = red | green\n';
  test('adds kinds and types', async () => {
    const a = await architecture('import "./kinds.arch"\nqueue q { depth: 20 }\nkind k extends queue { property c: colour = red }', {
      'kinds.arch': KINDS,
    });
    expect(a.components).toMatchObject([{ id: 'q', lineage: ['queue', 'placed', 'component'], properties: { depth: 20 } }]);
  });
  test('adds components, connections and flows before those of the file', async () => {
    const a = await architecture('import "./base.arch"\ndataset own\nflow g { u -> d }', {
      'base.arch': 'users u\ncache c\nsql_database d\nc -> d\nflow f { u -> c }',
    });
    expect(a.components.map(({ id, source }) => [id, source.file])).toEqual([
      ['u', 'file:///project/base.arch'],
      ['c', 'file:///project/base.arch'],
      ['d', 'file:///project/base.arch'],
      ['own', 'file:///project/main.arch'],
    ]);
    expect(a.connections).toHaveLength(1);
    expect(a.flows.map(({ name }) => name)).toEqual(['f', 'g']);
    expect(tree(flow(a, 'g').steps)).toBe('d');
  });
  test('does not add scenarios, expectations and views', async () => {
    const base = 'users u\ncache c\nflow f { u -> c }\nscenario s { }\nexpect p99(f) < 1s\nview v { }\n// arch-ignore x: y';
    const a = await architecture('import "./base.arch"\nexpect mean(f) < 1s', { 'base.arch': base });
    expect([a.scenarios, a.views, a.expectations.map(({ metric }) => metric), a.suppressions.length]).toEqual([[], [], ['mean'], 1]);
  });
  test('adds the imports of the imported file', async () => {
    const files = { 'b.arch': 'import "./sub/c.arch"', 'sub/c.arch': 'import "../d.arch"\ncache c', 'd.arch': 'dataset d' };
    expect((await architecture('import "./b.arch"\ncache own { content: d }', files)).components.map(({ id }) => id)).toEqual([
      'c',
      'd',
      'own',
    ]);
  });
  test('adds a file once, although two files import it', async () => {
    const files = { 'b.arch': 'import "./d.arch"', 'c.arch': 'import "./d.arch"', 'd.arch': 'dataset d' };
    expect((await architecture('import "./b.arch"\nimport "./c.arch"', files)).components.map(({ id }) => id)).toEqual(['d']);
  });
  test('of a missing file is reported', async () => {
    expect(await problems('import "./nothing.arch"')).toEqual(['missing-import at "./nothing.arch"']);
    expect(await problems('import "./main.txt"')).toEqual(['missing-import at "./main.txt"']);
    expect(await messages('import "./main.txt"')).toEqual([expect.not.stringContaining('did you mean')]);
  });
  test('must have a relative path', async () => {
    for (const path of ['http://example.org/x.arch', 'C:x.arch', '..\\\\x.arch']) {
      expect((await problems(`import "${path}"`))[0]).toMatch(/^import-path/);
    }
  });
  test.each([
    ['import "PATH"', 'lib\\db.arch'],
    ['import "PATH"', '.\\teams\\new'],
    ['app_server a { time: empirical("PATH") }', 'data\\times.csv'],
    ['app_server a { time: empirical("PATH") }', 'data\\new.csv'],
    ['app_server a { icon: "PATH" }', 'icons\\a.svg'],
  ])('%s with %s gets a hint at the slash', async (text, path) => {
    expect((await messages(text.replace('PATH', path)))[0]).toContain(`\`${path}\` has a backslash; separate directories with \`/\``);
  });
  test('causes a warning when it is a duplicate', async () => {
    const { findings } = await read('import "./b.arch"\nimport "./b.arch"', { 'b.arch': '' });
    expect(findings.map(({ code, severity }) => `${severity} ${code}`)).toEqual(['warning duplicate-import']);
  });
  test('accepts file extensions in any case, for files and in folders', async () => {
    const files = { 'KINDS.ARCH': 'cache a', 'more/B.Arch': 'cache b' };
    const both = await architecture('import "./KINDS.ARCH"\nimport "./more"', files);
    expect(both.components.map(({ id }) => id)).toEqual(['a', 'b']);
    expect(await messages('import "./kinds"', files)).toEqual([expect.stringContaining('did you mean `./KINDS.ARCH`')]);
  });
  test('can be part of a cycle, and all files of the cycle see each other', async () => {
    const files = { 'b.arch': 'import "./c.arch"\ncache b { content: own }', 'c.arch': 'import "./main.arch"\ncache c { content: own }' };
    const a = await architecture('import "./b.arch"\ndataset own\nusers u\nflow f { u -> b\n u -> c }', files);
    expect(a.components.map(({ id }) => id)).toEqual(['b', 'c', 'own', 'u']);
    expect(a.components[0]?.properties.holds).toBe('own');
  });
  test('can refer to the file itself', async () => {
    expect(await problems('import "./main.arch"\ncache c')).toEqual([]);
  });
  test('does not add names that begin with an underscore', async () => {
    const files = {
      'b.arch': 'kind _base extends cache\ndataset _rows\n_base shared { content: _rows }\nusers u\nflow _f { u -> shared }',
    };
    const a = await architecture('import "./b.arch"\nexpect hit_ratio(shared) > 1%', files);
    expect(a.components.map(({ id }) => id)).toEqual(['_rows', 'shared', 'u']);
    expect(await messages('import "./b.arch"\ncache c { content: _rows }', files)).toEqual(['Unknown name `_rows`']);
    expect(await messages('import "./b.arch"\n_base c', files)).toEqual(['Unknown kind `_base`']);
    expect(await messages('import "./b.arch"\nexpect p99(_f) < 1s', files)).toEqual(['Unknown name `_f`']);
  });
  test('with a conflicting name is reported with the position of the other declaration', async () => {
    expect(await messages('import "./b.arch"\ncache c', { 'b.arch': '\ncache c' })).toEqual([
      '`c` is already the name of a component in b.arch, line 2',
    ]);
    const { findings } = await read('import "./b.arch"\nimport "./c.arch"', { 'b.arch': 'cache x', 'c.arch': 'dataset x' });
    expect(findings.map(({ code }) => code)).toContain('duplicate-name');
  });
  test('of a file with errors reports them at their position in that file', async () => {
    const { findings, architecture: a } = await read('import "./b.arch"\ncache own { content: d }', {
      'b.arch': 'dataset d {\n  sise: 5GiB\n}',
    });
    expect(a).toBeNull();
    expect(findings.map(({ code, source }) => [code, source.file, source.start.line])).toEqual([
      ['unknown-property', 'file:///project/b.arch', 1],
    ]);
  });
  test('of a file with syntax errors causes no errors about unknown names', async () => {
    expect(await problems('import "./b.arch"\ncache own { content: d }', { 'b.arch': 'dataset {' })).toEqual(
      ['b.arch'].map((file) => `syntax at ${file}`),
    );
  });
  test('of a folder adds every file directly in it, sorted by name', async () => {
    const files = { 'parts/b.arch': 'cache b', 'parts/a.arch': 'cache a', 'parts/notes.txt': '', 'parts/inner/c.arch': 'cache c' };
    for (const path of ['./parts', './parts/', 'parts']) {
      expect((await architecture(`import "${path}"\ncache own`, files)).components.map(({ id }) => id)).toEqual(['a', 'b', 'own']);
    }
    expect((await architecture('import "./parts"\nimport "./parts/inner"\ncache own', files)).components.map(({ id }) => id)).toEqual([
      'a',
      'b',
      'c',
      'own',
    ]);
  });
  test('can refer to the folder of the file', async () => {
    const a = await architecture('import "."\ncache own { content: d }', { 'b.arch': 'dataset d', 'in/c.arch': 'cache c' });
    expect(a.components.map(({ id }) => id)).toEqual(['d', 'own']);
  });
  test('of a file whose folder is imported causes a warning', async () => {
    const { findings } = await read('import "./parts"\nimport "./parts/a.arch"', { 'parts/a.arch': '' });
    expect(findings.map(({ code, severity }) => `${severity} ${code}`)).toEqual(['warning duplicate-import']);
  });
  test('of a missing or empty folder is reported', async () => {
    const message = '`./parts` is not a folder with `.arch` files';
    expect(await messages('import "./parts"', { 'parts/notes.txt': '' })).toEqual([message]);
    expect(await messages('import "./parts"', { 'parts.arch': '' })).toEqual([`${message}; did you mean \`./parts.arch\`?`]);
  });
  test('with a wrong path is fixed with the most similar path', async () => {
    const first = 'import "./shop/orders.arch"\n';
    const files = { 'shop/orders.arch': 'cache c' };
    const guesses = async (path: string): Promise<unknown[]> =>
      (await read(`${first}import "${path}"`, files)).findings.flatMap(({ fixes }) => fixes.map(({ title }) => title));
    for (const path of ['./shop/oders.arch', './orders.arch', 'shp/orders.arch']) {
      expect(await guesses(path)).toEqual([expect.stringContaining('./shop/orders.arch')]);
    }
    expect(await guesses('./shopp')).toEqual([expect.stringContaining('./shop')]);
    expect(await guesses('./shop/orders')).toEqual([expect.stringContaining('./shop/orders.arch')]);
    expect(await guesses('./elsewhere/payments.arch')).toEqual([]);
  });
  test('waits for files that are read asynchronously', async () => {
    const { loadArchitecture, createArchServices: create } = await import('../../../language/index.js');
    const late = (uri: string): Promise<string | undefined> => nextTurn(uri.endsWith('b.arch') ? 'dataset d' : undefined);
    const { architecture: a } = await loadArchitecture(
      create({ library: LIBRARY }),
      { uri: 'untitled:/x/main.arch', text: 'import "./b.arch"' },
      { read: late, list: () => [] },
    );
    expect(a?.components.map(({ id, source }) => [id, source.file])).toEqual([['d', 'untitled:/x/b.arch']]);
  });
});

test('files that are loaded at the same time do not see each other', async () => {
  const all = await Promise.all(Array.from({ length: 20 }, (_, index) => architecture(`cache c${index}`)));
  expect(all.map(({ components }) => components.map(({ id }) => id))).toEqual(all.map((_, index) => [`c${index}`]));
});

/** A workspace in memory, as in an editor. */
function workspace(files: Map<string, string>) {
  const folder: Pick<FileSystemProvider, 'readFile'> & Partial<FileSystemProvider> = {
    readFile: (uri) => {
      const text = files.get(uri.path);
      return text === undefined ? Promise.reject(new Error('ENOENT')) : Promise.resolve(text);
    },
    readDirectory: ({ path }) => {
      const inside = [...files.keys()].filter((file) => file.startsWith(`${path}/`) && !file.slice(path.length + 1).includes('/'));
      return Promise.resolve(inside.map((file) => ({ uri: URI.file(file), isFile: true, isDirectory: false })));
    },
    stat: (uri) => Promise.resolve({ uri, isFile: true, isDirectory: false }),
  };
  const services = createArchServices({ library: LIBRARY }, { fileSystemProvider: () => folder as FileSystemProvider });
  const { DocumentBuilder: builder, LangiumDocuments: documents } = services.shared.workspace;
  const uri = (path: string): URI => URI.file(path);
  return {
    services,
    open: async (path: string): Promise<ArchDocument> => {
      await initialize(services);
      const document = await documents.getOrCreateDocument(uri(path));
      await builder.build([document], { validation: true });
      return document as ArchDocument;
    },
    change: async (path: string, text: string): Promise<void> => {
      files.set(path, text);
      await builder.update([uri(path)], []);
    },
    remove: async (path: string): Promise<void> => {
      files.delete(path);
      await builder.update([], [uri(path)]);
    },
    has: (path: string): boolean => documents.hasDocument(uri(path)),
  };
}

function messagesOf(document: LangiumDocument): string[] {
  return (document.diagnostics ?? []).map(({ message }) => (typeof message === 'string' ? message : message.value));
}

describe('imports in an editor', () => {
  test('are read from outside the workspace', async () => {
    const { open, has } = workspace(
      new Map([
        ['/a.arch', 'import "./lib/b.arch"\ncache c { content: d }'],
        ['/lib/b.arch', 'dataset d'],
      ]),
    );
    const document = await open('/a.arch');
    expect(messagesOf(document)).toEqual([]);
    expect(has('/lib/b.arch')).toBe(true);
  });
  test('include files of measured values, and missing ones are reported', async () => {
    const files = new Map([
      ['/a.arch', 'app_server a { time: empirical("lib/times.csv") }'],
      ['/lib/times.csv', 'time_ms\n4\n5\n'],
    ]);
    const { open, change, services } = workspace(files);
    const document = await open('/a.arch');
    expect(messagesOf(document)).toEqual([]);
    const component = services.arch.architectures.of(document).architecture?.components[0];
    expect(component?.properties.time).toMatchObject({ call: 'empirical', values: [0.004, 0.005] });
    files.set('/lib/times.csv', 'time_ms\nfour\nfive\n');
    await change('/a.arch', 'app_server a { time: empirical("lib/times.csv") } // again');
    expect(messagesOf(document)).toEqual(['`times.csv`, line 2: expected a duration, found `four`']);
    files.delete('/lib/times.csv');
    await change('/a.arch', 'app_server a { time: empirical("lib/times.csv") }');
    expect(messagesOf(document)).toEqual(['`lib/times.csv` does not exist']);
  });
  test('cause and remove errors in the importing file when the imported one changes', async () => {
    const { open, change, services } = workspace(
      new Map([
        ['/a.arch', 'import "./b.arch"\ncache c { content: d }'],
        ['/b.arch', 'dataset d'],
      ]),
    );
    const document = await open('/a.arch');
    await change('/b.arch', 'dataset e');
    expect(messagesOf(document)).toEqual(['Unknown name `d`']);
    await change('/b.arch', 'dataset e\ndataset d { size: 5GiB }');
    expect(messagesOf(document)).toEqual([]);
    expect(services.arch.architectures.of(document).architecture?.components.map(({ id }) => id)).toEqual(['e', 'd', 'c']);
    await change('/b.arch', 'dataset d\ncache c');
    expect(messagesOf(document)).toEqual(['`c` is already the name of a component in b.arch, line 2']);
  });
  test('are read when the user adds them', async () => {
    const files = new Map([
      ['/a.arch', 'cache c { content: d }'],
      ['/b.arch', 'dataset d'],
    ]);
    const { open, change } = workspace(files);
    const document = await open('/a.arch');
    expect(messagesOf(document)).toEqual(['Unknown name `d`']);
    await change('/a.arch', 'import "./b.arch"\ncache c { content: d }');
    expect(messagesOf(document)).toEqual([]);
  });
  test('are reported when the file is deleted', async () => {
    const { open, remove } = workspace(
      new Map([
        ['/a.arch', 'import "./b.arch"\ncache c { content: d }'],
        ['/b.arch', 'dataset d'],
      ]),
    );
    const document = await open('/a.arch');
    await remove('/b.arch');
    expect(messagesOf(document)).toContain('`./b.arch` does not exist');
  });
  test('are checked again when an imported file is created or deleted, although nothing in it is used', async () => {
    const files = new Map([['/a.arch', 'import "./b.arch"\ncache c']]);
    const { open, change, remove } = workspace(files);
    const document = await open('/a.arch');
    const missing = ['`./b.arch` does not exist'];
    expect(messagesOf(document)).toEqual(missing);
    await change('/b.arch', 'dataset d');
    expect(messagesOf(document)).toEqual([]);
    await change('/b.arch', 'import "./d.arch"\ndataset d');
    await change('/d.arch', 'cache c');
    expect(messagesOf(document)).toEqual(['`c` is already the name of a component in d.arch, line 1']);
    await remove('/d.arch');
    expect(messagesOf(document)).toEqual([]);
    await remove('/b.arch');
    expect(messagesOf(document)).toEqual(missing);
  });
  test('are checked again when a file in an imported folder is created, changed or deleted', async () => {
    const files = new Map([
      ['/a.arch', 'import "./parts"\ncache c { content: d }'],
      ['/parts/b.arch', 'cache b'],
    ]);
    const { open, change, remove } = workspace(files);
    const document = await open('/a.arch');
    expect(messagesOf(document)).toEqual(['Unknown name `d`']);
    await change('/parts/d.arch', 'dataset d');
    expect(messagesOf(document)).toEqual([]);
    await change('/parts/d.arch', 'dataset e');
    expect(messagesOf(document)).toEqual(['Unknown name `d`']);
    await change('/parts/inner/d.arch', 'dataset d');
    expect(messagesOf(document)).toEqual(['Unknown name `d`']);
    await change('/parts/d.arch', 'dataset d');
    await remove('/parts/d.arch');
    expect(messagesOf(document)).toEqual(['Unknown name `d`']);
  });
  test('do not cause a new build of files that a change does not affect', async () => {
    const { open, change, services } = workspace(
      new Map([
        ['/a.arch', 'cache c'],
        ['/b.arch', 'dataset d'],
      ]),
    );
    const document = await open('/a.arch');
    await open('/b.arch');
    const built: string[] = [];
    services.shared.workspace.DocumentBuilder.onDocumentPhase(DocumentState.Linked, ({ uri }) => {
      built.push(uri.path);
    });
    await change('/b.arch', 'dataset e');
    expect(built).toEqual(['/b.arch']);
    expect(document.state).toBe(DocumentState.Validated);
  });
  test('do not cause a validation of the standard library', async () => {
    const { open, services } = workspace(new Map([['/a.arch', 'cache c']]));
    await open('/a.arch');
    const library = services.shared.workspace.LangiumDocuments.all.filter(({ uri }) => uri.scheme === 'arch-library').toArray();
    expect(library.length).toBe(LIBRARY.length);
    expect(library.flatMap(messagesOf)).toEqual([]);
  });
});
