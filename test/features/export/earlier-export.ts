import { exportArchitecture, type Decisions, type Exported } from '../../../src/features/export/index.js';
import { design } from './design.js';
import { manifestOf } from './manifest.js';
import { writeOldManifest } from './migration/old-folder.js';

type Target = Parameters<typeof exportArchitecture>[1];

/** Exports a design, into the folder of an earlier export if there is one. */
export async function exportOver(
  earlier: (Exported & { isOld?: true }) | null,
  text: string,
  target: Target,
  decisions: Decisions = {},
): Promise<Exported> {
  const manifest = earlier && (earlier.isOld ? writeOldManifest(earlier) : manifestOf(earlier));
  return exportArchitecture(await design(text), target, manifest, decisions);
}

/** The folder as 0.6.0 wrote it, without records of sensitive settings. */
export function withoutRecords(folder: Exported): Exported & { isOld: true } {
  return { ...folder, isOld: true };
}

/** The reasons why an export is not written, as `TYPE COMPONENT`. */
export function listRefusals({ refusals, losses }: Exported): string[] {
  return [...new Set([...losses.map(({ component }) => `loss ${component}`), ...refusals.map((each) => `${each.type} ${each.component}`)])];
}
