import { describe, expect, test } from 'vitest';
import type { Plan } from '../../../../../src/catalogue/aws-resources/plan.js';
import { rulesOf, wildcardPath } from '../../../../../src/catalogue/plan-parts/request-match.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { gatewayRoutes, listenerRules } from '../../../../../src/catalogue/aws-plan/listener-rules.js';
import { exported, find } from '../kubernetes/cluster.js';
import { built } from '../../built/index.js';
import { design } from '../../design.js';
import { notesOf, only, planned } from '../../planned.js';

const BASE = 'users u { rate: 5/s }  app_server a  app_server b  app_server c\n';
const ENTRY = 'load_balancer entry { tls: terminate }\n';
const of = (text: string) => planned(BASE + text);
const balancer = (plan: Plan) => only(plan).balancers[0]!;
const gateway = (plan: Plan) => only(plan).managed.find((each) => each.is === 'gateway')!;
const cdn = (plan: Plan) => only(plan).managed.find((each) => each.is === 'cdn')!;
const broken = ({ notes }: Pick<Plan, 'notes'>) => notes.flatMap(({ warning, message }) => (warning === 'broken' ? message : [])).join(' ');
const rules = (plan: Plan) =>
  listenerRules(balancer(plan))
    .sort((x, y) => x.priority - y.priority)
    .map(({ method, path, target }) => `${method ?? 'ANY'} ${path} ${target.service}`);
/** A flow for each route and target. */
const flows = (way: string, ...routes: (readonly [string, string])[]) =>
  routes.map(([route, to], index) => `flow f${index} { route: ${JSON.stringify(route)}  u -> ${way} -> ${to} }\n`).join('');

describe('Routes', () => {
  const SHOP = ENTRY + flows('entry', ['/products', 'a'], ['GET /orders/:id', 'b'], ['/orders/:id/files/*', 'c'], ['/orders/new', 'a']);

  test('specific listener rules come first, and another route changes none of them', async () => {
    const plan = await of(SHOP);
    expect(rules(plan)).toEqual(['ANY /orders/*/files/* c', 'ANY /orders/new a', 'OPTIONS /orders/* b', 'GET /orders/* b']);
    expect(broken(plan)).toBe('');
    const priorities = (each: Plan) => listenerRules(balancer(each)).map(({ key, priority }) => `${key} ${priority}`);
    expect(priorities(await of(`${SHOP} flow more { route: "/a/b/c"  u -> entry -> b }`))).toEqual(
      expect.arrayContaining(priorities(plan)),
    );
  });

  test('HTTPRoutes have paths, methods, weights and timeouts', async () => {
    const cluster = await exported(`${BASE} load_balancer entry { split: { b: 90%, c: 10% } }
      flow order { route: "GET /orders/:id"  u -> entry  entry -> b { timeout: 1500ms }  entry -> c { timeout: 1s } }
      flow chat { u -> entry { protocol: "websocket" }  entry -> a }`);
    expect(find(cluster, 'HTTPRoute', 'entry', 'spec.rules')).toMatchObject([
      { matches: [{ path: { value: '/' } }], backendRefs: [{ name: 'a' }], timeouts: { request: '0s' } },
      {
        matches: [{ method: 'GET', path: { type: 'RegularExpression', value: '^/orders/[^/]+$' } }],
        backendRefs: [
          { name: 'b', weight: 90 },
          { name: 'c', weight: 10 },
        ],
        timeouts: { request: '1500ms' },
      },
    ]);
  });

  test('a gateway and its added load balancer both route', async () => {
    const plan = await of(`api_gateway door  function f ${flows('door', ['/*', 'f'], ['PUT /a/:id', 'a'], ['/b/*', 'b'])}`);
    const keys = gateway(plan).routes.map((route) => gatewayRoutes(gateway(plan), route).map(([, key]) => key));
    expect(keys).toEqual([['$default'], ['PUT /a/{p2}', 'ANY /b/{proxy+}']]);
    expect(rules(plan)).toEqual(['ANY /b/* b']);
  });

  test('a gateway forwards the paths that its load balancer derives from names', async () => {
    const plan = await of(`api_gateway door  function f ${flows('door', ['/*', 'f'], ['Two', 'a'], ['Three', 'b'])}`);
    expect(gateway(plan).routes[1]!.matches.map(wildcardPath)).toEqual(['/door-entry/*', '/b/*']);
  });

  test('the route of a flow is not that of the requests of its services', async () => {
    expect(rules(await of(ENTRY + flows('c -> entry', ['/x', 'a'], ['/y', 'b'])))).toEqual(['ANY /b/* b']);
  });

  test.each(['terraform', 'compose', 'kubernetes'] as const)('%s reports the flows that no rule selects', async (target) => {
    const text = BASE + ENTRY + flows('entry', ['/*', 'a'], ['/x/:id', 'a'], ['/x/{key}', 'b'], ["/it's }", 'c']);
    const found = broken({ notes: exportArchitecture(await design(text), target).warnings });
    expect(found).toContain('`f2` go to `a` instead of `b`, because it cannot tell');
    expect(found).toContain('`f3` go to `a` instead of `c`, because its `route`');
  });
});

describe('Options of calls', () => {
  test.each([
    ['u -> entry -> a { timeout: 120s }', 120],
    ['u -> entry { timeout: 130s }  entry -> a', 130],
    ['u -> entry -> a { timeout: 2s }', 60],
    ['u -> entry -> a { timeout: 2h }', 4000],
    ['u -> entry -> a { protocol: "websocket" }', 3600],
  ])('%s has an idle timeout of %d s', async (steps, seconds) => {
    expect(balancer(await of(`${ENTRY} flow f { ${steps} }`)).idleTimeout).toBe(seconds);
  });

  test('gRPC gets its target group and health check', async () => {
    const plan = await of(`${ENTRY} flow f { u -> entry { protocol: "grpc" }  entry -> a }`);
    expect(balancer(plan).targets).toMatchObject([{ version: 'GRPC', health: { path: '/AWS.ALB/healthcheck', codes: '12' } }]);
    expect(broken(plan)).toBe('');
  });

  test.each([
    ['need `tls: terminate`', 'load_balancer entry  flow f { u -> b -> entry -> a { protocol: "grpc" } }'],
    ['need HTTP/1.1', `${ENTRY} flow f { u -> entry -> a { protocol: "grpc" } }  flow g { u -> entry -> a }`],
    ['MQTT', `${ENTRY} flow f { u -> entry -> a { protocol: "mqtt" } }`],
    ['an HTTP API carries no', 'api_gateway door  flow f { u -> door { protocol: "wss" }  door -> a }'],
    ['has one target', `load_balancer entry { layer: l4 } ${flows('entry', ['/a', 'a'], ['/b', 'b'])}`],
    ['only reads `files`', 'cdn edge  object_storage files  u -> edge -> files: write'],
    ['apart by their path', `${ENTRY} cdn edge  object_storage files ${flows('edge', ['GET /x', 'files'], ['PUT /x', 'entry -> a'])}`],
  ])('a flow is broken: %s', async (reason, text) => {
    expect(broken(await of(text))).toContain(reason);
  });

  test('sticky sessions are not random', async () => {
    const plan = await of('load_balancer entry { sticky: on  algorithm: random }  u -> entry -> a');
    expect(balancer(plan).targets).toMatchObject([{ algorithm: 'round_robin', stickiness: 'cookie', mitigatesAnomalies: false }]);
    expect(notesOf(plan, 'entry')).toContain('does not combine it with `sticky`');
  });
});

describe('A limit per client', () => {
  const LIMIT = '{ rate_limit: 5/s per client }';

  test('is left out at a gateway', async () => {
    const plan = await of(`api_gateway door ${LIMIT}  u -> door -> a`);
    expect(gateway(plan).throttle.rate).toBe(20);
    expect(notesOf(plan, 'door')).toContain('`rate_limit` is not exported');
  });

  test.each([`load_balancer entry ${LIMIT}  u -> door -> entry -> a`, `waf filter ${LIMIT}  u -> filter -> door -> a`])(
    'counts the header of a gateway: %s',
    async (text) => {
      const plan = await of(`api_gateway door  ${text}`);
      expect([balancer(plan).firewall?.rate?.header, gateway(plan).routes[0]!.clientHeader]).toEqual(['x-client-ip', 'x-client-ip']);
    },
  );

  test.each([
    ['u -> edge -> entry -> a', { limit: 300, window: 60, per: 'client', header: 'x-forwarded-for' }],
    ['u -> b -> entry -> a', { limit: 300, window: 60, per: 'client' }],
    ['u -> b -> entry { forward_client: on }  entry -> a', undefined],
    ['u -> edge -> door -> entry -> a', undefined],
  ])('of a load balancer in %s', async (steps, rate) => {
    const plan = await of(`cdn edge  api_gateway door  load_balancer entry ${LIMIT}  flow f { ${steps} }`);
    expect(balancer(plan).firewall?.rate).toEqual(rate);
    expect(notesOf(plan, 'entry').includes('`rate_limit` is not exported')).toBe(rate === undefined);
  });

  test('of a WAF behind a load balancer is a rule of that load balancer', async () => {
    const { firewall } = balancer(await of(`${ENTRY} waf filter ${LIMIT}  u -> entry -> filter -> a`));
    expect(firewall).toMatchObject({ managedRules: true, rate: { limit: 300, per: 'client' } });
  });
});

describe('A CDN before a gateway and a bucket', () => {
  const SITE = `region eu "eu-west-1"  cdn edge { origin: files }
    object_storage files { in: eu }  api_gateway door { in: eu }  function f { in: eu }
    flow ask { route: "POST /api/items"  u -> edge -> door { timeout: 10s }  door -> f { timeout: 5s } }
    flow page { u -> edge }`;

  test('has alarms for the objectives of its flows', async () => {
    const text = `${BASE} ${SITE}
      expect p99(ask) < 500ms  expect availability(ask) >= 97%  expect availability(page) >= 99.9%  expect hit_ratio(edge) > 80%`;
    expect(only(await planned(text)).alarms.slice(0, 4)).toMatchObject([
      { watches: 'door', reading: { name: 'Latency', statistic: 'p99' }, threshold: 500 },
      { watches: 'door', reading: { part: ['5xx'], of: ['Count'] }, comparison: 'GreaterThanThreshold', threshold: 0.03 },
      { origin: { component: 'edge' }, reading: { name: '5xxErrorRate' }, comparison: 'GreaterThanThreshold', threshold: 0.1 },
      { origin: { component: 'edge' }, reading: { name: 'CacheHitRate' }, comparison: 'LessThanOrEqualToThreshold', threshold: 80 },
    ]);
    const resources = built(exportArchitecture(await design(text), 'terraform'));
    expect(resources.values(/edge_hit_ratio/)).toMatchObject([{ region: 'us-east-1' }]);
    expect(resources.addresses('aws_cloudfront_monitoring_subscription')).toHaveLength(1);
  });

  test('has both as origins', async () => {
    const plan = await of(SITE);
    expect(cdn(plan).origins).toMatchObject([{ on: 'bucket' }, { on: 'gateway', timeout: 10 }]);
    expect(rulesOf(cdn(plan).origins).map(({ match, target }) => [wildcardPath(match), target.to])).toEqual([['/api/items', 'door']]);
    expect(gateway(plan).routes).toMatchObject([{ timeoutMs: 5000 }]);
    expect(broken(plan)).toBe('');
  });
});
