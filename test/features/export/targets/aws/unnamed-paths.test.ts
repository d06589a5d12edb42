import { describe, expect, test } from 'vitest';
import { cacheBehaviours } from '../../../../../src/catalogue/aws-resources/cache-behaviours.js';
import type { Plan } from '../../../../../src/catalogue/aws-resources/plan.js';
import { draftOf, reconcile, type ExportTarget } from '../../../../../src/features/export/index.js';
import { design } from '../../design.js';
import { notesOf, only, planned } from '../../planned.js';
import { CLAIMS, FRONT, RENTALS, VACANCIES } from '../../programs/web-applications.js';
import { built } from '../../built/index.js';

const cdnOf = (plan: Plan) => only(plan).managed.find((each) => each.is === 'cdn')!;

/** The behaviours of the distribution in their order, with the default one last. */
function behavioursOf(plan: Plan): string[] {
  const first = cdnOf(plan).origins[0]!;
  return [...cacheBehaviours(cdnOf(plan)), { path: '*', target: first, isCached: first.cachedPaths === null }].map(
    ({ path, target, isCached }) => `${path} ${target.to}${isCached ? ' cached' : ''}`,
  );
}

async function exportOf(text: string, target: ExportTarget, previous: string | null = null) {
  const { exported, plan } = draftOf(await design(text), target, previous);
  const manifest = reconcile(exported.files, null, new Map(), { kept: exported.kept }).manifest.text;
  const code = exported.files.map((file) => file.text.replace(/\s+/g, ' ')).join('\n');
  return { ...exported, plan: plan!, manifest, code };
}

describe('A CDN', () => {
  const OF_FRONT = ['/static/* files cached', '/products/* entry cached', '* entry'];

  test.each([
    ['a shop', FRONT, OF_FRONT],
    ['a shop with its flows in another order', FRONT.split('\n').reverse().join('\n'), OF_FRONT],
    ['rentals', RENTALS, ['/assets/* assets cached', '/api/stations/* entry cached', '* entry']],
    ['a site in a bucket', CLAIMS, ['/api/claims api cached', '* app_2 cached']],
    ['an index page in a bucket', FRONT.replace('/static/*', '/'), ['/products/* entry cached', '/orders entry', '* files cached']],
    ['files without a route', FRONT.replace('route: "GET /static/*"', ''), OF_FRONT.with(0, '/files/* files cached')],
    ['a server with every page', FRONT.replace('/products/:id', '/*'), ['/static/* files cached', '* entry cached']],
    [
      'a page at any name',
      FRONT.replace('/products/:id', '/:slug'),
      ['/static/* files cached', '/orders entry', '/* entry cached', '* entry'],
    ],
    ['a write to a cached route', FRONT.replace('/orders', '/products/:id'), OF_FRONT],
    ['a form below a cached route', FRONT.replace('/orders', '/products/:id/edit'), OF_FRONT.toSpliced(1, 0, '/products/*/edit entry')],
    ['a route that also matches the files', FRONT.replace('/products/:id', '/:user/:album'), OF_FRONT.with(1, '/*/* entry cached')],
  ])('routes and caches %s', async (_, text, behaviours) => {
    expect(behavioursOf(await planned(text))).toEqual(behaviours);
  });

  test('says when other paths go to a bucket, or are cached', async () => {
    const cached = FRONT.replace('cdn edge', '$& { ttl: 1h }');
    expect(notesOf(await planned(cached.replace('/products/:id', '/:slug')), 'edge')).toContain('also caches paths that no flow names');
    expect(notesOf(await planned(CLAIMS), 'edge')).toContain('Paths that no flow names go to `app`');
    expect(notesOf(await planned(cached.replace('/products/:id', '/*')), 'edge')).toContain('also caches paths that no flow names');
  });

  test('passes other paths to its server uncached, with all methods, in Terraform', async () => {
    expect(built(await exportOf(FRONT, 'terraform')).values('aws_cloudfront_distribution')).toMatchObject([
      {
        default_cache_behavior: [
          {
            target_origin_id: 'entry',
            allowed_methods: expect.arrayContaining(['POST']),
            // These are the policies CachingDisabled and AllViewer of AWS.
            cache_policy_id: expect.stringMatching(/^4135ea2d-/),
            origin_request_policy_id: expect.stringMatching(/^216adef6-/),
          },
        ],
        ordered_cache_behavior: expect.arrayContaining([
          expect.objectContaining({
            path_pattern: '/products/*',
            target_origin_id: 'entry',
            cache_policy_id: expect.stringContaining('aws_cloudfront_cache_policy'),
          }),
        ]),
      },
    ]);
  });

  test('has the same origin in the CDK', async () => {
    expect((await exportOf(FRONT, 'cdk')).code).toMatch(
      /origins: \[ \{[^}]*viewerHost: true, token: [^,]+, cachedPaths: \['\/products\/\*'\]/,
    );
  });
});

describe('The default target', () => {
  const SERVERS = `users u { rate: 5/s }  load_balancer entry  app_server shop  app_server admin
    flow manage { route: "/admin/*"  u -> entry -> admin }  flow buy { route: "POST /orders"  u -> entry -> shop }`;

  test.each(['terraform', 'compose', 'kubernetes'] as const)(
    'in %s is the first declared server, also at the second export',
    async (target) => {
      const hasRuleOfShop = ({ files }: Awaited<ReturnType<typeof exportOf>>): boolean =>
        files.some(({ path, text }) => /\.(?:tf|cfg|yaml)$/.test(path) && text.includes('/orders'));
      const fresh = await exportOf(SERVERS, target);
      expect([fresh, await exportOf(SERVERS, target, fresh.manifest)].map(hasRuleOfShop)).toEqual([false, false]);
      const swapped = SERVERS.replace('app_server shop  app_server admin', 'app_server admin  app_server shop');
      expect(hasRuleOfShop(await exportOf(swapped, target))).toBe(true);
    },
  );

  test('of a gateway is its server, and not a function', async () => {
    const plan = await planned(
      `function hook  flow paid { route: "POST /paid"  seekers -> gate -> hook }\n${VACANCIES.replace(/.*/, '').replace('70%', '60%')}`,
    );
    expect(only(plan).managed.find((each) => each.is === 'gateway')!.routes).toMatchObject([{ to: 'inner' }, { to: 'hook' }]);
  });
});

test.each(['terraform', 'cdk', 'compose', 'kubernetes'] as const)(
  'Without a flow, %s says that it treats the servers as interchangeable, also after an export with one',
  async (target) => {
    const parts = (balancer = ''): string =>
      `users u { rate: 5/s }  load_balancer entry { ${balancer} }  app_server shop  app_server admin\n`;
    const arrows = 'u -> entry\nentry -> shop\nentry -> admin';
    const earlier = await exportOf(`${parts()} flow f { ${arrows} }`, target);
    const all = [
      earlier,
      await exportOf(parts() + arrows, target),
      await exportOf(parts() + arrows, target, earlier.manifest),
      await exportOf(parts('targets: [shop, admin]') + arrows, target, earlier.manifest),
    ];
    expect(all.map(({ code }) => code.includes('`/admin/*` go to'))).toEqual([true, false, false, false]);
    expect(all.map(({ code }) => code.includes('as interchangeable'))).toEqual([false, true, true, false]);
  },
);
