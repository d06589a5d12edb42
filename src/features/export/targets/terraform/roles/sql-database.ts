import { isAurora } from '../../../../../catalogue/aws-resources/database-cluster.js';
import type { DatabasePlan, RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { versionLine } from '../../../../../catalogue/aws-plan/engine-version.js';
import { instancesAddress } from '../database-addresses.js';
import { ref, type Block, type Expression } from '../syntax/hcl.js';
import { isSharded } from '../links.js';
import { baseName } from '../shards.js';
import { sized } from '../small.js';
import { takesOver } from '../take-over.js';
import { takeAlarms, usedAlarms } from './alarms.js';
import { Call, type Calls } from './call.js';
import { takeGroup } from './connections.js';
import { at, blocksAt, mapOf, plain, record, type Fields } from './printed.js';

export function callDatabase(calls: Calls, region: RegionPlan, plan: DatabasePlan): void {
  const { key } = plan.origin;
  const database = new Call(calls, 'sql_database', region, plan.origin);
  const first = firstShard(plan);
  database.take(`aws_db_parameter_group.${key}`, 'this');
  const facts = ['multi_az', 'allocated_storage', 'storage_encrypted', 'publicly_accessible'].map(
    (name) => [name, `facts.${name}`] as const,
  );
  const primary = database.take(`aws_db_instance.${key}_primary`, `primary${first}`, {
    '*': `primaries${first}`,
    address: 'host',
    ...Object.fromEntries(facts),
  });
  database.pass({
    ...takeShards(database, plan, primary),
    storage_gib: plan.storage,
    max_storage_gib: plan.maxStorage,
    standby: at(primary, 'multi_az'),
    follows: plan.follows && ref(`module.${calls.labelOf(plan.follows.key)}.primaries`),
    promoted: plan.follows ? takesOver(region) : undefined,
  });
}

export function callAurora(calls: Calls, region: RegionPlan, plan: DatabasePlan): void {
  const { key } = plan.origin;
  const database = new Call(calls, 'aurora', region, plan.origin);
  const first = firstShard(plan);
  database.take(`aws_rds_cluster_parameter_group.${key}`, 'this');
  database.take(`aws_rds_cluster.${key}`, `this${first}`, {
    '*': `clusters${first}`,
    endpoint: 'host',
    reader_endpoint: 'reader_host',
    storage_encrypted: 'facts.storage_encrypted',
  });
  const writer = database.take(instancesAddress(plan, 'primary'), `primary${first}`, {
    '': 'facts.writers',
    publicly_accessible: 'facts.publicly_accessible',
  });
  database.pass({ ...takeShards(database, plan, writer), acu: plan.acu && record({ ...plan.acu }) });
}

/** The key in the module of a printed block without `for_each`. */
function firstShard(plan: DatabasePlan): string {
  return isSharded(plan) ? '' : '["1"]';
}

/** The parts that RDS and Aurora share. They have the same addresses in both modules, so a change of the engine keeps them. */
function takeShards(database: Call, plan: DatabasePlan, primary: Block | undefined): Fields {
  const { id, calls } = database;
  takeGroup(database, plan.port);
  database.take(`aws_cloudwatch_log_group.${id}_database`, 'database');
  const instances = isSharded(plan)
    ? undefined
    : Array.from({ length: plan.replicas }, (_, index) => [`["${index + 1}"]`, `["1-${index + 1}"]`] as const);
  database.take(instancesAddress(plan, 'replica'), 'replica', isAurora(plan) ? {} : { '*': 'replicas' }, { instances });
  database.name('database', baseName(calls.scope, plan), id);
  return {
    group: database.sibling('database_group'),
    engine: plan.engine,
    engine_version: versionLine(plan),
    family: plan.family === plan.engine + versionLine(plan) ? undefined : plan.family,
    instance: at(primary, 'instance_class'),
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
    secret_copies: secretCopies(takeSecret(database, `master${firstShard(plan)}`)),
    ...alarmInputs(database, plan),
  };
}

export function parameterInputs({ parameters }: Pick<DatabasePlan, 'parameters'>): Fields {
  const applied = (isAtBoot: boolean): Expression =>
    mapOf(parameters.filter(({ apply }) => (apply === 'pending-reboot') === isAtBoot).map(({ name, value }) => [name, value]));
  return { parameters: applied(false), boot_parameters: applied(true) };
}

export function secretCopies(secret: Block | undefined): Expression {
  return mapOf(blocksAt(secret, 'replica').map((each) => [plain(at(each, 'region')), at(each, 'kms_key_id')]));
}

function alarmInputs(database: Call, { storage, replicas }: DatabasePlan): Fields {
  const memory = database.region.alarms.find(
    ({ watches, reading }) => watches === database.id && reading.is === 'metric' && reading.name === 'FreeableMemory',
  );
  const lowMemory = memory && at(database.calls.blocks.get(`aws_cloudwatch_metric_alarm.${memory.key}`), 'threshold');
  const computed = { 'var.low_memory_bytes': lowMemory, 'local.low_storage_bytes': Number(((storage * 2 ** 30) / 10).toPrecision(6)) };
  const defaults = usedAlarms(database, { read_replicas: replicas > 0 }, computed);
  return { low_memory_bytes: lowMemory, alarms: takeAlarms(database, 'AWS/RDS', defaults) };
}

/** Takes the blocks of a generated password, and returns its secret. */
export function takeSecret(of: Call, label: string): Block | undefined {
  for (const type of ['random_password', 'secret_version']) of.take(`ephemeral.aws_secretsmanager_${type}.${of.id}`, '');
  of.take(`aws_secretsmanager_secret_version.${of.id}`, label);
  return of.take(`aws_secretsmanager_secret.${of.id}`, label, { arn: 'secret_arn', '*': 'secrets' });
}
