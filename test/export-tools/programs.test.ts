// The containers that Terraform and the CDK create, with all inputs of the programs set, beside those of Compose and Kubernetes.
import { beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { plan } from '../../src/catalogue/aws-plan/plan.js';
import { exportArchitecture, type ExportFile } from '../../src/features/export/index.js';
import { composeVariables, kubernetesVariables } from '../features/export/targets/compose/containers.js';
import { design } from '../features/export/design.js';
import { has, needs } from '../support/platform.js';
import { synthesise, writeProject, type Synthesis } from './cdk/check.js';
import { PROGRAMS } from './program-designs.js';
import { checkFormat, checkTerraform } from './terraform/check.js';
import type { Loose, Resource } from './terraform/facts.js';
import { terraformResources } from './terraform/resources.js';
import { TERRAFORM } from './terraform/run.js';

const ARN = 'arn:aws:secretsmanager:us-east-1:123456789012:secret:own-AbCdEf';
const LOKI = 'https://loki.example.com:443';
const TEMPO = 'http://tempo.example.com:4318';
const architecture = await design(PROGRAMS);

interface Settings {
  readonly env?: object;
  readonly secrets: object;
  readonly releaseParameter?: string;
}

const SETTINGS: Readonly<Record<string, Settings>> = {
  web: { env: { LOG_LEVEL: 'debug', STAGE: 'test' }, secrets: { SIGNING_KEY: ARN, FURTHER: ARN }, releaseParameter: '/releases/web' },
  mailer: { env: { SENDER: 'test' }, secrets: { SMTP_KEY: ARN }, releaseParameter: '/releases/mailer' },
};

const EXPOSED = Object.keys(SETTINGS).flatMap((key) => [`${key}_env`, `${key}_secrets`, `${key}_release_parameter`]);

function filesWith(programs: typeof SETTINGS): ExportFile[] {
  const values = Object.entries(programs).flatMap(([key, { env, secrets, releaseParameter }]) => [
    [`${key}_env`, env],
    [`${key}_secrets`, secrets],
    [`${key}_release_parameter`, releaseParameter],
  ]);
  const file = {
    path: 'programs.auto.tfvars.json',
    text: JSON.stringify({ ...Object.fromEntries(values), lines_endpoint: LOKI, spans_endpoint: TEMPO }),
  };
  return [...exportArchitecture(architecture, 'terraform', null, { terraform: { expose: EXPOSED } }).files, file];
}

async function synthesised(programs: typeof SETTINGS): Promise<Synthesis> {
  const project = writeProject('programs-set', exportArchitecture(architecture, 'cdk').files, plan(architecture));
  return (await synthesise([{ ...project, context: { ...project.context, programs, linesEndpoint: LOKI, spansEndpoint: TEMPO } }]))[0]!;
}

/** Values that AWS resolves are the text of their expression. */
interface Deployed {
  readonly image: string;
  readonly variables: Record<string, string>;
  readonly secrets: Record<string, string>;
  readonly lambda: { readonly image: string; readonly command: unknown; readonly variables: object };
  readonly logOptions: object;
  readonly collector: string;
  readonly policies: string[];
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));
const byName = (all: Loose[], name: string, value: string) => Object.fromEntries(all.map((each) => [each[name], textOf(each[value])]));

function inTerraform(resources: readonly Resource[]): Deployed {
  const all = (type: string): Loose[] => resources.filter((each) => each.type === type).map(({ values }) => values);
  const [web = {}, , collector] = all('aws_ecs_task_definition')
    .map((each) => JSON.parse(each.container_definitions as string) as Loose[])
    .find(([first]) => first?.name === 'web')!;
  const lambda = all('aws_lambda_function')[0]!;
  return {
    image: web.image,
    logOptions: web.logConfiguration.options,
    collector: collector!.environment[0].value,
    variables: byName(web.environment, 'name', 'value'),
    secrets: byName(web.secrets, 'name', 'valueFrom'),
    lambda: { image: lambda.image_uri, command: lambda.image_config[0].command, variables: lambda.environment[0].variables },
    policies: all('aws_iam_role_policy').map(textOf),
  };
}

function inCdk({ templates, error, said }: Synthesis): Deployed {
  expect([error, said]).toEqual([null, '']);
  const resources = templates.flatMap(({ Resources }) => Object.values(Resources) as Loose[]);
  const all = (type: string): Loose[] => resources.filter(({ Type }) => Type === type).map(({ Properties }) => Properties as Loose);
  const [web = {}, , collector] = all('AWS::ECS::TaskDefinition')
    .map((each) => each.ContainerDefinitions as Loose[])
    .find(([first]) => first?.Name === 'web')!;
  const lambda = all('AWS::Lambda::Function').find(({ PackageType }) => PackageType === 'Image')!;
  return {
    image: textOf(web.Image),
    logOptions: web.LogConfiguration.Options,
    collector: collector!.Environment[0].Value['Fn::Join'][1].map(textOf).join(''),
    variables: byName(web.Environment, 'Name', 'Value'),
    secrets: byName(web.Secrets, 'Name', 'ValueFrom'),
    lambda: { image: textOf(lambda.Code.ImageUri), command: lambda.ImageConfig.Command, variables: lambda.Environment.Variables },
    policies: all('AWS::IAM::Policy').map(textOf),
  };
}

/** Addresses, and the login of the store that has one everywhere. */
const commonNames = (variables: object): string[] =>
  Object.keys(variables)
    .filter((name) => /(?<!CONSUMER)_ADDRESS$|^[A-Z]+_URL$|^ORDERS_(?:USER|PASSWORD|DATABASE)$|^(?:PORT|PRICE|SIGNING_KEY)$/.test(name))
    .sort();

const TOOLS = [
  { name: 'the CDK', released: /SsmParameterValuereleases/, deploy: async () => inCdk(await synthesised(SETTINGS)) },
  ...(has(TERRAFORM)
    ? [
        {
          name: 'Terraform',
          released: /^aws_ssm_parameter/,
          deploy: async () => inTerraform(await terraformResources(filesWith(SETTINGS))),
        },
      ]
    : []),
];

describe.each(TOOLS)('With $name', ({ deploy, released }) => {
  let deployed: Deployed;
  beforeAll(async () => {
    deployed = await deploy();
  });

  test('a container has the same names as in Compose and Kubernetes', async () => {
    const names = commonNames({ ...deployed.variables, ...deployed.secrets });
    expect(names).toHaveLength(19);
    expect(commonNames(await composeVariables(PROGRAMS, 'web'))).toEqual(names);
    expect(commonNames(await kubernetesVariables(PROGRAMS, 'web'))).toEqual(names);
  });

  test('addresses have ports, and logins are single values', () => {
    const { variables, secrets } = deployed;
    expect(variables).toMatchObject({ PORT: '3000', API_ADDRESS: 'api:80', API_URL: 'http://api:80', SESSIONS_TLS: 'true' });
    expect(variables.ORDERS_ADDRESS?.match(/:5432/g)).toHaveLength(1);
    expect(variables.ORDERS_READ_ADDRESS?.match(/:5432/g)).toHaveLength(plan(architecture).regions[0]!.databases[0]!.replicas);
    expect(secrets.ORDERS_USER).toContain(':username::');
    expect(secrets.PROFILES_PASSWORD).toContain(':password::');
    expect(secrets.SESSIONS_PASSWORD).toMatch(/sessions|secretsmanager/i);
    expect(secrets).not.toHaveProperty('SESSIONS_AUTH_TOKEN');
    expect(['ORDERS_HOSTS', 'ORDERS_TLS'].filter((name) => name in variables)).toEqual([]);
  });

  test('inputs add variables and secrets, and override those of the design', () => {
    expect(deployed.variables).toMatchObject({ LOG_LEVEL: 'debug', STAGE: 'test', PRICE: '$5' });
    expect(deployed.secrets).toMatchObject({ SIGNING_KEY: ARN, FURTHER: ARN });
    expect(deployed.lambda).toMatchObject({ command: ['mail.handler'], variables: { SENDER: 'test', SMTP_KEY_ARN: ARN } });
    expect(deployed.policies.filter((policy) => policy.includes(ARN))).toHaveLength(2);
  });

  test('telemetry goes to the given stores and to the workspace', () => {
    expect(deployed.logOptions).toMatchObject({ Name: 'loki', host: 'loki.example.com', port: '443', tls: 'on' });
    const config = parse(deployed.collector) as Loose;
    expect(deployed.variables.OTEL_EXPORTER_OTLP_ENDPOINT).toBe(`http://${config.receivers.otlp.protocols.http.endpoint}`);
    expect(config).toMatchObject({
      receivers: { 'prometheus/samples': { config: { scrape_configs: [{ job_name: 'web', scrape_interval: '15s' }] } } },
      processors: { tail_sampling: { decision_wait: '5000ms' } },
      exporters: { otlphttp: { endpoint: TEMPO }, 'prometheusremotewrite/samples': { endpoint: expect.stringMatching(/remote_write$/) } },
    });
    for (const section of ['receivers', 'processors', 'exporters']) {
      const used = Object.values<Loose>(config.service.pipelines).flatMap((pipeline) => pipeline[section]);
      expect(new Set(used)).toEqual(new Set(Object.keys(config[section])));
    }
  });

  test('the released image replaces those of the design and of the input', () => {
    expect(deployed.image).toMatch(released);
    expect(deployed.lambda.image).toMatch(released);
  });
});

if (has(TERRAFORM))
  test('A root with the inputs of its programs is formatted', async () => {
    expect(await checkFormat(new Map([['programs', filesWith(SETTINGS)]]))).toMatchObject({ code: 0, stdout: '' });
  });

const clash = { ...SETTINGS, web: { ...SETTINGS.web!, env: { ORDERS_PASSWORD: 'x' } } };
const both = { ...clash, mailer: { secrets: {} } };

test('The CDK refuses a generated name and a missing secret', async () => {
  expect((await synthesised(clash)).error).toContain('sets ORDERS_PASSWORD');
  expect((await synthesised(both)).error).toContain('for SMTP_KEY');
});

test('Terraform refuses a generated name and a missing secret', { tags: 'release' }, async () => {
  needs(TERRAFORM);
  const { stderr } = (await checkTerraform(filesWith(both), 'build')).plan;
  expect(stderr).toContain('that of a generated variable');
  expect(stderr).toContain('The design needs SMTP_KEY');
});
