import type { ExportedStore } from '../../../../../catalogue/plan-parts/exported-stores.js';
import type { DataLoss } from '../../../edits/data-loss.js';
import type { Decisions } from '../../../edits/decisions.js';
import { findReplacedCode, markCode, wordsOf, type CodeMark } from '../../../edits/replaced-code.js';
import { sortCalls } from '../root/files.js';
import type { ModuleCall, Root } from '../root/root.js';

/** The stores that another module can destroy, and the entries for the next manifest. */
export function replacedStores(
  root: Root,
  before: readonly ExportedStore[],
  after: readonly ExportedStore[],
  decisions: Decisions,
): { losses: DataLoss[]; kept: string[] } {
  const { folder } = root;
  const calls = sortCalls(root);
  const deployed = new Map(folder.entries('store').map(([key, sources = '', majors]) => [key, { sources, majors }]));
  const { modules } = folder;
  const markOf = (key: string): CodeMark | undefined =>
    markCode(calls.filter((each) => modules[each.role] && carries(root, each, key)).flatMap(({ role }) => modules[role] ?? []));
  const { components, marks } = findReplacedCode({ before, after, deployedMarkOf: (key) => deployed.get(key), markOf }, decisions);
  return {
    losses: components.map((component) => ({ component, ...LOSS })),
    kept: [...marks].map(([key, mark]) => ['store', key, ...wordsOf(mark)].join(' ')),
  };
}

const LOSS = {
  message:
    'Its data can be lost: it, its key or its network comes from another module or major version now. Terraform destroys the resources that have another address there.',
  protection: 'Only the deletion protection of AWS applies, where the store has one.',
  migration: 'Add `moved` blocks to the new module, and check that the plan replaces no store.',
};

/** Other keys, subnets or subnet groups replace the stores that use them. */
function carries(root: Root, { role, id, region }: ModuleCall, key: string): boolean {
  if (role === 'network') return root.groups.has(key);
  if (role === 'database_group') return region.databases.some(({ origin }) => origin.key === key);
  return role === 'shared' || id === key;
}
