import { signal } from '@preact/signals';
import type { Connection, Subscription } from '../controllers/connection.js';
import { watchDesign } from '../controllers/design-watch.js';
import { DiagramClient, type DiagramRequest } from '../controllers/diagram-client.js';
import { fileNameOf, proposedName } from '../controllers/names.js';
import { pictureContent } from '../controllers/picture.js';
import { ReportClient, type About } from '../controllers/report-client.js';
import { ResultsClient, runFileText } from '../controllers/results-client.js';
import { RunComparison } from '../controllers/run-comparison.js';
import { messageOf, type Services } from '../controllers/services.js';
import { DEFAULT_SETTINGS, SimulationClient } from '../controllers/simulation-client.js';
import { MAIN_TABS, runList, TABS, type RunList, type Tab } from '../controllers/tabs.js';
import type { Routing } from '../../features/diagram/graph/graph.js';
import { runReport } from '../../features/report/index.js';
import { LOCATE, type FromResults, type StoredRun } from '../../protocol/designs.js';
import type { LatencyChoice } from '../../protocol/reports.js';
import { dialogsIn } from './dialogs.js';
import { download } from './download.js';
import { editorOf, type PageEditor } from './editor.js';
import { Frame, type FrameOptions } from './frame.js';
import type { PanelAsset } from './policy.js';
import { currentTheme, watchTheme } from './theme.js';
import type { ViewModel } from './view.js';

export interface WorkbenchOptions {
  readonly connection: Connection;
  /** A document that is open in the server. */
  readonly uri: string;
  /** Returns the text of a file of dist/webview. */
  readonly asset: (name: PanelAsset) => Promise<string>;
  /** Without an editor, the panels offer no edits and no links to the source. */
  readonly editor?: PageEditor;
  /** Runs of the design. The first one is shown. */
  readonly runs?: readonly StoredRun[];
  /** The first picture, as fields of the diagram's stored state. */
  readonly start?: object;
  readonly edges?: Routing;
  /** Called when the server has answered with a diagram, or with the reason why there is none. */
  readonly onDiagram?: () => void;
}

/** The panels of one design with their clients. One panel is visible at a time, and each is loaded at its first use. */
export class Panels implements ViewModel {
  readonly tabs = signal(MAIN_TABS);
  readonly tab = signal<Tab>('diagram');
  readonly frames = signal<Partial<Record<Tab, Frame>>>({});
  readonly runs = signal<RunList>({ all: [], shown: '' });
  readonly percent = signal<number | null>(null);
  readonly error = signal<string | null>(null);
  readonly isPresenting = signal(false);
  readonly diagram: DiagramClient;
  readonly results: ResultsClient;
  readonly simulations: SimulationClient;
  readonly #reports: Partial<Record<About, ReportClient>> = {};
  readonly #services: Services;
  readonly #comparison: RunComparison;
  readonly #subscriptions: readonly Subscription[];

  constructor(
    private readonly root: HTMLElement,
    private readonly options: WorkbenchOptions,
  ) {
    const { connection, uri, editor, runs = [] } = options;
    const dialogs = { ...dialogsIn(root), showError: this.fail };
    this.#services = { connection, editor: editorOf(editor, connection), dialogs, log: console };
    this.diagram = this.#createDiagram();
    this.#comparison = new RunComparison(watchDesign.bind(null, this.#services), (_, message) => {
      this.diagram.showComparison(message);
    });
    this.results = new ResultsClient(this.#services, {
      isOpen: () => this.frames.peek().results !== undefined,
      // The results open when a run starts. The reader may have left them since.
      open: () => undefined,
      post: (message) => {
        if (message.type === 'run') this.runs.value = runList(this.results.runs, message.run);
        this.frames.peek().results?.post(message);
      },
      handle: (request, shown) => this.#handleResults(request, shown).catch(this.fail),
    });
    this.simulations = this.#createSimulations();
    this.#subscriptions = [connection.onChanged, connection.onVerdictsChanged].map((event: Connection['onVerdictsChanged']) =>
      event((changed) => {
        if (changed.uri === uri) this.diagram.refresh();
      }),
    );
    for (const run of runs) this.results.restore(run);
    if (runs[0]) this.results.select(runs[0].id);
    this.show('diagram');
  }

  readonly fail = (error: unknown): void => {
    this.error.value = messageOf(error);
  };

  /** Shows a panel. `takesFocus` is for a change that started in the panel which is now hidden. */
  show(tab: Tab, takesFocus = false): void {
    const isNew = !this.frames.peek()[tab];
    if (isNew) this.frames.value = { ...this.frames.peek(), [tab]: this.#createFrame(tab) };
    this.tab.value = tab;
    if (takesFocus) requestAnimationFrame(() => this.frames.peek()[tab]?.element.focus());
  }

  open(tab: Tab): void {
    if (tab === 'scorecard' && !this.#reports.scorecard) void this.#report(tab).measure();
    if (tab === 'latency') this.explain();
    else this.show(tab);
  }

  selectRun(id: string): void {
    this.results.select(id);
  }

  simulate(): void {
    void this.run();
  }

  stop(): void {
    this.simulations.stop();
  }

  /** Shows the waterfalls. Without a choice, the last one applies. */
  explain(choice?: LatencyChoice): void {
    const latency = this.#report('latency');
    if (choice ?? !this.frames.peek().latency) latency.choose(choice ?? { flow: null, scenario: null });
    this.show('latency', choice !== undefined);
    if (choice ?? !latency.isMeasuring) latency.refresh().catch(this.fail);
  }

  /** Runs a scenario, or the steady state for null. Asks for one when it is undefined. */
  async run(scenario?: string | null): Promise<void> {
    this.error.value = null;
    await this.simulations.run(this.options.uri, scenario === undefined ? undefined : { scenario }).catch(this.fail);
  }

  dispose(): void {
    for (const each of [...this.#subscriptions, ...Object.values(this.frames.peek())]) each.dispose();
    this.#comparison.end();
    this.diagram.detach();
    this.simulations.stop();
    this.results.closed();
    for (const report of Object.values(this.#reports)) report.close();
  }

  #createFrame(tab: Tab): Frame {
    const { asset, editor, uri, start } = this.options;
    const client = tab === 'diagram' || tab === 'results' ? this[tab] : this.#report(tab);
    const lacks: FrameOptions['lacks'] = editor ? ['share'] : ['share', 'editor'];
    const state = tab === 'diagram' ? { version: 1, uri, view: null, ...start } : undefined;
    const theme = { current: currentTheme, watch: watchTheme };
    return new Frame({ ...TABS[tab], lacks, state, theme, asset, receive: client.receive.bind(client), fail: this.fail });
  }

  #createDiagram(): DiagramClient {
    const { uri, editor, edges = 'orthogonal', onDiagram } = this.options;
    return new DiagramClient(uri, this.#services, {
      post: (message) => {
        this.frames.peek().diagram?.post(message);
        if (message.type === 'diagram' || message.type === 'empty') onDiagram?.();
        return Promise.resolve();
      },
      prepare: () => this.diagram.send({ type: 'edges', edges }),
      handle: (request) => this.#handleDiagram(request).catch(this.fail),
      runHistory: (command) => {
        editor?.[command]();
        return Promise.resolve(undefined);
      },
      followEdit: this.#reveal.bind(this),
      endRunComparison: (cause) => {
        this.#comparison.end();
        // After an edit the results keep their baseline for the next run.
        if (cause === 'user') this.results.endComparison();
      },
    });
  }

  #createSimulations(): SimulationClient {
    return new SimulationClient(this.#services, this.results, {
      diagrams: {
        showPlayback: (_, run) => {
          this.diagram.showPlayback(run);
        },
        showComparison: this.#comparison.follow.bind(this.#comparison),
      },
      open: () => Promise.resolve(DEFAULT_SETTINGS),
      refuse: (message) => Promise.reject(new Error(message)),
      withProgress: (_title, _cancel, task) => {
        this.percent.value = 0;
        this.show('results', this.frames.peek().diagram?.element === document.activeElement);
        return task(({ percent }) => (this.percent.value = percent)).finally(() => (this.percent.value = null));
      },
      finished: () => undefined,
    });
  }

  #report(about: About): ReportClient {
    return (this.#reports[about] ??= new ReportClient(this.options.uri, about, this.#services, {
      version: '',
      post: (state) => this.frames.peek()[about]?.post(state),
      seed: () => DEFAULT_SETTINGS.seed,
      openDocument: () => Promise.resolve(),
      trackLines: () => ({ current: (_, line) => line, dispose: () => undefined }),
      showComponent: this.#reveal.bind(this),
      showLine: this.#showLine.bind(this),
      simulate: this.run.bind(this),
      copy: (markdown) => navigator.clipboard.writeText(markdown),
      share: () => Promise.resolve(),
    }));
  }

  async #handleDiagram(request: DiagramRequest): Promise<void> {
    if (request.type === 'simulate') await this.run();
    else if (request.type === 'explain') this.explain({ flow: request.flow, scenario: request.scenario ?? null });
    else if (request.type === 'reveal') await this.#reveal(request.component);
    else if (request.type === 'line') await this.#showLine(request.file, request.line);
    else if (request.type === 'present') await this.#present(request.isOn);
    else if (request.type === 'save') {
      const name = fileNameOf(this.options.uri).replace(/\.arch$/i, '');
      download(`${name}.${request.format}`, pictureContent(request.format, request.data));
    }
  }

  async #handleResults(request: FromResults, shown: StoredRun | null): Promise<void> {
    if (request.type === 'simulate') await this.run();
    else if (request.type === 'diagram') this.show('diagram', true);
    else if (request.type === 'explain') this.explain({ flow: request.flow, scenario: shown?.results.scenario ?? null });
    else if (request.type === 'reveal') await this.#reveal(request.component);
    else if (request.type === 'line') await this.#showLine(request.file, request.line);
    else if (request.type === 'save' && shown) download(proposedName(shown.title, 'json'), runFileText(shown));
    else if (request.type === 'copy' && shown) await navigator.clipboard.writeText(runReport(shown.results));
  }

  async #present(isOn: boolean): Promise<void> {
    this.isPresenting.value = isOn;
    // A phone, and a frame without the permission, present within the page.
    if (isOn && document.fullscreenEnabled) await this.root.requestFullscreen().catch(() => undefined);
    else if (document.fullscreenElement) await document.exitFullscreen();
  }

  async #reveal(component: string): Promise<void> {
    const { connection, uri, editor } = this.options;
    const place = editor && (await connection.request(LOCATE, { uri, component }));
    if (place) editor.reveal(place);
  }

  #showLine(uri: string, line: number): Promise<void> {
    const start = { line: line - 1, character: 0 };
    this.options.editor?.reveal({ uri, range: { start, end: start } });
    return Promise.resolve();
  }
}
