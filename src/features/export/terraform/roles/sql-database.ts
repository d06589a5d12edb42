import { versionLine } from '../../engine-version.js';
import { isAurora } from '../../../../catalogue/aws-resources/database-cluster.js';
import type { DatabasePlan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { ref, type Block, type Expression } from '../hcl.js';
import { isSharded } from '../links.js';
import { sized } from '../small.js';
import { takesOver } from '../take-over.js';
import { takeAlarms } from './alarms.js';
import { Call, type Calls } from './call.js';
import { takeGroup } from './connections.js';
import { defaultAlarmsOf } from './library.js';
import { at, blocksAt, mapOf, plain, textOf, type Fields } from './printed.js';
import { baseName } from '../shards.js';

/** Aurora has no module. */
export function callDatabase(calls: Calls, region: RegionPlan, plan: DatabasePlan): void {
  if (isAurora(plan)) return;
  const { key } = plan.origin;
  const database = new Call(calls, 'sql_database', region, plan.origin);
  const first = isSharded(plan) ? '' : '["1"]';
  takeGroup(database, plan.port);
  database.take(`aws_db_parameter_group.${key}`, 'this');
  database.take(`aws_cloudwatch_log_group.${key}_database`, 'database');
  const secret = takeSecret(database, `master${first}`);
  const facts = ['multi_az', 'allocated_storage', 'storage_encrypted', 'publicly_accessible'].map(
    (name) => [name, `facts.${name}`] as const,
  );
  const primary = database.take(`aws_db_instance.${key}_primary`, `primary${first}`, {
    '*': `primaries${first}`,
    address: 'host',
    ...Object.fromEntries(facts),
  });
  const instances = isSharded(plan)
    ? undefined
    : Array.from({ length: plan.replicas }, (_, index) => [`["${index + 1}"]`, `["1-${index + 1}"]`] as const);
  database.take(`aws_db_instance.${key}_replica`, 'replica', { '*': 'replicas' }, { instances });
  database.name('database', baseName(calls.scope, plan), key);
  const parameters = (isAtBoot: boolean): Expression =>
    mapOf(plan.parameters.filter(({ apply }) => (apply === 'pending-reboot') === isAtBoot).map(({ name, value }) => [name, value]));
  database.pass({
    group: database.sibling('database_group'),
    engine: plan.engine,
    engine_version: versionLine(plan),
    family: plan.family === plan.engine + versionLine(plan) ? undefined : plan.family,
    instance: at(primary, 'instance_class'),
    storage_gib: plan.storage,
    max_storage_gib: plan.maxStorage,
    standby: at(primary, 'multi_az'),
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
    follows: plan.follows && ref(`module.${calls.labelOf(plan.follows.key)}.primaries`),
    promoted: plan.follows ? takesOver(region) : undefined,
    parameters: parameters(false),
    boot_parameters: parameters(true),
    secret_copies: mapOf(blocksAt(secret, 'replica').map((each) => [plain(at(each, 'region')), at(each, 'kms_key_id')])),
    ...alarmInputs(database, plan),
  });
}

function alarmInputs(database: Call, { storage, replicas }: DatabasePlan): Fields {
  const memory = database.region.alarms.find(
    ({ watches, reading }) => watches === database.id && reading.is === 'metric' && reading.name === 'FreeableMemory',
  );
  const lowMemory = memory && at(database.calls.blocks.get(`aws_cloudwatch_metric_alarm.${memory.key}`), 'threshold');
  const computed = new Map([
    ['var.low_memory_bytes', textOf(lowMemory)],
    ['local.low_storage_bytes', textOf(Number(((storage * 2 ** 30) / 10).toPrecision(6)))],
  ]);
  const defaults = [...defaultAlarmsOf('sql_database')]
    .filter(([name]) => replicas > 0 || !name.startsWith('replica_'))
    .map(([name, fields]) => [name, new Map([...fields].map(([field, text]) => [field, computed.get(text) ?? text]))] as const);
  return { low_memory_bytes: lowMemory, alarms: takeAlarms(database, 'AWS/RDS', new Map(defaults)) };
}

/** Takes the blocks of a generated password, and returns its secret. */
export function takeSecret(of: Call, label: string): Block | undefined {
  for (const type of ['random_password', 'secret_version']) of.take(`ephemeral.aws_secretsmanager_${type}.${of.id}`, '');
  of.take(`aws_secretsmanager_secret_version.${of.id}`, label);
  return of.take(`aws_secretsmanager_secret.${of.id}`, label, { arn: 'secret_arn', '*': 'secrets' });
}
