import { LSPPlugin } from '@codemirror/lsp-client';
import { StateEffect, StateField, type Extension } from '@codemirror/state';
import { Decoration, EditorView, ViewPlugin, WidgetType, type DecorationSet, type ViewUpdate } from '@codemirror/view';
import type { InlayHint, InlayHintParams } from 'vscode-languageserver';
import { MAX_HOVER } from '../limits.js';
import { offsetOf } from './positions.js';
import { safeCopy } from './safe-html.js';

/** Runs a scenario, or the design for null. */
export type Simulate = (scenario: string | null) => void;

/** Milliseconds after an edit or a scroll before the hints are requested. */
const DELAY = 150;

class Hint extends WidgetType {
  constructor(
    private readonly hint: InlayHint,
    private readonly simulate: Simulate,
  ) {
    super();
  }

  override eq({ hint }: Hint): boolean {
    return JSON.stringify([hint.label, hint.tooltip]) === JSON.stringify([this.hint.label, this.hint.tooltip]);
  }

  toDOM(view: EditorView): HTMLElement {
    const { label, tooltip } = this.hint;
    const element = Object.assign(document.createElement('span'), { className: 'hint' });
    for (const { value, command } of typeof label === 'string' ? [{ value: label, command: undefined }] : label) {
      const part = element.appendChild(Object.assign(document.createElement('span'), { textContent: value.slice(0, 300) }));
      if (!command) continue;
      // The Run button does the same for the keyboard.
      part.className = 'command';
      part.addEventListener('click', () => {
        const [run] = command.arguments as [{ readonly scenario: string | null }];
        this.simulate(run.scenario);
      });
    }
    const describe = (): void => {
      const markdown = (typeof tooltip === 'object' ? tooltip.value : (tooltip ?? '')).slice(0, MAX_HOVER);
      element.title = safeCopy(LSPPlugin.get(view)?.docToHTML(markdown, 'markdown') ?? '').textContent.trim();
    };
    element.addEventListener('pointerenter', describe, { once: true });
    return element;
  }
}

const setHints = StateEffect.define<DecorationSet>();
/** Requests the hints again. */
export const refreshHints = StateEffect.define();

const shownHints = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update: (shown, { changes, effects }) => effects.findLast((effect) => effect.is(setHints))?.value ?? shown.map(changes),
  provide: (field) => EditorView.decorations.from(field),
});

/** Shows the inlay hints of the visible lines: metrics, verdicts and the values of constants. */
export function inlayHints(simulate: Simulate): Extension {
  const requests = ViewPlugin.define((view) => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let latest: InlayHintParams | null = null;
    const request = async (): Promise<void> => {
      const plugin = LSPPlugin.get(view);
      if (!plugin?.client.connected) return;
      plugin.client.sync();
      const { doc } = view.state;
      const range = { start: plugin.toPosition(view.viewport.from), end: plugin.toPosition(view.viewport.to) };
      const params = (latest = { textDocument: { uri: plugin.uri }, range });
      // An edit cancels the request, and causes the next one.
      const hints = await plugin.client.request<InlayHintParams, InlayHint[] | null>('textDocument/inlayHint', params).catch(() => null);
      if (!hints || latest !== params || view.state.doc !== doc) return;
      const widgets = hints
        .slice(0, 500)
        .map((hint) => Decoration.widget({ widget: new Hint(hint, simulate), side: 1 }).range(offsetOf(doc, hint.position)));
      view.dispatch({ effects: setHints.of(Decoration.set(widgets, true)) });
    };
    return {
      update: ({ docChanged, viewportChanged, transactions }: ViewUpdate) => {
        if (!docChanged && !viewportChanged && !transactions.some(({ effects }) => effects.some((each) => each.is(refreshHints)))) return;
        clearTimeout(timer);
        timer = setTimeout(() => void request(), docChanged ? DELAY : 0);
      },
      destroy: () => {
        clearTimeout(timer);
        latest = null;
      },
    };
  });
  return [shownHints, requests];
}
