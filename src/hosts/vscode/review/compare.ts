import * as vscode from 'vscode';
import type { NamedBase } from '../../../ui/controllers/diagram-client.js';
import { COMMITS, type NamedCommit } from '../../../protocol/designs.js';
import { fileName } from '../documents/documents.js';
import { platform } from '../platform.js';
import type { Server } from '../connection/server.js';

export const LAST_COMMIT: NamedBase = { base: { commit: 'HEAD' }, name: 'the last commit' };

/** Git follows the configuration of a repository, so it runs only in a trusted workspace. */
export function mayUseGit({ scheme }: vscode.Uri): boolean {
  return platform().disk !== null && scheme === 'file' && vscode.workspace.isTrusted;
}

/** The file of an entry in the Source Control view. Any other argument is returned as it is. */
export function resourceOf(argument: unknown): unknown {
  return typeof argument === 'object' && argument !== null && 'resourceUri' in argument ? argument.resourceUri : argument;
}

/** The commit of an entry in the Timeline view. */
export function commitOf(item: unknown): NamedBase | undefined {
  const ref = typeof item === 'object' && item !== null && 'ref' in item ? item.ref : undefined;
  return typeof ref === 'string' && /^[\da-f]{7,64}$/.test(ref) ? { base: { commit: ref }, name: ref.slice(0, 7) } : undefined;
}

interface Choice extends vscode.QuickPickItem {
  readonly choose?: () => Thenable<NamedBase | undefined> | NamedBase;
}

/** Lets the user choose a commit, a branch or another file. Undefined when the user cancels, or starts another type of comparison. */
export async function chooseBase(uri: vscode.Uri, server: Server): Promise<NamedBase | undefined> {
  const commits = mayUseGit(uri) ? await server.request(COMMITS, { uri: uri.toString() }) : [];
  const group = (label: string, type: NamedCommit['type'], icon: string): Choice[] => [
    { label, kind: vscode.QuickPickItemKind.Separator },
    ...commits
      .filter((each) => each.type === type)
      .map(({ name, date, subject }) => ({
        label: `$(${icon}) ${name}`,
        description: `${date}: ${subject}`,
        choose: () => ({ base: { commit: name }, name }),
      })),
  ];
  const command = (label: string, description: string, id: string): Choice => ({
    label,
    description,
    choose: () => vscode.commands.executeCommand(id, uri).then(() => undefined),
  });
  const last = commits.find(({ type }) => type === 'last');
  const choices: Choice[] = [
    ...(last ? [{ label: '$(git-commit) Last commit', description: `${last.date}: ${last.subject}`, choose: () => LAST_COMMIT }] : []),
    { label: '$(file) Another file…', choose: () => chooseFile(uri) },
    ...(last ? [{ label: '$(edit) Another commit…', choose: enterCommit }] : []),
    { label: 'options', kind: vscode.QuickPickItemKind.Separator },
    command('$(table) Other designs or environments…', 'Compare Designs: one column for each option', 'arch.compareDesigns'),
    { label: 'simulations', kind: vscode.QuickPickItemKind.Separator },
    command('$(graph-line) A saved run…', 'opens in Results, beside the other runs', 'arch.openResults'),
    command('$(globe) Other recovery strategies', 'after the loss of a region', 'arch.compareRecovery'),
    ...group('branches and tags', 'branch', 'git-branch'),
    ...group('commits of this file', 'commit', 'git-commit'),
  ];
  const chosen = await vscode.window.showQuickPick(choices, { title: `Compare ${fileName(uri)} with`, matchOnDescription: true });
  return chosen?.choose?.();
}

async function chooseFile(beside: vscode.Uri): Promise<NamedBase | undefined> {
  const folder = beside.scheme === 'untitled' ? {} : { defaultUri: vscode.Uri.joinPath(beside, '..') };
  const [file] = (await vscode.window.showOpenDialog({ title: 'Old design', filters: { Arch: ['arch'] }, ...folder })) ?? [];
  return file && { base: { file: file.toString() }, name: fileName(file) };
}

async function enterCommit(): Promise<NamedBase | undefined> {
  const name = (await vscode.window.showInputBox({ title: 'Commit, branch or tag', placeHolder: 'HEAD~3, v1.2 or main...' }))?.trim();
  return name ? { base: { commit: name }, name } : undefined;
}
