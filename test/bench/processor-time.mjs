// Measures the processor time (user and system) of Node processes with their threads.
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { median } from './server-client.mjs';
import { sized } from './size.mjs';

/** Each process reports its own processor time when it exits. */
const REPORTER = "process.on('exit',()=>{const{user,system}=process.cpuUsage();require('node:fs').writeSync(3,String((user+system)/1e6))})";

/**
 * The median seconds of each command, by its name. The commands run in turn, so that other load affects all of them equally. The first run
 * of each is not counted, because it fills the compile cache. `folder` gets a temporary file.
 */
export async function medianTimes(commands, runs, folder) {
  const reporter = path.join(folder, 'reporter.cjs');
  writeFileSync(reporter, REPORTER);
  const times = new Map(Object.keys(commands).map((name) => [name, []]));
  for (let run = sized(0, 1); run <= runs; run++) {
    for (const [name, command] of Object.entries(commands)) {
      const took = await processorTime(['-r', reporter, ...command]);
      if (run > 0) times.get(name).push(took);
    }
  }
  return new Map([...times].map(([name, took]) => [name, median(took)]));
}

function processorTime(command) {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, command, { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] });
    let told = '';
    child.stdio[3].on('data', (data) => {
      told += String(data);
    });
    child.on('error', reject);
    child.on('close', (code) => {
      if (code === 0 && told !== '') resolve(Number(told));
      else reject(new Error(`${command.join(' ')} ended with code ${String(code)}`));
    });
  });
}
