import * as vscode from 'vscode';
import { filesOf, type Template } from '../../../platform/files/templates.js';
import { fileName } from '../documents/documents.js';
import { START, TEMPLATES } from './templates.js';
import { arrangeBesideWalkthrough } from './walkthrough-layout.js';
import { showError } from '../notifications.js';

/**
 * Opens the template with this name, or the one that the user chooses, and its diagram. A single file opens as an unsaved document. The
 * buttons of the walkthrough pass the `origin` "walkthrough", which keeps it visible. `first` is another name of `start`.
 */
export async function newArchitecture(name: unknown, origin: unknown, showDiagram: (uri: vscode.Uri) => Promise<void>): Promise<void> {
  const template = name === 'first' ? START : (TEMPLATES.find((each) => each.name === name) ?? (await chooseTemplate()));
  if (!template) return;
  const file = template.imports && (await createFolder(template));
  if (template.imports && !file) return;
  // VS Code adds the tab of an unsaved document to the active group at once, so the layout comes first.
  if (origin === 'walkthrough') await arrangeBesideWalkthrough();
  const document = await (file ? vscode.workspace.openTextDocument(file) : openUnsaved(template));
  await vscode.window.showTextDocument(document, { preview: false });
  await showDiagram(document.uri);
}

/** VS Code names an unsaved document by its first line, unless it has a path. Only a folder on a disk can give it one. */
async function openUnsaved({ name, text }: Template): Promise<vscode.TextDocument> {
  const { workspace } = vscode;
  const folder = workspace.workspaceFolders?.[0]?.uri;
  if (folder?.scheme !== 'file') return workspace.openTextDocument({ language: 'arch', content: text });
  const saved = (await workspace.fs.readDirectory(folder)).map(([file]) => file);
  const unsaved = workspace.textDocuments.filter(({ isUntitled }) => isUntitled).map(({ uri }) => fileName(uri));
  const taken = new Set([...saved, ...unsaved].map((file) => file.toLowerCase()));
  const stem = /^architecture (\w+)/m.exec(text)?.[1] ?? name;
  let free = `${stem}.arch`;
  for (let number = 2; taken.has(free.toLowerCase()); number++) free = `${stem}-${number}.arch`;
  const document = await workspace.openTextDocument(vscode.Uri.joinPath(folder, free).with({ scheme: 'untitled' }));
  const edit = new vscode.WorkspaceEdit();
  edit.insert(document.uri, new vscode.Position(0, 0), text);
  await workspace.applyEdit(edit);
  return document;
}

async function chooseTemplate(): Promise<Template | undefined> {
  const items = TEMPLATES.map((template) => ({ label: template.name, description: template.title, template }));
  const options = { title: 'New Architecture', placeHolder: 'Choose an example to start from', matchOnDescription: true };
  return (await vscode.window.showQuickPick(items, options))?.template;
}

/** Unsaved documents cannot import each other, so the files are saved in a new folder. Returns the main file. */
async function createFolder(template: Template): Promise<vscode.Uri | undefined> {
  const [workspace] = vscode.workspace.workspaceFolders ?? [];
  const [parent] =
    (await vscode.window.showOpenDialog({
      title: `Choose where to create the folder ${template.name}`,
      openLabel: 'Create Here',
      canSelectFiles: false,
      canSelectFolders: true,
      ...(workspace && { defaultUri: workspace.uri }),
    })) ?? [];
  if (!parent) return undefined;
  const { fs } = vscode.workspace;
  const folder = vscode.Uri.joinPath(parent, template.name);
  if ((await fs.readDirectory(parent)).some(([name]) => name.toLowerCase() === template.name)) {
    void showError(`${vscode.workspace.asRelativePath(folder)} exists and was not changed. Choose another folder.`);
    return undefined;
  }
  await fs.createDirectory(folder);
  try {
    for (const [name, text] of filesOf(template)) await fs.writeFile(vscode.Uri.joinPath(folder, name), new TextEncoder().encode(text));
  } catch (error) {
    await fs.delete(folder, { recursive: true, useTrash: false });
    throw error;
  }
  return vscode.Uri.joinPath(folder, `${template.name}.arch`);
}
