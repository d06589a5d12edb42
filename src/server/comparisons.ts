import type { CancellationToken, Connection } from 'vscode-languageserver';
import type { LanguageHost } from '../../language/services/host.js';
import type { Architecture } from '../model/index.js';
import type { WorkerPool } from '../workers/worker-pool.js';
import type { Design, DesignStore } from './design-store.js';
import * as protocol from './protocol.js';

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

/** Serves the requests that compare a design with an earlier version. Returns a function that ends the thread. */
export function addComparisons(connection: Connection, language: LanguageHost, designs: DesignStore, host: ComparisonHost): () => void {
  let pool: ComparisonPool | null = null;
  let running = 0;
  let idleTimer: ReturnType<typeof setTimeout> | undefined;
  const stop = (): void => {
    clearTimeout(idleTimer);
    pool?.dispose();
    pool = null;
  };
  const run = async (
    wanted: ComparisonJob['wanted'],
    params: protocol.CompareParams,
    { architecture, text }: Design,
  ): Promise<ComparisonAnswer> => {
    clearTimeout(idleTimer);
    running += 1;
    const outcome = await (pool ??= host.createPool()).run({ ...params, wanted, architecture, text, folders: language.readableFolders() });
    if (--running === 0 && outcome.type !== 'cancelled') idleTimer = setTimeout(stop, IDLE_TIME);
    if (outcome.type === 'done') return outcome.result;
    return { error: outcome.type === 'failed' ? `The comparison failed: ${outcome.error}` : 'The comparison was cancelled.' };
  };

  connection.onRequest<ComparisonAnswer, unknown>(
    protocol.COMPARE,
    async (params: protocol.CompareParams, token: CancellationToken): Promise<ComparisonAnswer> => {
      await language.waitUntilBuilt(params.uri, token);
      const design = designs.get(params.uri);
      return design ? run('review', params, design) : { error: 'The file has errors, so it cannot be compared.' };
    },
  );

  connection.onRequest(
    protocol.CHANGE_ALERT,
    async ({ uri }: protocol.DocumentParams, token: CancellationToken): Promise<string | null> => {
      await language.waitUntilBuilt(uri, token);
      const design = designs.get(uri);
      const committed = design && (await host.history.lastCommitted(uri));
      if (!design || committed === null) return null;
      // An unchanged file that reads no other one needs no thread.
      if (committed === design.text.replaceAll('\r\n', '\n') && !/\bimport\b|\.csv/i.test(committed)) return null;
      const answer = await run('alert', { uri, base: { commit: 'HEAD' }, view: null }, design);
      return 'alert' in answer ? answer.alert : null;
    },
  );

  connection.onRequest(protocol.COMMITS, ({ uri }: protocol.DocumentParams) => host.history.commits(uri));
  return stop;
}
