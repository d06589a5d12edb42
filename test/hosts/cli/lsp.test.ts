import { spawn } from 'node:child_process';
import { beforeAll, expect, test } from 'vitest';
import {
  createProtocolConnection,
  StreamMessageReader,
  StreamMessageWriter,
  type CompletionItem,
  type PublishDiagnosticsParams,
} from 'vscode-languageserver/node';
import { build, CLI } from '../../support/built.js';
import { sampled } from '../../support/sample.js';

beforeAll(build);

const URI = 'file:///design/main.arch';

test.each(sampled('starts of the server', ['lsp --stdio', 'lsp'], 1))(
  'spandrel %s runs the language server until the editor ends the session',
  async (args) => {
    const child = spawn(process.execPath, [CLI, ...args.split(' ')], { stdio: ['pipe', 'pipe', 'inherit'] });
    const ended = new Promise((resolve) => child.once('exit', resolve));
    const client = createProtocolConnection(new StreamMessageReader(child.stdout), new StreamMessageWriter(child.stdin));
    const published = new Promise<PublishDiagnosticsParams>((resolve) => {
      client.onNotification('textDocument/publishDiagnostics', (params: PublishDiagnosticsParams) => {
        if (params.diagnostics.length > 0) resolve(params);
      });
    });
    client.listen();
    await client.sendRequest('initialize', { processId: process.pid, rootUri: null, capabilities: {} });
    await client.sendNotification('initialized', {});
    const textDocument = { uri: URI, languageId: 'arch', version: 1, text: 'cache c { ttk: 5m }\n' };
    await client.sendNotification('textDocument/didOpen', { textDocument });
    expect((await published).diagnostics[0]?.code).toBe('unknown-property');
    const items: CompletionItem[] | { items: CompletionItem[] } = await client.sendRequest('textDocument/completion', {
      textDocument: { uri: URI },
      position: { line: 0, character: 10 },
    });
    expect(('items' in items ? items.items : items).map(({ label }) => label)).toContain('ttl');
    await client.sendRequest('shutdown');
    await client.sendNotification('exit');
    expect(await ended).toBe(0);
  },
);
