#!/usr/bin/env node
// Prints the head comment of each design, the first five rows of its `report`, and the processor time of the report.
//   npm run build && node test/bench/postmortems.mjs [FILES]
// FILES are by default the designs in postmortems/. Its README has the rules of that set.
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { root } from '../../.config/scripts/say.mjs';
import { args, sized } from './size.mjs';
import { timedCommand } from './timed-command.mjs';

const FOLDER = path.join(root, 'test/bench/postmortems');
const CLI = path.join(root, 'dist/cli.js');
/** Milliseconds after which a report is ended. */
const LIMIT = 900_000;
const HEAD_COMMENT = /^(?:\/\/.*\r?\n)*/;
/** The heading, and all lines before the next one without indentation. */
const RISKS = /^Risks, the worst first.*(?:\n(?: .*|$))*/m;

const designs = fs
  .readdirSync(FOLDER)
  .filter((name) => name.endsWith('.arch'))
  .toSorted()
  .map((name) => path.join(FOLDER, name));
const files = sized(args.length > 0 ? args.map((file) => path.resolve(file)) : designs, [path.join(root, 'test/bench/smallest.arch')]);
const cwd = fs.mkdtempSync(path.join(tmpdir(), 'spandrel-postmortems-'));

try {
  for (const file of files) {
    console.log(`# ${path.basename(file)}\n${HEAD_COMMENT.exec(fs.readFileSync(file, 'utf8'))[0]}`);
    const { code, out, processorSeconds } = await timedCommand([CLI, 'report', file, '--no-color'], { cwd, limit: LIMIT });
    const section = RISKS.exec(out)?.[0].trimEnd();
    console.log(section ?? `The report has no risks:\n${out}`);
    if (code === 2) console.log('An expectation fails without a fault.');
    else if (code !== 0) {
      console.log(code === null ? 'The report was killed.' : `The report ended with code ${code}.`);
      process.exitCode = 1;
    }
    if (processorSeconds !== null) console.log(`Processor time: ${processorSeconds.toFixed(1)} s\n`);
  }
} finally {
  fs.rmSync(cwd, { recursive: true, force: true });
}
