import type { WrittenExport } from '../../../api/write-export.js';
import { variantOf } from '../../../model/index.js';
import type { JsonFormats } from './json-formats.js';

type ExportJson = JsonFormats['export'];

/** The result of `spandrel export --format json`, which has every refusal, warning and note. */
export function exportJson(
  { exported, comparison, decision, isWritten }: WrittenExport,
  { target, folder, ...obstacles }: Pick<ExportJson, 'target' | 'folder' | 'obstacles' | 'fixed'>,
): ExportJson {
  const { consequences = [], omissions = [], notes, warnings, losses } = exported;
  const { write, merged, marked, conflicts, unchanged, stale } = comparison;
  const paths = (all: readonly { readonly path: string }[]): string[] => all.map((each) => each.path);
  return {
    target,
    folder,
    ...variantOf(exported),
    outcome: decision.outcome,
    refusals: decision.reasons,
    omissions,
    consequences: consequences.map(({ about, harm, message, isBlocking }) => ({ about, harm, message, blocking: isBlocking })),
    ...obstacles,
    written: isWritten ? paths(write) : [],
    merged: isWritten ? merged : [],
    unchanged,
    conflicts: paths([...conflicts, ...marked]),
    foreign: paths(conflicts.filter(({ cause }) => cause === 'foreign')),
    stale,
    notes,
    warnings: warnings.map(({ component, message }) => ({ component, message })),
    losses,
  };
}
