#!/usr/bin/env node
// Compares the processor time of `spandrel diff` for one edit with that of `spandrel solve`. The target is a factor of 3.
//   npm run build && node test/bench/diff.mjs [--components 600] [--runs 5] [--cli dist/cli.js]
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { estate } from './estate.mjs';
import { medianTimes } from './processor-time.mjs';
import { args, sized } from './size.mjs';

const { values: options } = parseArgs({
  args,
  options: {
    components: { type: 'string', default: sized('600', '23') },
    runs: { type: 'string', default: sized('5', '1') },
    cli: { type: 'string', default: path.resolve(import.meta.dirname, '../../dist/cli.js') },
  },
});

const RATE = sized(40_000, 40);
const plain = estate(Number(options.components)).replace('rate: 40k/s', `rate: ${RATE}/s`);
const withObjective = `${plain}expect p99(use_catalogue) < 100ms\n`;
const ENTRY = 'people -> entry -> catalogue: use';
const slower = (text) => text.replace('work: 2ms', 'work: 3ms');
/** The old and the new text of each edit. */
const EDITS = {
  'a property': [plain, slower(plain)],
  'an added call': [plain, plain.replace(ENTRY, `${ENTRY}\n  catalogue.planner -> checkout.state: read`)],
  'an added component': [
    plain,
    `${plain.replace(ENTRY, `${ENTRY}\n  catalogue.planner -> audit`)}app_server audit { in: west  replicas: 8  time: 1ms }\n`,
  ],
  'a property, with an objective': [withObjective, slower(withObjective)],
  'a property that halves the load limit': [plain, plain.replace(`rate: ${RATE}/s`, `rate: ${2 * RATE}/s`)],
};

const folder = mkdtempSync(path.join(tmpdir(), 'spandrel-diff-'));
let count = 0;
function fileOf(text) {
  const file = path.join(folder, `${String(count++)}.arch`);
  writeFileSync(file, text);
  return file;
}

try {
  const commands = { solve: [options.cli, 'solve', fileOf(plain)] };
  for (const [name, [before, after]] of Object.entries(EDITS)) {
    if (before === after) throw new Error(`the edit "${name}" changes nothing`);
    commands[`diff of ${name}`] = [options.cli, 'diff', fileOf(before), fileOf(after)];
  }
  const times = await medianTimes(Object.fromEntries(Object.entries(commands).slice(0, sized(Infinity, 2))), Number(options.runs), folder);
  const row = (took) => ({ 'seconds (median)': Number(took.toFixed(2)), 'times solve': Number((took / times.get('solve')).toFixed(2)) });
  console.table(Object.fromEntries([...times].map(([name, took]) => [name, row(took)])));
} finally {
  rmSync(folder, { recursive: true, force: true });
}
