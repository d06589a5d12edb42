// Runs a generator when a file has changed that it imported, read or wrote in its last run.
import fs from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { stateOf } from './file-states.mjs';
import { root, run, say, Stop } from '../say.mjs';

const RECORDER = new URL('record-files.mjs', import.meta.url).href;
const readJson = (file) => JSON.parse(fs.readFileSync(file, 'utf8'));

/** The script and the modules of the project that it imports, at any depth. */
async function importsOf(script, cwd) {
  const options = { bundle: true, packages: 'external', platform: 'node', format: 'esm', metafile: true, write: false, logLevel: 'silent' };
  const { metafile } = await build({ ...options, entryPoints: [script], absWorkingDir: cwd }).catch((error) => {
    throw new Stop(error.message);
  });
  return Object.keys(metafile.inputs);
}

/** Returns true when the script had to run. */
export async function runIfOutdated(script, cwd = root) {
  const stamp = path.join(cwd, 'node_modules/.cache/spandrel', `${path.basename(script)}.json`);
  const now = (file) => stateOf(path.join(cwd, file));
  if (fs.existsSync(stamp) && Object.entries(readJson(stamp)).every(([file, state]) => now(file) === state)) return false;
  fs.rmSync(stamp, { force: true });
  fs.mkdirSync(path.dirname(stamp), { recursive: true });
  // These states are taken before the run, so that the next one notices an edit during it.
  const imported = Object.fromEntries(['package-lock.json', ...(await importsOf(script, cwd))].map((file) => [file, now(file)]));
  const record = `${stamp}.${String(process.pid)}`;
  const args = ['--import', import.meta.resolve('tsx'), '--import', RECORDER, script];
  const { code, output } = await run(process.execPath, args, {
    cwd,
    env: { ...process.env, SPANDREL_RECORD: record },
    timeout: 30 * 60_000,
  });
  if (code !== 0) throw new Stop(output.trimEnd());
  if (output.trim() !== '') say(output.trimEnd());
  fs.writeFileSync(record, JSON.stringify({ ...readJson(record), ...imported }));
  fs.renameSync(record, stamp);
  return true;
}
