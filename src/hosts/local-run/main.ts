// `local/run.mjs` of a Compose export. It runs without Spandrel, so this folder imports only types from the others.
import { rmSync } from 'node:fs';
import type { LocalSystem } from '../../features/export/targets/compose/local/processes.js';
import { createState, exported, Failure, state, textOf } from './folder.js';
import { processTable } from './process-table.js';
import { allStarted, groupsOf, isAlive, lock, processesOf, stopAll } from './running.js';
import { start } from './start.js';

function print(lines: readonly string[]): void {
  process.stdout.write(`${lines.join('\n')}\n`);
}

/** Returns true when all processes run. */
function printStatus(): boolean {
  const all = allStarted();
  const width = Math.max('process'.length, ...all.map(({ name }) => name.length));
  const row = (name: string, pid: string, port: string): string => `${name.padEnd(width)}  ${pid.padStart(7)}  ${port.padStart(5)}`;
  const table = processTable();
  const rows = all.map((each) => {
    if (isAlive(each)) return row(each.name, String(each.pid), String(each.port));
    const children = processesOf(each, table);
    const kill = ['kill -9', ...groupsOf(children)].join(' -');
    const remark = children.length > 0 ? `  still runs without its parent ${each.pid}; end it with: ${kill}` : '';
    return row(each.name, String(children[0]?.pid ?? 'ended'), String(each.port)) + remark;
  });
  print(all.length === 0 ? ['Nothing runs.'] : [row('process', 'PID', 'port'), ...rows]);
  return all.length > 0 && all.every(isAlive);
}

async function run(command: string): Promise<boolean> {
  if (process.platform === 'win32') throw new Failure('Local processes need Linux or macOS. On Windows, use WSL or Docker Compose.');
  if (command === 'status') return printStatus();
  if (command !== 'start' && command !== 'stop') throw new Failure('Usage: node local/run.mjs start | status | stop');
  createState();
  lock(state('lock'));
  try {
    if (command === 'stop') await stopAll(allStarted());
    else print([...(await start(JSON.parse(textOf(exported('local', 'processes.json'))) as LocalSystem)), '']);
    return printStatus() || command === 'stop';
  } finally {
    rmSync(state('lock'), { force: true });
  }
}

try {
  if (!(await run(process.argv.slice(2).join(' ')))) process.exitCode = 1;
} catch (error) {
  if (!(error instanceof Failure)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
