import { exportArchitecture, reconcile, type Decisions, type Exported } from '../../../../src/features/export/index.js';
import { design } from '../design.js';

const IN_0_6 = { written: '0.6.0 0', behaviour: [], contract: [], extras: [], sizes: [], sensitive: undefined };
const IN_0_5 = { ...IN_0_6, written: '0.5.0 0', variables: undefined };
const BEFORE_0_3 = { ...IN_0_5, written: undefined, behaviour: undefined, contract: undefined, types: undefined };
const IN_0_2 = { ...BEFORE_0_3, sizes: undefined, networks: undefined };

/** The fields in which the manifest of each release differs from a current one. */
export const FIELDS = {
  '0.6': IN_0_6,
  '0.5': IN_0_5,
  '0.4': { ...IN_0_5, written: '0.4.0 0' },
  '0.3': { ...IN_0_5, written: '0.3.0 0' },
  'before 0.3': BEFORE_0_3,
  '0.2': IN_0_2,
  '0.1': { ...IN_0_2, extras: undefined, stores: undefined },
};

/** The manifest of version 1 for a current export. */
export function writeOldManifest({ files, kept }: Pick<Exported, 'files' | 'kept'>, fields: object = IN_0_6): string {
  const manifest = JSON.parse(reconcile(files, null, new Map(), { kept }).manifest.text);
  return JSON.stringify({ ...manifest, version: 1, kept: { ...manifest.kept, ...fields } });
}

export interface Old {
  readonly release?: keyof typeof FIELDS;
  /** Further fields of the manifest, such as the entries that a later release has copied. */
  readonly lists?: object;
  /** A replacement in the texts of the old files. */
  readonly built?: readonly [RegExp | string, string];
  readonly target?: 'cdk' | 'terraform';
}

/** Returns a function that exports a design into an old folder of `text`. */
export async function openOldFolder(text: string, { release = '0.6', lists, built = ['', ''], target = 'cdk' }: Old) {
  const { files, kept } = exportArchitecture(await design(text), target);
  const texts = files.map((file) => ({ ...file, text: file.text.replace(...built) }));
  const manifest = writeOldManifest({ files: texts, kept }, { ...FIELDS[release], ...lists });
  return async (edited = text, decisions: Decisions = {}) => exportArchitecture(await design(edited), target, manifest, decisions);
}

/** The messages of the dropped settings that need no consent, or have it. */
export function listDropped({ warnings }: Exported): string {
  return warnings.flatMap(({ isMigration, component, message }) => (isMigration ? `${component}: ${message}` : [])).join('\n');
}

export function listRefused({ refusals }: Exported): string {
  return refusals.map(({ component, message }) => `${component}: ${message}`).join('\n');
}
