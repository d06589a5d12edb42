// The states of the files that a generator depends on.
import { createHash } from 'node:crypto';
import fs from 'node:fs';

// Taken before record-files.mjs replaces them.
const { readdirSync, readFileSync, statSync } = fs;

/** A hash of a file's content, or of the names below a folder. Null for a path that does not exist. */
export function stateOf(file) {
  const found = statSync(file, { throwIfNoEntry: false });
  if (!found) return null;
  const names = () => readdirSync(file, { recursive: true }).filter((name) => !/\bgenerated\b/.test(name));
  return createHash('sha256')
    .update(found.isDirectory() ? names().sort().join('\n') : readFileSync(file))
    .digest('hex');
}
