/** Terraform and the CDK build the same system: each resource has a counterpart with equal settings, or the difference has a listed reason. */
import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import type { ExportFile } from '../../src/features/export/index.js';
import { has } from '../support/platform.js';
import { toolOptions, type Design } from './designs.js';
import { differencesBetween, type Difference } from './parity/compare.js';
import { comparedDesigns, stacksOf, stateOf } from './parity/deployments.js';
import { resourcesOfState } from './parity/from-state.js';
import { resourcesOfStacks } from './parity/from-templates.js';
import { unexplained, unusedReasons } from './parity/reasons.js';
import { TERRAFORM } from './terraform/run.js';

const LIBRARY = 'src/features/export/targets/terraform/library';

async function differencesOf(design: Design): Promise<Difference[]> {
  const [state, stacks] = await Promise.all([stateOf(design), stacksOf(design)]);
  return differencesBetween(resourcesOfState(state), resourcesOfStacks(stacks));
}

type Mutation = readonly [what: string, tool: Difference['only'], from: RegExp, to: string, type: string, path: string];

const MUTATIONS: readonly Mutation[] = [
  [
    'an omitted argument with opposite defaults',
    'terraform',
    /^ +sign_up += false$/m,
    '',
    'aws_cognito_user_pool',
    'admin_create_user_config.allow_admin_create_user_only',
  ],
  ['a default of the provider where both omit a setting', 'terraform', /^ +max_message_size .*/m, '', 'aws_sqs_queue', 'max_message_size'],
  ['an argument without a translation', 'terraform', /^ +db_name +=/m, 'network_type = "DUAL"\n$&', 'aws_db_instance', 'network_type'],
  [
    'a reference to another resource',
    'terraform',
    /(kms_master_key_id += var.context).data_key/,
    '$1.logs_key',
    'aws_sqs_queue',
    'kms_master_key_id',
  ],
  ['a missing resource', 'terraform', /resource "aws_flow_log" "this" \{/, '$&\ncount = 0', 'aws_flow_log', ''],
  ['a wider permission', 'terraform', /"ecr:GetAuthorizationToken"/, '$&, "s3:*"', 'aws_iam_role', 'policy'],
  [
    'another value in a nested block',
    'cdk',
    /'mode=1777'/,
    "'mode=755'",
    'aws_ecs_task_definition',
    'container_definitions.linux_parameters.tmpfs.mount_options',
  ],
  ['a lost final snapshot', 'cdk', /RemovalPolicy\.SNAPSHOT/, 'RemovalPolicy.DESTROY', 'aws_db_instance', 'skip_final_snapshot'],
  [
    'a missing custom resource',
    'cdk',
    /restrictDefaultSecurityGroup: true/,
    'restrictDefaultSecurityGroup: false',
    'aws_default_security_group',
    '',
  ],
  [
    'a value that a reason does not cover',
    'cdk',
    /assignPublicIp: false/,
    'assignPublicIp: true',
    'aws_ecs_service',
    'network_configuration.assign_public_ip',
  ],
];

function mutated(design: Design, tool: Difference['only']): ExportFile[] {
  const own = MUTATIONS.filter(([, of]) => of === tool);
  return design[tool].map((file) => ({ ...file, text: own.reduce((text, [, , from, to]) => text.replace(from, to), file.text) }));
}

if (has(TERRAFORM)) {
  const all = await comparedDesigns();
  const [small] = all;
  const found = new Map<Design, Promise<Difference[]>>();
  const compared = (design: Design): Promise<Difference[]> => {
    if (!found.has(design)) found.set(design, differencesOf(design));
    return found.get(design)!;
  };

  for (const design of all)
    test(`both tools build the same system for ${design.name}`, design === small ? {} : toolOptions(design.name), async () => {
      expect(unexplained(await compared(design))).toEqual([]);
    });

  test('a search domain on burstable instances has no Auto-Tune, which AWS would refuse', async () => {
    const domain = (await stateOf(small)).find(({ type }) => type === 'aws_opensearch_domain');
    expect(domain?.configured).toMatchObject({ cluster_config: [{ instance_type: 't3.small.search' }], auto_tune_options: [] });
  });

  describe('All designs together', { tags: 'release' }, () => {
    const differences: Difference[] = [];
    beforeAll(async () => {
      for (const design of all) differences.push(...(await compared(design)));
    });

    test('use each listed reason', () => {
      expect(unusedReasons(differences)).toEqual([]);
      expect(unusedReasons(differences.filter(({ type }) => type !== 'aws_kms_alias'))).toHaveLength(1);
    });

    test('have each type of resource of the modules', async () => {
      const built = new Set((await Promise.all(all.map(stateOf))).flat().map(({ type }) => type));
      const files = readdirSync(LIBRARY, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.tf'));
      const declared = files.flatMap((file) => readFileSync(`${LIBRARY}/${file}`, 'utf8').match(/(?<=^resource ")\w+/gm) ?? []);
      expect([...built]).toEqual(expect.arrayContaining(declared));
    });

    test('keep the password of a removed database with both tools', () => {
      const masters = differences.filter(({ resource }) => resource.includes('.aws_secretsmanager_secret.master['));
      const having = (path: string, value: string): string[] =>
        masters.filter((each) => each.path === path && each.value === value).map(({ resource }) => resource);
      expect(masters).not.toEqual([]);
      expect(having('deletion_policy', 'RetainExceptOnCreate')).toEqual(having('recovery_window_in_days', '30'));
    });
  });

  describe('The comparison', () => {
    let differences: Difference[];
    beforeAll(async () => {
      differences = unexplained(
        await differencesOf({
          architecture: small.architecture,
          plan: small.plan,
          name: 'sign_in-mutated',
          terraform: mutated(small, 'terraform'),
          cdk: mutated(small, 'cdk'),
        }),
      );
    });

    test.each(MUTATIONS)('finds %s', (_what, _tool, _from, _to, type, path) => {
      expect(differences).toContainEqual(expect.objectContaining({ type, path }));
    });
  });
}
