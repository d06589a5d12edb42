#!/usr/bin/env node
// `npm run release`: makes both packages and verifies everything that a release needs, short of an account. It publishes nothing.
//   --quick   leaves out the installation from git, which takes minutes
import fs from 'node:fs';
import path from 'node:path';
import { checkNode, ensureBuilt, ensurePackages } from '../fresh.mjs';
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
async function problems({ version, private: isPrivate }) {
  const found = [];
  if (!/^\d+\.\d+\.\d+$/.test(version)) found.push(`package.json has the version ${version}; VS Code takes three numbers alone.`);
  if (isPrivate) found.push('package.json has `private: true`, so npm refuses to publish it.');
  const lock = JSON.parse(read('package-lock.json')).version;
  if (lock !== version) found.push(`package-lock.json has the version ${lock}, and package.json ${version}. Run \`npm install\`.`);
  if (changesOf(version) === '') found.push(`CHANGELOG.md has no entry for ${version}.`);
  const recorded = `test/compatibility/${version.split('.').slice(0, 2).join('.')}`;
  if (!fs.existsSync(path.join(root, recorded))) found.push(`${recorded}/ is missing. Run \`node test/compatibility/record.mjs\`.`);
  const { code, output } = await run('git', ['status', '--porcelain']);
  if (code !== 0 || output.trim() !== '') found.push(`The checkout has changes that are not committed:\n${output.trimEnd()}`);
  return found;
}

await main(async () => {
  checkNode();
  const manifest = JSON.parse(read('package.json'));
  const found = await problems(manifest);
  if (found.length > 0) throw new Stop(found.join('\n'));
  await ensurePackages();
  await ensureBuilt();
  const extension = await ensureVsix();
  const command = await ensureNpmPackage();
  await step('Asking npm whether it would publish the package (npm publish --dry-run)', 'npm', ['publish', '--dry-run', tgz]);
  const test = ['vitest', 'run', '-c', '.config/vitest.config.ts', 'test/package'];
  await step('Installing the npm package in an empty folder and using it', 'npx', test);
  if (!process.argv.includes('--quick')) await step('The same from git (npm run verify:git-install)', 'npm', ['run', 'verify:git-install']);

  say(`\nSpandrel ${manifest.version} is ready:`);
  say(`  out/spandrel.vsix  ${String(extension.length)} files, ${size(vsix)}`);
  say(`  out/spandrel.tgz   ${String(command.length)} files, ${size(tgz)}`);
  say('\nWith an account on each side, publish them:');
  say('  npx vsce publish --packagePath out/spandrel.vsix');
  say('  npm publish ./out/spandrel.tgz');
});
