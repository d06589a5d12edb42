// DEFLATE: https://www.rfc-editor.org/rfc/rfc1951. Browsers have only an asynchronous decoder.
import { checkLimit } from '../limits.js';

/** A canonical Huffman code: the number of codes of each length, and the symbols in the order of their codes. */
interface Code {
  readonly counts: readonly number[];
  readonly symbols: readonly number[];
}

const LENGTH_ORDER = [16, 17, 18, 0, 8, 7, 9, 6, 10, 5, 11, 4, 12, 3, 13, 2, 14, 1, 15];

function codeOf(lengths: readonly number[]): Code {
  const byLength = Array.from({ length: 16 }, (): number[] => []);
  for (const [symbol, length] of lengths.entries()) if (length > 0) byLength[length]?.push(symbol);
  return { counts: byLength.map((own) => own.length), symbols: byLength.flat() };
}

const FIXED = [
  codeOf(Array.from({ length: 288 }, (_, symbol) => (symbol < 144 || symbol >= 280 ? 8 : symbol < 256 ? 9 : 7))),
  codeOf(Array.from({ length: 30 }, () => 5)),
] as const;

/** Unpacks raw DEFLATE data. Throws a `SyntaxError` for damaged data. `spent` bytes of the limit are used already. */
export function inflate(input: Uint8Array, spent = 0): Uint8Array {
  let output = new Uint8Array(1024);
  let size = 0;
  let position = 0;
  const damaged = (): never => {
    throw new SyntaxError('invalid DEFLATE data');
  };
  const bits = (count: number): number => {
    let value = 0;
    for (let bit = 0; bit < count; bit++, position++) value |= (((input[position >> 3] ?? damaged()) >> (position & 7)) & 1) << bit;
    return value;
  };
  const symbol = ({ counts, symbols }: Code): number => {
    for (let length = 1, code = 0, index = 0; length < 16; length++) {
      const count = counts[length] ?? 0;
      code = code * 2 + bits(1);
      if (code < count) return symbols[index + code] ?? damaged();
      code -= count;
      index += count;
    }
    return damaged();
  };
  const put = (byte: number): void => {
    if (size === output.length) {
      checkLimit('unpacked', spent + size);
      const larger = new Uint8Array(size * 2);
      larger.set(output);
      output = larger;
    }
    output[size++] = byte;
  };
  const dynamicCodes = (): readonly [Code, Code] => {
    const [literals, distances, count] = [bits(5) + 257, bits(5) + 1, bits(4) + 4];
    const written = LENGTH_ORDER.map((_, index) => (index < count ? bits(3) : 0));
    const code = codeOf(LENGTH_ORDER.map((_, each) => written[LENGTH_ORDER.indexOf(each)] ?? 0));
    const lengths: number[] = [];
    while (lengths.length < literals + distances) {
      const next = symbol(code);
      const length = next < 16 ? next : next === 16 ? (lengths.at(-1) ?? damaged()) : 0;
      for (let times = next < 16 ? 1 : next === 18 ? bits(7) + 11 : bits(next - 14) + 3; times > 0; times--) lengths.push(length);
    }
    return [codeOf(lengths.slice(0, literals)), codeOf(lengths.slice(literals))];
  };
  /** Lengths and distances are coded in ranges that double after each `step` symbols. */
  const ranged = (index: number, step: number): number => {
    const extra = Math.floor(index / step) - 1;
    return extra < 1 ? index : ((step + (index % step)) << extra) + bits(extra);
  };
  for (let isLast = false; !isLast;) {
    isLast = bits(1) === 1;
    const type = bits(2);
    if (type === 0) {
      position = (position + 7) & ~7;
      const length = bits(16);
      if (length + bits(16) !== 0xffff) damaged();
      for (let index = 0; index < length; index++) put(bits(8));
      continue;
    }
    const [literals, distances] = type === 1 ? FIXED : type === 2 ? dynamicCodes() : damaged();
    for (let next = symbol(literals); next !== 256; next = symbol(literals)) {
      if (next < 256) put(next);
      else {
        const length = next === 285 ? 258 : ranged(next - 257, 4) + 3;
        const distance = ranged(symbol(distances), 2) + 1;
        for (let index = 0; index < length; index++) put(output[size - distance] ?? damaged());
      }
    }
  }
  checkLimit('unpacked', spent + size);
  return output.subarray(0, size);
}
