import * as v from 'valibot';
import * as vscode from 'vscode';
import type { ChosenOptions, FromOptions } from '../../../protocol/options.js';
import { randomId } from '../../../ui/controllers/names.js';
import { OptionsClient } from '../../../ui/controllers/options-client.js';
import { messageOf } from '../../../ui/controllers/services.js';
import type { PanelServices } from '../connection/client-services.js';
import type { Server } from '../connection/server.js';
import { panelColumn } from '../documents/documents.js';
import { optionsPage } from '../panels/page.js';
import { showLine } from '../panels/panel-support.js';
import { saveOptions } from './save-options.js';
import { showError } from '../notifications.js';

const Message: v.GenericSchema<FromOptions> = v.variant('type', [
  v.strictObject({ type: v.picklist(['ready', 'copy']) }),
  v.strictObject({ type: v.literal('size'), size: v.boolean() }),
  v.strictObject({ type: v.literal('save'), format: v.picklist(['markdown', 'html']) }),
  v.strictObject({ type: v.literal('source'), option: v.number(), row: v.optional(v.number()) }),
]);

let open: OptionsPanel | undefined;

/** Shows a comparison of options in the place of an earlier one. */
export async function showOptions(chosen: ChosenOptions, server: Server, services: PanelServices): Promise<void> {
  // The server follows a file outside of the workspace only when it is open.
  const outside = chosen.files.map((file) => vscode.Uri.parse(file)).filter((uri) => !vscode.workspace.getWorkspaceFolder(uri));
  for (const uri of outside) await vscode.workspace.openTextDocument(uri);
  await server.start();
  if (open) open.replace(chosen);
  else open = new OptionsPanel(chosen, server, services);
}

class OptionsPanel {
  readonly #panel: vscode.WebviewPanel;
  readonly #client: OptionsClient;

  constructor(
    private chosen: ChosenOptions,
    server: Server,
    private readonly services: PanelServices,
  ) {
    const { extension, connection } = services;
    const assets = vscode.Uri.joinPath(extension, 'dist', 'webview');
    const panel = (this.#panel = vscode.window.createWebviewPanel(
      'arch.options',
      'Compare Designs',
      { viewColumn: panelColumn(), preserveFocus: true },
      { enableScripts: true, retainContextWhenHidden: true, localResourceRoots: [assets] },
    ));
    const { webview } = panel;
    const icon = (theme: string): vscode.Uri => vscode.Uri.joinPath(extension, 'media', `arch-${theme}.svg`);
    panel.iconPath = { light: icon('light'), dark: icon('dark') };
    this.#client = new OptionsClient(connection, (state) => void webview.postMessage(state));
    const restarts = server.onStarted(() => {
      this.#compare();
    });
    panel.onDidDispose(() => {
      open = undefined;
      restarts.dispose();
      this.#client.stop();
    });
    webview.onDidReceiveMessage((message: unknown) => {
      const read = v.safeParse(Message, message);
      if (read.success) this.#handle(read.output).catch((error: unknown) => void showError(messageOf(error)));
    });
    const address = (name: string): string => webview.asWebviewUri(vscode.Uri.joinPath(assets, name)).toString();
    webview.html = optionsPage({
      nonce: randomId(),
      cspSource: webview.cspSource,
      script: address('options.js'),
      style: address('options.css'),
    });
    this.#compare();
  }

  replace(chosen: ChosenOptions): void {
    this.chosen = chosen;
    this.#panel.reveal(undefined, true);
    this.#compare(false);
  }

  #compare(size: boolean = this.#client.state.size): void {
    const [first] = this.chosen.files.map((file) => vscode.Uri.parse(file));
    this.#client.start({ ...this.chosen, size, seed: vscode.workspace.getConfiguration('arch.simulation', first).get('seed', 1) });
  }

  async #handle(message: FromOptions): Promise<void> {
    switch (message.type) {
      case 'ready':
        await this.#panel.webview.postMessage(this.#client.state);
        return;
      case 'size':
        this.#compare(message.size);
        return;
      case 'copy':
        await vscode.env.clipboard.writeText((await this.#client.print({ format: 'markdown' })).text);
        vscode.window.setStatusBarMessage('Copied the comparison as Markdown', 4000);
        return;
      case 'save':
        return saveOptions(message.format, this.chosen.files, this.#client, this.services.connection);
      case 'source': {
        const sources = this.#client.state.shown?.sources[message.option];
        const source = (message.row === undefined ? null : sources?.cells[message.row]) ?? sources?.heading;
        // The text must not hide the comparison.
        const column = this.#panel.viewColumn === vscode.ViewColumn.One ? vscode.ViewColumn.Two : vscode.ViewColumn.One;
        if (source) await showLine(source.file, source.line, column);
      }
    }
  }
}
