#!/usr/bin/env node
// Takes drafts through the command line, and compares its answers with their values. README.md has the options and the terms.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { root } from '../bundle.mjs';
import { args, sized } from '../size.mjs';
import { open } from './editor.mjs';
import { judge } from './judge.mjs';
import { commandsOf, execute, STEPS } from './steps.mjs';
import { mismatches, parseValues, valuesFileOf } from './values.mjs';

const LISTED = ['wrong green', 'warned green', 'wrong red', 'open verdict', 'dead end', 'wrong value', 'missing value'];
const COUNTED = [...LISTED, 'right verdict', 'unjudged verdict', 'right value'];

const { values: options } = parseArgs({
  args,
  options: {
    cli: { type: 'string', default: path.join(root, 'dist/cli.js') },
    sets: { type: 'string', default: sized('', 'ordinary') },
    designs: { type: 'string', default: sized('', 'photos') },
    steps: { type: 'string', default: '' },
    limit: { type: 'string', default: '600' },
    results: { type: 'string' },
  },
});
const cli = path.resolve(options.cli);
if (!existsSync(cli)) stop(`${cli} does not exist`);
if (!/^[1-9]\d*$/.test(options.limit)) stop('--limit needs a whole number of seconds');

const steps = chosen('steps', STEPS);
const runs = [];
for (const draft of await readDrafts()) {
  for (const command of draft.commands.filter(({ step }) => steps.includes(step))) {
    if (process.stderr.isTTY) console.error(`${draft.name}: ${command.args.join(' ')}`);
    const result = kept(draft.name, command);
    if (result.answer === null) process.exitCode = 1;
    runs.push({ design: draft.name, ...command, seconds: result.seconds, outcomes: judge(command, result, draft.values) });
  }
}
print();

function stop(message) {
  console.error(message);
  process.exit(1);
}

/** The names that an option lists, or else all. */
function chosen(option, all) {
  const names = options[option] === '' ? all : options[option].split(',');
  const unknown = names.find((name) => !all.includes(name));
  if (unknown !== undefined) stop(`--${option} has no ${unknown}; choose from ${all.join(', ')}`);
  return [...new Set(names)];
}

/** Validates all chosen drafts first, so that none runs without its values. */
async function readDrafts() {
  const here = import.meta.dirname;
  const sets = readdirSync(here, { withFileTypes: true }).flatMap((each) => (each.isDirectory() ? each.name : []));
  const all = chosen('sets', sets).flatMap((set) =>
    readdirSync(path.join(here, set)).flatMap((file) => (file.endsWith('.arch') ? { set, design: path.basename(file, '.arch') } : [])),
  );
  const names = all.map(({ design }) => design);
  const designs = chosen('designs', names);
  const drafts = [];
  for (const { set, design } of all.filter((each) => designs.includes(each.design))) {
    const file = path.join(here, set, `${design}.arch`);
    if (!existsSync(valuesFileOf(file))) stop(`${valuesFileOf(file)} does not exist`);
    const { architecture } = await open(file);
    if (!architecture) stop(`${file} has errors`);
    const { values, errors } = parseValues(readFileSync(valuesFileOf(file), 'utf8'));
    errors.push(...mismatches(values, architecture));
    if (errors.length > 0) stop([valuesFileOf(file), ...errors].join('\n  '));
    const text = readFileSync(file, 'utf8').replace('rate: 100/s', sized('$&', 'rate: 2/s'));
    drafts.push({ name: `${set}/${design}`, values, commands: commandsOf(text, architecture) });
  }
  return drafts;
}

function kept(design, command) {
  const run = () => execute(command, cli, Number(options.limit));
  if (!options.results) return run();
  const hash = createHash('sha256').update(JSON.stringify({ cli, command })).digest('hex').slice(0, 8);
  const file = path.join(options.results, `${design}.${command.step}.${hash}.json`);
  if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8'));
  const result = run();
  if (result.code === null) return result;
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(`${file}.${process.pid}`, JSON.stringify(result));
  renameSync(`${file}.${process.pid}`, file);
  return result;
}

/** The lines of one type of outcome. One that `solve` and `report` share counts once. */
function linesOf(type, some) {
  const texts = new Map();
  for (const { design, section, outcomes } of some) {
    for (const { name, text } of outcomes.filter((each) => each.type === type))
      texts.set(`${design} ${section ? `[${section}] ` : ''}${name}`, text);
  }
  return [...texts].map(([subject, text]) => `- ${subject}: ${text}`);
}

function print() {
  const title = (type) => `${type[0].toUpperCase()}${type.slice(1)}s`;
  const seconds = (some) => some.reduce((sum, each) => sum + each.seconds, 0).toFixed(1);
  const row = (name, some) => [name, ...COUNTED.map((type) => linesOf(type, some).length), seconds(some)];
  const runsWith = (key, value) => runs.filter((each) => each[key] === value);
  for (const type of LISTED) {
    const lines = linesOf(type, runs);
    if (lines.length > 0) console.log(`${title(type)}\n${lines.join('\n')}\n`);
  }
  const head = ['Design', ...COUNTED.map(title), 'Processor time, s'];
  const rows = [...new Set(runs.map(({ design }) => design))].map((design) => row(design, runsWith('design', design)));
  for (const cells of [head, head.map(() => '---'), ...rows, row('Total', runs)]) console.log(`| ${cells.join(' | ')} |`);
  console.log(`\nProcessor time: ${steps.map((step) => `${step} ${seconds(runsWith('step', step))} s`).join(', ')}`);
}
