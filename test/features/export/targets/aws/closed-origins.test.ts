import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { exportDesign } from '../../../../../src/api/export.js';
import { listClosedOrigins, VIEWER_ADDRESS_FUNCTION } from '../../../../../src/catalogue/aws-resources/closed-origins.js';
import { exportArchitecture, reconcile } from '../../../../../src/features/export/index.js';
import { built } from '../../built/index.js';
import { design } from '../../design.js';
import { notesOf, only, planned } from '../../planned.js';

const shop = (more = '', entry = 'rate_limit: 50/s per client'): string => `
  region east "us-east-1"
  users visitors { rate: 20/s }
  cdn edge { ttl: 60s }
  load_balancer entry { in: east  ${entry} }
  app_server web { in: east  replicas: 2 }
  flow browse { visitors -> edge -> entry -> web }
  ${more}`;

const ADMIN = 'app_server admin { in: east }  flow manage { route: "POST /admin/*"  visitors -> edge -> entry -> admin }';

describe('A load balancer that only a CDN calls', () => {
  test('admits only its distribution in Terraform', async () => {
    const exported = exportArchitecture(await design(shop(ADMIN)), 'terraform');
    const resources = built(exported);
    expect(exported.refusals).toEqual([]);
    const rules = resources.values('aws_vpc_security_group_ingress_rule');
    expect(rules.filter(({ referenced_security_group_id: group }) => !group)).toMatchObject([
      { from_port: 443, prefix_list_id: expect.stringContaining('aws_ec2_managed_prefix_list') },
    ]);
    expect(resources.values('aws_lb_listener')).toMatchObject([
      { port: 443, default_action: [{ type: 'fixed-response', fixed_response: [{ status_code: '403' }] }] },
    ]);
    const [distribution] = resources.values<Record<string, Record<string, any>[]>>('aws_cloudfront_distribution');
    const [header] = distribution!.origin![0]!.custom_header;
    expect(header).toEqual({ name: 'X-Origin-Token', value: expect.stringContaining('origin__token') });
    const condition = { http_header: [{ http_header_name: header.name, values: [header.value] }] };
    const listenerRules = resources.values<{ priority: number; condition: object[] }>('aws_lb_listener_rule');
    expect(listenerRules.length).toBeGreaterThan(1);
    for (const rule of listenerRules) expect(rule.condition).toContainEqual(condition);
    expect(listenerRules.toSorted((a, b) => b.priority - a.priority)[0]).toMatchObject({
      condition: [{ path_pattern: [{ values: ['/*'] }] }, condition],
      action: [{ target_group_arn: expect.stringContaining('web') }],
    });
    for (const behaviour of [...distribution!.default_cache_behavior!, ...(distribution!.ordered_cache_behavior ?? [])])
      expect(behaviour.function_association).toMatchObject([{ event_type: 'viewer-request' }]);
    expect(resources.values('aws_cloudfront_function')).toMatchObject([{ code: VIEWER_ADDRESS_FUNCTION }]);
  });

  test('admits only its distribution in the CDK', async () => {
    const { files } = exportArchitecture(await design(shop()), 'cdk');
    const textOf = (name: string): string => files.find(({ path }) => path === `lib/${name}-stack.ts`)!.text;
    expect(textOf('network').match(/allowFrom\w+\(.*?\d+/g)).toEqual(['allowFromCloudFront(groups.entry, 443']);
    for (const part of ['cdnToken: readOriginToken(config)', 'token: readOriginToken(config)', 'viewerAddress: true'])
      expect(textOf('app')).toContain(part);
    expect(textOf('app')).not.toMatch(/redirect/i);
  });

  test('counts the address of the connection, whatever the viewer sends', async () => {
    expect(only(await planned(shop())).balancers[0]!.firewall?.rate).toMatchObject({ per: 'client', header: 'x-forwarded-for' });
    const sent = { value: '10.0.0.1', multiValue: [{ value: '10.0.0.1' }, { value: '10.0.0.2' }] };
    const event = { viewer: { ip: '192.0.2.7' }, request: { uri: '/', headers: { 'x-forwarded-for': sent } } };
    expect(runInNewContext(`${VIEWER_ADDRESS_FUNCTION} handler(event)`, { event })).toEqual({
      uri: '/',
      headers: { 'x-forwarded-for': { value: '192.0.2.7' } },
    });
  });

  test('needs no function without a limit per client', async () => {
    const exported = exportArchitecture(await design(shop('', 'rate_limit: 500/s')), 'terraform');
    expect(built(exported).addresses('aws_cloudfront_function')).toEqual([]);
  });

  test('fails over with its standby, without health checks that it would reject', async () => {
    const standby = `region west "us-west-2"  dns backend "backend.example" { targets: [entry] }
      disaster_recovery plan { primary: east  secondary: west  strategy: warm_standby }`;
    const plan = await planned(shop(standby));
    expect(listClosedOrigins(plan).map(({ origin }) => origin.component)).toEqual(['entry', 'entry@west']);
    expect(plan.domains[0]!.records).toMatchObject([
      { to: 'entry', on: 'balancer', health: null },
      { to: 'entry_west', on: 'balancer', health: null },
    ]);
    expect(notesOf(plan, 'backend')).toContain('follows the health checks of that load balancer');
  });

  test('closes the other targets of its name too', async () => {
    const spare = `load_balancer spare { in: east  rate_limit: 5/s per client }  spare -> web
      dns backend "backend.example" { routing: failover  primary: entry  secondary: spare }`;
    const plan = await planned(shop(spare, ''));
    expect(listClosedOrigins(plan)).toMatchObject([{ firewall: null }, { firewall: { rate: { header: 'x-forwarded-for' } } }]);
    expect(only(plan).managed).toMatchObject([{ origins: [{ getsToken: true, getsViewerAddress: true }] }]);
  });

  test.each(['terraform', 'cdk'] as const)('is closed in an existing folder of %s only with consent', async (target) => {
    const open = exportArchitecture(await design(shop('visitors -> entry', '')), target);
    const { manifest } = reconcile(open.files, null, new Map(), { kept: open.kept });
    const architecture = await design(shop('', ''));
    expect(exportArchitecture(architecture, target, manifest.text).refusals).toMatchObject([{ type: 'change', component: 'entry' }]);
    expect(exportArchitecture(architecture, target, manifest.text, { acceptChange: ['entry'] }).refusals).toEqual([]);
  });
});

test.each([
  ['users in a flow', 'flow direct { visitors -> entry -> web }'],
  ['users outside flows', 'visitors -> entry'],
  ['users through a name', 'dns direct "direct.example"  visitors -> direct -> entry'],
  ['a webhook', 'external_service bank  bank -> entry'],
  ['a program', 'worker robot { in: east }  robot -> entry'],
  ['a CDN that exists already', 'cdn old { existing: on }  old -> entry'],
])('an origin that %s can call stays public, and trusts no forwarded address', async (_, more) => {
  const exported = await exportDesign({ architecture: await design(shop(more)) }, { target: 'terraform', previous: null });
  const resources = built(exported);
  const open = resources.values('aws_vpc_security_group_ingress_rule').filter(({ cidr_ipv4 }) => cidr_ipv4 === '0.0.0.0/0');
  expect(open.map(({ from_port }) => from_port).sort()).toEqual([443, 80]);
  expect(resources.text()).not.toMatch(/x-forwarded-for|X-Origin-Token/);
  expect(exported.refusals).toMatchObject([{ type: 'exposure', component: 'entry', message: expect.stringContaining('forge') }]);
});
