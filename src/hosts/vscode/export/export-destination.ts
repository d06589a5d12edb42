/** The choice of the folder for an export. Each design has its own. */
import * as vscode from 'vscode';
import { ownerOf, type Owner } from '../../../features/export/folder/folder-owner.js';
import { MANIFEST } from '../../../features/export/folder/manifest.js';
import { fileName } from '../documents/documents.js';
import { designFile, exportFolder } from './export-folder.js';
import { showWarning } from '../notifications.js';

/** One export of a design. */
export interface Destination {
  readonly design: vscode.Uri;
  /** The name of its usual folder in `infra`: the target, and the environment if there is one. */
  readonly name: string;
  readonly title: string;
}

interface Offer {
  readonly folder: vscode.Uri;
  readonly description: string;
}

const LAST = 'the folder of the last export';

/** The folder of the last export of each document, environment and target in this window. */
const lastFolders = new Map<string, vscode.Uri>();
const keyOf = ({ design, name }: Destination): string => `${name} ${design.toString()}`;

export function rememberFolder(destination: Destination, folder: vscode.Uri): void {
  lastFolders.set(keyOf(destination), folder);
}

/** Asks for the target folder. The default is that of the last export, or else a separate folder, never the one with the architecture files. */
export async function pickFolder(destination: Destination): Promise<vscode.Uri | undefined> {
  const { design, title } = destination;
  const home = vscode.workspace.getWorkspaceFolder(design) ?? vscode.workspace.workspaceFolders?.[0];
  const offers = await offersFor(destination, design.scheme === 'untitled' ? home?.uri : vscode.Uri.joinPath(design, '..'));
  if (offers.length > 0) {
    const chosen = await vscode.window.showQuickPick(
      [
        ...offers.map((offer) => ({ ...offer, label: `$(folder) ${vscode.workspace.asRelativePath(offer.folder, false)}` })),
        { label: '$(folder-opened) Another folder…', description: '', folder: null },
      ],
      { title, placeHolder: 'Select the target folder' },
    );
    if (!chosen) return undefined;
    if (chosen.folder) return chosen.folder;
  }
  return browse(home?.uri, destination);
}

/** Asks for any folder that does not belong to another design. */
export async function browse(start: vscode.Uri | undefined, destination: Destination): Promise<vscode.Uri | undefined> {
  const picked = await vscode.window.showOpenDialog({
    canSelectFiles: false,
    canSelectFolders: true,
    ...(start ? { defaultUri: start } : {}),
    title: `${destination.title}: Folder`,
    openLabel: 'Export Here',
  });
  const folder = picked?.[0];
  const owner = folder && (await ownerAt(folder, destination));
  if (owner?.is !== 'other') return folder;
  const detail = `The export of ${fileName(destination.design)} would replace its files. Nothing was written.`;
  const answer = await showWarning(`This folder belongs to ${owner.name}.`, { modal: true, detail }, 'Choose Another Folder');
  return answer && pickFolder(destination);
}

/** The design's own folder, or else a free one. The folders of missing designs follow, because this one may have been renamed. */
async function offersFor(destination: Destination, base: vscode.Uri | undefined): Promise<Offer[]> {
  const last = lastFolders.get(keyOf(destination));
  if (last && (await ownerAt(last, destination))?.is !== 'other') return [{ folder: last, description: LAST }];
  if (!base) return [];
  const { design, name } = destination;
  const named = `${fileName(design).replace(/\.arch$/i, '')}-${name}`;
  const orphans: Offer[] = [];
  let free: vscode.Uri | undefined;
  // The named folder can belong to the design although the usual one is free.
  for (let index = 0; !free || index < 2; index++) {
    const folder = vscode.Uri.joinPath(base, 'infra', [name, named][index] ?? `${named}-${index}`);
    const owner = await ownerAt(folder, destination);
    if (owner?.is === 'same') return [{ folder, description: LAST }];
    if (owner?.is === 'missing') orphans.push({ folder, description: `if this design was ${owner.name}` });
    if (!owner) free ??= folder;
  }
  return [{ folder: free, description: 'a separate folder for this export' }, ...orphans];
}

async function ownerAt(folder: vscode.Uri, { design }: Destination): Promise<Owner | null> {
  // An unreadable folder must not prevent the choice of another one. An export into it reports the error.
  const manifest = await exportFolder(folder)
    .read(MANIFEST)
    .catch(() => null);
  return ownerOf(manifest, designFile(design, folder));
}
