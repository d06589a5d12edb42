import { describe, expect, test } from 'vitest';
import { costOf } from '../../../../src/catalogue/aws-plan/fixed-cost.js';
import { exportArchitecture } from '../../../../src/features/export/index.js';
import { plan } from '../../../../src/catalogue/aws-plan/plan.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { design, example } from '../design.js';
import { only } from '../planned.js';

const costs = async (text: string): Promise<ReturnType<typeof costOf>> => {
  const of = await design(text);
  return costOf(plan(of), of);
};
const HOURS = 730;

const BASE = `
  region home "us-east-1" { zones: 2 }
  users u { rate: 1/s }
  load_balancer lb { in: home tls: terminate }
  app_server api { in: home replicas: 3 cpu_share: 2 memory: 4GiB }`;

describe('The fixed cost equals a calculation by hand', () => {
  test('for the network, the load balancer with its WAF, and the tasks', async () => {
    const { components, usd } = await costs(`${BASE} waf guard flow f { u -> guard -> lb -> api }`);
    // Two zones, each with a NAT gateway and its address, and two KMS keys.
    expect(components.get('home')?.usd).toBeCloseTo(2 * HOURS * (0.045 + 0.005) + 2, 6);
    // A WAF with two managed rule groups.
    expect(components.get('lb')?.usd).toBeCloseTo(HOURS * 0.0225 + 5 + 2, 6);
    expect(components.get('api')?.usd).toBeCloseTo(3 * HOURS * (2 * 0.04048 + 4 * 0.004445), 6);
    expect(usd).toBeCloseTo(
      [...components.values()].reduce((sum, each) => sum + each.usd, 0),
      6,
    );
  });

  test('for a database with standby and read replicas, and a cache with replicas', async () => {
    const { components } = await costs(
      `${BASE} sql_database db { in: home engine: postgres replicas: 2 storage: 100GiB } cache c { in: home replicas: 1 }
       flow f { u -> lb -> api -> db: read  api -> c: read }`,
    );
    // A primary, its standby and a read replica.
    expect(components.get('db')?.usd).toBeCloseTo(3 * HOURS * 0.168 + 3 * 100 * 0.115 + 0.4, 6);
    expect(components.get('c')?.usd).toBeGreaterThan(0.4);
  });

  test('for the services that run in a standby region', async () => {
    const standing = (strategy: string) =>
      costs(
        `${BASE} region away "eu-west-1" { zones: 2 } flow f { u -> lb -> api } disaster_recovery r { primary: home secondary: away strategy: ${strategy} }`,
      );
    const [dark, warm] = [await standing('pilot_light'), await standing('warm_standby')];
    expect(dark.components.has('api@away')).toBe(false);
    expect(warm.components.get('api@away')?.usd).toBeCloseTo(warm.components.get('api')?.usd ?? 0, 6);
    expect(dark.components.get('lb@away')?.usd).toBe(dark.components.get('lb')?.usd);
  });
});

test.each(['', 'instance: "m5.large"', 'instance: "kafka.t3.small"'])(
  'the bill of the design has the same Kafka brokers as the export: %s',
  async (instance) => {
    const of = await design(`${BASE} message_queue q { in: home ${instance} } flow f { u -> lb -> api -> q: publish }`);
    const [built] = only(plan(of)).managed.flatMap((each) => (each.is === 'kafka' ? [each.instance] : []));
    const [billed] = (solveArchitecture(of).bill ?? []).filter(({ component }) => component === 'q');
    expect(billed?.what).toBe(built);
  },
);

test('a resource without a list price is listed, and costs 0', async () => {
  const { unpriced, components } = await costs(
    `${BASE} sql_database db { in: home engine: postgres instance: "db.x9z.large" } flow f { u -> lb -> api -> db: read }`,
  );
  expect(unpriced.map(({ text }) => text).join()).toContain('db.x9z.large');
  expect(components.get('db')?.what.join()).not.toContain('x9z');
});

test('the prices of a region override the price list', async () => {
  const { components } = await costs(
    `${BASE.replace('zones: 2', 'zones: 2 prices: { "fargate.vcpu": 1, "fargate.gb": 0 }')} flow f { u -> lb -> api }`,
  );
  expect(components.get('api')?.usd).toBeCloseTo(3 * HOURS * 2, 6);
});

test('the README of the shop has both cost columns, the total, the dates of the prices and the exclusions', async () => {
  const shop = await example('shop.arch');
  for (const target of ['terraform', 'cdk'] as const) {
    const text = exportArchitecture(shop, target).files.find(({ path }) => path === 'README.md')?.text ?? '';
    expect(text).toContain('## Monthly cost');
    const { usd } = costOf(plan(shop), shop);
    expect(text).toContain(`**$${usd.toFixed(2)}**`);
    expect(text).toMatch(/from the price list of \d{4}-\d\d-\d\d/);
    expect(text).toContain('It excludes requests, traffic');
    expect(text).toMatch(/\| `orders` \| \$\d+\.\d\d \| \$\d+\.\d\d \|/);
  }
});

test.each([
  'sql_database x { in: home engine: mysql replicas: 2 }',
  'sql_database x { in: home engine: sqlserver replicas: 1 }',
  'sql_database x { in: home engine: sqlserver replicas: 1 read_from: replicas }',
  'block_storage x { in: home disk_size: 1TiB iops: 40k/s }',
  'file_storage x { in: home bandwidth: 100MiB/s }',
  'function x { in: home provisioned: 50 memory: 1GiB }',
  'search_engine x { in: home engine: opensearch nodes: 3 heap: 31GiB }',
  'message_queue x { in: home engine: kinesis retention: 3d }',
  'app_server x { in: home concurrency: 16 }',
])('without load, the bill is the fixed cost of the export, apart from its secret: %s', async (text) => {
  const of = await design(`region home "us-east-1" ${text}`);
  const fixed = costOf(plan(of), of).components.get('x')?.usd ?? NaN;
  expect(solveArchitecture(of).whole.cost?.value).toBeCloseTo(fixed, 0);
});
