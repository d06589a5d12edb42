// Tests that need something that not every machine has. `npm test` counts them as skipped, with the reason. Any other skip is a failure.
import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync, symlinkSync } from 'node:fs';
import { test, TestRunner } from 'vitest';

export interface Need {
  /** Completes "needs …". */
  readonly what: string;
  readonly isMet: boolean;
}

/** A shell, signals, named pipes, file modes, and file names with any character. */
export const POSIX: Need = { what: 'Linux or macOS', isMet: process.platform !== 'win32' };
export const FULL_DEVICE: Need = { what: '/dev/full', isMet: existsSync('/dev/full') };
export const GIT: Need = { what: 'Git', isMet: spawnSync('git', ['--version']).status === 0 };

/** Skips the running test unless the need is met. */
export function needs({ what, isMet }: Need): void {
  if (isMet) return;
  const running = TestRunner.getCurrentTest();
  if (!running) throw new Error(`This file needs ${what} outside of a test. Put its tests into \`if (has(…))\`.`);
  Object.assign(running.meta, { needs: what });
  running.context.skip(`needs ${what}`);
}

/** The condition for declaring a group of tests. When the need is not met, one skipped test stands for the group. */
export function has(need: Need): boolean {
  if (!need.isMet) test(`the tests that need ${need.what}`, () => needs(need));
  return need.isMet;
}

/** Creates a symbolic link, or skips the running test: Windows allows that only to administrators and in developer mode. */
export function symlink(...args: Parameters<typeof symlinkSync>): void {
  try {
    symlinkSync(...args);
    lstatSync(args[1]);
  } catch (error) {
    if (POSIX.isMet) throw error;
    needs({ what: 'the right to create symbolic links', isMet: false });
  }
}
