import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import * as protocol from '../../../src/protocol/designs.js';
import { connect, type Client } from './client.js';
import { QUEUE, serverBundles, SHOP } from './process.js';

const { server } = serverBundles();
let client: Client;
beforeAll(async () => {
  client = await connect(server);
});
afterAll(() => client.close());

let files = 0;
/** One server gets all contents, each as a file that it has not seen before. */
const newFile = (): string => `file:///design${++files}/main.arch`;

describe('unusual file contents', () => {
  const binary = Array.from({ length: 5000 }, (_, index) => String.fromCharCode((index * 7919) % 256)).join('');
  test.each([
    ['nothing', ''],
    ['bytes', binary],
    ['brackets', '{'.repeat(20_000)],
    ['other brackets', '}] )'.repeat(5_000)],
    ['an incomplete word', SHOP.slice(0, SHOP.indexOf('load_balancer') + 7)],
    ['an incomplete text', 'cache c "half'],
    ['an incomplete comment', 'cache c /* half'],
    ['a hostile title', 'cache c "<img onerror=alert(1)> ${x} [x](command:y)" { ttl: 5m }'],
    ['a long line', `cache c { engine: ${'x'.repeat(200_000)} }`],
    [
      'names of JavaScript prototypes',
      'cache __proto__\ncache constructor\ncache toString\nkind hasOwnProperty extends cache\nhasOwnProperty valueOf',
    ],
    ['itself', 'import "./main.arch"\ncache c'],
  ])('%s does not end the server', async (_, text) => {
    const uri = newFile();
    await client.open(uri, text);
    for (const method of [
      'completion',
      'hover',
      'definition',
      'documentSymbol',
      'foldingRange',
      'semanticTokens/full',
      'formatting',
      'references',
    ]) {
      await client
        .ask(`textDocument/${method}`, {
          textDocument: { uri },
          position: { line: 0, character: 3 },
          context: { includeDeclaration: true },
          options: { tabSize: 2, insertSpaces: true },
        })
        .catch((error: unknown) => {
          throw new Error(`${method}: ${String(error)}`);
        });
    }
    await client.ask(protocol.DIAGRAM, { uri, view: null });
    await client.change(uri, QUEUE);
    expect(client.diagnostics(uri).filter(({ severity }) => severity === 1)).toEqual([]);
    expect(client.logged).toEqual([]);
  });

  test('a file of 50 MB is rejected with a message', { tags: 'release' }, async () => {
    const uri = newFile();
    await client.open(uri, 'cache c { ttl: 5m }\n'.repeat(2_600_000));
    expect(client.diagnostics(uri).map(({ code }) => code)).toEqual(['too-large']);
    await client.change(uri, QUEUE);
    expect(client.diagnostics(uri).filter(({ severity }) => severity === 1)).toEqual([]);
  });
});
