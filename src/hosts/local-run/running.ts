// Each process leads a process group, which outlives the script.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, openSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { exported, Failure, save, state, textOf } from './folder.js';
import type { Variables } from './settings.js';

export interface Launch {
  readonly file: string;
  readonly args: readonly string[];
  readonly env?: Variables;
  readonly user?: { readonly uid: number; readonly gid: number } | undefined;
  readonly stopSignal?: NodeJS.Signals;
}

export interface Started {
  readonly name: string;
  readonly stage: number;
  readonly port: number;
  readonly pid: number;
  /** Tells it from a later process with the same PID. */
  readonly birth: string | null;
  readonly stopSignal: NodeJS.Signals;
}

const STOP_MILLISECONDS = 15_000;

/** The start time of a process. Null when it has ended. */
function birthOf(pid: number): string | null {
  if (process.platform !== 'linux') {
    const { stdout } = spawnSync('/bin/ps', ['-o', 'stat=', '-o', 'lstart=', '-p', String(pid)], { encoding: 'utf8', env: { TZ: 'UTC' } });
    return /^[^Z\s]\S* +(\S.*)/.exec(stdout.trim())?.[1] ?? null;
  }
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return fields[0] === 'Z' ? null : (fields[19] ?? null);
  } catch {
    return null;
  }
}

export function isAlive({ pid, birth }: Started): boolean {
  return birth !== null && birthOf(pid) === birth;
}

/** Two starts at once would overwrite each other's PIDs. The lock of a script that was killed does not count. */
export function lock(file: string): void {
  const [pid = '', birth] = textOf(file).split('\n');
  if (pid !== '' && birthOf(Number(pid)) !== birth) rmSync(file, { force: true });
  try {
    writeFileSync(file, `${process.pid}\n${birthOf(process.pid) ?? ''}`, { flag: 'wx' });
  } catch (error) {
    throw existsSync(file) ? new Failure(`Another start or stop is running, and holds ${file}.`) : error;
  }
}

export function logOf(name: string): string {
  return state('logs', `${name}.log`);
}

export function allStarted(): Started[] {
  const files = existsSync(state('pids')) ? readdirSync(state('pids')).filter((file) => file.endsWith('.json')) : [];
  return files.map((file) => JSON.parse(textOf(state('pids', file))) as Started);
}

export async function launch(
  place: Pick<Started, 'name' | 'stage' | 'port'>,
  { file, args, env, user, stopSignal = 'SIGTERM' }: Launch,
): Promise<Started> {
  const log = openSync(logOf(place.name), 'a');
  const child = spawn(file, args, { cwd: exported(), env, detached: true, stdio: ['ignore', log, log], ...user });
  closeSync(log);
  if (child.pid === undefined) throw new Failure(`${place.name} did not start: ${String(await once(child, 'error'))}`);
  child.unref();
  const started = { ...place, pid: child.pid, birth: birthOf(child.pid), stopSignal };
  save(state('pids', `${place.name}.json`), JSON.stringify(started));
  return started;
}

/** False when no process of the group is left. macOS answers EPERM for a group that has just ended. */
function signalGroup({ pid }: Started, signal: NodeJS.Signals): boolean {
  try {
    return process.kill(-pid, signal);
  } catch {
    return false;
  }
}

async function stopOne(started: Started): Promise<void> {
  for (const signal of isAlive(started) ? ([started.stopSignal, 'SIGKILL'] as const) : []) {
    const deadline = signalGroup(started, signal) ? Date.now() + STOP_MILLISECONDS : 0;
    while (isAlive(started) && Date.now() < deadline) await sleep(50);
  }
  if (!isAlive(started)) rmSync(state('pids', `${started.name}.json`), { force: true });
}

/** Stops callers before their stores. */
export async function stopAll(all: readonly Started[]): Promise<void> {
  for (const stage of new Set(all.map((each) => each.stage).sort((a, b) => b - a)))
    await Promise.all(all.filter((each) => each.stage === stage).map(stopOne));
  const left = all.filter(isAlive).map(({ name, pid }) => `${name} (PID ${pid})`);
  if (left.length > 0) throw new Failure(`These processes could not be stopped: ${left.join(', ')}.`);
}
