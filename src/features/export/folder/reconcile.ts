import type { PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import { isHcl } from './merge/alignment.js';
import type { ExportFile } from '../output/files.js';
import { digest, MANIFEST, manifestText, pathsIn, writtenBy, type Written, type WrittenFile } from './manifest.js';
import { chooseEdits, hasMarkers, merge, type Merge, type Overlap } from './merge/merge.js';
import { entryOf, unstoredBase } from './merge/merge-base.js';
import { mergeHcl } from './merge/merge-hcl.js';
import { isSafePath } from '../output/paths.js';

/** A file that the export cannot update by itself. */
export interface Conflict {
  readonly path: string;
  /**
   * - `overlap`: a user and the export have changed the same lines.
   * - `no base`: a user has edited it, and the manifest lacks the text of the last export.
   * - `markers`: it still has the conflict markers of an earlier export.
   * - `foreign`: no export has written it.
   */
  readonly cause: 'overlap' | 'no base' | 'markers' | 'foreign';
  /** Empty for files that cannot be merged. */
  readonly overlaps: readonly Overlap[];
}

/** The changes to a folder for an export. */
export interface Reconciliation {
  /** Files to write: new, outdated, merged or forced. */
  readonly write: readonly ExportFile[];
  /** Files that are up to date. They can have edits of a user. */
  readonly unchanged: readonly string[];
  /** The files to write that combine edits of a user with changes of the export, without a conflict. */
  readonly merged: readonly string[];
  /** The files to write that have conflict markers. */
  readonly marked: readonly Conflict[];
  /** Files that are kept as they are. Empty when forced. */
  readonly conflicts: readonly Conflict[];
  /** Files of an earlier export that are not in this one. The user decides whether to delete them. */
  readonly stale: readonly { readonly path: string; readonly edited: boolean }[];
  /** The manifest to write before the first file. With it, the next export recognises the files of an interrupted one. */
  readonly intention: ExportFile;
  /** The new manifest, to write last. */
  readonly manifest: ExportFile;
  /** True if the manifest has changed. */
  readonly isNew: boolean;
}

export interface ReconcileOptions {
  /** Overwrites the edits and the files of a user. */
  readonly force?: boolean;
  /** Writes overlapping changes between conflict markers. */
  readonly markers?: boolean;
  /** The name of the architecture's file. */
  readonly source?: string;
  /** The path of that file from the folder. Without it, the folder keeps its owner. */
  readonly design?: string | undefined;
  readonly environment?: string | undefined;
  readonly choices?: Written['choices'];
  readonly kept?: PreviousExport | null;
}

/** The paths whose current texts `reconcile` needs: the files of this export and of the previous one. */
export function pathsToRead(files: readonly ExportFile[], previous: string | null): string[] {
  return [...new Set([...files.map(({ path }) => path), ...pathsIn(previous)])];
}

/**
 * Compares an export with the folder, and merges it with the edits since the last export. `previous` is the text of the manifest, and `current` has
 * the texts of existing files. The manifest is untrusted: paths outside the folder are dropped.
 */
export function reconcile(
  files: readonly ExportFile[],
  previous: string | null,
  current: ReadonlyMap<string, string>,
  { force = false, markers = false, source = '', design, environment, choices, kept = null }: ReconcileOptions = {},
): Reconciliation {
  const last = writtenBy(previous, current);
  const write: ExportFile[] = [];
  const [unchanged, merged]: [string[], string[]] = [[], []];
  const [marked, conflicts]: [Conflict[], Conflict[]] = [[], []];
  // A file in conflict keeps its entry, so that it stays in conflict. Outdated files stay listed.
  const entries = new Map([...last.files].filter(([path]) => current.has(path)));
  for (const file of files) {
    const { path } = file;
    if (!isSafePath(path)) throw new Error(`an export may not write to ${JSON.stringify(path)}`);
    const present = current.get(path);
    const earlier = last.files.get(path);
    const { text, conflict } = force || present === undefined ? { text: file.text } : update(file, present, earlier, kept?.calls);
    if (conflict && !(markers && isMergeable(conflict))) {
      conflicts.push(conflict);
      continue;
    }
    const hasEdits = text !== file.text;
    const beforeMarkers = conflict && earlier && rememberBeforeMarkers(earlier, present ?? '', { text, overlaps: conflict.overlaps });
    entries.set(path, { ...entryOf(file), ...(hasEdits && { merged: digest(text) }), ...(beforeMarkers && { beforeMarkers }) });
    if (present !== undefined && digest(present) === digest(text)) unchanged.push(path);
    else {
      write.push({ path, text });
      if (conflict) marked.push(conflict);
      else if (hasEdits) merged.push(path);
    }
  }
  const wanted = new Set(files.map(({ path }) => path));
  const stale = [...entries]
    .filter(([path]) => !wanted.has(path))
    .map(([path, { sha256 }]) => ({ path, edited: digest(current.get(path) ?? '') !== sha256 }));
  const next: Written = { source, design: design ?? last.design, environment, choices, kept, files: entries };
  const text = manifestText(next);
  return {
    write,
    unchanged,
    merged,
    marked,
    conflicts,
    stale,
    intention: { path: MANIFEST, text: manifestText(last, next) },
    manifest: { path: MANIFEST, text },
    isNew: text !== previous?.replaceAll('\r\n', '\n'),
  };
}

/** True if conflict markers can show the conflict. */
export function isMergeable({ overlaps }: Conflict): boolean {
  return overlaps.length > 0;
}

/** The entry that applies if a merge with conflict markers is undone. `present` is the file before that merge. */
function rememberBeforeMarkers({ sha256, text, lineDigests }: WrittenFile, present: string, marked: Merge): WrittenFile {
  // If the export changes only lines in conflict, a choice of the user's lines gives the same text as an undo. That text is a resolution.
  const isResolution = digest(chooseEdits(marked)) === digest(present);
  return { sha256, text, ...(lineDigests !== undefined && { lineDigests }), ...(!isResolution && { merged: digest(present) }) };
}

/** The new text of an existing file. */
function update(
  { path, text }: ExportFile,
  present: string,
  last: WrittenFile | undefined,
  calls: readonly string[] | undefined,
): { readonly text: string; readonly conflict?: Conflict } {
  const refused = (cause: Conflict['cause']): ReturnType<typeof update> => ({ text, conflict: { path, cause, overlaps: [] } });
  const hash = digest(present);
  if (hash === last?.sha256 || hash === digest(text)) return { text };
  // A file that has only the start of the new text can be overwritten without a loss.
  if (!last) return text.startsWith(present) ? { text } : refused('foreign');
  if (hasMarkers(present)) return refused('markers');
  if (last.sha256 === digest(text)) return { text: present };
  const base = last.text ?? unstoredBase(last, present, text);
  const { text: combined, overlaps } = isHcl(path) ? mergeHcl(base, present, text, calls) : merge(base, present, text);
  if (overlaps.length === 0) return { text: combined };
  return { text: combined, conflict: { path, cause: base === null ? 'no base' : 'overlap', overlaps } };
}
