#!/usr/bin/env node
// npm's `prepare` script: builds dist/ before the package is packed or installed from git. It does nothing when npm installs the packages
// of this checkout, because `npm start`, `npm test` and `npm run build` run the build themselves.
import fs from 'node:fs';
import { checkNode, ensureBuilt, ensurePackages } from '../fresh.mjs';
import { main, root, Stop } from '../say.mjs';

/** True when npm installs the development packages of this folder; false when it packs or links the package. */
function installsOwnPackages({ npm_command: command, npm_config_global: isGlobal, npm_config_local_prefix: project }) {
  if (command === 'pack' || command === 'publish' || command === 'link' || isGlobal === 'true') return false;
  return project === undefined || (fs.existsSync(project) && fs.realpathSync(project) === fs.realpathSync(root));
}

await main(async () => {
  // npm sets _PACOTE_NO_PREPARE_ in its temporary clone. With -g it installs a link to that clone, and then removes the clone.
  if (process.env.npm_config_global === 'true' && process.env._PACOTE_NO_PREPARE_)
    throw new Stop(
      'npm cannot install this package globally from git. In a clone, run `npm run package` and `npm install -g ./out/spandrel.tgz`.',
    );
  if (installsOwnPackages(process.env)) return;
  checkNode();
  await ensurePackages();
  await ensureBuilt();
});
