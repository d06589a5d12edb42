import type * as vscode from 'vscode';
import {
  BaseLanguageClient,
  BrowserMessageReader,
  BrowserMessageWriter,
  type LanguageClientOptions,
  type MessageTransports,
} from 'vscode-languageclient/browser';
import { browserScript } from './browser-script.js';
import type { PlatformClient } from '../platform.js';

export { CloseAction, ErrorAction, State } from 'vscode-languageclient/browser';

/** The part of a browser that is used here. The project is compiled with the declarations of Node. */
declare const Worker: new (url: string, options: { readonly name: string }) => { terminate(): void };

/** The server starts its threads from this address, so it is never revoked. */
let script: string | undefined;

class WorkerClient extends BaseLanguageClient {
  #worker: InstanceType<typeof Worker> | undefined;

  constructor(
    private readonly extension: vscode.Uri,
    options: LanguageClientOptions,
  ) {
    super('arch', 'Spandrel', options);
  }

  protected override async createMessageTransports(): Promise<MessageTransports> {
    script ??= URL.createObjectURL(new Blob([await browserScript(this.extension, 'browser-server.cjs')], { type: 'text/javascript' }));
    this.#worker?.terminate();
    this.#worker = new Worker(script, { name: 'Spandrel' });
    return { reader: new BrowserMessageReader(this.#worker), writer: new BrowserMessageWriter(this.#worker) };
  }

  /** A worker does not end by itself. Its threads end with it. */
  override async stop(timeout?: number): Promise<void> {
    const worker = this.#worker;
    await super.stop(timeout).finally(() => worker?.terminate());
  }

  async restart(): Promise<void> {
    // A server that does not answer is the usual reason for a restart.
    await this.stop().catch(() => undefined);
    await this.start();
  }
}

/** A client whose server is a worker. */
export function createClient(extension: vscode.Uri, options: LanguageClientOptions): PlatformClient {
  return new WorkerClient(extension, options);
}
