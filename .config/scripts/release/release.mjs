#!/usr/bin/env node
// `npm run release`: checks the publisher's right to the name on npm, runs all tests, makes the packages, and prints the commands that publish.
//   --quick   leaves out the installation from git, which takes minutes
import fs from 'node:fs';
import path from 'node:path';
import { checkNode, ensureBuilt, ensurePackages } from '../fresh.mjs';
import { chosenLogos } from '../generate/logos.mjs';
import { packForRegistry } from './npm-package.mjs';
import { checkPublisher } from './publisher.mjs';
import { ensureNpmPackage, ensureVsix, tgz, vsix } from './package.mjs';
import { main, root, run, say, step, Stop } from '../say.mjs';

const read = (file) => fs.readFileSync(path.join(root, file), 'utf8');
const size = (file) => `${(fs.statSync(file).size / 1024).toFixed(0)} KB`;

/** Changelog entry of a version, without its heading. */
function changesOf(version) {
  const [, text = ''] = read('CHANGELOG.md').split(new RegExp(`^## ${version.replaceAll('.', '\\.')}(?: .*)?$`, 'm'));
  return text.split(/^## /m)[0].trim();
}

/** Problems that prevent a release of this checkout. */
async function problems({ version, repository }) {
  const found = [];
  if (!/^\d+\.\d+\.\d+$/.test(version)) found.push(`package.json has the version ${version}; VS Code takes three numbers alone.`);
  if (!repository) found.push('package.json has no `repository`. Add the public one: the Marketplace loads the picture from there.');
  const lock = JSON.parse(read('package-lock.json')).version;
  if (lock !== version) found.push(`package-lock.json has the version ${lock}, and package.json ${version}. Run \`npm install\`.`);
  if (changesOf(version) === '') found.push(`CHANGELOG.md has no entry for ${version}.`);
  const recorded = JSON.parse(read('test/compatibility/surface.json')).release;
  if (!version.startsWith(`${recorded}.`))
    found.push(`The last recorded release is ${recorded}. Run \`node test/compatibility/record.mjs\`.`);
  const { code, output } = await run('git', ['status', '--porcelain']);
  if (code !== 0 || output.trim() !== '') found.push(`The checkout has changes that are not committed:\n${output.trimEnd()}`);
  return found;
}

await main(async () => {
  checkNode();
  const manifest = JSON.parse(read('package.json'));
  const found = await problems(manifest);
  if (found.length > 0) throw new Stop(found.join('\n'));
  const name = manifest.config?.publishedName;
  const user = await checkPublisher(name, manifest.version);
  const tests = await run('npm', ['run', 'test:release', '--', '--strict'], { show: true });
  if (tests.code !== 0) throw new Stop('`npm run test:release -- --strict` has failed.');
  await ensurePackages();
  await ensureBuilt();
  const extension = await ensureVsix();
  const command = await ensureNpmPackage();
  const published = `./out/${path.basename(await packForRegistry(name))}`;
  await step('Asking npm whether it would publish the package (npm publish --dry-run)', 'npm', ['publish', '--dry-run', published]);
  if (!process.argv.includes('--quick')) await step('Installing from git (npm run test:git-install)', 'npm', ['run', 'test:git-install']);

  say(`\nSpandrel ${manifest.version} is ready:`);
  say(`  out/spandrel.vsix  ${String(extension.length)} files, ${size(vsix)}`);
  say(`  out/spandrel.tgz   ${String(command.length)} files, ${size(tgz)}`);
  const logos = chosenLogos().filter(({ licence }) => licence === null);
  if (logos.length > 0) say(`\n${String(logos.length)} logos have no stated licence. See "Logos" in docs/internals/releasing.md.`);
  say(`\nPublish as ${manifest.publisher} on the Marketplace, and as ${user} on npm:`);
  say('  npx --no-install vsce publish --packagePath out/spandrel.vsix');
  say(`  npm publish --access public ${published}`);
  say(`  git tag v${manifest.version}`);
});
