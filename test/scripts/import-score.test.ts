import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { type Answer, callsOf, labelsOf, scoreImport } from '../bench/import-score.js';
import { ROOT } from '../support/bundle.js';

/** Scores components that are written `id kind origin`. */
function listsOf(answer: Answer, components: string[], calls: string[] = []) {
  const parsed = components.map((text) => {
    const [id = '', kind = '', origin = ''] = text.split(' ');
    return { id, kind, origin };
  });
  return scoreImport(answer, { components: parsed, calls }).lists;
}

const NO_FAULTS = { missing: [], kind: [], extra: [], missed: [], invented: [] };

test('the score lists missing, wrong and extra components, and missed and invented calls', () => {
  const answer = { components: { api: 'app_server', db: 'sql_database', files: 'object_storage' }, calls: ['api -> db, files'] };
  expect(listsOf(answer, ['api app_server', 'db cache', 'shell app_server'], ['db -> api', 'shell -> db'])).toEqual({
    missing: ['files'],
    kind: ['db is cache, not sql_database'],
    extra: ['shell'],
    missed: ['api -> db', 'api -> files'],
    invented: ['db -> api', 'shell (extra) -> db'],
    inexact: [],
  });
});

test('names match without case, separators and system, by another name, or by a resource address', () => {
  const components = { GetOrder: 'function', 'store|db': 'sql_database', 'files|module.files': 'object_storage' };
  const imported = [
    'shop.get_order function',
    'db sql_database',
    'a object_storage module.files_old.x',
    'b object_storage module.files[0].x',
  ];
  expect(listsOf({ components, calls: ['GetOrder -> store, files'] }, imported, ['shop.get_order -> db', 'shop.get_order -> b'])).toEqual({
    ...NO_FAULTS,
    extra: ['a'],
    inexact: [],
  });
});

test('a similar name and a component without a name need the right kind and a single candidate', () => {
  const answer = { components: { 'shop-db': 'sql_database', 'entry|*': 'api_gateway' }, calls: [] };
  expect(listsOf(answer, ['db sql_database', 'http api_gateway']).inexact).toEqual(['db is shop-db', 'http is entry']);
  expect(listsOf(answer, ['db cache', 'http api_gateway', 'rest api_gateway']).missing).toEqual(['shop-db', 'entry']);
});

test('users, optional components and calls that the files do not show are neither found nor invented', () => {
  const answer = { components: { a: 'function', b: 'function' }, optional: ['topic'], calls: ['a -> b'], unshown: ['b -> a'] };
  const imported = ['clients users', 'a function', 'b function', 'topic message_queue'];
  const calls = ['clients -> a', 'b -> a', 'a -> topic'];
  expect(listsOf(answer, imported, calls)).toMatchObject({ ...NO_FAULTS, missed: ['a -> b'] });
  expect(listsOf(answer, imported, [...calls, 'topic -> b'])).toMatchObject(NO_FAULTS);
});

test('a connection to a broker is found in either direction, also when the broker is a cache too', () => {
  const answer = { components: { mailer: 'worker', redis: 'cache|message_queue' }, calls: ['mailer -- redis'] };
  expect(listsOf(answer, ['mailer worker', 'redis cache', 'redis_jobs message_queue'], ['redis_jobs -> mailer'])).toMatchObject(NO_FAULTS);
});

test.each(['production'])('each call of the %s answers joins two required components and is listed once', (set) => {
  const text = readFileSync(path.join(ROOT, `test/bench/import-answers/${set}.json`), 'utf8');
  const { repositories }: { repositories: Record<string, Answer> } = JSON.parse(text);
  for (const [repository, answer] of Object.entries(repositories)) {
    const required = labelsOf(answer).flatMap(({ name, kinds }) => (kinds.length > 0 ? name : []));
    const calls = [answer.calls, answer.unshown, answer.undecided].flatMap((lines) => callsOf(lines)).flat();
    expect(required, repository).toEqual(expect.arrayContaining(calls.flatMap((call) => call.split(' -> '))));
    expect(calls, repository).toEqual([...new Set(calls)]);
  }
});
