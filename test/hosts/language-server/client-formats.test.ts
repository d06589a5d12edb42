import { expect, test } from 'vitest';
import type { ApplyWorkspaceEditParams, CompletionList } from 'vscode-languageserver';
import { applyEdits } from '../../../language/fixes.js';
import { block, code, doc, plainText } from '../../../language/services/markdown.js';
import { serverInProcess } from './in-process.js';

const uri = 'untitled:formats.arch';
const TEXT = `users u { rate: 1/s }
sql_database db
web_server web { time: lognormal(median: 1ms, p99: 5ms) }
u -> web -> db
scenario calm { expect p99(default) < 1s }
`;

async function opened(capabilities: object) {
  const server = await serverInProcess({ capabilities });
  await server.write(uri, TEXT);
  const ask = (method: string, line = 0, character = 0): Promise<any> => {
    const position = { line, character };
    const params = { textDocument: { uri }, position, range: { start: position, end: position }, context: { diagnostics: [] } };
    return server.connection.sendRequest(`textDocument/${method}`, params);
  };
  const completion = async (): Promise<any> => {
    const item = (await ask('completion', 2, 17)).items.find(({ label }: { label: string }) => label === 'replicas');
    return server.connection.sendRequest('completionItem/resolve', item);
  };
  return { ...server, ask, completion };
}

test('a client gets the formats that it declares', async () => {
  const { ask, completion, offered } = await opened({});
  expect((await ask('hover', 1, 14)).contents.kind).toBe('markdown');
  expect((await completion()).documentation.kind).toBe('markdown');
  expect(JSON.stringify(await ask('signatureHelp', 4, 27))).toContain('"markdown"');
  for (const method of ['definition', 'typeDefinition']) expect(await ask(method, 3, 13)).toHaveProperty('0.targetUri');
  expect((await ask('documentSymbol')).at(-1).children).toHaveLength(1);
  expect(await ask('codeAction', 1, 14)).toHaveProperty('0.edit');
  expect(offered.executeCommandProvider).toBeUndefined();
});

test('an item that leaves a value empty opens the next list, in a client that names its command', async () => {
  const commands = async (initializationOptions: object): Promise<unknown[]> => {
    const server = await serverInProcess({ initializationOptions });
    await server.write(uri, 'app_server a {  }');
    const params = { textDocument: { uri }, position: { line: 0, character: 15 } };
    const { items } = await server.connection.sendRequest<CompletionList>('textDocument/completion', params);
    return ['scaling', 'liveness', 'cores', 'image'].map((name) => items.find(({ label }) => label === name)?.command?.command);
  };
  expect(await commands({ suggestCommand: 'list' })).toEqual(['list', 'list', undefined, undefined]);
  expect(await commands({})).toEqual([undefined, undefined, undefined, undefined]);
});

test('a client without capabilities gets plain text, locations and flat symbols', async () => {
  const { ask, completion, offered } = await opened({ textDocument: {} });
  const { contents } = await ask('hover', 1, 14);
  expect(contents).toEqual({ kind: 'plaintext', value: expect.stringContaining('sql_database db') });
  expect(contents.value).not.toMatch(/```|\*\*/);
  expect((await completion()).documentation).toBeTypeOf('string');
  expect(JSON.stringify(await ask('signatureHelp', 4, 27))).not.toContain('"markdown"');
  expect(await ask('signatureHelp', 2, 33)).toHaveProperty('signatures.0.parameters.0.label', 'median: duration');
  expect(await ask('definition', 3, 13)).toEqual([{ uri, range: { start: { line: 1, character: 13 }, end: { line: 1, character: 15 } } }]);
  expect(await ask('typeDefinition', 3, 13)).toHaveProperty('0.uri');
  expect((await ask('documentSymbol')).at(-1)).toMatchObject({ containerName: 'calm', location: { uri } });
  expect([offered.codeActionProvider, await ask('codeAction', 1, 14)]).toEqual([false, []]);
});

test('a client without literal actions applies a fix through a command', async () => {
  const { ask, connection, offered } = await opened({ textDocument: {}, workspace: { applyEdit: true } });
  let text = TEXT;
  connection.onRequest('workspace/applyEdit', ({ edit }: ApplyWorkspaceEditParams) => {
    text = applyEdits(text, edit.changes?.[uri] ?? []);
    return { applied: true };
  });
  const fix = (await ask('codeAction', 1, 14)).find(({ title }: { title: string }) => title.includes('backup: on'));
  expect(offered).toMatchObject({ codeActionProvider: true, executeCommandProvider: { commands: [fix.command] } });
  await connection.sendRequest('workspace/executeCommand', fix);
  expect(text).toContain('backup: on');
  await expect(connection.sendRequest('workspace/executeCommand', { command: fix.command })).rejects.toMatchObject({ code: -32602 });
});

test('requests after `shutdown` are invalid', async () => {
  const { ask, connection, objectives } = await opened({});
  await connection.sendRequest('shutdown');
  for (const request of [() => ask('hover', 1, 14), () => objectives(uri), () => connection.sendRequest('shutdown')])
    await expect(request()).rejects.toMatchObject({ code: -32600 });
});

test('plain text keeps the text of users', () => {
  for (const wrap of [code, block]) expect(plainText(wrap('a `**b**` &lt; \\.'))).toBe('a `**b**` &lt; \\.');
  const comment = 'a_b_c < 2 * 3 * 4 &amp; [x](command:y)';
  expect(plainText(doc(comment))).toBe(comment);
  expect(plainText('**`a`** [b](https://example.com)')).toBe('a b (https://example.com)');
});

test.each([true, false])('a client gets the sizes for an overload on request, if it resolves edits: %s', async (resolves) => {
  const codeAction = { codeActionLiteralSupport: {}, ...(resolves && { resolveSupport: { properties: ['edit'] } }) };
  const { ask, connection, write } = await opened({ textDocument: { codeAction } });
  const text = 'users u { rate: 100/s }\napp_server a { replicas: 2  time: 70ms }\napp_server b { replicas: 2  time: 35ms }\nu -> a -> b\n';
  await write(uri, text);
  await expect.poll(async () => JSON.stringify(await ask('codeAction', 1, 11))).toContain('replicas: 10');
  const [waits, computes, own, second] = await ask('codeAction', 1, 11);
  for (const { title } of [waits, computes]) expect(title).toMatch(/^Answer: /);
  expect(own.title).toContain('replicas: 10');
  expect([second.title === 'Size for this load', 'edit' in second]).toEqual([resolves, !resolves]);
  if (!resolves) return;
  const { edit } = await connection.sendRequest<any>('codeAction/resolve', second);
  expect(applyEdits(text, edit.changes[uri])).toBe(text.replace('replicas: 2', 'replicas: 10').replace('replicas: 2', 'replicas: 5'));
  await write(uri, TEXT);
  expect(await connection.sendRequest('codeAction/resolve', second)).not.toHaveProperty('edit');
});
