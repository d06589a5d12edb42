import { isSameStore, type ExportedStore, type StoreSettings, type StoreType } from '../../../catalogue/plan-parts/exported-stores.js';
import type { ManagedPlan, TablePlan } from '../../../catalogue/aws-resources/managed-services.js';
import type { CachePlan, DatabasePlan, Origin, Plan } from '../../../catalogue/aws-resources/plan.js';
import { TWO_DIGITS } from '../../../catalogue/plan-parts/shard-order.js';
import { hash } from '../../../catalogue/plan-parts/names.js';
import { DEFAULT_KEY } from '../../../catalogue/plan-parts/table-keys.js';
import type { Paired } from '../../../catalogue/aws-resources/plan-parts.js';
import { RDS_PRODUCTS } from '../../../catalogue/providers/aws/rds-engines.js';
import type { Tool } from '../../../catalogue/aws-plan/tool.js';

/** The resources with data in a plan, with the settings that limit their later changes. */
export function storesIn({ regions }: Plan, tool: Tool): ExportedStore[] {
  return regions.flatMap(({ code, databases, caches, managed }) => [
    ...databases.map((each) => databaseStore(each, code, tool)),
    ...caches.filter(({ engine }) => engine === 'valkey').map((each) => cacheStore(each, code, tool)),
    ...managed.flatMap((each) => managedStores(each, code)),
  ]);
}

/** The stores for the next manifest: the current ones, then those that have left the design. */
export function withRemoved(current: readonly ExportedStore[], previous: readonly ExportedStore[]): ExportedStore[] {
  const removed = previous.filter((store) => !current.some((each) => isSameStore(each, store)));
  return [...current, ...removed.map((each) => ({ ...each, removed: true }))];
}

function store({ key, component }: Origin, type: StoreType, region: string, settings: StoreSettings = {}): ExportedStore {
  return { key, component, type, region, settings };
}

const DATABASE_TYPES: Readonly<Record<DatabasePlan['engine'], StoreType>> = {
  postgres: 'postgres',
  mysql: 'mysql',
  mariadb: 'mariadb',
  'sqlserver-se': 'sqlserver',
  'sqlserver-ee': 'sqlserver',
  'aurora-postgresql': 'aurora_postgres',
  'aurora-mysql': 'aurora_mysql',
};

function databaseStore(plan: DatabasePlan, region: string, tool: Tool): ExportedStore {
  const { origin, engine, version, storage, layout, resharded, databaseName, follows, sortedAsText } = plan;
  const type = DATABASE_TYPES[engine];
  // With generated users, no URL has the master password.
  const plainPassword = plan.users && !plan.plainPassword ? undefined : plan.plainPassword;
  return store(origin, type, region, {
    version,
    ...(storage > 0 && { storage }),
    shards: plan.shards.length,
    layout,
    resharded,
    ...(databaseName !== null && { databaseName }),
    ...(tool === 'cdk' && !follows && plainPassword !== undefined && { plainPassword }),
    ...(type === 'sqlserver' && { enterprise: RDS_PRODUCTS[engine].isEnterprise }),
    ...(follows && { source: follows.key }),
    ...(Math.max(plan.shards.length, sortedAsText) >= TWO_DIGITS && { sortedAsText }),
  });
}

function cacheStore(plan: CachePlan, region: string, tool: Tool): ExportedStore {
  const { origin, clustered, migratedFrom, nodeType, holdsData, replicas } = plan;
  // CloudFormation replaces a group whose `ReplicasPerNodeGroup` changes. Terraform changes it in place.
  const fixed = clustered && tool === 'cdk' ? { replicas } : {};
  // A migration needs a replica. CloudFormation would replace the group for the `ReplicasPerNodeGroup` that cluster mode needs.
  const migration =
    migratedFrom === undefined ? { ...(!clustered && replicas > 0 && tool === 'terraform' && { migratable: true }) } : { migratedFrom };
  return store(origin, 'valkey', region, {
    clustered,
    instance: nodeType,
    persistent: holdsData,
    ...hosting(plan),
    ...fixed,
    ...migration,
    ...(plan.joinedAs !== undefined && tool === 'cdk' && { joinedAs: plan.joinedAs }),
    ...pairing(plan),
  });
}

function hosting({ queues }: Pick<CachePlan, 'queues'>): StoreSettings {
  return queues.length > 0 ? { queues } : {};
}

function pairing({ follows, copy }: Paired): StoreSettings {
  return { ...(follows && { source: follows.key }), ...(copy && { replicated: true }) };
}

function keysOf({ partitionKey: { name, type }, sortKey }: TablePlan): StoreSettings {
  const isDefault = name === DEFAULT_KEY.name && type === DEFAULT_KEY.type && !sortKey;
  return isDefault ? {} : { keys: hash(JSON.stringify([name, type, sortKey?.name, sortKey?.type])) };
}

function managedStores(plan: ManagedPlan, region: string): ExportedStore[] {
  const { origin } = plan;
  // A derived copy cannot change its source.
  const source = 'follows' in plan && plan.follows && !origin.component.includes('@') ? { source: plan.follows.key } : {};
  switch (plan.is) {
    case 'table':
      return [
        store(origin, plan.is, region, {
          replicated: plan.replicatesTo.length > 0,
          ...keysOf(plan),
          ...(plan.ttl && { hadTtl: true }),
          ...source,
        }),
      ];
    case 'bucket':
      return [store(origin, plan.is, region, { objectLock: plan.objectLock, replicated: plan.replicatesTo.length > 0, ...source })];
    case 'files': {
      const { zones, fileOwner } = plan;
      return [store(origin, plan.is, region, { zones, ...(fileOwner !== undefined && { fileOwner }), ...pairing(plan) })];
    }
    case 'volume':
      return [store(origin, plan.is, region, { storage: plan.size, zones: [plan.zone] })];
    case 'queue': {
      const { deadLetters, consumer, fanOut } = plan;
      const settings = { deadLetters, ...(consumer !== undefined && { consumer }), ...(fanOut && { fanOut }) };
      return [store(origin, plan.fifo ? 'fifo_queue' : 'queue', region, settings)];
    }
    case 'stream':
      return [store(origin, plan.is, region, { shards: plan.shards, deadLetters: plan.deadLetters })];
    case 'kafka':
      return [
        store(origin, plan.is, region, { zones: plan.zones, brokers: plan.brokers, storage: plan.storage, deadLetters: plan.deadLetters }),
        ...plan.topics.map((topic) =>
          store(topic.origin, 'topic', region, { source: origin.key, partitions: topic.partitions, replicas: topic.replication }),
        ),
      ];
    case 'broker':
      return [store(origin, plan.is, region, { zones: plan.zones, brokers: plan.nodes, ...hosting(plan) })];
    case 'backup':
      return [
        store(origin, plan.is, region, plan.lock ? { lockDays: plan.lockDays } : {}),
        ...(plan.copyTo === null ? [] : [store(origin, 'copies', plan.copyTo)]),
      ];
    case 'keyspace':
      return [store(origin, plan.is, region, { endpoint: plan.endpoint, ...pairing(plan) })];
    case 'search':
      return [store(origin, plan.is, region, plan.mapsRoles ? {} : { iamOnly: true })];
    case 'users':
      return [store(origin, plan.is, region, plan.ignoresCase ? { ignoresCase: true } : {})];
    case 'documents':
    case 'graph':
    case 'metrics':
    case 'boards':
      return [store(origin, plan.is, region, source)];
    case 'spark':
    case 'function':
    case 'schedule':
    case 'topic':
    case 'gateway':
    case 'cdn':
      return [];
  }
}
