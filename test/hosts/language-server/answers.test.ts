import { beforeAll, expect, test, vi } from 'vitest';
import type { CodeAction } from 'vscode-languageserver';
import { applyEdits } from '../../../language/index.js';
import { serverInProcess, useFakeTimers } from './in-process.js';

const CODE = 'expectation/condition';
const uri = 'file:///design/main.arch';
const UNTIMED = 'users u { rate: 50/s }\napp_server s { cores: 1  event_loop: on }\nu -> s\n';

let server: Awaited<ReturnType<typeof serverInProcess>>;
useFakeTimers();
beforeAll(async () => {
  server = await serverInProcess({ capabilities: {} }, { events: 1_000_000 });
});

async function simulate(text: string): Promise<void> {
  await server.write(uri, text);
  (await server.afterPause(uri))?.run();
  await server.settle(uri);
  await vi.dynamicImportSettled();
  await server.settle(uri);
}

function actionsAt(line: number, only = ['quickfix']): Promise<CodeAction[]> {
  const range = { start: { line, character: 11 }, end: { line, character: 11 } };
  return server.connection.sendRequest('textDocument/codeAction', { textDocument: { uri }, range, context: { diagnostics: [], only } });
}

test('one question has its answers at the verdicts of the design and of a scenario, and an answer ends it', async () => {
  const text = `${UNTIMED}expect utilisation(s) < 89%\nscenario calm { duration: 1m\nexpect utilisation(s) < 69%\n}\n`;
  await simulate(text);
  expect(server.diagnostics(uri).filter(({ code }) => code === CODE)).toMatchObject([{ severity: 3, range: { start: { line: 5 } } }]);
  const answers = await actionsAt(5);
  expect(answers[0]?.title).toMatch(/^Answer: /);
  expect(await actionsAt(3)).toEqual(answers);
  expect(JSON.stringify(await actionsAt(5, ['source']))).not.toContain('time:');
  await simulate(applyEdits(text, answers[0]?.edit?.changes?.[uri] ?? []));
  expect(server.codes(uri)).not.toContain(CODE);
  expect(server.failures(uri)).toEqual({});
});

test('a failure on a guess and its overload list the answers first, and prefer no fix', async () => {
  await simulate(`${UNTIMED.replace('50/s', '400/s')}expect mean(s) < 1s\n`);
  expect(server.codes(uri)).not.toContain(CODE);
  expect(server.diagnostics(uri).find(({ code }) => code === 'load/overload')?.message).toMatch(/\?$/);
  for (const line of [1, 3]) expect((await actionsAt(line))[0]?.title).toMatch(/^Answer: /);
  expect((await actionsAt(1)).filter(({ isPreferred }) => isPreferred)).toEqual([]);
});
