import { failureTime } from '../../features/report/failure-time.js';
import { RUN_VERSION, runLabel } from '../../features/report/index.js';
import type { FromResults, StoredRun, ToResults } from '../../protocol/designs.js';
import type { Subscription } from './connection.js';
import { watchDesign } from './design-watch.js';
import { fileNameOf } from './names.js';
import { RepairClient } from './repair-client.js';
import { readResultsMessage } from './results-messages.js';
import { logError, type Services } from './services.js';

/** Maximum number of runs for comparisons. The oldest are dropped. */
export const MAX_RUNS = 20;

/** Actions of the results panel that the simulation commands implement. */
export interface Runner {
  repeat(run: StoredRun): void;
  /** Makes the run that a quick answer stands in for. */
  runInFull(run: StoredRun): void;
  stop(): void;
  /** Moves the diagrams to a second of a run. */
  seek(run: StoredRun, at: number): void;
  /** A run is shown, with or without a baseline run. */
  showComparison(run: StoredRun, base: StoredRun | null): void;
}

/** The window around the results. */
export interface ResultsHost {
  isOpen(): boolean;
  /** Opens the page, or brings it to the front. */
  open(): void;
  post(message: ToResults): void;
  /** Handles the messages that concern other windows or files. It also gets `ready`, after the page has its run. */
  handle(request: FromResults, shown: StoredRun | null): Promise<void>;
}

/** The runs of a window. The page shows the latest one, optionally compared with an earlier one. */
export class ResultsClient {
  #shown: StoredRun | null = null;
  #base: StoredRun | null = null;
  #runs: StoredRun[] = [];
  #runner: Runner | undefined;
  /** Latest progress message of a running simulation. */
  #progress: ToResults | null = null;
  #preview: ToResults | null = null;
  /** Watches the design of the shown run while the page is open. */
  #watch: Subscription | undefined;
  #repairs: RepairClient | undefined;

  constructor(
    private readonly services: Services,
    private readonly host: ResultsHost,
  ) {}

  get shown(): StoredRun | null {
    return this.#shown;
  }

  /** Newest first. */
  get runs(): readonly StoredRun[] {
    return this.#runs;
  }

  /** Connects the buttons of the page. */
  setRunner(runner: Runner): void {
    this.#runner = runner;
  }

  showProgress(progress: Omit<Extract<ToResults, { type: 'running' }>, 'type'>): void {
    this.#endRepairs();
    this.#progress = { type: 'running', ...progress };
    this.host.post(this.#progress);
  }

  showPreview(results: StoredRun['results']): void {
    this.#preview = { type: 'preview', results };
    this.host.post(this.#preview);
  }

  showEnd(error: string | null): void {
    this.#preview = null;
    this.#progress = null;
    this.host.post({ type: 'ended', error });
  }

  /** The number of the next run of a document. */
  nextNumber(uri: string): number {
    return Math.max(0, ...this.#runs.filter((run) => run.uri === uri).map(({ number = 0 }) => number)) + 1;
  }

  /** Shows a run and stores it for comparisons. It replaces its early version. */
  show(run: StoredRun): void {
    this.#preview = null;
    this.#progress = null;
    this.#runs = [run, ...this.#runs.filter(({ id }) => id !== run.id)].slice(0, MAX_RUNS);
    // The baseline stays selected while the same scenario runs again.
    if (this.#base?.results.scenario !== run.results.scenario || this.#base.uri !== run.uri) this.#base = null;
    this.#shown = run;
    this.#endRepairs();
    this.host.open();
    this.#sendRun();
  }

  /** Shows a stored run in place of the shown one, without opening the page. */
  select(id: string): void {
    if (id !== this.#shown?.id) this.#endRepairs();
    this.#shown = this.#runs.find((run) => run.id === id) ?? this.#shown;
    this.endComparison();
  }

  /** Opens the diagram at the moment at which an expectation of the shown run goes wrong. */
  replay(index: number): void {
    const run = this.#shown;
    const expectation = run?.results.expectations[index];
    const at = run && expectation ? failureTime(expectation, run.results) : null;
    if (!run || at === null) return;
    if (this.#base) this.endComparison();
    this.#runner?.seek(run, at);
    this.host.handle({ type: 'diagram' }, run).catch(logError.bind(null, this.services.log));
  }

  /** Shows the run without its baseline. */
  endComparison(): void {
    this.#base = null;
    this.#sendRun();
  }

  /** Adds a run of an earlier session, without opening the page. It is the shown run unless there is one. */
  restore(run: StoredRun): void {
    if (!this.#runs.some(({ id }) => id === run.id)) this.#runs.push(run);
    this.#shown ??= run;
  }

  /** Called when the page has closed. */
  closed(): void {
    this.#endRepairs();
    this.#watch?.dispose();
  }

  /** Handles a message of the page. Errors go to the log. */
  receive(message: unknown): void {
    const request = readResultsMessage(message);
    if (!request) this.services.log.warn('The results panel sent an unknown message, which was ignored.');
    else if (request.type === 'stop') this.#runner?.stop();
    else if (request.type === 'findRepairs') this.#findRepairs(request.run, request.expectation);
    else if (request.type === 'repair') this.#repairs?.apply(request.title);
    else if (request.type === 'replay') this.replay(request.expectation);
    else if (request.type === 'again') {
      if (this.#shown) this.#runner?.repeat(this.#shown);
    } else if (request.type === 'full') {
      if (this.#shown) this.#runner?.runInFull(this.#shown);
    } else if (request.type === 'compare') {
      this.#base = this.#runs.find(({ id }) => id === request.id) ?? null;
      this.#sendRun();
    } else {
      if (request.type === 'ready') this.#sendState();
      this.host.handle(request, this.#shown).catch(logError.bind(null, this.services.log));
    }
  }

  #findRepairs(id: string, expectation: number): void {
    const run = this.#shown;
    if (run?.id !== id) return;
    this.#endRepairs();
    this.#repairs = new RepairClient(this.services, run, expectation, {
      offer: (offer) => {
        this.host.post({ type: 'repairs', ...offer });
      },
      showLine: (file, line) => this.host.handle({ type: 'line', file, line }, run),
      runAgain: () => this.#runner?.repeat(run),
    });
  }

  #endRepairs(): void {
    this.#repairs?.dispose();
    this.#repairs = undefined;
  }

  #sendState(): void {
    this.#sendRun();
    if (this.#progress) this.host.post(this.#progress);
    if (this.#preview) this.host.post(this.#preview);
  }

  #sendRun(): void {
    const run = this.#shown;
    if (!run) return;
    const others = this.#runs.filter((each) => each.id !== run.id && isSameDesign(each, run)).map((each) => labelled(each, run));
    const base = others.find(({ id }) => id === this.#base?.id) ?? null;
    this.#runner?.showComparison(run, base);
    this.host.post({ type: 'run', run, base, others: others.map(({ id, title }) => ({ id, title })) });
    this.#watchDesign(run);
  }

  #watchDesign({ uri, design }: StoredRun): void {
    const report = (isOutdated: boolean): void => {
      this.host.post({ type: 'outdated', isOutdated });
    };
    this.#watch?.dispose();
    this.#watch = design && this.host.isOpen() ? watchDesign(this.services, { uri, hash: design.hash }, report) : undefined;
  }
}

/** The content of a file with the results of a run. */
export function runFileText({ results }: StoredRun): string {
  return `${JSON.stringify({ version: RUN_VERSION, ...results }, null, 2)}\n`;
}

/** True for runs of one file, and for those of copies and saved runs whose architecture has the same name. */
function isSameDesign(a: StoredRun, b: StoredRun): boolean {
  return (a.uri !== '' && a.uri === b.uri) || a.results.architecture === b.results.architecture;
}

/** An earlier run with a title that names its differences from the shown one. */
function labelled(run: StoredRun, shown: StoredRun): StoredRun {
  const file = run.uri === '' || run.uri === shown.uri ? '' : ` (${fileNameOf(run.uri)})`;
  return { ...run, title: runLabel(run, shown) + file };
}
