import { listed } from '../../base/index.js';
import { countChanges, NO_CHANGES, type WhatIfAnswer } from '../../features/what-if/values.js';
import { WHAT_IF, WHAT_IF_EDIT, type EditResult, type FromPanel, type ToPanel } from '../../protocol/designs.js';
import { applyRequested } from './design-edits.js';
import { fileNameOf } from './names.js';
import { messageOf, type Services } from './services.js';

/** Passes the what-if of a diagram to the server, and stores its values while the page is hidden. */
export class WhatIfRelay {
  #values = NO_CHANGES;
  #cancellation: AbortController | undefined;

  constructor(
    private readonly uri: string,
    private readonly services: Services,
    private readonly post: (message: ToPanel) => Promise<void>,
  ) {}

  async answer({ id, request }: FromPanel & { readonly type: 'whatIf' }): Promise<void> {
    this.cancel();
    const { signal } = (this.#cancellation = new AbortController());
    const { values } = request;
    this.#values = values;
    const answer = await this.services.connection
      .request(WHAT_IF, { uri: this.uri, ...request }, signal)
      .catch((error: unknown): WhatIfAnswer => ({
        revision: null,
        controls: null,
        values,
        dropped: [],
        outcome: null,
        error: noAnswer(error),
      }));
    if (!signal.aborted) await this.post({ type: 'whatIf', id, answer });
  }

  /** Writes the what-if as one edit. */
  async write({ values, target }: FromPanel & { readonly type: 'writeWhatIf' }): Promise<undefined> {
    this.cancel();
    const result = await applyRequested(this.services.editor, () =>
      this.services.connection.request(WHAT_IF_EDIT, { uri: this.uri, values, target }),
    ).catch((error: unknown) => ({ ok: false as const, error: noAnswer(error) }));
    await this.post({ type: 'whatIfWritten', failed: !result.ok, text: result.ok ? describeEdit(result) : result.error });
  }

  /** Gives a new page the what-if of the page before it. */
  async restore(): Promise<void> {
    if (countChanges(this.#values) > 0) await this.post({ type: 'whatIfRestored', values: this.#values });
  }

  /** Ends the request on its way, and its simulation. */
  cancel(): void {
    this.#cancellation?.abort();
  }
}

function describeEdit({ edit, component: scenario, effects = '' }: EditResult & { readonly ok: true }): string {
  const files = listed(Object.keys(edit.changes ?? {}).map(fileNameOf));
  return scenario === null
    ? `Applied to ${files}${effects.replaceAll('`', '')}.`
    : `Added the scenario ${scenario} at the end of ${files}.`;
}

function noAnswer(error: unknown): string {
  return `The Arch language server did not answer: ${messageOf(error)}`;
}
