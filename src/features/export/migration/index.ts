// The one migration of an export folder from a manifest of version 1. No code outside this folder knows an earlier version.
import { ExportRefused } from '../folder/export-lock.js';
import type { MigratedFolder } from '../folder/folder.js';
import { manifestText, readManifest, type Written } from '../folder/manifest.js';
import type { ExportTarget } from '../output/target-names.js';
import type { TargetExport } from '../targets/exporter.js';
import { migrateCdkProject } from './cdk.js';
import { migrateCompose } from './containers/compose.js';
import { migrateKubernetes } from './containers/kubernetes.js';
import type { MigratedPart, MigratePart, MigrationRequest, MigrationStep } from './contract.js';
import { dropSettings } from './dropped-settings.js';
import { readOldFolder, withoutOldLists } from './old-folder.js';
import { migrateRecords } from './records.js';
import { migrateStores } from './stores.js';
import { migrateLayout } from './terraform/index.js';

const ON_AWS = [migrateRecords, migrateStores, dropSettings];

/** The parts for each target, in the order in which they run. */
const PARTS: Readonly<Record<ExportTarget, readonly MigratePart[]>> = {
  terraform: [...ON_AWS, migrateLayout],
  cdk: [...ON_AWS, migrateCdkProject],
  compose: [migrateCompose],
  kubernetes: [migrateKubernetes],
  monitoring: [],
  k6: [],
};

/** Releases from 0.3.0 to 0.6.0 started the name of a file or folder with it, if the owner had taken the usual name. */
const PREFIX = /(?<=^|\/)spandrel_/;

interface Migration {
  /** The manifest from which the export is made. */
  readonly manifest: string;
  /** The folder with the notes of that export, which then outlast an interruption. */
  readonly finish: (steps: readonly string[], built: TargetExport) => MigratedFolder;
  /** Lists the settings that the export from the migrated manifest drops. */
  readonly review: (built: TargetExport) => MigrationStep[];
}

/** Migrates a manifest in memory. Only a written export stores the result, so a refused one leaves the folder as it was. */
export function migrateFolder(text: string | null, request: MigrationRequest): Migration {
  const stored = readManifest(text);
  const renames = [...stored.files.keys()].filter((path) => PREFIX.test(path)).map((from) => ({ from, to: from.replace(PREFIX, '') }));
  const last = withUsualPaths(stored);
  const next = stored.next && withUsualPaths(stored.next);
  const old = readOldFolder(manifestText(last, next, stored.version));
  const parts: MigratedPart[] = [];
  let kept = withoutOldLists(old.kept);
  for (const migratePart of PARTS[request.target]) {
    const part = migratePart(old, kept, request);
    parts.push(part);
    ({ kept } = part);
  }
  return {
    manifest: manifestText({ ...last, kept }, next),
    finish: (steps, built) => ({
      manifest: manifestText({ ...last, kept: { ...kept, steps } }, next),
      renames,
      unset: parts.flatMap(({ listUnset }) => listUnset?.(built) ?? []),
    }),
    review: (built) => {
      // Without files, nothing shows which settings the folder would drop.
      if (built.files.length === 0)
        throw new ExportRefused('the design has nothing to export to this target, so the folder stays as it is');
      return [
        ...parts.flatMap(({ review }) => review?.(built) ?? []),
        ...(renames.length > 0 ? [{ component: request.design.name, message: RENAMED }] : []),
      ];
    },
  };
}

const RENAMED =
  'The exported files and folders lose the prefix `spandrel_`, and keep your edits. Update the paths in your own files and scripts.';

function withUsualPaths(written: Written): Written {
  return { ...written, files: new Map([...written.files].map(([path, file]) => [path.replace(PREFIX, ''), file])) };
}
