// The states of a folder in which an export could not notice a loss of data. No option overrides these refusals.
import { shortList } from '../../../base/index.js';
import { ExportRefused, ManifestRefused } from './export-lock.js';
import { README, type ExportFile, type ExportFolder } from '../output/files.js';
import { digest, MANIFEST, readManifest, UNKNOWN_STORES } from './manifest.js';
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

/** The files that an owner can well delete or rename. */
const DISPENSABLE = /(?:^|\/)\.|\.example$|^tests?\//;

/**
 * Refuses a manifest from another export than the folder's: it has another README, and lists code that the folder lacks. The files of the folder would
 * count as edits of its owner. `current` has the texts of the listed files.
 */
export function requireOwnManifest(manifest: string | null, files: readonly ExportFile[], current: ReadonlyMap<string, string>): void {
  const { files: listed, next } = readManifest(manifest);
  const readme = current.get(README) ?? '';
  if (next !== null || !SIGNATURE.test(readme) || digest(readme) === listed.get(README)?.sha256) return;
  const missing = files.map(({ path }) => path).filter((path) => listed.has(path) && !current.has(path) && !DISPENSABLE.test(path));
  if (missing.length === 0 || findDeployingTargets([...listed.keys()]).length === 0) return;
  throw new ManifestRefused(
    `${MANIFEST} does not fit the folder, which has another ${README} and lacks ${shortList(missing)}, ${UNKNOWN_STORES}. If you deleted those files, restore them`,
  );
}

/** Refuses values of the owner for Terraform variables that an export is about to declare. */
export async function requireUnset(folder: ExportFolder, variables: readonly string[]): Promise<void> {
  if (variables.length === 0) return;
  for (const path of ['terraform.tfvars', 'terraform.tfvars.json']) {
    const set = listAssigned((await folder.read(path)) ?? '', path.endsWith('.json') ? 1 : 0).filter((name) => variables.includes(name));
    if (set.length > 0)
      throw new ExportRefused(
        `${path} sets ${set.join(' and ')}, which Terraform has ignored, and would now apply. Another key, VPC, prefix or account replaces the stores; delete these values, and export again`,
      );
  }
}

/** The names that get a value other than null inside `depth` brackets. Comments and other strings are skipped. */
function listAssigned(text: string, depth: number): string[] {
  const names: string[] = [];
  let level = 0;
  for (const [token, name] of text.matchAll(
    /"?([\w-]+)"?\s*[=:](?!\s*null\b)|"(?:\\.|[^"\\])*"|(?:#|\/\/).*|\/\*[\s\S]*?\*\/|[\w-]+|[[\]{}]/g,
  )) {
    if (name !== undefined && level === depth) names.push(name);
    level += Number(token === '{' || token === '[') - Number(token === '}' || token === ']');
  }
  return names;
}
