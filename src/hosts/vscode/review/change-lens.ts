import * as vscode from 'vscode';
import { CHANGE_ALERT } from '../../../protocol/designs.js';
import { mayUseGit } from './compare.js';
import type { Server } from '../connection/server.js';

/** Milliseconds without a change before the visible designs are compared, so that nothing is compared during typing. */
const PAUSE = 700;

/** The part of the API of VS Code's Git extension that reports commits. */
interface GitExtension {
  readonly enabled: boolean;
  getAPI(version: 1): { readonly repositories: readonly Repository[]; readonly onDidOpenRepository: vscode.Event<Repository> };
}

interface Repository {
  readonly state: { readonly HEAD?: { readonly commit?: string }; readonly onDidChange: vscode.Event<void> };
}

/** A code lens for changes since the last commit that break an objective or move the cost by more than 10 %. */
export class ChangeLens implements vscode.CodeLensProvider, vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChangeCodeLenses = this.#changed.event;
  /** The text of the lens, by the URI of the document. VS Code waits for all providers of lenses, so this one answers from memory. */
  #alerts = new Map<string, string>();
  readonly #subscriptions: vscode.Disposable[];
  #timer: NodeJS.Timeout | undefined;
  #queue: Promise<void> = Promise.resolve();
  #isWatchingGit = false;

  constructor(
    private readonly server: Server,
    private readonly output: vscode.LogOutputChannel,
    /** Called when a repository has another last commit. */
    private readonly onCommit: () => void,
  ) {
    const schedule = (): void => {
      this.#schedule();
    };
    this.#subscriptions = [
      vscode.languages.registerCodeLensProvider({ language: 'arch', scheme: 'file' }, this),
      server.onChanged(schedule),
      vscode.window.onDidChangeVisibleTextEditors(schedule),
      vscode.workspace.onDidGrantWorkspaceTrust(schedule),
      // Without the Git extension, a commit in another program is noticed when the window gets the focus again.
      vscode.window.onDidChangeWindowState(({ focused }) => {
        if (focused) schedule();
      }),
      vscode.workspace.onDidChangeConfiguration((event) => {
        if (event.affectsConfiguration('arch.review')) schedule();
      }),
    ];
  }

  provideCodeLenses({ uri }: vscode.TextDocument): vscode.CodeLens[] {
    const alert = this.#alerts.get(uri.toString());
    if (alert === undefined) return [];
    const title = `$(warning)\u00A0Since the last commit: ${alert}`;
    const command = { title, tooltip: 'Show the change in the diagram', command: 'arch.compareWithLastCommit', arguments: [uri] };
    return [new vscode.CodeLens(new vscode.Range(0, 0, 0, 0), command)];
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#changed.dispose();
    for (const each of this.#subscriptions) each.dispose();
  }

  #schedule(): void {
    clearTimeout(this.#timer);
    const timer = setTimeout(() => {
      // An update that waited for a slow one is skipped when a newer one is due.
      this.#queue = this.#queue
        .then(() => (timer === this.#timer ? this.#update() : undefined))
        .catch((error: unknown) => {
          this.output.error(error instanceof Error ? error : String(error));
        });
    }, PAUSE);
    this.#timer = timer;
  }

  async #update(): Promise<void> {
    const documents = vscode.window.visibleTextEditors
      .map(({ document }) => document)
      .filter((each) => each.languageId === 'arch' && mayUseGit(each.uri));
    const alerts = new Map<string, string>();
    for (const document of new Set(documents)) {
      if (!vscode.workspace.getConfiguration('arch.review', document).get<boolean>('codeLens', true)) continue;
      const uri = document.uri.toString();
      const alert = await this.server.request(CHANGE_ALERT, { uri });
      if (alert !== null) alerts.set(uri, alert);
    }
    const hasChanged = JSON.stringify([...alerts]) !== JSON.stringify([...this.#alerts]);
    this.#alerts = alerts;
    if (hasChanged) this.#changed.fire();
    if (documents.length > 0) await this.#watchGit();
  }

  async #watchGit(): Promise<void> {
    const extension = vscode.extensions.getExtension<GitExtension>('vscode.git');
    if (this.#isWatchingGit || !extension || !(await extension.activate()).enabled) return;
    this.#isWatchingGit = true;
    const watch = ({ state }: Repository): void => {
      let commit = state.HEAD?.commit;
      const compare = (): void => {
        if (state.HEAD?.commit === commit) return;
        commit = state.HEAD?.commit;
        this.#schedule();
        this.onCommit();
      };
      this.#subscriptions.push(state.onDidChange(compare));
    };
    const git = extension.exports.getAPI(1);
    git.repositories.forEach(watch);
    this.#subscriptions.push(git.onDidOpenRepository(watch));
  }
}
