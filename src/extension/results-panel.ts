import * as vscode from 'vscode';
import { readRunFile, readStoredRun, RUN_VERSION, runLabel, runReport } from '../report/index.js';
import { decodeText } from '../files/encoding.js';
import { withVariant } from '../model/index.js';
import type { Results } from '../modelling/metrics/results.js';
import { LATENCY_COMMAND, type StoredRun, type ToResults } from '../server/protocol.js';
import { watchDesign } from './design-watch.js';
import { fileName } from './documents.js';
import { resultsPage } from './page.js';
import { pickTarget, setUpPanel, showComponent, showLine } from './panel-support.js';
import { placeResults, untilDiagramShows } from './results-column.js';
import { readResultsMessage } from './results-messages.js';
import { save } from './save.js';
import type { Server } from './server.js';
import { saveSharedPage } from './share.js';
import { bringToFront, returnFocus, tabsOf } from './tabs.js';

export const RESULTS_VIEW = 'arch.results';
/** Maximum number of runs for comparisons. The oldest are dropped. */
const MAX_RUNS = 20;

/** Actions of the results panel that the simulation commands implement. */
export interface Runner {
  repeat(run: StoredRun): void;
  stop(): void;
  /** A run is shown, with or without a baseline run. */
  showComparison(run: StoredRun, base: StoredRun | null): void;
}

/** Results panel beside the source. It shows the latest run, optionally compared with an earlier one. */
export class ResultsPanel implements vscode.WebviewPanelSerializer {
  #panel: vscode.WebviewPanel | undefined;
  #shown: StoredRun | null = null;
  #base: StoredRun | null = null;
  #runs: StoredRun[] = [];
  #runner: Runner | undefined;
  #opening: Promise<void> | undefined;
  /** Latest progress message of a running simulation. */
  #progress: ToResults | null = null;
  /** Watches the design of the shown run while the panel is open. */
  #watch: vscode.Disposable | undefined;

  constructor(
    private readonly extension: vscode.Uri,
    private readonly server: Server,
    private readonly output: vscode.LogOutputChannel,
  ) {}

  /** Connects the buttons of the panel. */
  setRunner(runner: Runner): void {
    this.#runner = runner;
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

  showProgress(progress: Omit<Extract<ToResults, { type: 'running' }>, 'type'>): void {
    this.#progress = { type: 'running', ...progress };
    void this.#post(this.#progress);
  }

  showEnd(error: string | null): void {
    this.#progress = null;
    void this.#post({ type: 'ended', error });
  }

  /** The number of the next run of a document. */
  nextNumber(uri: string): number {
    return Math.max(0, ...this.#runs.filter((run) => run.uri === uri).map(({ number = 0 }) => number)) + 1;
  }

  /** Shows a run and stores it for comparisons. */
  show(run: StoredRun): void {
    this.#progress = null;
    this.#runs = [run, ...this.#runs.filter(({ id }) => id !== run.id)].slice(0, MAX_RUNS);
    // The baseline stays selected while the same scenario runs again.
    if (this.#base?.results.scenario !== run.results.scenario || this.#base.uri !== run.uri) this.#base = null;
    this.#shown = run;
    this.open().catch((error: unknown) => {
      this.output.error(error instanceof Error ? error : String(error));
    });
    this.#sendRun();
  }

  /** Shows the run without its baseline. */
  endComparison(): void {
    this.#base = null;
    this.#sendRun();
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
      this.show({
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
    if (run && !this.#runs.some(({ id }) => id === run.id)) this.#runs.push(run);
    this.#shown ??= run;
    // Without a stored run, or with another results panel open, this panel is not needed.
    if (!this.#shown || this.#panel) panel.dispose();
    else this.#attach(panel);
    return Promise.resolve();
  }

  #attach(panel: vscode.WebviewPanel): void {
    this.#panel = panel;
    panel.onDidDispose(() => {
      this.#panel = undefined;
      this.#watch?.dispose();
    });
    panel.webview.onDidReceiveMessage((message: unknown) => {
      this.#handleMessage(message).catch((error: unknown) => {
        this.output.error(error instanceof Error ? error : String(error));
      });
    });
    setUpPanel(panel, this.extension, 'results', resultsPage);
  }

  async #handleMessage(message: unknown): Promise<void> {
    const request = readResultsMessage(message);
    const shown = this.#shown;
    switch (request?.type) {
      case 'ready':
        if (shown) this.#sendRun();
        if (this.#progress) await this.#post(this.#progress);
        if (this.#panel) await returnFocus(this.#panel);
        return;
      case 'again':
        if (shown) this.#runner?.repeat(shown);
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
      case 'stop':
        this.#runner?.stop();
        return;
      case 'compare':
        this.#base = this.#runs.find(({ id }) => id === request.id) ?? null;
        this.#sendRun();
        return;
      case 'reveal':
        if (shown) await showComponent(this.server, shown.uri, request.component);
        return;
      case 'line':
        await showLine(request.file, request.line);
        return;
      case 'save':
        if (shown) await this.#save(shown);
        return;
      case 'share':
        if (shown) await this.#share(shown);
        return;
      case 'copy':
        if (shown) await vscode.env.clipboard.writeText(runReport(shown.results));
        return;
      case undefined:
        this.output.warn('The results panel sent an unknown message, which was ignored.');
    }
  }

  #sendRun(): void {
    const run = this.#shown;
    if (!run) return;
    this.#showTitle();
    const others = this.#runs.filter((each) => each.id !== run.id && isSameDesign(each, run)).map((each) => labelled(each, run));
    const base = others.find(({ id }) => id === this.#base?.id) ?? null;
    this.#runner?.showComparison(run, base);
    void this.#post({ type: 'run', run, base, others: others.map(({ id, title }) => ({ id, title })) });
    this.#watchDesign(run);
  }

  #watchDesign({ uri, design }: StoredRun): void {
    const report = (isOutdated: boolean): void => void this.#post({ type: 'outdated', isOutdated });
    this.#watch?.dispose();
    this.#watch = design && this.#panel && watchDesign(this.server, this.output, { uri, hash: design.hash }, report);
  }

  #showTitle(): void {
    const results = this.#shown?.results;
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

  async #post(message: ToResults): Promise<void> {
    await this.#panel?.webview.postMessage(message);
  }

  async #save({ results, title }: StoredRun): Promise<void> {
    const target = await pickTarget(title, 'json', { 'Simulation results': ['json'] }, 'Save Simulation Results');
    if (target) await save(target, `${JSON.stringify({ version: RUN_VERSION, ...results }, null, 2)}\n`);
  }

  async #share({ results, title }: StoredRun): Promise<void> {
    const target = await pickTarget(title, 'html', { 'Web page': ['html'] }, 'Share Simulation Results');
    if (target) await saveSharedPage(this.extension, target, { title, panel: 'results', data: results });
  }
}

/** True for runs of one file, and for those of copies and saved runs whose architecture has the same name. */
function isSameDesign(a: StoredRun, b: StoredRun): boolean {
  return (a.uri !== '' && a.uri === b.uri) || a.results.architecture === b.results.architecture;
}

/** An earlier run with a title that names its differences from the shown one. */
function labelled(run: StoredRun, shown: StoredRun): StoredRun {
  const file = run.uri === '' || run.uri === shown.uri ? '' : ` (${fileName(vscode.Uri.parse(run.uri))})`;
  return { ...run, title: runLabel(run, shown) + file };
}

/** Title of a run, such as `shop, primary_lost`. */
export function titleOf(results: Results): string {
  const design = withVariant(results.architecture, results);
  return results.scenario === null ? design : `${design}, ${results.scenario}`;
}
