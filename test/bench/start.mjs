#!/usr/bin/env node
// Measures the processor time (user and system) of a command line process, and compares it with `tsc --version`. The commands run in turn,
// so that other load affects all of them equally. The first run of each is not counted, because it fills the compile cache.
//   npm run build && node test/bench/start.mjs [--runs 15]
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { median } from './server-client.mjs';
import { args, sized } from './size.mjs';

const { values: options } = parseArgs({ args, options: { runs: { type: 'string', default: sized('15', '1') } } });
const root = fileURLToPath(new URL('../..', import.meta.url));
const cli = path.join(root, 'dist/cli.js');
const folder = mkdtempSync(path.join(tmpdir(), 'spandrel-start-'));
const file = path.join(folder, 'small.arch');
writeFileSync(
  file,
  `architecture shop "Shop"

users visitors { rate: 100/s }
load_balancer entry
app_server web { replicas: 2 }
sql_database db

visitors -> entry -> web -> db
`,
);
const tsc = 'tsc --version';
const COMMANDS = {
  [tsc]: [path.join(root, 'node_modules/typescript/bin/tsc'), '--version'],
  'eslint --version': [path.join(root, 'node_modules/eslint/bin/eslint.js'), '--version'],
  'spandrel --version': [cli, '--version'],
  'spandrel check': [cli, 'check', file],
  'spandrel solve': [cli, 'solve', file],
};

// Each process reports its own processor time when it exits.
const reporter = path.join(folder, 'reporter.cjs');
writeFileSync(
  reporter,
  "process.on('exit',()=>{const{user,system}=process.cpuUsage();require('node:fs').writeSync(3,String((user+system)/1e6))})",
);

/** Processor time of a process and its threads in seconds. */
function processorTime(command) {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, ['-r', reporter, ...command], { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] });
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

const times = new Map(Object.keys(COMMANDS).map((name) => [name, []]));
try {
  for (let run = 0; run <= Number(options.runs); run++) {
    for (const [name, command] of Object.entries(COMMANDS)) {
      const took = await processorTime(command);
      if (run > 0) times.get(name).push(took);
    }
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
const reference = median(times.get(tsc));
const row = (took) => ({ 'seconds (median)': Number(median(took).toFixed(2)), 'times tsc': Number((median(took) / reference).toFixed(2)) });
console.table(Object.fromEntries([...times].map(([name, took]) => [name, row(took)])));
