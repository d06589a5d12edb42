import type { ExportFile } from '../../output/files.js';
import { block, comment, nested, ref, type Body, type Item } from './syntax/hcl.js';
import type { Moves } from './moves.js';
import { printFile } from './syntax/print.js';
import type { Declared } from './scope.js';

/** The lists in the manifest of the last export, and the paths of its files. */
export interface PreviousModule {
  readonly retained: readonly string[];
  readonly places: readonly string[];
  readonly providers: readonly string[];
  readonly paths: readonly string[];
}

/** The override file that switches `prevent_destroy` off. Terraform accepts no variable there. */
export const ALLOW_DESTROY = 'allow_destroy_override.tf';
const REMOVED = 'removed.tf';

/**
 * The files for stores without deletion protection on AWS, and the addresses to retain in later exports. `prevent_destroy` disappears with its
 * resource block, so a `removed` block takes its place.
 */
export function protectionOf(
  declared: readonly Declared[],
  moves: Moves,
  previous: PreviousModule,
): { readonly files: ExportFile[]; readonly retained: string[] } {
  const addressOf = ({ type, label }: Declared): string => moves.present.get(`${type}.${label}`) ?? `${type}.${label}`;
  const resources = declared.filter(({ blockType }) => blockType === 'resource');
  const inUse = new Set([...resources.map(addressOf), ...moves.sources]);
  const removed = [...new Set(previous.retained)].filter((address) => !inUse.has(address));
  const guarded = resources.filter(({ isProtected }) => isProtected).map(addressOf);
  // ACM uses one validation record for all certificates of a domain, so another certificate can still need it.
  const shared = resources.filter(({ type, label }) => type === 'aws_route53_record' && label.endsWith('_certificate')).map(addressOf);
  // Retained stores and final snapshots cannot be read without their keys.
  const keys = resources.filter(({ type }) => type === 'aws_kms_key').map(addressOf);
  // An export deletes no files, so a file of the last one is emptied.
  const file = (path: string, heading: string, items: readonly Item[]): ExportFile[] =>
    items.length > 0 || previous.paths.includes(path) ? [{ path, text: printFile([comment(heading), ...items]) }] : [];
  return {
    files: [
      ...file(
        REMOVED,
        'Resources that have left the design. They stay in the account until you delete them there.',
        removed.flatMap((address) => top('removed', [], [['from', ref(address)], nested('lifecycle', [['destroy', false]])])),
      ),
      ...file(
        `${ALLOW_DESTROY}.example`,
        `To destroy or replace stores with their data, copy their blocks to ${ALLOW_DESTROY}. Delete that file afterwards.`,
        // A module has its own example.
        guarded
          .filter((address) => !address.startsWith('module.'))
          .flatMap((address) => top('resource', address.split('.'), [nested('lifecycle', [['prevent_destroy', false]])])),
      ),
    ],
    retained: [...guarded, ...shared, ...keys, ...removed],
  };
}

function top(type: string, labels: readonly string[], body: Body): Item[] {
  return [{ is: 'gap' }, { is: 'block', block: block(type, labels, body) }];
}
