// The profile of a run: the seconds of each test file, by the clock.
import fs from 'node:fs';
import { pathFromRoot } from './test-files.mjs';

const NAMED = 10;

/** A reporter of Vitest. Its JSON report leaves out imports and `beforeAll`, in which many files do most of their work. */
export default class FileTimes {
  onTestRunEnd(modules) {
    const times = modules.map((module) => {
      const { collectDuration, duration } = module.diagnostic();
      return [pathFromRoot(module.moduleId), (collectDuration + duration) / 1000];
    });
    if (process.env.SPANDREL_TIMES) fs.writeFileSync(process.env.SPANDREL_TIMES, JSON.stringify(Object.fromEntries(times)));
  }
}

/** Writes a line for each test file of the steps, the slowest first. Returns the lines for the summary. */
export function writeProfile(steps, profile) {
  const lines = steps
    .flatMap(({ name, times }) => Object.entries(times ?? {}).map(([file, seconds]) => ({ name, file, seconds })))
    .sort((a, b) => b.seconds - a.seconds)
    .map(({ name, file, seconds }) => `${seconds.toFixed(1).padStart(7)} s  ${name.padEnd(8)} ${file}`);
  if (lines.length === 0) return [];
  fs.writeFileSync(profile, `${lines.join('\n')}\n`);
  return [`Slowest test files (${pathFromRoot(profile)} has all):`, ...lines.slice(0, NAMED)];
}
