import { describe, expect, test } from 'vitest';
import { shrunkDesign } from '../../../../../src/analysis/probe/load/shrunk.js';
import { solveArchitecture } from '../../../../../src/analysis/judge/solve.js';
import { verdictsOf } from '../../../../../src/analysis/judge/verdicts.js';
import { deployedDesign } from '../../../../../src/catalogue/aws-plan/deployed/design.js';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import { draftOf, type ExportTarget } from '../../../../../src/features/export/index.js';
import type { Architecture } from '../../../../../src/model/index.js';
import { built } from '../../built/index.js';
import { design } from '../../design.js';

const SESSIONS = `users shoppers { rate: 20/s }  dns site  cdn edge
  region eu "eu-west-1" { load_balancer entry { tls: terminate }  web_server shop { replicas: 2  authentication: session } }
  flow product { route: "GET /products/:id"  shoppers -> site -> edge -> entry -> shop }
  flow basket { route: "GET /basket"  shoppers -> site -> edge -> entry -> shop }`;
const MIXED = SESSIONS.replace('-> edge', '-> edge: read').replace('cdn edge', 'cdn edge { ttl: 1h  objects: 1 }');
const WITHOUT_ROUTES = MIXED.replace(/route: ".*?"/g, '');
const BLOG = `users readers { rate: 80/s }  cdn edge { ttl: 15m  objects: 5k }  load_balancer entry { tls: terminate }  app_server wordpress
  flow page { route: "GET /:slug"  readers -> edge -> entry -> wordpress }
  flow asset { route: "GET /wp-content/*"  readers -> edge -> entry -> wordpress }
  flow upload { route: "POST /wp-admin/async-upload.php"  readers -> edge: write -> entry -> wordpress }`;

const metric = (architecture: Architecture, id: string, name: string) =>
  solveArchitecture(architecture).components[id]?.metrics[name]?.value;

async function exportOf(text: string, target: ExportTarget) {
  const { exported } = draftOf(await design(text), target, null);
  return { ...exported, code: exported.files.map((file) => file.text.replace(/\s+/g, ' ')).join('\n') };
}

/** Each behaviour in Terraform: its path, its default TTL, and whether the origin gets and sets cookies. */
function behavioursOf(exported: Parameters<typeof built>[0]): string[] {
  const resources = built(exported);
  const plain = (address: string): string => address.replace(/\W/g, '');
  const referredTo = (id = '') => {
    const address = resources.addresses().find((each) => plain(`${each}.id`) === plain(id));
    return address === undefined ? undefined : resources.values(address)[0];
  };
  const values = resources.values('aws_cloudfront_distribution')[0]!;
  const all = [values.ordered_cache_behavior ?? [], values.default_cache_behavior].flat() as Record<string, string | undefined>[];
  return all.map((each) => {
    const policy = referredTo(each.cache_policy_id);
    const gets = Boolean(each.origin_request_policy_id) || JSON.stringify(policy).includes('"cookie_behavior":"all"');
    const sets = !JSON.stringify(referredTo(each.response_headers_policy_id)?.remove_headers_config ?? '').includes('Set-Cookie');
    return `${each.path_pattern ?? '*'} ${policy ? Number(policy.default_ttl) : 'off'}${gets ? ' gets' : ''}${sets ? ' sets' : ''}`;
  });
}

describe('The model of a CDN', () => {
  test('sends signed-in requests to servers that cannot serve them', async () => {
    const architecture = await design(`users members { rate: 1000/s }  cdn edge  load_balancer lb
      app_server api { replicas: 2  time: 20ms  authentication: session }  sql_database db { time: 1ms }
      flow my_account { members -> edge -> lb -> api -> db: read }  expect p99(my_account) < 300ms`);
    expect(verdictsOf(architecture, { simulate: 'undecided' }).expectations).toMatchObject([{ passed: false }]);
    expect(metric(architecture, 'edge', 'hit_ratio')).toBe(0);
    expect(metric(architecture, 'edge', 'origin_requests')).toBeCloseTo(1000);
  });

  test.each([
    ['', 'none', 'edge -> lb -> api', 100],
    ['objects: 1', 'none', 'edge -> lb -> api', 0],
    ['objects: 1', 'session', 'edge -> lb -> api', 100],
    ['objects: 1', 'oidc', 'edge on miss -> api', 100],
    ['objects: 1  origin: api', 'api_key', 'edge', 100],
    ['objects: 1', 'session', 'edge: read -> lb -> api', 0],
    ['hit_ratio: 80%', 'session', 'edge -> lb -> api', 20],
  ])('with { %s }, authentication %s and `%s` forwards %d of 100 requests', async (cdn, method, way, forwarded) => {
    const architecture = await design(`users u { rate: 100/s }  cdn edge { ${cdn} }  load_balancer lb
      app_server api { time: 1ms  authentication: ${method} }  flow f { u -> ${way} }`);
    expect(metric(architecture, 'api', 'throughput')).toBeCloseTo(forwarded, 1);
    expect(metric(shrunkDesign(architecture, 10), 'api', 'throughput')).toBeCloseTo(forwarded / 10, 1);
  });

  test('simulates a public and a personal route of one service', async () => {
    const text = `${MIXED}  scenario s { duration: 60s  at 59s: flush edge  expect throughput(shop) > 8/s  expect throughput(shop) < 12/s }`;
    const { expectations } = verdictsOf(await design(text), { simulate: 'undecided', scenario: 's' });
    expect(expectations).toMatchObject([{ passed: true }, { passed: true }]);
  });

  test.each([
    ['with', MIXED, 10],
    ['without', WITHOUT_ROUTES, 20],
  ])('as deployed, %s routes that tell them apart', async (_, text, forwarded) => {
    const architecture = await design(text);
    expect(metric(architecture, 'edge', 'origin_requests')).toBeCloseTo(10, 1);
    expect(metric(deployedDesign(architecture, plan(architecture)).architecture, 'shop', 'throughput')).toBeCloseTo(forwarded, 1);
  });
});

describe('CloudFront', () => {
  const OTHERS = ['/basket 0 gets sets', '* off gets sets'];

  test.each([
    ['personal routes', SESSIONS, ['/products/* 0 gets sets', ...OTHERS]],
    ['a measured hit ratio', SESSIONS.replace('cdn edge', '$& { hit_ratio: 50% }'), ['/products/* 0 gets sets', ...OTHERS]],
    ['a public and a personal route', MIXED, ['/products/* 3600', ...OTHERS]],
    ['a write to a public route', MIXED.replace('GET /basket', 'POST /products/:id'), ['/products/* 3600 gets', '* off gets sets']],
    ['public pages at all other paths', MIXED.replace('/products/:id', '/*'), ['/basket 0 gets sets', '* 3600 gets']],
    ['personal pages at all other paths', MIXED.replace('/basket', '/*'), ['/products/* 3600', '* 0 gets sets']],
    ['flows without routes', WITHOUT_ROUTES, ['* 0 gets sets']],
    ['a blog', BLOG, ['/wp-admin/async-upload.php off gets sets', '/wp-content/* 900 gets', '/* 900 gets', '* off gets sets']],
  ])('shares no cookie with %s', async (_, text, behaviours) => {
    expect(behavioursOf(await exportOf(text, 'terraform'))).toEqual(behaviours);
  });

  test.each([
    ['/:slug', 'action'],
    ['/posts/:slug', undefined],
  ])('says whether the public route %s can break a sign-in', async (route, warning) => {
    const { notes } = plan(await design(BLOG.replace('/:slug', route)));
    expect(notes.filter(({ message }) => message.includes('removes `Set-Cookie`')).map((note) => note.warning)).toEqual([warning]);
  });

  test('has the same routes in the CDK', async () => {
    expect((await exportOf(MIXED, 'cdk')).code).toMatch(/ttl: 3_?600, optIn: true, shared: \{ '\/products\/\*': 'anonymous',? \}/);
  });
});

test.each([
  ['terraform', /output "accounts_client_id" \{[^}]*module\.accounts\.client_id/],
  ['cdk', /CfnOutput\(this, 'ClientId', \{ value: client\.userPoolClientId/],
] as const)('a front end gets the client ID of Cognito from %s', async (target, output) => {
  expect((await exportOf('users u { rate: 1/s }  identity_provider accounts  u -> accounts: login', target)).code).toMatch(output);
});
