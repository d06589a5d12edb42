import { expect, test } from 'vitest';
import { decode, encode } from '../../../src/features/shards/codec.js';

test('a part keeps every bit of its numbers and texts', () => {
  const data = {
    numbers: [Infinity, -Infinity, NaN, -0, 0.1 + 0.2],
    bins: Uint32Array.of(0, 7),
    none: new Uint32Array(),
    text: '\u0000number 1',
  };
  expect(decode(encode(data))).toEqual(data);
});
