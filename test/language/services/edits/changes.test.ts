import { describe, expect, test } from 'vitest';
import { workspaceEdit } from '../../../../language/services/edits/changes.js';
import type { Change } from '../../../../src/model/index.js';
import { editor } from '../editor.js';

/** The text after some changes. */
async function applyChanges(text: string, ...changes: Change[]): Promise<string | undefined> {
  const { services, document, applyEdit: applied } = await editor(text);
  const { architecture } = services.arch.architectures.of(document);
  const edit = workspaceEdit(changes, architecture, services.shared.workspace.LangiumDocuments);
  return edit ? applied(edit)['main.arch'] : undefined;
}
const set = (property: string, value: string, component = 'c'): Change => ({ change: 'set', component, property, value });
const remove = (property: string, component = 'c'): Change => ({ change: 'remove', component, property });
const add = (text: string, after: string | null): Change => ({ change: 'add', after, text });

test.each([
  ['inside', 8, 9, undefined],
  ['inserted inside', 8, 8, undefined],
  ['across the start of', 4, 7, undefined],
  ['inserted at the end of', 10, 10, 'cache xy'],
  ['directly before', 5, 6, 'cacheyx'],
])('a change %s a replaced text', async (_, from, to, expected) => {
  const { services, document, applyEdit } = await editor('cache abcd');
  const replace = (start: number, end: number, text: string): Change => ({
    change: 'replace',
    source: { file: document.uri.toString(), start: { line: 0, character: start }, end: { line: 0, character: end } },
    text,
  });
  const edit = workspaceEdit([replace(6, 10, 'x'), replace(from, to, 'y')], null, services.shared.workspace.LangiumDocuments);
  expect(edit ? applyEdit(edit)['main.arch'] : undefined).toBe(expected);
});

describe('setting a property', () => {
  test.each([
    ['replaces its value', 'cache c { ttl: 1m  engine: redis }', 'cache c { ttl: 5m  engine: redis }'],
    ['adds it to a body on one line', 'cache c { engine: redis }', 'cache c { engine: redis  ttl: 5m }'],
    ['adds a comma in a body with commas', 'cache c { shards: 2, engine: redis }', 'cache c { shards: 2, engine: redis, ttl: 5m }'],
    ['keeps a comma at the end', 'cache c {\n  engine: redis,\n}', 'cache c {\n  engine: redis,\n  ttl: 5m,\n}'],
    ['creates a body', 'cache c', 'cache c { ttl: 5m }'],
    ['creates a body after the title', 'cache c "A cache"\napp_server a', 'cache c "A cache" { ttl: 5m }\napp_server a'],
    ['adds it to an empty body', 'cache c {}', 'cache c { ttl: 5m }'],
    ['adds it to an empty body of several lines', 'cache c {\n}', 'cache c {\n  ttl: 5m\n}'],
    ['adds it on a line of its own', 'cache c {\n  engine: redis\n}', 'cache c {\n  engine: redis\n  ttl: 5m\n}'],
    [
      'uses the indentation of the other properties',
      'region r {\n    cache c {\n        engine: redis\n    }\n}',
      'region r {\n    cache c {\n        engine: redis\n        ttl: 5m\n    }\n}',
    ],
    [
      'adds it after a comment at the end of the line',
      'cache c {\n  engine: redis // fast\n}',
      'cache c {\n  engine: redis // fast\n  ttl: 5m\n}',
    ],
    [
      'adds it before a closing brace on the same line',
      'cache c { engine: redis\n          replicas: 2 }',
      'cache c { engine: redis\n          replicas: 2\n          ttl: 5m }',
    ],
    ['uses tabs when the file does', 'cache c {\n\tengine: redis\n}', 'cache c {\n\tengine: redis\n\tttl: 5m\n}'],
    ['uses the line ends of the file', 'cache c {\r\n  engine: redis\r\n}', 'cache c {\r\n  engine: redis\r\n  ttl: 5m\r\n}'],
  ])('%s', async (_, before, after) => {
    expect(await applyChanges(before, set('ttl', '5m'))).toBe(after);
  });

  test('finds a nested component by its name', async () => {
    expect(await applyChanges('region r { cache c }', set('ttl', '5m'))).toBe('region r { cache c { ttl: 5m } }');
  });

  test('creates one body for several properties', async () => {
    expect(await applyChanges('cache c', set('ttl', '5m'), set('replicas', '2'))).toBe('cache c { ttl: 5m  replicas: 2 }');
  });

  test('works for components with names of JavaScript properties', async () => {
    expect(await applyChanges('cache __proto__', set('ttl', '5m', '__proto__'))).toBe('cache __proto__ { ttl: 5m }');
  });
});

describe('removing a property', () => {
  test.each([
    ['removes its line', 'cache c {\n  ttl: 5m\n  engine: redis\n}', 'cache c {\n  engine: redis\n}'],
    ['keeps the other properties on the line', 'cache c { ttl: 5m  engine: redis }', 'cache c { engine: redis }'],
    ['keeps the comment after it', 'cache c { ttl: 5m /* sic */ engine: redis }', 'cache c { /* sic */ engine: redis }'],
    ['removes the comma after the first one of a line', 'cache c { ttl: 5m, engine: redis }', 'cache c { engine: redis }'],
    ['removes the space before the last one', 'cache c { engine: redis  ttl: 5m }', 'cache c { engine: redis }'],
    ['removes its comma', 'cache c { engine: redis, ttl: 5m, replicas: 2 }', 'cache c { engine: redis, replicas: 2 }'],
  ])('%s', async (_, before, after) => {
    expect(await applyChanges(before, remove('ttl'))).toBe(after);
  });

  test('is not possible when it is not set', async () => {
    expect(await applyChanges('cache c', remove('ttl'))).toBeUndefined();
  });
});

describe('adding a statement', () => {
  test.each([
    ['inserts it after a component', 'cache c {\n}\napp_server a\n', 'cache c {\n}\nsql_database d\napp_server a\n', 'c'],
    [
      'inserts it after a nested component',
      'region r {\n  cache c\n  cache e\n}\n',
      'region r {\n  cache c\n  sql_database d\n  cache e\n}\n',
      'c',
    ],
    ['inserts it after the last line', 'cache c', 'cache c\nsql_database d', 'c'],
    ['inserts it at the end of the file', 'cache c', 'cache c\nsql_database d\n', null],
    ['inserts it at the end of a file with a final newline', 'cache c\n', 'cache c\nsql_database d\n', null],
  ])('%s', async (_, before, after, where) => {
    expect(await applyChanges(before, add('sql_database d', where))).toBe(after);
  });

  test.each([
    ['the component', 'c', 'cache c // fast\n<|>\ncache e\n'],
    ['the statement that contains it', 'c', 'region r {\n  cache c\n}\n<|>cache e\n'],
    ['its composite', 'k.c', 'kind pair { cache c }\npair k\n<|>cache e\n'],
    ['a statement that begins on its line', 'c', 'cache c  cache e {\n  ttl: 5m\n}\n<|>cache f\n'],
    ['a comment that begins on its line', 'c', 'cache c /* one\ntwo */\n<|>cache f\n'],
    ['the last statement', 'c', 'cache c\n<|>'],
  ])('near a component, inserts it below %s', async (_, near, marked) => {
    const change: Change = { change: 'add', after: null, near, text: 'sql_database d' };
    expect(await applyChanges(marked, change)).toBe(marked.replace('<|>', 'sql_database d\n'));
  });

  test('changes nothing when the component before it does not exist', async () => {
    expect(await applyChanges('cache c', add('sql_database d', 'nobody'))).toBeUndefined();
  });
});

describe('a quick fix', () => {
  test('of a design rule is offered at its finding, and removes it', async () => {
    const text = 'users u { rate: 10/s }\ncache c { engine: redis }\napp_server a\nu -> a -> c\n';
    const { actions, applyEdit: applied } = await editor(text);
    const [action] = await actions('cache/no-ttl');
    expect(action?.title).toMatch(/`ttl: /);
    const after = applied('edit' in (action ?? {}) ? (action as { edit: object }).edit : undefined)['main.arch'] ?? '';
    const again = await editor(after);
    expect(after).toMatch(/cache c \{ engine: redis {2}ttl: \w+ \}/);
    expect(again.diagnostics.map(({ code }) => code)).not.toContain('cache/no-ttl');
  });

  test('of a misspelt unit is offered', async () => {
    const { actions, applyEdit: applied } = await editor('cache c { ttl: 250mz }');
    const [action] = await actions('unknown-unit');
    expect(applied((action as { edit: object }).edit)['main.arch']).toBe('cache c { ttl: 250ms }');
  });

  test('changes the imported file that contains the problem', async () => {
    const { actions, applyEdit: applied } = await editor({
      'store.arch': 'cache c {\n  engine: redis\n}\n',
      'main.arch': 'import "./store.arch"\nusers u { rate: 10/s }\napp_server a\nu -> a -> c\n',
    });
    const [action] = await actions('cache/no-ttl');
    const after = applied((action as { edit: object }).edit);
    expect(after['store.arch']).toMatch(/^cache c \{\n {2}engine: redis\n {2}ttl: \w+\n\}\n$/);
    expect(after['main.arch']).toContain('import "./store.arch"\nusers u');
  });

  test('is not offered when the client requests other kinds of actions', async () => {
    const { services, document, diagnostics } = await editor('cache c { ttl: 250mz }');
    const range = diagnostics[0]?.range ?? { start: { line: 0, character: 0 }, end: { line: 0, character: 0 } };
    const ask = (only: string[]) =>
      services.lsp.CodeActionProvider?.getCodeActions(document, {
        textDocument: { uri: document.uri.toString() },
        range,
        context: { diagnostics, only },
      });
    const kinds = async (only: string): Promise<(string | undefined)[]> =>
      ((await ask([only])) ?? []).map((action) => ('kind' in action ? action.kind : undefined));
    expect(await kinds('quickfix')).toContain('quickfix');
    expect(await kinds('refactor')).not.toContain('quickfix');
    expect(await kinds('source.organizeImports')).toEqual([]);
  });
});
