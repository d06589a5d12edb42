// Connects a keyspace, a file system or a Valkey store with its copy. Both are planned as stores of their own first.
import type { FileSystemPlan, KeyspacePlan, UsePlan } from '../aws-resources/managed-services.js';
import type { CachePlan, RegionPlan } from '../aws-resources/plan.js';
import type { Paired } from '../aws-resources/plan-parts.js';
import { isSameStore, type StoreSettings } from '../plan-parts/exported-stores.js';
import { hasDataTiering } from '../providers/aws/instance-classes.js';
import { nodesOf } from './default-alarms.js';
import { designedId } from './deployed/resources.js';
import type { PreviousExport } from '../plan-parts/previous-export.js';

type Pairable = FileSystemPlan | KeyspacePlan | CachePlan;

export interface PlacedStore {
  readonly region: RegionPlan;
  readonly store: Pairable;
}

/** docs.aws.amazon.com/AmazonElastiCache/latest/dg/Redis-Global-Datastores-Getting-Started.html */
export const GLOBAL_NODES = /^cache\.(?:[mr](?:5|6g|7g)|r6gd|c7gn)\./;

export function pairableStore(regions: readonly RegionPlan[], id: string): PlacedStore | undefined {
  for (const region of regions) {
    const stores = [...region.caches, ...region.managed.filter((each) => each.is === 'files' || each.is === 'keyspace')];
    const store = stores.find(({ origin }) => designedId(origin.component) === id);
    if (store) return { region, store };
  }
  return undefined;
}

export function unpaired<T extends Paired>(store: T): Omit<T, keyof Paired> {
  const { follows: _, copy: __, ...own } = store;
  return own;
}

function earlierSettings({ region, store }: PlacedStore, earlier: PreviousExport): StoreSettings | undefined {
  const type = 'is' in store ? store.is : 'valkey';
  return earlier.stores?.find((each) => isSameStore(each, { key: store.origin.key, type, region: region.code }))?.settings;
}

/** The reason why two stores stay apart. Null when they can be connected. */
export function obstacleToPair(copy: PlacedStore, source: PlacedStore, earlier: PreviousExport): string | null {
  const { store } = source;
  if (store.copy || store.follows || copy.store.copy) return 'the export builds one copy of a store';
  const [ofCopy, ofSource] = [earlierSettings(copy, earlier), earlierSettings(source, earlier)];
  if (ofCopy && ofCopy.source !== store.origin.key) return 'an earlier export gave it other data, which a replica would replace';
  if ('clustered' in store && store.clustered) return 'the export builds no global datastore in cluster mode';
  if (!('is' in store)) return GLOBAL_NODES.test(store.nodeType) ? null : `a global datastore cannot run on \`${store.nodeType}\``;
  return store.is === 'keyspace' && ofSource && !(ofCopy && ofSource.replicated)
    ? 'an earlier export built the keyspace without that region. To add one, Terraform replaces the keyspace, and CloudFormation turns on client-side timestamps for good'
    : null;
}

/** A secondary cluster inherits the node type and the failover of its primary, and a failover needs a replica. */
function asSecondary(own: CachePlan, { nodeType, replicas, multiAz }: CachePlan): CachePlan {
  return { ...own, nodeType, multiAz, replicas: replicas > 0 ? Math.max(1, own.replicas) : 0 };
}

/** A primary that has another node type than when it joined its global datastore, now or in an earlier export. */
function asPrimary(own: CachePlan, { replicated, instance, joinedAs }: StoreSettings = {}): CachePlan {
  const first = joinedAs ?? (instance === own.nodeType ? undefined : instance);
  return replicated && first !== undefined && hasDataTiering(first) === hasDataTiering(own.nodeType) ? { ...own, joinedAs: first } : own;
}

export function withPair(regions: readonly RegionPlan[], copy: PlacedStore, source: PlacedStore, earlier: PreviousExport): RegionPlan[] {
  const partner = ({ region, store }: PlacedStore): NonNullable<Paired['copy']> => ({
    region: region.key,
    code: region.code,
    key: store.origin.key,
  });
  const paired = <T extends Pairable>(own: T): T => {
    if (own === source.store) return { ...own, copy: partner(copy) };
    return own === copy.store ? { ...own, follows: partner(source) } : own;
  };
  const { store } = source;
  // Each action on a keyspace in several regions needs a second permission.
  const keyspaces = 'is' in store && store.is === 'keyspace' ? [store.origin.key, copy.store.origin.key] : [];
  const permitted = <T extends { readonly uses: readonly UsePlan[] }>(caller: T): T => ({
    ...caller,
    uses: caller.uses.map((use) =>
      keyspaces.includes(use.key) ? { ...use, actions: use.actions.flatMap((each) => [each, `${each}MultiRegionResource`]) } : use,
    ),
  });
  const secondary = 'is' in store || 'is' in copy.store ? null : asSecondary(paired(copy.store), store);
  const member = (own: CachePlan): CachePlan => {
    if (own === store) return asPrimary(paired(own), earlierSettings(source, earlier));
    return secondary && own === copy.store ? secondary : own;
  };
  return regions.map((region) => ({
    ...region,
    services: region.services.map(permitted),
    caches: region.caches.map(member),
    alarms: region.alarms.map((each) => (each.watches === secondary?.origin.key ? { ...each, parts: nodesOf(secondary) } : each)),
    managed: region.managed.map((each) => {
      if (each.is === 'files' || each.is === 'keyspace') return paired(each);
      return 'uses' in each ? permitted(each) : each;
    }),
  }));
}
