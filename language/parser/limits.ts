import type { LexerError } from './lexer-error.js';

/** Maximum length of a file, in characters. Longer files are not written by hand, and an editor would freeze on them. */
export const MAX_LENGTH = 5 * 1024 * 1024;
/** Maximum depth of nested brackets and paths. Functions that visit the tree call themselves once per level. */
export const MAX_DEPTH = 100;
/** Maximum number of syntax errors. After the last one, the parser skips the rest of the file. */
export const MAX_SYNTAX_ERRORS = 100;

/** The error of a text that exceeds a limit and is not parsed. Null for any other text. The time is linear in the length of the text. */
export function limitError(text: string): LexerError | null {
  if (text.length > MAX_LENGTH) {
    // Rounded up, so that a size above the limit never equals it.
    const size = (Math.ceil((10 * text.length) / 1024 / 1024) / 10).toFixed(1);
    return errorAt(
      text,
      0,
      'too-large',
      `The file has ${size} MiB; the limit is ${MAX_LENGTH / 1024 / 1024} MiB. Split the file and import the parts`,
    );
  }
  const binary = text.indexOf('\0');
  if (binary >= 0) return errorAt(text, binary, 'not-text', 'The file is not text: it contains a NUL character');
  const deep = findTooDeep(text);
  if (deep >= 0) return errorAt(text, deep, 'too-deep', `Brackets or paths are nested more than ${MAX_DEPTH} levels deep`);
  return null;
}

/** The offset of the first bracket or dot beyond the maximum depth, or -1. Texts and comments are skipped. */
function findTooDeep(text: string): number {
  let depth = 0;
  // Dots since the last other sign. Each segment of a path is one level of the tree.
  let dots = 0;
  for (let offset = 0; offset < text.length; offset++) {
    switch (text.charCodeAt(offset)) {
      case 0x28: // (
        if (++depth > MAX_DEPTH) return offset;
        break;
      case 0x7b: // {
      case 0x5b: // [
        if (++depth > MAX_DEPTH) return offset;
        dots = 0;
        break;
      case 0x7d: // }
      case 0x5d: // ]
      case 0x29: // )
        if (depth > 0) depth--;
        break;
      case 0x2e: // .
        if (++dots > MAX_DEPTH) return offset;
        break;
      case 0x2c: // ,
      case 0x3a: // :
      case 0x3c: // <
      case 0x3d: // =
      case 0x3e: // >
      case 0x7c: // |
        dots = 0;
        break;
      case 0x22: // "
        offset = endOfText(text, offset);
        break;
      case 0x2f: // /
        offset = endOfComment(text, offset);
        break;
    }
  }
  return -1;
}

function endOfText(text: string, start: number): number {
  for (let offset = start + 1; offset < text.length; offset++) {
    const code = text.charCodeAt(offset);
    if (code === 0x5c) offset++;
    else if (code === 0x22 || code === 0x0a || code === 0x0d) return offset;
  }
  return text.length;
}

function endOfComment(text: string, start: number): number {
  const next = text.charCodeAt(start + 1);
  if (next === 0x2f) {
    const end = text.indexOf('\n', start);
    return end < 0 ? text.length : end;
  }
  if (next === 0x2a) {
    const end = text.indexOf('*/', start + 2);
    return end < 0 ? text.length : end + 1;
  }
  return start;
}

function errorAt(text: string, offset: number, code: string, message: string): LexerError {
  let line = 1;
  let begin = 0;
  for (let newline = text.indexOf('\n'); newline >= 0 && newline < offset; newline = text.indexOf('\n', newline + 1)) {
    line++;
    begin = newline + 1;
  }
  return { code, message, offset, line, column: offset - begin + 1, length: 1 };
}
