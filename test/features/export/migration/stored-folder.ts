import type { Decisions } from '../../../../src/features/export/index.js';
import { exportOver, recordOf, type FolderName } from '../../../compatibility/upgrades/folders.js';
import { design } from '../design.js';

/** The Terraform folder of a release, into which edits of its design are exported. */
export async function storedFolder(record: string, name: FolderName) {
  const stored = recordOf(record);
  const files = new Map(Object.entries(stored[name]!));
  const old = new Map(files);
  return {
    files,
    old,
    root: () => [...files].flatMap(([file, text]) => (/^[^/]+\.tf$/.test(file) ? text : [])).join('\n'),
    exportAgain: async (edit = (text: string) => text, decisions: Decisions = {}) =>
      exportOver(files, await design(edit(stored.design), record.startsWith('portal') ? 'portal.arch' : 'library.arch'), name, {
        decisions,
      }),
  };
}
