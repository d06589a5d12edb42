// Whole HTTP messages. A proxy stores a request, so that it can send it again.
import { once } from 'node:events';
import http from 'node:http';
import { Failure } from '../../failure.js';

const MOST_BYTES = 64 * 2 ** 20;

/** Headers about one connection. */
const OF_ONE_HOP = new Set(['connection', 'keep-alive', 'transfer-encoding', 'upgrade', 'expect', 'te', 'trailer']);

interface Message {
  readonly headers: http.IncomingHttpHeaders;
  readonly body: Buffer | string;
}

export interface Question extends Message {
  readonly method: string;
  readonly url: string;
}

export interface Answer extends Message {
  readonly status: number;
}

/** Idle connections close before the two seconds of the strictest common servers. */
const agent = new http.Agent({ keepAlive: true, timeout: 1500 });

function read(message: http.IncomingMessage): Promise<Message> {
  const headers = Object.fromEntries(Object.entries(message.headers).filter(([name]) => !OF_ONE_HOP.has(name)));
  const chunks: Buffer[] = [];
  let bytes = 0;
  return new Promise((resolve, reject) => {
    message.on('error', reject);
    message.on('data', (chunk: Buffer) => {
      if ((bytes += chunk.length) > MOST_BYTES) message.destroy(new Failure('A body is too large', 413));
      else chunks.push(chunk);
    });
    message.on('end', () => {
      resolve({ headers, body: Buffer.concat(chunks) });
    });
  });
}

/** The options of a connection to an address. Imitations reach only loopback. */
export function endpointOf(address: string): { host: string; port: number } {
  return { host: '127.0.0.1', port: Number(address.split(':').at(-1)) };
}

export function ask(address: string, { method, url: path, headers, body }: Question, signal?: AbortSignal): Promise<Answer> {
  const length = body.length > 0 && { 'content-length': Buffer.byteLength(body) };
  return new Promise((resolve, reject) => {
    http
      .request({ ...endpointOf(address), method, path, headers: { ...headers, ...length }, agent, signal }, (response) => {
        resolve(read(response).then((message) => ({ ...message, status: response.statusCode ?? 502 })));
      })
      .on('error', reject)
      .end(body);
  });
}

export function plainAnswer(status: number, body = '{}'): Answer {
  return { status, headers: { 'content-type': 'application/json' }, body };
}

/** The signal aborts when the caller leaves. An error of the handler closes the connection. */
export async function serveHttp(port: number, handle: (question: Question, left: AbortSignal) => Promise<Answer>): Promise<http.Server> {
  const server = http.createServer({ keepAliveTimeout: 0, noDelay: true }, (request, response) => {
    const { method = 'GET', url = '/' } = request;
    const left = new AbortController();
    response.on('close', () => {
      if (!response.writableEnded) left.abort(new Failure('The caller has left', 499));
    });
    read(request)
      .then((message) => handle({ ...message, method, url }, left.signal))
      .then(({ status, headers, body }) => response.writeHead(status, headers).end(body))
      .catch(() => response.destroy());
  });
  await once(server.listen({ host: '127.0.0.1', port, backlog: 4096 }), 'listening');
  return server;
}
