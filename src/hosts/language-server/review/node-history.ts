import path from 'node:path';
import { GitError, gitLine } from '../../../platform/files/git.js';
import { Revision } from '../../../platform/files/revision.js';
import { pathOfUri } from '../../../platform/files/uri.js';
import type { History } from './comparisons.js';
import type { NamedCommit } from '../../../protocol/designs.js';

/** Number of branches, and of commits, to choose from. */
const LISTED = 30;

/** The history of files in Git. */
export const nodeHistory: History = {
  lastCommitted: async (uri) => {
    const file = pathOfUri(uri);
    try {
      if (file === null) return null;
      const text = await (await Revision.open(path.dirname(file), 'HEAD')).read(file);
      return (text ?? '').replaceAll('\r\n', '\n');
    } catch (error) {
      if (error instanceof GitError) return null;
      throw error;
    }
  },
  commits: async (uri) => {
    const file = pathOfUri(uri);
    if (file === null) return [];
    const list = async (type: NamedCommit['type'], args: readonly string[]): Promise<NamedCommit[]> =>
      ((await gitLine(path.dirname(file), args)) ?? '').split('\n').flatMap((line) => {
        const [name, date, subject] = line.split('\0');
        return name !== undefined && date !== undefined && subject !== undefined ? { type, name, date, subject } : [];
      });
    const [ofCommit, ofBranch] = ['--format=%h%x00%cr%x00%s', '--format=%(refname:short)%00%(creatordate:relative)%00%(subject)'];
    const lists = await Promise.all([
      list('last', ['rev-list', '--max-count=1', ofCommit, 'HEAD', '--']),
      list('branch', ['for-each-ref', `--count=${LISTED}`, '--sort=-creatordate', ofBranch, 'refs/heads', 'refs/remotes', 'refs/tags']),
      list('commit', ['rev-list', `--max-count=${LISTED}`, ofCommit, 'HEAD', '--', path.basename(file)]),
    ]);
    return lists.flat();
  },
};
