// Browsers have only an asynchronous decoder. The entry of fflate for Node would load threads.
import { Inflate } from 'fflate/browser';
import { checkLimit } from '../limits.js';

/** Packed bytes between two checks of the limit. They unpack to at most 17 MB. */
const STEP = 2 ** 14;
/** This many packed bytes without output are past the end of the data, where fflate would collect them in quadratic time. */
const MAX_IDLE = 2 ** 17;

/** Unpacks raw DEFLATE data, and throws for damaged data. `spent` bytes of the limit are used already. */
export function inflate(input: Uint8Array, spent = 0): Uint8Array {
  const parts: { readonly offset: number; readonly bytes: Uint8Array }[] = [];
  let size = 0;
  let idle = 0;
  const stream = new Inflate((bytes) => {
    parts.push({ offset: size, bytes });
    size += bytes.length;
    idle = bytes.length > 0 ? 0 : idle + STEP;
    checkLimit('unpacked', spent + size);
  });
  for (let start = 0, isLast = false; !isLast; start += STEP) {
    isLast = start + STEP >= input.length || idle >= MAX_IDLE;
    stream.push(input.subarray(start, start + STEP), isLast);
  }
  const output = new Uint8Array(size);
  for (const { offset, bytes } of parts) output.set(bytes, offset);
  return output;
}
