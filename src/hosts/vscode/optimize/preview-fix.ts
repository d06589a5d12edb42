import * as vscode from 'vscode';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { FIX_PREVIEW, type FixPreview, type FixPreviewParams } from '../../../protocol/fix-preview.js';
import type { Services } from '../../../ui/controllers/services.js';
import type { Proposals } from '../documents/proposals.js';

const TAB = 'Preview of the fix';
const REVIEW = 'Review';
/** A native dialog does not scroll. */
const MOST_LINES = 16;

/** Applies a quick fix. One that costs money first shows its differences and its facts, and asks. */
export async function previewFix(
  params: FixPreviewParams,
  next: vscode.Command | undefined,
  { connection, editor }: Services,
  proposals: Proposals,
): Promise<void> {
  // The preview opens a further document, so only those that are open now count.
  const versions = vscode.workspace.textDocuments.flatMap((each) => (each.languageId === 'arch' ? { each, version: each.version } : []));
  const title = plain(params.title);
  const result = await vscode.window.withProgress({ location: vscode.ProgressLocation.Window, title }, () =>
    connection.request(FIX_PREVIEW, params),
  );
  if (!result.ok) return void vscode.window.showWarningMessage(result.error);
  const chosen = await confirmed(title, result.previews, proposals);
  if (!chosen) return;
  if (versions.some(({ each, version }) => each.version !== version) || !(await editor.apply(chosen.edit)))
    return void vscode.window.showWarningMessage('The fix was not applied, because the text has changed.');
  if (next) await vscode.commands.executeCommand(next.command, ...((next.arguments ?? []) as unknown[]));
}

/** The form of the fix that the user accepts. Another form gets its own preview. */
async function confirmed(title: string, [shown, ...others]: readonly FixPreview[], proposals: Proposals): Promise<FixPreview | undefined> {
  if (!shown || shown.summary.length === 0) return shown;
  const { window } = vscode;
  // The differences would replace a file that is only previewed.
  await vscode.commands.executeCommand('workbench.action.keepEditor');
  await proposals.compare(TAB, await editedTexts(shown));
  const buttons = ['Apply', ...others.map(({ label }) => label)];
  let answer = await window.showInformationMessage(title, { modal: true, detail: dialogText(shown.summary) }, ...buttons, REVIEW);
  // A dialog blocks the editors behind it.
  if (answer === REVIEW) {
    if (shown.details.length > Math.min(shown.summary.length, MOST_LINES)) await proposals.read(`${TAB}.txt`, shown.details.join('\n'));
    answer = await window.showInformationMessage(title, ...buttons, 'Cancel');
  }
  await window.tabGroups.close(window.tabGroups.all.flatMap(({ tabs }) => tabs.filter(({ label }) => label.startsWith(TAB))));
  return answer === 'Apply'
    ? shown
    : confirmed(
        title,
        others.filter(({ label }) => label === answer),
        proposals,
      );
}

function editedTexts({ edit }: FixPreview): Promise<{ uri: vscode.Uri; text: string }[]> {
  return Promise.all(
    Object.entries(edit.changes ?? {}).map(async ([file, edits]) => {
      const uri = vscode.Uri.parse(file);
      const written = (await vscode.workspace.openTextDocument(uri)).getText();
      return { uri, text: TextDocument.applyEdits(TextDocument.create(file, 'arch', 0, written), [...edits]) };
    }),
  );
}

function dialogText(lines: readonly string[]): string {
  const rest = lines.length > MOST_LINES ? [`${REVIEW} shows the other lines.`] : [];
  return plain([...lines.slice(0, MOST_LINES), ...rest].join('\n'));
}

function plain(text: string): string {
  return text.replaceAll('`', '');
}
