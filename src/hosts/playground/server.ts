import type { Transport } from '@codemirror/lsp-client';
import type { Port } from '../../ui/workbench/index.js';
import { FOLDER } from './data.js';
import { BUSY_SECONDS, START_SECONDS, watchdog } from './limits.js';

/** A message of JSON-RPC. The requests of the editor have numbers as ids, and all others have texts. */
interface Message {
  readonly id?: number | string;
  readonly method?: string;
  readonly params?: object;
}

interface ServerEvents {
  /** The inlay hints have changed without an edit. */
  readonly refreshHints: () => void;
  /** The server was ended. The argument is the reason, as a sentence. */
  readonly stopped: (reason: string) => void;
}

/** The language server in a worker, which the editor and the panels share. A watchdog ends a server that no longer answers. */
export class Server implements Port {
  #worker: Worker | undefined;
  #watchdog: ReturnType<typeof watchdog> | undefined;
  readonly #listeners: ((event: { readonly data: unknown }) => void)[] = [];
  readonly #handlers = new Set<(message: string) => void>();

  constructor(private readonly events: ServerEvents) {}

  /** The connection of the editor's client. */
  readonly transport: Transport = {
    send: (text) => {
      const message = JSON.parse(text) as Message;
      // The client announces no folder, and the server reads files only in folders.
      const workspaceFolders = [{ uri: FOLDER, name: 'design' }];
      this.postMessage(message.method === 'initialize' ? { ...message, params: { ...message.params, workspaceFolders } } : message);
    },
    subscribe: (handler) => void this.#handlers.add(handler),
    unsubscribe: (handler) => void this.#handlers.delete(handler),
  };

  start(script: string): void {
    const stop = (reason: string): void => {
      this.stop();
      this.events.stopped(reason);
    };
    let silence = `The analysis did not start within ${START_SECONDS} seconds, and was stopped.`;
    this.#worker = new Worker(script);
    this.#worker.addEventListener('message', ({ data }: MessageEvent<Message>) => {
      silence = `The analysis of this design did not answer for ${BUSY_SECONDS} seconds, and was stopped.`;
      this.#receive(data);
    });
    this.#worker.addEventListener('error', ({ message }: Partial<ErrorEvent>) => {
      stop(`The analysis failed: ${message ?? 'the browser did not start its worker'}.`);
    });
    this.#watchdog = watchdog(
      () => {
        stop(silence);
      },
      // A server answers an unknown request with an error, which is enough.
      () => {
        this.postMessage({ jsonrpc: '2.0', id: 'ping', method: '$/ping' });
      },
      START_SECONDS,
    );
  }

  postMessage(message: unknown): void {
    this.#worker?.postMessage(message);
  }

  addEventListener(_: 'message', listener: (event: { readonly data: unknown }) => void): void {
    this.#listeners.push(listener);
  }

  stop(): void {
    this.#watchdog?.stop();
    this.#worker?.terminate();
    this.#worker = undefined;
  }

  #receive(message: Message): void {
    this.#watchdog?.reset();
    const { id, method } = message;
    if (method === 'workspace/inlayHint/refresh') {
      this.postMessage({ jsonrpc: '2.0', id, result: null });
      this.events.refreshHints();
      return;
    }
    for (const listener of this.#listeners) listener({ data: message });
    if (typeof id !== 'string' || method !== undefined) for (const handler of this.#handlers) handler(JSON.stringify(message));
  }
}
