import * as vscode from 'vscode';
import { titleOf } from '../../../ui/controllers/names.js';
import { MAX_RUNS, ResultsClient, runFileText } from '../../../ui/controllers/results-client.js';
import { logError } from '../../../ui/controllers/services.js';
import { decodeText } from '../../../platform/files/encoding.js';
import { readRunFile, readStoredRun, runReport } from '../../../features/report/index.js';
import { LATENCY_COMMAND, type FromResults, type StoredRun } from '../../../protocol/designs.js';
import type { PanelServices } from '../connection/client-services.js';
import { fileName } from '../documents/documents.js';
import { resultsPage } from '../panels/page.js';
import { pickTarget, setUpPanel, showComponent, showLine } from '../panels/panel-support.js';
import { placeResults, untilDiagramShows } from './results-column.js';
import { inputsOf, save } from '../documents/save.js';
import { saveSharedPage } from '../sharing/share.js';
import { bringToFront, returnFocus, tabsOf } from '../panels/tabs.js';
import { messageOf } from '../../../ui/controllers/services.js';

export const RESULTS_VIEW = 'arch.results';

/** Results panel beside the source. It shows the latest run, optionally compared with an earlier one. */
export class ResultsPanel implements vscode.WebviewPanelSerializer {
  readonly client: ResultsClient;
  #panel: vscode.WebviewPanel | undefined;
  #opening: Promise<void> | undefined;

  constructor(private readonly services: PanelServices) {
    this.client = new ResultsClient(services, {
      isOpen: () => this.#panel !== undefined,
      open: () => void this.open().catch(logError.bind(null, services.log)),
      post: (message) => {
        if (message.type === 'run') this.#showTitle();
        void this.#panel?.webview.postMessage(message);
      },
      handle: this.#handle.bind(this),
    });
  }

  /** Opens the panel, or brings it to the front. */
  open(): Promise<void> {
    this.#opening ??= this.#open().finally(() => {
      this.#opening = undefined;
    });
    return this.#opening;
  }

  async #open(): Promise<void> {
    const [tab] = tabsOf(RESULTS_VIEW);
    if (tab && !this.#panel) return bringToFront(tab);
    await placeResults(tab?.group.viewColumn ?? this.#panel?.viewColumn, (viewColumn) => {
      if (this.#panel) this.#panel.reveal(viewColumn, true);
      else this.#attach(vscode.window.createWebviewPanel(RESULTS_VIEW, 'Results', { viewColumn, preserveFocus: true }));
    });
    this.#showTitle();
  }

  /** Asks for a results file, and shows its runs. */
  async openFile(): Promise<void> {
    const chosen = await vscode.window.showOpenDialog({ filters: { 'Simulation results': ['json'] }, title: 'Open Simulation Results' });
    const file = chosen?.[0];
    if (!file) return;
    const decoded = decodeText(await vscode.workspace.fs.readFile(file));
    const runs = 'error' in decoded ? `The file ${decoded.error}.` : readRunFile(decoded.text);
    if (typeof runs === 'string') {
      void vscode.window.showErrorMessage(`${fileName(file)} cannot be shown: ${runs}`);
      return;
    }
    if (runs.length > MAX_RUNS) {
      void vscode.window.showWarningMessage(`${fileName(file)} has ${runs.length} runs. The panel shows only ${MAX_RUNS} of them.`);
    }
    // The first run is shown last, so it is visible. The others are available for comparisons.
    for (const results of [...runs].reverse()) {
      const title = titleOf(results);
      this.client.show({
        id: `${file.toString()}#${results.scenario ?? ''}`,
        title: `${title} (${fileName(file)})`,
        origin: `${results.architecture} · ${fileName(file)}`,
        uri: '',
        results,
      });
    }
  }

  deserializeWebviewPanel(panel: vscode.WebviewPanel, state: unknown): Promise<void> {
    const run = readStoredRun(state);
    if (run) this.client.restore(run);
    // Without a stored run, or with another results panel open, this panel is not needed.
    if (!this.client.shown || this.#panel) panel.dispose();
    else this.#attach(panel);
    return Promise.resolve();
  }

  #attach(panel: vscode.WebviewPanel): void {
    this.#panel = panel;
    panel.onDidDispose(() => {
      this.#panel = undefined;
      this.client.closed();
    });
    panel.webview.onDidReceiveMessage(this.client.receive.bind(this.client));
    setUpPanel(panel, this.services.extension, 'results', resultsPage);
  }

  async #handle(request: FromResults, shown: StoredRun | null): Promise<void> {
    switch (request.type) {
      case 'ready':
        if (this.#panel) await returnFocus(this.#panel);
        return;
      case 'simulate':
        await vscode.commands.executeCommand('arch.runSimulation');
        return;
      case 'diagram':
        if (shown) await this.#showDiagram(shown);
        return;
      case 'explain':
        if (shown)
          await vscode.commands.executeCommand(LATENCY_COMMAND, { uri: shown.uri, flow: request.flow, scenario: shown.results.scenario });
        return;
      case 'reveal':
        if (shown) await showComponent(this.services.connection, shown.uri, request.component);
        return;
      case 'line':
        await showLine(request.file, request.line);
        return;
      case 'save':
      case 'share':
        if (shown)
          await (request.type === 'save' ? this.#save(shown) : this.#share(shown)).catch((error: unknown) => {
            this.services.dialogs.showError(`The results were not saved: ${messageOf(error)}`);
          });
        return;
      case 'copy':
        if (shown) await vscode.env.clipboard.writeText(runReport(shown.results));
        return;
      case 'again':
      case 'stop':
      case 'compare':
    }
  }

  #showTitle(): void {
    const results = this.client.shown?.results;
    if (this.#panel && results) this.#panel.title = `Results ${titleOf(results)}`;
  }

  /** Opens the diagram, and moves the results out from under it. */
  async #showDiagram({ uri }: StoredRun): Promise<void> {
    const document = await vscode.workspace.openTextDocument(vscode.Uri.parse(uri));
    const editor = vscode.window.visibleTextEditors.find((each) => each.document === document);
    await vscode.window.showTextDocument(document, editor?.viewColumn ?? vscode.ViewColumn.One);
    await vscode.commands.executeCommand('arch.showDiagramToSide', document.uri);
    await untilDiagramShows();
    await this.open();
  }

  async #save(run: StoredRun): Promise<void> {
    const target = await pickTarget(run.title, 'json', { 'Simulation results': ['json'] }, 'Save Simulation Results');
    if (target) await save(target, runFileText(run), await this.#inputsOf(run));
  }

  async #share(run: StoredRun): Promise<void> {
    const { results, title } = run;
    const target = await pickTarget(title, 'html', { 'Web page': ['html'] }, 'Share Simulation Results');
    if (target)
      await saveSharedPage(this.services.extension, target, { title, panel: 'results', data: results }, await this.#inputsOf(run));
  }

  /** The files of the design of a run, or the file from which the run was opened. */
  async #inputsOf({ id, uri }: StoredRun): Promise<vscode.Uri[]> {
    return uri === '' ? [vscode.Uri.parse(id).with({ fragment: '' })] : inputsOf(vscode.Uri.parse(uri), this.services.connection);
  }
}
