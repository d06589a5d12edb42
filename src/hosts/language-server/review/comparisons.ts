import type { CancellationToken, Connection } from 'vscode-languageserver';
import type { LanguageHost } from '../../../../language/services/host.js';
import type { Architecture } from '../../../model/index.js';
import type { WorkerPool } from '../../../platform/workers/worker-pool.js';
import type { Design, DesignStore } from '../designs/design-store.js';
import * as protocol from '../../../protocol/designs.js';
import { signalOf } from '../signal.js';

/** A comparison for a worker thread, which reads the old design itself. */
export interface ComparisonJob extends protocol.CompareParams {
  /** `alert` is only the text of the code lens. */
  readonly wanted: 'alert' | 'review';
  readonly architecture: Architecture;
  readonly text: string;
  /** The URIs of the folders whose files may be read. */
  readonly folders: readonly string[];
}

export type ComparisonAnswer = protocol.CompareResult | { readonly alert: string | null };
export type ComparisonPool = WorkerPool<ComparisonJob, never, ComparisonAnswer>;

export interface History {
  /** The text of a file in the last commit, empty when the commit lacks it. Null outside of a repository. */
  readonly lastCommitted: (uri: string) => Promise<string | null>;
  readonly commits: (uri: string) => Promise<readonly protocol.NamedCommit[]>;
}

export interface ComparisonHost {
  readonly history: History;
  readonly createPool: () => ComparisonPool;
}

/** Milliseconds after which an idle thread is ended, because it holds a parser and two designs. */
const IDLE_TIME = 30_000;

/** Milliseconds without another comparison before a simulation starts. Cancelling one ends its thread. */
const TYPING_PAUSE = 500;

const CANCELLED = { error: 'The comparison was cancelled.' };

/** Serves the requests that compare a design with an earlier version. Returns a function that ends the threads. */
export function addComparisons(connection: Connection, language: LanguageHost, designs: DesignStore, host: ComparisonHost): () => void {
  /** Simulations have their own thread, so that the picture and the code lens do not wait for them. */
  let pools: { solving?: ComparisonPool; simulating?: ComparisonPool } = {};
  const simulations = new Map<string, AbortController>();
  let running = 0;
  let idleTimer: ReturnType<typeof setTimeout> | undefined;
  const stop = (): void => {
    clearTimeout(idleTimer);
    for (const each of simulations.values()) each.abort();
    for (const pool of Object.values(pools)) pool.dispose();
    pools = {};
  };
  const run = async (
    wanted: ComparisonJob['wanted'],
    params: protocol.CompareParams,
    { architecture, text }: Design,
    signal: AbortSignal,
  ): Promise<ComparisonAnswer> => {
    clearTimeout(idleTimer);
    running += 1;
    const pool = (pools[params.simulate ? 'simulating' : 'solving'] ??= host.createPool());
    const outcome = await pool.run(
      { ...params, uri: architecture.file, wanted, architecture, text, folders: language.readableFolders() },
      undefined,
      signal,
    );
    if (--running === 0 && Object.values(pools).includes(pool)) idleTimer = setTimeout(stop, IDLE_TIME);
    if (outcome.type === 'done') return outcome.result;
    return outcome.type === 'failed' ? { error: `The comparison failed: ${outcome.error}` } : CANCELLED;
  };

  connection.onRequest<ComparisonAnswer, unknown>(
    protocol.COMPARE,
    async (params: protocol.CompareParams, token: CancellationToken): Promise<ComparisonAnswer> => {
      simulations.get(params.uri)?.abort();
      const simulation = params.simulate && new AbortController();
      if (simulation) {
        simulations.set(params.uri, simulation);
        await new Promise((resolve) => setTimeout(resolve, TYPING_PAUSE));
        if (simulation.signal.aborted) return CANCELLED;
      }
      await language.waitUntilBuilt(params.uri, token);
      const design = designs.get(params.uri);
      const signal = AbortSignal.any([signalOf(token), ...(simulation ? [simulation.signal] : [])]);
      return design ? run('review', params, design, signal) : { error: 'The file has errors, so it cannot be compared.' };
    },
  );

  connection.onRequest(
    protocol.CHANGE_ALERT,
    async ({ uri }: protocol.DocumentParams, token: CancellationToken): Promise<string | null> => {
      await language.waitUntilBuilt(uri, token);
      const design = designs.get(uri);
      const committed = design && (await host.history.lastCommitted(design.architecture.file));
      if (!design || committed === null) return null;
      // An unchanged file that reads no other one needs no thread.
      if (committed === design.text.replaceAll('\r\n', '\n') && !/\bimport\b|\.csv/i.test(committed)) return null;
      const answer = await run('alert', { uri, base: { commit: 'HEAD' }, view: null }, design, signalOf(token));
      return 'alert' in answer ? answer.alert : null;
    },
  );

  connection.onRequest(protocol.COMMITS, ({ uri }: protocol.DocumentParams) => host.history.commits(uri));
  return stop;
}
