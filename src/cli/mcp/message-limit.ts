import { Transform } from 'node:stream';

/** Maximum size of a message, in bytes. Two designs of the largest size fit into it. */
export const MAX_MESSAGE = 16 * 2 ** 20;

const NEWLINE = 0x0a;
/** Bytes that are kept from each end of a message that is too large. */
const END = 512;

const ID = String.raw`"id"\s*:\s*(-?\d{1,15}|"[^"\\\u0000-\u001f]*")`;
const OTHER = String.raw`"(?:jsonrpc|method)"\s*:\s*"[^"]*"`;
/** The id of a request stands before or after its parameters. */
const ID_FIRST = new RegExp(String.raw`^\s*\{\s*(?:${OTHER}\s*,\s*)*${ID}`);
const ID_LAST = new RegExp(String.raw`,\s*${ID}(?:\s*,\s*${OTHER})*\s*\}\s*$`);

/**
 * Passes lines on, and drops those above the limit without storing them. The SDK would close the connection instead. `onDropped` gets the id
 * of the request, if it has one, and its size.
 */
export function limitMessages(limit: number, onDropped: (id: string | number | null, size: number) => void): Transform {
  let parts: Buffer[] = [];
  let size = 0;
  let head = '';
  const add = (part: Buffer): void => {
    parts.push(part);
    size += part.length;
    if (size <= limit) return;
    const held = Buffer.concat(parts);
    head ||= held.toString('utf8', 0, END);
    parts = [held.subarray(-END)];
  };
  return new Transform({
    transform(chunk: Buffer, _encoding, done): void {
      let start = 0;
      for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE, start)) {
        add(chunk.subarray(start, end + 1));
        const line = Buffer.concat(parts);
        if (size <= limit) this.push(line);
        else onDropped(idOf(head, line.toString('utf8')), size);
        [parts, size, head, start] = [[], 0, '', end + 1];
      }
      add(chunk.subarray(start));
      done();
    },
  });
}

function idOf(head: string, tail: string): string | number | null {
  const id = (ID_FIRST.exec(head) ?? ID_LAST.exec(tail))?.[1];
  return id === undefined ? null : id.startsWith('"') ? id.slice(1, -1) : Number(id);
}
