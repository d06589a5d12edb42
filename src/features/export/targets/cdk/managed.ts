import { SEARCH_MASTER } from '../../../../catalogue/aws-resources/offerings.js';
import { isAurora } from '../../../../catalogue/aws-resources/database-cluster.js';
import { deadLetterTopics } from '../../../../catalogue/aws-resources/dead-letter-topic.js';
import { ENVIRONMENT_LENGTH, kebab, shorten } from '../../../../catalogue/plan-parts/names.js';
import type {
  BucketEventPlan,
  BucketPlan,
  CdnPlan,
  DocumentsPlan,
  FunctionPlan,
  GatewayPlan,
  GraphPlan,
  ManagedPlan,
  QueuePlan,
  SchedulePlan,
} from '../../../../catalogue/aws-resources/managed-services.js';
import type { Origin, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { TableKey } from '../../../../catalogue/plan-parts/table-keys.js';
import { cdnReadersOf } from '../../../../catalogue/aws-plan/security-group-members.js';
import { mountPath } from '../../../../catalogue/aws-plan/file-system-mounts.js';
import { call, fields, inline, create, method, object, path, sum, type Code, type Given } from './code.js';
import type { CONSTRUCTS } from './generated/library.js';
import { EARLY, followerOf, earlyReplicas, replicaName, replicationProps, secretCopy } from './recovery.js';
import type { Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';
import { hasSignInPages } from '../../../../catalogue/aws-plan/sign-in.js';

/** Managed services in the stack `app`. They change with the application. */
type Running = FunctionPlan | SchedulePlan | GatewayPlan | CdnPlan;
type Store = Exclude<ManagedPlan, Running>;
const RUNNING: ReadonlySet<ManagedPlan['is']> = new Set(['function', 'schedule', 'gateway', 'cdn']);

/** A class of the library, and the file in `lib/constructs` that exports it. */
type Construct = readonly [className: string, file: keyof typeof CONSTRUCTS];

const CONSTRUCT_OF: Readonly<Record<ManagedPlan['is'], Construct>> = {
  table: ['Table', 'table'],
  bucket: ['Bucket', 'bucket'],
  files: ['FileSystem', 'file-system'],
  volume: ['Volume', 'volume'],
  queue: ['Queue', 'queue'],
  topic: ['Topic', 'topic'],
  stream: ['Stream', 'stream'],
  kafka: ['Kafka', 'kafka'],
  broker: ['Broker', 'broker'],
  documents: ['Documents', 'documents'],
  graph: ['Graph', 'graph'],
  keyspace: ['Keyspace', 'keyspace'],
  search: ['Search', 'search'],
  spark: ['Spark', 'spark'],
  function: ['ImageFunction', 'function'],
  backup: ['Backup', 'backup'],
  users: ['UserPool', 'user-pool'],
  gateway: ['Gateway', 'gateway'],
  cdn: ['Cdn', 'cdn'],
  metrics: ['Metrics', 'metrics'],
  boards: ['Boards', 'boards'],
  schedule: ['Schedule', 'schedule'],
};

/** The construct of a managed service. DynamoDB tables with replicas in other regions have their own. */
export function constructOf(plan: ManagedPlan): Construct {
  if (plan.is === 'table' && plan.replicatesTo.length > 0) return ['GlobalTable', 'global-table'];
  if (plan.is === 'table' && plan.follows) return ['TableReplica', 'global-table'];
  return CONSTRUCT_OF[plan.is];
}

export function isRunning(plan: ManagedPlan): plan is Running {
  return RUNNING.has(plan.is);
}

/** Managed services in the stack `data`: all except functions, gateways, distributions and schedules. */
export function storesOf(region: RegionPlan): Store[] {
  return region.managed.filter((plan) => !isRunning(plan));
}

export function functionsOf(region: RegionPlan): FunctionPlan[] {
  return region.managed.filter((plan) => plan.is === 'function');
}

export function gatewaysOf(region: RegionPlan): GatewayPlan[] {
  return region.managed.filter((plan) => plan.is === 'gateway');
}

export function cdnsOf(region: RegionPlan): CdnPlan[] {
  return region.managed.filter((plan) => plan.is === 'cdn');
}

export function schedulesOf(region: RegionPlan): SchedulePlan[] {
  return region.managed.filter((plan) => plan.is === 'schedule');
}

export function eventsOf({ managed }: RegionPlan): (BucketEventPlan & { readonly bucket: BucketPlan })[] {
  return managed.flatMap((bucket) => (bucket.is === 'bucket' ? (bucket.events ?? []).map((event) => ({ ...event, bucket })) : []));
}

/** Name of the constant of a managed service, such as `cartsTable`. */
export function managedName(plan: ManagedPlan): string {
  return `${camel(plan.origin.key)}${constructOf(plan)[0]}`;
}

/** True for services that read or copy other data. They are in the first data stack, which can refer to all others. */
export function isReader({ is }: ManagedPlan): boolean {
  return is === 'backup' || is === 'boards' || is === 'spark';
}

/** The path of a data store in a data stack: the constant `created` if this stack creates it, otherwise the field of the previous data stack. */
export function storeIn(
  scope: Scope,
  part: number,
  of: 'caches' | 'databases' | 'managed',
  { key }: Pick<Origin, 'key'>,
  created: string,
): string {
  return scope.partOf(key) === part ? created : `props.more.${of}.${camel(key)}`;
}

/** The path of a managed service in a data stack. An earlier stack creates the replicas of buckets and file systems. */
export function storePath(scope: Scope, region: RegionPlan, plan: ManagedPlan, part = 1): Code {
  return path(storeName(scope, region, plan, part));
}

function storeName(scope: Scope, region: RegionPlan, plan: ManagedPlan, part: number): string {
  const replica = earlyReplicas(region).find(({ origin }) => origin.key === plan.origin.key);
  return storeIn(
    scope,
    part,
    'managed',
    plan.origin,
    replica ? `props.replicas.${EARLY[replica.is][0]}.${camel(plan.origin.key)}` : managedName(plan),
  );
}

export function storeCode(scope: Scope, region: RegionPlan, store: Store): Code {
  const created = create(constructOf(store)[0], path('this'), pascal(store.origin.key), object(propsOf(scope, region, store)));
  return store.is === 'files' && store.fileOwner !== undefined ? call('ownedBy', store.fileOwner, created) : created;
}

const STORAGE_CLASSES = { STANDARD_IA: 'INFREQUENT_ACCESS', GLACIER_IR: 'GLACIER_INSTANT_RETRIEVAL', GLACIER: 'GLACIER' } as const;

const KEY = ['key', path('network.dataKey')] as const;
const VPC = ['vpc', path('network.vpc')] as const;
const LOGS = [
  ['logsKey', path('network.logsKey')],
  ['logRetention', path('props.config.logRetention')],
] as const;
const PROTECTION = ['deletionProtection', path('props.config.deletionProtection')] as const;
const SUBNETS = ['subnetIds', path('network.isolatedSubnetIds')] as const;

type Props = readonly (readonly [string, Given | undefined])[];

/** Resource types of AWS Backup. */
const BACKUP_TYPES: Readonly<Partial<Record<ManagedPlan['is'], string>>> = {
  table: 'DynamoDB',
  bucket: 'S3',
  files: 'EFS',
  volume: 'EBS',
  documents: 'DocumentDB',
  graph: 'Neptune',
};

/** ARNs for backups by resource type: `{ RDS: ordersDatabase.arns, DynamoDB: cartsTable.resources }`. */
function backupSources(scope: Scope, region: RegionPlan, keys: readonly string[]): Code {
  const types = new Map<string, string[]>();
  const add = (type: string | undefined, name: string): void => {
    if (type !== undefined) types.set(type, [...(types.get(type) ?? []), name]);
  };
  for (const key of keys) {
    const database = region.databases.find(({ origin }) => origin.key === key);
    if (database)
      add(isAurora(database) ? 'Aurora' : 'RDS', `${storeIn(scope, 1, 'databases', database.origin, `${camel(key)}Database`)}.arns`);
    const plan = region.managed.find(({ origin }) => origin.key === key);
    if (plan) add(BACKUP_TYPES[plan.is], `${storeName(scope, region, plan, 1)}.resources`);
  }
  return inline(
    [...types].map(([type, [first = '', ...others]]) => [
      type,
      others.length === 0 ? path(first) : method(path(first), 'concat', ...others.map(path)),
    ]),
  );
}

/** Length limit of the component in the name of a backup vault. The name has 50 characters, which it shares with the project, the environment and the suffix. */
const VAULT_COMPONENT_LENGTH = 50 - 12 - ENVIRONMENT_LENGTH - 1 - 8;

/** Name of the backup vault in the other region. */
export function copiesName(key: string, config = 'props.config'): Code {
  return sum(path(`${config}.shortPrefix`), '-', path(`${config}.environment`), `-${shorten(kebab(key), VAULT_COMPONENT_LENGTH)}-copies`);
}

function groupOf({ origin }: Store): Props[number] {
  return ['securityGroup', path(`groups.${camel(origin.key)}`)];
}

/** The dead-letter queue of the design. Undefined if it is in a later stack: a data stack refers only to earlier ones. */
function deadLetterQueueOf(scope: Scope, { origin, deadLetterQueue }: QueuePlan): Code | undefined {
  const part = scope.partOf(origin.key);
  if (deadLetterQueue === null || scope.partOf(deadLetterQueue) < part) return undefined;
  return path(storeIn(scope, part, 'managed', { key: deadLetterQueue }, `${camel(deadLetterQueue)}Queue`));
}

function attributeOf({ name, type }: TableKey): Code | undefined {
  return fields({ name, type: path(`dynamodb.AttributeType.${{ S: 'STRING', N: 'NUMBER', B: 'BINARY' }[type]}`) });
}

function clusterProps(store: DocumentsPlan | GraphPlan): Props {
  return [
    SUBNETS,
    groupOf(store),
    KEY,
    ['version', store.version],
    ['family', store.family],
    ['port', store.port ?? 0],
    ['instances', store.instances],
    ['instanceClass', store.instanceClass],
    ['backupDays', store.backupDays],
    ['source', store.follows ? path(`props.source.managed.${camel(store.follows.key)}`) : undefined],
  ];
}

function propsOf(scope: Scope, region: RegionPlan, store: Store): Props {
  const { key } = store.origin;
  const group = groupOf(store);
  const follower = followerOf(scope, region);
  switch (store.is) {
    case 'table':
      if (store.follows) return [['of', path(`props.source.managed.${camel(store.follows.key)}`)], KEY];
      return [
        KEY,
        PROTECTION,
        ['partitionKey', attributeOf(store.partitionKey)],
        ['sortKey', store.sortKey ? attributeOf(store.sortKey) : undefined],
        ['ttlAttribute', store.ttl?.isEnabled ? store.ttl.attribute : undefined],
        store.replicatesTo.length > 0
          ? ['replicas', inline([[follower?.code ?? '', path('props.recoveryKey.keyArn')]])]
          : ['capacity', fields(store.capacity)],
      ];
    case 'bucket':
      return [
        KEY,
        ['bucketName', store.follows ? replicaName(key) : undefined],
        ...replicationProps(store),
        ['readByCdn', cdnReadersOf(scope.plan, region).has(key) ? true : undefined],
        ['logs', path('accessLogs')],
        ['logPrefix', `${kebab(key)}/`],
        [
          'transitions',
          store.transitions.map(({ days, to }) =>
            inline([
              ['days', days],
              ['to', path(`s3.StorageClass.${STORAGE_CLASSES[to]}`)],
            ]),
          ),
        ],
        ['expirationDays', store.expirationDays ?? undefined],
        ['noncurrentDays', store.noncurrentDays],
        ['lockDays', store.lockDays ?? undefined],
        ['objectLock', store.objectLock || undefined],
        ['sendsEvents', store.events && true],
        ['publicRead', store.publicRead],
        ['corsMethods', store.corsMethods],
      ];
    case 'files':
      return [
        VPC,
        ['availabilityZones', store.zones],
        group,
        KEY,
        ['path', mountPath(store)],
        ['replica', store.follows && true],
        ['replicateTo', store.copy && path(`props.fileCopies.${camel(store.copy.key)}`)],
        ['throughput', store.throughput ?? undefined],
        ['cold', store.cold ? path(`efs.LifecyclePolicy.AFTER_${store.cold.days}_DAYS`) : undefined],
        ['archive', typeof store.cold?.archive === 'number' ? path(`efs.LifecyclePolicy.AFTER_${store.cold.archive}_DAYS`) : undefined],
      ];
    case 'volume':
      return [
        ['availabilityZone', call('network.realZone', store.zone)],
        KEY,
        ['type', path(`ec2.EbsDeviceVolumeType.${store.type.toUpperCase()}`)],
        ['size', store.size],
        ['iops', store.iops ?? undefined],
        ['throughput', store.throughput ?? undefined],
        ['snapshots', fields(store.snapshots)],
      ];
    case 'queue':
      return [
        KEY,
        ['fifo', store.fifo],
        ['retention', call('Duration.seconds', store.retentionSeconds)],
        ['visibility', call('Duration.seconds', store.visibilitySeconds)],
        ['maxReceives', store.maxReceives],
        ['deadLetterQueue', deadLetterQueueOf(scope, store)],
        ['keepDeadLetters', (store.deadLetters && store.deadLetterQueue !== null) || undefined],
      ];
    case 'topic':
      return [
        KEY,
        ['fifo', store.fifo],
        ['queues', store.queues.map((queue) => path(`${camel(queue)}Queue`))],
        ['enveloped', store.enveloped?.map((queue) => path(`${camel(queue)}Queue`))],
      ];
    case 'stream':
      return [
        KEY,
        ['shards', store.shards],
        ['retention', call('Duration.hours', store.retentionHours)],
        ['deadLetters', store.deadLetters || undefined],
      ];
    case 'kafka':
      return [
        ['version', store.version],
        ['brokers', store.brokers],
        ['instanceType', store.instance],
        ['storage', store.storage],
        VPC,
        ['availabilityZones', store.zones],
        group,
        ['settings', object(store.settings)],
        [
          'topics',
          object(
            [...store.topics, ...deadLetterTopics(store)].map(({ name, partitions, replication, settings }) => [
              name,
              inline([
                ['partitions', partitions],
                ['replication', replication],
                ['settings', inline(settings)],
              ]),
            ]),
          ),
        ],
        KEY,
        ...LOGS,
      ];
    case 'broker': {
      const { version, instance: instanceType, nodes, username, zones: availabilityZones } = store;
      return [...Object.entries({ version, instanceType, nodes, username, availabilityZones }), VPC, group, KEY];
    }
    case 'documents':
      return [
        ...clusterProps(store),
        ['parameters', inline(store.parameters.map(({ name, value }) => [name, value] as const))],
        PROTECTION,
        ...LOGS,
        ['secretReplicas', store.replicatesTo.length > 0 && follower ? [secretCopy(follower, 'recoveryKey')] : undefined],
      ];
    case 'graph':
      return [...clusterProps(store), PROTECTION, ...LOGS, ['hasSecondaries', store.replicatesTo.length > 0 ? true : undefined]];
    case 'keyspace':
      return [
        ['name', kebab(key)],
        VPC,
        group,
        ['port', store.port ?? 0],
        ['endpoint', store.endpoint],
        ['replicaRegion', store.copy?.code],
        ['source', store.follows && path(`props.source.managed.${camel(store.follows.key)}`)],
      ];
    case 'search':
      return [
        ['name', kebab(key)],
        ['version', store.version],
        ['instanceType', store.instance],
        ['nodes', store.nodes],
        ['masters', store.masters],
        ['iamOnly', !store.mapsRoles || undefined],
        ['masterType', store.masterType === SEARCH_MASTER ? undefined : store.masterType],
        ['storage', store.storage],
        VPC,
        ['availabilityZones', store.zones],
        group,
        KEY,
        ...LOGS,
      ];
    case 'backup':
      return [
        KEY,
        ['resources', backupSources(scope, region, store.of)],
        ['schedule', store.schedule],
        ['startMinutes', store.startMinutes],
        ['retentionDays', store.keepDays],
        ['lock', store.lock],
        ['lockDays', store.lockDays === store.keepDays ? undefined : store.lockDays],
        [
          'copyTo',
          store.copyTo === null
            ? undefined
            : inline([
                ['region', store.copyTo],
                ['vault', copiesName(store.origin.key)],
              ]),
        ],
        ['restoreTest', store.restoreTest ?? undefined],
      ];
    case 'users':
      return [
        ['mfa', store.mfa],
        ['tokenValidity', call('Duration.minutes', store.tokenMinutes)],
        ['signed', store.signed || undefined],
        ['signUp', store.signUp === 'open' || undefined],
        ['ignoreCase', store.ignoresCase || undefined],
        ['sender', store.sender?.address],
        ['signInPages', hasSignInPages(region, key) || undefined],
        PROTECTION,
      ];
    case 'metrics':
      return [KEY, ['retentionDays', store.retentionDays]];
    case 'boards':
      return [['reads', store.reads.map((key) => path(storeIn(scope, 1, 'managed', { key }, `${camel(key)}Metrics`)))]];
    case 'spark':
      return [
        ['release', store.release],
        ['type', store.type.toUpperCase()],
        ['cpu', store.cpu],
        ['memory', store.memory],
        [
          'reads',
          store.uses.flatMap(({ key, actions }) =>
            region.managed
              .filter(({ origin }) => origin.key === key)
              .map((each) =>
                inline([
                  ['on', storePath(scope, region, each)],
                  ['actions', actions],
                ]),
              ),
          ),
        ],
        KEY,
      ];
  }
}
