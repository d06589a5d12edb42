import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { uriOfPath } from '../../../src/platform/files/uri.js';
import { connect, type Client } from './client.js';
import { serverBundles } from './process.js';

const { server, folder } = serverBundles();
let client: Client;
afterEach(async () => {
  await client.close();
});

test('a syntax error in the configuration is reported at its line until it is fixed', async () => {
  const root = folder({
    'main.arch': 'users u { rate: 10/s }\ncache c\napp_server a\nu -> a -> c\n',
    '.archrc.json': '\ufeff{\n  "checks": { "severity": { "cache/no-ttl": "off" "sql/*": "off" } }\n}',
  });
  const main = uriOfPath(path.join(root, 'main.arch'));
  const configuration = uriOfPath(path.join(root, '.archrc.json'));
  client = await connect(server, uriOfPath(root));
  await client.open(main, 'users u { rate: 10/s }\ncache c\napp_server a\nu -> a -> c\n');
  await client.until(() => client.diagnostics(configuration).length > 0, 'the error in the configuration');
  expect(client.diagnostics(configuration)).toMatchObject([
    { severity: 1, code: 'configuration', range: { start: { line: 1, character: 50 } } },
  ]);
  const codes = (): unknown[] => client.diagnostics(main).map(({ code }) => code);
  await client.until(() => codes().includes('cache/no-ttl'), 'the findings of the design');
  expect(codes()).toContain('configuration');

  writeFileSync(path.join(root, '.archrc.json'), '\ufeff{ "checks": { "severity": { "cache/no-ttl": "off", } } } // ours');
  await client.connection.sendNotification('workspace/didChangeWatchedFiles', { changes: [{ uri: configuration, type: 2 }] });
  await client.until(() => !codes().includes('cache/no-ttl') && !codes().includes('configuration'), 'the mended configuration');
  expect(client.diagnostics(configuration)).toEqual([]);
});
