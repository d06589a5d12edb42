import * as vscode from 'vscode';
import type { Calibrated } from '../../../features/calibrate/index.js';
import { calibrationPage } from '../../../features/calibrate/print/page.js';
import { randomId } from '../../../ui/controllers/names.js';
import { fileName, panelColumn } from '../documents/documents.js';
import type { Activation } from '../main.js';
import { showError, showInformation } from '../notifications.js';

export interface ShownCalibration extends Calibrated {
  readonly uri: vscode.Uri;
  /** The text that was calibrated. */
  readonly before: string;
}

/** The open panel of each design, by its URI. */
const panels = new Map<string, vscode.WebviewPanel>();

/** Shows the comparison and its charts. It replaces an earlier one of the same design. */
export function showCalibration(shown: ShownCalibration, activation: Activation): void {
  const key = shown.uri.toString();
  const earlier = panels.get(key);
  const panel = vscode.window.createWebviewPanel(
    'arch.calibration',
    `Calibration of ${fileName(shown.uri)}`,
    { viewColumn: earlier?.viewColumn ?? panelColumn(), preserveFocus: true },
    {
      enableScripts: true,
      enableFindWidget: true,
      localResourceRoots: [],
    },
  );
  earlier?.dispose();
  panels.set(key, panel);
  panel.onDidDispose(() => panels.get(key) === panel && panels.delete(key));
  const icon = (theme: string): vscode.Uri => vscode.Uri.joinPath(activation.context.extensionUri, 'media', `arch-${theme}.svg`);
  panel.iconPath = { light: icon('light'), dark: icon('dark') };
  panel.webview.onDidReceiveMessage(() => {
    previewEdits(shown, activation).catch((error: unknown) => {
      void showError(error instanceof Error ? error.message : String(error));
    });
  });
  panel.webview.html = calibrationPage(shown.calibration, randomId());
}

/** Shows the difference, and applies it on request as one edit that can be undone. */
async function previewEdits({ uri, before, text }: ShownCalibration, { proposals }: Activation): Promise<void> {
  const document = await vscode.workspace.openTextDocument(uri);
  const name = fileName(uri);
  const checkUnchanged = (): void => {
    if (document.getText() !== before) throw new Error(`${name} has changed since the calibration. Calibrate it again.`);
  };
  if (document.getText() === text) return void showInformation(`${name} already has these edits.`);
  checkUnchanged();
  await proposals.show(`Calibrated ${name}`, vscode.Uri.joinPath(uri, '..'), [{ path: name, text }]);
  const preview = vscode.window.tabGroups.activeTabGroup.activeTab;
  const chosen = await vscode.window.showQuickPick(['Apply', 'Cancel'], { title: `Apply these changes to ${name}?`, ignoreFocusOut: true });
  // The preview has the design as one side, so closing it while that is unsaved could ask to save it.
  if (preview?.label.startsWith(`Calibrated ${name}`) && !preview.isDirty) await vscode.window.tabGroups.close(preview);
  if (chosen !== 'Apply') return;
  checkUnchanged();
  const edit = new vscode.WorkspaceEdit();
  edit.replace(uri, new vscode.Range(0, 0, document.lineCount, 0), text);
  if (!(await vscode.workspace.applyEdit(edit))) throw new Error(`${name} could not be edited.`);
  const column = vscode.window.visibleTextEditors.find((editor) => editor.document === document)?.viewColumn;
  await vscode.window.showTextDocument(document, column ?? vscode.ViewColumn.One);
}
