#!/usr/bin/env node
// Scores `spandrel import .` at the root of checkouts of public repositories, after a build. import-score.ts describes the answers.
// FOLDER has a subfolder for each repository of the answers, at its commit. The exit code is 1 when a target is missed.
//   node test/bench/import-repositories.mjs test/bench/import-answers/production.json FOLDER [--keep FOLDER]
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { bundled, root } from './bundle.mjs';
import { args, sized } from './size.mjs';

const TARGETS = { components: 0.95, calls: 0.8, invented: 0.05 };

function refuse(message) {
  console.error(message);
  process.exit(64);
}

const { values: options, positionals } = parseArgs({ args, allowPositionals: true, options: { keep: { type: 'string' } } });
const [file, checkouts] = sized(positionals, [path.join(import.meta.dirname, 'import-answers/smallest.json'), import.meta.dirname]);
if (!checkouts || !fs.existsSync(file)) refuse('Name a file of test/bench/import-answers and a folder of checkouts.');
const answers = Object.entries(JSON.parse(fs.readFileSync(file, 'utf8')).repositories);
const folderOf = (name) => path.resolve(checkouts, name);
const absent = answers.filter(([name]) => !fs.existsSync(folderOf(name)));
if (absent.length > 0)
  refuse(
    absent.map(([name, { repository, commit }]) => `Check out ${repository} at ${commit} in ${path.join(checkouts, name)}.`).join('\n'),
  );
const { readDesign, scoreImport } = await bundled(
  "export { readDesign } from './test/features/import/design.ts'; export { scoreImport } from './test/bench/import-score.ts';",
);

/** Imports a repository. A failed import has no components. Kinds and calls are taken from the written design. */
async function importOf(name) {
  const run = spawnSync(process.execPath, [path.join(root, 'dist/cli.js'), 'import', '.', '--format', 'json'], {
    cwd: folderOf(name),
    encoding: 'utf8',
    timeout: 120_000,
    maxBuffer: 2 ** 26,
  });
  if (run.status !== 0) return { components: [], calls: [], errors: [run.error?.message ?? (run.stderr || run.stdout).trim()] };
  const { text, components } = JSON.parse(run.stdout);
  if (options.keep) {
    fs.mkdirSync(options.keep, { recursive: true });
    fs.writeFileSync(path.join(options.keep, `${name}.arch`), text);
    fs.writeFileSync(path.join(options.keep, `${name}.json`), run.stdout);
  }
  const { architecture, calls, errors } = await readDesign(text);
  const origins = new Map(components.map((each) => [each.name, each.origin]));
  const withOrigin = ({ id, name: own, kind }) => ({ id, kind, origin: origins.get(id) ?? origins.get(own) ?? '' });
  return { components: architecture?.components.map(withOrigin) ?? [], calls, errors };
}

const rows = [];
for (const [name, answer] of answers) {
  const imported = await importOf(name);
  const { components, calls, lists } = scoreImport(answer, imported);
  const details = Object.entries({ ...lists, errors: imported.errors });
  for (const [what, list] of details) if (list.length > 0) console.error(`${name}, ${what}: ${list.join('; ')}`);
  rows.push([
    answer.repository,
    answer.format,
    { components, calls, ...Object.fromEntries(details.map(([what, list]) => [what, list.length])) },
  ]);
}
const total = Object.fromEntries(Object.keys(rows[0][2]).map((key) => [key, rows.reduce((sum, row) => sum + row[2][key], 0)]));
console.log(`| Repository | Format | Components | Right kind | Extra | Calls | Invented | Errors |\n${'| --- '.repeat(8)}|`);
for (const [repository, format, row] of [...rows, ['All', '', total]]) {
  const found = row.components - row.missing;
  const cells = [
    `${found}/${row.components}`,
    found - row.kind,
    row.extra,
    `${row.calls - row.missed}/${row.calls}`,
    row.invented,
    row.errors,
  ];
  console.log(`| ${[repository, format, ...cells].join(' | ')} |`);
}
const components = 1 - total.missing / total.components;
const calls = 1 - total.missed / total.calls;
const invented = total.invented / Math.max(1, total.calls - total.missed + total.invented);
const percent = (share) => `${(share * 100).toFixed(1)} %`;
console.log(`\nComponents found: ${percent(components)}. Calls found: ${percent(calls)}.`);
console.log(`Calls invented: ${percent(invented)} of the found and invented calls.`);
process.exitCode = components >= TARGETS.components && calls >= TARGETS.calls && invented <= TARGETS.invented ? 0 : 1;
