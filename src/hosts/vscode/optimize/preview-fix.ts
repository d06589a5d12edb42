import * as vscode from 'vscode';
import { FIX_PREVIEW, type FixPreview, type FixPreviewParams } from '../../../protocol/fix-preview.js';
import type { Services } from '../../../ui/controllers/services.js';
import type { Proposals } from '../documents/proposals.js';
import { showInformation, showProgress, showWarning } from '../notifications.js';

/** Applies a quick fix whose title lacks the price. A notification then has the price, and leads to the arithmetic. */
export async function previewFix(
  params: FixPreviewParams,
  next: vscode.Command | undefined,
  { connection, editor }: Services,
  proposals: Proposals,
): Promise<void> {
  const version = editor.version();
  const title = plain(params.title);
  const result = await showProgress({ location: vscode.ProgressLocation.Window, title }, () => connection.request(FIX_PREVIEW, params));
  if (!result.ok) return void showWarning(result.error);
  const chosen = await chosenForm(title, result.previews);
  if (!chosen) return;
  if (editor.version() !== version || !(await editor.apply(chosen.edit)))
    return void showWarning('The fix was not applied, because the text has changed.');
  void tellPrice(title, chosen, proposals);
  if (next) await vscode.commands.executeCommand(next.command, ...((next.arguments ?? []) as unknown[]));
}

/** A fix has two forms when the cheaper one changes the structure. That has conditions, so the user chooses. */
async function chosenForm(title: string, forms: readonly FixPreview[]): Promise<FixPreview | undefined> {
  if (forms.length < 2) return forms[0];
  const items = forms.map((form) => ({ label: form.label, detail: plain(form.summary.join(' ')), form }));
  return (await vscode.window.showQuickPick(items, { title, placeHolder: 'Select a fix to apply' }))?.form;
}

async function tellPrice(title: string, { summary, details }: FixPreview, proposals: Proposals): Promise<void> {
  if (summary.length === 0) return;
  const message = `${title}. ${plain(summary.join(' '))}`;
  if (await showInformation(message, 'Details')) await proposals.read('Details of the fix.txt', details.join('\n'));
}

function plain(text: string): string {
  return text.replaceAll('`', '');
}
