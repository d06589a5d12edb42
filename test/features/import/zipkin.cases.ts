import { expect, test } from 'vitest';
import { imported } from './imported.js';

const span = (serviceName: string, kind: string, id: string, from: number, ms: number, rest: object): object => ({
  traceId: '0f3a',
  id,
  kind,
  timestamp: 1_700_000_000_000_000 + from * 1000,
  duration: ms * 1000,
  localEndpoint: { serviceName },
  ...rest,
});

const TRACE = [
  span('stock', 'SERVER', 'b', 3, 10, { parentId: 'a', shared: true }),
  span('shop', 'SERVER', 'a', 0, 20, { name: 'get', tags: { 'http.method': 'GET', 'http.path': '/items/7' } }),
  span('shop', 'CLIENT', 'b', 2, 12, { parentId: 'a' }),
  span('stock', 'CLIENT', 'c', 4, 3, {
    parentId: 'b',
    remoteEndpoint: { serviceName: 'mysql' },
    tags: { 'sql.query': "select 'hunter2'" },
  }),
];

test.each([
  ['spans', TRACE],
  ['traces', [TRACE]],
])('a list of %s of Zipkin gives the calls, also through a shared span', async (_, document) => {
  const { text } = await imported({ 'zipkin.json': JSON.stringify(document) });
  expect(text).toMatch(/GET \/items\/\{id\}.*shop -> stock.*-> mysql/s);
  for (const [name, ms] of Object.entries({ shop: 8, stock: 7, mysql: 3 }))
    expect(text).toMatch(new RegExp(`${name} \\{[^}]*time: \\D*${ms}ms`));
  expect(text).not.toContain('hunter2');
});
