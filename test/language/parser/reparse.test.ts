import { CstUtils, type ParseResult } from 'langium';
import { describe, expect, test } from 'vitest';
import type { Document } from '../../../language/generated/ast.js';
import { reparse } from '../../../language/parser/reparse.js';
import { services } from '../reading.js';

const parser = services.parser.LangiumParser;
const TEXT = `import "other.arch"
architecture shop
users u { rate: 1/s }
region r
// A comment.
app_server a { in: r }
cache b
cache c
sql_database d { replicas: 2 }
`;
const CACHES = Array.from({ length: 20 }, (_, index) => `cache c${index} {\n  ttl: 5m\n}\n`).join('');

/**
 * Replaces the first `what` in the text and reparses it. Returns the old statements, the result, and the number of characters that were
 * parsed.
 */
function change(what: string, by: string, text = TEXT) {
  const before = parser.parse<Document>(text);
  const elements = [...before.value.elements];
  let read = 0;
  const parse = parser.parse.bind(parser);
  parser.parse = (input, options) => {
    read += input.length;
    return parse(input, options);
  };
  let result: ParseResult<Document> | null;
  try {
    result = reparse(before, text.replace(what, by), parser);
  } finally {
    parser.parse = parse;
  }
  return { before: elements, result, read };
}

describe('after a change of the text', () => {
  test('only the statements around the change are parsed, and all others are the same objects', () => {
    const { before, result, read } = change('cache b', 'cache bb { ttl: 5m }\ncache e');
    expect(result?.value.elements.map((each) => ('name' in each ? each.name : ''))).toEqual(['u', 'r', 'a', 'bb', 'e', 'c', 'd']);
    expect(result?.value.elements[0]).toBe(before[0]);
    expect(result?.value.elements[6]).toBe(before[5]);
    expect(result?.value.elements[6]?.$containerIndex).toBe(6);
    expect(result?.value.elements[6]?.$cstNode?.range.start).toEqual({ line: 9, character: 0 });
    expect(result?.value.elements[6]?.$cstNode?.text).toBe('sql_database d { replicas: 2 }');
    expect(result?.value.name).toBe('shop');
    expect(read).toBeLessThan(TEXT.length / 2);
  });

  test('other words in a comment keep every statement, and nothing is parsed', () => {
    const { before, result, read } = change('A comment.', 'Another { "comment');
    expect([read, result?.value.elements.every((each, index) => each === before[index])]).toEqual([0, true]);
  });

  test.each(['\n', '\r\n'])('every edit in and beside a comment gives the tokens of a full parse, with the line end %j', (lineEnd) => {
    const text = '// a\nregion r // b\n// c\ncache c\ncache d\n// d'.replaceAll('\n', lineEnd);
    const tokensOf = ({ value }: ParseResult) =>
      [...CstUtils.flattenCst(value.$cstNode)].map((each) => [each.tokenType.name, each.offset, each.text, each.range]);
    for (let at = 0; at <= text.length; at++)
      for (const typed of ['', 'x', '/', '{ "', lineEnd]) {
        const edited = text.slice(0, at) + typed + text.slice(typed === '' ? at + 1 : at);
        const { result } = change(text, edited, text);
        if (result) expect(tokensOf(result), edited).toEqual(tokensOf(parser.parse(edited)));
      }
  });

  test('the first and the last statement can change', () => {
    expect(change('"other.arch"', '"another.arch"').result?.value.imports[0]?.path).toBe('another.arch');
    expect(change('replicas: 2', 'replicas: 3').result?.value.elements.length).toBe(6);
  });

  test.each([
    ['a comment that contains the next statements', 'cache c10', '/* cache c10'],
    ['a bracket that contains all statements after it', 'cache c10 {', 'cache c10 { cache d {'],
    ['a NUL character', 'cache c10', 'cache c10\0'],
  ])('%s requires a parse of the whole text', (_, what, by) => {
    expect(change(what, by, CACHES).result).toBeNull();
  });

  test('a syntax error is found and removed without parsing distant statements', () => {
    for (const broken of ['ttl 5m', '} {\n  ttl: 5m', 'ttl: )', 'ttl: "5m', 'ttl: 5m\n  foo bar']) {
      const typed = CACHES.replace('ttl: 5m\n}\ncache c11', `${broken}\n}\ncache c11`);
      const { before, result, read } = change('c10 {\n  ttl: 5m', `c10 {\n  ${broken}`, CACHES);
      expect(result && errorsOf(result)).toEqual(errorsOf(parser.parse<Document>(typed)));
      expect(result?.value.elements.at(-1)).toBe(before.at(-1));
      expect(read).toBeLessThan(CACHES.length / 2);
      const fixed = change(`c10 {\n  ${broken}`, 'c10 {\n  ttl: 5m', typed);
      expect(fixed.result && errorsOf(fixed.result)).toEqual([]);
      expect(fixed.result?.value.elements.at(-1)).toBe(fixed.before.at(-1));
      expect(fixed.read).toBeLessThan(CACHES.length / 2);
    }
  });

  test('the errors of other statements are kept, at their new positions', () => {
    const text = `cache a { ttl 1m }\n${TEXT}cache e { ttl: 5m }\ncache f { eviction: }\ncache "g`;
    const { result } = change('cache b', 'cache b {\n  tt: ]\n}', text);
    const expected = parser.parse<Document>(text.replace('cache b', 'cache b {\n  tt: ]\n}'));
    expect(result && errorsOf(result)).toEqual(errorsOf(expected));
    expect(errorsOf(expected).length).toBeGreaterThan(3);
  });
});

/** The errors of the lexer and the parser, with their tokens. */
function errorsOf({ lexerErrors, parserErrors }: ParseResult): unknown[] {
  return [
    ...lexerErrors,
    ...parserErrors.map(({ message, token: { image, startOffset, endOffset, startLine, startColumn, endLine, endColumn } }) => {
      return { message, image, startOffset, endOffset, startLine, startColumn, endLine, endColumn };
    }),
  ];
}
