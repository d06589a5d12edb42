import { randomUUID } from 'node:crypto';
import * as v from 'valibot';
import * as vscode from 'vscode';
import { REPORT, type ReportParams } from '../server/protocol.js';
import type { FromReport, MeasuredReport, ReportState } from '../server/report-protocol.js';
import { editDesign } from './design-edits.js';
import { fileName, panelColumn } from './documents.js';
import { reportPage } from './page.js';
import { originOf, pickTarget, setUpPanel, showComponent, showLine } from './panel-support.js';
import { LineMessage, Name, RevealMessage } from './results-messages.js';
import { save } from './save.js';
import type { Server } from './server.js';

type About = ReportParams['about'];

const TITLES: Readonly<Record<About, string>> = { scorecard: 'Scorecard', recovery: 'Recovery' };

const Message: v.GenericSchema<unknown, FromReport> = v.variant('type', [
  v.strictObject({ type: v.picklist(['ready', 'again', 'stop', 'share', 'copy']) }),
  v.strictObject({ type: v.literal('strategy'), plan: Name, strategy: v.pipe(Name, v.regex(/^\w+$/)) }),
  RevealMessage,
  LineMessage,
]);

/** The panels of the scorecard and of the recovery comparison. A file has at most one of each. */
export class Reports {
  readonly #panels = new Map<string, ReportPanel>();

  constructor(
    private readonly extension: vscode.Uri,
    private readonly server: Server,
    private readonly output: vscode.LogOutputChannel,
  ) {}

  /** Opens a report beside the source and measures it. Returns it as Markdown; undefined when it was cancelled or failed. */
  show({ uri }: vscode.TextDocument, about: About): Promise<string | undefined> {
    const key = `${about} ${uri.toString()}`;
    let report = this.#panels.get(key);
    if (report) report.panel.reveal(undefined, true);
    else {
      report = new ReportPanel(uri, about, this.extension, this.server, this.output);
      report.panel.onDidDispose(() => this.#panels.delete(key));
      this.#panels.set(key, report);
    }
    return report.measure();
  }
}

class ReportPanel {
  readonly panel: vscode.WebviewPanel;
  #state: ReportState;
  #measured: (MeasuredReport & { readonly text: string }) | null = null;
  #running: vscode.CancellationTokenSource | null = null;
  #isClosed = false;

  constructor(
    private readonly uri: vscode.Uri,
    private readonly about: About,
    extension: vscode.Uri,
    private readonly server: Server,
    private readonly output: vscode.LogOutputChannel,
  ) {
    this.#state = { type: 'report', about, origin: fileName(uri), content: null, ratio: 0, error: null, isOutdated: false };
    this.panel = vscode.window.createWebviewPanel(
      `arch.${about}`,
      `${TITLES[about]} ${fileName(uri)}`,
      { viewColumn: panelColumn(), preserveFocus: true },
      // Open details stay open while the tab is hidden.
      { retainContextWhenHidden: true, enableFindWidget: true },
    );
    const changes = vscode.workspace.onDidChangeTextDocument(({ document }) => {
      if (!this.#measured || document.uri.toString() !== uri.toString()) return;
      const isOutdated = document.getText() !== this.#measured.text;
      if (isOutdated !== this.#state.isOutdated) this.#update({ isOutdated });
    });
    this.panel.onDidDispose(() => {
      this.#isClosed = true;
      this.#running?.cancel();
      changes.dispose();
    });
    this.panel.webview.onDidReceiveMessage((message: unknown) => {
      this.#handleMessage(message).catch((error: unknown) => {
        this.#fail(error);
      });
    });
    setUpPanel(this.panel, extension, 'report', reportPage);
  }

  /** Measures the current text. A measurement that still runs is cancelled. */
  async measure(): Promise<string | undefined> {
    this.#running?.cancel();
    const cancellation = (this.#running = new vscode.CancellationTokenSource());
    const run = randomUUID();
    const listener = this.server.onProgress((event) => {
      if (event.run === run && this.#running === cancellation) this.#update({ ratio: event.ratio });
    });
    this.#update({ ratio: 0, error: null });
    try {
      const document = await vscode.workspace.openTextDocument(this.uri);
      const text = document.getText();
      const seed = vscode.workspace.getConfiguration('arch.simulation', document).get('seed', 1);
      const result = await this.server.request(REPORT, { uri: this.uri.toString(), about: this.about, seed, run }, cancellation.token);
      if (cancellation.token.isCancellationRequested) return undefined;
      if (!result.ok) {
        this.#update({ error: result.error });
        return undefined;
      }
      this.#measured = { ...result, text };
      this.#update({ content: result.content, origin: originOf(this.uri), isOutdated: document.getText() !== text });
      return result.report;
    } catch (error) {
      // A cancelled request is rejected, but it is not an error.
      if (!cancellation.token.isCancellationRequested) this.#fail(error);
      return undefined;
    } finally {
      listener.dispose();
      cancellation.dispose();
      if (this.#running === cancellation) {
        this.#running = null;
        this.#update({ ratio: null });
      }
    }
  }

  async #handleMessage(message: unknown): Promise<void> {
    const read = v.safeParse(Message, message);
    const request = read.success ? read.output : null;
    switch (request?.type) {
      case 'ready':
        this.#update({});
        return;
      case 'again':
        await this.measure();
        return;
      case 'stop':
        this.#running?.cancel();
        return;
      case 'reveal':
        await showComponent(this.server, this.uri.toString(), request.component);
        return;
      case 'line':
        await showLine(request.file, request.line);
        return;
      case 'strategy':
        await this.#useStrategy(request.plan, request.strategy);
        return;
      case 'copy':
        if (this.#measured) await vscode.env.clipboard.writeText(this.#measured.report);
        return;
      case 'share':
        await this.#share();
        return;
      case undefined:
        this.output.warn('A report panel sent an unknown message, which was ignored.');
    }
  }

  async #useStrategy(plan: string, strategy: string): Promise<void> {
    const outcome = await editDesign(this.uri, { edit: 'set', component: plan, property: 'strategy', value: strategy }, this.server);
    if (outcome?.failed) this.#update({ error: outcome.text });
    else {
      await showComponent(this.server, this.uri.toString(), plan);
      await this.measure();
    }
  }

  async #share(): Promise<void> {
    if (!this.#measured) return;
    const { html, content } = this.#measured;
    const target = await pickTarget(`${content.name}-${this.about}`, 'html', { 'Web page': ['html'] }, 'Share Report');
    if (target) await save(target, html);
  }

  #fail(error: unknown): void {
    this.output.error(error instanceof Error ? error : String(error));
    this.#update({ error: error instanceof Error ? error.message : String(error) });
  }

  #update(change: Partial<ReportState>): void {
    this.#state = { ...this.#state, ...change };
    if (!this.#isClosed) void this.panel.webview.postMessage(this.#state);
  }
}
