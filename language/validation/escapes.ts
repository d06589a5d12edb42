import { listed } from '../../src/base/index.js';
import { ESCAPES, quoteText, unquoteText, type Fix } from '../../src/model/index.js';
import { TEXTS_AND_COMMENTS } from '../parser/comments.js';
import type { ArchDocument } from '../workspace/imports.js';
import { replacementFix, type Report } from './report.js';

const NAMES: Readonly<Record<string, string>> = {
  '\\\\': 'one backslash',
  '\\n': 'a line break',
  '\\r': 'a carriage return',
  '\\t': 'a tab',
  '\\b': 'a backspace',
  '\\f': 'a form feed',
  '\\v': 'a vertical tab',
  '\\0': 'a null character',
};

/** The start of a Windows path: a drive, a variable, `.` or `..`. */
const WINDOWS_PATH = /["\s=;](?:[a-z]:|%\w+%|\.\.?)\\/i;
/** `"\\server\share"` */
const SERVER_PATH = /^"\\\\[\w.-]{2,}\\\w{2}/;

/** Reports escapes that were probably meant as backslashes, as in `"C:\temp"` and `"\bword\b"`. */
export function checkEscapes({ textDocument, uri }: ArchDocument, report: Report): void {
  const text = textDocument.getText();
  if (!text.includes('\\')) return;
  for (const { 0: quoted, index } of text.matchAll(TEXTS_AND_COMMENTS)) {
    const accidents = quoted.startsWith('"') ? accidentsIn(quoted) : [];
    if (accidents.length === 0) continue;
    const source = { file: uri.toString(), start: textDocument.positionAt(index), end: textDocument.positionAt(index + quoted.length) };
    const typed = quoted.replace(/\\./g, (pair) => (accidents.includes(pair) || !ESCAPES.has(pair) ? pair.replaceAll('\\', '\\\\') : pair));
    const same = quoteText(unquoteText(quoted));
    const fixes = [
      replacementFix(source, typed, 'Double the backslashes, so that the text keeps them'),
      ...(accidentsIn(same).length === 0 ? [replacementFix(source, same, `Keep the value: write \`${same}\``)] : []),
    ];
    const meanings = accidents.map((escape) => `\`${escape}\` is ${NAMES[escape] ?? `only \`${escape.slice(1)}\``}`);
    const message = `In this text, ${listed(meanings)}; write \`\\\\\` for each backslash`;
    report.warning('escape', message, source, ...fixes.map((fix): Fix => ({ ...fix, interactive: true })));
  }
}

function accidentsIn(quoted: string): string[] {
  const pairs = [...new Set(quoted.match(/\\./g))];
  // A writer who leaves one backslash single has probably doubled none.
  const isVerbatim = pairs.some((pair) => !ESCAPES.has(pair)) || SERVER_PATH.test(quoted);
  return pairs.filter((pair) => ESCAPES.has(pair) && pair !== '\\"' && (isVerbatim || isUnusual(pair, quoted)));
}

function isUnusual(escape: string, quoted: string): boolean {
  if (escape === '\\\\') return false;
  const isWhiteSpace = escape === '\\n' || escape === '\\t' || (escape === '\\r' && !/\\r\w/.test(quoted));
  return !isWhiteSpace || WINDOWS_PATH.test(quoted);
}
