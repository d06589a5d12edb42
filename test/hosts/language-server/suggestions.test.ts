import { expect, test, vi } from 'vitest';
import { CodeActionTriggerKind, type CodeAction, type CodeLens, type InlayHint } from 'vscode-languageserver';
import { applyEdits } from '../../../language/index.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { RepairSearch } from '../../../src/hosts/language-server/optimize/repair-search.js';
import { WorkerPool } from '../../../src/platform/workers/worker-pool.js';
import { PROGRESS, type ProgressParams } from '../../../src/protocol/designs.js';
import { REPAIRS, type Repair, type RepairsResult } from '../../../src/protocol/repairs.js';
import { design } from '../../catalogue/kinds/design.js';
import { serverInProcess, useFakeTimers } from './in-process.js';

useFakeTimers();

const URI = 'file:///design/main.arch';
const TEXT =
  'let n = 1\nusers u { rate: 46/s }\napp_server api { replicas: n  time: 20ms }\nflow f { u -> api }\nexpect utilisation(api) < 40%\n';
const REQUEST = { uri: URI, run: 'r', expectation: { position: { line: 4, character: 0 } } };

test('a failing expectation has its cause in hovers and quick fixes on demand, and the first one makes it hold', async () => {
  const server = await serverInProcess({});
  await server.configure({ background: false });
  await server.write(URI, TEXT);
  const fixes = (line: number, triggerKind: CodeActionTriggerKind): Promise<CodeAction[]> =>
    server.connection.sendRequest('textDocument/codeAction', {
      textDocument: { uri: URI },
      range: { start: { line, character: 9 }, end: { line, character: 9 } },
      context: { diagnostics: [], only: ['quickfix'], triggerKind },
    });
  const whole = { start: { line: 4, character: 0 }, end: { line: 5, character: 0 } };
  const [hint] = await server.connection.sendRequest<InlayHint[]>('textDocument/inlayHint', { textDocument: { uri: URI }, range: whole });
  expect(JSON.stringify(hint?.tooltip)).toMatch(/Cause: flow f causes 100% of the work of api/);
  expect(server.failures(URI)[4]).toMatch(/flow f causes 100% of the work of api/);
  expect(await fixes(4, CodeActionTriggerKind.Automatic)).toEqual([]);
  await fixes(3, CodeActionTriggerKind.Invoked);
  expect(server.searches).toEqual([]);

  expect((await fixes(4, CodeActionTriggerKind.Invoked))[0]?.title).toMatch(/^Set `replicas: 3` on api/);
  // This request joins the search, and waits for its end.
  await server.connection.sendRequest(REPAIRS, REQUEST);
  const offered = await fixes(4, CodeActionTriggerKind.Invoked);
  expect(offered[0]?.title).toMatch(
    /^Set `replicas: 3` on api: holds, utilisation\(api\) from 92% to 30.7%, \+\$\d+\/mo \(changes the constant `n`\)$/,
  );
  expect(await fixes(4, CodeActionTriggerKind.Automatic)).toEqual(offered);
  expect(server.searches).toHaveLength(1);

  const edited = applyEdits(TEXT, offered[0]?.edit?.changes?.[URI] ?? []);
  expect(edited).toBe(TEXT.replace('n = 1', 'n = 3'));
  await server.write(URI, edited);
  expect(server.failures(URI)).toEqual({});
});

test('a code lens leads to the first failing expectation of its group, and the hover names an overload once', async () => {
  const server = await serverInProcess({ initializationOptions: { suggestsEdits: true, listsMetrics: true } });
  await server.configure({ background: false });
  const text = `users u { rate: 60/s }
expect cost() < $9k/mo
app_server api { replicas: 1  time: 20ms }
flow f { u -> api }
expect cost() < $8k/mo
expect p99(f) < 1s
`;
  const targets = async (): Promise<unknown> =>
    (await server.connection.sendRequest<CodeLens[]>('textDocument/codeLens', { textDocument: { uri: URI } })).flatMap(
      ({ range, command }) => (command?.command === 'arch.suggestEdits' ? [[range.start.line, command.arguments]] : []),
    );
  await server.write(URI, text);
  expect(await targets()).toEqual([[4, [{ uri: URI, position: { line: 5, character: 0 } }]]]);
  // The editor shows the finding above the hover, so only one of them has the verdict and its cause.
  expect(server.failures(URI)[5]).toContain('api is overloaded');
  for (const column of [1, 8]) expect(await server.hover(URI, 5, column)).not.toMatch(/overloaded|fails/);
  expect(await server.hover(URI, 5, 1)).toMatch(/^Solved/);
  await server.write(URI, text.replace('expect p99', '// arch-ignore expectation/fails: known\nexpect p99'));
  const hover = await server.hover(URI, 6, 8);
  expect(hover.match(/api is overloaded/gi)).toEqual(['api is overloaded']);
  expect(hover.match(/overloaded(?!:).*/g)).toEqual(['overloaded, fails']);
  await server.write(URI, text.replace('replicas: 1', 'replicas: 4'));
  expect(await targets()).toEqual([]);
});

test('a scenario has the lens Simulate, and a failed one also Fix', async () => {
  const server = await serverInProcess({ initializationOptions: { suggestsEdits: true, rehearses: true } });
  await server.configure({});
  await server.write(
    URI,
    `users u { rate: 5/s }  app_server api { time: 1ms }  flow f { u -> api }
scenario calm { duration: 20s  expect errors(f) < 20% }
scenario down { duration: 20s  at 5s: fail api  expect errors(f) < 20% }`,
  );
  const lenses = async (): Promise<unknown> =>
    (await server.connection.sendRequest<CodeLens[]>('textDocument/codeLens', { textDocument: { uri: URI } })).map(
      ({ range, command }) => `${range.start.line} ${command?.title}`,
    );
  (await server.afterPause(URI))?.run();
  await expect.poll(lenses).toEqual(['1 $(play) Simulate', '2 $(play) Simulate', '2 Fix']);
  const link = `[Rehearse](command:arch.rehearse?${encodeURIComponent(JSON.stringify([{ uri: URI, scenario: 'calm' }]))})`;
  for (const column of [2, 10]) expect(await server.hover(URI, 1, column)).toContain(link);
});

test('the quick fix of a rule gets its price only on request', async () => {
  const server = await serverInProcess({});
  await server.configure({ background: false });
  await server.write(URI, 'users u { rate: 250/s }\napp_server api { replicas: 2  cores: 1  time: 10ms }\nflow f { u -> api }\n');
  const titleOf = async (triggerKind: CodeActionTriggerKind): Promise<string | undefined> => {
    const [first] = await server.connection.sendRequest<CodeAction[]>('textDocument/codeAction', {
      textDocument: { uri: URI },
      range: { start: { line: 1, character: 0 }, end: { line: 1, character: 40 } },
      context: { diagnostics: [], only: ['quickfix'], triggerKind },
    });
    return first?.title;
  };
  expect(await titleOf(CodeActionTriggerKind.Automatic)).toBe('Set `replicas: 4` on api');
  expect(server.searches).toEqual([]);
  await titleOf(CodeActionTriggerKind.Invoked);
  await expect.poll(() => titleOf(CodeActionTriggerKind.Automatic)).toMatch(/^Set `replicas: 4` on api \(\+\$72[.\d]*\/mo\)$/);
  expect(server.searches).toHaveLength(1);
});

test('repairs arrive before the search ends', async () => {
  const server = await serverInProcess({});
  await server.configure({ background: false });
  await server.write(URI, TEXT);
  const arrived: Repair[] = [];
  server.connection.onNotification(PROGRESS, ({ repairs = [] }: ProgressParams) => {
    arrived.push(...repairs);
  });
  const result = await server.connection.sendRequest<RepairsResult>(REPAIRS, REQUEST);
  expect(arrived[0]).toMatchObject({ holds: true, outcome: expect.stringMatching(/^holds, .* to 30.7%, \+\$/) as string });
  expect(applyEdits(TEXT, arrived[0]?.edit.changes?.[URI] ?? [])).toBe(TEXT.replace('n = 1', 'n = 3'));
  expect(result.ok && result.repairs[0]).toMatchObject({ holds: true, steps: ['Set `replicas: 3` on api'] });
});

test('a search ends when its last request is cancelled', async () => {
  const thread = { post: vi.fn(), onReply: vi.fn(), onLost: vi.fn(), kill: vi.fn() };
  const search = new RepairSearch(new WorkerPool(() => thread, { limit: 1, idle: 0 }), {} as never, new AbortController().signal);
  const requests = [new AbortController(), new AbortController()].map((each) => [each, search.follow(vi.fn(), each.signal)] as const);
  for (const [request, answer] of requests) {
    expect(thread.kill).not.toHaveBeenCalled();
    request.abort();
    await answer;
  }
  expect(thread.kill).toHaveBeenCalledOnce();
  expect(search.error).toBe('The search was cancelled.');
});

test('the gain of a fix starts at the value of the run that asks, also after the search for another run', async () => {
  const server = await serverInProcess({});
  await server.configure({ background: false });
  await server.write(URI, TEXT);
  const [verdict] = solveArchitecture(await design(TEXT)).expectations;
  for (const value of [0.92, 0.93]) {
    const expectation = { scenario: null, verdicts: [{ ...verdict, value }], index: 0 };
    const result = await server.connection.sendRequest<RepairsResult>(REPAIRS, { ...REQUEST, expectation });
    expect(result.ok && result.repairs[0]?.gain).toContain(`from ${100 * value}% to`);
  }
});
