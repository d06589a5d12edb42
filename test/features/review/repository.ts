import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { workspace } from '../../hosts/cli/run.js';
import { GIT, needs } from '../../support/platform.js';

export const SHOP = `users visitors { rate: 100/s }
app_server api { replicas: 3  time: 10ms }
sql_database db { replicas: 1  backup: on }
visitors -> api -> db
expect utilisation(api) < 40%
`;
export const SMALLER_SHOP = SHOP.replace('replicas: 3', 'replicas: 2');

export function git(folder: string, ...args: string[]): string {
  needs(GIT);
  const settings = ['user.name=Test', 'user.email=test@example.com', 'commit.gpgsign=false', 'protocol.file.allow=always'];
  return execFileSync('git', ['-C', folder, ...settings.flatMap((each) => ['-c', each]), ...args], {
    encoding: 'utf8',
    stdio: 'pipe',
  }).trim();
}

/** A Git repository whose branch `main` has one commit with the given files. */
export function repository(files: Readonly<Record<string, string | Uint8Array>>) {
  const folder = workspace(files);
  const { cwd } = folder;
  const commit = (): string => {
    git(cwd, 'add', '--all');
    git(cwd, 'commit', '--quiet', '--allow-empty', '--message', 'Change');
    return git(cwd, 'rev-parse', 'HEAD');
  };
  git(cwd, 'init', '--quiet', '--initial-branch', 'main');
  return {
    ...folder,
    first: commit(),
    commit,
    /** Writes a file, or deletes it for null. */
    write: (name: string, text: string | null): void => {
      mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
      if (text === null) rmSync(path.join(cwd, name));
      else writeFileSync(path.join(cwd, name), text);
    },
  };
}
