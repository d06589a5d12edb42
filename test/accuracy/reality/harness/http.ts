import { Agent, request as send } from 'node:http';
import { HOST } from './ports.js';

const keepAlive = new Agent({ keepAlive: true, timeout: 20_000 });

export interface HttpOptions {
  readonly path?: string;
  /** The JSON body of a POST request. */
  readonly body?: unknown;
  /** Seconds after which the client closes the connection. */
  readonly timeout?: number;
}

export interface HttpResult {
  readonly ok: boolean;
  /** Set when nothing listens on the port. */
  readonly refused?: boolean;
  readonly text?: string;
}

export function request(port: number, { path = '/', body, timeout = 30 }: HttpOptions = {}): Promise<HttpResult> {
  return new Promise((resolve) => {
    const outgoing = send({ host: HOST, port, path, agent: keepAlive, method: body === undefined ? 'GET' : 'POST' });
    const timer = setTimeout(() => outgoing.destroy(new Error('Timeout')), timeout * 1000);
    const end = (result: HttpResult): void => {
      clearTimeout(timer);
      resolve(result);
    };
    const fail = ({ code }: NodeJS.ErrnoException): void => end({ ok: false, refused: code === 'ECONNREFUSED' });
    outgoing.on('error', fail).on('response', (response) => {
      let text = '';
      response.on('data', (data) => (text += data));
      response.on('error', fail).on('end', () => end({ ok: response.statusCode === 200, text }));
    });
    outgoing.end(body === undefined ? undefined : JSON.stringify(body));
  });
}

/** Sends a GET request, and resolves to true for the status 200. */
export const get = async (port: number, options?: HttpOptions): Promise<boolean> => (await request(port, options)).ok;
