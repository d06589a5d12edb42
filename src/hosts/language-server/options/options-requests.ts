import type { CancellationToken, Connection } from 'vscode-languageserver';
import type { LanguageHost } from '../../../../language/services/host.js';
import { PROGRESS, type ProgressParams } from '../../../protocol/designs.js';
import { OPTIONS, PRINT_OPTIONS, type OptionsParams, type PrintOptionsParams, type PrintOptionsResult } from '../../../protocol/options.js';
import type { SeveritySettings } from '../designs/severity-settings.js';
import { signalOf } from '../signal.js';
import type { OptionsSession } from './options-session.js';
import { OptionsWorker, type CreateOptionsPool } from './options-worker.js';

/** Serves the comparison of options. The returned function ends its thread. */
export function addOptions(
  connection: Connection,
  language: LanguageHost,
  settings: SeveritySettings,
  createPool: CreateOptionsPool,
): () => void {
  const sessions = new Map<string, OptionsSession>();
  const worker = new OptionsWorker(createPool);
  language.onBuilt(({ uri }) => {
    for (const session of sessions.values()) session.built(uri);
  });
  language.onDeleted((uri) => {
    for (const session of sessions.values()) session.outdate([uri]);
  });
  language.onEnvironmentChange((changed) => {
    for (const session of sessions.values()) session.environmentChanged(changed);
  });
  connection.onRequest(OPTIONS, async ({ run, ...request }: OptionsParams, token: CancellationToken): Promise<null> => {
    const signal = signalOf(token);
    const loaded = await import('./options-session.js');
    if (signal.aborted) return null;
    const session = new loaded.OptionsSession(request, {
      language,
      settings,
      worker,
      token,
      report: (options) => {
        const ratio = options.shown?.isComplete === true ? 1 : 0;
        void connection.sendNotification(PROGRESS, { run, ratio, options } satisfies ProgressParams);
      },
    });
    sessions.set(run, session);
    await new Promise((resolve) => {
      signal.addEventListener('abort', resolve);
    });
    sessions.delete(run);
    session.stop();
    if (sessions.size === 0) worker.release();
    return null;
  });
  connection.onRequest<PrintOptionsResult, unknown>(
    PRINT_OPTIONS,
    async ({ run, ...print }: PrintOptionsParams): Promise<PrintOptionsResult> =>
      (await sessions.get(run)?.print(print)) ?? { ok: false, error: 'An option has changed. Try again when the comparison is complete.' },
  );
  return () => {
    for (const session of sessions.values()) session.stop();
    worker.dispose();
  };
}
