// Checks and updates derived files: installed packages against the lock file, generated files and dist/ against their sources.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { root, say, step, Stop } from './say.mjs';

/** The least minor version of each line of Node. Lines after the last listed one are accepted. */
const NODE_FOR = {
  build: { least: { 20: 10 }, text: 'Spandrel needs Node 20.10 or later' },
  // These are the versions that Vitest, the linter and knip all support.
  tests: { least: { 20: 19, 22: 13, 24: 0 }, text: 'The tests need Node 20.19+, 22.13+, or 24 and later' },
};

/** Stops with a message when the Node version does not serve the purpose. */
export function checkNode(purpose = 'build', version = process.versions.node) {
  const { least, text } = NODE_FOR[purpose];
  const [major, minor] = version.split('.').map(Number);
  if (minor >= least[major] || major > Math.max(...Object.keys(least))) return;
  throw new Stop(`${text}; this is ${version}.`);
}

const readJson = (file) => JSON.parse(fs.readFileSync(file, 'utf8'));

/** True when node_modules matches package-lock.json (npm records installed packages in node_modules/.package-lock.json). */
export function packagesAreInstalled(folder = root) {
  const record = path.join(folder, 'node_modules', '.package-lock.json');
  if (!fs.existsSync(record)) return false;
  const installed = readJson(record).packages;
  const required = readJson(path.join(folder, 'package-lock.json')).packages;
  return Object.entries(required).every(
    ([where, { version, optional, link }]) => where === '' || link || (installed[where] ? installed[where].version === version : optional),
  );
}

export async function ensurePackages() {
  if (packagesAreInstalled()) return;
  await step('Installing the npm packages of package-lock.json (npm ci)', 'npm', ['ci', '--no-audit', '--no-fund', '--loglevel=error']);
  // npm 10 can exit with 0 when it has no network.
  if (!packagesAreInstalled()) throw new Stop('npm did not install all packages. Run `npm ci` to see why.');
}

/** Lists all files in the given files and folders, sorted. Folders named in `skip` are omitted at any depth. */
export function filesBelow(places, { skip = ['generated', 'node_modules', 'dist'] } = {}) {
  const found = [];
  const walk = (file) => {
    if (fs.statSync(file).isFile()) found.push(file);
    else for (const name of fs.readdirSync(file)) if (!skip.includes(name)) walk(path.join(file, name));
  };
  for (const place of places) {
    const file = path.join(root, place);
    if (fs.existsSync(file)) walk(file);
  }
  return found.sort();
}

/** Hash of the names and contents of files. */
export function fingerprint(files) {
  const hash = createHash('sha256');
  for (const file of files)
    hash.update(path.relative(root, file).replaceAll(path.sep, '/')).update('\0').update(fs.readFileSync(file)).update('\0');
  return hash.digest('hex');
}

const stamps = path.join(root, 'node_modules', '.cache', 'spandrel');

/**
 * Runs `make` unless its outputs exist and were made from the same inputs. `inputs` are files and folders; `outputs` must exist afterwards.
 * The inputs are hashed before `make` runs, so that a change during the run is detected the next time.
 */
export async function ensureMade(name, { inputs, outputs, skip }, make) {
  const stampFile = path.join(stamps, name);
  const now = fingerprint(filesBelow(inputs, { skip }));
  const missing = () => outputs.filter((file) => !fs.existsSync(path.join(root, file)));
  if (missing().length === 0 && fs.existsSync(stampFile) && fs.readFileSync(stampFile, 'utf8') === now) return false;
  fs.rmSync(stampFile, { force: true });
  await make();
  if (missing().length > 0) throw new Stop(`${name}: ${missing().join(', ')} was not written.`);
  fs.mkdirSync(stamps, { recursive: true });
  fs.writeFileSync(stampFile, now);
  return true;
}

/**
 * Runs `npm run generate` when the grammar, the standard library or the simulator kernel changed. It generates the parser, the types of the
 * kinds and the WebAssembly module.
 */
export async function ensureGenerated() {
  const library = filesBelow(['src/kinds'])
    .filter((file) => file.endsWith('.arch') || file.endsWith('.svg') || file.endsWith('index.ts'))
    .map((file) => path.relative(root, file));
  const made = await ensureMade(
    'generate',
    {
      inputs: [
        ...library,
        'language/grammar',
        'language/parser',
        'language/references',
        'language/services',
        'language/types',
        'language/workspace/serialized-tree.ts',
        'langium-config.json',
        '.config/generate-kinds.ts',
        '.config/generate-icons.ts',
        '.config/generate-logos.mjs',
        '.config/logos.mjs',
        '.config/generate-snippets.ts',
        'src/simulator/kernel',
        'src/network/hash32.ts',
        'src/network/replicas-wanted.ts',
        '.config/generate-kernel.ts',
        '.config/fold-addresses.ts',
        'src/export/cdk/library',
        'src/export/grafana-permissions.ts',
        'src/clouds/aws/resources/plan.ts',
        'src/clouds/aws/planner/security-defaults.ts',
        '.config/generate-constructs.ts',
        'examples',
        '.config/generate-examples.ts',
        'node_modules/assemblyscript/package.json',
        'node_modules/langium-cli/package.json',
      ],
      outputs: [
        'language/generated/ast.ts',
        'language/generated/grammar.ts',
        'src/modelling/generated/kinds.ts',
        'src/modelling/generated/library.ts',
        'src/modelling/generated/icons.ts',
        'src/modelling/generated/logos.ts',
        'src/kinds/generated/definitions.ts',
        'syntaxes/generated/arch.code-snippets',
        'src/simulator/generated/kernel.ts',
        'src/export/cdk/generated/library.ts',
        'src/files/generated/examples.ts',
      ],
    },
    () => step('Generating the parser, the kinds and the compiled kernel (npm run generate)', 'npm', ['run', '--silent', 'generate']),
  );
  if (!made) say('The generated parser, kinds and kernel are up to date.');
}

/** Builds dist/ when a source changed. */
export async function ensureBuilt() {
  const { needsBuild } = await import('./build.mjs');
  if (!needsBuild()) return say('dist/ is up to date.');
  await step('Building dist/ (npm run build)', process.execPath, ['.config/build.mjs']);
}
