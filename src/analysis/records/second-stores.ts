// The stores that get a record after another store has it, such as a search index or a read model.
import { selector } from '../../catalogue/contracts/selector.js';
import { property, type Architecture } from '../../model/index.js';
import { groupsOf, precedes, sitesOf, type Site } from '../sites/sites.js';
import { isStore } from './same-records.js';

function keyOf({ store, call, callee }: Site): string {
  return JSON.stringify([store, call.options.record ?? property(callee, 'holds')]);
}

const firstStores = selector((architecture): ReadonlyMap<string, string> => {
  const writes = sitesOf(architecture).filter((site) => site.isWrite && site.call.options.record !== undefined && isStore(site));
  return new Map(
    groupsOf(writes, ({ call }) => call.options.record).flatMap(([first, ...others]) =>
      others.flatMap((each) => (first && first.store !== each.store && precedes(first, each) ? [[keyOf(each), first.store] as const] : [])),
    ),
  );
});

/** The store that gets the records of a call before its callee. */
export function firstStoreOf(site: Site, architecture: Architecture): string | undefined {
  const stores = firstStores(architecture);
  return stores.size > 0 ? stores.get(keyOf(site)) : undefined;
}
