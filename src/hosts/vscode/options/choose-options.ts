import * as vscode from 'vscode';
import { ENVIRONMENTS } from '../../../protocol/environments.js';
import type { ChosenOptions } from '../../../protocol/options.js';
import type { Server } from '../connection/server.js';
import { fileName } from '../documents/documents.js';
import { showInformation } from '../notifications.js';

const TITLE = 'Compare Designs';

const isDesign = ({ path }: vscode.Uri): boolean => /\.arch$/i.test(path);

/** The designs that are selected in the Explorer, in the order of their paths. Undefined for fewer than two. */
export function selectedOptions(selection: unknown): ChosenOptions | undefined {
  const files = Array.isArray(selection) ? selection.filter((each) => each instanceof vscode.Uri).filter(isDesign) : [];
  return files.length > 1 ? { files: byPath(files).map((uri) => uri.toString()) } : undefined;
}

/** Asks for environments of a design, or for other files. Undefined when the command ends here. */
export async function chooseOptions(document: vscode.TextDocument | undefined, server: Server): Promise<ChosenOptions | undefined> {
  if (!document) return void showInformation('Open an .arch file, or select several in the Explorer.');
  const { uri } = document;
  const { environments } = await server.request(ENVIRONMENTS, { uri: uri.toString() });
  if (environments.length === 0) return chooseFiles(uri);
  const files = [uri.toString()];
  const chooseSome = async (): Promise<ChosenOptions | undefined> => {
    const some = await pickSeveral(environments.map(({ name, title }) => ({ label: name, description: title ?? '' })));
    return some && { files, environments: some.map(({ label }) => label) };
  };
  const ways = [
    {
      label: `All environments of ${fileName(uri)}`,
      description: environments.map(({ name }) => name).join(', '),
      choose: () => ({ files }),
    },
    ...(environments.length > 1 ? [{ label: 'Some of its environments…', choose: chooseSome }] : []),
    { label: 'Other files…', choose: () => chooseFiles(uri) },
  ];
  return (await vscode.window.showQuickPick(ways, { title: TITLE }))?.choose();
}

async function chooseFiles(design: vscode.Uri): Promise<ChosenOptions | undefined> {
  const chosen = await pickSeveral(
    [design, ...(await otherDesigns(design))].map((uri) => ({
      label: fileName(uri),
      description: vscode.workspace.asRelativePath(uri).replace(/[/\\]?[^/\\]*$/, ''),
      picked: uri === design,
      file: uri.toString(),
    })),
  );
  return chosen && { files: chosen.map(({ file }) => file) };
}

/** At least two of the items, in the order of the list. */
async function pickSeveral<Item extends vscode.QuickPickItem>(items: readonly Item[]): Promise<Item[] | undefined> {
  const options = {
    title: TITLE,
    placeHolder: 'Each selected option becomes a column',
    canPickMany: true,
    matchOnDescription: true,
  } as const;
  const chosen = items.length > 1 ? await vscode.window.showQuickPick(items, options) : items;
  if (chosen && chosen.length > 1) return items.filter((item) => chosen.includes(item));
  if (chosen) void showInformation('A comparison needs at least two .arch files or environments.');
  return undefined;
}

/** The designs beside a file, then the open ones and those of the workspace. */
async function otherDesigns(design: vscode.Uri): Promise<vscode.Uri[]> {
  const { fs, textDocuments, workspaceFolders = [] } = vscode.workspace;
  const folder = vscode.Uri.joinPath(design, '..');
  const entries = design.scheme === 'untitled' ? [] : await fs.readDirectory(folder).then(undefined, () => []);
  const beside = entries.flatMap(([name, type]) => (type & vscode.FileType.File ? vscode.Uri.joinPath(folder, name) : []));
  const open = textDocuments.filter(({ languageId, uri }) => languageId === 'arch' && [design.scheme, 'untitled'].includes(uri.scheme));
  // The search of a virtual workspace waits for a provider that may not exist.
  const canSearch = workspaceFolders.every(({ uri }) => uri.scheme === 'file');
  const found = canSearch ? await vscode.workspace.findFiles('**/*.arch', '**/node_modules/**') : [];
  const all = [...byPath(beside.filter(isDesign)), ...byPath([...open.map(({ uri }) => uri), ...found])];
  const distinct = new Map(all.map((each) => [each.toString(), each]));
  distinct.delete(design.toString());
  return [...distinct.values()];
}

function byPath(files: readonly vscode.Uri[]): vscode.Uri[] {
  return files.toSorted((a, b) => a.path.localeCompare(b.path, 'en', { numeric: true }));
}
