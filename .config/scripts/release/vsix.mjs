// Creates the packaged extension out/spandrel.vsix from a temporary folder with only its files. vsce and npm both read `files` of
// package.json, but their packages have different contents.
import fs from 'node:fs';
import path from 'node:path';
import { filesBelow, fingerprint } from '../fresh.mjs';
import { root, run, say, seconds, Stop } from '../say.mjs';

export const vsix = path.join(root, 'out', 'spandrel.vsix');
const stampFile = `${vsix}.made-from`;

const MAX_SIZE = 10 * 1024 * 1024;
/** The extension's page in VS Code. */
const PAGE = 'docs/start/vscode.md';
const SOURCES = ['dist', 'docs', 'media', 'syntaxes', 'LICENSE', 'CHANGELOG.md'];
/** The files of the package. */
const PACKED = [
  /^dist\/[\w-]+\.(?:cjs|txt)$/,
  /^dist\/webview\/[\w-]+\.(?:js|css|ttf)$/,
  /^docs\/rules\/(?:[a-z]+\/)?[\w-]+\.md$/,
  /^docs\/(?:reference\/(?:language|outages)|skills\/spandrel\/(?:SKILL|import|review|suspicion))\.md$/,
  /^media\/(?:icon\.png|markdown\.css|arch-\w+\.svg)$/,
  /^media\/walkthrough\/[\w-]+\.svg$/,
  /^syntaxes\/[\w.-]+\.json$/,
  /^syntaxes\/generated\/arch\.code-snippets$/,
  /^LICENSE$/,
];
/** Files that the package must always contain. */
const REQUIRED = [
  'package.json',
  'readme.md',
  'changelog.md',
  'LICENSE.txt',
  'dist/THIRD_PARTY_NOTICES.txt',
  'dist/extension.cjs',
  'dist/browser.cjs',
  'dist/browser-extension.cjs',
  'dist/import-thread.cjs',
  'dist/calibrate-thread.cjs',
  'dist/rehearsal-thread.cjs',
  'dist/server.cjs',
  'dist/browser-server.cjs',
  'dist/simulation-thread.cjs',
  'dist/confirmation-thread.cjs',
  'dist/design-thread.cjs',
  'dist/optimize-thread.cjs',
  'dist/markdown-thread.cjs',
  'dist/browser-markdown.cjs',
  'dist/rehearsal-runner.cjs',
  'dist/rehearsal-stand-in.cjs',
  'dist/mcp.cjs',
  'dist/mcp-thread.cjs',
  'dist/webview/page.js',
  'dist/webview/page.css',
  'dist/webview/workbench.js',
  'dist/webview/workbench.css',
  'dist/webview/panel.js',
  'dist/webview/panel.css',
  'dist/webview/results.js',
  'dist/webview/results.css',
  'dist/webview/cheapest.js',
  'dist/webview/cheapest.css',
  'dist/webview/options.js',
  'dist/webview/options.css',
  'dist/webview/elk-worker.js',
  'syntaxes/archrc.schema.json',
  'syntaxes/arch.tmLanguage.json',
  'syntaxes/arch.markdown.tmLanguage.json',
  'syntaxes/generated/arch.code-snippets',
  'syntaxes/language-configuration.json',
  'docs/rules/README.md',
  'docs/reference/language.md',
  'docs/reference/outages.md',
  'docs/skills/spandrel/SKILL.md',
  'docs/skills/spandrel/review.md',
  'docs/skills/spandrel/suspicion.md',
  'docs/skills/spandrel/import.md',
  'media/icon.png',
  'media/markdown.css',
  'media/arch-light.svg',
  'media/arch-dark.svg',
];
/** Fields of package.json that only npm uses. */
const NPM_FIELDS = [
  'private',
  'config',
  'bin',
  'exports',
  'files',
  'publishConfig',
  'scripts',
  'dependencies',
  'devDependencies',
  'optionalDependencies',
  'pinReasons',
  'overrides',
  'prettier',
];

/** Names of the extension's files in a package. */
async function contents(archive) {
  // In a new clone, this module is loaded before the packages are installed.
  const { unzipSync } = await import('fflate');
  const names = Object.keys(unzipSync(fs.readFileSync(archive)));
  // The remaining files are metadata of vsce.
  return names.filter((each) => each.startsWith('extension/')).map((each) => each.slice('extension/'.length));
}

/** The files of the package, with the modules that its programs load. The other modules belong to the command line. */
function sources() {
  const all = filesBelow(SOURCES, { skip: [] }).map((file) => path.relative(root, file).split(path.sep).join('/'));
  const files = new Set(all.filter((file) => PACKED.some((packed) => packed.test(file))));
  // The loop also visits the files that it adds.
  for (const file of files) {
    if (!file.endsWith('.cjs')) continue;
    for (const [, id] of fs.readFileSync(path.join(root, file), 'latin1').matchAll(/require\("(\.[\w./-]+\.cjs)"\)/g))
      files.add(path.posix.join(path.posix.dirname(file), id));
  }
  return [...files];
}

/**
 * Reads a page that VS Code shows for an installed extension. Links there must be absolute https addresses; links to packaged files and
 * inline pictures do not work.
 */
function shownPage(file) {
  const text = fs.readFileSync(path.join(root, file), 'utf8');
  const [broken] = [...text.matchAll(/\]\((?!https:|mailto:|#)([^)]*)\)/g)];
  if (broken) throw new Stop(`${file} links to ${broken[1]}. VS Code cannot open that in the page of an installed extension.`);
  return text;
}

/** The Marketplace loads pictures only over https. vsce turns this path into an address in the `repository` of package.json. */
const withPicture = (page) => page.replace(/^## /m, '![A design with its metrics and its diagram](media/screenshot.png)\n\n## ');

/** Copies the files of the package into a folder. */
function copyFiles(stage, files) {
  for (const file of files) {
    fs.mkdirSync(path.dirname(path.join(stage, file)), { recursive: true });
    fs.copyFileSync(path.join(root, file), path.join(stage, file));
  }
  const manifest = JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8'));
  for (const field of NPM_FIELDS) delete manifest[field];
  fs.writeFileSync(path.join(stage, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
  fs.writeFileSync(path.join(stage, 'README.md'), manifest.repository ? withPicture(shownPage(PAGE)) : shownPage(PAGE));
  fs.writeFileSync(path.join(stage, 'CHANGELOG.md'), shownPage('CHANGELOG.md'));
}

function check(names, files) {
  const missing = [...REQUIRED, ...files.filter((file) => file !== 'LICENSE')].filter((file) => !names.includes(file));
  if (missing.length > 0) throw new Stop(`out/spandrel.vsix lacks ${[...new Set(missing)].join(', ')}.`);
  const { size } = fs.statSync(vsix);
  if (size > MAX_SIZE) throw new Stop(`out/spandrel.vsix has ${String(size)} bytes; the limit is ${String(MAX_SIZE)}.`);
}

/** Creates the package unless it exists and its files are unchanged. Returns the names of the packed files. */
export async function ensureVsix() {
  const files = sources();
  const now = fingerprint([
    ...files.map((file) => path.join(root, file)),
    ...filesBelow(['package.json', 'CHANGELOG.md', PAGE, '.config/scripts/release/vsix.mjs'], { skip: [] }),
  ]);
  if (!fs.existsSync(vsix) || !fs.existsSync(stampFile) || fs.readFileSync(stampFile, 'utf8') !== now) {
    const since = Date.now();
    fs.mkdirSync(path.dirname(vsix), { recursive: true });
    const folder = fs.mkdtempSync(path.join(path.dirname(vsix), 'vsix-'));
    const stage = path.join(folder, 'extension');
    const made = path.join(folder, 'made.vsix');
    copyFiles(stage, files);
    // Only a release needs a repository. All dependencies are bundled.
    const vsce = path.join(root, 'node_modules', '@vscode', 'vsce', 'vsce');
    const preload = new URL('without-profiler.mjs', import.meta.url).href;
    const args = ['--import', preload, vsce, 'package', '--no-dependencies', '--allow-missing-repository', '-o', made];
    const { code, output } = await run(process.execPath, args, { cwd: stage, timeout: 3 * 60_000 });
    if (code === 0) {
      fs.renameSync(made, vsix);
      fs.writeFileSync(stampFile, now);
    }
    fs.rmSync(folder, { recursive: true });
    if (code !== 0) throw new Stop(`vsce could not make the package:\n${output}`);
    say(`Made out/spandrel.vsix in ${seconds(since)}.`);
  }
  const names = await contents(vsix);
  check(names, files);
  return names;
}
