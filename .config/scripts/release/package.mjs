#!/usr/bin/env node
// `npm run package`: creates out/spandrel.vsix (the extension) and out/spandrel.tgz (the command line), and checks their contents.
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { checkNode, ensureBuilt, ensurePackages } from '../fresh.mjs';
import { ensureNpmPackage, tgz } from './npm-package.mjs';
import { main, say } from '../say.mjs';
import { ensureVsix, vsix } from './vsix.mjs';

export { ensureNpmPackage, ensureVsix, tgz, vsix };

const size = (file) => `${(fs.statSync(file).size / 1024).toFixed(0)} KB`;

if (process.argv[1] && fs.realpathSync(process.argv[1]) === fileURLToPath(import.meta.url)) {
  await main(async () => {
    checkNode();
    await ensurePackages();
    await ensureBuilt();
    const extension = await ensureVsix();
    const command = await ensureNpmPackage();
    if (process.argv.includes('--list')) for (const file of [...extension, '', ...command]) say(`  ${file}`);
    say(
      `out/spandrel.vsix is ready: ${String(extension.length)} files, ${size(vsix)}. Install it: code --install-extension out/spandrel.vsix`,
    );
    say(`out/spandrel.tgz is ready: ${String(command.length)} files, ${size(tgz)}. Install it: npm install -g ./out/spandrel.tgz`);
  });
}
