import { execFile } from 'node:child_process';
import { copyFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { CACHE } from '../harness/install.js';
import type { System } from './system.js';

const fromRoot = (file: string): string => fileURLToPath(new URL(`../../../../${file}`, import.meta.url));

const node = async (cwd: string, ...args: string[]): Promise<string> =>
  (await promisify(execFile)(process.execPath, args, { cwd, maxBuffer: 2 ** 26 })).stdout;

export const designFile = (name: string): string => fromRoot(`test/accuracy/reality/designs/${name}.arch`);

export const fittedFile = (name: string): string => fromRoot(`test/accuracy/reality/calibration/fitted/${name}.arch`);

export const build = (): Promise<string> => node(fromRoot(''), '.config/scripts/build/build.mjs');

/** Runs the built command line in a folder, and returns its output. Rejects unless it ends with 0. */
export const spandrel = (folder: string, ...args: string[]): Promise<string> => node(folder, fromRoot('dist/cli.js'), ...args);

/** Fits the design of a system to the files of its last run. The report stays in the folder of the run. */
export async function calibrate({ name, sources }: System): Promise<void> {
  const folder = path.join(CACHE, 'runs', name);
  const design = path.join(folder, 'design.arch');
  copyFileSync(designFile(name), design);
  writeFileSync(path.join(folder, 'calibrate.txt'), await spandrel(folder, 'calibrate', design, ...sources, '--write'));
  copyFileSync(design, fittedFile(name));
  console.log(`Fitted ${name}`);
}
