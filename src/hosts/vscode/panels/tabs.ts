import * as vscode from 'vscode';

const ORDINALS = ['First', 'Second', 'Third', 'Fourth', 'Fifth', 'Sixth', 'Seventh', 'Eighth'];

/** Tabs of a panel type. In a reloaded window, only the title is known until a tab is shown. */
export function tabsOf(view: string): vscode.Tab[] {
  return vscode.window.tabGroups.all.flatMap(({ tabs }) =>
    tabs.filter(({ input }) => input instanceof vscode.TabInputWebview && input.viewType.endsWith(view)),
  );
}

/** The editor that had the focus before a tab was activated, and the column of that tab. */
let interrupted: { readonly editor: vscode.TextEditor; readonly column: vscode.ViewColumn } | null = null;

/**
 * Activates a tab, which restores the panel in it. VS Code can do that only by the position of the tab, and gives it the focus. The panel
 * must call `returnFocus` when its page is ready.
 */
export async function bringToFront(tab: vscode.Tab): Promise<void> {
  // VS Code restores a visible tab by itself.
  if (tab.isActive) return;
  const editor = vscode.window.activeTextEditor;
  const column = tab.group.viewColumn;
  interrupted = editor ? { editor, column } : null;
  await vscode.commands.executeCommand(`workbench.action.focus${ORDINALS[column - 1] ?? 'Last'}EditorGroup`);
  await vscode.commands.executeCommand('workbench.action.openEditorAtIndex', tab.group.tabs.indexOf(tab));
}

/**
 * Returns the focus that `bringToFront` took from the source, unless the user has moved it since. A page gets its focus as a message, which
 * waits while the page loads. Before the page is ready, that message would take the focus again.
 */
export async function returnFocus(panel: vscode.WebviewPanel): Promise<void> {
  if (!interrupted || interrupted.column !== panel.viewColumn) return;
  const { document, viewColumn } = interrupted.editor;
  interrupted = null;
  // A source in the column of the panel would cover it.
  if (panel.active && viewColumn !== panel.viewColumn) await vscode.window.showTextDocument(document, viewColumn);
}
