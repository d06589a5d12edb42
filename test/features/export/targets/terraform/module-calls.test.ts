import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { startExport } from '../../../../../src/api/export.js';
import { NO_PREVIOUS_EXPORT } from '../../../../../src/catalogue/plan-parts/previous-export.js';
import { configurationOf } from '../../../../../src/features/checks/index.js';
import { exportArchitecture, reconcile, type Exported } from '../../../../../src/features/export/index.js';
import { MODULES } from '../../../../../src/features/export/targets/terraform/generated/library.js';
import type { Block } from '../../../../../src/features/export/targets/terraform/syntax/hcl.js';
import { terraformModule } from '../../../../../src/features/export/targets/terraform/index.js';
import { modularFolder } from '../../../../../src/features/export/targets/terraform/roles/folder.js';
import { textOf } from '../../../../../src/features/export/targets/terraform/roles/printed.js';
import { TERRAFORM_ROLES, type TerraformSettings } from '../../../../../src/model/terraform-settings.js';
import { recordOf } from '../../../../compatibility/upgrades/folders.js';
import { designs } from '../../../../export-tools/designs.js';
import { exampleText } from '../../../../support/examples.js';
import { inputsOf } from '../../../../../src/features/export/targets/terraform/roles/library.js';
import { design } from '../../design.js';
import { manifestOf } from './layout.js';

const FIRST = exampleText('first.arch');
const OWN: TerraformSettings = { modules: { sql_database: { source: 'acme/database/aws', version: '~> 2.1' } } };

async function exported(text: string, terraform: TerraformSettings = {}, last?: Exported): Promise<Exported> {
  const options = { target: 'terraform', previous: last ? manifestOf(last) : null, decisions: { terraform } } as const;
  return (await startExport({ architecture: await design(text, 'first.arch') }, options)).draft;
}

const rootOf = ({ files }: Pick<Exported, 'files'>): string =>
  files.flatMap(({ path, text }) => (/^[^/]+\.tf$/.test(path) ? text : [])).join('');
const modulesOf = ({ files }: Exported): string[] => files.flatMap(({ path }) => /^modules\/(\w+)\/main/.exec(path)?.[1] ?? []);
const interfaceOf = (of: Exported): string[] => rootOf(of).match(/^(?:variable|output) "\w+"/gm) ?? [];
const first = await exported(FIRST, { layout: 'modules' });

test('the root of the first example has only calls, in at most 385 lines with the inputs of an account', () => {
  expect(rootOf(first).trimEnd().split('\n').length).toBeLessThanOrEqual(385);
  expect(rootOf(first)).not.toMatch(/^(?:resource|data) /m);
});

test('only the modules in use are written', async () => {
  expect(modulesOf(await exported('message_queue jobs { engine: sqs }'))).toEqual(['shared', 'queue', 'alarms']);
});

describe('in the designs of the proof', async () => {
  const previous = { retained: [], places: [], providers: [], paths: [], modules: [], components: [] };
  const all = (await designs()).map(({ plan }) =>
    terraformModule(plan, '', previous, modularFolder({ layout: 'modules' }, NO_PREVIOUS_EXPORT, true)),
  );

  test('each file of a module has one text', () => {
    const files = all.flatMap((each) => each.files.filter(({ path }) => path.startsWith('modules/')));
    expect(new Set(files.map(({ path, text }) => path + text)).size).toBe(new Set(files.map(({ path }) => path)).size);
  });

  test('the root declares each variable and local that it uses', () => {
    for (const root of all.map(rootOf)) {
      expect(root.match(/(?<=\bvar\.)\w+/g)?.filter((name) => !root.includes(`variable "${name}"`))).toEqual([]);
      expect(root.match(/(?<=\blocal\.)\w+/g)?.filter((name) => !root.includes(`\n  ${name} `))).toEqual([]);
    }
  });

  test('each component has a call', () => {
    const missing = all.flatMap(({ layout: { calls } }) => {
      const { regions, domains } = calls[0]!.calls.scope.plan;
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
      return [...plans, ...domains].map(({ origin }) => origin.key).filter((key) => !calls.some(({ id }) => id === key));
    });
    expect(missing).toEqual([]);
  });

  test('a module has each input that its role passes', () => {
    const missing = all
      .flatMap(({ layout }) => layout.calls)
      .flatMap((call) => {
        const passed = call.printed().items.flatMap((item) => (item.is === 'attribute' ? item.name : []));
        return passed
          .filter((name) => !/^(?:source|count|providers)$/.test(name) && !inputsOf(call.role).has(name))
          .map((name) => `${call.role}: ${name}`);
      });
    expect([...new Set(missing)]).toEqual([]);
  });

  test('a module has each output that the root uses', () => {
    const missing = all.flatMap((each) => {
      const roles = new Map(each.layout.calls.map(({ label, role }) => [label, role]));
      const used = [...rootOf(each).matchAll(/\bmodule\.([\w-]+)\.(\w+)/g)];
      return used.flatMap(([path, label, output]) => (MODULES[roles.get(label!)!].outputs.includes(`output "${output}"`) ? [] : path));
    });
    expect(missing).toEqual([]);
  });

  test('a module has each argument and each constant of the printed resources that it replaces', () => {
    const missingIn = (text: string, { items }: Block): string[] =>
      items.flatMap((item) => {
        if (item.is === 'block')
          return new RegExp(`\\b${item.block.type}"? \\{`).test(text) ? missingIn(text, item.block) : item.block.type;
        if (item.is !== 'attribute' || /^(?:count|for_each|provider|depends_on)$/.test(item.name)) return [];
        const values = text.match(new RegExp(`(?<=^ +${item.name} += ).*`, 'gm')) ?? [];
        return values.some((value) => !/^(?:true|false|\d+|"[^$]*")$/.test(value) || value === textOf(item.value)) ? [] : item.name;
      });
    const missing = all.flatMap(({ layout }) => {
      const { taken, blocks } = layout.calls[0]!.calls;
      return [...taken].flatMap(([address, { by, inner }]) => {
        if (inner === '') return [];
        const module = (/^module\.(\w+)/.exec(inner)?.[1] ?? by.role) as keyof typeof MODULES;
        const [, text = ''] = MODULES[module].main.split(`resource "${inner.split('.').slice(-2).join('" "')}"`);
        return missingIn(text.slice(0, text.indexOf('\n}')), blocks.get(address)!).map((name) => `${module}: ${inner} ${name}`);
      });
    });
    expect([...new Set(missing)]).toEqual([]);
  });
});

test('each input has a description and a type, and each output a description', () => {
  for (const { variables, outputs } of Object.values(MODULES)) {
    expect(variables).not.toMatch(/^variable .*\n(?! +description = .*\n +type )/m);
    expect(outputs).not.toMatch(/^output .*\n(?! +description = )/m);
  }
});

describe('a replaced role', () => {
  test('has its source and no files, and is not judged', async () => {
    const replaced = await exported(FIRST, { ...OWN, layout: 'modules' });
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

  test('is named when the layout ignores it', async () => {
    expect((await exported(FIRST, { ...OWN, layout: 'flat' })).warnings).toMatchObject([
      { message: expect.stringContaining('is not used') },
    ]);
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

test('the short root declares the inputs of an account, in each region', async () => {
  const text = 'region eu "eu-west-1" { app_server api  sql_database db }  region us "us-east-2" { app_server edge }';
  const root = rootOf(await exported(text, { layout: 'modules' }));
  const regional = ['kms_key', 'vpc', 'vpc_cidr', 'ecs_cluster'].flatMap((name) => [name, `us_${name}`]);
  for (const name of ['account_id', 'assume_role_arn', 'permissions_boundary', 'name_prefix', ...regional])
    expect([root.includes(`variable "${name}"`), new RegExp(`(?:= |\\()var\\.${name}\\b`).test(root)], name).toEqual([true, true]);
  // A pipeline applies it to a state whose network has no index.
  expect(root).toContain('from = module.network\n  to   = module.network[0]');
});

test('a short folder of 0.6 gets those inputs, keeps its network, and warns once of values that it has ignored', async () => {
  const record = recordOf('portal/0.6');
  const architecture = await design(record.design, 'portal.arch');
  const upgraded = exportArchitecture(architecture, 'terraform', record.modules!['.spandrel.json']);
  const warns = ({ warnings }: Exported): boolean => warnings.some(({ message }) => /now declares .*`kms_key`/.test(message));
  expect([upgraded, exportArchitecture(architecture, 'terraform', manifestOf(upgraded))].map(warns)).toEqual([true, false]);
  expect(rootOf(upgraded)).toContain('from = module.network\n  to   = module.network[0]');
});

describe('a flat folder', async () => {
  const flat = await exported(FIRST, { layout: 'flat' });
  const adopted = await exported(FIRST, { layout: 'modules' }, flat);

  test('stays flat without the setting', async () => {
    expect((await exported(FIRST, {}, flat)).files).toEqual(flat.files);
  });

  test('adopts the modules with its variables and outputs, and keeps its moves', async () => {
    expect(interfaceOf(adopted)).toEqual(interfaceOf(flat));
    expect(rootOf(adopted)).toContain('from = aws_db_instance.db_primary\n  to   = module.db.aws_db_instance.primary["1"]');
    expect(rootOf(adopted)).not.toMatch(/^(?:resource|removed) /m);
    expect(new Set((await exported(FIRST, {}, adopted)).files)).toEqual(new Set(adopted.files));
    await expect(exported(FIRST, { layout: 'flat' }, adopted)).rejects.toThrow('cannot become flat');
  });

  test('passes its state, its variables and its outputs to a new folder without settings', async () => {
    const fresh = await exported(FIRST);
    expect(interfaceOf(fresh)).toEqual(interfaceOf(flat));
    for (const [, type, label] of rootOf(flat).matchAll(/^resource "(\w+)" "(\w+)"/gm))
      expect(rootOf(fresh)).toContain(`from = ${type}.${label}`);
    expect(fresh.warnings).toEqual([]);
    expect(fresh.notes.filter((note) => !first.notes.includes(note))).toEqual([expect.stringContaining('`terraform.layout`')]);
    expect((await exported(FIRST, {}, fresh)).files).toEqual(fresh.files);
  });

  test('has a conflict for an edit of a resource that would move', () => {
    const edited = new Map(flat.files.map(({ path, text }) => [path, text.replace(/(backup_retention_period += )7/, '$135')]));
    expect(reconcile(adopted.files, manifestOf(flat), edited).conflicts).toMatchObject([{ path: 'data.tf' }]);
  });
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

test('only a new folder without `layout` has the variables and the role that version 0.2 needed', async () => {
  const text = `users u { rate: 1/s } dns names "news.org" cdn front load_balancer entry app_server web search_engine docs
    flow f { u -> names -> front -> entry -> web -> docs }`;
  const earlier = /variable "(?:entry_certificate_arn|front_entry_name)"|removed \{\s+from = aws_iam_role.docs_administrators/g;
  expect(rootOf(await exported(text, {}, await exported(text))).match(earlier)).toHaveLength(3);
  expect(rootOf(await exported(text, { layout: 'modules' }))).not.toMatch(earlier);
});

test('a component can have the name of a shared module', async () => {
  const labels = rootOf(await exported('app_server shared\napp_server cluster', { layout: 'modules' })).match(/(?<=^module ")[\w-]+/gm);
  expect(labels).toEqual(['shared', 'network', 'existing_network', 'cluster', 'shared-component', 'cluster-component']);
});

describe('the configuration file', () => {
  const read = (terraform: unknown) => configurationOf('file:///a.arch', () => Promise.resolve(JSON.stringify({ terraform })));

  test('has the settings, and its schema has the roles', async () => {
    const settings = { ...OWN, layout: 'modules', vpc: 'existing', expose: ['*'] };
    expect(await read(settings)).toEqual({ severities: {}, terraform: settings, findings: [] });
    const schema = JSON.parse(readFileSync('syntaxes/archrc.schema.json', 'utf8'));
    expect(schema.properties.terraform.properties.modules.propertyNames.enum).toEqual(TERRAFORM_ROLES);
  });

  test.each([
    [{ modules: { servce: { source: './a' } } }, 'did you mean `service`'],
    [{ modules: { service: {} } }, 'needs a `source`'],
    [{ modules: { service: { source: '../a/b/c', version: '1.0' } } }, 'Only a module of a registry'],
    [{ layout: 'short' }, '`"modules"` or `"flat"`'],
    [{ expose: 'vpc' }, 'is a list'],
  ])('rejects %j', async (terraform, message) => {
    expect((await read(terraform)).findings).toMatchObject([{ severity: 'error', message: expect.stringContaining(message) }]);
  });
});

test('a domain without fine-grained access control publishes no audit logs, which AWS would reject', async () => {
  const root = rootOf(await exported('search_engine docs', { layout: 'flat' }));
  expect(root).toContain('SEARCH_SLOW_LOGS');
  expect(root).not.toMatch(/advanced_security_options|AUDIT_LOGS/);
});
