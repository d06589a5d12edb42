// A file that was not read can declare any name and any kind. So while an import fails, no finding about a name and no fix of one is certain.
import type { Finding } from '../../src/model/index.js';
import type { ArchDocument } from '../workspace/imports.js';

/** An import, also a misspelt one. */
const IMPORT = /\bimport\b|\.arch\b|^\s*\w+\s+["']\.\.?\//i;

/** The findings of a text with a failed import: those of the imports, and the syntax errors. Only an import has a fix. Null when no import fails. */
export function findingsOfFailedImports(
  ofSyntax: readonly Finding[],
  ofImports: readonly Finding[],
  documents: readonly ArchDocument[],
): Finding[] | null {
  if (ofSyntax.length === 0 && ofImports.length === 0) return null;
  const texts = new Map(documents.map(({ uri, textDocument }) => [uri.toString(), textDocument]));
  const isInImport = ({ code, source: { file, start } }: Finding): boolean => {
    // Reading one line would index all lines of that file.
    if (code === 'too-large') return false;
    const row = texts.get(file)?.getText({ start: { line: start.line, character: 0 }, end: { line: start.line + 1, character: 0 } }) ?? '';
    return IMPORT.test(row.replace(/(?:^|\s)\/\/.*/, ''));
  };
  const fails = ofImports.some(({ severity }) => severity === 'error') || ofSyntax.some(isInImport);
  return fails ? [...ofSyntax.map((each) => (isInImport(each) ? each : { ...each, fixes: [] })), ...ofImports] : null;
}
