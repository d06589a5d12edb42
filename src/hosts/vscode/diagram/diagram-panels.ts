import * as vscode from 'vscode';
import { watchDesign } from '../../../ui/controllers/design-watch.js';
import type { LatestRun, NamedBase } from '../../../ui/controllers/diagram-client.js';
import { readState } from '../../../ui/controllers/panel-messages.js';
import { RunComparison } from '../../../ui/controllers/run-comparison.js';
import type { StoredRun } from '../../../protocol/designs.js';
import { DiagramPanel, diagramTitle, type DiagramServices } from './diagram-panel.js';
import { panelColumn } from '../documents/documents.js';
import type { Server } from '../connection/server.js';
import type { ShareServices } from '../sharing/share-design.js';
import { bringToFront, tabsOf } from '../panels/tabs.js';

export const DIAGRAM_VIEW = 'arch.diagram';

/** All open diagram panels. A diagram follows the active document unless it is locked. */
export class DiagramPanels implements vscode.WebviewPanelSerializer, vscode.Disposable {
  readonly #panels = new Map<vscode.WebviewPanel, DiagramPanel>();
  /** The latest run of each document, for diagrams that open after it. */
  readonly #runs = new Map<string, LatestRun>();
  readonly #comparison: RunComparison;
  readonly #comparisonEnded = new vscode.EventEmitter<void>();
  /** Fires when the user ends the comparison of two runs in a diagram. */
  readonly onComparisonEnded = this.#comparisonEnded.event;
  readonly #visibilityChanged = new vscode.EventEmitter<void>();
  /** Fires when `active` or `visible` may have changed. */
  readonly onVisibilityChanged = this.#visibilityChanged.event;
  /** The earlier version for a diagram that VS Code is still restoring. */
  readonly #awaitedBases = new Map<string, NamedBase>();
  readonly #services: DiagramServices;
  readonly #subscriptions: vscode.Disposable[];

  constructor(services: ShareServices, server: Server) {
    const endRunComparison: DiagramServices['endRunComparison'] = (cause) => {
      this.#comparison.end();
      // After an edit the results keep their baseline for the next run.
      if (cause === 'user') this.#comparisonEnded.fire();
    };
    this.#services = { ...services, endRunComparison };
    this.#comparison = new RunComparison(watchDesign.bind(null, services), (uri, message) => {
      for (const panel of this.#panelsOf(uri)) panel.client.showComparison(message);
    });
    this.#subscriptions = [
      server.onChanged(({ uri }) => {
        for (const panel of this.#panelsOf(uri)) panel.client.refresh();
      }),
      server.onVerdictsChanged(({ uri }) => {
        for (const panel of this.#panelsOf(uri)) panel.client.refresh();
      }),
      server.onStarted(() => {
        this.refresh();
      }),
      vscode.workspace.onDidChangeConfiguration((event) => {
        if (event.affectsConfiguration('arch.diagram.edges')) for (const panel of this.#panels.values()) void panel.showEdges();
      }),
      vscode.window.onDidChangeTextEditorSelection(({ textEditor }) => {
        this.#selectInDiagrams(textEditor);
      }),
      vscode.window.onDidChangeActiveTextEditor((editor) => {
        if (editor?.document.languageId !== 'arch') return;
        // The standard library and old versions in a diff are only read.
        if (vscode.workspace.fs.isWritableFileSystem(editor.document.uri.scheme) === true || editor.document.isUntitled)
          this.#follow(editor.document.uri);
        this.#selectInDiagrams(editor);
      }),
    ];
  }

  /** Document of the active diagram, if a diagram has the focus. */
  get active(): vscode.Uri | undefined {
    return this.#find((panel) => panel.isActive)?.uri;
  }

  /** Documents of the diagrams on the screen. */
  get visible(): vscode.Uri[] {
    return [...this.#panels.values()].filter((panel) => panel.isVisible).map(({ uri }) => uri);
  }

  /** Opens the diagram beside the source, or brings it to the front. */
  async show(uri: vscode.Uri): Promise<void> {
    this.#follow(uri);
    const [open] = this.#panelsOf(uri.toString());
    const tab = open ? undefined : this.#restorableTab(diagramTitle(uri, false));
    if (open) open.reveal();
    else if (tab) await bringToFront(tab);
    else this.open(uri, false);
  }

  /** Opens the diagram with marks for the changes since an earlier version. */
  async compare(uri: vscode.Uri, base: NamedBase): Promise<void> {
    await this.show(uri);
    this.#comparison.end();
    const [panel] = this.#panelsOf(uri.toString());
    if (panel) panel.client.compareWith(base);
    else this.#awaitedBases.set(uri.toString(), base);
  }

  refresh(): void {
    for (const panel of this.#panels.values()) panel.client.refresh();
  }

  /** Opens another diagram beside the source, for example for another view. */
  open(uri: vscode.Uri, isLocked = true): void {
    const panel = vscode.window.createWebviewPanel(DIAGRAM_VIEW, diagramTitle(uri, isLocked), {
      viewColumn: panelColumn(),
      preserveFocus: true,
    });
    this.#add(panel, uri);
  }

  /** Locks or unlocks the active diagram. */
  toggleLock(): void {
    this.#current()?.toggleLock();
  }

  /** Starts the presentation of the active diagram. */
  async present(): Promise<void> {
    await this.#current()?.present();
  }

  /** Moves the active diagram to a new window. */
  async moveToNewWindow(): Promise<void> {
    const panel = this.#current();
    if (!panel) return;
    panel.reveal(false);
    await vscode.commands.executeCommand('workbench.action.moveEditorToNewWindow');
  }

  /** Sends the latest run of a document to its diagrams for playback. */
  showPlayback(uri: string, run: LatestRun): void {
    this.#runs.set(uri, run);
    for (const panel of this.#panelsOf(uri)) panel.client.showPlayback(run);
  }

  /** Colours the diagrams of a run's document by its differences from another run; null ends the comparison. */
  showComparison(run: StoredRun, base: StoredRun | null): void {
    this.#comparison.follow(run, base);
  }

  /** Shows the source of the active diagram. */
  async showSource(): Promise<void> {
    const panel = this.#current();
    await panel?.showSource(null, false);
  }

  /** Restores a diagram of the previous session. */
  deserializeWebviewPanel(panel: vscode.WebviewPanel, state: unknown): Promise<void> {
    const uri = readState(state);
    // Without a stored state the document is unknown.
    if (uri === null) panel.dispose();
    else this.#add(panel, vscode.Uri.parse(uri));
    return Promise.resolve();
  }

  dispose(): void {
    // The panels stay open, because a reloaded window restores them.
    for (const each of this.#subscriptions) each.dispose();
    this.#comparisonEnded.dispose();
    this.#visibilityChanged.dispose();
  }

  #add(panel: vscode.WebviewPanel, uri: vscode.Uri): void {
    this.#load(panel, uri);
    panel.onDidDispose(() => {
      this.#panels.get(panel)?.detach();
      this.#panels.delete(panel);
      this.#visibilityChanged.fire();
    });
    panel.onDidChangeViewState(() => {
      this.#visibilityChanged.fire();
    });
  }

  #load(panel: vscode.WebviewPanel, uri: vscode.Uri): void {
    this.#panels.get(panel)?.detach();
    const diagram = new DiagramPanel(panel, uri, this.#services);
    const run = this.#runs.get(uri.toString());
    if (run) diagram.client.showPlayback(run);
    diagram.client.showComparison(this.#comparison.messageFor(uri.toString()));
    diagram.client.compareWith(this.#awaitedBases.get(uri.toString()) ?? null);
    this.#awaitedBases.delete(uri.toString());
    this.#panels.set(panel, diagram);
    this.#visibilityChanged.fire();
  }

  #follow(uri: vscode.Uri): void {
    for (const [panel, diagram] of this.#panels) if (!diagram.isLocked && diagram.uri.toString() !== uri.toString()) this.#load(panel, uri);
  }

  #current(): DiagramPanel | undefined {
    return this.#find((each) => each.isActive) ?? this.#find((each) => each.isVisible);
  }

  #selectInDiagrams(editor: vscode.TextEditor): void {
    if (!vscode.workspace.getConfiguration('arch.diagram').get<boolean>('followCursor', true)) return;
    for (const panel of this.#panelsOf(editor.document.uri.toString())) panel.client.selectAt(editor.selection.active);
  }

  /** Tab of a diagram from before a window reload that was not shown since. VS Code has not restored its panel yet. */
  #restorableTab(title: string): vscode.Tab | undefined {
    const tabs = tabsOf(DIAGRAM_VIEW).filter(({ label }) => label === title);
    const matching = [...this.#panels.values()].filter(({ panel }) => panel.title === title);
    return tabs.length > matching.length ? (tabs.find((tab) => !tab.isActive) ?? tabs[0]) : undefined;
  }

  #panelsOf(uri: string): readonly DiagramPanel[] {
    return [...this.#panels.values()].filter((panel) => panel.uri.toString() === uri);
  }

  #find(predicate: (panel: DiagramPanel) => boolean): DiagramPanel | undefined {
    return [...this.#panels.values()].find(predicate);
  }
}
