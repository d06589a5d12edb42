import { ENVIRONMENT_LENGTH, kebab, shorten } from '../../../../catalogue/plan-parts/names.js';
import {
  isCluster,
  type BucketPlan,
  type DocumentsPlan,
  type FileSystemPlan,
  type GraphPlan,
  type KeyspacePlan,
  type TablePlan,
} from '../../../../catalogue/aws-resources/managed-services.js';
import type { DatabasePlan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { ExportFile } from '../../output/files.js';
import { assign, comment, constant, GAP, inline, create, path, sum, unpack, type Code, type Given } from './code.js';
import { sourceComment, printStack, tagged, sourceLocation, type PartName, type Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';

/** The standby region with replicas of a region's data; null without one. */
export function followerOf(scope: Scope, region: RegionPlan): RegionPlan | null {
  const keys = new Set<string>([
    ...region.databases.flatMap(({ replicatesTo }) => replicatesTo),
    ...region.managed.flatMap((each) => (each.is === 'table' || isCluster(each) ? each.replicatesTo : [])),
    ...replicatedBuckets(region).flatMap(({ replicatesTo }) => replicatesTo.map((to) => to.region)),
    ...[...region.caches, ...region.managed].flatMap((each) => ('copy' in each ? each.copy.region : [])),
  ]);
  return scope.plan.regions.find(({ key }) => keys.has(key)) ?? null;
}

/** The region whose data a standby region replicates. */
export function sourceOf(scope: Scope, region: RegionPlan): RegionPlan | null {
  const [first] = [...region.databases, ...region.caches, ...region.managed].flatMap((each) =>
    'follows' in each && each.follows ? [each.follows] : [],
  );
  return scope.plan.regions.find(({ key }) => key === first?.region) ?? null;
}

/** Buckets with replication to another region. */
function replicatedBuckets({ managed }: RegionPlan): BucketPlan[] {
  return managed.filter((each) => each.is === 'bucket').filter(({ replicatesTo }) => replicatesTo.length > 0);
}

/** Buckets that receive objects from another region. */
export function replicaBuckets({ managed }: RegionPlan): BucketPlan[] {
  return managed.filter((each) => each.is === 'bucket').filter(({ follows }) => follows !== null);
}

type EarlyReplica = BucketPlan | FileSystemPlan;

/** The replicas that must exist before their sources, and so have a stack of their own. */
export function earlyReplicas({ managed }: RegionPlan): EarlyReplica[] {
  return managed.filter((each) => each.is === 'bucket' || each.is === 'files').filter(({ follows }) => follows);
}

/** The field of that stack, and the construct class. */
export const EARLY = { bucket: ['buckets', 'Bucket'], files: ['files', 'FileSystem'] } as const;

/** The names of the replicas of a region's file systems in that field. */
export function fileCopiesOf({ managed }: RegionPlan): string[] {
  return managed.flatMap((each) => (each.is === 'files' && each.copy ? camel(each.copy.key) : []));
}

/** Type of the source data that a data stack needs: only the used fields, so that any data stack with these fields fits. */
export function sourceType(region: RegionPlan): string {
  const databases = followersIn(region).map(({ follows }) => `readonly ${camel(follows?.key ?? '')}: Database`);
  const stores = storesWithSource(region).map(({ is, follows }) => `readonly ${camel(follows?.key ?? '')}: ${SOURCE_CLASSES[is]}`);
  const caches = region.caches.flatMap(({ follows }) => (follows ? `readonly ${camel(follows.key)}: GlobalCache` : []));
  return `{ ${[
    ...(caches.length > 0 ? [`readonly caches: { ${caches.join('; ')} }`] : []),
    ...(databases.length > 0 ? [`readonly databases: { ${databases.join('; ')} }`] : []),
    ...(stores.length > 0 ? [`readonly managed: { ${stores.join('; ')} }`] : []),
  ].join('; ')} }`;
}

export function followersIn({ databases }: RegionPlan): DatabasePlan[] {
  return databases.filter(({ follows }) => follows !== null);
}

/** Construct classes of the sources in another region. */
const SOURCE_CLASSES = { table: 'GlobalTable', documents: 'Documents', graph: 'Graph', keyspace: 'Keyspace' } as const;

/** Replicas whose constructs need their source. */
function storesWithSource({ managed }: RegionPlan): (TablePlan | DocumentsPlan | GraphPlan | KeyspacePlan)[] {
  return managed.filter((each) => each.is === 'table' || each.is === 'keyspace' || isCluster(each)).filter(({ follows }) => follows);
}

/** Construct classes in the type of the source data. */
export function sourceClasses(region: RegionPlan): string[] {
  return [
    ...(followersIn(region).length > 0 ? ['Database'] : []),
    ...(region.caches.some(({ follows }) => follows) ? ['GlobalCache'] : []),
    ...new Set(storesWithSource(region).map(({ is }) => SOURCE_CLASSES[is])),
  ];
}

/** True if the data stack of a region needs the source data. */
export function needsSource(region: RegionPlan): boolean {
  return sourceClasses(region).length > 0;
}

/** A region with a replica of a secret, and the constant with its KMS key. */
export function secretCopy({ code }: RegionPlan, key: string): Code {
  return inline([
    ['region', code],
    ['encryptionKey', path(key)],
  ]);
}

/** Length limit of the component in the name of a bucket. The name has 63 characters, which it shares with the account, the project and the environment. */
const BUCKET_COMPONENT_LENGTH = 63 - 12 - ENVIRONMENT_LENGTH - 12 - 3;

/** Name of a replica bucket. It is fixed, because both regions refer to it before it exists. The account ID makes it globally unique. */
export function replicaName(key: string): Code {
  return sum(
    path('props.config.shortPrefix'),
    '-',
    path('props.config.environment'),
    `-${shorten(kebab(key), BUCKET_COMPONENT_LENGTH)}-`,
    path('Aws.ACCOUNT_ID'),
  );
}

/** Replication properties of a source bucket. */
export function replicationProps(bucket: BucketPlan): readonly (readonly [string, Given | undefined])[] {
  const [to] = bucket.replicatesTo;
  if (!to) return [];
  return [
    [
      'replicateTo',
      inline([
        ['bucket', replicaName(to.key)],
        ['keyArn', path('props.recoveryKey.keyArn')],
      ]),
    ],
  ];
}

/** The stack with the buckets and file systems that receive data from another region. */
export function replicasStack(scope: Scope, region: RegionPlan, network: PartName, codeOf: (store: EarlyReplica) => Code): ExportFile {
  const stores = earlyReplicas(region);
  const name = ({ is, origin }: EarlyReplica): string => camel(origin.key) + EARLY[is][1];
  for (const { origin } of stores) scope.recordConstruct(origin, pascal(origin.key));
  const groups = [...Map.groupBy(stores, ({ is }) => EARLY[is])];
  const hasFiles = stores.some(({ is }) => is === 'files');
  const place = region.origin ? sourceLocation(region.origin) : region.code;
  const logs = [
    comment('Access logs of the buckets.'),
    constant('accessLogs', create('LogBucket', path('this'), 'AccessLogs', path('props.config.logRetention'))),
    ...(region.origin ? [tagged('accessLogs', region.origin)] : []),
  ];
  return printStack({
    path: `${scope.folder(region)}/replicas-stack.ts`,
    name: 'ReplicasStack',
    description: `${hasFiles ? 'Stores' : 'Buckets'} in ${place} that the objects of another region are copied to.`,
    props: [
      ['config', 'Config'],
      ['network', network.className],
    ],
    fields: groups.map(([[field, type], own]) => [
      field,
      `{ ${own.map(({ origin }) => `readonly ${camel(origin.key)}: ${type}`).join('; ')} }`,
    ]),
    types: ['Config', network.className],
    modules: new Map([
      ['Config', `${scope.pathToLib(region)}config`],
      [network.className, network.module],
      ['Bucket', `${scope.pathToLib(region)}constructs/bucket`],
      ['ownedBy', `${scope.pathToLib(region)}constructs/file-owner`],
      ['FileSystem', `${scope.pathToLib(region)}constructs/file-system`],
      ['LogBucket', `${scope.pathToLib(region)}constructs/log-bucket`],
      ['TAGS', `${scope.pathToLib(region)}tags`],
      ['tag', `${scope.pathToLib(region)}tags`],
    ]),
    body: [
      unpack(hasFiles ? ['groups', 'network'] : ['network'], 'props.network'),
      ...(replicaBuckets(region).length > 0 ? logs : []),
      ...stores.flatMap((store) => [
        GAP,
        sourceComment(store.origin),
        constant(name(store), codeOf(store)),
        tagged(name(store), store.origin),
      ]),
      GAP,
      ...groups.map(([[field], own]) =>
        assign(`this.${field}`, inline(own.map((store) => [camel(store.origin.key), path(name(store))] as const))),
      ),
    ],
  });
}
