import { memoise } from '../../../../base/index.js';
import { everyAlignment } from './alignment.js';
import type { ExportFile } from '../../output/files.js';
import { lineDigestsOf, restoreLines } from './line-digests.js';
import { digest, type WrittenFile } from '../manifest.js';
import { searchBase } from './base-search.js';

/** Returns the entry of the manifest from which a later export gets the base of its merge. */
export function entryOf({ text, isLibrary }: ExportFile): WrittenFile {
  const sha256 = digest(text);
  return isLibrary ? { sha256, text: null, lineDigests: lineDigestsOf(text, sha256) } : { sha256, text };
}

/** Returns the last exported text of a file whose entry has no copy of it. Null if the edited and the new text do not lead to it. */
export function unstoredBase({ sha256, lineDigests }: WrittenFile, edited: string, exported: string): string | null {
  if (lineDigests !== undefined) return restoreLines(lineDigests, sha256, [everyAlignment(exported), edited, exported]);
  return searchedBase(sha256, edited, exported);
}

/** A search that fails hashes megabytes, and an export compares each file before and after it locks the folder. */
const searchedBase = memoise(
  (sha256: string, edited: string, exported: string) => JSON.stringify([sha256, edited, exported]),
  (sha256, edited, exported) => searchBase(edited, exported, (each) => digest(each) === sha256),
  128,
);
