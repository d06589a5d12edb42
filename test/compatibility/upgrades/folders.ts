import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { startExport } from '../../../src/api/export.js';
import { writeExport, type WriteOptions } from '../../../src/api/write-export.js';
import type { ExportFolder } from '../../../src/features/export/index.js';
import type { Architecture } from '../../../src/model/index.js';

/** `modules` is Terraform with `"layout": "modules"`. */
export type FolderName = 'terraform' | 'modules' | 'cdk' | 'compose' | 'kubernetes';

/** A design, and the texts of the folders that a release has exported for it. */
export function recordOf(name: string): { design: string } & Partial<Record<FolderName, Record<string, string>>> {
  return JSON.parse(brotliDecompressSync(readFileSync(new URL(`${name}.json.br`, import.meta.url))).toString());
}

/** Exports into texts as the hosts do into a folder, without the judgement. */
export function exportOver(files: Map<string, string>, architecture: Architecture, name: FolderName, options: WriteOptions = {}) {
  const folder: ExportFolder = {
    read: async (path) => files.get(path) ?? null,
    write: async (path, text) => void files.set(path, text),
    create: async (path, text) => !files.has(path) && files.set(path, text).has(path),
    remove: async (path) => void files.delete(path),
  };
  const request =
    name === 'modules' ? ({ target: 'terraform', decisions: { terraform: { layout: 'modules' } } } as const) : { target: name };
  const make = async (previous: string | null) => (await startExport({ architecture }, { ...request, previous })).draft;
  return writeExport(folder, { machine: 'test', process: 1, isRunning: () => true }, make, options);
}
