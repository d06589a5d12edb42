import type { CancellationToken, Connection } from 'vscode-languageserver';
import { PROGRESS, type EditResult, type ProgressParams } from '../../../protocol/designs.js';
import {
  ADD_SCENARIO,
  WEAKNESSES,
  type AddScenarioParams,
  type WeaknessesParams,
  type WeaknessesResult,
} from '../../../protocol/weaknesses.js';
import { designHash } from '../designs/design-snapshot.js';
import type { OptimizeSources } from './optimize-requests.js';
import type { WeaknessPool } from './weakness-job.js';

/** Serves the search for weaknesses. `textsOf` gives the current texts of a file and of its imports. */
export function addWeaknesses(
  connection: Connection,
  pool: WeaknessPool,
  sources: OptimizeSources,
  textsOf: (uri: string) => ReadonlyMap<string, string>,
): void {
  connection.onRequest<WeaknessesResult, unknown>(
    WEAKNESSES,
    async ({ uri, hash, seed, spent = 0, targets, run }: WeaknessesParams, token: CancellationToken): Promise<WeaknessesResult> => {
      const signal = sources.signalOf(token);
      const design = await sources.design(uri, token);
      if (!design.ok) return design;
      const { architecture, text } = design;
      if (designHash(architecture) !== hash) return { ok: false, error: 'The design has changed, so it was not searched for weaknesses.' };
      const { environment, file } = architecture;
      const unsaved = [...textsOf(file)].map(([each, content]) => ({ uri: each, text: content }));
      const variant = environment === undefined ? {} : { environment };
      const outcome = await pool.run(
        { uri: file, text, variant, folders: sources.folders(), unsaved, seed, spent, targets, weaknesses: true },
        (progress) => void connection.sendNotification(PROGRESS, { run, ...progress } satisfies ProgressParams),
        signal,
      );
      if (outcome.type === 'done') return outcome.result.ok ? { ...outcome.result, searched: { uri: file, text } } : outcome.result;
      return { ok: false, error: outcome.type === 'cancelled' ? 'The search was cancelled.' : `The search failed: ${outcome.error}` };
    },
  );

  connection.onRequest<EditResult, unknown>(
    ADD_SCENARIO,
    async ({ uri, scenario }: AddScenarioParams, token: CancellationToken): Promise<EditResult> => {
      const design = await sources.design(uri, token);
      if (!design.ok) return design;
      const { architecture, text } = design;
      const known = architecture.scenarios.find(({ name }) => scenario.startsWith(`scenario ${name} `));
      if (known) return { ok: false, error: `The design already has the scenario ${known.name}.` };
      const lines = text.split(/\r?\n/);
      const end = { line: lines.length - 1, character: lines.at(-1)?.length ?? 0 };
      const newText = `${end.character > 0 ? '\n' : ''}\n${scenario}\n`.replaceAll('\n', text.includes('\r\n') ? '\r\n' : '\n');
      return { ok: true, component: null, edit: { changes: { [architecture.file]: [{ range: { start: end, end }, newText }] } } };
    },
  );
}
