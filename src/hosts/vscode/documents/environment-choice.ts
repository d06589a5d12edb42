import * as vscode from 'vscode';
import { CHOOSE_ENVIRONMENT, ENVIRONMENTS } from '../../../protocol/environments.js';
import type { DesignPanels } from '../panels/design-panels.js';
import { fileName, shownDocument } from './documents.js';
import type { Server } from '../connection/server.js';
import { showInformation } from '../notifications.js';

const STATE_KEY = 'environment';
const BASE = 'Base design';

/** The environment that was last chosen in this workspace. Null for the base design. */
export function storedEnvironment(state: vscode.Memento): string | null {
  const stored = state.get(STATE_KEY);
  return typeof stored === 'string' ? stored : null;
}

/** Shows the environment of the visible design in the status bar, and lets the user choose another one. */
export class EnvironmentChoice implements vscode.Disposable {
  readonly #item = vscode.window.createStatusBarItem('arch.environment', vscode.StatusBarAlignment.Left);
  readonly #subscriptions: vscode.Disposable[];
  #document: vscode.TextDocument | undefined;
  #uri: string | undefined;
  #latest = 0;

  constructor(
    private readonly server: Server,
    private readonly state: vscode.Memento,
    panels: DesignPanels,
    private readonly output: vscode.LogOutputChannel,
  ) {
    this.#item.name = 'Spandrel environment';
    const follow = (): void => {
      this.#document = shownDocument(this.#document);
      const uri = (panels.active ?? this.#document?.uri ?? panels.visible[0])?.toString();
      if (uri === this.#uri) return;
      this.#uri = uri;
      void this.#update();
    };
    this.#subscriptions = [
      vscode.window.onDidChangeActiveTextEditor(follow),
      vscode.window.onDidChangeVisibleTextEditors(follow),
      // A document whose language changes is opened again.
      vscode.workspace.onDidOpenTextDocument(follow),
      panels.onVisibilityChanged(follow),
      server.onChanged(({ uri }) => {
        if (uri === this.#uri) void this.#update();
      }),
    ];
    follow();
  }

  dispose(): void {
    this.#latest++;
    this.#item.dispose();
    for (const each of this.#subscriptions) each.dispose();
  }

  /** Chooses an environment. An argument `{ environment }` names it, with null for the base design; without one, the user is asked. */
  async choose({ uri }: vscode.TextDocument, argument: unknown): Promise<void> {
    const { environments, shown } = await this.server.request(ENVIRONMENTS, { uri: uri.toString() });
    const items = [{ name: null, title: 'without the changes of an environment' }, ...environments].map(({ name, title }) => ({
      label: name ?? BASE,
      description: title ?? '',
      iconPath: new vscode.ThemeIcon(name === shown ? 'check' : 'blank'),
      environment: name,
    }));
    const isNamed = typeof argument === 'object' && argument !== null && 'environment' in argument;
    if (!isNamed && environments.length === 0) {
      void showInformation(`${fileName(uri)} has no environment. Add one: environment staging { api { replicas: 1 } }`);
      return;
    }
    const chosen = isNamed
      ? items.find(({ environment }) => environment === argument.environment)
      : await vscode.window.showQuickPick(items, {
          title: `Environment of ${fileName(uri)}`,
          placeHolder: 'Hints, the diagram, simulations, reports and exports follow it',
          matchOnDescription: true,
        });
    if (isNamed && !chosen) throw new Error(`${fileName(uri)} has no environment ${String(argument.environment)}.`);
    if (!chosen) return;
    await this.state.update(STATE_KEY, chosen.environment ?? undefined);
    await this.server.request(CHOOSE_ENVIRONMENT, { environment: chosen.environment });
  }

  async #update(): Promise<void> {
    const [request, uri, item] = [++this.#latest, this.#uri, this.#item];
    const result =
      uri === undefined
        ? null
        : await this.server.request(ENVIRONMENTS, { uri }).catch((error: unknown) => {
            this.output.warn(`The environments could not be read: ${error instanceof Error ? error.message : String(error)}`);
            return null;
          });
    if (request !== this.#latest) return;
    if (!result || result.environments.length === 0) {
      item.hide();
      return;
    }
    const name = result.shown ?? BASE;
    item.text = `$(layers) ${name}`;
    item.tooltip = `Spandrel shows ${result.shown === null ? 'the base design' : `the environment ${name}`}. Click to choose an environment.`;
    item.accessibilityInformation = { label: `Environment: ${name}`, role: 'button' };
    item.command = { title: 'Choose an environment', command: 'arch.chooseEnvironment', arguments: [{ uri }] };
    item.show();
  }
}
