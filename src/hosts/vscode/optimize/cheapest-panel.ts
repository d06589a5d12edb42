import * as v from 'valibot';
import * as vscode from 'vscode';
import { randomId } from '../../../ui/controllers/names.js';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { resizesText, savingsText } from '../../../features/optimize/answer-text.js';
import type { FromCheapest, Optimization, ToCheapest } from '../../../protocol/designs.js';
import type { PanelServices } from '../connection/client-services.js';
import { fileName, panelColumn, toRange } from '../documents/documents.js';
import { cheapestPage } from '../panels/page.js';
import { inputsOf, save } from '../documents/save.js';
import { showError } from '../notifications.js';

const Message: v.GenericSchema<FromCheapest> = v.variant('type', [
  v.strictObject({ type: v.picklist(['ready', 'preview']) }),
  v.strictObject({ type: v.literal('open'), design: v.pipe(v.number(), v.integer(), v.minValue(0)) }),
]);

/** The open panel of each design, by its URI. The function shows another answer in it. */
const panels = new Map<string, (optimization: Optimization) => void>();

/** Shows the answer of a search. It replaces an earlier answer for the same design. */
export function showCheapest({ uri }: vscode.TextDocument, first: Optimization, { extension, connection }: PanelServices): void {
  const open = panels.get(uri.toString());
  if (open) {
    open(first);
    return;
  }
  let optimization = first;
  const files = vscode.Uri.joinPath(extension, 'dist', 'webview');
  const column =
    vscode.window.visibleTextEditors.find(({ document }) => document.uri.toString() === uri.toString())?.viewColumn ??
    vscode.ViewColumn.One;
  // The search ends while the user may be typing.
  const place = { viewColumn: panelColumn(), preserveFocus: true };
  const panel = vscode.window.createWebviewPanel('arch.cheapest', `Cheapest ${optimization.answer.architecture}`, place, {
    enableScripts: true,
    localResourceRoots: [files],
  });
  const icon = (theme: string): vscode.Uri => vscode.Uri.joinPath(extension, 'media', `arch-${theme}.svg`);
  panel.iconPath = { light: icon('light'), dark: icon('dark') };
  const { webview } = panel;
  const send = async (): Promise<void> => {
    const { answer, titles, flow } = optimization;
    await webview.postMessage({ type: 'answer', answer, titles, flow } satisfies ToCheapest);
  };
  panels.set(uri.toString(), (next) => {
    optimization = next;
    panel.title = `Cheapest ${next.answer.architecture}`;
    // A hidden page loads again, and then asks for the answer.
    panel.reveal(undefined, true);
    void send();
  });
  panel.onDidDispose(() => panels.delete(uri.toString()));
  const handle = async (message: FromCheapest): Promise<void> => {
    if (message.type === 'open') await openDesign(uri, optimization, message.design, column, connection);
    else if (message.type === 'preview') await previewEdits(uri, optimization, column);
    else await send();
  };
  webview.onDidReceiveMessage((message: unknown) => {
    const read = v.safeParse(Message, message);
    if (!read.success) return;
    handle(read.output).catch((error: unknown) => {
      void showError(error instanceof Error ? error.message : String(error));
    });
  });
  const address = (name: string): string => webview.asWebviewUri(vscode.Uri.joinPath(files, name)).toString();
  webview.html = cheapestPage({
    nonce: randomId(),
    cspSource: webview.cspSource,
    script: address('cheapest.js'),
    style: address('cheapest.css'),
  });
}

/** Opens a design of the chart as a new document, which has metrics, findings and a diagram like any other. */
async function openDesign(
  source: vscode.Uri,
  { text, designs, answer, readsFiles }: Optimization,
  index: number,
  viewColumn: vscode.ViewColumn,
  connection: PanelServices['connection'],
): Promise<void> {
  const replacements = designs[index];
  if (!replacements) return;
  const content = TextDocument.applyEdits(TextDocument.create('untitled:design', 'arch', 0, text), [...replacements]);
  const options = { viewColumn, preview: false };
  if (!readsFiles) {
    await vscode.window.showTextDocument(await vscode.workspace.openTextDocument({ language: 'arch', content }), options);
    return;
  }
  // A document without a file has no folder from which it could import.
  const name = `${fileName(source).replace(/\.arch$/i, '')}_${Math.round(answer.designs[index]?.cost ?? 0)}.arch`;
  const file = await vscode.window.showSaveDialog({
    title: 'Save the Design Beside Its Imports',
    defaultUri: vscode.Uri.joinPath(source, '..', name),
  });
  if (!file) return;
  // The edited design may replace the design itself.
  await save(file, content, (await inputsOf(source, connection)).slice(1));
  await vscode.window.showTextDocument(file, options);
}

/** Opens the edits in the refactor preview, where each can be deselected. */
async function previewEdits(
  uri: vscode.Uri,
  { text, answer, edits, overrides }: Optimization,
  viewColumn: vscode.ViewColumn,
): Promise<void> {
  const document = await vscode.workspace.openTextDocument(uri);
  if (document.getText() !== text) throw new Error(`${fileName(uri)} has changed since the search. Find the cheapest design again.`);
  await vscode.window.showTextDocument(document, { viewColumn });
  const edit = new vscode.WorkspaceEdit();
  for (const [index, each] of answer.edits.entries()) {
    const label = `${each.component}: ${resizesText(each)}, ${savingsText(each.savings)}`;
    for (const { range, newText } of edits[index] ?? [])
      edit.replace(uri, toRange(range), newText, { label, description: each.effects.join('; '), needsConfirmation: false });
  }
  for (const { range, newText } of overrides)
    edit.replace(uri, toRange(range), newText, { label: 'Keep the sizes that environments need', needsConfirmation: false });
  // VS Code shows the preview only for an edit that needs confirmation, and it deselects that edit. The comment is therefore the optional one.
  const comment = `// Sized for ${answer.headroom} times the load.\n`;
  edit.insert(uri, new vscode.Position(0, 0), comment, { label: 'Add a comment about the headroom', needsConfirmation: true });
  await vscode.workspace.applyEdit(edit, { isRefactoring: true });
}
