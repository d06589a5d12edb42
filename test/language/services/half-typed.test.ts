import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { CodeAction } from 'vscode-languageserver';
import { apply, editor } from './editor.js';

const DESIGN = `users u { rate: 500/s }
app_server api { replicas: 2  time: 10ms  concurrency: 1 }
sql_database db {
  replicas: 1
}
u -> api -> db
`;

/** Opens the design, changes its text, and returns the requests at a word of the new text. */
async function after(text: string, word: string) {
  const { services, document, change } = await editor(DESIGN);
  await change(text);
  const textDocument = { uri: document.uri.toString() };
  const position = document.textDocument.positionAt(text.indexOf(word) + 1);
  const range = { start: position, end: position };
  const actions = await services.lsp.CodeActionProvider?.getCodeActions(document, { textDocument, range, context: { diagnostics: [] } });
  return {
    hover: await services.lsp.HoverProvider?.getHoverContent(document, { textDocument, position }),
    fixed: (title: RegExp): string | undefined => {
      const edits = (actions as CodeAction[]).find((action) => title.test(action.title))?.edit?.changes?.[textDocument.uri];
      return edits && apply(text, edits);
    },
  };
}

describe('while a line is half typed', () => {
  test.each([
    ['below', `${DESIGN}expect p99(`],
    ['above', `expect p99(\n\n${DESIGN}`],
    ['above and below', `// note\n${DESIGN}expect p99(`],
  ])('the fixes of unchanged lines edit the right place: %s', async (_, text) => {
    expect((await after(text, 'api {')).fixed(/replicas/)).toBe(text.replace('replicas: 2', 'replicas: 8'));
    expect((await after(text, 'db {')).fixed(/backup/)).toBe(text.replace('replicas: 1\n', 'replicas: 1\n  backup: on\n'));
  });

  test('a component with the half-typed line has no outdated fix', async () => {
    expect((await after(DESIGN.replace('  replicas: 1', '  storage:\n  replicas: 1 +'), 'db {')).fixed(/backup/)).toBeUndefined();
  });

  test('the hover keeps its metrics', async () => {
    expect(JSON.stringify((await after(`${DESIGN}expect p99(`, 'api {')).hover)).toContain('utilisation');
  });
});

test('each closing brace that is removed from a design is reported at its opening brace, and the fix repairs the design', async () => {
  const text = readFileSync('examples/shop.arch', 'utf8');
  const { document, change, actions } = await editor(text);
  const open: number[] = [];
  const code = text.replace(/\/\/.*/g, (comment) => ' '.repeat(comment.length));
  const pairs = [...code.matchAll(/[{}]/g)].flatMap(({ 0: brace, index }) => {
    if (brace === '}') return [[open.pop() ?? 0, index] as const];
    open.push(index);
    return [];
  });
  expect(pairs.length).toBeGreaterThan(20);
  for (const [start, end] of pairs) {
    const broken = text.slice(0, end) + text.slice(end + 1);
    await change(broken);
    const errors = (document.diagnostics ?? []).filter(({ severity }) => severity === 1);
    const { line } = document.textDocument.positionAt(start);
    expect(errors.map(({ message, range }) => [message, range.start.line])).toEqual([['This `{` is never closed', line]]);
    const [fix] = (await actions('syntax')) as CodeAction[];
    const repaired = apply(broken, fix?.edit?.changes?.[document.uri.toString()] ?? []);
    const words = (each: string): string => each.replace(/\/\/.*|\s/g, '');
    expect(words(repaired)).toBe(words(text));
  }
});
