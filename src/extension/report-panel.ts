import { randomUUID } from 'node:crypto';
import * as v from 'valibot';
import * as vscode from 'vscode';
import { DESIGN_HASH, REPORT, type ReportParams } from '../server/protocol.js';
import type { FromReport, LatencyChoice, ReportContent, ReportSource, ReportState } from '../server/report-protocol.js';
import { editDesign } from './design-edits.js';
import { watchDesign } from './design-watch.js';
import { fileName } from './documents.js';
import { LineTracker } from './line-tracker.js';
import { reportPage } from './page.js';
import { originOf, pickTarget, setUpPanel, showComponent, showLine } from './panel-support.js';
import { LineMessage, Name, RevealMessage } from './results-messages.js';
import type { Server } from './server.js';
import { saveSharedPage } from './share.js';

export type About = ReportParams['about'];

const Message: v.GenericSchema<unknown, FromReport> = v.variant('type', [
  v.strictObject({ type: v.picklist(['ready', 'again', 'stop', 'share', 'copy']) }),
  v.strictObject({ type: v.literal('strategy'), plan: Name, strategy: v.pipe(Name, v.regex(/^\w+$/)) }),
  v.strictObject({ type: v.literal('choose'), flow: v.nullable(Name), scenario: v.nullable(Name) }),
  RevealMessage,
  LineMessage,
]);

export interface ReportServices {
  readonly extension: vscode.Uri;
  /** The version of the extension. */
  readonly version: string;
  readonly server: Server;
  readonly output: vscode.LogOutputChannel;
}

/** The scorecard, the recovery comparison or the latency of one file. */
export class ReportPanel {
  #state: ReportState;
  #running: vscode.CancellationTokenSource | null = null;
  #watch: vscode.Disposable | undefined;
  /** The edits since the start of the shown measurement. */
  #lines = new LineTracker();
  #isClosed = false;

  constructor(
    readonly panel: vscode.WebviewPanel,
    private readonly uri: vscode.Uri,
    private readonly about: About,
    private readonly services: ReportServices,
  ) {
    const source = this.#source(null);
    this.#state = { type: 'report', about, origin: fileName(uri), content: null, ratio: null, error: null, isOutdated: false, source };
    panel.onDidDispose(() => {
      this.#isClosed = true;
      this.#running?.cancel();
      this.#watch?.dispose();
      this.#lines.dispose();
    });
    panel.webview.onDidReceiveMessage((message: unknown) => {
      this.#handleMessage(message).catch((error: unknown) => {
        this.#fail(error);
      });
    });
    setUpPanel(panel, services.extension, 'report', reportPage);
  }

  /** Shows a measurement, and marks it whenever the design differs from the measured one. */
  show(content: ReportContent, origin: string, measured: NonNullable<ReportSource['measured']>): void {
    this.#update({ content, origin, isOutdated: false, source: this.#source(measured) });
    this.#watch?.dispose();
    this.#watch = watchDesign(
      this.services.server,
      this.services.output,
      { uri: this.uri.toString(), hash: measured.hash },
      (isOutdated) => {
        if (isOutdated !== this.#state.isOutdated) this.#update({ isOutdated });
      },
    );
  }

  #source(measured: ReportSource['measured']): ReportSource {
    return { uri: this.uri.toString(), version: this.services.version, measured };
  }

  choose(choice: LatencyChoice): void {
    this.#update({ choice });
  }

  /** Measures the latency, unless the panel has it for the chosen scenario and the current design. */
  async refresh(): Promise<string | undefined> {
    const hash = await this.services.server.request(DESIGN_HASH, { uri: this.uri.toString() });
    const { content, choice, source } = this.#state;
    const isShown = content?.about === 'latency' && content.explanation.scenario === choice?.scenario && source?.measured?.hash === hash;
    if (!isShown || content.explanation.seed !== this.#seed()) return this.measure();
    this.#running?.cancel();
    this.#update({ error: null });
    return source.measured.markdown;
  }

  #seed(): number {
    return vscode.workspace.getConfiguration('arch.simulation', { uri: this.uri, languageId: 'arch' }).get('seed', 1);
  }

  /** Measures the current text. A measurement that still runs is cancelled. */
  async measure(): Promise<string | undefined> {
    this.#running?.cancel();
    const cancellation = (this.#running = new vscode.CancellationTokenSource());
    const run = randomUUID();
    let lines = new LineTracker();
    const listener = this.services.server.onProgress((event) => {
      if (event.run === run && this.#running === cancellation) this.#update({ ratio: event.ratio });
    });
    this.#update({ ratio: 0, error: null });
    try {
      await vscode.workspace.openTextDocument(this.uri);
      const result = await this.services.server.request(
        REPORT,
        { uri: this.uri.toString(), about: this.about, scenario: this.#state.choice?.scenario ?? null, seed: this.#seed(), run },
        cancellation.token,
      );
      if (cancellation.token.isCancellationRequested) return undefined;
      if (!result.ok) {
        this.#update({ error: result.error });
        return undefined;
      }
      [this.#lines, lines] = [lines, this.#lines];
      this.show(result.content, originOf(this.uri), { hash: result.hash, markdown: result.report });
      return result.report;
    } catch (error) {
      // A cancelled request is rejected, but it is not an error.
      if (!cancellation.token.isCancellationRequested) this.#fail(error);
      return undefined;
    } finally {
      listener.dispose();
      lines.dispose();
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
      case 'choose': {
        const isOtherRun = request.scenario !== this.#state.choice?.scenario;
        this.choose({ flow: request.flow, scenario: request.scenario });
        if (isOtherRun) await this.refresh();
        return;
      }
      case 'stop':
        this.#running?.cancel();
        return;
      case 'reveal':
        await showComponent(this.services.server, this.uri.toString(), request.component);
        return;
      case 'line':
        await showLine(request.file, this.#lines.current(request.file, request.line));
        return;
      case 'strategy':
        await this.#useStrategy(request.plan, request.strategy);
        return;
      case 'copy':
        if (this.#state.source?.measured) await vscode.env.clipboard.writeText(this.#state.source.measured.markdown);
        return;
      case 'share':
        await this.#share();
        return;
      case undefined:
        this.services.output.warn('A report panel sent an unknown message, which was ignored.');
    }
  }

  async #useStrategy(plan: string, strategy: string): Promise<void> {
    const outcome = await editDesign(
      this.uri,
      { edit: 'set', component: plan, property: 'strategy', value: strategy },
      this.services.server,
    );
    if (outcome?.failed) this.#update({ error: outcome.text });
    else {
      await showComponent(this.services.server, this.uri.toString(), plan);
      await this.measure();
    }
  }

  async #share(): Promise<void> {
    const { about, origin, content, choice } = this.#state;
    if (!content) return;
    const target = await pickTarget(`${content.name}-${about}`, 'html', { 'Web page': ['html'] }, 'Share Report');
    const data: ReportState = {
      type: 'report',
      about,
      origin,
      content,
      ratio: null,
      error: null,
      isOutdated: false,
      ...(choice && { choice }),
    };
    if (target) await saveSharedPage(this.services.extension, target, { title: this.panel.title, panel: 'report', data });
  }

  #fail(error: unknown): void {
    this.services.output.error(error instanceof Error ? error : String(error));
    this.#update({ error: error instanceof Error ? error.message : String(error) });
  }

  #update(change: Partial<ReportState>): void {
    this.#state = { ...this.#state, ...change };
    if (!this.#isClosed) void this.panel.webview.postMessage(this.#state);
  }
}
