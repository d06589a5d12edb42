// Creates the npm package out/spandrel.tgz. `files` in package.json lists its contents.
import fs from 'node:fs';
import path from 'node:path';
import { filesBelow, fingerprint } from '../fresh.mjs';
import { root, run, say, seconds, Stop } from '../say.mjs';

export const tgz = path.join(root, 'out', 'spandrel.tgz');
const recordFile = `${tgz}.made-from`;

const MAX_SIZE = 10 * 1024 * 1024;
/** Files that the package must contain. */
const REQUIRED = [
  'package.json',
  'README.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'SECURITY.md',
  'LICENSE',
  'llms.txt',
  'dist/THIRD_PARTY_NOTICES.txt',
  'dist/cli.js',
  'dist/package.json',
  'dist/library/index.mjs',
  'dist/library/index.d.mts',
  'dist/markdown-it/index.cjs',
  'dist/markdown-it/index.d.cts',
  'dist/markdown-it/thread.cjs',
  'dist/server.cjs',
  'dist/browser-server.cjs',
  'dist/simulation-thread.cjs',
  'dist/confirmation-thread.cjs',
  'dist/design-thread.cjs',
  'dist/optimize-thread.cjs',
  'dist/rehearsal-runner.cjs',
  'dist/rehearsal-stand-in.cjs',
  'dist/mcp.cjs',
  'dist/mcp-thread.cjs',
  ...['page', 'panel', 'results'].flatMap((name) => [`dist/webview/${name}.js`, `dist/webview/${name}.css`]),
  'dist/modules/elk-worker.cjs',
  'docs/README.md',
  'docs/rules/README.md',
  'examples/shop.arch',
  'media/manual/what-if.png',
  'media/recording.png',
  'media/screenshot-estate.png',
  'syntaxes/archrc.schema.json',
];
/** Further files that the package may contain. npm always includes `main`, which VS Code requires in this package.json. */
const ALLOWED = [
  /^dist\/[\w.-]+\.(?:js|cjs|json|bin|txt|d\.ts)$/,
  /^dist\/modules\/[\w-]+\.cjs$/,
  /^dist\/library\/[\w-]+\.mjs$/,
  /^docs\/(?:[a-z]+\/){0,2}[\w-]+\.(?:md|csv)$/,
  /^examples\/[\w./-]+$/,
];

function check(names) {
  const missing = REQUIRED.filter((file) => !names.includes(file));
  const unexpected = names.filter((file) => !REQUIRED.includes(file) && !ALLOWED.some((allowed) => allowed.test(file)));
  if (missing.length > 0) throw new Stop(`out/spandrel.tgz lacks ${missing.join(', ')}.`);
  if (unexpected.length > 0) throw new Stop(`out/spandrel.tgz holds files that are not on the list: ${unexpected.join(', ')}.`);
  const { size } = fs.statSync(tgz);
  if (size > MAX_SIZE) throw new Stop(`out/spandrel.tgz has ${String(size)} bytes; the limit is ${String(MAX_SIZE)}.`);
}

/** Creates the package unless it exists and its files are unchanged. Returns the names of the packed files. */
export async function ensureNpmPackage() {
  const { files } = JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8'));
  const places = files.filter((file) => !file.startsWith('!')).map((file) => file.split('/')[0]);
  const now = fingerprint(filesBelow(['package.json', 'README.md', 'LICENSE', ...new Set(places)], { skip: [] }));
  let record = fs.existsSync(tgz) && fs.existsSync(recordFile) ? JSON.parse(fs.readFileSync(recordFile, 'utf8')) : null;
  if (record?.from !== now) {
    const since = Date.now();
    fs.mkdirSync(path.dirname(tgz), { recursive: true });
    const folder = fs.mkdtempSync(path.join(path.dirname(tgz), 'npm-'));
    // The scripts are skipped, because `prepare` would only build dist/, which is up to date. npm 10 runs it anyway.
    const quiet = ['--ignore-scripts', '--foreground-scripts=false'];
    const { code, output } = await run('npm', ['pack', '--json', '--loglevel=error', ...quiet, `--pack-destination=${folder}`]);
    if (code === 0) {
      const [{ filename, files: packed }] = JSON.parse(output);
      record = { from: now, names: packed.map((file) => file.path) };
      fs.writeFileSync(path.join(folder, 'record'), JSON.stringify(record));
      fs.renameSync(path.join(folder, filename), tgz);
      fs.renameSync(path.join(folder, 'record'), recordFile);
    }
    fs.rmSync(folder, { recursive: true });
    if (code !== 0) throw new Stop(`npm could not make the package:\n${output}`);
    say(`Made out/spandrel.tgz in ${seconds(since)}.`);
  }
  check(record.names);
  return record.names;
}

/** Packs the files of out/spandrel.tgz under another name, in a form that npm publishes. Returns the path of the new package. */
export async function packForRegistry(name, destination = path.dirname(tgz)) {
  const names = await ensureNpmPackage();
  const stage = fs.mkdtempSync(path.join(destination, 'registry-'));
  try {
    for (const file of names) fs.cpSync(path.join(root, file), path.join(stage, file));
    const manifest = { ...JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8')), name };
    for (const field of ['private', 'config', 'scripts', 'devDependencies', 'pinReasons', 'overrides']) delete manifest[field];
    fs.writeFileSync(path.join(stage, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
    const { code, output } = await run('npm', ['pack', stage, '--json', '--loglevel=error', `--pack-destination=${destination}`]);
    if (code !== 0) throw new Stop(`npm could not make the package ${name}:\n${output}`);
    return path.join(destination, JSON.parse(output)[0].filename);
  } finally {
    fs.rmSync(stage, { recursive: true });
  }
}
