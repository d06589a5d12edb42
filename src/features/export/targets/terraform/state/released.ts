// The module calls of released stores leave the state with `removed` blocks. The keys and the network stay in it, because their calls stay.
import type { Plan } from '../../../../../catalogue/aws-resources/plan.js';
import type { ExportedStore } from '../../../../../catalogue/plan-parts/exported-stores.js';
import type { PreviousExport } from '../../../../../catalogue/plan-parts/previous-export.js';
import type { Folder } from './folder.js';

/** The addresses of the calls of some stores in the last export, and of the calls for the logs of their buckets. `removed.tf` skips those still in use. */
export function listReleasedCalls(released: readonly ExportedStore[], plan: Plan, earlier: PreviousExport, folder: Folder): string[] {
  const logs = released.flatMap((store) => (store.type === 'bucket' ? `${regionKeyOf(store, plan)}-access_logs` : []));
  const keys = new Set(released.map(({ key }) => key));
  const isReleased = (id: string): boolean => keys.has(id) || logs.includes(id) || keys.has(ownerOf(id, earlier));
  return folder.entries('labels').flatMap(([id = '', ...addresses]) => (isReleased(id) ? addresses.map(withoutIndex) : []));
}

/** The key of the component of a call. A further call, such as the topic of a queue or the users of a database, has that key as its prefix. */
function ownerOf(id: string, { components }: PreviousExport): string {
  const owners = components.map(({ key }) => key).filter((key) => id === key || id.startsWith(`${key}_`) || id.startsWith(`${key}-`));
  return owners.toSorted((a, b) => b.length - a.length)[0] ?? '';
}

export function withoutIndex(address: string): string {
  return address.replace(/\[\d+\]$/, '');
}

/** The shared subnet groups that some stores use, as `REGION TYPE`. They stay in the state, because later stores use them too. */
export function listSubnetGroups(released: readonly ExportedStore[], plan: Plan): string[] {
  return released.flatMap((store) => {
    if (store.type === 'valkey') return `${regionKeyOf(store, plan)} cache`;
    // Only a relational database has a layout.
    return store.settings.layout === undefined ? [] : `${regionKeyOf(store, plan)} database`;
  });
}

function regionKeyOf({ region }: ExportedStore, { regions }: Plan): string {
  return regions.find(({ code }) => code === region)?.key ?? '';
}
