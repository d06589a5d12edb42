import { hoverTooltips } from '@codemirror/lsp-client';
import { EditorState, type Extension } from '@codemirror/state';
import { activateHover, closeHoverTooltips, EditorView, keymap, type Command, type hoverTooltip } from '@codemirror/view';

/** The hovers of the language server, for the pointer and for the cursor. */
export function hovers(): Extension {
  const tooltip = hoverTooltips() as ReturnType<typeof hoverTooltip>;
  /** True from the key until the hover appears or the cursor moves. */
  let isWanted = false;
  const show: Command = (view) => {
    isWanted = true;
    activateHover(view, view.state.selection.main.head, 1);
    return true;
  };
  const close: Command = (view) => {
    isWanted = false;
    view.dispatch({ effects: closeHoverTooltips });
    return false;
  };
  return [
    tooltip,
    keymap.of([
      { key: 'Mod-k Mod-i', run: show },
      { key: 'Escape', run: close },
    ]),
    EditorState.transactionExtender.of(({ startState, newSelection }) =>
      newSelection.eq(startState.selection) ? null : { effects: closeHoverTooltips },
    ),
    // Each update, such as new hints, drops the request for a hover.
    EditorView.updateListener.of(({ view, state, startState }) => {
      isWanted &&= state.selection.eq(startState.selection) && state.field(tooltip.active).length === 0;
      if (isWanted) activateHover(view, state.selection.main.head, 1, { tooltip });
    }),
  ];
}
