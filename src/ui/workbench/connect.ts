import type { Connection, Event } from '../controllers/connection.js';
import { VERDICTS_CHANGED } from '../../protocol/confirmation.js';
import { CHANGED, PROGRESS } from '../../protocol/designs.js';

/** The worker of the language server. Its messages are JSON-RPC objects. */
export interface Port {
  postMessage(message: unknown): void;
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void;
}

interface Message {
  readonly id?: unknown;
  readonly method?: string;
  readonly params?: unknown;
  readonly result?: unknown;
  readonly error?: { readonly message: string };
}

/** Connects to a language server. The ids of its requests are strings, so that the client of an editor can share the port. */
export function connectTo(port: Port): Connection {
  const waiting = new Map<unknown, (response: Message) => void>();
  const listeners = new Set<(notification: Message) => void>();
  let count = 0;
  port.addEventListener('message', ({ data }) => {
    const message = Object(data) as Message;
    if (message.method === undefined) waiting.get(message.id)?.(message);
    // A listener can add another one, which must not get this message.
    else for (const listener of Array.from(listeners)) listener(message);
  });
  const event =
    <T>(name: string): Event<T> =>
    (listener) => {
      const listen = ({ method, params }: Message): void => {
        if (method === name) listener(params as T);
      };
      listeners.add(listen);
      return { dispose: () => listeners.delete(listen) };
    };
  return {
    request: (method, params, signal) =>
      new Promise((resolve, reject) => {
        const id = `w${++count}`;
        const cancel = (): void => {
          port.postMessage({ jsonrpc: '2.0', method: '$/cancelRequest', params: { id } });
        };
        waiting.set(id, ({ result, error }) => {
          waiting.delete(id);
          signal?.removeEventListener('abort', cancel);
          if (error) reject(new Error(error.message));
          else resolve(result as never);
        });
        port.postMessage({ jsonrpc: '2.0', id, method, params });
        if (signal?.aborted) cancel();
        signal?.addEventListener('abort', cancel);
      }),
    onChanged: event(CHANGED),
    onVerdictsChanged: event(VERDICTS_CHANGED),
    onProgress: event(PROGRESS),
  };
}
