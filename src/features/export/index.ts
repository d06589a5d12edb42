/** Exports of a design to other tools. This file loads all targets, so hosts import only its types. */
import type { Architecture } from '../../model/index.js';
import { awsExporter } from './aws.js';
import { composeExporter } from './compose/index.js';
import { draftWith, type Draft, type Exported } from './draft.js';
import type { Exporter } from './exporter.js';
import type { Decisions } from './edits/decisions.js';
import { k6Exporter } from './k6/index.js';
import { kubernetesExporter } from './kubernetes/index.js';
import { monitoringExporter } from './monitoring/index.js';
import { standInFiles } from './stand-in/index.js';
import type { ExportTarget } from './targets.js';

export type { Draft, Exported } from './draft.js';
export { EXPORT_TARGETS, isExportTarget, type ExportTarget } from './targets.js';
export type { ExportFile, ExportFolder } from './files.js';
export { isSafePath } from './paths.js';
export { exportInto, type Comparison } from './folder.js';
export type { DesignFile } from './folder-owner.js';
export { MANIFEST } from './manifest.js';
export { pathsToRead, reconcile, type Conflict } from './reconcile.js';
export type { Decisions } from './edits/decisions.js';
export { ExportRefused, type Holder } from './export-lock.js';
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
  return draftWith(EXPORTERS[target], architecture, { target, previous, decisions, system, standInFiles });
}
