import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { uriOfPath } from '../../../src/platform/files/uri.js';
import * as protocol from '../../../src/protocol/designs.js';
import { symlink } from '../../support/platform.js';
import { connect } from './client.js';
import { serverInProcess, useFakeTimers } from './in-process.js';
import { QUEUE, serverBundles } from './process.js';

const { server, folder } = serverBundles();
const uriOf = (...parts: string[]): string => uriOfPath(path.join(...parts));

/** A server in this process with an open folder. */
async function serverIn(root: string) {
  const editor = await serverInProcess({ workspaceFolders: [{ uri: uriOf(root), name: 'design' }] });
  onTestFinished(() => editor.connection.sendRequest('shutdown'));
  return editor;
}

describe('a workspace', () => {
  useFakeTimers();

  test('shares declarations between all files', async () => {
    const root = folder({
      'main.arch': 'import "./parts/store.arch"\nusers u { rate: 10/s }\nu -> store\n',
      'parts/store.arch': 'sql_database store\n',
    });
    const client = await serverIn(root);
    const main = uriOf(root, 'main.arch');
    await client.write(main, readFileSync(path.join(root, 'main.arch'), 'utf8'));
    expect(client.diagnostics(main).filter(({ severity }) => severity === 1)).toEqual([]);
    const store = uriOf(root, 'parts', 'store.arch');
    const [definition] = await client.connection.sendRequest<{ targetUri: string }[]>('textDocument/definition', {
      textDocument: { uri: main },
      position: { line: 2, character: 6 },
    });
    expect(definition?.targetUri).toBe(store);

    // After an edit of the imported file, the importing file is checked again.
    await client.write(store, 'sql_database store\n');
    await client.write(store, 'sql_database warehouse\n');
    await expect.poll(() => JSON.stringify(client.diagnostics(main).map(({ message }) => message))).toContain('store');
  });

  test('two files may import each other', async () => {
    const root = folder({ 'a.arch': 'import "./b.arch"\ncache a\n', 'b.arch': 'import "./a.arch"\ndataset rows\ncache b\n' });
    const client = await serverIn(root);
    await client.write(uriOf(root, 'a.arch'), 'import "./b.arch"\ncache a { content: rows  foo: 1 }\n');
    const errors = client.diagnostics(uriOf(root, 'a.arch')).filter(({ severity }) => severity === 1);
    expect(errors.map(({ code }) => code)).toEqual(['unknown-property']);
  });

  test('a closed file keeps its findings only while it exists', async () => {
    const wrong = 'cache pages { ttl: 250mz }\n';
    const root = folder({ 'kept.arch': wrong, 'deleted.arch': wrong });
    const client = await serverIn(root);
    const [kept, deleted, draft] = [uriOf(root, 'kept.arch'), uriOf(root, 'deleted.arch'), 'untitled:Untitled-1'] as const;
    for (const uri of [kept, deleted, draft]) await client.write(uri, wrong);
    const close = (uri: string) => client.connection.sendNotification('textDocument/didClose', { textDocument: { uri } });
    const checkClosedFiles = async (): Promise<void> => {
      await client.settle(kept);
      vi.runOnlyPendingTimers();
    };
    const removed = new Promise((resolve) => client.connection.onNotification(protocol.REMOVED, resolve));
    await close(draft);
    await checkClosedFiles();
    expect(await removed).toEqual({ uri: draft });
    await expect.poll(() => client.diagnostics(draft)).toEqual([]);

    await close(kept);
    await close(deleted);
    await client.settle(kept);
    // The first check finds both files.
    vi.advanceTimersByTime(0);
    await client.settle(kept);
    // There is no watcher event, as for a file that is created and deleted at once.
    rmSync(path.join(root, 'deleted.arch'));
    await checkClosedFiles();
    await expect.poll(() => client.diagnostics(deleted)).toEqual([]);
    expect(client.diagnostics(kept)).toHaveLength(1);
  });

  test('a file that was created and deleted is removed, also with both events at once and with an open editor', async () => {
    const root = folder({ 'main.arch': QUEUE });
    const client = await serverIn(root);
    const gone = uriOf(root, 'gone.arch');
    await client.write(gone, 'cache pages { ttl: 250mz }\n');
    expect(client.diagnostics(gone)).toHaveLength(1);
    const [created, deleted] = [1, 3].map((type) => ({ uri: gone, type }));
    await client.connection.sendNotification('workspace/didChangeWatchedFiles', { changes: [created, deleted] });
    await expect.poll(() => client.diagnostics(gone)).toEqual([]);
    // The findings do not come back.
    await client.write(uriOf(root, 'main.arch'), QUEUE);
    expect(client.diagnostics(gone)).toEqual([]);
  });

  test('a request that needs only the syntax tree is answered when it arrives before the file is parsed', async () => {
    const names = Array.from({ length: 20 }, (_, index) => `part${index}.arch`);
    const root = folder(Object.fromEntries(names.map((name) => [name, 'cache c\n'])));
    const client = await serverIn(root);
    await client.write(uriOf(root, 'main.arch'), QUEUE);
    // The server reads the files one after the other, and receives the requests in the meantime.
    const changes = names.map((name) => ({ uri: uriOf(root, name), type: 2 }));
    void client.connection.sendNotification('workspace/didChangeWatchedFiles', { changes });
    const answers = changes.map(({ uri }) => client.connection.sendRequest('textDocument/documentSymbol', { textDocument: { uri } }));
    expect(await Promise.all(answers)).toMatchObject(names.map(() => [{ name: 'c' }]));
  });

  test('a file that is renamed before its change is reported does not stop the builds', async () => {
    const root = folder({ 'parts/old.arch': 'cache pages\n' });
    const client = await serverIn(root);
    const main = uriOf(root, 'main.arch');
    await client.write(main, 'import "./parts"\nusers u\nu -> pages\n');
    renameSync(path.join(root, 'parts', 'old.arch'), path.join(root, 'parts', 'new.arch'));
    await client.connection.sendNotification('workspace/didChangeWatchedFiles', {
      changes: [{ uri: uriOf(root, 'parts', 'old.arch'), type: 2 }],
    });
    await client.write(main, 'import "./parts"\nusers u\nu -> pages -> nobody\n');
    await expect.poll(() => client.codes(main)).toContain('unknown-name');
    expect(client.diagnostics(main).filter(({ severity }) => severity === 1)).toMatchObject([{ message: 'Unknown name `nobody`' }]);
  });

  test('an unreadable file or a folder with the ending .arch does not stop the server', { tags: 'release' }, async () => {
    const root = folder({ 'main.arch': QUEUE, 'folder.arch/inner.arch': 'cache c\n' });
    writeFileSync(path.join(root, 'large.arch'), Buffer.alloc(21 * 2 ** 20, 32));
    const client = await serverIn(root);
    const main = uriOf(root, 'main.arch');
    await client.write(main, QUEUE);
    expect(client.diagnostics(main).filter(({ severity }) => severity === 1)).toEqual([]);
    const symbols = await client.connection.sendRequest<{ name: string }[]>('workspace/symbol', { query: '' });
    expect(symbols.map(({ name }) => name)).toEqual(expect.arrayContaining(['u', 'a', 'c']));
    // The standard library is not part of the workspace.
    expect(symbols.map(({ name }) => name)).not.toContain('cache');
  });
});

describe('the server process', () => {
  test('an import reads no file outside of the open folders, not even through a link', async () => {
    const root = folder({ 'secret.arch': 'cache secret_thing\n', 'design/main.arch': 'cache mine\n' });
    symlink(path.join(root, 'secret.arch'), path.join(root, 'design', 'link.arch'));
    const client = await connect(server, uriOf(root, 'design'));
    onTestFinished(client.close);
    const main = uriOf(root, 'design', 'main.arch');
    await client.open(main, 'import "../secret.arch"\nimport "./link.arch"\nimport "../../../../../../etc/passwd"\ncache mine\n');
    expect(client.diagnostics(main).filter(({ code }) => code === 'missing-import')).toHaveLength(3);
    expect(JSON.stringify(client.diagnostics(main))).not.toContain('secret_thing');
  });

  test('an import reads and follows a file of the repository outside of the open folder', { tags: 'release' }, async () => {
    const text = 'import "../../shared/platform.arch"\nservice shop\n';
    const root = folder({ '.git/HEAD': '', 'shared/platform.arch': 'kind service extends app_server {}\n', 'teams/shop/shop.arch': text });
    const didChangeWatchedFiles = { dynamicRegistration: true, relativePatternSupport: true };
    const client = await connect(server, uriOf(root, 'teams', 'shop'), { capabilities: { workspace: { didChangeWatchedFiles } } });
    onTestFinished(client.close);
    const [shop, platform] = [uriOf(root, 'teams', 'shop', 'shop.arch'), uriOf(root, 'shared', 'platform.arch')];
    const errors = () => client.diagnostics(shop).filter(({ severity }) => severity === 1);
    await client.open(shop, text);
    expect(errors()).toEqual([]);
    expect(client.watched).toContainEqual({ baseUri: uriOf(root, 'shared'), pattern: 'platform.arch' });
    expect(client.watched.filter(({ baseUri }) => baseUri !== undefined && !baseUri.startsWith(uriOf(root)))).toEqual([]);
    rmSync(path.join(root, 'shared', 'platform.arch'));
    await client.connection.sendNotification('workspace/didChangeWatchedFiles', { changes: [{ uri: platform, type: 3 }] });
    await client.until(() => errors().length > 0, 'the error of the import');
    expect(errors().map(({ code }) => code)).toEqual(['missing-import']);
  });
});
