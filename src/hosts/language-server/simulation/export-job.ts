import { startExport } from '../../../api/export.js';
import { refused } from '../../../api/refusal.js';
import { ExportRefused } from '../../../features/export/folder/export-lock.js';
import { EXPORT_TARGETS, isExportTarget } from '../../../features/export/output/target-names.js';
import { removePrototypes, type Architecture } from '../../../model/index.js';
import type { WorkerPool } from '../../../platform/workers/worker-pool.js';
import type { ExportParams, ExportResult, ProgressParams } from '../../../protocol/designs.js';

export interface ExportJob extends ExportParams {
  readonly architecture: Architecture;
}

type Progress = Pick<ProgressParams, 'step' | 'ratio'>;

/** An export simulates the deployed design, so it runs in a thread. */
export type ExportPool = WorkerPool<ExportJob, Progress, ExportResult>;

export async function runExport(
  { architecture, target, isDraft, ...options }: ExportJob,
  onProgress: (progress: Progress) => void,
): Promise<ExportResult> {
  if (!isExportTarget(target))
    return { ok: false, error: `The export target ${target} is unknown; there are ${EXPORT_TARGETS.join(', ')}.` };
  try {
    const { draft, finish } = await startExport({ architecture: removePrototypes(architecture) }, { ...options, target });
    const report = (step: string, ratio: number): void => {
      onProgress({ step, ratio });
    };
    const exported = isDraft ? draft : await finish({ onProgress: report });
    return exported.files.length > 0
      ? { ok: true, ...exported, ...(architecture.systems && { systems: architecture.systems.map(({ id }) => id) }) }
      : { ok: false, error: exported.notes.at(-1) ?? 'The export has no files.' };
  } catch (error) {
    if (error instanceof ExportRefused) return { ok: false, error: `Nothing was exported: ${error.message}.` };
    return refused(error);
  }
}
