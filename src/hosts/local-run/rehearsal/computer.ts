import { accessSync, constants, realpathSync, statSync } from 'node:fs';
import { freemem, totalmem } from 'node:os';
import path from 'node:path';
import type { LocalProgram } from '../../../features/export/targets/compose/local/processes.js';
import type { Computer } from '../../../features/rehearsal/plan.js';
import { processLimits } from '../../../platform/workers/node-limits.js';
import { locate, PROGRAMS } from '../programs.js';

export const IS_WINDOWS = process.platform === 'win32';

/** A relative or empty entry would find a program in the workspace, and so would an empty list. */
export function withoutRelativeEntries(list = ''): string {
  return (
    list
      .split(path.delimiter)
      .filter((entry) => path.isAbsolute(entry))
      .join(path.delimiter) || '/usr/bin'
  );
}

function isInstalled(name: LocalProgram): boolean {
  const file = locate(PROGRAMS[name]);
  if (file === undefined) return false;
  try {
    accessSync(file, constants.X_OK);
    if (name === 'postgres') accessSync(path.join(path.dirname(realpathSync(file)), 'initdb'), constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

export function thisComputer(): Computer {
  const names = Object.keys(PROGRAMS) as LocalProgram[];
  const { processors, memory } = processLimits();
  // macOS counts its file cache as used.
  const free = process.platform === 'darwin' ? Math.max(freemem(), totalmem() / 4) : freemem();
  return {
    cores: Math.ceil(processors),
    freeBytes: Math.min(free, memory),
    installed: IS_WINDOWS ? ['stand-in'] : names.filter(isInstalled),
    canPause: !IS_WINDOWS,
  };
}
