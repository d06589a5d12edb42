import { TEXTS_AND_COMMENTS } from '../parser/comments.js';
import type { Architecture, Finding, Span, Suppression } from '../../src/model/index.js';
import type { Report } from '../validation/report.js';
import type { ArchDocument } from '../workspace/imports.js';

const WORD = 'arch-ignore';

/**
 * Removes the findings of the language that the design suppresses. Suppressions that were used are also removed from the architecture.
 * Otherwise the check of the design rules would report them as unused.
 */
export function applySuppressions(
  findings: readonly Finding[],
  architecture: Architecture,
): { findings: readonly Finding[]; architecture: Architecture } {
  const { suppressions } = architecture;
  if (suppressions.length === 0) return { findings, architecture };
  const used = new Set<Suppression>();
  const remaining = findings.filter((finding) => {
    const suppression = suppressions.find((each) => each.code === finding.code && appliesTo(each, suppressions, finding));
    if (suppression) used.add(suppression);
    return !suppression;
  });
  return { findings: remaining, architecture: { ...architecture, suppressions: suppressions.filter((each) => !used.has(each)) } };
}

function appliesTo(suppression: Suppression, all: readonly Suppression[], { source }: Finding): boolean {
  if (suppression.scope === 'environment') return true;
  return source.file === suppression.source.file && source.start.line === suppressedLine(suppression, all);
}

/** The line that a suppression applies to: the next one that is not a suppression itself. */
export function suppressedLine({ source }: Suppression, all: readonly Suppression[]): number {
  let line = source.start.line + 1;
  while (all.some((other) => other.source.file === source.file && other.source.start.line === line)) line++;
  return line;
}

/** The comments `// arch-ignore CODE: reason` of a file. A comment without a code or a reason suppresses nothing. */
export function suppressionsOf(document: ArchDocument, report: Report): Suppression[] {
  const text = document.textDocument.getText();
  if (!text.includes(WORD)) return [];
  const file = document.uri.toString();
  const found: Suppression[] = [];
  for (const token of text.matchAll(TEXTS_AND_COMMENTS)) {
    const suppression = token[0].startsWith('//') ? parseSuppression(token[0]) : null;
    if (!suppression) continue;
    const start = document.textDocument.positionAt(token.index);
    const source = { file, start, end: { line: start.line, character: start.character + token[0].length } };
    const { code, reason } = suppression;
    if (code === '') report.warning('suppression', 'This comment suppresses no rule: write `// arch-ignore CODE: reason`', source);
    else if (reason === '')
      report.warning('suppression', `This comment suppresses no rule without a reason: write \`// arch-ignore ${code}: reason\``, source);
    else {
      const character = start.character + token[0].indexOf(code, token[0].indexOf(WORD) + WORD.length);
      const codeSource = { file, start: { ...start, character }, end: { ...start, character: character + code.length } };
      found.push({ code, reason, source, codeSource, whole: lineSpan(source, text.slice(token.index - start.character, token.index)) });
    }
  }
  return found;
}

function lineSpan(source: Span, before: string): Span {
  const { start, end } = source;
  const character = before.trimEnd().length;
  return { ...source, start: { line: start.line, character }, end: character === 0 ? { line: end.line + 1, character } : end };
}

function parseSuppression(comment: string): { readonly code: string; readonly reason: string } | null {
  const words = comment.slice(2).trim();
  const rest = words.slice(WORD.length);
  if (!words.startsWith(WORD) || /^[^\s:]/.test(rest)) return null;
  const colon = rest.indexOf(':');
  const [code = ''] = (colon < 0 ? rest : rest.slice(0, colon)).trim().split(/\s/);
  return { code, reason: colon < 0 ? '' : rest.slice(colon + 1).trim() };
}
