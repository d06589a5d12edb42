import { URI } from 'langium';
import * as fc from 'fast-check';
import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { format } from '../../../language/index.js';
import { MAX_DEPTH, MAX_LENGTH } from '../../../language/parser/limits.js';
import { MAX_FINDINGS } from '../../../language/validation/report.js';
import { problems, read, services } from '../reading.js';
import { randomFile } from '../random-files.js';
import { isCampaign, runs } from '../../support/campaign.js';
import { sampled } from '../../support/sample.js';

const SHOP = readFileSync(new URL('../../../examples/shop.arch', import.meta.url), 'utf8');

/** Loads any text. Loading must end without an exception, and all findings must be inside the text. */
async function loadsSafely(text: string): Promise<void> {
  const { architecture, findings } = await read(text);
  expect(architecture === null).toBe(findings.some(({ severity }) => severity === 'error'));
  const lines = text.split(/\r\n|\n|\r/).length;
  for (const { message, source } of findings) {
    expect(message).not.toBe('');
    expect(message).not.toContain('undefined');
    expect(source.start.line).toBeLessThan(lines);
    expect(source.end.line * 1e6 + source.end.character).toBeGreaterThanOrEqual(source.start.line * 1e6 + source.start.character);
  }
  const formatted = format(text);
  if (formatted !== null) expect(format(formatted)).toBe(formatted);
}

describe('a file that is not an architecture', () => {
  test('an empty file has no findings', async () => {
    for (const text of ['', ' ', '\n\n', '\t', '\uFEFF', '// nothing']) expect(await problems(text)).toEqual([]);
  });
  test('a binary file gets one finding', async () => {
    const bytes = Buffer.from(Array.from({ length: 100_000 }, (_, index) => (index * 7919) % 256));
    const { findings } = await read(bytes.toString('latin1'));
    expect(findings.map(({ code }) => code)).toEqual(['not-text']);
  });
  test('bytes without a NUL character are loaded without an exception', async () => {
    const bytes = Buffer.from(Array.from({ length: 100_000 }, (_, index) => ((index * 7919 + (index >> 3) * 31) % 255) + 1));
    await loadsSafely(bytes.toString('latin1'));
  });
  test('a file of 50 MB is rejected before the lexer reads it, with one finding', async () => {
    const text = 'cache c { ttl: 5m }\n'.repeat(2_621_440);
    const tokenize = vi.spyOn(services.parser.Lexer, 'tokenize');
    onTestFinished(() => tokenize.mockRestore());
    const { findings, architecture } = await read(text);
    expect(architecture).toBeNull();
    expect(findings.map(({ code }) => code)).toEqual(['too-large']);
    expect(findings[0]?.message).toBe('The file has 50.0 MiB; the limit is 5 MiB. Split the file and import the parts');
    expect(tokenize.mock.calls.map(([input]) => input.length)).toContain(0);
    expect(tokenize.mock.calls.filter(([input]) => input.startsWith('cache c'))).toHaveLength(0);
    expect(text.length).toBeGreaterThan(MAX_LENGTH);
  });
  test('a file that was rejected is loaded when it is small again', async () => {
    expect(await problems('x'.repeat(MAX_LENGTH + 1))).toHaveLength(1);
    expect(await problems('cache c')).toEqual([]);
  });
});

describe('brackets and paths that are nested too deeply are rejected', () => {
  test.each([
    ['braces', '{'.repeat(10_000)],
    ['blocks', `flow f { ${'parallel { '.repeat(10_000)}`],
    ['lists', `cache c { tags: ${'['.repeat(10_000)} }`],
    ['calls', `cache c { time: ${'f('.repeat(10_000)} }`],
    ['paths', `a${'.a'.repeat(10_000)} -> b`],
    ['paths with numbers', `a${'.a(1)'.repeat(10_000)} -> b`],
  ])('%s', async (_, text) => {
    expect((await read(text)).findings.map(({ code }) => code)).toEqual(['too-deep']);
  });
  test('brackets in texts and comments do not count', async () => {
    expect(await problems(`// ${'{'.repeat(1000)}\n/* ${'['.repeat(1000)} */\ncache c "${'('.repeat(1000)}"`)).toEqual([]);
  });
  test('the maximum depth is allowed', async () => {
    const blocks = MAX_DEPTH - 1;
    expect(await problems(`users u\ncache c\nflow f { u -> c ${'parallel { '.repeat(blocks)} c -> c ${'}'.repeat(blocks)} }`)).toEqual([]);
  });
});

/** Repetitions of a part. Both numbers are enough to overflow the stack of a recursive reader. */
const MANY = runs(10_000, 20_000);

describe('long files of one repeated part are loaded before the timeout', () => {
  const FILES = [
    ['stray braces', '}'.repeat(100_000)],
    ['stray braces on lines', '}\ncache c\n'.repeat(MANY)],
    ['open quotes', '"\n'.repeat(MANY)],
    ['backslashes', '"\\'.repeat(100_000)],
    ['words', 'a '.repeat(MANY)],
    ['lines of one word', 'a\n'.repeat(MANY)],
    ['a long word', 'a'.repeat(1_000_000)],
    ['a long number', '1'.repeat(1_000_000)],
    ['a long chain', `users u\ncache c\nflow f { u${' -> c'.repeat(MANY)} }`],
    ['comments', `${'// x\n'.repeat(150_000)}cache c`],
    ['comments between words', '/* x */ a /* y */ b\n'.repeat(10_000)],
    ['open comments', '/*'.repeat(100_000)],
    ['unknown names', `users u\n${Array.from({ length: 5000 }, (_, index) => `u -> nobody${index}\n`).join('')}`],
    [
      'kinds that extend each other',
      `kind k0\n${Array.from({ length: 5000 }, (_, index) => `kind k${index + 1} extends k${index}\n`).join('')}`,
    ],
    [
      'types that are aliases of each other',
      `type t0 = number\n${Array.from({ length: 3000 }, (_, index) => `type t${index + 1} = t${index}\n`).join('')}kind k extends component { property p: t3000 = 3 }\nk x`,
    ],
  ];

  test.each(sampled('long files', FILES, 1, ([name]) => name))(
    '%s',
    async (_, text) => {
      await loadsSafely(text);
    },
    60_000,
  );

  test('findings beyond the maximum are only counted', async () => {
    const { findings } = await read('cache c\n'.repeat(5000));
    expect(findings).toHaveLength(MAX_FINDINGS + 1);
    expect(findings.at(-1)).toMatchObject({
      code: 'more',
      severity: 'info',
      message: `${4999 - MAX_FINDINGS} more findings are not shown`,
    });
  });
});

describe('characters', () => {
  test('line and paragraph separators of Unicode are white space, and start no new line', async () => {
    expect(await problems('cache c { ttl: 5m }\u2028cache d\u2029cache e { owner: "a\u2028b" }')).toEqual([]);
  });
  test('a NUL character is reported at its position', async () => {
    const { findings } = await read('cache c\ncache \u0000d');
    expect(findings.map(({ code, source }) => [code, source.start])).toEqual([['not-text', { line: 1, character: 6 }]]);
  });
  test('the line ends of every system are allowed', async () => {
    expect(await problems(SHOP.replaceAll('\n', '\r\n'))).toEqual([]);
    expect(await problems(SHOP.replaceAll('\n', '\r'))).toEqual([]);
    expect(await problems(`\uFEFF${SHOP}`)).toEqual([]);
  });
  test('a title can contain any character', async () => {
    const { architecture } = await read('cache c "💥 <img onerror=alert(1)> ${x} \\"q\\" \\\\ é 缓存 \u202e"');
    expect(architecture?.components[0]?.title).toBe('💥 <img onerror=alert(1)> ${x} "q" \\ é 缓存 \u202e');
  });
});

/** Every token in a campaign, and every eleventh of them otherwise. */
const STEP = isCampaign ? 1 : 11;

test('the shop example is loaded without an exception when it is cut at or inside any token', async () => {
  const offsets = new Set<number>();
  for (const { startOffset, image } of services.parser.Lexer.tokenize(SHOP).tokens) {
    offsets
      .add(startOffset)
      .add(startOffset + Math.ceil(image.length / 2))
      .add(startOffset + image.length);
  }
  expect(offsets.size).toBeGreaterThan(800);
  const cuts = [...offsets].filter((_, index) => index % STEP === 0);
  for (const offset of sampled('cuts of the shop', cuts, 30)) await loadsSafely(SHOP.slice(0, offset));
});

test('the shop example is loaded without an exception when any token is missing', async () => {
  const { tokens } = services.parser.Lexer.tokenize(SHOP);
  const missing = tokens.filter((_, index) => index % STEP === 0);
  for (const { startOffset, image } of sampled('missing tokens', missing, 15, (token) => String(token.startOffset)))
    await loadsSafely(SHOP.slice(0, startOffset) + SHOP.slice(startOffset + image.length));
});

describe('random texts are loaded without an exception', () => {
  const word = fc.constantFrom(
    ...[
      'cache',
      'flow',
      'kind',
      'property',
      'view',
      'scenario',
      'expect',
      'at',
      'on',
      'miss',
      'fail',
      'from',
      'to',
      'by',
      'for',
      'per',
      'type',
      'import',
      'parallel',
      'repeat',
    ],
    ...[
      'a',
      'b',
      'orders',
      'ttl',
      'in',
      '__proto__',
      'constructor',
      'default',
      'zone',
      'zipf',
      'text',
      'number',
      'component',
      'extends',
      'abstract',
      'architecture',
    ],
    ...['{', '}', '[', ']', '(', ')', ':', ',', '.', '..', '->', '~>', '=', '|', '*', '<', '>=', '==', '\n', '\n', '\n', ' '],
    ...[
      '5m',
      '30%',
      '250mz',
      '1.5',
      '20:00',
      '"text"',
      '"',
      '// c\n',
      '/* c */',
      '/*',
      '\\',
      '\u2028',
      'é',
      '💥',
      '$40k/mo',
      '9'.repeat(400),
    ],
  );
  const randomWords = fc.array(word, { maxLength: 60 }).map((words) => words.join(' '));
  const randomEdits = fc.tuple(randomFile, fc.nat(), fc.nat(), word).map(([text, from, length, each]) => {
    const start = from % (text.length + 1);
    return text.slice(0, start) + each + text.slice(start + (length % 20));
  });

  test('words of the language', async () => {
    await fc.assert(fc.property(randomWords, loadsSafely), { seed: 1, numRuns: runs(200, 8000) });
  });
  test('edits of valid files', async () => {
    await fc.assert(fc.property(randomEdits, loadsSafely), { seed: 2, numRuns: runs(80, 4000) });
  });
  test('any characters', async () => {
    await fc.assert(fc.property(fc.string({ unit: 'binary', maxLength: 200 }), loadsSafely), { seed: 3, numRuns: runs(200) });
  });
});

test('a refused text stays the text of its document', () => {
  const text = `cache c\n${'('.repeat(200)}`;
  const document = services.shared.workspace.LangiumDocumentFactory.fromString(text, URI.parse('file:///deep.arch'));
  expect([document.parseResult.lexerErrors.length, document.textDocument.getText()]).toEqual([1, text]);
});
