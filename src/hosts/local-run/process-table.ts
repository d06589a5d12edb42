// The processes of the machine: from /proc on Linux, and from `ps` on macOS.
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';

export interface Identity {
  readonly pid: number;
  /** The start time, which tells a process from a later one with the same PID. */
  readonly birth: string | null;
}

export interface Process extends Identity {
  readonly parent: number;
  readonly group: number;
}

const HAS_PROC = process.platform === 'linux';

function fromProc(pid: number): Process[] {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return fields[0] === 'Z' ? [] : [{ pid, parent: Number(fields[1]), group: Number(fields[2]), birth: fields[19] ?? null }];
  } catch {
    return [];
  }
}

function fromPs(...selection: string[]): Process[] {
  const columns = ['pid', 'ppid', 'pgid', 'stat', 'lstart'].flatMap((name) => ['-o', `${name}=`]);
  const { stdout } = spawnSync('/bin/ps', [...columns, ...selection], { encoding: 'utf8', env: { TZ: 'UTC' } });
  return [...stdout.matchAll(/^ *(\d+) +(\d+) +(\d+) +[^Z\s]\S* +(\S.*\S)/gm)].map(([, pid, parent, group, birth = null]) => ({
    pid: Number(pid),
    parent: Number(parent),
    group: Number(group),
    birth,
  }));
}

/** All processes but the zombies. */
export function processTable(): Process[] {
  return HAS_PROC ? readdirSync('/proc').flatMap((name) => (/^\d+$/.test(name) ? fromProc(Number(name)) : [])) : fromPs('-A');
}

/** Null when the process has ended. */
export function birthOf(pid: number): string | null {
  return (HAS_PROC ? fromProc(pid) : fromPs('-p', String(pid)))[0]?.birth ?? null;
}

/** True when a file is the standard output or the standard error of a process. */
export function writesTo({ pid }: Identity, file: string): boolean {
  if (!HAS_PROC)
    return (
      Number(spawnSync('/usr/sbin/lsof', ['-t', '-a', '-p', String(pid), '-d', '1,2', '--', file], { encoding: 'utf8' }).stdout) === pid
    );
  return [1, 2].some((descriptor) => {
    try {
      const open = statSync(`/proc/${pid}/fd/${descriptor}`, { bigint: true });
      const { dev, ino } = statSync(file, { bigint: true });
      return open.dev === dev && open.ino === ino;
    } catch {
      return false;
    }
  });
}
