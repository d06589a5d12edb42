/** Errors that neither the provider schema nor AWS reports: the resources exist but do not match the design. */
import { describe, expect, test } from 'vitest';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import type { ManagedPlan } from '../../../../../src/catalogue/aws-resources/managed-services.js';
import { builtText } from '../../built/index.js';
import { design } from '../../design.js';

const HOME = 'region home "eu-west-1" {} users u { rate: 10/s }';

async function written(target: 'terraform' | 'cdk', text: string): Promise<string> {
  return builtText(exportArchitecture(await design(text), target));
}

async function managed(text: string, component: string): Promise<ManagedPlan | undefined> {
  const { regions } = plan(await design(text));
  return regions.flatMap((region) => region.managed).find(({ origin }) => origin.component === component);
}

test('the address of Memcached has its port only once', async () => {
  const terraform = await written('terraform', `${HOME} app_server a { in: home } cache c { in: home engine: memcached } a -> c`);
  expect(terraform).toContain('"${module.c.aws_elasticache_cluster.this[0].cluster_address}:11211"');
  expect(terraform).not.toContain('configuration_endpoint');
});

test('a domain in front of a WAF points to the load balancer behind it, with a certificate', async () => {
  const guarded = `${HOME} dns site "shop.example" {} waf shield {} load_balancer lb { in: home tls: terminate } web_server w { in: home }
    flow f { u -> site -> shield -> lb -> w }`;
  const { domains, regions } = plan(await design(guarded));
  expect(domains[0]?.records).toMatchObject([{ to: 'lb', on: 'balancer' }]);
  expect(regions[0]?.balancers[0]).toMatchObject({ certificate: { from: 'domains', domains: ['site'] }, firewall: { counts: false } });
});

test('the settings of an MSK topic are JSON, in base64 for CloudFormation', async () => {
  const text = `${HOME} message_queue q { in: home engine: kafka retention: 1h }`;
  expect(await written('terraform', text)).toMatch(/configs = jsonencode\(\{/);
  expect(await written('cdk', text)).toContain('configs: Fn.base64(JSON.stringify(settings))');
});

describe('Kafka messages invoke a function', () => {
  const text = `${HOME} load_balancer lb { in: home } app_server a { in: home } function f { in: home } function g { in: home }
    message_queue q { in: home engine: kafka partitions: 6 } message_queue late { in: q partitions: 2 }
    flow one { u -> lb -> a ~> q ~> f } flow two { u -> lb -> a ~> late ~> f } flow three { u -> lb -> g ~> q }`;

  test('through event source mappings with provisioned pollers, one for each topic', async () => {
    expect(await managed(text, 'f')).toMatchObject({
      sources: [
        { key: 'q', topic: 'q' },
        { key: 'q', topic: 'late' },
      ],
    });
    expect(await managed(text, 'g')).toMatchObject({ sources: [] });
    const terraform = await written('terraform', text);
    expect(terraform).toMatch(/event_source_arn += module\.q\.aws_msk_cluster\.this\.arn[^}]+?topics += \["late"\]/);
    expect(terraform).toMatch(/provisioned_poller_config \{\s+minimum_pollers = 1\s+maximum_pollers = 6/);
    expect(await written('cdk', text)).toContain("topic: { name: 'late', partitions: 2 }");
  });

  test('with access from the security group of the brokers, and with permissions for polling', async () => {
    const [region] = plan(await design(text)).regions;
    const into = region?.access.flatMap(({ from, to }) =>
      to.party === 'component' && to.key === 'q' && from.party === 'component' ? [from.key] : [],
    );
    expect(into).toEqual(['a', 'g', 'q']);
    const f = await managed(text, 'f');
    expect(f?.is === 'function' && f.uses[0]?.actions).toContain('kafka:DescribeClusterV2');
  });
});

test('a WAF allows large bodies only where a flow writes files', async () => {
  const text = `${HOME} load_balancer lb { in: home tls: terminate } load_balancer plain { in: home tls: terminate }
    web_server w { in: home } web_server v { in: home } object_storage files { in: home }
    waf guard waf other flow upload { u -> guard -> lb -> w -> files: write } flow look { u -> other -> plain -> v -> files: read }`;
  const terraform = await written('terraform', text);
  expect(terraform).toMatch(
    /"aws_wafv2_web_acl" "module\.lb\b(?:.*\n+ )+? *rule_action_override \{\s+name = "SizeRestrictions_BODY"\s+action_to_use \{\s+count \{\}/,
  );
  expect(terraform.match(/rule_action_override/g)).toHaveLength(1);
  const cdk = await written('cdk', text);
  expect(cdk).toContain("ruleActionOverrides: [{ name: 'SizeRestrictions_BODY', actionToUse: { count: {} } }]");
  expect(cdk.match(/allowLargeBodies: true/g)).toHaveLength(1);
});

test('an API gateway in front of services gets an internal load balancer, if the design has none', async () => {
  const text = `${HOME} api_gateway door { in: home } app_server orders { in: home } app_server stock { in: home }
    flow f { u -> door -> orders } flow g { u -> door -> stock }`;
  const { notes, placements, regions } = plan(await design(text));
  const [region] = regions;
  expect(region?.balancers).toMatchObject([
    {
      origin: { component: 'door_entry', kind: 'load_balancer' },
      public: false,
      listener: { port: 80, protocol: 'HTTP' },
      targets: [
        { service: 'orders', matches: [] },
        { service: 'stock', matches: [{ segments: ['stock'], hasRest: true }] },
      ],
    },
  ]);
  expect(await managed(text, 'door')).toMatchObject({ routes: [{ to: 'door_entry', on: 'balancer', matches: [] }] });
  expect(region?.access).toContainEqual(
    expect.objectContaining({ from: { party: 'component', key: 'door' }, to: { party: 'component', key: 'door_entry' }, port: 80 }),
  );
  expect(placements.map(({ origin }) => origin.component)).toContain('door_entry');
  expect(notes).toContainEqual({ component: 'door', message: expect.stringContaining('the export adds `door_entry`') as string });
});

describe('A domain of an API gateway', () => {
  const door = (names: string, more = ''): string => `${HOME} dns site "shop.example" { ${names} } api_gateway door { in: home ${more} }
    function f { in: home } identity_provider staff { in: home } u -> site -> door -> f door -> staff`;

  test('is a custom domain of the gateway, with a certificate', async () => {
    const { domains, notes } = plan(await design(door('')));
    expect(domains[0]?.records).toMatchObject([{ to: 'door', on: 'gateway' }]);
    expect(notes.filter(({ component }) => component === 'site')).toMatchObject([
      { warning: 'step', message: expect.stringContaining('registrar') },
    ]);
    const terraform = await written('terraform', door(''));
    expect(terraform).toMatch(/"aws_apigatewayv2_domain_name" "module\.door\.[^{]*\{[^}]*domain_name += "shop\.example"/);
    expect(terraform).toContain(
      'module.door.aws_apigatewayv2_domain_name.this["shop.example"].domain_name_configuration[0].target_domain_name',
    );
    expect(await written('cdk', door(''))).toContain("doorGateway.addDomain('OnSite', config.domains.site, doorCertificate)");
  });

  test('has an HTTPS health check, or a TCP check if the gateway needs authentication', async () => {
    const health = async (more: string): Promise<unknown> =>
      plan(await design(door('routing: latency health_check: { path: "/ok" }', more))).domains[0]?.records[0]?.health;
    expect(await health('')).toMatchObject({ protocol: 'HTTPS', path: '/ok' });
    expect(await health('authentication: oidc identity_provider: staff')).toMatchObject({ protocol: 'TCP', path: null });
  });

  test('points to one gateway per region, because AWS allows a domain there only once', async () => {
    const { domains, notes } = plan(
      await design(`${door('routing: weighted')} api_gateway hatch { in: home } function g { in: home } site -> hatch -> g`),
    );
    expect(domains[0]?.records).toMatchObject([{ to: 'door' }]);
    expect(notes).toContainEqual({ component: 'site', message: expect.stringContaining('so `hatch` has no name') as string });
  });
});

describe('Messages that cannot be processed', () => {
  const queues = (
    jobs: string,
    failed = 'engine: sqs',
  ): string => `${HOME} app_server a { in: home } worker w { in: home } worker triage { in: home }
    message_queue jobs { in: home engine: sqs dead_letter: failed ${jobs} } message_queue failed { in: home ${failed} }
    flow f { u -> a ~> jobs ~> w } flow g { u -> a ~> failed ~> triage }`;

  test('raise an alarm from the first one in that queue', async () => {
    const alarms = plan(await design(queues(''))).regions.flatMap((region) => region.alarms);
    expect(alarms.filter(({ part, threshold }) => part === null && threshold === 0).map(({ watches }) => watches)).toEqual(['failed']);
  });

  test('go to the dead-letter queue of the design', async () => {
    expect(await managed(queues(''), 'jobs')).toMatchObject({ deadLetterQueue: 'failed' });
    const terraform = await written('terraform', queues(''));
    expect(terraform).toMatch(/deadLetterTargetArn = module\.failed\.aws_sqs_queue\.this\.arn/);
    expect(terraform).not.toContain('module.jobs.aws_sqs_queue.dead_letters');
    const cdk = await written('cdk', queues(''));
    expect(cdk).toContain('deadLetterQueue: failedQueue');
    expect(cdk.indexOf('const failedQueue =')).toBeLessThan(cdk.indexOf('const jobsQueue ='));
  });

  test.each([
    ['a queue of another engine', queues('', 'engine: kafka')],
    ['an unordered queue behind an ordered one', queues('ordered: on')],
    ['a queue that would return them', queues('', 'engine: sqs dead_letter: jobs')],
    [
      'a queue in another region',
      queues('').replace('failed { in: home', 'failed { in: away').replace('users u', 'region away "eu-west-2" {} users u'),
    ],
  ])('go to an added queue instead of %s, with a note', async (_, text) => {
    expect(await managed(text, 'jobs')).toMatchObject({ deadLetterQueue: null });
    expect(plan(await design(text)).notes).toContainEqual({
      component: 'jobs',
      message: expect.stringContaining('has a dead-letter queue of its own instead of `failed`') as string,
    });
    expect(await written('terraform', text)).toContain('deadLetterTargetArn = module.jobs.aws_sqs_queue.dead_letters[0].arn');
  });
});
