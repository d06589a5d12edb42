// `node --import` this file to record the files of the working directory that a script reads, lists or writes with the synchronous functions
// of `fs`. Their states go to the file that SPANDREL_RECORD names.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';
import { stateOf } from './file-states.mjs';

const states = {};
for (const name of ['existsSync', 'readdirSync', 'readFileSync', 'writeFileSync']) {
  const original = fs[name];
  fs[name] = (file, ...rest) => {
    const result = original(file, ...rest);
    const relative = path.relative('.', file instanceof URL ? fileURLToPath(file) : String(file));
    if (relative !== '' && !path.isAbsolute(relative) && !/^\.\.|node_modules/.test(relative)) states[relative] = stateOf(relative);
    return result;
  };
}
syncBuiltinESMExports();
if (isMainThread) process.once('exit', () => fs.writeFileSync(process.env.SPANDREL_RECORD, JSON.stringify(states)));
