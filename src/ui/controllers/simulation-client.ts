import * as v from 'valibot';
import { DEFAULT_REPLICATIONS, DEFAULT_SEED } from '../../api/defaults.js';
import { playbackOf } from '../../features/diagram/graph/run-playback.js';
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import { nameText, progressText, RunTime, type TitleList } from '../../features/report/index.js';
import {
  DESIGN_HASH,
  OUTLINE,
  SIMULATE,
  type OutlineResult,
  type SimulatedDesign,
  type SimulateParams,
  type SimulateResult,
  type StoredRun,
  type Titled,
} from '../../protocol/designs.js';
import type { LatestRun } from './diagram-client.js';
import { fileNameOf, originOf, randomId, titleOf } from './names.js';
import type { ResultsClient } from './results-client.js';
import { messageOf, type Dialogs, type Services } from './services.js';

/** Command argument of other extensions, key bindings and tasks. Without it, the command asks for the scenario. */
const Argument = v.object({
  scenario: v.nullable(v.string()),
  seed: v.optional(v.pipe(v.number(), v.integer(), v.minValue(0))),
  replications: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(100))),
  duration: v.optional(v.nullable(v.pipe(v.number(), v.finite(), v.gtValue(0)))),
  /** True simulates every request, however long that takes. */
  full: v.optional(v.boolean()),
});
type Argument = v.InferOutput<typeof Argument>;

/** The argument of the code lens above a failed scenario. */
const Replay = v.object({ scenario: v.string(), replay: v.literal(true) });

export type RunSettings = Pick<SimulateParams, 'seed' | 'replications' | 'duration'>;

export const DEFAULT_SETTINGS: RunSettings = { seed: DEFAULT_SEED, replications: DEFAULT_REPLICATIONS, duration: null };

export interface RunProgress {
  readonly percent: number;
  readonly timeLeft: string | null;
  /** The current metrics of each flow, as a sentence. */
  readonly flows: readonly string[];
}

/** The diagrams that show runs. */
export interface RunDiagrams {
  showPlayback(uri: string, run: LatestRun): void;
  showComparison(run: StoredRun, base: StoredRun | null): void;
}

/** The window in which simulations run. */
export interface SimulationHost {
  readonly diagrams: RunDiagrams;
  /** Makes a document known to the server, and returns its settings. */
  open(uri: string): Promise<RunSettings>;
  /** Says that the errors of a text prevent a run. */
  refuse(message: string): Promise<void>;
  /** Shows the progress of a task, with a way to cancel it. */
  withProgress<T>(title: string, cancel: () => void, task: (report: (progress: RunProgress) => void) => Promise<T>): PromiseLike<T>;
  finished(run: StoredRun & Required<Pick<StoredRun, 'design'>>): void;
}

/** Runs simulations, and passes them to the results and the diagrams. */
export class SimulationClient {
  readonly #cancellations = new Set<AbortController>();
  #last: { readonly uri: string; readonly argument: Argument } | null = null;
  /** The run that the diagrams received last. */
  #playedId: string | null = null;

  constructor(
    private readonly services: Services,
    private readonly results: ResultsClient,
    private readonly host: SimulationHost,
  ) {
    const repeat = (full: boolean, run: StoredRun): void => {
      this.#repeat(run, full).catch((error: unknown) => {
        services.dialogs.showError(messageOf(error));
      });
    };
    results.setRunner({
      repeat: repeat.bind(null, false),
      runInFull: repeat.bind(null, true),
      stop: this.stop.bind(this),
      seek: ({ uri, design, results: shown }, at) => {
        if (design) host.diagrams.showPlayback(uri, { playback: playbackOf(shown), hash: design.hash, isRestored: false, at });
      },
      showComparison: (run, base) => {
        host.diagrams.showComparison(run, base);
        this.#showPlayback(run);
      },
    });
  }

  /** The document and the argument of the last run. */
  get last(): { readonly uri: string; readonly argument: unknown } | null {
    return this.#last;
  }

  /** Gives the diagrams the run of the results panel, also one that a reloaded window has restored. A run from a file has no design. */
  #showPlayback({ id, uri, design, results }: StoredRun): void {
    if (!design || id === this.#playedId) return;
    this.#playedId = id;
    this.host.diagrams.showPlayback(uri, { playback: playbackOf(results), hash: design.hash, isRestored: this.#last === null });
  }

  /** Asks for a scenario unless the argument names one, runs it and shows the results. Returns undefined when nothing was run. */
  async run(uri: string, argument: unknown): Promise<Results | undefined> {
    if (v.is(Replay, argument)) return this.#replay(uri, argument.scenario);
    const settings = await this.host.open(uri);
    const outline = await this.services.connection.request(OUTLINE, { uri });
    if (outline.errors > 0) {
      const problem = outline.errors === 1 ? 'has an error' : `has ${outline.errors} errors`;
      await this.host.refuse(`${fileNameOf(uri)} ${problem}. A simulation needs a file without errors.`);
      return undefined;
    }
    const parsedArgument = v.safeParse(Argument, argument);
    const scenario = parsedArgument.success ? parsedArgument.output.scenario : await pickScenario(outline, this.services.dialogs);
    if (scenario === undefined) return undefined;
    // The next run is quick again, so that an edit gets its answer in seconds.
    const { full = false, ...chosen }: Argument = parsedArgument.success ? parsedArgument.output : { scenario };
    this.#last = { uri, argument: chosen };
    const { seed = settings.seed, replications = settings.replications, duration = settings.duration } = chosen;
    return this.#runNow({ uri, scenario, seed, replications, duration, quick: !full, run: randomId() }, outline);
  }

  /** Replays the first failure of a scenario. It is simulated unless a run of the current text has failed. */
  async #replay(uri: string, scenario: string): Promise<Results | undefined> {
    const failureIn = ({ expectations }: Results): number => expectations.findIndex(({ passed }) => passed === false);
    const hash = await this.services.connection.request(DESIGN_HASH, { uri });
    const known = this.results.runs.find(
      (run) => run.uri === uri && run.design?.hash === hash && run.results.scenario === scenario && failureIn(run.results) >= 0,
    );
    if (known) this.results.select(known.id);
    const results = known?.results ?? (await this.run(uri, { scenario }));
    if (results) this.results.replay(failureIn(results));
    return results;
  }

  async #repeat({ uri, results }: StoredRun, full: boolean): Promise<void> {
    if (uri === '') return;
    const isLastRun = this.#last?.uri === uri && this.#last.argument.scenario === results.scenario;
    await this.run(uri, { ...(isLastRun && this.#last?.argument), scenario: results.scenario, full });
  }

  stop(): void {
    for (const cancellation of this.#cancellations) cancellation.abort();
  }

  async #runNow(params: SimulateParams, outline: OutlineResult): Promise<Results | undefined> {
    const result = await this.#simulate(params, outline).catch((error: unknown) => {
      this.results.showEnd(messageOf(error));
      throw error;
    });
    if (result === undefined) {
      this.results.showEnd(null);
      return undefined;
    }
    if (!result.ok) {
      this.results.showEnd(result.error);
      this.services.dialogs.showError(result.error);
      return undefined;
    }
    const run = this.#storedRun(params, result);
    this.results.show(run);
    this.host.finished(run);
    return run.results;
  }

  #storedRun({ uri, run: id }: SimulateParams, { design, results }: SimulatedDesign): StoredRun & SimulatedDesign {
    const number = this.results.runs.find((early) => early.id === id)?.number ?? this.results.nextNumber(uri);
    return { id, title: titleOf(results), number, design, origin: originOf(uri), uri, results };
  }

  /** Returns undefined when the run was cancelled. */
  async #simulate(params: SimulateParams, outline: OutlineResult): Promise<SimulateResult | undefined> {
    const { connection } = this.services;
    const title = params.scenario === null ? outline.name : nameText(titleList(outline.scenarios), params.scenario);
    const titles = titleList(outline.flows);
    const cancellation = new AbortController();
    const { signal } = cancellation;
    this.#cancellations.add(cancellation);
    let shown = 0;
    let shownAt = -Infinity;
    return this.host.withProgress(title, cancellation.abort.bind(cancellation), async (report) => {
      const runTime = new RunTime();
      // The first progress of the server can take seconds.
      this.results.showProgress({ title, ratio: 0, flows: [], titles });
      const listener = connection.onProgress(({ run, ratio, flows = [], isQuick = false, early }) => {
        if (run !== params.run || signal.aborted) return;
        if (early?.stage === 'charts') this.results.showPreview(early.results);
        else if (early) {
          this.results.show({ ...this.#storedRun(params, early), isEarly: true });
          this.results.showProgress({ title, ratio: 1, flows: [], titles, isExplaining: true });
          report({ percent: 100, timeLeft: null, flows: [] });
        }
        if (early) return;
        const percent = Math.floor(ratio * 100);
        const timeLeft = isQuick ? null : runTime.remainingText(ratio);
        // Each update repaints three places. A slow window falls behind with ten updates per second.
        if (percent === shown && performance.now() - shownAt < 1000) return;
        shownAt = performance.now();
        shown = percent;
        report({ percent, timeLeft, flows: flows.map((each) => `${progressText({ ...each, flow: nameText(titles, each.flow) })} so far`) });
        this.results.showProgress({ title, ratio, flows, titles });
      });
      try {
        const result = await connection.request(SIMULATE, params, signal);
        return signal.aborted ? undefined : result;
      } catch (error) {
        // A cancelled request is rejected, but it is not an error.
        if (signal.aborted) return undefined;
        throw error;
      } finally {
        listener.dispose();
        this.#cancellations.delete(cancellation);
      }
    });
  }
}

/** Returns null for the steady state, and undefined when the user cancels. */
async function pickScenario(outline: OutlineResult, dialogs: Dialogs): Promise<string | null | undefined> {
  if (outline.scenarios.length === 0) return null;
  const steady = { label: 'Steady state', description: 'no faults', scenario: null };
  const items = outline.scenarios.map(({ name, title }) => ({
    label: title ?? name,
    description: title === null ? '' : name,
    scenario: name,
  }));
  const picked = await dialogs.pick([...items, steady], {
    title: `Simulate ${outline.name}`,
    placeHolder: 'Select a scenario',
    matchOnDescription: true,
  });
  return picked?.scenario;
}

function titleList(all: readonly Titled[]): TitleList {
  return all.map(({ name, title }) => [name, title]);
}
