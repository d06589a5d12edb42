import { cloudKind, noteZone, isWritten, type PlannedResource, type PlanContext } from '../../../aws-resources/cloud-kind.js';
import { shorten } from '../../../plan-parts/names.js';
import type { ComponentView } from '../../../contracts/behaviour.js';
import { canHaveRegionalReplica, isAurora } from '../../../aws-resources/database-cluster.js';
import { isKind } from '../../../../model/index.js';
import type { DatabasePlan, Parameter } from '../../../aws-resources/plan.js';
import { viewOf } from '../../../contracts/view.js';
import { fullVersion, isWithinVersion, versionsOf } from '../../../providers/aws/engine-versions.js';
import { editionOf, grownStorage, layoutOf, sortedAsTextOf, wasPrimary, withoutDowngrade, previousOf } from './aws-edits.js';
import { hasMigration } from './migration.js';
import { passwordRulesOf } from './aws-password.js';
import { noteKept } from '../../../aws-resources/kept-settings.js';
import type { RdsEngine } from './engine.js';
import { engineOf } from './engines/index.js';
import { managedSqlRoles, type MachineRoles } from '../../../contracts/deployment/roles.js';
import { exportedType } from '../../../aws-resources/exported-type.js';
import { isSynchronousFollower } from '../../../contracts/deployment/store-topology.js';
import { insertsOf } from '../../../contracts/metrics/storage-growth.js';
import { capacityRangeOf } from '../../../contracts/deployment/capacity-range.js';
import { caused, explaining } from '../../../plan-parts/note.js';
import { databaseDisk, unitsIn } from '../../../aws-resources/service-sizes.js';
import { compareVersions } from '../../../providers/aws/offer-format.js';
import { RDS_PRODUCTS } from '../../../providers/aws/rds-engines.js';

type Database = ComponentView<'sql_database'>;

export const sqlDatabaseOnAws = cloudKind<'sql_database'>({
  kind: 'sql_database',
  opensNoConnections: 'A managed database',
  plan: planDatabase,
  describe: describeDatabase,
});

/** Retention of automated backups, in days. Without `backup` it is a week and not 0, because read replicas and recovery need automated backups. */
const BACKUP_DAYS = { on: 14, off: 7 };

/** Maximum number of read replicas of an RDS instance (docs.aws.amazon.com/AmazonRDS/latest/UserGuide/USER_ReadRepl.html). */
const MAX_REPLICAS = 15;

/** Quota of RDS instances in a region of an account (docs.aws.amazon.com/AmazonRDS/latest/UserGuide/CHAP_Limits.html). */
const INSTANCE_QUOTA = 40;

function planDatabase(view: Database, context: PlanContext): PlannedResource {
  const { component } = view;
  const origin = context.originOf(component);
  const facts = engineOf(view).aws;
  const source = sourceOf(view, context);
  if (view.follows !== undefined && wasPrimary(view, context)) {
    noteKept(component, 'its own data instead of following another database, because RDS cannot turn a primary into a replica', context);
  } else if (view.follows !== undefined && !source) {
    context.note(component, whyNotExported(view, context));
    return null;
  }
  const roles = managedSqlRoles(view, context.placeOf(component).zones.length > 1, source !== null);
  const wantedReaders = source ? 0 : readersOf(view, roles, context);
  const engine = editionOf(view, wantedReaders, context);
  const readers = facts.enterprise && engine !== facts.enterprise ? 0 : wantedReaders;
  if (engine === facts.enterprise)
    context.note(
      component,
      'Read replicas of SQL Server need its Enterprise Edition, which costs several times as much as the Standard Edition.',
    );
  if (facts.substitute) context.note(component, facts.substitute);
  noteZone(component, 'RDS', context);
  const multiAz = roles.standbys > 0;
  if (view.replication_factor > 1 && !multiAz && !isAurora(facts))
    context.note(component, 'It runs in one zone, so it has no standby for the loss of that zone.');
  noteFixedSettings(view, context);
  const instances = view.shards * (1 + readers);
  if (instances > INSTANCE_QUOTA)
    context.note(
      component,
      `It has ${instances} instances. The quota of an account is ${INSTANCE_QUOTA} per region, unless AWS raises it.`,
    );
  const version = versionOf(view, facts, engine, context);
  if (facts.firstIamVersion !== undefined && compareVersions(version.version, facts.firstIamVersion) < 0)
    context.note(
      component,
      caused(
        { type: 'setting', property: 'version', value: null },
        `The export turns on IAM authentication, which needs at least version ${facts.firstIamVersion}.`,
      ),
      'broken',
    );
  const acu = capacityRangeOf(component, view.instance);
  if (acu && Number.parseInt(version.version, 10) < (RDS_PRODUCTS[engine].firstServerlessVersion ?? 0))
    context.note(
      component,
      caused({ type: 'setting', property: 'version', value: null }, 'Serverless v2 (`acu`) needs at least MySQL 8.0 or PostgreSQL 13.'),
      'broken',
    );
  const instanceClass = acu
    ? 'db.serverless'
    : exportedType(component, { what: 'an instance class of RDS for this engine', service: engine }, context);
  const first = firstOfChain(view, context);
  if (source && view.replication_factor > 1)
    context.note(
      component,
      explaining(
        ['replication_factor'],
        'Its `replication_factor` adds one standby in another zone. A database that follows another one has no read replicas.',
      ),
    );
  if (source && isSynchronousFollower(view))
    context.note(component, 'RDS replicates between regions asynchronously, so no write waits for this replica.');

  const migration = hasMigration(view.id, context.design) ? 'run' : view.migration;
  const plan: DatabasePlan = {
    origin,
    ...(migration && { migration }),
    engine,
    ...version,
    instanceClass,
    ...(acu && { acu }),
    port: facts.port,
    username: 'app',
    // A follower has the users, databases and shards of its source.
    databaseName: databaseNameOf(first, context),
    ...(first === view && passwordRulesOf(view.component, engineOf(view).aws.store, context)),
    shards: Array.from({ length: first.shards }, (_, index) => String(index + 1)),
    sortedAsText: sortedAsTextOf(first, context),
    ...layoutOf(view, first.shards, readers, context),
    replicas: readers,
    multiAz,
    ...storageOf(view, context),
    backupDays: view.backup ? BACKUP_DAYS.on : BACKUP_DAYS.off,
    parameters: parametersOf(view),
    logs: facts.logs,
    logins: view.logins,
    iamAuthentication: facts.hasIamAuthentication,
    insights: !facts.withoutInsights?.test(instanceClass),
    follows: source && { region: context.placeOf(source.component).key, key: context.originOf(source.component).key },
    replicatesTo: followersOf(view, context),
    forwards: false,
    calledFrom: [],
  };
  return { as: 'database', plan };
}

/** The name of the initial database. A promoted follower keeps that of its source, because another name would replace it. */
function databaseNameOf(view: Database, context: PlanContext): string | null {
  if (!engineOf(view).aws.hasInitialDatabase) return null;
  return previousOf(view, context).databaseName ?? `${shorten(context.originOf(view.component).key, 50)}_db`;
}

/** The database in `follows`, if RDS can replicate it: it has the same engine and is in another region. */
function replicableSource(view: Database, context: PlanContext): Database | null {
  const named = context.find(view.follows);
  if (!named || !isKind(named, 'sql_database') || wasPrimary(view, context)) return null;
  const source = viewOf<'sql_database'>(named);
  const far = context.placeOf(named).key !== context.placeOf(view.component).key;
  return far && source.engine === view.engine && canHaveRegionalReplica(engineOf(view).aws) ? source : null;
}

/** The source of a database; null for databases that follow each other in a circle. */
function sourceOf(view: Database, context: PlanContext): Database | null {
  const source = replicableSource(view, context);
  const seen = new Set([view.id]);
  for (let next = source; next; next = replicableSource(next, context)) {
    if (seen.has(next.id)) return null;
    seen.add(next.id);
  }
  return source;
}

/** The first database of a chain of followers. */
function firstOfChain(view: Database, context: PlanContext): Database {
  const source = sourceOf(view, context);
  return source ? firstOfChain(source, context) : view;
}

/** Keys of the regions with followers of a database. */
function followersOf(view: Database, context: PlanContext): string[] {
  const followers = context.components.filter(
    (each) => isKind(each, 'sql_database') && sourceOf(viewOf<'sql_database'>(each), context)?.id === view.id,
  );
  return [...new Set(followers.map((each) => context.placeOf(each).key))];
}

function whyNotExported(view: Database, context: PlanContext): string {
  const source = context.find(view.follows);
  if (source && context.placeOf(source).key === context.placeOf(view.component).key)
    return `It is not exported, because it is in the region of \`${source.id}\`. Use \`replication_factor\` of \`${source.id}\` instead.`;
  if (isAurora(engineOf(view).aws)) return 'It is not exported, because the export has no Aurora Global Database.';
  if ([view, source?.properties ?? {}].some((each) => engineOf(each).isFork))
    return 'It is not exported. RDS replicates between regions only with the same engine.';
  return 'It is not exported. RDS replicates between regions only for PostgreSQL and MySQL, and only with the same engine.';
}

/** The number of read replicas, with notes on the roles that RDS gives to the `replicas`. */
function readersOf(view: Database, { followers, standbys }: MachineRoles, context: PlanContext): number {
  const { component } = view;
  if (view.replication_factor === 1) return 0;
  if (engineOf(view).aws.enterprise && view.read_from === 'primary') {
    context.note(
      component,
      explaining(
        ['replication_factor'],
        'Its `replication_factor` adds one standby in another zone. No flow reads from them, and read replicas of SQL Server need the Enterprise Edition.',
      ),
    );
    return 0;
  }
  const readers = Math.min(MAX_REPLICAS, followers);
  if (readers < followers)
    context.note(component, `RDS supports at most ${MAX_REPLICAS} read replicas per instance: ${MAX_REPLICAS} instead of ${followers}.`);
  if (standbys === 0 || isAurora(engineOf(view).aws)) return readers;
  const isAsync = (view.acks ?? 1) === 1;
  const rest = readers > 0 ? ` The ${readers === 1 ? 'read replica follows' : `${readers} read replicas follow`} asynchronously.` : '';
  const standby = readers < view.replication_factor - 1 ? 'one of the replicas is' : 'each primary also has';
  context.note(
    component,
    isAsync
      ? `RDS does not promote read replicas automatically, so ${standby} a synchronous standby in another zone (Multi-AZ).`
      : `On RDS, a commit waits only for the standby in another zone (Multi-AZ).${rest}`,
  );
  return readers;
}

function noteFixedSettings(view: Database, context: PlanContext): void {
  const { component } = view;
  if (!view.backup && isWritten(component, 'backup'))
    context.note(
      component,
      `Backups have a retention of ${BACKUP_DAYS.off} days although \`backup\` is \`off\`, because nothing else can restore lost data.`,
    );
}

/** The engine version, if it has the form of an RDS version: numbers and dots, and a suffix such as `.v1` for SQL Server. */
function versionOf(
  view: Database,
  facts: RdsEngine,
  engine: DatabasePlan['engine'],
  context: PlanContext,
): Pick<DatabasePlan, 'version' | 'family'> {
  const written = view.version ?? facts.version;
  const form = facts.versionForm ?? /^\d{1,2}(?:\.\d{1,5}){0,3}(?:\.v\d)?$/;
  const isListed = versionsOf(engine).includes(written);
  const usable = (form.test(written) && written.split('.').length >= facts.versionParts.least) || isListed;
  if (!usable)
    context.note(
      view.component,
      caused(
        { type: 'setting', property: 'version', value: null },
        `Its \`version\` is not a version of RDS, so ${facts.version} is used.`,
      ),
      'broken',
    );
  const wanted = withoutDowngrade(view, usable ? written : facts.version, context);
  const version = facts.acceptsMajorVersion ? wanted : completed(view, engine, wanted, context);
  return { version, family: facts.family(version.split('.'), engine) };
}

/** The full version for one such as `8.0`: that of the last export, or else the newest. */
function completed(view: Database, engine: DatabasePlan['engine'], version: string, context: PlanContext): string {
  const { version: previous = version } = previousOf(view, context);
  return previous !== version && isWithinVersion(previous, version) ? previous : (fullVersion({ engine, version }) ?? version);
}

/** Storage of an instance. With a growing dataset, RDS may double the volume automatically. */
function storageOf(view: Database, context: PlanContext): Pick<DatabasePlan, 'storage' | 'maxStorage'> {
  if (isAurora(engineOf(view).aws)) return { storage: 0, maxStorage: null };
  const range = databaseDisk(engineOf(view).aws);
  const maximum = range.most;
  const { wanted, built: supported } = unitsIn(view.storage, range);
  const storage = grownStorage(view, supported, maximum, context);
  if (supported !== wanted)
    context.note(view.component, `RDS supports volumes of ${range.least} to ${maximum} GiB: ${supported} GiB instead of ${wanted} GiB.`);
  const growth = context.find(view.holds)?.properties.growth;
  const grows = (typeof growth === 'number' && growth > 0) || insertsOf(view.component, context.design).length > 0;
  const limit = Math.min(maximum, storage * 2);
  // RDS requires a limit of at least 110% of the volume.
  return { storage, maxStorage: grows && limit >= storage * 1.1 ? limit : null };
}

/** Engine parameters: encrypted connections only, slow query logs, and the connection limit of the design (docs.aws.amazon.com/AmazonRDS/latest/UserGuide/USER_WorkingWithParamGroups.html). */
function parametersOf(view: Database): Parameter[] {
  const {
    parameters,
    connections: { name, apply },
  } = engineOf(view).aws;
  return [...parameters, ...(view.connections === undefined ? [] : [{ name, value: String(view.connections), apply }])];
}

function describeDatabase(built: PlannedResource): string | null {
  if (built?.as !== 'database') return null;
  const { engine, shards, replicas, multiAz, instanceClass, storage, follows, acu } = built.plan;
  if (isAurora(built.plan))
    return `${RDS_PRODUCTS[engine].title}: ${shards.length === 1 ? '' : `${shards.length} clusters, each `}${1 + replicas} × ${instanceClass}${acu ? ` with ${acu.min} to ${acu.max} ACUs` : ''}`;
  const each = `${instanceClass} with ${storage} GiB${multiAz ? ' and a standby' : ''}${replicas > 0 ? `, ${replicas} read ${replicas === 1 ? 'replica' : 'replicas'}` : ''}`;
  return `RDS for ${RDS_PRODUCTS[engine].title}: ${shards.length === 1 ? '' : `${shards.length} shards, each `}${each}${follows ? ', following the primary in another region' : ''}`;
}
