import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { ComposeService } from '../../../src/features/export/targets/compose/services.js';
import { exportArchitecture, type ExportTarget } from '../../../src/features/export/index.js';
import { exported, find } from './targets/kubernetes/cluster.js';
import { built } from './built/index.js';
import { design } from './design.js';
import { notesOf, only, planned } from './planned.js';

const shop = (url = 'https://api.psp.example/v1'): string => `
  region home "us-east-1" {
    load_balancer entry { tls: terminate }
    app_server api
    app_server other
    function notify
  }
  users people { rate: 5/s }
  external_service psp { url: "${url}" }
  external_service mail { url: "smtp://smtp.mail.example" }
  external_service model
  flow pay { people -> entry -> api -> psp  api -> model  api -> other  api -> notify -> mail }`;

async function filesOf(text: string, target: ExportTarget): Promise<(path: string) => string> {
  const { files } = exportArchitecture(await design(text), target);
  return (path) => files.find((file) => file.path === path)?.text ?? '';
}

test('the plan has no resource for a provider, and one rule for each port that a caller needs', async () => {
  const { services, managed, access } = only(await planned(`${shop()}\ncache seen { in: home }  notify -> seen`));
  expect([...services, ...managed].map(({ origin }) => origin.component)).toEqual(['api', 'other', 'notify']);
  const outwards = access.flatMap(({ from, to, port }) =>
    to.party === 'internet' && from.party === 'component' ? `${from.key}:${port}` : [],
  );
  expect(outwards).toEqual(['api:443', 'other:443', 'notify:443', 'notify:587']);
});

test('Terraform gives only the callers an address and a secret', async () => {
  const file = await filesOf(shop(), 'terraform');
  const resources = built(exportArchitecture(await design(shop()), 'terraform'), { psp_url: 'https://given' }).text();
  expect(resources.match(/name\s+= "PSP_URL"\s+value = "https:\/\/given"/g)).toHaveLength(1);
  expect(resources.match(/name\s+= "PSP_API_KEY"\s+valueFrom = var\.psp_secret_arn/g)).toHaveLength(1);
  expect(resources).toMatch(/MAIL_API_KEY_ARN\s+= var\.mail_secret_arn/);
  expect(file('variables.tf')).toMatch(/default\s+= "https:\/\/api\.psp\.example\/v1"/);
  expect(file('terraform.tfvars.example').match(/^\w+_(?:url|secret_arn)/gm)).toEqual([
    'model_url',
    'psp_secret_arn',
    'model_secret_arn',
    'mail_secret_arn',
  ]);
});

test('the CDK reads both from its context', async () => {
  const file = await filesOf(shop(), 'cdk');
  expect((JSON.parse(file('cdk.json')) as { context: object }).context).toMatchObject({
    externalUrls: { psp: 'https://api.psp.example/v1', model: '' },
    externalSecrets: { psp: '', model: '', mail: '' },
  });
  expect(file('lib/app-stack.ts')).toContain('PSP_URL: config.externalUrls.psp');
  expect(file('lib/app-stack.ts')).toContain('PSP_API_KEY: pspApiKey');
});

test('a standby region has a secret of its own', async () => {
  const { regions } = await planned(
    `${shop()} region away "eu-west-1" disaster_recovery dr { strategy: warm_standby  primary: home  secondary: away }`,
  );
  expect(regions.map(({ services }) => services[0]?.external?.[0]?.secret)).toEqual(['psp', 'psp_away']);
});

test('Compose runs no container for a provider, and asks for its key', async () => {
  const file = await filesOf(shop(), 'compose');
  const { services } = parse(file('docker-compose.yml')) as { services: Record<string, ComposeService> };
  expect(Object.keys(services)).toEqual(['stand-in--image', 'entry', 'api', 'other', 'notify']);
  expect(services.api?.environment).toMatchObject({
    PSP_URL: '${PSP_URL:-https://api.psp.example/v1}',
    PSP_API_KEY: '${PSP_API_KEY:?set it in .env}',
  });
  expect(file('.env.example')).toBe('PSP_API_KEY=\nMODEL_URL=\nMODEL_API_KEY=\nMAIL_API_KEY=\n');
});

test('Kubernetes lets only the callers reach its port', async () => {
  const cluster = await exported(shop());
  expect(find(cluster, 'NetworkPolicy', 'mail', 'spec')).toMatchObject({
    podSelector: { matchExpressions: [{ values: ['notify'] }] },
    egress: [{ ports: [{ port: 587 }] }],
  });
  expect(find(cluster, 'Deployment', 'psp', 'kind')).toBeUndefined();
  expect(find(cluster, 'ConfigMap', 'api', 'data.PSP_URL')).toBe('https://api.psp.example/v1');
  expect(cluster.files.get('secrets.env.example')).toBe('PSP_API_KEY=\nMODEL_URL=\nMODEL_API_KEY=\nMAIL_API_KEY=\n');
});

test.each(['https://me:hunter2@psp.example', 'https://psp.example/?key=hunter2', 'https://psp.example/${hunter2}'])(
  'no export has the URL %s',
  async (url) => {
    const architecture = await design(shop(url));
    for (const target of ['terraform', 'cdk', 'compose', 'kubernetes'] as const) {
      const { files, notes } = exportArchitecture(architecture, target);
      expect(JSON.stringify(files), target).not.toContain('hunter2');
      expect(notes.join(), target).toContain('Its `url` is not exported');
    }
  },
);

test('a webhook comes from the internet, and a call from a load balancer gets a note', async () => {
  const plan = await planned(`
    users people { rate: 5/s }  external_service psp  external_service old
    load_balancer hooks { tls: terminate }  app_server api
    flow f { people -> psp ~> hooks -> api  hooks -> old }`);
  expect(only(plan).access).toContainEqual(expect.objectContaining({ from: { party: 'internet' }, port: 443 }));
  expect(notesOf(plan, 'old')).toContain('The call from `hooks` is not exported');
});

const mailing = (service: string): string => `app_server api  function notify  external_service ${service}  api -> ses  notify -> ses`;

test.each(['terraform', 'cdk', 'compose', 'kubernetes'] as const)('In %s, a service without a key has no input for one', async (target) => {
  const namesOf = async (properties: string): Promise<string[]> => {
    const { files } = exportArchitecture(await design(mailing(`ses { ${properties} }`)), target);
    return ['SES_URL', 'SES_API_KEY', 'ses:SendEmail'].filter((name) =>
      files.some(({ path, text }) => !path.endsWith('.md') && text.includes(name)),
    );
  };
  expect(await namesOf('')).toEqual(['SES_URL', 'SES_API_KEY']);
  expect(await namesOf('credentials: none')).toEqual(['SES_URL']);
  expect(await namesOf('iam_actions: ["ses:SendEmail"]')).toEqual(target === 'terraform' || target === 'cdk' ? ['ses:SendEmail'] : []);
});

test.each([
  ['iam_actions: ["ses:SendEmail"]', ['*']],
  [
    'iam_actions: ["ses:SendEmail", "*", "ses:*"]  iam_resources: ["arn:aws:ses:us-east-1:1:identity/a", "*"]',
    ['arn:aws:ses:us-east-1:1:identity/a'],
  ],
  ['iam_actions: ["ses:SendEmail"]  iam_resources: ["example.com"]', null],
])('the roles of both callers get `%s` on %j', async (properties, resources) => {
  const policies = built(exportArchitecture(await design(mailing(`ses { ${properties} }`)), 'terraform')).values<{
    policy: { Statement: { Action: string[] }[] };
  }>('aws_iam_role_policy');
  const granted = policies.flatMap(({ policy }) => policy.Statement).filter(({ Action }) => /^ses|^\*/.test(Action.join()));
  expect(granted).toEqual(resources ? Array(2).fill({ Effect: 'Allow', Action: ['ses:SendEmail'], Resource: resources }) : []);
});

test.each([
  ['ses', true],
  ['ses { url: "https://email.eu-west-1.amazonaws.com" }', true],
  ['ses { url: "smtp://email-smtp.eu-west-1.amazonaws.com" }', false],
  ['ses { url: "https://abc.execute-api.eu-west-1.amazonaws.com" }', false],
  ['ses { credentials: api_key }', false],
])('`%s` is taken for an API of AWS: %s', async (service, warns) => {
  expect(notesOf(await planned(mailing(service)), 'ses').includes('`iam_actions: [')).toBe(warns);
});
