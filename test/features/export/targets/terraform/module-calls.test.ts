import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { startExport } from '../../../../../src/api/export.js';
import { configurationOf } from '../../../../../src/features/checks/index.js';
import { exportArchitecture, type Exported } from '../../../../../src/features/export/index.js';
import { MODULES } from '../../../../../src/features/export/targets/terraform/generated/library.js';
import { TERRAFORM_ROLES, type TerraformSettings } from '../../../../../src/model/terraform-settings.js';
import { recordOf } from '../../../../compatibility/upgrades/folders.js';
import { designs } from '../../../../export-tools/designs.js';
import { exampleText } from '../../../../support/examples.js';
import { design } from '../../design.js';
import { manifestOf } from '../../manifest.js';
import { built } from '../../built/index.js';
import { CALL_SETTINGS, parsed } from '../../built/module-instance.js';

const FIRST = exampleText('first.arch');
const OWN: TerraformSettings = { modules: { sql_database: { source: 'acme/database/aws', version: '~> 2.1' } } };

async function exported(text: string, terraform: TerraformSettings = {}, last?: Exported): Promise<Exported> {
  const options = { target: 'terraform', previous: last ? manifestOf(last) : null, decisions: { terraform } } as const;
  return (await startExport({ architecture: await design(text, 'first.arch') }, options)).draft;
}

const rootOf = ({ files }: Pick<Exported, 'files'>): string =>
  files.flatMap(({ path, text }) => (/^[^/]+\.tf$/.test(path) ? text : [])).join('');
const modulesOf = ({ files }: Exported): string[] => files.flatMap(({ path }) => /^modules\/(\w+)\/main/.exec(path)?.[1] ?? []);
const first = await exported(FIRST);

test('the root of the first example has only calls, in at most 400 lines with the check of unexposed variables', () => {
  expect(rootOf(first).trimEnd().split('\n').length).toBeLessThanOrEqual(400);
  expect(rootOf(first)).not.toMatch(/^(?:resource|data) /m);
});

test('only the modules in use are written', async () => {
  expect(modulesOf(await exported('message_queue jobs { engine: sqs }'))).toEqual(['shared', 'queue', 'alarms']);
});

describe('in the designs of the proof', async () => {
  const all = await designs();
  const roots = all.flatMap(({ architecture }) =>
    [[], ['*']].map((expose) => exportArchitecture(architecture, 'terraform', null, { terraform: { expose } })),
  );
  const blocksOf = ({ files }: Pick<Exported, 'files'>) =>
    files.flatMap((file) => (/^[^/]+\.tf$/.test(file.path) ? parsed(file).blocks : []));
  const callsOf = (exported: Pick<Exported, 'files'>) =>
    blocksOf(exported)
      .filter(({ type }) => type === 'module')
      .map(({ labels: [label], attributes }) => {
        const role = /"\.\/modules\/(\w+)"/.exec(JSON.stringify(attributes.get('source')))![1] as keyof typeof MODULES;
        return { label, role, inputs: [...attributes.keys()].filter((name) => !CALL_SETTINGS.includes(name)) };
      });

  test('each file of a module has one text', () => {
    const files = roots.flatMap((each) => each.files.filter(({ path }) => path.startsWith('modules/')));
    expect(new Set(files.map(({ path, text }) => path + text)).size).toBe(new Set(files.map(({ path }) => path)).size);
  });

  test('the root declares each variable and local that it uses', () => {
    for (const root of roots.map(rootOf)) {
      expect(root.match(/(?<=\bvar\.)\w+/g)?.filter((name) => !root.includes(`variable "${name}"`))).toEqual([]);
      expect(root.match(/(?<=\blocal\.)\w+/g)?.filter((name) => !root.includes(`\n  ${name} `))).toEqual([]);
    }
  });

  test('each component has a call', () => {
    const missing = all.flatMap(({ plan: { regions, domains }, terraform }) => {
      const labels = callsOf({ files: terraform }).map(({ label }) => label.replace(/-component$/, ''));
      const plans = regions.flatMap(({ balancers, services, caches, databases, managed }) =>
        // A replica is part of its table or keyspace.
        [
          ...balancers,
          ...services,
          ...caches,
          ...databases,
          ...managed.filter((each) => (each.is !== 'table' && each.is !== 'keyspace') || !each.follows),
        ],
      );
      return [...plans, ...domains].map(({ origin }) => origin.key).filter((key) => !labels.includes(key));
    });
    expect(missing).toEqual([]);
  });

  test('a module has each input that the root passes', () => {
    const missing = roots
      .flatMap(callsOf)
      .flatMap(({ role, inputs }) =>
        inputs.filter((name) => !MODULES[role].variables.includes(`variable "${name}"`)).map((name) => `${role}: ${name}`),
      );
    expect([...new Set(missing)]).toEqual([]);
  });

  test('a module has each output that the root uses', () => {
    const missing = roots.flatMap((each) => {
      const roles = new Map(callsOf(each).map(({ label, role }) => [label, role]));
      const used = [...rootOf(each).matchAll(/\bmodule\.([\w-]+)\.(\w+)/g)];
      return used.flatMap(([path, label, output]) => (MODULES[roles.get(label!)!].outputs.includes(`output "${output}"`) ? [] : path));
    });
    expect(missing).toEqual([]);
  });
});

test('each input has a description and a type, and each output a description', () => {
  for (const { variables, outputs } of Object.values(MODULES)) {
    expect(variables).not.toMatch(/^variable .*\n(?! +description = .*\n +type )/m);
    expect(outputs).not.toMatch(/^output .*\n(?! +description = )/m);
  }
});

test('each store without a deletion protection of AWS has `prevent_destroy`', () => {
  const types =
    /^(?:ebs_volume|efs_file_system|grafana_workspace|keyspaces_keyspace|kinesis_stream|mq_broker|msk_cluster|msk_topic|opensearch_domain|prometheus_workspace|sqs_queue|elasticache_replication_group(?!" "volatile))"/;
  const resources = Object.values(MODULES).flatMap(({ main }) => main.split(/^resource "aws_/m));
  const blocks = resources.filter((block) => types.test(block));
  expect(blocks.length).toBeGreaterThanOrEqual(15);
  expect(blocks.filter((block) => !/prevent_destroy += true/.test(block)).map((block) => block.split('\n')[0])).toEqual([]);
});

describe('a replaced role', () => {
  test('has its source and no files, and is not judged', async () => {
    const replaced = await exported(FIRST, OWN);
    expect(rootOf(replaced)).toContain('module "db" {\n  source  = "acme/database/aws"\n  version = "~> 2.1"');
    expect(modulesOf(replaced)).toEqual(modulesOf(first).filter((name) => name !== 'sql_database'));
    expect(replaced.consequences).toMatchObject([
      { about: 'unknown', isBlocking: true, message: expect.stringContaining('`sql_database` is not judged') },
    ]);
    expect(replaced.files.find(({ path }) => path.startsWith('tests/'))?.text).not.toContain('module.db');
    expect((await exported(FIRST, OWN, replaced)).losses).toEqual([]);
  });

  test('can lose the data of an earlier export, until that is accepted or undone', async () => {
    const changed = await exported(FIRST, OWN, first);
    expect(changed.losses).toMatchObject([{ component: 'db' }]);
    expect((await exported(FIRST, OWN, changed)).losses).toEqual(changed.losses);
    expect((await exported(FIRST, {}, changed)).losses).toEqual([]);
    const accepted = exportArchitecture(await design(FIRST, 'first.arch'), 'terraform', manifestOf(changed), {
      terraform: OWN,
      acceptLoss: ['db'],
    });
    expect([accepted.losses, (await exported(FIRST, OWN, accepted)).losses]).toEqual([[], []]);
  });

  test.each([
    [{ source: 'acme/database/aws', version: '~> 2.1' }, { source: 'acme/database/aws', version: '2.7.1' }, []],
    [{ source: 'acme/database/aws', version: '~> 2.1' }, { source: 'acme/database/aws', version: '~> 3.0' }, ['db']],
    [{ source: 'acme/database/aws', version: '0.3.1' }, { source: 'acme/database/aws', version: '0.4.0' }, ['db']],
    [{ source: 'git::https://example.com/db?ref=v1.2.0' }, { source: 'git::https://example.com/db?ref=v1.3.0' }, []],
    [{ source: 'git::https://example.com/db?ref=51d462a' }, { source: 'git::https://example.com/db?ref=51f09c3' }, ['db']],
  ])('can lose data only with an incompatible version: %j to %j', async (before, after, lost) => {
    const deployed = await exported(FIRST, { modules: { sql_database: before } });
    expect((await exported(FIRST, { modules: { sql_database: after } }, deployed)).losses.map(({ component }) => component)).toEqual(lost);
  });
});

test('an existing VPC leaves the network out, and the folder keeps that choice', async () => {
  const given = await exported(FIRST, { vpc: 'existing' });
  expect(modulesOf(given).filter((name) => name.endsWith('network'))).toEqual(['existing_network']);
  expect(rootOf(await exported(FIRST, {}, given))).toBe(rootOf(given));
  await expect(exported(FIRST, { vpc: 'existing' }, first)).rejects.toThrow('would replace the stores');
});

test('an exposed variable reaches its module, and stays without the setting', async () => {
  const exposed = await exported(FIRST, { expose: ['log_retention_days', 'kms'] }, first);
  expect(exposed.notes.join()).toContain('`kms`, which is neither');
  expect(exposed.warnings).toEqual([]);
  expect(rootOf(await exported(FIRST, {}, exposed))).toMatch(/log_retention_days += var.log_retention_days/);
});

test('the root declares the inputs of an account, in each region', async () => {
  const text = 'region eu "eu-west-1" { app_server api  sql_database db }  region us "us-east-2" { app_server edge }';
  const root = rootOf(await exported(text));
  const regional = ['kms_key', 'vpc', 'vpc_cidr', 'ecs_cluster'].flatMap((name) => [name, `us_${name}`]);
  for (const name of ['account_id', 'assume_role_arn', 'permissions_boundary', 'name_prefix', ...regional])
    expect([root.includes(`variable "${name}"`), new RegExp(`(?:= |\\()var\\.${name}\\b`).test(root)], name).toEqual([true, true]);
});

test('a short folder of 0.6 gets those inputs, keeps its network, and warns once of values that it has ignored', async () => {
  const record = recordOf('portal/0.6');
  const architecture = await design(record.design, 'portal.arch');
  const upgraded = exportArchitecture(architecture, 'terraform', record.modules!['.spandrel.json']);
  const warns = ({ warnings }: Exported): boolean => warnings.some(({ message }) => /now declares .*`kms_key`/.test(message));
  expect([upgraded, exportArchitecture(architecture, 'terraform', manifestOf(upgraded))].map(warns)).toEqual([true, false]);
  expect(rootOf(upgraded)).toContain('from = module.network\n  to   = module.network[0]');
});

test('a store that leaves its call is retained until it returns', async () => {
  const valkey = 'cache sessions { persistence: on }';
  const memcached = 'cache sessions { engine: memcached }';
  const before = await exported(valkey);
  const later = await exported(memcached, {}, await exported(memcached, {}, before));
  expect(rootOf(later)).toMatch(
    /from = module.sessions.aws_elasticache_replication_group.persistent\[0\]\n +to += (.*)\n\}\n\nremoved \{\n +from = \1\n/,
  );
  expect(rootOf(await exported(valkey, {}, later))).not.toContain('removed {');
  expect(rootOf(await exported('cache sessions', {}, before))).not.toContain('removed {');
});

test('a component can have the name of a shared module', async () => {
  const labels = rootOf(await exported('app_server shared\napp_server cluster')).match(/(?<=^module ")[\w-]+/gm);
  expect(labels).toEqual(['shared', 'network', 'existing_network', 'cluster', 'shared-component', 'cluster-component']);
});

describe('the configuration file', () => {
  const read = (terraform: unknown) => configurationOf('file:///a.arch', () => Promise.resolve(JSON.stringify({ terraform })));

  test('has the settings, and its schema has the roles', async () => {
    const settings = { ...OWN, vpc: 'existing', expose: ['*'] };
    expect(await read(settings)).toEqual({ severities: {}, terraform: settings, findings: [] });
    const schema = JSON.parse(readFileSync('syntaxes/archrc.schema.json', 'utf8'));
    expect(schema.properties.terraform.properties.modules.propertyNames.enum).toEqual(TERRAFORM_ROLES);
  });

  test.each(['flat', 'modules'])('opens with the layout %s of a stored file, which has no effect', async (layout) => {
    expect(await read({ ...OWN, layout })).toEqual(await read(OWN));
  });

  test.each([
    [{ modules: { servce: { source: './a' } } }, 'did you mean `service`'],
    [{ modules: { service: {} } }, 'needs a `source`'],
    [{ modules: { service: { source: '../a/b/c', version: '1.0' } } }, 'Only a module of a registry'],
    [{ expose: 'vpc' }, 'is a list'],
  ])('rejects %j', async (terraform, message) => {
    expect((await read(terraform)).findings).toMatchObject([{ severity: 'error', message: expect.stringContaining(message) }]);
  });
});

test('a domain without fine-grained access control publishes no audit logs, which AWS would reject', async () => {
  const domain = built(await exported('search_engine docs')).text('aws_opensearch_domain');
  expect(domain).toContain('SEARCH_SLOW_LOGS');
  expect(domain).not.toMatch(/advanced_security_options|AUDIT_LOGS/);
});
