import { execFileSync } from 'node:child_process';
import { root, Stop } from '../../say.mjs';

/** The files that differ between the working tree and its common ancestor with a revision, and the untracked files. */
export function filesChangedSince(revision, cwd = root) {
  const git = (...args) => execFileSync('git', args, { cwd, encoding: 'utf8', stdio: 'pipe' }).split('\0');
  try {
    return [
      ...git('diff', '-z', '--name-only', '--no-renames', '--merge-base', '--end-of-options', revision, '--'),
      ...git('ls-files', '-z', '--others', '--exclude-standard'),
    ].filter((file) => file !== '');
  } catch (error) {
    throw new Stop(`Git cannot compare with ${revision}: ${String(error.stderr ?? error.message).trim()}`);
  }
}
