/** Exports with existing components, and systems that take each other's outputs. */
import { describe, expect, test } from 'vitest';
import { draftOf, exportArchitecture, type ExportFile } from '../../src/features/export/index.js';
import type { Architecture } from '../../src/model/index.js';
import { design } from '../features/export/design.js';
import { marketplace, twoSystems } from '../features/export/parts.js';
import { has } from '../support/platform.js';
import { isExhaustive } from '../support/sample.js';
import { checkTypes, synthesise, writeProject, type Project, type Synthesis } from './cdk/check.js';
import { checkFormat } from './terraform/check.js';
import { evaluatedState } from './terraform/evaluated-state.js';
import type { Resource } from './terraform/facts.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM, terraformRun, writeFiles } from './terraform/run.js';

const [whole, existing, market] = [await design(twoSystems()), await design(twoSystems('existing: on')), await marketplace()];
const GIVEN_GROUP = 'sg-0123456789abcdef0';
const LOCKS = { address: 'etcd.internal:2379', cidr: '10.9.0.0/24' };

const within = (folder: string, files: readonly ExportFile[]): ExportFile[] =>
  files.map(({ path, text }) => ({ path: `${folder}/${path}`, text }));
const shown = (files: readonly ExportFile[], language: string): string =>
  new RegExp(`\`\`\`${language}\n([^]*?)\`\`\``).exec(files.find(({ path }) => path === 'README.md')!.text)![1]!;

if (has(TERRAFORM)) {
  const valuesOf = (resources: readonly Resource[], type: string): Record<string, any>[] =>
    resources.filter((each) => each.type === `aws_${type}`).map(({ values }) => values);

  /** Applies the calls in the READMEs of all systems as one root module. */
  async function applied(architecture: Architecture): Promise<readonly Resource[]> {
    const modules = new Map(architecture.systems!.map(({ id }) => [id, exportArchitecture(architecture, 'terraform', null, {}, id).files]));
    expect((await checkFormat(modules)).stdout).toBe('');
    const main = ['provider "aws" { region = "eu-west-1" }', ...[...modules.values()].map((files) => shown(files, 'hcl'))].join('\n');
    const root = [{ path: 'main.tf', text: main }, ...[...modules].flatMap(([id, files]) => within(id, files))];
    if (!isExhaustive) return evaluatedState(root).resources;
    const run = await terraformRun(root);
    try {
      expect((await run.terraform('init', '-input=false', '-no-color')).stderr).toBe('');
      expect((await run.terraform('apply', '-auto-approve', '-input=false', '-no-color')).stderr).toBe('');
      return run.resources();
    } finally {
      await run.stop();
    }
  }

  describe('Terraform', () => {
    test('connects to existing and left-out components', async () => {
      const values = { path: 'locks.auto.tfvars.json', text: JSON.stringify({ locks_connection: LOCKS }) };
      const resources = await terraformResources([...exportArchitecture(existing, 'terraform').files, values]);
      expect(resources.filter(({ type }) => /^aws_(?:db|lb|msk|dynamodb|efs|docdb)/.test(type))).toEqual([]);
      expect(valuesOf(resources, 'vpc_security_group_egress_rule')).toContainEqual(
        expect.objectContaining({ cidr_ipv4: LOCKS.cidr, to_port: 2379 }),
      );
      expect(valuesOf(resources, 'vpc_security_group_ingress_rule')).toContainEqual(
        expect.objectContaining({ security_group_id: GIVEN_GROUP, to_port: 5432 }),
      );
      expect(valuesOf(resources, 'ecs_task_definition')[0]!.container_definitions).toContain('db.example.com:5432');
      expect(valuesOf(resources, 'ecs_task_definition')[0]!.container_definitions).toContain("endpoint: 'https://numbers.example.com'");
    });

    test('applies two systems that call each other', async () => {
      const resources = await applied(whole);
      const web = valuesOf(resources, 'ecs_service').find(({ name }) => name === 'web')!;
      expect(valuesOf(resources, 'lb_target_group').map(({ arn }) => arn as string)).toContain(web.load_balancer[0].target_group_arn);
      const policies = JSON.stringify(valuesOf(resources, 'iam_role_policy'));
      expect(policies).toContain(`${valuesOf(resources, 'opensearch_domain')[0]!.arn}/*`);
      expect(policies).not.toContain('*/*');
    });

    test.each(['back', 'front'])('applies the first step of %s without the other system', { tags: 'release' }, async (id) => {
      const { files } = exportArchitecture(whole, 'terraform', null, {}, id);
      const call = shown(files, 'hcl').replace(/= module\..*/g, '= null');
      const text = `provider "aws" { region = "eu-west-1" }\n${call}\noutput "first" { value = module.${id}.first_step }`;
      const [target] = /-target=[\w.]+/.exec(files.find(({ path }) => path === 'README.md')!.text)!;
      const run = await terraformRun([{ path: 'main.tf', text }, ...within(id, files)]);
      try {
        await run.terraform('init', '-input=false');
        expect((await run.terraform('apply', '-auto-approve', '-input=false', '-no-color', target)).stderr).toBe('');
        expect((await run.terraform('output', '-json', 'first')).stdout).toMatch(/"security_group_id":"[^"]/);
      } finally {
        await run.stop();
      }
    });

    test('applies the systems of the marketplace, with their own names and tags', { tags: 'release' }, async () => {
      const resources = await applied(market);
      const named = resources.filter(({ values }) => String(values.name).includes('-prod'));
      expect(new Set(named.map(({ type, values }) => `${type} ${String(values.name)}`)).size).toBe(named.length);
      const projects = resources.flatMap(({ values }) => (values.tags ? [(values.tags as Record<string, string>).Project] : []));
      expect(new Set(projects)).toEqual(new Set(market.systems!.map(({ id }) => `marketplace-${id}`)));
      const paid = valuesOf(resources, 'sqs_queue').find(({ name }) => String(name).endsWith('-paid'))!;
      const ordering = valuesOf(resources, 'ecs_task_definition').find(({ family }) => String(family).endsWith('-ordering'))!;
      expect(ordering.container_definitions).toContain(paid.url);
    });
  });
}

describe('The CDK', () => {
  const projectOf = (name: string, architecture: Architecture, system?: string): Project & { readonly files: readonly ExportFile[] } => {
    const { exported, plan } = draftOf(architecture, 'cdk', null, {}, system);
    return { ...writeProject(name, exported.files, plan!), files: exported.files };
  };

  /** An app with a VPC and the lines in the READMEs of these systems. */
  function together(name: string, architecture: Architecture, systems: readonly string[]): Project[] {
    const parts = systems.map((id) => projectOf(`${name}/bin/${id}`, architecture, id));
    const lines = parts.map(({ files }) => shown(files, 'ts').split('\n'));
    for (const { folder, context } of parts)
      writeFiles(folder, [{ path: 'cdk.json', text: JSON.stringify({ context: { ...context, existing: {} } }) }]);
    const text = `import { App, Stack, Validations } from 'aws-cdk-lib';
      import * as ec2 from 'aws-cdk-lib/aws-ec2';
      import { AwsSolutionsChecks } from 'cdk-nag';
      ${lines.map(([line]) => line).join('\n')}
      const app = new App();
      const base = new Stack(app, 'base', { env: { region: 'eu-west-1' } });
      const vpc = new ec2.Vpc(base, 'Vpc', { availabilityZones: ['eu-west-1a', 'eu-west-1b', 'eu-west-1c'], flowLogs: { All: {} } });
      ${[...lines.map((each) => each[2]), ...lines.flatMap((each) => each.slice(3))].join('\n')}
      Validations.of(app).addPlugins(new AwsSolutionsChecks(app));
      app.synth();`;
    const folder = parts[0]!.folder.replace(/.bin.\w+$/, '');
    writeFiles(folder, [{ path: 'bin/app.ts', text }]);
    return [...parts, { folder, context: { '@aws-cdk/core:defaultCrossStackReferences': 'strong' } }];
  }

  const propertiesOf = ({ templates }: Synthesis, type: string): Record<string, any>[] =>
    templates
      .flatMap(({ Resources }) => Object.values(Resources))
      .flatMap((each) => (each.Type === `AWS::${type}` ? each.Properties! : []));

  /** The names of the variables of `web`, the descriptions of the rules between groups, and the actions of `web` and `handler`. */
  function contractOf(synthesis: Synthesis): { variables: string[]; rules: string[]; actions: Set<string> } {
    const web = propertiesOf(synthesis, 'ECS::TaskDefinition').find((task) => task.ContainerDefinitions[0].Name === 'web')!
      .ContainerDefinitions[0];
    const policies = propertiesOf(synthesis, 'IAM::Policy').filter(({ PolicyName }) => /^(?:Web|Handler)/.test(String(PolicyName)));
    return {
      variables: [...web.Environment, ...web.Secrets].map(({ Name }) => Name as string).sort(),
      rules: propertiesOf(synthesis, 'EC2::SecurityGroupIngress')
        .map(({ Description, ToPort }) => `${Description} ${ToPort}`)
        .filter((text) => /web|handler|pages/.test(text))
        .sort(),
      actions: new Set(
        policies.flatMap(({ PolicyDocument }) => (PolicyDocument.Statement as { Action: string[] }[]).flatMap(({ Action }) => Action)),
      ),
    };
  }

  test('synthesises the first step of a system without the other one', { tags: 'release' }, async () => {
    const back = projectOf('parts-first', whole, 'back');
    const [first] = await synthesise([{ ...back, context: { ...back.context, connections: {}, firstStep: 'true' } }]);
    expect(first!.error).toBeNull();
    expect(JSON.stringify(first!.templates)).toContain('DbConnection');
  });

  test('gives callers the same variables, rules and permissions across each border', { tags: 'release' }, async () => {
    const given = projectOf('parts-existing', existing);
    const examples = given.context.connections as Record<string, object>;
    const keyed = {
      ...examples,
      locks: LOCKS,
      jobs: { ...examples.jobs, kmsKeyArn: 'arn:aws:kms:eu-west-1:123456789012:key/00000000-0000-0000-0000-000000000000' },
    };
    const pair = together('parts-pair', whole, ['back', 'front']);
    const shop = together('parts-market', market, ['fulfilment', 'checkout', 'storefront']);
    expect((await checkTypes([given, ...pair, ...shop])).stdout).toBe('');
    const results = await synthesise([
      projectOf('parts-whole', whole),
      { ...given, context: { ...given.context, connections: keyed } },
      pair.at(-1)!,
      shop.at(-1)!,
      shop[1]!,
    ]);
    expect(results.map(({ error, said }) => `${error ?? ''}${said}`)).toEqual(['', '', '', '', '']);
    const [built, connected, divided, , alone] = results;
    const expected = contractOf(built!);
    // A stream beyond the border has no queue for dead letters.
    expect(expected.actions.delete('sqs:SendMessage')).toBe(true);
    expect(contractOf(connected!)).toEqual(expected);
    expect(contractOf(divided!)).toEqual(expected);
    expect(JSON.stringify(divided!.templates)).not.toContain(GIVEN_GROUP);
    expect(propertiesOf(connected!, 'EC2::SecurityGroupEgress')).toContainEqual(
      expect.objectContaining({ CidrIp: LOCKS.cidr, ToPort: 2379 }),
    );
    expect(propertiesOf(connected!, 'ECS::Service')[0]!.LoadBalancers[0].TargetGroupArn).toContain('targetgroup/entry');
    expect(propertiesOf(alone!, 'ECS::Service')[0]!.ServiceConnectConfiguration.Namespace).toContain('namespace/ns-');
    const [missing] = await synthesise([{ ...given, context: { ...given.context, connections: { ...keyed, db: {} } } }]);
    expect(missing!.error).toContain('Set "connections.db.hosts"');
  });
});
