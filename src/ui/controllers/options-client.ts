import {
  OPTIONS,
  PRINT_OPTIONS,
  type ChosenOptions,
  type PrintOptionsParams,
  type PrintOptionsResult,
  type ToOptions,
} from '../../protocol/options.js';
import type { Connection, Subscription } from './connection.js';
import { randomId } from './names.js';
import { messageOf } from './services.js';

/** Connects the view of a comparison to the server, which follows the edits. */
export class OptionsClient {
  state: ToOptions = { type: 'options', size: false, shown: null, error: null };
  #run = '';
  #request: Subscription | undefined;

  constructor(
    private readonly connection: Connection,
    private readonly send: (state: ToOptions) => void,
  ) {}

  /** Replaces the comparison that is running. */
  start(request: ChosenOptions & { readonly size: boolean; readonly seed: number }): void {
    this.stop();
    const run = (this.#run = randomId());
    const abort = new AbortController();
    const listener = this.connection.onProgress((progress) => {
      if (progress.run === run && progress.options) this.#show(progress.options);
    });
    this.#request = {
      dispose: () => {
        listener.dispose();
        abort.abort();
      },
    };
    this.#show({ size: request.size, shown: null, error: null });
    this.connection.request(OPTIONS, { ...request, run }, abort.signal).catch((error: unknown) => {
      if (!abort.signal.aborted) this.#show({ shown: null, error: `The comparison has stopped: ${messageOf(error)}` });
    });
  }

  /** Rejects while the comparison is not complete. */
  async print(params: Omit<PrintOptionsParams, 'run'>): Promise<PrintOptionsResult & { readonly ok: true }> {
    const result = await this.connection.request(PRINT_OPTIONS, { ...params, run: this.#run });
    if (!result.ok) throw new Error(result.error);
    return result;
  }

  stop(): void {
    this.#request?.dispose();
  }

  #show(change: Partial<ToOptions>): void {
    this.state = { ...this.state, ...change };
    this.send(this.state);
  }
}
