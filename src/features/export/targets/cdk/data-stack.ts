import { BASELINE } from '../../../../catalogue/aws-plan/security-defaults.js';
import { isAurora } from '../../../../catalogue/aws-resources/database-cluster.js';
import type { CachePlan, DatabasePlan, Followed, Origin, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { ManagedPlan } from '../../../../catalogue/aws-resources/managed-services.js';
import { createUsers } from './database-users.js';
import { requestedVersion, versionLine } from '../../../../catalogue/aws-plan/engine-version.js';
import type { ExportFile } from '../../output/files.js';
import { smallClass, smallNode } from '../../../../catalogue/aws-plan/small-environment.js';
import { assign, call, comment, constant, GAP, inline, create, object, path, type Code, type Given, type Statement } from './code.js';
import { constructOf, managedName, storeCode, storeIn, storePath, storesOf } from './managed.js';
import { dataIn, dataParts, partName, lastNetworkStack } from './stack-parts.js';
import { callingRegions } from './peerings.js';
import { fileCopiesOf, followerOf, needsSource, earlyReplicas, secretCopy, sourceClasses, sourceType } from './recovery.js';
import { sourceComment, printStack, tagged, sourceLocation, unpackNetwork, type Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';
import { bySize } from './environment-size.js';
import { RDS_PRODUCTS } from '../../../../catalogue/providers/aws/rds-engines.js';

/** True if a region has anything for the stack `data`. */
export function hasData(region: RegionPlan): boolean {
  return region.caches.length > 0 || region.databases.length > 0 || storesOf(region).length > 0;
}

/** True if the standby region needs replicas of secrets. */
function replicatesSecrets({ databases, managed }: RegionPlan): boolean {
  return [...databases, ...managed.filter(({ is }) => is === 'documents')].some(
    (each) => 'replicatesTo' in each && each.replicatesTo.length > 0,
  );
}

/** The construct classes of data stores, and their files. */
function constructFiles(stores: readonly ManagedPlan[]): (readonly [string, string])[] {
  return [...new Map(stores.map(constructOf).map(([name, file]) => [name, file] as const))];
}

/** The stacks with caches, databases and other data stores. They have termination protection. */
export function dataStacks(scope: Scope, region: RegionPlan): ExportFile[] {
  const parts = dataParts(scope, region);
  return parts.map((part, index) => dataStack(scope, region, part, parts[index + 1] ?? null));
}

/** `more` is the number of the previous stack. It passes on the data stores of all stacks before it. */
function dataStack(scope: Scope, region: RegionPlan, part: number, more: number | null): ExportFile {
  const contents = dataIn(scope, region, (each) => each === part);
  const available = dataIn(scope, region, (each) => each >= part);
  const { caches, databases } = contents;
  const stores = storesOf(contents);
  // An earlier stack creates the replicas of buckets and file systems.
  const before = new Set<ManagedPlan>(earlyReplicas(contents));
  const made = stores.filter((store) => !before.has(store));
  const follower = followerOf(scope, contents);
  const fileCopies = fileCopiesOf(contents).map((name) => `readonly ${name}: FileSystem`);
  const callers = callingRegions(scope.plan, contents);
  const network = lastNetworkStack(scope, region);
  const body: Statement[] = [
    ...(follower && replicatesSecrets(contents)
      ? [
          comment('Imported by its ARN: the key construct would change the key policy, which is in another stack.'),
          constant('recoveryKey', call('kms.Key.fromKeyArn', path('this'), 'RecoveryKey', path('props.recoveryKey.keyArn'))),
        ]
      : []),
    ...callers.map(({ region: caller, key }) =>
      constant(key, call('kms.Key.fromKeyArn', path('this'), pascal(key), path(`props.callerKeys.${camel(caller.key)}.keyArn`))),
    ),
    GAP,
    ...(caches.length > 0
      ? [
          constant(
            'cacheSubnets',
            create(
              'elasticache.CfnSubnetGroup',
              path('this'),
              'CacheSubnets',
              object([
                ['description', 'Caches'],
                ['subnetIds', path('network.isolatedSubnetIds')],
              ]),
            ),
          ),
        ]
      : []),
    ...caches.flatMap((cache) => [
      GAP,
      sourceComment(cache.origin),
      constant(`${camel(cache.origin.key)}Cache`, cacheCode(cache)),
      tagged(`${camel(cache.origin.key)}Cache`, cache.origin),
    ]),
    GAP,
    ...(databases.length > 0 ? [constant('common', call('databaseBasics', path('this'), path('network'), path('props.config')))] : []),
    ...databases.flatMap((database) => databaseStatements(scope, database, follower)),
    ...(made.some(({ is }) => is === 'bucket')
      ? [
          GAP,
          comment('Access logs of the buckets.'),
          constant('accessLogs', create('LogBucket', path('this'), 'AccessLogs', path('props.config.logRetention'))),
          ...(region.origin ? [tagged('accessLogs', region.origin)] : []),
        ]
      : []),
    ...made.flatMap((store) => [
      GAP,
      sourceComment(store.origin),
      constant(managedName(store), storeCode(scope, region, store)),
      tagged(managedName(store), store.origin),
    ]),
    GAP,
    ...assignment(available.caches, 'caches', ({ origin }) => path(storeIn(scope, part, 'caches', origin, `${camel(origin.key)}Cache`))),
    ...assignment(available.databases, 'databases', ({ origin }) =>
      path(storeIn(scope, part, 'databases', origin, `${camel(origin.key)}Database`)),
    ),
    ...assignment(available.managed, 'managed', (store) => storePath(scope, region, store, part)),
  ];
  if (caches.length > 0) scope.recordConstruct(region.origin, 'CacheSubnets');
  if (databases.length > 0) for (const name of ['DatabaseSubnets', 'DatabaseMonitoring']) scope.recordConstruct(region.origin, name);
  for (const { origin } of [...caches, ...databases, ...made]) scope.recordConstruct(origin, pascal(origin.key));
  const gives: (readonly [string, string])[] = [];
  if (available.caches.length > 0)
    gives.push([
      'caches',
      `{ ${available.caches.map((cache) => `readonly ${camel(cache.origin.key)}: ${cacheClass(cache)}`).join('; ')} }`,
    ]);
  if (available.databases.length > 0)
    gives.push([
      'databases',
      `{ ${available.databases.map((each) => `readonly ${camel(each.origin.key)}: ${databaseClass(each)}`).join('; ')} }`,
    ]);
  if (available.managed.length > 0)
    gives.push([
      'managed',
      `{ ${available.managed.map((store) => `readonly ${camel(store.origin.key)}: ${constructOf(store)[0]}`).join('; ')} }`,
    ]);
  const { className, stack } = partName('data', part);
  const others = more === null ? null : partName('data', more);
  return printStack({
    path: `${scope.folder(region)}/${stack}-stack.ts`,
    name: className,
    description: `${stores.length > 0 ? 'Data stores' : 'Caches and databases'} in ${region.origin ? sourceLocation(region.origin) : region.code}. ${stores.length > 0 ? 'Stores in the VPC' : 'They'} are in subnets without a route to the internet.`,
    props: [
      ['config', 'Config'],
      ['network', network.className],
      ...(others ? ([['more', others.className]] as const) : []),
      ...(follower ? ([['recoveryKey', 'kms.IKey']] as const) : []),
      ...(callers.length > 0
        ? ([['callerKeys', `{ ${callers.map(({ region: { key } }) => `readonly ${camel(key)}: kms.IKey`).join('; ')} }`]] as const)
        : []),
      ...(fileCopies.length > 0 ? ([['fileCopies', `{ ${fileCopies.join('; ')} }`]] as const) : []),
      ...(needsSource(contents) ? ([['source', sourceType(contents)]] as const) : []),
      ...(before.size > 0 ? ([['replicas', 'ReplicasStack']] as const) : []),
    ],
    fields: gives,
    types: [
      'Config',
      network.className,
      ...(others ? [others.className] : []),
      ...available.caches.map(cacheClass),
      ...available.databases.map(databaseClass),
      ...available.managed.map((store) => constructOf(store)[0]),
      ...(follower || callers.length > 0 ? ['kms'] : []),
      ...(before.size > 0 ? ['ReplicasStack'] : []),
      ...sourceClasses(contents),
    ],
    modules: new Map([
      ['Config', `${scope.pathToLib(region)}config`],
      ['Aurora', `${scope.pathToLib(region)}constructs/aurora`],
      ['Cache', `${scope.pathToLib(region)}constructs/cache`],
      ['GlobalCache', `${scope.pathToLib(region)}constructs/global-cache`],
      ['CacheReplica', `${scope.pathToLib(region)}constructs/global-cache`],
      ['Memcached', `${scope.pathToLib(region)}constructs/memcached`],
      ['Database', `${scope.pathToLib(region)}constructs/database`],
      ['DatabaseFollower', `${scope.pathToLib(region)}constructs/database-follower`],
      ...['DatabaseUsers', 'followUsers'].map((name) => [name, `${scope.pathToLib(region)}constructs/database-users`] as const),
      ['databaseBasics', `${scope.pathToLib(region)}constructs/database-basics`],
      ['GlobalTable', `${scope.pathToLib(region)}constructs/global-table`],
      ['ReplicasStack', './replicas-stack'],
      [network.className, network.module],
      ...(others ? [[others.className, others.module] as const] : []),
      ['ownedBy', `${scope.pathToLib(region)}constructs/file-owner`],
      ['LogBucket', `${scope.pathToLib(region)}constructs/log-bucket`],
      ...constructFiles(available.managed).map(([name, file]) => [name, `${scope.pathToLib(region)}constructs/${file}`] as const),
      ['TAGS', `${scope.pathToLib(region)}tags`],
      ['tag', `${scope.pathToLib(region)}tags`],
    ]),
    body: [...unpackNetwork(body), ...body],
  });
}

/** Assigns the resources of one type to a field of the stack, for other stacks. */
function assignment<T extends { readonly origin: Origin }>(all: readonly T[], name: string, at: (each: T) => Code): Statement[] {
  return all.length === 0 ? [] : [assign(`this.${name}`, inline(all.map((each) => [camel(each.origin.key), at(each)] as const)))];
}

export function databaseClass(database: DatabasePlan): 'Aurora' | 'Database' | 'DatabaseFollower' {
  if (isAurora(database)) return 'Aurora';
  return database.follows ? 'DatabaseFollower' : 'Database';
}

export function cacheClass(cache: CachePlan): 'Cache' | 'Memcached' | 'GlobalCache' | 'CacheReplica' {
  if (cache.follows) return 'CacheReplica';
  if (cache.copy) return 'GlobalCache';
  return cache.engine === 'memcached' ? 'Memcached' : 'Cache';
}

function parameters(of: CachePlan | DatabasePlan): Code {
  return inline(of.parameters.map(({ name, value }) => [name, value] as const));
}

/** The props that a secondary cluster takes from its primary. */
const INHERITED = new Set(['version', 'family', 'nodeType', 'shards', 'clustered', 'parameters']);

function cacheCode(cache: CachePlan): Code {
  const { key } = cache.origin;
  const common = [
    ['subnetGroup', path('cacheSubnets')],
    ['securityGroup', path(`groups.${camel(key)}`)],
    ['version', cache.version],
    ['family', cache.family],
    ['nodeType', bySize('props.config', smallNode(cache), cache.nodeType)],
    ...Object.entries(cache.inputs).map(([name, value]) => [camel(name), value] as const),
  ] as const;
  const props: readonly (readonly [string, Given | undefined])[] =
    cache.engine === 'memcached'
      ? [...common, ['nodes', cache.shards], ['multiAz', cache.multiAz], ['parameters', parameters(cache)]]
      : [
          ['source', cache.follows && path(`props.source.caches.${camel(cache.follows.key)}`)],
          ['description', cache.origin.title ?? cache.origin.component],
          ['key', path('network.dataKey')],
          ...common,
          ['shards', cache.shards],
          ['joinedAs', cache.joinedAs],
          ['clustered', cache.clustered],
          ['replicas', cache.replicas],
          ['small', cache.replicas > 0 || cache.multiAz ? path('props.config.small') : undefined],
          ['multiAz', cache.multiAz],
          ['parameters', parameters(cache)],
          ['snapshotDays', cache.snapshots],
          ['holdsData', cache.holdsData && cache.snapshots === 0 ? true : undefined],
        ];
  return create(cacheClass(cache), path('this'), pascal(key), object(props.filter(([name]) => !cache.follows || !INHERITED.has(name))));
}

/** The names of an engine and of the class of its versions in the CDK. */
const CDK_ENGINES: Readonly<Record<DatabasePlan['engine'], readonly [engine: string, versions: string]>> = {
  postgres: ['postgres', 'PostgresEngineVersion'],
  mysql: ['mysql', 'MysqlEngineVersion'],
  mariadb: ['mariaDb', 'MariaDbEngineVersion'],
  'aurora-postgresql': ['auroraPostgres', 'AuroraPostgresEngineVersion'],
  'aurora-mysql': ['auroraMysql', 'AuroraMysqlEngineVersion'],
  'sqlserver-se': ['sqlServerSe', 'SqlServerEngineVersion'],
  'sqlserver-ee': ['sqlServerEe', 'SqlServerEngineVersion'],
};

function engineCode(database: DatabasePlan): Code {
  const line = versionLine(database);
  const version = requestedVersion(database, 'cdk');
  const engines = isAurora(database) ? 'DatabaseClusterEngine' : 'DatabaseInstanceEngine';
  const [engine, versions] = CDK_ENGINES[database.engine];
  return call(`rds.${engines}.${engine}`, inline([['version', call(`rds.${versions}.of`, version, line)]]));
}

/** An instance class without its prefix `db.`, as the CDK expects it. */
function instanceTypeOf(instanceClass: string): string {
  return instanceClass.replace(/^db\./, '');
}

/** Common properties of primary databases and cross-region replicas. `common` has those that all databases of a stack share. */
function instanceProps(database: DatabasePlan): Parameters<typeof object>[0] {
  return [
    { spread: path('common') },
    ['securityGroup', path(`groups.${camel(database.origin.key)}`)],
    ['engine', engineCode(database)],
    [
      'instanceType',
      create('ec2.InstanceType', bySize('props.config', instanceTypeOf(smallClass(database)), instanceTypeOf(database.instanceClass))),
    ],
    ['port', database.port],
    ['multiAz', isAurora(database) ? undefined : database.multiAz],
    ['small', database.multiAz || database.replicas > 0 ? path('props.config.small') : undefined],
    ['maxAllocatedStorage', database.maxStorage ?? undefined],
    ['backupDays', database.backupDays],
    ['parameters', parameters(database)],
    ['logs', database.logs],
    ['iamAuthentication', database.iamAuthentication],
    ['insightsDays', database.insights ? BASELINE.insightsDays : undefined],
  ];
}

/** `follower` is the standby region of the stack. */
function databaseStatements(scope: Scope, database: DatabasePlan, follower: RegionPlan | null): Statement[] {
  const { origin, follows } = database;
  const name = `${camel(origin.key)}Database`;
  const secretReplicas = [
    ...(follower && database.replicatesTo.length > 0 ? [secretCopy(follower, 'recoveryKey')] : []),
    ...callingRegions(scope.plan, { databases: [database] }).map(({ region: caller, key }) => secretCopy(caller, key)),
  ];
  return [
    GAP,
    sourceComment(origin),
    constant(name, follows ? replicaCode(database, follows) : databaseCode(database, secretReplicas)),
    tagged(name, origin),
    ...createUsers(scope, database, secretReplicas),
  ];
}

function replicaCode(database: DatabasePlan, source: Followed): Code {
  const { key } = database.origin;
  const followed = ['source', path(`props.source.databases.${camel(source.key)}`)] as const;
  return create('DatabaseFollower', path('this'), pascal(key), object([followed, ...instanceProps(database)]));
}

/** `secretReplicas` are the other regions that read its secrets. */
function databaseCode(database: DatabasePlan, secretReplicas: readonly Code[]): Code {
  const { key } = database.origin;
  const firstShard = database.layout === 'sharded' ? 'Shard1' : 'Primary';
  return create(
    databaseClass(database),
    path('this'),
    pascal(key),
    object([
      ...instanceProps(database),
      ['licenseModel', RDS_PRODUCTS[database.engine].isLicensed ? path('rds.LicenseModel.LICENSE_INCLUDED') : undefined],
      ['databaseName', database.databaseName ?? undefined],
      ['username', database.username],
      ['plainPassword', database.plainPassword === true || undefined],
      ['secretReplicas', secretReplicas.length > 0 ? secretReplicas : undefined],
      ['capacity', database.acu && object(Object.entries(database.acu))],
      ['shards', database.shards.length],
      ['firstShard', isAurora(database) ? undefined : firstShard],
      ['replicas', database.replicas],
      ['allocatedStorage', isAurora(database) ? undefined : database.storage],
    ]),
  );
}
