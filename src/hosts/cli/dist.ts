import { readFile } from 'node:fs/promises';
import { CommandError } from './host.js';

/** Reads a file of dist/. This module is in dist/modules, or in src/hosts/cli. */
export async function readDist(name: string): Promise<string> {
  const folder = import.meta.url.endsWith('.ts') ? '../../../dist/' : '../';
  return readFile(new URL(folder + name, import.meta.url), 'utf8').catch(() => {
    throw new CommandError(`dist/${name} does not exist; \`npm run build\` writes it`);
  });
}
