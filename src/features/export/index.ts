/** Exports of a design to other tools. This file loads all targets, so hosts import only its types. */
import type { Architecture } from '../../model/index.js';
import { awsExporter } from './targets/aws.js';
import { composeExporter } from './targets/compose/index.js';
import { draftWith, type Draft, type Exported } from './judgement/draft.js';
import type { Exporter } from './targets/exporter.js';
import type { Decisions } from './edits/decisions.js';
import { isOutdated } from './folder/manifest.js';
import { migrateFolder } from './migration/index.js';
import { k6Exporter } from './targets/k6/index.js';
import { kubernetesExporter } from './targets/kubernetes/index.js';
import { monitoringExporter } from './targets/monitoring/index.js';
import { standInFiles } from './programs/stand-in/index.js';
import type { ExportTarget } from './output/target-names.js';

export type { Draft, Exported } from './judgement/draft.js';
export { EXPORT_TARGETS, isExportTarget, type ExportTarget } from './output/target-names.js';
export type { ExportFile, ExportFolder } from './output/files.js';
export { isSafePath } from './output/paths.js';
export { exportInto, type Comparison } from './folder/folder.js';
export type { DesignFile } from './folder/folder-owner.js';
export { MANIFEST } from './folder/manifest.js';
export { pathsToRead, reconcile, type Conflict } from './folder/reconcile.js';
export type { Decisions } from './edits/decisions.js';
export { ExportRefused, type Holder } from './folder/export-lock.js';
export type { PreviousExport as Kept } from '../../catalogue/plan-parts/previous-export.js';

const EXPORTERS: Readonly<Record<ExportTarget, Exporter>> = {
  terraform: awsExporter('terraform'),
  cdk: awsExporter('cdk'),
  compose: composeExporter,
  kubernetes: kubernetesExporter,
  monitoring: monitoringExporter,
  k6: k6Exporter,
};

/**
 * Exports a design. Unsupported parts are listed in the notes; only a design without any part on AWS is refused, by the targets for AWS. The same design gives the same bytes. `previous` is the
 * manifest of an earlier export into the same folder: resources with data keep their names when components are renamed or regions are added.
 */
export function exportArchitecture(
  architecture: Architecture,
  target: ExportTarget,
  previous: string | null = null,
  decisions: Decisions = {},
  system?: string,
): Exported {
  return draftOf(architecture, target, previous, decisions, system).exported;
}

export function draftOf(
  architecture: Architecture,
  target: ExportTarget,
  previous: string | null,
  decisions: Decisions = {},
  system?: string,
): Draft {
  return draftWith(
    EXPORTERS[target],
    architecture,
    { target, previous, decisions, system, standInFiles },
    isOutdated(previous) ? migrateFolder : undefined,
  );
}
