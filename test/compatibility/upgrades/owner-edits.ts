// An owner's edits and own files in an exported folder of portal.arch or library.arch.
import type { Architecture } from '../../../src/model/index.js';
import { design } from '../../features/export/design.js';
import { exportOver, recordOf, type FolderName } from './folders.js';

/** The text replaces the match in the first file that has one. */
type Edit = readonly [file: RegExp, at: RegExp, text: string];

const AUDIT: Edit = [/^(?:data|main)\.tf$/, /$/, '\nresource "aws_sns_topic" "audit" {\n  name = "audit"\n}\n'];

/** These edits are in resources that a module has. Their patterns also match in a call or in its module. */
const EDITS_OF_RESOURCES: readonly Edit[] = [
  [/^(?:data|main)\.tf$/, /(?<=backup_(?:retention_period|days) +)= \d+/, '= 35'],
  [/\.tf$/, /(?<=resource "aws_cognito_user_pool" .*\n)/, '  # checkov:skip=CKV_AWS_1\n'],
  [/\.tf$/, /(?<=resource "aws_cloudfront_distribution" .*\n)/, '  retain_on_delete = true\n'],
  [/\.tf$/, /(?<=resource "aws_ecs_service" .*\n)/, '  force_delete = true\n'],
];

const TERRAFORM: readonly Edit[] = [...EDITS_OF_RESOURCES, AUDIT, [/^terraform\.tf$/, /^/, '# The platform team owns this folder.\n']];

const EDITS: Readonly<Partial<Record<FolderName, readonly Edit[]>>> = {
  terraform: TERRAFORM,
  modules: TERRAFORM,
  flat: TERRAFORM,
  cdk: [
    [/data-stack\.ts$/, /backupDays: \d+/, 'backupDays: 35'],
    [/user-pool\.ts$/, /minLength: \d+/, 'minLength: 20'],
    [/^lib\/constructs/, /(?<=new cloudfront\.\w*Distribution\(.*\n)/, '      // The WAF of the company is attached later.\n'],
  ],
};

const OWN_QUEUE = { 'own.tf': 'resource "aws_sqs_queue" "own" {\n  name = "own"\n}\n' };

export const OWN_FILES: Readonly<Partial<Record<FolderName, Readonly<Record<string, string>>>>> = {
  terraform: OWN_QUEUE,
  modules: OWN_QUEUE,
  flat: OWN_QUEUE,
  cdk: { 'lib/audit.ts': 'export const AUDIT = true;\n' },
};

/** Makes the edits that have a place in a folder, and returns their files and texts. */
function makeEdits(files: Map<string, string>, edits: readonly Edit[]): (readonly [file: string, text: string])[] {
  return edits.flatMap(([pattern, at, text]) => {
    const [file, earlier] = [...files].find(([path, each]) => pattern.test(path) && at.test(each)) ?? [];
    if (file === undefined) return [];
    files.set(file, earlier!.replace(at, text));
    return [[file, text] as const];
  });
}

/** A stored folder with all edits and the own files. */
export async function openOwnedFolder(record: string, name: FolderName) {
  const stored = recordOf(record);
  const files = new Map(Object.entries(stored[name]!));
  const edits = makeEdits(files, EDITS[name]!);
  for (const [file, text] of Object.entries(OWN_FILES[name]!)) files.set(file, text);
  const architecture = await design(stored.design, record.startsWith('portal/') ? 'portal.arch' : 'library.arch');
  return { files, edits, architecture };
}

/** A call leaves out the default of its module, so the owner edits the module. */
const BACKUPS_IN_MODULE: Edit = [/^modules\/sql_database\/main/, /(?<=backup_retention_period +)= var\.backup_days/, '= 35'];

const CONFLICT = /^<{7} your edit\n[\s\S]*?^={7}\n([\s\S]*?)^>{7} new export\n/gm;

/** Exports with conflict markers. The owner takes the new export in each conflict, and makes its edits again in their new places. */
export async function upgradeAsOwner(files: Map<string, string>, architecture: Architecture, name: FolderName) {
  const hasText = (text: string): boolean => [...files].some(([file, each]) => !file.endsWith('.json') && each.includes(text));
  const made = EDITS[name]!.filter(([, , text]) => hasText(text));
  const result = await exportOver(files, architecture, name, { markers: true });
  for (const { path } of result.comparison.marked) files.set(path, files.get(path)!.replace(CONFLICT, '$1'));
  for (const edit of [...made, BACKUPS_IN_MODULE])
    if (made.some(([, , text]) => text === edit[2]) && !hasText(edit[2])) makeEdits(files, [edit]);
  return result;
}
