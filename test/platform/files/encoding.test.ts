import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeText, encodeText, type DecodedText, type StoredForm } from '../../../src/platform/files/encoding.js';

const bytes = (...values: number[]) => Uint8Array.from(values);
const text = 'cache ü "→"\r\nusers u\r\n';
const utf16be = Buffer.from(text, 'utf16le').swap16();

it.each<[string, Uint8Array, StoredForm]>([
  ['UTF-8', Buffer.from(text), { encoding: 'utf-8', mark: false, lineEnd: '\r\n' }],
  [
    'UTF-8 with a byte-order mark',
    Buffer.concat([bytes(0xef, 0xbb, 0xbf), Buffer.from(text)]),
    { encoding: 'utf-8', mark: true, lineEnd: '\r\n' },
  ],
  ['UTF-16LE', Buffer.concat([bytes(0xff, 0xfe), Buffer.from(text, 'utf16le')]), { encoding: 'utf-16le', mark: true, lineEnd: '\r\n' }],
  ['UTF-16BE', Buffer.concat([bytes(0xfe, 0xff), utf16be]), { encoding: 'utf-16be', mark: true, lineEnd: '\r\n' }],
])('reads %s and writes the same bytes again', (_, stored, form) => {
  expect(decodeText(stored)).toEqual({ text, form });
  expect(Buffer.from(encodeText(text, form))).toEqual(Buffer.from(stored));
});

it('keeps the most frequent line ending, also for text that was formatted with line feeds', () => {
  const read = decodeText(Buffer.from('a\r\nb\r\nc\n')) as DecodedText;
  expect(read).toMatchObject({ form: { lineEnd: '\r\n' } });
  expect(Buffer.from(encodeText('a\nb\n', read.form)).toString()).toBe('a\r\nb\r\n');
  expect(decodeText(Buffer.from('a\nb\r\nc\n'))).toMatchObject({ form: { lineEnd: '\n' } });
});

it.each([
  ['a zero byte', bytes(0x61, 0, 0x62)],
  ['Windows-1252', bytes(0x61, 0xfc, 0x62)],
  ['half a character of UTF-16', bytes(0xff, 0xfe, 0x00, 0xd8)],
])('rejects a file with %s, and names the step', (_, stored) => {
  expect(decodeText(stored)).toEqual({ error: 'is not a text file in UTF-8; save it as UTF-8' });
});

it('encodes and decodes any text without a change', async () => {
  const forms = fc.record({ encoding: fc.constantFrom('utf-16le', 'utf-16be', 'utf-8'), lineEnd: fc.constant('\n') });
  const plain = fc.string({ unit: 'grapheme' }).filter((each) => !/[\0\r]/.test(each));
  await fc.assert(
    fc.property(plain, forms, (each, form) => {
      expect(decodeText(encodeText(each, { ...form, mark: true }))).toMatchObject({ text: each });
    }),
    { seed: 7, numRuns: 200 },
  );
});
