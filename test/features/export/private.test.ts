/** No export opens a private component to the internet. The tests read the exported files, not the plan. */
import { describe, expect, test } from 'vitest';
import { memoise } from '../../../src/base/index.js';
import { exportArchitecture, reconcile, type Exported, type ExportTarget } from '../../../src/features/export/index.js';
import { built } from './built/index.js';
import { design } from './design.js';
import { planned } from './planned.js';

/** The text with which each target admits clients from the internet that have no credentials of the account. */
const OPENINGS = {
  terraform: [
    /resource "aws_vpc_security_group_ingress_rule"[^}]*"0\.0\.0\.0\/0"/,
    /internal += false/,
    /authorization_type += "(?!AWS_IAM)/,
    /resource "aws_(?:cloudfront_distribution|route53_zone|lambda_function_url|cognito_user_pool_domain)"/,
    /resource "aws_cognito_user_pool" (?![\s\S]*allow_admin_create_user_only = true)/,
    /resource "aws_opensearch_domain" (?![\s\S]*vpc_options)/,
    /resource "aws_s3_bucket" "module\.x\.(?![\s\S]*"aws_s3_bucket_public_access_block" "module\.x\.)/,
    /ALLOW_USER_\w+|verified_email/,
    /(?:publicly_accessible|assign_public_ip|map_public_ip_on_launch) += true/,
  ],
  cdk: [
    /allowFromInternet\(groups/,
    /(?:internetFacing|publiclyAccessible|assignPublicIp|publicReadAccess): true/,
    /new (?:Gateway|UserPool)\((?![^;]*signed: true)/,
    /new Cdn\(|hostedZone\(this|signInPages: true|addFunctionUrl/,
  ],
  compose: [/ports:\s+- (?!['"]?127\.0\.0\.1:)/, /network_mode/],
  kubernetes: [/kind: (?:Gateway|Ingress)\n/, /type: (?:LoadBalancer|NodePort)/i, /0\.0\.0\.0\/0|hostPort|hostNetwork/],
} as const;
type Target = keyof typeof OPENINGS;
const TARGETS = Object.keys(OPENINGS) as Target[];

const textOf = ({ files }: Exported): string =>
  files.some(({ path }) => path === 'terraform.tf')
    ? built({ files }).text()
    : files.flatMap(({ path, text }) => (/\.(?:md|example)$|^tests?\//.test(path) ? [] : [text])).join('\n');
const exported = async (text: string, target: ExportTarget): Promise<Exported> => exportArchitecture(await design(text), target);

/** The files of a design for each target, which are exported on demand. */
async function textsOf(text: string): Promise<(target: Target) => string> {
  const architecture = await design(text);
  return memoise(String, (target: Target) => textOf(exportArchitecture(architecture, target)), Infinity);
}

function openingsIn(files: (target: Target) => string): string[] {
  return TARGETS.flatMap((target) =>
    OPENINGS[target].filter((pattern) => pattern.test(files(target))).map((pattern) => `${target} ${pattern.source}`),
  );
}

const openings = async (text: string): Promise<string[]> => openingsIn(await textsOf(text));

const SERVER = 'x -> behind';
const BALANCER = 'load_balancer entry { tls: terminate }  x -> entry -> behind';
/** The callees without which a kind is not exported. */
const BEHIND: Readonly<Record<string, string>> = {
  load_balancer: SERVER,
  api_gateway: SERVER,
  dns: BALANCER,
  waf: BALANCER,
  cdn: BALANCER,
};

function around(kind: string, properties: string): string {
  return `users u { rate: 5/s }  app_server caller  app_server behind
    ${kind} x { ${properties} }
    u -> x
    caller -> x
    ${BEHIND[kind] ?? ''}`;
}

const { kinds } = (await design('users u')).catalogue;
const SUBJECTS = kinds
  .filter((kind) => !kind.abstract && kind.properties.some(({ name }) => name === 'public'))
  .flatMap(({ name, properties }) => {
    const variants = properties
      .filter((each) => each.name === 'engine' || each.name === 'layer')
      .flatMap((each) => each.type.split('|').map((value) => `${each.name}: ${value.trim()}`));
    return ['', ...variants].map((variant) => [name, variant] as const);
  });

describe('Every kind in every target', () => {
  test.each(SUBJECTS)(
    'a private %s { %s } is closed, and its caller has an address if it has one for a public one',
    async (kind, variant) => {
      const closed = await textsOf(around(kind, `${variant}  public: off`));
      expect(openingsIn(closed)).toEqual([]);
      const open = await textsOf(around(kind, `${variant}  public: on`));
      const address = /\b(?:X|ENTRY|BEHIND)_[A-Z]{3}|linksAs\('X'\)/;
      for (const target of TARGETS) expect(address.test(closed(target)) || !address.test(open(target)), target).toBe(true);
    },
  );

  test.each([...Object.keys(BEHIND), 'identity_provider'])('a public %s is open', async (kind) => {
    const targets = new Set((await openings(around(kind, ''))).map((each) => each.split(' ')[0]));
    expect([...targets]).toEqual(['terraform', 'cdk', ...(kind in BEHIND ? ['kubernetes'] : [])]);
  });

  test.each([...Object.keys(BEHIND), 'identity_provider', 'grafana'])('a private %s has a warning on AWS', async (kind) => {
    expect((await exported(around(kind, 'public: off'), 'terraform')).warnings).not.toEqual([]);
  });
});

describe('The callers of a private component', () => {
  const refunds = (more: string): string => `
    users u { rate: 5/s }  load_balancer entry { tls: terminate }  app_server api  function refund  identity_provider staff
    api_gateway inner { public: off  ${more} }
    flow pay_back { u -> entry -> api -> inner -> refund }`;

  test.each(['', 'authentication: session', 'authentication: oidc  identity_provider: staff'])(
    'may invoke a gateway { %s }',
    async (more) => {
      const terraform = textOf(await exported(refunds(more), 'terraform'));
      expect(terraform.match(/authorization_type += .*/g)).toEqual(['authorization_type = "AWS_IAM"']);
      expect(terraform).toMatch(/execute-api:Invoke[^}]*Resource += .*module\.inner\.aws_apigatewayv2_api\.this\.execution_arn/);
      expect(textOf(await exported(refunds(more), 'cdk'))).toMatch(
        /new Gateway\([\s\S]*new Service\([^;]*execute-api:Invoke[\s\S]*\.addRoutes/,
      );
    },
  );

  test.each(['terraform', 'cdk'] as const)('may sign users in at a user pool in %s', async (target) => {
    expect(textOf(await exported(around('identity_provider', 'public: off'), target))).toContain('cognito-idp:AdminInitiateAuth');
    expect(textOf(await exported(around('identity_provider', ''), target))).not.toContain('cognito-idp:');
  });

  test('get no public sign-in pages', async () => {
    const text = `${around('load_balancer', 'public: off  tls: terminate  authentication: oidc')}  identity_provider staff { public: off }`;
    expect(await openings(text)).toEqual([]);
  });

  test('reach a load balancer from its network, also in a standby region', async () => {
    const { regions } = await planned(`
      region a "eu-west-1"  region b "us-east-1"  users u
      load_balancer x { in: a  public: off }  app_server s { in: a }
      disaster_recovery plan { strategy: warm_standby  primary: a  secondary: b }
      u -> x -> s`);
    const sources = regions.map(({ access }) => access.map(({ from }) => from).filter(({ party }) => party !== 'component'));
    expect(sources).toEqual([[{ party: 'region', key: 'a' }], [{ party: 'region', key: 'b' }]]);
  });

  test('are admitted by a label in Kubernetes, and a warning names the Gateway of an earlier export', async () => {
    const { files } = await exported(around('load_balancer', ''), 'kubernetes');
    const { manifest } = reconcile(files, null, new Map());
    const closed = exportArchitecture(await design(around('load_balancer', 'public: off')), 'kubernetes', manifest.text);
    expect(textOf(closed)).toContain('spandrel/users');
    expect(closed.warnings.map(({ message }) => message).join()).toContain('kubectl delete -n design -f x.yaml');
  });
});

test('an entry point with a private name stays open for users who call it directly', async () => {
  const { regions } = await planned(`${around('dns', 'public: off')}\nu -> entry`);
  expect(regions[0]?.balancers[0]?.public).toBe(true);
});
