#!/usr/bin/env node
// Measures by the clock when the answers of the command line arrive: cold, again, after an edit of texts, and after Ctrl-C.
//   npm run build && node test/bench/answers.mjs [--beside CLI] [--only first,again,interrupt] [--verbs solve,report] [--runs 3] [FILES]
// CLI is dist/cli.js of another build. FILES are designs without imports, by default the shop.
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { root } from '../../.config/scripts/say.mjs';
import { median } from './server-client.mjs';
import { args, sized } from './size.mjs';
import { timedCommand } from './timed-command.mjs';

const VERBS = {
  solve: 'solve a.arch --all',
  export: 'export terraform a.arch -o out',
  report: 'report a.arch',
  simulate: 'simulate a.arch',
  explain: 'explain a.arch',
  optimize: 'optimize a.arch',
  fix: 'check a.arch --fix-all --dry-run',
  diff: 'diff fewer.arch a.arch --simulate',
  diagram: 'diagram a.arch -o a.svg',
};
const text = (usual) => ({ type: 'string', default: usual });
const { values: options, positionals } = parseArgs({
  args,
  allowPositionals: true,
  options: {
    beside: { type: 'string' },
    only: text('first,again,interrupt'),
    verbs: text(sized(Object.keys(VERBS).join(), 'solve')),
    runs: text(sized('3', '1')),
  },
});
const own = path.join(root, 'dist/cli.js');
const cwd = fs.mkdtempSync(path.join(tmpdir(), 'spandrel-answers-'));
const store = path.join(cwd, 'cache/spandrel/runs');
const env = { ...process.env, XDG_CACHE_HOME: path.join(cwd, 'cache'), SPANDREL_STORE: '', NO_COLOR: '1' };
const run = (words, more = {}, cli = own) => timedCommand([cli, ...words.split(' ')], { cwd, env, ...more });
const round = (value) => (value === null ? '-' : Number(value.toFixed(2)));
const write = (name, content) => fs.writeFileSync(path.join(cwd, name), content);

/** Leaves the compiled code. */
function forget() {
  for (const folder of [store, path.join(cwd, 'out')]) fs.rmSync(folder, { recursive: true, force: true });
}

/** The medians of several measures, which take turns. Null for one without a value. */
async function medians(measures) {
  const values = measures.map(() => []);
  for (let turn = 0; turn < Number(options.runs); turn++)
    for (const [index, measure] of measures.entries()) values[index].push(await measure());
  return values.map((each) => (each.includes(null) ? null : median(each)));
}

const FIRST = {
  verdict: ['solve a.arch', (out) => /^ +[✓✗] .*[<>=]/m.test(out)],
  files: [VERBS.export, () => fs.existsSync(path.join(cwd, 'out/.spandrel.json'))],
};
const compiled = new Set();

/** Seconds until the first verdict and until the files, with an empty store. A build that refuses the design has none. */
async function* first() {
  for (const [answer, [words, until]] of Object.entries(FIRST)) {
    const measure = (cli) => async () => {
      if (cli === undefined) return null;
      // Only a command that ends by itself caches its compiled code.
      if (!compiled.has(cli + words)) await run(words, {}, cli);
      compiled.add(cli + words);
      forget();
      return (await run(words, { until, signal: 'SIGKILL' }, cli)).first;
    };
    const [seconds, beside] = await medians([own, options.beside && path.resolve(options.beside)].map(measure));
    yield { answer, seconds: round(seconds), beside: round(beside), ratio: round(seconds && beside && seconds / beside) };
  }
}

/** The simulated runs in the store. A rewritten file has another inode. */
function storedRuns() {
  const names = fs.existsSync(store) ? fs.readdirSync(store, { recursive: true }) : [];
  return names.filter((name) => /-(?:pass|traces)\.run$/.test(name)).map((name) => name + fs.statSync(path.join(store, name)).ino);
}

async function decidedTrials() {
  const { budget } = JSON.parse((await run('report a.arch --format json')).out);
  return `${budget.decided} of ${budget.trials}`;
}

async function* again(design) {
  await run('check a.arch');
  for (const verb of options.verbs.split(',')) {
    forget();
    const cold = await run(VERBS[verb], { until: (out) => out !== '' });
    let isSame = true;
    const [warm, check] = await medians([
      async () => {
        const { out, code, seconds } = await run(VERBS[verb]);
        // A second export says that it has written nothing.
        isSame &&= code === cold.code && (out === cold.out || verb === 'export');
        return seconds;
      },
      async () => (await run('check a.arch')).seconds,
    ]);
    const decided = verb === 'report' && { decided: await decidedTrials() };
    const known = new Set(storedRuns());
    write(
      'a.arch',
      `// A comment.\n${design.replaceAll(/^( *app_server \w+)(?: "[^"]*")?/gm, '$1 "Edited"').replaceAll(/\b(owner|image): "/g, '$1: "x')}`,
    );
    const edited = await run(VERBS[verb]);
    write('a.arch', design);
    yield {
      verb,
      exit: cold.code,
      first: round(cold.first),
      all: round(cold.seconds),
      MiB: Math.round(cold.peak),
      'again / check': round(warm / check),
      isSame,
      edited: round(edited.seconds),
      'new runs': storedRuns().filter((each) => !known.has(each)).length,
      ...decided,
    };
  }
}

/** Seconds from Ctrl-C to the end, for several moments. A command that has ended before has none. */
async function* interrupt() {
  for (const verb of options.verbs.split(',')) {
    const row = { verb };
    for (const moment of sized([0.4, 1, 2.5], [0.1])) {
      forget();
      const { first: sent, seconds } = await run(VERBS[verb], { until: (_, now) => now > moment, signal: 'SIGINT' });
      row[`after ${moment} s`] = round(sent && seconds - sent);
    }
    yield row;
  }
}

const files = positionals.length > 0 ? positionals : [path.join(root, sized('examples/shop.arch', 'test/bench/smallest.arch'))];
try {
  for (const part of options.only.split(',')) {
    const rows = [];
    for (const file of files) {
      const design = fs.readFileSync(file, 'utf8');
      write('a.arch', design);
      write(
        'fewer.arch',
        design.replace(/replicas: ([2-9]|\d{2,})/, (_, count) => `replicas: ${count - 1}`),
      );
      for await (const row of { first, again, interrupt }[part](design)) rows.push({ design: path.basename(file, '.arch'), ...row });
    }
    console.table(rows);
  }
} finally {
  fs.rmSync(cwd, { recursive: true, force: true });
}
