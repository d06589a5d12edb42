import { randomBytes } from 'node:crypto';
import * as vscode from 'vscode';
import { ROUTINGS, type DiagramGraph, type Routing } from '../diagram/graph/graph.js';
import type { RunPlayback } from '../diagram/graph/run-playback.js';
import { withSource } from '../diagram/notation/source.js';
import {
  COMPARE,
  COMPONENT_AT,
  DETAILS,
  DIAGRAM,
  FLOW,
  LOCATE,
  PALETTE,
  SOURCE,
  type ErrorLine,
  type FromPanel,
  type ShownReview,
  type TextError,
  type ToPanel,
} from '../server/protocol.js';
import type { NamedBase } from './compare.js';
import { editDesign, renameComponent, type Outcome } from './design-edits.js';
import { watchDesign } from './design-watch.js';
import { fileName, toRange } from './documents.js';
import { diagramPage } from './page.js';
import { readMessage } from './panel-messages.js';
import { showLine } from './panel-support.js';
import { savePicture } from './picture.js';
import { PresentationWindow } from './presentation.js';
import { NO_COMPARISON, type ComparisonMessage } from './run-comparison.js';
import type { Server } from './server.js';
import { returnFocus } from './tabs.js';
import { WhatIfRelay } from './what-if.js';

/** Milliseconds without cursor movement before the diagram selects the component at the cursor. */
const CURSOR_DELAY = 60;
/** Runs that a diagram has shown. A diagram that is opened again starts with the calculated metrics. */
const sentRuns = new WeakSet<RunPlayback>();

const NO_DIAGRAM =
  'The Arch language server returned no diagram. Its output shows the reason. The next change of the text requests it again.';

/** Milliseconds of the line highlight. A selection in an editor without the focus is easy to overlook. */
const HIGHLIGHT_TIME = 1200;
const highlight = vscode.window.createTextEditorDecorationType({
  isWholeLine: true,
  backgroundColor: new vscode.ThemeColor('editor.findRangeHighlightBackground'),
});

function highlightBriefly(editor: vscode.TextEditor, range: vscode.Range): void {
  editor.setDecorations(highlight, [range]);
  setTimeout(() => {
    editor.setDecorations(highlight, []);
  }, HIGHLIGHT_TIME);
}

/** Start of the title of a locked diagram. The title also keeps the lock over a window reload. */
const LOCKED = '[Diagram]';

export function diagramTitle(uri: vscode.Uri, isLocked: boolean): string {
  return `${isLocked ? LOCKED : 'Diagram'} ${fileName(uri)}`;
}

function errorLine({ message, place }: TextError, drawn: string): ErrorLine {
  const imported = place.uri === drawn ? null : fileName(vscode.Uri.parse(place.uri));
  return { message, file: place.uri, line: place.range.start.line + 1, imported };
}

/** The latest run of a document, and the hash of the design that it simulated. */
export interface LatestRun {
  readonly playback: RunPlayback | null;
  readonly hash: string;
  /** A run from before a window reload does not open at its worst time. */
  readonly isRestored: boolean;
}

export interface DiagramServices {
  readonly extension: vscode.Uri;
  readonly server: Server;
  readonly output: vscode.LogOutputChannel;
  readonly endRunComparison: (cause: 'user' | 'edit') => void;
}

/** Diagram panel of one document. It requests the graph from the server after each change; the page lays it out and draws it. */
export class DiagramPanel {
  readonly #messages: vscode.Disposable;
  readonly #whatIf: WhatIfRelay;
  readonly #window = new PresentationWindow();
  #isDetached = false;
  #ready = false;
  #lastDrawing: string | null = null;
  #isRefreshing = false;
  #refreshAgain = false;
  #timer: NodeJS.Timeout | undefined;
  /** Number of the latest cursor selection. Results of earlier ones are discarded. */
  #selectionId = 0;
  /** Number of edits from the diagram that are in progress. They move the cursor, and the diagram must not follow it then. */
  #pendingEdits = 0;
  #editQueue: Promise<void> = Promise.resolve();
  #view: string | null = null;
  /** The flow that the page follows. */
  #flow: string | null = null;
  #run: LatestRun | null = null;
  #designWatch: vscode.Disposable | undefined;
  #comparison = NO_COMPARISON;
  /** The earlier version of the design that the diagram is compared with. */
  #base: NamedBase | null = null;
  /** Component shown in the details panel. */
  #detailsComponent: string | null = null;

  constructor(
    readonly panel: vscode.WebviewPanel,
    readonly uri: vscode.Uri,
    private readonly services: DiagramServices,
  ) {
    const { extension } = services;
    this.#whatIf = new WhatIfRelay(uri, services.server, this.#post.bind(this));
    const files = vscode.Uri.joinPath(extension, 'dist', 'webview');
    const { webview } = panel;
    const address = (name: string): string => webview.asWebviewUri(vscode.Uri.joinPath(files, name)).toString();
    webview.options = { enableScripts: true, localResourceRoots: [files] };
    panel.title = diagramTitle(uri, this.isLocked);
    const icon = (theme: string): vscode.Uri => vscode.Uri.joinPath(extension, 'media', `arch-${theme}.svg`);
    panel.iconPath = { light: icon('light'), dark: icon('dark') };
    this.#messages = webview.onDidReceiveMessage((message: unknown) => {
      this.#handleMessage(message).catch((error: unknown) => {
        this.#logError(error);
      });
    });
    webview.html = diagramPage({
      nonce: randomBytes(24).toString('base64'),
      cspSource: webview.cspSource,
      script: address('panel.js'),
      style: address('panel.css'),
      worker: address('elk-worker.js'),
      uri: uri.toString(),
    });
  }

  get isActive(): boolean {
    return this.panel.active;
  }

  get isVisible(): boolean {
    return this.panel.visible;
  }

  /** A locked diagram keeps its document when another one becomes active. */
  get isLocked(): boolean {
    return this.panel.title.startsWith(LOCKED);
  }

  toggleLock(): void {
    this.panel.title = diagramTitle(this.uri, !this.isLocked);
  }

  /** Stops all messages from and to the panel, which has closed or shows another document. */
  detach(): void {
    this.#isDetached = true;
    this.#window.set(false).catch(this.#logError.bind(this));
    this.#messages.dispose();
    this.#whatIf.cancel();
    this.#designWatch?.dispose();
    this.#cancelSelection();
  }

  reveal(preserveFocus = true): void {
    this.panel.reveal(undefined, preserveFocus);
  }

  /** Requests the graph after a change. Changes during a request cause one further request. */
  refresh(): void {
    if (!this.#ready) return;
    if (this.#isRefreshing) {
      this.#refreshAgain = true;
      return;
    }
    this.#isRefreshing = true;
    this.#sendDiagram()
      .then(() => this.#sendFlow())
      .catch((error: unknown) => {
        this.#logError(error);
        // An existing diagram stays visible. Without one, the message replaces an endless wait.
        if (this.#lastDrawing === null) void this.#post({ type: 'empty', message: NO_DIAGRAM });
      })
      .finally(() => {
        this.#isRefreshing = false;
        if (!this.#refreshAgain) return;
        this.#refreshAgain = false;
        this.refresh();
      });
  }

  /** Sends the edge routing of the settings. */
  async showEdges(): Promise<void> {
    const chosen = vscode.workspace.getConfiguration('arch.diagram').get<Routing>('edges');
    if (this.#ready) await this.#post({ type: 'edges', edges: ROUTINGS.find((each) => each === chosen) ?? 'orthogonal' });
  }

  async present(): Promise<void> {
    await this.#post({ type: 'present' });
  }

  /** Sends a run for playback in the diagram. */
  showPlayback(run: LatestRun): void {
    this.#run = run;
    if (this.#ready) void this.#sendPlayback(run);
  }

  async #sendPlayback({ playback: course, hash, isRestored }: LatestRun): Promise<void> {
    if (this.#isDetached) return;
    const report = (isOutdated: boolean): void => void this.#post({ type: 'outdated', isOutdated });
    this.#designWatch?.dispose();
    this.#designWatch = watchDesign(this.services.server, this.services.output, { uri: this.uri.toString(), hash }, report);
    const isNew = course !== null && !isRestored && !sentRuns.has(course);
    if (course) sentRuns.add(course);
    await this.#post({ type: 'course', course, isNew });
  }

  /** Colours the diagram by the differences between two runs, or ends that. A diagram shows one comparison at a time. */
  showComparison(comparison: ComparisonMessage): void {
    this.#comparison = comparison;
    if (comparison.differences && this.#base) this.compareWith(null);
    if (this.#ready) void this.#post(comparison);
  }

  /** Marks the changes since an earlier version of the design; null ends the comparison. */
  compareWith(base: NamedBase | null): void {
    this.#base = base;
    this.refresh();
  }

  /** Selects the component at a position in the source. */
  selectAt(position: vscode.Position): void {
    if (this.#pendingEdits > 0) return;
    const selectionId = this.#cancelSelection();
    this.#timer = setTimeout(() => {
      if (!this.#ready) return;
      this.#select(position, selectionId).catch((error: unknown) => {
        this.#logError(error);
      });
    }, CURSOR_DELAY);
  }

  /** Cancels the pending selection. Returns the number of the next one. */
  #cancelSelection(): number {
    clearTimeout(this.#timer);
    this.#selectionId += 1;
    return this.#selectionId;
  }

  /** Shows the source, and selects the name of the component. */
  async showSource(component: string | null, preserveFocus: boolean): Promise<void> {
    const location = component === null ? null : await this.services.server.request(LOCATE, { uri: this.uri.toString(), component });
    if (component !== null && !location) return;
    const uri = location ? vscode.Uri.parse(location.uri) : this.uri;
    const visibleEditor = vscode.window.visibleTextEditors.find((editor) => editor.document.uri.toString() === uri.toString());
    const editor = await vscode.window.showTextDocument(await vscode.workspace.openTextDocument(uri), {
      viewColumn: visibleEditor?.viewColumn ?? vscode.ViewColumn.One,
      preserveFocus,
      ...(location ? { selection: toRange(location.range) } : {}),
    });
    if (!location) return;
    const { line } = location.range.start;
    // The editor may be scrolled sideways. Only a range of several lines scrolls it back to the start.
    editor.revealRange(new vscode.Range(line, 0, line + 1, 0), vscode.TextEditorRevealType.InCenterIfOutsideViewport);
    highlightBriefly(editor, toRange(location.range));
  }

  async #handleMessage(message: unknown): Promise<void> {
    const request = readMessage(message);
    switch (request?.type) {
      case 'ready':
        // The page restarts after the panel was hidden, and sends this message again.
        this.#ready = true;
        this.#lastDrawing = this.#flow = null;
        await this.#window.set(false);
        await returnFocus(this.panel);
        await this.showEdges();
        await this.#openDocument();
        this.refresh();
        if (this.#run) await this.#sendPlayback(this.#run);
        if (this.#comparison.differences) await this.#post(this.#comparison);
        await this.#whatIf.restore();
        return;
      case 'whatIf':
        await this.#whatIf.answer(request);
        return;
      case 'writeWhatIf':
        await this.#enqueueEdit(() => this.#whatIf.write(request));
        return;
      case 'view':
        this.#view = request.view;
        this.refresh();
        return;
      case 'flow':
        this.#flow = request.flow;
        this.refresh();
        return;
      case 'edges':
        await vscode.workspace.getConfiguration('arch.diagram').update('edges', request.edges, vscode.ConfigurationTarget.Global);
        return;
      case 'present':
        await this.#window.set(request.isOn);
        return;
      case 'simulate':
        await vscode.commands.executeCommand('arch.runSimulation', this.uri);
        return;
      case 'explain':
        await vscode.commands.executeCommand('arch.explainLatency', { ...request, uri: this.uri.toString() });
        return;
      case 'endComparison':
        if (this.#comparison.differences) this.services.endRunComparison('user');
        else this.compareWith(null);
        return;
      case 'reveal':
        await this.showSource(request.component, true);
        return;
      case 'line':
        await showLine(request.file, request.line);
        return;
      case 'edit':
        await this.#enqueueEdit(() => editDesign(this.uri, request.change, this.services.server));
        return;
      case 'rename':
        await this.#enqueueEdit(() => renameComponent(this.uri, request.component, this.services.server));
        return;
      case 'undo':
      case 'redo':
        await this.#enqueueEdit(() => this.#runInEditor(request.type));
        return;
      case 'details':
        this.#detailsComponent = request.component;
        await this.#sendDetails();
        return;
      case 'palette': {
        const { kinds } = await this.services.server.request(PALETTE, { uri: this.uri.toString() });
        await this.#post({ type: 'palette', kinds });
        return;
      }
      case 'save':
        await savePicture(this.uri, request.format, await this.#withSource(request));
        return;
      case undefined:
        this.services.output.warn('The diagram sent an unknown message, which was ignored.');
    }
  }

  /** Adds the source to a picture in SVG. Other formats stay unchanged. */
  async #withSource({ format, data }: FromPanel & { readonly type: 'save' }): Promise<string> {
    if (format !== 'svg') return data;
    // Without a running server the picture is saved without its source.
    const text = await this.services.server.request(SOURCE, { uri: this.uri.toString() }).catch(() => null);
    return text === null ? data : withSource(data, { name: fileName(this.uri), text });
  }

  /** Runs edits from the diagram one after the other, because each is computed from the source that the previous one produced. */
  #enqueueEdit(edit: () => Promise<Outcome | undefined>): Promise<void> {
    const edited = this.#editQueue.then(() => this.#runEdit(edit));
    this.#editQueue = edited.catch(() => undefined);
    return edited;
  }

  async #runEdit(edit: () => Promise<Outcome | undefined>): Promise<void> {
    this.#cancelSelection();
    this.#pendingEdits += 1;
    try {
      await this.#showOutcome(await edit());
    } finally {
      this.#pendingEdits -= 1;
    }
  }

  async #showOutcome(outcome: Outcome | undefined): Promise<void> {
    if (!outcome) return;
    const { text, failed, component } = outcome;
    await this.#post({ type: 'said', text, failed });
    if (component === null) return;
    await this.#post({ type: 'made', component });
    // A visible editor moves the cursor to the changed component. Otherwise the diagram would select the component at the position to which
    // the edit moved the cursor.
    const isVisible = vscode.window.visibleTextEditors.some(({ document }) => document.uri.toString() === this.uri.toString());
    if (isVisible) await this.showSource(component, true);
  }

  /** Runs undo or redo in the editor of the source. */
  async #runInEditor(command: 'undo' | 'redo'): Promise<undefined> {
    await this.showSource(null, false);
    await vscode.commands.executeCommand(command);
    this.panel.reveal(undefined, false);
  }

  async #sendDetails(): Promise<void> {
    const component = this.#detailsComponent;
    if (component === null) return;
    const details = await this.services.server.request(DETAILS, { uri: this.uri.toString(), component });
    if (component === this.#detailsComponent) await this.#post({ type: 'details', details });
  }

  async #sendFlow(): Promise<void> {
    const detail = this.#flow === null ? null : await this.services.server.request(FLOW, { uri: this.uri.toString(), flow: this.#flow });
    if (detail) await this.#post({ type: 'flow', detail });
  }

  /** Opens the document, because the server only knows open documents, and a restored panel may have no editor. */
  async #openDocument(): Promise<void> {
    try {
      await vscode.workspace.openTextDocument(this.uri);
    } catch {
      await this.#post({ type: 'empty', message: `${fileName(this.uri)} cannot be read.` });
    }
  }

  async #sendDiagram(): Promise<void> {
    const uri = this.uri.toString();
    await this.#sendDetails();
    // The user can select another view before the response arrives.
    const requestedView = this.#view;
    const result = await this.services.server.request(DIAGRAM, { uri, view: requestedView });
    const { graph, hash, views, errors, objectives } = result;
    await this.#post({ type: 'status', errors: errors.map((each) => errorLine(each, uri)), objectives, cost: result.cost });
    if (result.partial && this.#comparison.differences) this.services.endRunComparison('edit');
    if (!graph) {
      this.#lastDrawing = null;
      const reason = errors.length > 0 ? 'cannot be drawn' : 'has no components to draw yet';
      await this.#post({ type: 'empty', message: `${fileName(this.uri)} ${reason}.` });
      return;
    }
    // A view that no longer exists shows the whole architecture.
    const view = views.some(({ name }) => name === requestedView) ? requestedView : null;
    const change = await this.#change(view);
    // A comparison uses the last design without errors.
    const stale = result.stale || (change !== null && result.partial);
    const drawing = JSON.stringify([change?.hash ?? hash, change?.shown, stale, views, view]);
    if (this.#lastDrawing === drawing) return;
    this.#lastDrawing = drawing;
    await this.#post({ type: 'review', shown: change?.shown ?? null });
    await this.#post({ type: 'diagram', graph: change?.graph ?? graph, stale, uri, hash: change?.hash ?? hash, views, view });
  }

  /** The picture of the change and its verdict. Null without a comparison, which ends when it fails. */
  async #change(view: string | null): Promise<{ readonly graph: DiagramGraph; readonly hash: string; readonly shown: ShownReview } | null> {
    const chosen = this.#base;
    if (!chosen) return null;
    const result = await this.services.server.request(COMPARE, { uri: this.uri.toString(), view, base: chosen.base });
    // The comparison has ended in the meantime, or another one follows.
    if (this.#base !== chosen) return null;
    if ('graph' in result) {
      if (result.needsSimulation) this.#simulateChange(chosen, view).catch(this.#logError.bind(this));
      return { ...result, shown: { against: chosen.name, review: result.review } };
    }
    this.#base = null;
    void vscode.window.showErrorMessage(result.error);
    return null;
  }

  /** Replaces the verdict of the formulas. The server cancels the simulation when the next comparison starts. */
  async #simulateChange(chosen: NamedBase, view: string | null): Promise<void> {
    const result = await this.services.server.request(COMPARE, { uri: this.uri.toString(), view, base: chosen.base, simulate: true });
    if (this.#base === chosen && 'graph' in result)
      await this.#post({ type: 'review', shown: { against: chosen.name, review: result.review } });
  }

  async #select(position: vscode.Position, selectionId: number): Promise<void> {
    const at = await this.services.server.request(COMPONENT_AT, {
      uri: this.uri.toString(),
      line: position.line,
      character: position.character,
    });
    if (selectionId === this.#selectionId) await this.#post({ type: 'select', component: at?.component ?? null });
  }

  async #post(message: ToPanel): Promise<void> {
    if (!this.#isDetached) await this.panel.webview.postMessage(message);
  }

  #logError(error: unknown): void {
    this.services.output.error(error instanceof Error ? error : String(error));
  }
}
