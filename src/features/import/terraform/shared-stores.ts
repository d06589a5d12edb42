// Stores that one root module creates, and another one finds by a data source or in its remote state.
import { isUnknown, marksIn, nameReference, reference } from '../aws/references.js';
import type { Resource } from '../aws/resources.js';
import { isFields, mapFields, only, text } from '../data.js';

const STORE =
  /^(?:db_instance|rds_cluster|dynamodb_table|elasticache_(?:cluster|replication_group)|(?:open|elastic)search_domain|sqs_queue|s3_bucket)$|_(?:flexible_server|redis_cache|redis_instance|sql_database_instance|storage_bucket)$/;
const NAME_KEYS = [
  'identifier',
  'dbinstanceidentifier',
  'clusteridentifier',
  'replicationgroupid',
  'clusterid',
  'domainname',
  'bucket',
  'name',
];

/** An output of the root module with this index, as other root modules see it. */
export function exported(value: unknown, root: number): unknown {
  if (typeof value === 'string') return value.replace(/⟦(?=[a-z])/g, `⟦${root}:`);
  if (Array.isArray(value)) return value.map((each) => exported(each, root));
  return isFields(value) ? mapFields(value, (each) => exported(each, root)) : value;
}

/** Gives each root module a copy of the foreign stores that it uses. The copies come last, so that the merge by name keeps the originals. */
export function withSharedStores(roots: Resource[][]): Resource[][] {
  if (roots.length < 2) return roots;
  const keyOf = ({ type, values, region }: Resource): string =>
    `${type.replace(/^data\.(?:aws_)?/, '')} ${region ?? ''} ${NAME_KEYS.map((key) => text(values, key)).find(Boolean) ?? reference('')}`;
  const stores = roots.flatMap((all, root) =>
    all.filter(({ type }) => STORE.test(type) && !type.startsWith('data.')).map((store) => ({ store, root, id: `${root}:${store.id}` })),
  );
  const byKey = Map.groupBy(stores, ({ store }) => keyOf(store));
  const byMark = new Map(stores.flatMap((each) => [reference(each.id), nameReference(each.id)].map((mark) => [mark, each] as const)));
  const linked = roots.map((all, index) => {
    const copies = new Map<string, Resource>();
    const add = (found: (typeof stores)[number] | undefined, id = found?.id ?? ''): void => {
      if (found && found.root !== index) copies.set(id, { ...found.store, id, values: exported(found.store.values, found.root) });
    };
    for (const each of all) {
      if (each.type.startsWith('data.') && !isUnknown(keyOf(each))) add(only(byKey.get(keyOf(each))), each.id);
      for (const mark of marksIn(each.values)) add(byMark.get(mark));
    }
    // A second copy of a store would be a second component.
    const single = [...new Map([...copies.values()].map((each) => [each.address, each])).values()];
    return { copies: single.length, resources: [...all.filter(({ id }) => !copies.has(id)), ...single] };
  });
  return linked.sort((a, b) => a.copies - b.copies).map(({ resources }) => resources);
}
