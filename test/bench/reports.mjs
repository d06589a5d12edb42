#!/usr/bin/env node
// The time, the memory and the coverage of `report` with an empty store, beside another build.
//   npm run build && node test/bench/reports.mjs [--beside CLI] [--budget MILLIONS] [--limit SECONDS] [DESIGNS]
// A design is a file without imports, or a number of services. 35 services have 142 components.
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { root } from '../../.config/scripts/say.mjs';
import { args, sized } from './size.mjs';
import { timedCommand } from './timed-command.mjs';

const { values: options, positionals } = parseArgs({
  args,
  allowPositionals: true,
  options: { beside: { type: 'string' }, budget: { type: 'string' }, limit: { type: 'string', default: '120' } },
});

/** Services behind one balancer, each with a database, a queue, a worker and 20 requests per second. */
function servicesOf(count) {
  const services = Array.from({ length: count }, (_, index) => index + 1).flatMap((n) => [
    `app_server api${n} { replicas: 2  time: ${8 + (n % 5)}ms }`,
    `sql_database db${n} { replicas: 1 }`,
    `message_queue jobs${n} { engine: sqs }`,
    `worker job${n} { replicas: 2  time: 20ms }`,
    `flow use${n} {`,
    `  route: "POST /s${n}"`,
    '  people -> entry { timeout: 2s }',
    `  entry -> api${n} -> db${n}: write`,
    `  api${n} -> jobs${n}: publish`,
    `  jobs${n} ~> job${n}`,
    '}',
    `expect p99(use${n}) < 500ms`,
  ]);
  const front = [`users people { rate: ${20 * count}/s }`, 'load_balancer entry { redundancy: active_active  tls: terminate }'];
  return ['architecture grown', ...front, ...services].join('\n');
}

const cwd = fs.mkdtempSync(path.join(tmpdir(), 'spandrel-reports-'));
const env = { ...process.env, XDG_CACHE_HOME: path.join(cwd, 'cache'), SPANDREL_STORE: '' };
const round = (value) => Number(value.toPrecision(3));

async function measure(cli, text, budget) {
  fs.writeFileSync(path.join(cwd, 'a.arch'), text);
  fs.rmSync(path.join(cwd, 'cache/spandrel/runs'), { recursive: true, force: true });
  const command = [cli, 'report', 'a.arch', '--format', 'json', ...(budget ? ['--budget', budget] : [])];
  const { out, code, seconds, processorSeconds, peak } = await timedCommand(command, { cwd, env, limit: 1000 * Number(options.limit) });
  if (code === null) return { seconds: `over ${options.limit}` };
  const { budget: spending, search, weaknesses } = JSON.parse(out);
  return {
    seconds: round(seconds),
    processor: round(processorSeconds),
    MiB: Math.round(peak),
    'million events': round(spending.spent / 1e6),
    decided: `${spending.decided} of ${spending.trials}`,
    searched: `${search.tried.length} of ${search.tried.length + search.leftOut.length}`,
    weaknesses: weaknesses.length,
  };
}

const usual = [path.join(root, 'test/bench/reports/library.arch'), path.join(root, 'examples/shop.arch'), '35'];
const own = path.join(root, 'dist/cli.js');
const other = options.beside && path.resolve(options.beside);
const rows = [];
try {
  // The first command of a build fills its cache of compiled code.
  for (const cli of sized([own, other], [])) if (cli) await measure(cli, servicesOf(1), '1');
  for (const name of positionals.length > 0 ? positionals : sized(usual, ['1'])) {
    const isCount = /^\d+$/.test(name);
    const text = isCount ? servicesOf(Number(name)) : fs.readFileSync(name, 'utf8');
    const design = isCount ? `${4 * Number(name) + 2} components` : path.basename(name, '.arch');
    const budget = options.budget ?? sized(undefined, '1');
    const before = other && (await measure(other, text, budget));
    const now = await measure(own, text, budget);
    if (before) rows.push({ design, build: 'beside', ...before });
    rows.push({ design, build: 'this', ...now, ...(before?.processor && { ratio: round(now.processor / before.processor) }) });
  }
} finally {
  fs.rmSync(cwd, { recursive: true, force: true });
}
console.table(rows);
