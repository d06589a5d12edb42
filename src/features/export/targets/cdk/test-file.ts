import { isAurora } from '../../../../catalogue/aws-resources/database-cluster.js';
import { code, object, type Code } from './code.js';
import { exampleVpcs } from './system.js';
import { connectionsContext } from './connections.js';
import type { Plan, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import type { ExportFile } from '../../output/files.js';
import { textContext } from './text-settings.js';
import { printCode } from './print.js';
import { quote } from '../../output/javascript.js';
import { domainsOf } from './project.js';
import { camel } from '../../output/javascript.js';
import { programContext } from './program.js';

/** Tests of the exported project, which compare its templates with the design. */
export function testFile(plan: Plan): ExportFile {
  const context = {
    images: plan.regions.flatMap(({ code, services, managed }) =>
      [...services, ...managed.filter(({ is }) => is === 'function')].map(
        ({ origin }) => [camel(origin.key), `123456789012.dkr.ecr.${code}.amazonaws.com/image:1.0.0`] as const,
      ),
    ),
    domains: domainsOf(plan, 'example.com'),
    certificates: plan.regions.flatMap(({ balancers, code }) =>
      balancers.flatMap(({ origin, certificate }) =>
        certificate?.from === 'given'
          ? [[camel(origin.key), `arn:aws:acm:${code}:123456789012:certificate/00000000-0000-0000-0000-000000000000`] as const]
          : [],
      ),
    ),
    cidrs: plan.regions.map(({ key, network }) => [camel(key), network.cidr] as const),
    ...textContext(plan, 'examples'),
  };
  const record = (entries: readonly (readonly [string, string])[]): string =>
    entries.length === 0
      ? '{}'
      : `{\n${entries.map(([key, value]) => `    ${/^[a-z_$][\w$]*$/i.test(key) ? key : quote(key)}: ${quote(value)},\n`).join('')}  }`;
  const lists = Object.entries(context)
    .map(([name, entries]) => `  ${name}: ${record(entries)},\n`)
    .join('');
  const secrets = programContext(plan, 'examples');
  const inputs = Object.entries({ ...connectionsContext(plan, 'examples'), ...exampleVpcs(plan) }).map(
    ([name, value]) => `  ${name}: ${printCode(literalOf(value), 1, name.length + 4, 1)},\n`,
  );
  return {
    path: 'test/stacks.test.ts',
    text: `import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { App, Stack, Validations } from 'aws-cdk-lib';
import { Template } from 'aws-cdk-lib/assertions';
import { AwsSolutionsChecks } from 'cdk-nag';
import { readConfig } from '../lib/config';
import { addStacks } from '../lib/stacks';

const settings = JSON.parse(readFileSync(join(__dirname, '../cdk.json'), 'utf8')) as { context: object };
/** The settings that come from cdk.json. The others have example values. */
const OWN = /^(@aws-cdk.*|account|assumeRoleArn|permissionsBoundary|namePrefix)$/;

const context = {
  ...Object.fromEntries(Object.entries(settings.context).filter(([name]) => OWN.test(name))),
  '@aws-cdk/aws-s3:serverAccessLogsUseBucketPolicy': true,
  '@aws-cdk/core:validateAgainstDefaultRules': true,
  environment: 'test',
${lists}${inputs.join('')}${secrets ? `  programs: ${JSON.stringify(secrets.programs)},\n` : ''}};

type Properties = Record<string, unknown>;

const app = new App({ context });
addStacks(app, readConfig(app))${plan.system === undefined ? '' : '.connect()'};
// An error of cdk-nag or of the CDK's validation stops the synthesis, and so fails the tests.
Validations.of(app).addPlugins(new AwsSolutionsChecks(app));
const templates = app.node.children.filter(Stack.isStack).map((stack) => Template.fromStack(stack));

/** Properties of all resources of a type, in all stacks. */
function all(type: string): Properties[] {
  return templates.flatMap((template) =>
    Object.values(template.findResources(type)).map((resource) => (resource.Properties ?? {}) as Properties),
  );
}

${testsOf(plan).join('\n\n')}
`,
  };
}

/** Texts, lists of texts and objects of them, as code. */
function literalOf(value: object | string): Code {
  if (typeof value === 'string' || Array.isArray(value)) return code(value as string | string[]);
  return object(Object.entries(value as Record<string, object | string>).map(([name, each]) => [name, literalOf(each)]));
}

function testsOf(plan: Plan): string[] {
  const count = (of: (region: RegionPlan) => number): number => plan.regions.reduce((sum, region) => sum + of(region), 0);
  const services = count((region) => region.services.filter(({ scheduled }) => !scheduled).length);
  const instances = count((region) => region.databases.reduce((sum, each) => sum + each.shards.length * (1 + each.replicas), 0));
  const primaries = count((region) => region.databases.reduce((sum, each) => sum + (each.follows ? 0 : each.shards.length), 0));
  const withDeletionProtection = count((region) => region.databases.reduce((sum, each) => sum + each.shards.length, 0));
  const hasAurora = plan.regions.some(({ databases }) => databases.some(isAurora));
  const stores = hasAurora ? 'stores' : 'instances';
  const open = count((region) => region.access.filter(({ from }) => from.party === 'internet').length);
  const replicated = count((region) => region.caches.filter(({ engine }) => engine === 'valkey').length);
  return [
    test('Only load balancers accept connections from the internet', [
      `const rules = [`,
      `  ...all('AWS::EC2::SecurityGroupIngress'),`,
      `  ...all('AWS::EC2::SecurityGroup').flatMap((group) => (group.SecurityGroupIngress ?? []) as Properties[]),`,
      `];`,
      `assert.equal(rules.filter((rule) => rule.CidrIp === '0.0.0.0/0').length, ${open});`,
    ]),
    ...(services > 0
      ? [
          test('Services run in private subnets and roll back failed deployments', [
            `const services = all('AWS::ECS::Service');`,
            `assert.equal(services.length, ${services});`,
            `for (const service of services) {`,
            `  const { DeploymentConfiguration, NetworkConfiguration } = service as Record<string, Record<string, Properties>>;`,
            `  assert.equal(NetworkConfiguration?.AwsvpcConfiguration?.AssignPublicIp, 'DISABLED');`,
            `  assert.equal(DeploymentConfiguration?.DeploymentCircuitBreaker?.Rollback, true);`,
            `}`,
          ]),
        ]
      : []),
    ...(instances > 0
      ? [
          test('Databases are encrypted and private, and only read replicas have no deletion protection', [
            `const instances = all('AWS::RDS::DBInstance');`,
            `assert.equal(instances.length, ${instances});`,
            ...(hasAurora ? [`const stores = [...instances, ...all('AWS::RDS::DBCluster')];`] : []),
            `assert.equal(${stores}.filter((instance) => instance.StorageEncrypted === true).length, ${primaries});`,
            `assert.equal(${stores}.filter((instance) => instance.DeletionProtection === true).length, ${withDeletionProtection});`,
            `for (const instance of instances) assert.equal(instance.PubliclyAccessible, false);`,
          ]),
        ]
      : []),
    ...(replicated > 0
      ? [
          test('Caches are encrypted at rest and in transit', [
            `const groups = all('AWS::ElastiCache::ReplicationGroup');`,
            `assert.equal(groups.length, ${replicated});`,
            `for (const group of groups) {`,
            ...(count(({ caches }) => caches.filter(({ follows }) => follows).length) > 0
              ? ['  // A secondary inherits both settings.', '  if (group.GlobalReplicationGroupId) continue;']
              : []),
            `  assert.equal(group.AtRestEncryptionEnabled, true);`,
            `  assert.equal(group.TransitEncryptionEnabled, true);`,
            `}`,
          ]),
        ]
      : []),
  ];
}

function test(name: string, lines: readonly string[]): string {
  return [`test(${quote(name)}, () => {`, ...lines.map((line) => `  ${line}`), '});'].join('\n');
}
