import { versionLine } from '../../../../../catalogue/aws-plan/engine-version.js';
import { smallClass } from '../../../../../catalogue/aws-plan/small-environment.js';
import { isAurora } from '../../../../../catalogue/aws-resources/database-cluster.js';
import type { DatabasePlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { shardOrder } from '../../../../../catalogue/plan-parts/shard-order.js';
import { isSharded } from '../../../programs/application/aws-values.js';
import { CLIENTS } from '../../../programs/database-users/script.js';
import { USERS_TEMPLATE } from '../../../programs/database-users/template.js';
import { primaryHosts, secretArn, shardsOf, USERS } from '../references/databases.js';
import { distantKeys, groupId } from '../references/network.js';
import { Call, ROLE_LENGTH } from '../root/call.js';
import type { Root } from '../root/root.js';
import { mapOf, record, type Fields } from '../syntax/blocks.js';
import { access, call, forEach, ref, template, type Expression } from '../syntax/hcl.js';
import { sized, thresholdOf, unlessSmall } from '../variables/small.js';
import { takesOver } from '../variables/take-over.js';
import { alarmsInput, usedAlarms } from './alarm-inputs.js';

/** Length limit of database names, with room for the numbers of a shard and a replica. */
const NAME_LENGTH = 50;

/** The databases of RDS and Aurora in a region, with the subnet group that they share. Released stores keep that group. */
export function callDatabases(root: Root, region: RegionPlan): void {
  if (region.databases.length === 0 && !root.folder.keepsSubnetGroup(region, 'database')) return;
  new Call(root, 'database_group', region).name('role', root.label(region, 'database_monitoring'), ROLE_LENGTH);
  for (const plan of region.databases) {
    callDatabase(root, region, plan);
    callDatabaseUsers(root, region, plan);
  }
}

/** Both modules have the same addresses for the parts that they share, so a change of the engine keeps those. */
function callDatabase(root: Root, region: RegionPlan, plan: DatabasePlan): void {
  const database = new Call(root, isAurora(plan) ? 'aurora' : 'sql_database', region, plan.origin);
  database.name('database', plan.origin.key, NAME_LENGTH);
  database.pass({
    group: root.regional(region, 'database_group'),
    engine: plan.engine,
    engine_version: versionLine(plan),
    family: plan.family === plan.engine + versionLine(plan) ? undefined : plan.family,
    instance: sized(smallClass(plan), plan.instanceClass),
    read_replicas: sized(0, plan.replicas),
    shards: plan.shards.length,
    number_first_shard: plan.layout === 'sharded',
    started_with_replicas: plan.layout === 'replicated',
    backup_days: plan.backupDays,
    port: plan.port,
    database_name: plan.databaseName,
    username: plan.username,
    logs: plan.logs,
    insights: plan.insights,
    ...parameterInputs(plan),
    secret_copies: plan.follows ? undefined : secretCopies(root, plan),
    ...alarmInputs(database, plan),
    ...(isAurora(plan) ? { acu: plan.acu && record({ ...plan.acu }) } : instanceInputs(root, region, plan)),
  });
  addAddresses(root, plan);
}

function instanceInputs(root: Root, region: RegionPlan, plan: DatabasePlan): Fields {
  return {
    storage_gib: plan.storage,
    max_storage_gib: plan.maxStorage,
    standby: unlessSmall(plan.multiAz),
    follows: plan.follows && root.module(plan.follows.key, 'primaries'),
    promoted: plan.follows ? takesOver(region) : undefined,
  };
}

export function parameterInputs({ parameters }: Pick<DatabasePlan, 'parameters'>): Fields {
  const applied = (isAtBoot: boolean): Expression =>
    mapOf(parameters.filter(({ apply }) => (apply === 'pending-reboot') === isAtBoot).map(({ name, value }) => [name, value]));
  return { parameters: applied(false), boot_parameters: applied(true) };
}

/** The regions whose programs read the secrets of a database. */
function secretCopies(root: Root, { replicatesTo, calledFrom }: DatabasePlan): Expression {
  return distantKeys(root, [...replicatesTo, ...calledFrom]);
}

function alarmInputs(database: Call, { storage, replicas }: DatabasePlan): Fields {
  const { region, id } = database;
  const memory = region.alarms.find(
    ({ watches, reading }) => watches === id && reading.is === 'metric' && reading.name === 'FreeableMemory',
  );
  const lowMemory = memory && thresholdOf(region, memory);
  const computed = { 'var.low_memory_bytes': lowMemory, 'local.low_storage_bytes': Number(((storage * 2 ** 30) / 10).toPrecision(6)) };
  const defaults = usedAlarms(database, { read_replicas: replicas > 0 }, computed);
  return { low_memory_bytes: lowMemory, alarms: alarmsInput(database, 'AWS/RDS', defaults) };
}

function addAddresses(root: Root, plan: DatabasePlan): void {
  const { key, component } = plan.origin;
  const shards = shardsOf(root, plan);
  // Only the endpoint of an instance includes its port.
  const address = (endpoint: Expression): Expression => (isAurora(plan) ? template(endpoint, `:${plan.port}`) : endpoint);
  root.optionalOutput(
    `${key}_addresses`,
    `${isSharded(plan) ? 'Addresses of the shards' : 'Address'} of ${component} inside the network.`,
    isSharded(plan)
      ? forEach(['shard', 'instance'], shards, address(ref('instance.endpoint')), ref('shard'))
      : [address(access(shards, 'endpoint'))],
  );
}

/** The secret of each program in a database, and the stack that creates their users. */
function callDatabaseUsers(root: Root, region: RegionPlan, plan: DatabasePlan): void {
  const { origin, users } = plan;
  const client = CLIENTS[plan.engine];
  if (!users || !client) return;
  const { key } = origin;
  const stack = new Call(root, 'database_users', region, origin, USERS);
  const masters = shardOrder(plan.shards.length, plan.sortedAsText).map((shard) => secretArn(root, key, shard));
  stack.name('stack', `${key}_users`, 128);
  stack.pass({
    users,
    template: call('file', template(ref('path.module'), `/${USERS_TEMPLATE}`)),
    image: client.image,
    client: client.command,
    hosts: primaryHosts(root, plan),
    master_secrets: isSharded(plan) ? call('join', ',', masters) : secretArn(root, key),
    port: plan.port,
    database_name: plan.databaseName,
    security_group_id: groupId(root, region, key),
    secret_copies: secretCopies(root, plan),
    // The address of a cluster is known before it has an instance.
    after: isAurora(plan) ? [root.module(key, 'facts.writers')] : undefined,
  });
}
