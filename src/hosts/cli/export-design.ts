import { realpath } from 'node:fs/promises';
import path from 'node:path';
import type { DesignFile } from '../../features/export/index.js';

/** The file of a design, as seen from its export folder. Both paths are absolute. */
export function designFile(file: string, folder: string): DesignFile {
  const real = (name: string): Promise<string | null> => realpath(name).catch(() => null);
  return {
    path: path.relative(folder, file).split(path.sep).join('/'),
    identify: async (relative) => {
      const found = await real(path.join(folder, relative));
      if (found === null) return 'missing';
      return found === (await real(file)) ? 'same' : 'other';
    },
  };
}
