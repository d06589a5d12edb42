/** The modules are planned against the states of earlier designs. */
import { expect, onTestFinished, test } from 'vitest';
import { exportArchitecture, type Exported } from '../../src/features/export/index.js';
import type { TerraformSettings } from '../../src/model/terraform-settings.js';
import { design } from '../features/export/design.js';
import { has } from '../support/platform.js';
import { changesIn } from './terraform/plan-changes.js';
import { appliedFolder, type AppliedFolder } from './terraform/applied-folder.js';
import { checkTerraform, filledIn } from './terraform/check.js';
import { TERRAFORM } from './terraform/run.js';
import { manifestOf } from '../features/export/manifest.js';

const BEFORE = `
  users visitors { rate: 10/s }
  load_balancer entry
  app_server api { replicas: 2 }
  sql_database orders
  message_queue jobs { engine: sqs }
  message_queue spare { engine: sqs }
  visitors -> entry -> api -> orders
  api -> jobs`;
const SCALING = 'scaling: { min: 2, max: 4, target: 60% }';
const EDITED = BEFORE.replace('replicas: 2', SCALING)
  .replace('sql_database orders', 'sql_database orders { shards: 2 }')
  .replace(/.*spare.*/, '');

const ENGINES = `
  sql_database orders { engine: aurora_postgres }
  cache sessions { persistence: on }
  message_queue events { engine: kafka }
  message_queue returns { in: events }
  message_queue clicks { engine: sqs }
  wide_column_database history
  wide_column_database visits`;
const OTHER_ENGINES = ENGINES.replace('aurora_', '')
  .replace('persistence: on', 'engine: memcached')
  .replace('sqs', 'kinesis')
  .replace(/.*returns.*/, '');

/** One store of each type that a program can call, with some properties. */
const storesWith = (properties: string): string => `app_server api
  sql_database orders { ${properties} }
  cache sessions { persistence: on ${properties} }
  key_value_store carts { engine: dynamodb ${properties} }
  object_storage photos { ${properties} }
  file_storage uploads { ${properties} }
  message_queue jobs { engine: sqs ${properties} }
  message_queue clicks { engine: kinesis ${properties} }
  message_queue events { engine: kafka ${properties} }
  message_queue mails { engine: rabbitmq ${properties} }
  document_database profiles { ${properties} }
  graph_database friends { ${properties} }
  wide_column_database history { ${properties} }
  search_engine texts { ${properties} }
  identity_provider accounts { ${properties} }
  ${'orders sessions carts photos uploads jobs clicks events mails profiles friends history texts accounts'.replace(/\w+/g, 'api -> $&\n')}`;

async function exported(text: string, last?: Exported, terraform: TerraformSettings = {}): Promise<Exported> {
  return exportArchitecture(await design(text), 'terraform', last ? manifestOf(last) : null, { terraform });
}

/** Applies an export with its example values, for the running test. */
async function applied(first: Exported, last: Exported, runsTerraform?: boolean): Promise<AppliedFolder> {
  const folder = await appliedFolder(filledIn(first.files), last.files, runsTerraform);
  onTestFinished(() => folder.stop());
  return folder;
}

if (has(TERRAFORM)) {
  test('other engines and a removed topic keep the stores, and the secret and security group of a database', async () => {
    const engines = await exported(ENGINES);
    const others = await exported(OTHER_ENGINES.replace('events', 'log'), await exported(OTHER_ENGINES, engines));
    const folder = await applied(engines, others);
    const changes = changesIn(await folder.plan(others.files));
    expect(changes.filter((each) => each.startsWith('forget')).sort()).toEqual([
      'forget aws_elasticache_replication_group.sessions-persistent-0',
      'forget aws_msk_topic.events-this-returns',
      'forget aws_sqs_queue.clicks-dead_letters-0',
      'forget module.clicks.aws_sqs_queue.this',
    ]);
    expect(changes).toContain('create module.orders.aws_db_instance.primary["1"]');
    expect(changes.filter((each) => /^\S+ module\.orders\.\S*(?:secret|security_group)/.test(each))).toEqual([]);
  });

  test('stores that get `existing: on` leave the state, and the plan deletes nothing that they need', async () => {
    const built = await exported(storesWith(''));
    const released = await exported(storesWith('existing: on'), built);
    expect(released.losses).toEqual([]);
    const folder = await applied(built, released);
    const kept = folder
      .addresses()
      .filter((address) => !/^module\.(?:shared|network|cluster|database_group|api)\b|^aws_elasticache_subnet_group/.test(address));
    const changes = changesIn(await folder.plan(filledIn(released.files)));
    // A program reaches an existing table through the NAT gateway.
    expect(changes.filter((each) => /^\S*delete/.test(each) && !each.includes(' module.api.'))).toEqual([
      'delete module.network[0].aws_vpc_endpoint.gateway["dynamodb"]',
    ]);
    expect(changes.filter((each) => each.startsWith('forget')).sort()).toEqual(kept.map((address) => `forget ${address}`).sort());
  });

  test('a folder with modules passes its own tests', { tags: 'release' }, async () => {
    const { files } = await exported(BEFORE, undefined, { expose: ['tags'] });
    expect((await checkTerraform(files)).test.stdout).toContain('1 passed');
  });

  test('a value for a variable that is not exposed stops the plan, and names its setting', async () => {
    const { files } = await exported('message_queue jobs { engine: sqs }');
    const { validate, plan } = await checkTerraform([...files, { path: 'own.auto.tfvars', text: 'log_retention_days = 90\n' }], 'plan');
    expect([validate.valid, plan.code]).toEqual([true, 1]);
    expect(plan.stdout).toContain('Add log_retention_days to terraform.expose');
  });

  // This folder gets moves of calls and within calls, so Terraform plans it in CI too.
  test('edits and renames keep the resources', async () => {
    const first = await exported(BEFORE);
    const edited = await exported(EDITED, first);
    const last = await exported(EDITED.replaceAll('jobs', 'tasks').replaceAll('api', 'backend'), edited);
    const folder = await applied(first, last, true);
    const changes = changesIn(await folder.plan(last.files));
    // The alarms of a database get the number of their shard.
    expect(changes.filter((each) => /^\S*(?:delete|forget)/.test(each) && !each.includes('alarm')).sort()).toEqual([
      'delete module.spare.aws_sqs_queue_policy.dead_letters[0]',
      'delete module.spare.aws_sqs_queue_policy.this',
      'forget module.spare.aws_sqs_queue.dead_letters[0]',
      'forget module.spare.aws_sqs_queue.this',
    ]);
    expect(changes).toContain('create module.orders.aws_db_instance.primary["2"]');
  });
}
