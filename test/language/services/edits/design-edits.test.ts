import { describe, expect, test } from 'vitest';
import { editDesign } from '../../../../language/services/edits/design-edits.js';
import type { DesignEdit } from '../../../../src/model/index.js';
import { editor } from '../editor.js';

type Files = Readonly<Record<string, string>>;

/** The main file after a change in the diagram, or the error that rejects the change. */
async function textAfter(text: string, change: DesignEdit): Promise<string | undefined> {
  return (await filesAfter({ 'main.arch': text }, change))['main.arch'];
}

async function filesAfter(files: Files, change: DesignEdit): Promise<Files> {
  const { services, document, applyEdit: applied } = await editor(files);
  const { architecture } = services.arch.architectures.of(document);
  if (!architecture) throw new Error('the text of the test has errors');
  const answer = editDesign(change, architecture, services);
  return answer.ok ? { ...files, ...applied(answer.edit) } : { 'main.arch': answer.error };
}

const add = (kind: string, place: string | null = null, after: string | null = null): DesignEdit => ({
  edit: 'add',
  kind,
  place,
  after: after,
});
const remove = (component: string): DesignEdit => ({ edit: 'delete', component });
const connect = (from: string, to: string, flow: string | null = null, mode: 'sync' | 'async' = 'sync'): DesignEdit => ({
  edit: 'connect',
  from,
  to,
  mode,
  flow,
});

describe('adding a component in the diagram', () => {
  test('inserts it after another one, with the given place', async () => {
    expect(await textAfter('region r\ncache c { in: r } // warm\n\nexpect cost() < $1k/mo\n', add('app_server', 'r', 'c'))).toBe(
      'region r\ncache c { in: r } // warm\napp_server new_app_server { in: r }\n\nexpect cost() < $1k/mo\n',
    );
  });

  test('inserts it after the last one by default, and into an empty file', async () => {
    expect(await textAfter('cache c\nexpect cost() < $1k/mo\n', add('users'))).toBe('cache c\nusers new_users\nexpect cost() < $1k/mo\n');
    expect(await textAfter('', add('users'))).toBe('users new_users\n');
  });

  test('omits the place when the component is inside its braces', async () => {
    expect(await textAfter('region r {\n  cache c\n}\n', add('cache', 'r', 'c'))).toBe('region r {\n  cache c\n  cache new_cache\n}\n');
    expect(await textAfter('region r\ncache c\n', add('cache', 'r', 'r'))).toBe('region r\ncache new_cache { in: r }\ncache c\n');
  });

  test('creates a unique name, and inserts it after a composite and not into its kind', async () => {
    expect(await textAfter('cache new_cache\ncache new_cache_2\n', add('cache'))).toContain('cache new_cache_3');
    const composite = 'kind front { cache c }\nfront eu\nflow f { u -> eu.c: read }\nusers u { rate: 1/s }\n';
    expect(await textAfter(composite, add('cache', null, 'eu.c'))).toBe(composite.replace('front eu\n', 'front eu\ncache new_cache\n'));
  });

  test('is rejected for an unknown or abstract kind', async () => {
    expect(await textAfter('cache c', add('__proto__'))).toBe('Unknown kind __proto__.');
    expect(await textAfter('cache c', add('placed'))).toBe('Unknown kind placed.');
  });

  test('omits the place for a kind without one', async () => {
    expect(await textAfter('region r\n', add('region', 'r'))).toBe('region r\nregion new_region\n');
  });
});

describe('connecting two components in the diagram', () => {
  const parts = 'users u { rate: 1/s }\napp_server a { time: 1ms }\ncache c\n';
  test('adds a connection outside of flows', async () => {
    expect(await textAfter(parts, connect('a', 'c'))).toBe(`${parts}\na -> c\n`);
    expect(await textAfter(`${parts}u -> a // entry\nexpect cost() < $1k/mo\n`, connect('a', 'c', null, 'async'))).toBe(
      `${parts}u -> a // entry\na ~> c\nexpect cost() < $1k/mo\n`,
    );
  });

  test('adds a step to a flow, in the style of its body', async () => {
    expect(await textAfter(`${parts}flow f { u -> a }\n`, connect('a', 'c', 'f'))).toBe(`${parts}flow f { u -> a  a -> c }\n`);
    expect(await textAfter(`${parts}flow f {\n  u -> a // first\n}\n`, connect('a', 'c', 'f'))).toBe(
      `${parts}flow f {\n  u -> a // first\n  a -> c\n}\n`,
    );
    expect(await textAfter(`${parts}flow f {\r\n  u -> a\r\n}\r\n`, connect('a', 'c', 'f'))).toBe(
      `${parts}flow f {\r\n  u -> a\r\n  a -> c\r\n}\r\n`,
    );
  });

  test('is rejected when a component or the flow does not exist', async () => {
    expect(await textAfter(parts, connect('a', 'x'))).toBe('x is no longer in the text.');
    expect(await textAfter(parts, connect('a', 'c', 'x'))).toBe('There is no flow x in the text.');
  });
});

describe('deleting a component in the diagram', () => {
  test('removes its comments and its line', async () => {
    expect(await textAfter('cache a\n\n/** Warm. */\n// And fast.\ncache b { ttl: 5m } // gone\n\ncache c\n', remove('b'))).toBe(
      'cache a\n\ncache c\n',
    );
  });

  test('removes a transaction on it, and keeps the other calls of the block', async () => {
    const text = 'sql_database d\nusers u\ncache c\nflow f {\n  transaction d {\n    u -> d\n    u -> c\n  }\n}\n';
    expect((await textAfter(text, remove('d')))?.replace(/\s+/g, ' ')).toBe('users u cache c flow f { u -> c } ');
  });

  test('removes the hops to it, and connects its callers with its callees', async () => {
    const text = (flow: string): string =>
      `users u { rate: 1/s }\napp_server a { time: 1ms }\napp_server b { time: 1ms }\ncache c\n${flow}`;
    const without = (id: string): string => text('').replace(new RegExp(`^\\w+ ${id}\\b.*\\n`, 'm'), '');
    expect(await textAfter(text('flow f {\n  u -> a -> b -> c: read // all\n}\n'), remove('b'))).toBe(
      `${without('b')}flow f {\n  u -> a -> c: read // all\n}\n`,
    );
    expect(await textAfter(text('flow f {\n  u -> a\n  a -> b // call b\n  a -> c: read\n}\n'), remove('b'))).toBe(
      `${without('b')}flow f {\n  u -> a\n  a -> c: read\n}\n`,
    );
    expect(await textAfter(text('flow f {\n  u -> a -> c: read\n    on miss -> b\n}\n'), remove('b'))).toBe(
      `${without('b')}flow f {\n  u -> a -> c: read\n}\n`,
    );
    expect(await textAfter(text('flow f {\n  u -> a -> c: read\n    on miss -> b\n}\n'), remove('c'))).toBe(
      `${without('c')}flow f {\n  u -> a\n}\n`,
    );
    expect(await textAfter(text('u -> a -> b\na -> c\n'), remove('a'))).toBe(`${without('a')}u -> b\n`);
    expect(await textAfter(text('a -> b -> c\n'), remove('a'))).toBe(`${without('a')}b -> c\n`);
  });

  test('removes properties, list items, faults and expectations that refer to it', async () => {
    const text = (more: string): string => `dataset d\nload_balancer l\nload_balancer m\n${more}`;
    expect(await textAfter(text('cache c { content: d  ttl: 5m }\n'), remove('d'))).toBe(
      'load_balancer l\nload_balancer m\ncache c { ttl: 5m }\n',
    );
    expect(await textAfter(text('dns n { targets: [l, m] }\n'), remove('l'))).toBe('dataset d\nload_balancer m\ndns n { targets: [m] }\n');
    expect(await textAfter(text('dns n { targets: [l, m] }\n'), remove('m'))).toBe('dataset d\nload_balancer l\ndns n { targets: [l] }\n');
    expect(await textAfter(text('dns n {\n  targets: [l]\n  ttl: 60s\n}\n'), remove('l'))).toBe(
      'dataset d\nload_balancer m\ndns n {\n  ttl: 60s\n}\n',
    );
    expect(
      await textAfter(
        text('scenario s {\n  at 1s: fail l for 5s\n  at 2s: fail m\n}\nexpect utilisation(l) < 50%\nexpect utilisation(m) < 50%\n'),
        remove('l'),
      ),
    ).toBe('dataset d\nload_balancer m\nscenario s {\n  at 2s: fail m\n}\nexpect utilisation(m) < 50%\n');
    expect(await textAfter('region r\ncache c { in: r }\n', remove('r'))).toBe('cache c { }\n');
  });

  test('removes the components nested in it', async () => {
    expect(await textAfter('region r {\n  cache c\n}\napp_server a { time: 1ms }\na -> c\n', remove('r'))).toBe(
      'app_server a { time: 1ms }\n',
    );
  });

  test('changes every file that refers to it', async () => {
    const files = {
      'main.arch': 'import "parts.arch"\na -> c\nexpect utilisation(a) < 50%\n',
      'parts.arch': 'app_server a { time: 1ms }\ncache c\n',
    };
    expect(await filesAfter(files, remove('c'))).toEqual({
      'main.arch': 'import "parts.arch"\nexpect utilisation(a) < 50%\n',
      'parts.arch': 'app_server a { time: 1ms }\n',
    });
  });

  test('is rejected for an inner component of a composite', async () => {
    expect(await textAfter('kind front { cache c }\nfront eu\n', remove('eu.c'))).toBe(
      'eu.c belongs to the kind front: edit the kind in the text.',
    );
  });
});

describe('setting a title in the diagram', () => {
  const title = (text: string): DesignEdit => ({ edit: 'title', component: 'c', title: text });
  test.each([
    ['cache c { ttl: 5m }', 'Pages', 'cache c "Pages" { ttl: 5m }'],
    ['cache c "Old" { ttl: 5m }', 'Pages', 'cache c "Pages" { ttl: 5m }'],
    ['cache c "Old" { ttl: 5m }', ' ', 'cache c { ttl: 5m }'],
    ['cache c', 'say "hi" \\ \n { cache d }', 'cache c "say \\"hi\\" \\\\ { cache d }"'],
  ])('changes %s to %s', async (before, words, wanted) => {
    expect(await textAfter(before, title(words))).toBe(wanted);
  });
});

test('a fix makes all its changes in one edit', async () => {
  const changes = [
    { change: 'set', component: 'c', property: 'ttl', value: '1h' },
    { change: 'add', after: 'd', text: 'cache e' },
  ] as const;
  expect(await textAfter('cache c\ncache d\n', { edit: 'fix', changes })).toBe('cache c { ttl: 1h }\ncache d\ncache e\n');
});

describe('setting a property in the diagram', () => {
  const set = (value: string): DesignEdit => ({ edit: 'set', component: 'c', property: 'ttl', value });
  test('changes, adds or removes it', async () => {
    expect(await textAfter('cache c { ttl: 5m }', set('1h'))).toBe('cache c { ttl: 1h }');
    expect(await textAfter('cache c', set(' 1h '))).toBe('cache c { ttl: 1h }');
    expect(await textAfter('cache c {\n  ttl: 5m // short\n  engine: redis\n}', set(''))).toContain('engine: redis');
  });
  test('is rejected for a value of several lines', async () => {
    expect(await textAfter('cache c', set('1h\ncache d'))).toBe('The value of a property must be on one line.');
  });
});

describe('editing a system in the diagram', () => {
  const text = 'region r\nsystem s {\n  cache a\n}\ncache b { in: r  system: s }\nsystem t\n';

  test('a new component joins it by its braces, or by the property', async () => {
    expect(await textAfter(text, add('cache', 's', 'a'))).toContain('  cache a\n  cache new_cache\n}');
    expect(await textAfter(text, add('cache', 's@r', 'b'))).toContain('s }\ncache new_cache { in: r  system: s }\n');
    expect(await textAfter(text, add('cache', 't', 't'))).toContain('system t\ncache new_cache { system: t }\n');
  });

  test('each of its boundaries takes a title and properties', async () => {
    expect(await textAfter(text, { edit: 'title', component: 's@r', title: 'Pay' })).toContain('system s "Pay" {');
    expect(await textAfter(text, { edit: 'set', component: 's@r', property: 'owner', value: '"red"' })).toContain('{\n  owner: "red"\n');
  });

  test('a component moves to another one', async () => {
    expect(await textAfter(text, { edit: 'set', component: 'b', property: 'system', value: 't' })).toContain('{ in: r  system: t }');
  });

  test('deleting it keeps the components that only name it', async () => {
    expect(await textAfter(text, remove('s'))).toBe('region r\ncache b { in: r }\nsystem t\n');
  });

  test('a connection to it is a relation', async () => {
    expect(await textAfter(text, connect('a', 't'))).toBe(`${text}\na ..> t\n`);
  });
});
