import { Transform } from 'node:stream';
import {
  INVALID_REQUEST,
  isJSONRPCRequest,
  PARSE_ERROR,
  parseJSONRPCMessage,
  PROTOCOL_VERSION_META_KEY,
  SUPPORTED_PROTOCOL_VERSIONS,
  UnsupportedProtocolVersionError,
  type JSONRPCErrorResponse,
  type JSONRPCMessage,
} from '@modelcontextprotocol/server';
import { MAX_LENGTH } from '../../../language/parser/limits.js';

/** Maximum size of a message, in bytes. Two designs of the largest size fit into it. */
export const MAX_MESSAGE = 16 * 2 ** 20;

/** The versions of the protocol in which each request names its version. The SDK exports only the earlier ones. */
export const REQUEST_VERSIONS: readonly string[] = ['2026-07-28'];

/** The answer to a message that the server does not process. It has no id when the message has none that can be read. */
export type Rejection = Omit<JSONRPCErrorResponse, 'jsonrpc'>;

const NEWLINE = 0x0a;
/** Bytes that are kept from each end of a message that is too large. */
const END = 512;

const ID = String.raw`"id"\s*:\s*(-?\d{1,15}|"[^"\\\u0000-\u001f]*")`;
const OTHER = String.raw`"(?:jsonrpc|method)"\s*:\s*"[^"]*"`;
/** The id of a request stands before or after its parameters. */
const ID_FIRST = new RegExp(String.raw`^\s*\{\s*(?:${OTHER}\s*,\s*)*${ID}`);
const ID_LAST = new RegExp(String.raw`,\s*${ID}(?:\s*,\s*${OTHER})*\s*\}\s*$`);

/**
 * Passes valid messages on, and rejects those that the SDK does not answer correctly: it closes the connection after a large message, ignores
 * an invalid one, and checks the version of the protocol in the first request only. A message above the limit is not stored.
 */
export function filterMessages(limit: number, onRejected: (rejection: Rejection) => void): Transform {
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
        const text = line.toString('utf8');
        const rejection = size <= limit ? rejectionOf(text) : { ...idOf(head, text), error: tooLarge(size, limit) };
        if (rejection) onRejected(rejection);
        else this.push(line);
        [parts, size, head, start] = [[], 0, '', end + 1];
      }
      add(chunk.subarray(start));
      done();
    },
  });
}

function rejectionOf(line: string): Rejection | null {
  if (line.trim() === '') return null;
  let message: JSONRPCMessage;
  try {
    message = parseJSONRPCMessage(JSON.parse(line));
  } catch (cause) {
    const error =
      cause instanceof SyntaxError
        ? { code: PARSE_ERROR, message: 'The message is not valid JSON.' }
        : { code: INVALID_REQUEST, message: 'The message is not a single request, notification or response of JSON-RPC 2.0.' };
    return { ...idOf(line.slice(0, END), line.slice(-END)), error };
  }
  // `initialize` negotiates the version.
  if (!isJSONRPCRequest(message) || message.method === 'initialize') return null;
  const requested = message.params?._meta?.[PROTOCOL_VERSION_META_KEY];
  if (typeof requested !== 'string' || [...REQUEST_VERSIONS, ...SUPPORTED_PROTOCOL_VERSIONS].includes(requested)) return null;
  const { code, message: text, data } = new UnsupportedProtocolVersionError({ supported: [...REQUEST_VERSIONS], requested });
  return { id: message.id, error: { code, message: text, data } };
}

function tooLarge(size: number, limit: number): Rejection['error'] {
  // Rounded up, so that a size above the limit never equals it.
  const mebibytes = (bytes: number): string => `${Math.ceil((10 * bytes) / 2 ** 20) / 10} MiB`;
  return {
    code: INVALID_REQUEST,
    message: `The request has ${mebibytes(size)}. The limit is ${mebibytes(limit)} for a request and ${mebibytes(MAX_LENGTH)} for a design.`,
  };
}

function idOf(head: string, tail: string): Pick<Rejection, 'id'> {
  const id = (ID_FIRST.exec(head) ?? ID_LAST.exec(tail))?.[1];
  return id === undefined ? {} : { id: id.startsWith('"') ? id.slice(1, -1) : Number(id) };
}
