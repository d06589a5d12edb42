import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { startExport } from '../../../src/api/export.js';
import { writeExport, type WriteOptions } from '../../../src/api/write-export.js';
import type { Decisions, ExportFolder } from '../../../src/features/export/index.js';
import type { ExportTarget } from '../../../src/features/export/output/target-names.js';
import type { Architecture } from '../../../src/model/index.js';
import { releasesIn } from '../stored.js';

/** The releases that have a record, the oldest first. */
export const RELEASES = releasesIn(import.meta.dirname);

/** `modules` and `flat` are Terraform with that `layout`, which releases up to 0.6.0 had. */
export type FolderName = ExportTarget | 'modules' | 'flat';

/** A design, and the texts of the folders that a release has exported for it. */
export function recordOf(name: string): { design: string } & Partial<Record<FolderName, Record<string, string>>> {
  return JSON.parse(brotliDecompressSync(readFileSync(new URL(`${name}.json.br`, import.meta.url))).toString());
}

/** The stored folders with some names, of both designs. */
export function listFolders(...names: readonly FolderName[]): { record: string; name: FolderName }[] {
  return RELEASES.flatMap((release) => [release, `portal/${release}`]).flatMap((record) => {
    const stored = recordOf(record);
    return names.flatMap((name) => (stored[name] ? { record, name } : []));
  });
}

/** Exports into texts as the hosts do into a folder, without the judgement. It accepts each change and each missing protection, and only the given losses. */
export function exportOver(
  files: Map<string, string>,
  architecture: Architecture,
  name: FolderName,
  { decisions = {}, ...options }: WriteOptions & { decisions?: Decisions } = {},
) {
  const folder: ExportFolder = {
    read: async (path) => files.get(path) ?? null,
    write: async (path, text) => void files.set(path, text),
    create: async (path, text) => !files.has(path) && files.set(path, text).has(path),
    remove: async (path) => void files.delete(path),
  };
  const target = name === 'modules' || name === 'flat' ? 'terraform' : name;
  const make = async (previous: string | null) => {
    const { draft } = await startExport({ architecture }, { target, decisions, previous });
    if (draft.refusals.length === 0) return draft;
    const namesOf = (wanted: string): string[] => draft.refusals.flatMap(({ type, component }) => (type === wanted ? component : []));
    const accepted = { ...decisions, acceptChange: namesOf('change'), acceptMissing: namesOf('exposure') };
    return (await startExport({ architecture }, { target, decisions: accepted, previous })).draft;
  };
  return writeExport(folder, { machine: 'test', process: 1, isRunning: () => true }, make, options);
}
