import type { ExportedStore } from '../../../../catalogue/plan-parts/exported-stores.js';
import type { DataLoss } from '../../edits/data-loss.js';
import type { Decisions } from '../../edits/decisions.js';
import { hash } from '../../../../catalogue/plan-parts/names.js';
import type { Call } from './call.js';
import type { ModularFolder } from './folder.js';

/**
 * The stores that another module can destroy, and the entries for the next manifest. An entry has a digest of the user's modules with which a store
 * counts as deployed, so a loss stays until it is accepted or undone.
 */
export function replacedStores(
  calls: readonly Call[],
  folder: ModularFolder,
  before: readonly ExportedStore[],
  after: readonly ExportedStore[],
  { acceptLoss = [], notDeployed = [] }: Decisions,
): { losses: DataLoss[]; kept: string[] } {
  const deployed = new Map(folder.entries('store').map(([key, digest]) => [key, digest]));
  const existing = new Set(before.filter(({ removed }) => !removed).map(({ key }) => key));
  const { modules = {} } = folder.settings;
  const replaced = calls.filter(({ role }) => modules[role]);
  const losses: DataLoss[] = [];
  const kept: string[] = [];
  for (const [key, component] of new Map(after.filter(({ removed }) => !removed).map((each) => [each.key, each.component]))) {
    // Another version or Git tag is the same module.
    const sources = new Set(replaced.filter((each) => carries(each, key)).map(({ role }) => modules[role]?.source.replace(/\?.*/, '')));
    const now = sources.size === 0 ? undefined : hash([...sources].join());
    const digest = existing.has(key) && ![...acceptLoss, ...notDeployed].includes(component) ? deployed.get(key) : now;
    if (digest !== undefined) kept.push(`store ${key} ${digest}`);
    if (digest !== now) losses.push({ component, ...LOSS });
  }
  return { losses, kept };
}

const LOSS = {
  message:
    'Its data can be lost: it, its key or its network comes from another module now. Terraform destroys the resources that have another address there.',
  protection: 'Only the deletion protection of AWS applies, where the store has one.',
  migration: 'Add `moved` blocks to the new module, and check that the plan replaces no store.',
};

/** Other keys, subnets or subnet groups replace the stores that use them. */
function carries({ role, id, region, calls }: Call, key: string): boolean {
  if (role === 'network') return calls.blocks.has(`aws_security_group.${key}`);
  if (role === 'database_group') return region.databases.some(({ origin }) => origin.key === key);
  return role === 'shared' || id === key;
}
