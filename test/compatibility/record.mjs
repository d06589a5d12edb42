#!/usr/bin/env node
// Records a release: stores its files that have a new form and its exported folders, and replaces `surface.json`.
//   node test/compatibility/record.mjs [CHECKOUT]
// CHECKOUT is a built checkout of the release; this one when left out.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { parse } from 'yaml';
import { main, root, run, say, Stop } from '../../.config/scripts/say.mjs';
import { storeNewDesigns, storeNewForms } from './forms.mjs';
import { OUTPUTS, PREPARATION, PROJECT } from './project.mjs';
import { exportWithRelease, runRelease } from './released-program.mjs';
import { filesIn, writeFiles } from './stored.ts';
import {
  actionInputs,
  exitCodesOf,
  EXPORT_TARGETS,
  fieldsOfAll,
  librarySurface,
  mcpSurface,
  optionsOf,
  releasedSurface,
  SURFACE_FILE,
  verbsOf,
} from './surface.mjs';
import { recordFolders } from './upgrades/record.mjs';

const checkout = path.resolve(process.argv[2] ?? root);
const read = (file) => fs.readFileSync(path.join(checkout, file), 'utf8');
const { version, contributes } = JSON.parse(read('package.json'));
const release = version.split('.').slice(0, 2).join('.');
const cli = path.join(checkout, 'dist/cli.js');
const cwd = fs.mkdtempSync(path.join(os.tmpdir(), 'spandrel-record-'));
const spandrel = (command) => runRelease(cli, cwd, command);
const json = (command) => JSON.parse(spandrel(`${command} --format json`));

/** The project, with every file that the release stores beside a design. */
function writeProject() {
  writeFiles(cwd, PROJECT);
  for (const command of PREPARATION) spandrel(command);
  writeFiles(cwd, {
    'run.json': spandrel('simulate site.arch --scenario store_lost --duration 90s --replications 2 --format json'),
  });
  // Releases up to 0.6 embed the text by default, and have no option for it.
  spandrel(`diagram site.arch -o site.svg${/--source\b/.test(spandrel('diagram --help')) ? ' --source' : ''}`);
  for (const target of EXPORT_TARGETS) exportWithRelease(cli, cwd, target, 'site.arch', target);
  return filesIn(cwd);
}

/** The examples, the designs of the language page, and one that `calibrate` wrote. */
function designsOf(project) {
  const examples = Object.entries(filesIn(path.join(checkout, 'examples'))).filter(([file]) => file.endsWith('.arch'));
  const blocks = [...read('docs/reference/language.md').matchAll(/^```arch\n([\s\S]*?)^```/gm)];
  const manual = blocks.map(([, text], index) => [`manual_${index + 1}.arch`, text]);
  return { ...Object.fromEntries([...examples, ...manual]), 'calibrated.arch': project['calibrated.arch'] };
}

async function readSurface() {
  const helps = verbsOf(spandrel('--help')).map((verb) => [verb, spandrel(`${verb} --help`)]);
  return {
    release,
    verbs: Object.fromEntries(helps.map(([verb, help]) => [verb, optionsOf(help)])),
    exitCodes: Object.fromEntries(helps.map(([verb, help]) => [verb, exitCodesOf(help)])),
    fields: Object.fromEntries(Object.entries(OUTPUTS).map(([name, commands]) => [name, fieldsOfAll(commands.map(json))])),
    rules: json('rules')
      .rules.map(({ code }) => code)
      .sort(),
    kinds: json('kinds').kinds.map(({ name, properties, metrics }) => ({
      name,
      properties: Object.fromEntries(properties.map((each) => [each.name, each.type])),
      metrics: metrics.map((each) => each.name),
    })),
    commands: contributes.commands.map(({ command }) => command).sort(),
    settings: contributes.configuration.properties,
    mcp: await mcpSurface([cli], cwd),
    library: await librarySurface(await import(pathToFileURL(path.join(checkout, 'dist/library/index.mjs')).href)),
    action: actionInputs(parse(read('action.yml'))),
  };
}

/** The new surface may replace the last one only if it contains it. */
async function requireCompatible() {
  const last = releasedSurface().release;
  if (last === release) throw new Stop(`${release} is recorded. Set the version of the new release first.`);
  const { code } = await run('npm', ['run', 'unit', '--', 'test/compatibility'], { show: true });
  if (code !== 0) throw new Stop(`This version is not compatible with ${last}.`);
}

await main(async () => {
  try {
    await requireCompatible();
    const project = writeProject();
    const surface = await readSurface();
    say(`New forms: ${storeNewForms(release, project).join(', ') || 'none'}`);
    say(`Designs with new spellings: ${storeNewDesigns(release, designsOf(project)).join(', ') || 'none'}`);
    recordFolders(cli, release);
    fs.writeFileSync(SURFACE_FILE, `${JSON.stringify(surface, null, 1)}\n`);
  } finally {
    fs.rmSync(cwd, { recursive: true });
  }
});
