import { describe, expect, test } from 'vitest';
import { CLOUD_KINDS } from '../../cloud-kinds.js';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import type { RegionPlan } from '../../../../../src/catalogue/aws-resources/plan.js';
import { folderOf } from '../../../../catalogue/kinds/folders.js';
import { example } from '../../design.js';
import { notesOf, only, planned, shop } from '../../planned.js';

describe('AWS declarations', async () => {
  const { catalogue } = await example('shop.arch');

  test('every kind of the library has an AWS declaration', () => {
    const unknown = catalogue.kinds.filter(
      ({ abstract, lineage, name }) =>
        !abstract && lineage.includes('component') && !CLOUD_KINDS.some(({ kind }) => kind === name || lineage.includes(kind)),
    );
    expect(unknown.map(({ name }) => `${folderOf(name)}/index.ts has no \`aws\``)).toEqual([]);
  });

  test('a custom kind without an AWS parent gets a note', async () => {
    const of = await planned('kind gadget extends placed { }\n gadget it { }');
    expect(notesOf(of, 'it')).toContain('The kind `gadget` has no counterpart on AWS, so it is not exported.');
    expect(of.placements.find(({ origin }) => origin.component === 'it')?.built).toBeNull();
  });
});

describe('A load balancer', () => {
  const balancer = async (entry: string): Promise<RegionPlan['balancers'][number] | undefined> =>
    only(await planned(shop({ entry }))).balancers[0];

  test('that is public is always encrypted', async () => {
    expect(await balancer('tls: none')).toMatchObject({
      public: true,
      listener: { port: 443, protocol: 'HTTPS' },
      redirect: true,
      certificate: { from: 'given' },
    });
    expect(await balancer('tls: none layer: l4')).toMatchObject({ listener: { port: 443, protocol: 'TLS' }, redirect: false });
    expect(await balancer('tls: passthrough layer: l4')).toMatchObject({ listener: { port: 443, protocol: 'TCP' }, certificate: null });
  });

  test.each([
    ['round_robin', 'round_robin', null],
    ['random', 'weighted_random', null],
    ['least_connections', 'least_outstanding_requests', null],
    ['power_of_two', 'least_outstanding_requests', null],
    ['ip_hash', 'round_robin', 'cookie'],
  ])('maps the algorithm %s to one of AWS', async (algorithm, built, stickiness) => {
    expect((await balancer(`algorithm: ${algorithm}`))?.targets[0]).toMatchObject({ algorithm: built, stickiness });
  });

  test.each([
    ['fresh: 5%', [95, 5], ''],
    ['fresh: 0.5%', [995, 5], ''],
    ['a: 10%, b: 10%, c: 10%, d: 10%, fresh: 5%', null, '`split` is not exported for 6 services'],
  ])('splits requests by weight instead of path: %s', async (split, weights, said) => {
    const more = split.includes('d:') ? ['a', 'b', 'c', 'd'] : [];
    const all = ['stable', ...more, 'fresh'];
    const of = await planned(`region home "eu-west-1" {} users u { rate: 1/s } load_balancer entry { in: home split: { ${split} } }
      ${all.map((name) => `web_server ${name} { in: home }`).join('\n')}
      flow f { u -> entry ${all.map((name) => `entry -> ${name}`).join(' ')} }`);
    const targets = only(of).balancers[0]?.targets ?? [];
    expect(targets.map(({ weight }) => weight)).toEqual(weights ?? all.map(() => null));
    expect(targets.filter(({ matches }) => matches.length > 0)).toHaveLength(weights ? 0 : all.length - 1);
    expect(notesOf(of, 'entry')).toContain(said);
  });

  test('has a rate limit over one minute', async () => {
    expect((await balancer('rate_limit: 50/s per client'))?.firewall).toEqual({
      rate: { limit: 3000, window: 60, per: 'client' },
      managedRules: false,
      counts: false,
      uploads: false,
    });
    expect((await balancer('rate_limit: 1k/s'))?.firewall).toEqual({
      rate: { limit: 60_000, window: 60, per: 'all' },
      managedRules: false,
      counts: false,
      uploads: false,
    });
    expect((await balancer('layer: l4'))?.firewall).toBeNull();
  });

  test('has health checks within the limits of AWS, with a note on changes', async () => {
    const of = await planned(shop({ entry: 'health_check: { interval: 1s, failures: 1, timeout: 9s }' }));
    expect(only(of).balancers[0]?.targets[0]?.health).toEqual({
      path: '/',
      codes: '200-399',
      interval: 5,
      timeout: 4,
      healthy: 2,
      unhealthy: 2,
    });
    expect(notesOf(of, 'entry')).toMatch(/5 s instead of 1 s.*2 instead of 1.*4 s instead of 9 s/);
  });
});

describe('A database', () => {
  const database = async (db: string): Promise<RegionPlan['databases'][number] | undefined> =>
    only(await planned(shop({ db }))).databases[0];

  test('without replicas has one instance', async () => {
    expect(await database('')).toMatchObject({
      engine: 'postgres',
      multiAz: false,
      replicas: 0,
      shards: ['1'],
      instanceClass: 'db.m7g.large',
    });
  });

  test('with asynchronous replicas has read replicas and a standby', async () => {
    expect(await database('replicas: 2')).toMatchObject({ multiAz: true, replicas: 1 });
    expect(await database('replicas: 2 read_from: any')).toMatchObject({ multiAz: true, replicas: 2 });
  });

  test('with synchronous replication has a standby instead of one replica', async () => {
    expect(await database('replicas: 1 replication: sync')).toMatchObject({ multiAz: true, replicas: 0 });
    expect(await database('replicas: 2 replication: sync read_from: replicas')).toMatchObject({ multiAz: true, replicas: 2 });
  });

  test('with SQL Server needs the Enterprise Edition for read replicas', async () => {
    expect(await database('engine: sqlserver replicas: 1')).toMatchObject({
      engine: 'sqlserver-se',
      multiAz: true,
      replicas: 0,
      databaseName: null,
    });
    expect(await database('engine: sqlserver replicas: 1 read_from: replicas')).toMatchObject({
      engine: 'sqlserver-ee',
      replicas: 1,
      family: 'sqlserver-ee-16.0',
    });
  });

  test('has the version and instance of the design, if they are valid', async () => {
    expect(await database('version: "16.6" instance: "r7g.xlarge"')).toMatchObject({
      version: '16.6',
      family: 'postgres16',
      instanceClass: 'db.r7g.xlarge',
    });
    const of = await planned(shop({ db: 'version: "${file(1)}" instance: "; rm -rf"' }));
    expect(only(of).databases[0]).toMatchObject({ version: '17.7', instanceClass: 'db.m7g.large' });
    expect(notesOf(of, 'db')).toMatch(/`version` is not.*`instance` is not/);
  });

  test('has storage autoscaling if its data grows', async () => {
    expect(await database('storage: 1TiB')).toMatchObject({ storage: 1024, maxStorage: null });
    const of = await planned(`${shop({ db: 'storage: 1TiB holds: d' })}\n dataset d { growth: 3GiB/d classification: pii }`);
    expect(only(of).databases[0]).toMatchObject({ storage: 1024, maxStorage: 2048 });
    expect(only(of).databases[0]?.origin.tags).toContainEqual({ key: 'DataClassification', value: 'pii' });
  });
});

describe('A cache', () => {
  const cache = async (text: string): Promise<RegionPlan['caches'][number] | undefined> =>
    only(
      await planned(
        `region home "us-east-1" {} users u { rate: 1/s } app_server api { in: home } cache c { in: home ${text} } u -> api -> c`,
      ),
    ).caches[0];

  test.each([
    ['1GiB', 'cache.m7g.large'],
    ['5GiB', 'cache.r7g.large'],
    ['20GiB', 'cache.r7g.2xlarge'],
    ['300GiB', 'cache.r7g.16xlarge'],
  ])('with %s runs on %s, whose memory without the reserved part is large enough', async (capacity, nodeType) => {
    expect((await cache(`capacity: ${capacity}`))?.nodeType).toBe(nodeType);
  });

  test('divides its capacity by its shards', async () => {
    expect(await cache('capacity: 8GiB shards: 4 replicas: 2')).toMatchObject({
      nodeType: 'cache.m7g.large',
      shards: 4,
      replicas: 1,
      multiAz: true,
    });
  });

  test.each([
    ['lru', 'allkeys-lru'],
    ['lfu', 'allkeys-lfu'],
    ['random', 'allkeys-random'],
    ['ttl_only', 'volatile-ttl'],
    ['none', 'noeviction'],
  ])('with the eviction %s has the policy %s', async (eviction, policy) => {
    expect((await cache(`eviction: ${eviction}`))?.parameters).toContainEqual({
      name: 'maxmemory-policy',
      value: policy,
      apply: 'immediate',
    });
  });

  test('with Memcached has nodes and no replicas', async () => {
    expect(await cache('engine: memcached shards: 3 replicas: 2')).toMatchObject({
      engine: 'memcached',
      shards: 3,
      replicas: 0,
      multiAz: true,
      port: 11_211,
    });
  });
});

describe('DNS records', () => {
  const two = (dns: string): string => `
    region east "us-east-1" {} region west "eu-west-1" {}
    users u { rate: 1/s }
    dns names "shop.example" { targets: [a, b] health_check: { interval: 10s, failures: 3 } ${dns} }
    load_balancer a { in: east } load_balancer b { in: west }
    web_server x { in: east } web_server y { in: west }
    flow f { u -> names -> a -> x }
    flow g { u -> names -> b -> y }`;
  const routings = async (dns: string): Promise<unknown[]> =>
    (await planned(two(dns))).domains[0]?.records.map(({ routing, identifier }) => [identifier, routing]) ?? [];

  test.each([
    ['weighted', 'routing: weighted weights: { a: 0.75, b: 0.25 }', [['a', { policy: 'weighted', weight: 255 }], ['b_2', { policy: 'weighted', weight: 85 }]]],
    ['weighted, whole', 'routing: weighted weights: { a: 3, b: 1 }', [['a', { policy: 'weighted', weight: 3 }], ['b_2', { policy: 'weighted', weight: 1 }]]],
    ['latency', 'routing: latency', [['a', { policy: 'latency', region: 'us-east-1' }], ['b_2', { policy: 'latency', region: 'eu-west-1' }]]],
    ['failover', 'routing: failover primary: a secondary: b', [['primary', { policy: 'failover', role: 'PRIMARY' }], ['secondary', { policy: 'failover', role: 'SECONDARY' }]]],
    ['geolocation', 'routing: geolocation locations: { europe: b, default: a }', [['eu', { policy: 'geolocation', continent: 'EU' }], ['default', { policy: 'geolocation', continent: null }]]],
    ['simple', 'routing: simple', [[null, { policy: 'simple' }]]],
  ])('support the routing %s', async (_, dns, expected) => {
    expect(await routings(dns)).toEqual(expected);
  }); // prettier-ignore

  test('need a variable if the title is not a domain', async () => {
    const of = await planned(two('').replace('shop.example', 'not a name'));
    expect(of.domains[0]?.name).toBeNull();
    expect(notesOf(of, 'names')).toContain('`names_domain`');
  });
});

describe('Services', () => {
  test('have autoscaling between limits', async () => {
    const of = await planned(shop({ web: 'replicas: 4 scaling: { min: 2, max: 10, target: 55% }' }));
    expect(only(of).services[0]).toMatchObject({ count: 4, scaling: { min: 2, max: 10, target: 55, cooldown: 300 } });
  });

  test.each([
    ['m7i.large', 2048, 7168, false],
    ['c7g.medium', 1024, 1536, true],
    ['r8gd.xlarge', 4096, 28_672, true],
    ['m7g.16xlarge', 65_536, 229_376, true],
  ])('on %s have one instance per task, with memory for the system', async (instance, cpu, memory, arm) => {
    const [web] = only(await planned(shop({ web: `instance: "${instance}"` }))).services;
    expect(web).toMatchObject({ cpu, memory, machine: { type: instance, arm } });
  });

  test('run on Fargate without a valid instance type', async () => {
    expect(only(await planned(shop({ web: '' }))).services[0]?.machine).toBeNull();
    const of = await planned(shop({ web: 'instance: "; rm -rf"' }));
    expect(only(of).services[0]).toMatchObject({ machine: null, cpu: 1024, memory: 2048 });
    expect(notesOf(of, 'web')).toContain('so it runs on Fargate');
  });

  test('start after their callees, except in a call cycle', async () => {
    const region = only(await planned(`
      users u { rate: 1/s } app_server a {} app_server b {} app_server c {}
      flow f { u -> a -> b -> c }
      flow g { u -> b -> a }`)); // prettier-ignore
    expect(region.services.map(({ origin, after }) => [origin.key, after])).toEqual([
      ['a', []],
      ['b', ['c']],
      ['c', []],
    ]);
  });
});

describe('Without regions or zones', () => {
  test('all components run in one region, with a note', async () => {
    const of = plan(await example('first.arch'));
    expect(of.regions.map(({ code, origin }) => [code, origin])).toEqual([['us-east-1', null]]);
    expect(of.notes.filter(({ message }) => message.startsWith('The design has no region, so it runs in'))).toHaveLength(1);
  });

  test('a network has at least two zones', async () => {
    const of = await planned(shop({ db: 'replicas: 1' }).replace('zones: 3', 'zones: 1'));
    expect(only(of).network.zones).toEqual(['us-east-1a', 'us-east-1b']);
    expect(only(of).services[0]?.zones).toEqual(['us-east-1a']);
    expect(only(of).databases[0]?.multiAz).toBe(false);
    expect(only(of).balancers[0]?.zones).toEqual(['us-east-1a', 'us-east-1b']);
  });
});
