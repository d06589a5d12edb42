import * as vscode from 'vscode';
import { DIAGRAM_VIEW } from '../diagram/diagram-panels.js';
import { panelColumn } from '../documents/documents.js';
import { showsWalkthrough } from '../start/walkthrough-layout.js';

/**
 * Shows the results without covering a diagram, whose slider plays the same run. Beside a visible diagram they open below the source, so
 * that the diagram keeps its size. `current` is the column of an open results panel.
 */
export async function placeResults(current: vscode.ViewColumn | undefined, show: (column: vscode.ViewColumn) => void): Promise<void> {
  const groups = vscode.window.tabGroups.all;
  const diagrams = groups.filter(showsDiagram);
  if (current !== undefined && !diagrams.some(({ viewColumn }) => viewColumn === current)) {
    show(current);
    return;
  }
  const source = [vscode.window.activeTextEditor, ...vscode.window.visibleTextEditors].find(
    (editor) => editor?.document.languageId === 'arch' && editor.viewColumn !== undefined,
  );
  if (diagrams.length === 0) {
    show(panelColumn());
    return;
  }
  const free = groups.find((group) => !diagrams.includes(group) && !showsWalkthrough(group) && group.viewColumn !== source?.viewColumn);
  if (free) {
    show(free.viewColumn);
    return;
  }
  // The window has no room for a fourth pane.
  if (groups.some(showsWalkthrough) && groups.length > 2) {
    show(panelColumn());
    return;
  }
  // VS Code splits only the active group.
  if (source) await vscode.window.showTextDocument(source.document, source.viewColumn);
  await vscode.commands.executeCommand('workbench.action.newGroupBelow');
  // An open panel moves only to a column with a number.
  show(vscode.window.tabGroups.activeTabGroup.viewColumn);
  // A moved panel is a preview, which the next file would replace.
  await vscode.commands.executeCommand('workbench.action.keepEditor');
  if (source) await vscode.window.showTextDocument(source.document, source.viewColumn);
}

function showsDiagram({ activeTab }: vscode.TabGroup): boolean {
  return activeTab?.input instanceof vscode.TabInputWebview && activeTab.input.viewType.endsWith(DIAGRAM_VIEW);
}

/** Maximum time in milliseconds until the tab of a new panel is reported. */
const TAB_DELAY = 3000;

/** Waits until the tabs include a visible diagram. VS Code reports a new tab after the command that opened it has returned. */
export function untilDiagramShows(): Promise<void> {
  return new Promise((resolve) => {
    const finish = (): void => {
      clearTimeout(timer);
      listener.dispose();
      resolve();
    };
    const check = (): void => {
      if (vscode.window.tabGroups.all.some(showsDiagram)) finish();
    };
    const timer = setTimeout(finish, TAB_DELAY);
    const listener = vscode.window.tabGroups.onDidChangeTabs(check);
    check();
  });
}
