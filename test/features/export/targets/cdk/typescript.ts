// Reads exported TypeScript with the compiler.
import { isArrayLiteralExpression, isStringLiteral, isVariableStatement } from 'typescript/ast';
import { API } from 'typescript/sync';
import { expect } from 'vitest';

const compiler = new API();

export function syntaxErrors(text: string): string[] {
  return (compiler.transpileModule(text, { reportDiagnostics: true }).diagnostics ?? []).map(({ text: message }) => message);
}

/** The values of string literals. Fails for a text that is anything else. */
export function readLiterals(literals: readonly string[]): string[] {
  const text = `const x = [${literals.join(',\n')}];`;
  expect(syntaxErrors(text)).toEqual([]);
  using parsed = compiler.createSourceFile('x.ts', text);
  const { statements } = parsed.sourceFile;
  expect(statements.length).toBe(1);
  const list = statements.find(isVariableStatement)?.declarationList.declarations[0].initializer;
  if (!list || !isArrayLiteralExpression(list) || !list.elements.every(isStringLiteral)) throw new Error(`Not string literals: ${text}`);
  return list.elements.map((element) => element.text);
}
