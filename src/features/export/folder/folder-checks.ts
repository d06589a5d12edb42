// The states of a folder in which an export could not notice a loss of data. No option overrides these refusals.
import { ExportRefused, ManifestRefused } from './export-lock.js';
import { README, type ExportFile } from '../output/files.js';
import { MANIFEST, UNKNOWN_STORES } from './manifest.js';
import { reconcile } from './reconcile.js';

/** The targets that deploy stores, each with a file that all its exports have. */
const DEPLOYING_TARGETS: readonly (readonly [target: string, file: RegExp])[] = [
  ['terraform', /^terraform\.tf$/],
  ['cdk', /^cdk\.json$/],
  ['compose', /^docker-compose\.yml$/],
  ['kubernetes', /^(?:[\w-]+\/)?kustomization\.yaml$/],
];

function findDeployingTargets(paths: readonly string[]): string[] {
  return DEPLOYING_TARGETS.flatMap(([target, file]) => (paths.some((path) => file.test(path)) ? target : []));
}

/** The export to another target would replace the list of stores in the manifest. `present` has the exported files that the folder has. */
export function requireSameTarget(files: readonly ExportFile[], present: readonly string[]): void {
  const earlier = findDeployingTargets(present);
  const [target] = findDeployingTargets(files.map(({ path }) => path));
  if (files.length === 0 || earlier.length === 0 || (target !== undefined && earlier.includes(target))) return;
  throw new ExportRefused(`the folder has the export to ${earlier.join(' and ')}; choose another folder for this target`);
}

/** The second paragraph of the README of every release. */
const SIGNATURE = /^(?:Generated|Written) by Spandrel\b/m;

/** Refuses to change the files of an export that has lost its manifest. `current` has the texts in the folder. */
export function requireNoEarlierExport(files: readonly ExportFile[], current: ReadonlyMap<string, string>): void {
  if (findDeployingTargets(files.map(({ path }) => path)).length === 0) return;
  const { conflicts, unchanged } = reconcile(files, null, current);
  // Only a file like `.gitignore` can equal an exported one by chance.
  const isExport = SIGNATURE.test(current.get(README) ?? '') || unchanged.some((path) => !path.startsWith('.'));
  if (!isExport || conflicts.every(({ path }) => path === README)) return;
  throw new ManifestRefused(
    `the folder has the files of an export without their ${MANIFEST}, ${UNKNOWN_STORES}. If nothing is deployed, empty the folder`,
  );
}
