import type { CompletionSource } from '@codemirror/autocomplete';
import { LSPClient, LSPPlugin, serverCompletionSource } from '@codemirror/lsp-client';
import type { CompletionItem, CompletionList, Hover } from 'vscode-languageserver';
import { MAX_HOVER } from '../limits.js';
import { safeCopy } from './safe-html.js';

/** The editor's snippets have no choices, so a choice becomes a field with its first value. */
const withoutChoices = (snippet: string): string => snippet.replace(/\$\{(\d+)\|([^,|]*)(?:,[^|]*)?\|\}/g, '$${$1:$2}');

/** The client of the library, adapted to the answers of this server, and with a limit for hovers. */
export class ArchClient extends LSPClient {
  /** The items of the latest completion. */
  #items: readonly CompletionItem[] = [];

  /** Before the server has answered, the library would count an edit as sent, and not send it. */
  override sync(): void {
    if (this.serverCapabilities) super.sync();
    else void this.initializing.then(super.sync.bind(this));
  }

  // oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- The signature is that of the library.
  override async request<Params, Result>(method: string, params: Params): Promise<Result> {
    const result = await super.request<Params, Result>(method, params);
    if (method === 'textDocument/completion') {
      this.#items = (result as CompletionList | null)?.items ?? [];
      for (const item of this.#items) {
        if (item.textEdit) item.textEdit.newText = withoutChoices(item.textEdit.newText);
        if (item.insertText !== undefined) item.insertText = withoutChoices(item.insertText);
      }
    }
    const hover = method === 'textDocument/hover' ? (result as Hover | null)?.contents : undefined;
    if (typeof hover === 'object' && 'value' in hover && hover.value.length > MAX_HOVER)
      hover.value = `${hover.value.slice(0, MAX_HOVER)}…`;
    return result;
  }

  /** The server sends the description of an item only when it is asked for it. */
  readonly completions: CompletionSource = async (context) => {
    const plugin = context.view && LSPPlugin.get(context.view);
    const result = plugin && this.connected ? await serverCompletionSource(context) : null;
    if (!plugin || !result) return null;
    // The answer can have the ranges of a later text. Without options, the editor asks again for the letters typed since.
    if (!plugin.syncedDoc.eq(context.state.doc)) return { from: context.pos, options: [] };
    const items = this.#items;
    const describe = async (item: CompletionItem | undefined): Promise<HTMLElement | null> => {
      const { documentation } = item ? await this.request<CompletionItem, CompletionItem>('completionItem/resolve', item) : {};
      const markdown = (typeof documentation === 'object' ? documentation.value : (documentation ?? '')).slice(0, MAX_HOVER);
      return markdown === ''
        ? null
        : Object.assign(safeCopy(plugin.docToHTML(markdown, 'markdown')), { className: 'cm-lsp-documentation' });
    };
    return { ...result, options: result.options.map((option, index) => ({ ...option, info: () => describe(items[index]) })) };
  };
}
