/**
 * A cache of passed checks, as build systems keep one. The real tools give the same answer for the same files, so an export is checked again
 * only when its files, the tests of this folder or the versions of the tools differ from those in proven.json.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, type RunnerTask as Task } from 'vitest';
import { filesBelow, fingerprint } from '../../.config/scripts/fresh.mjs';
import type { ExportFile } from '../../src/features/export/files.js';
import { isCampaign } from '../support/campaign.js';
import { ENVIRONMENT, run } from './terraform/run.js';

const RECORD = path.join(import.meta.dirname, 'proven.json');
const isRenewing = process.env.SPANDREL_RENEW === '1';
const recorded = (): Record<string, string> => JSON.parse(readFileSync(RECORD, 'utf8')) as Record<string, string>;

const terraformVersion = (await run('terraform', ['version'], os.tmpdir(), ENVIRONMENT)).stdout.split('\n')[0];
const checks = fingerprint(
  filesBelow(['test/export-tools', 'node_modules/@typescript/native/package.json']).filter((file) => file !== RECORD),
);

const hasPassed = (task: Task): boolean => ('tasks' in task ? task.tasks.every(hasPassed) : task.result?.state === 'pass');

/**
 * The names of the exports that the calling test file must check: the changed ones, and those of `always`, which show that the tools still run.
 * With SPANDREL_RENEW=1 all are checked, and recorded when every test of the file has passed.
 */
export function toProve(group: string, exports: ReadonlyMap<string, readonly ExportFile[]>, always: readonly string[]): string[] {
  const marks = [...exports].map(([name, files]) => {
    const texts = files.map((file) => [file.path, file.text]);
    const mark = createHash('sha256')
      .update(JSON.stringify([terraformVersion, checks, texts]))
      .digest('hex');
    return { name, key: `${group}/${name}`, mark: mark.slice(0, 16) };
  });
  // Vitest passes the suite after the fixtures, which are empty here.
  afterAll(({}, suite) => {
    if (!isRenewing || !suite.tasks.every(hasPassed)) return;
    const others = Object.entries(recorded()).filter(([key]) => !key.startsWith(`${group}/`));
    const entries = [...others, ...marks.map(({ key, mark }) => [key, mark] as const)].sort(([a], [b]) => (a < b ? -1 : 1));
    writeFileSync(`${RECORD}.new`, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
    renameSync(`${RECORD}.new`, RECORD);
  });
  const known = isCampaign || isRenewing ? {} : recorded();
  const reused = marks.filter(({ name, key, mark }) => !always.includes(name) && known[key] === mark).map(({ name }) => name);
  reportReused(group, reused);
  return [...exports.keys()].filter((name) => !reused.includes(name));
}

/** Adds a group to the file from which `npm test` counts the reused proofs. The test files run one after the other. */
function reportReused(group: string, names: readonly string[]): void {
  const file = process.env.SPANDREL_REUSED;
  if (file) writeFileSync(file, JSON.stringify({ ...(existsSync(file) && JSON.parse(readFileSync(file, 'utf8'))), [group]: names }));
}
