import { describe, expect, test } from 'vitest';
import { exportArchitecture, type Exported } from '../../../../../src/features/export/index.js';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import { READ_REPLICAS, type Plan, type RegionPlan } from '../../../../../src/catalogue/aws-resources/plan.js';
import { built } from '../../built/index.js';
import { design } from '../../design.js';

const BASE = `
  region east "us-east-1" { zones: 3 }
  region west "eu-west-1" { zones: 2 }
  users u { rate: 10/s }
  dns names "ready.example" { }
  load_balancer lb { in: east tls: terminate }
  web_server web { in: east replicas: 5 scaling: { min: 3, max: 9, target: 60% } }
  app_server api { in: east replicas: 4 }
  cache keys { in: east }
  sql_database orders { in: east engine: postgres replicas: 2 }
  sql_database ledger { in: east engine: sqlserver }
  key_value_store carts { in: east engine: dynamodb }
  object_storage files { in: east }
  alert hot { when: utilisation(web) > 80% for: 5min severity: page }
  flow f { u -> names -> lb -> web -> api -> orders: write  api -> ledger: write  api -> carts: write  api -> files: read  api -> keys: read }`;

const ready = async (strategy: string, more = ''): Promise<Plan> =>
  plan(await design(`${BASE} ${more} disaster_recovery r { primary: east secondary: west ${strategy} }`));
const region = (of: Plan, key: string): RegionPlan => {
  const found = of.regions.find((each) => each.key === key);
  if (!found) throw new Error(`no region ${key}`);
  return found;
};
const textOf = (of: Exported, path: string): string => of.files.find((file) => file.path === path)?.text ?? '';
const notes = (of: Plan): string => of.notes.map(({ component, message }) => `${component}: ${message}`).join('\n');

describe('A standby region', () => {
  test.each([
    ['pilot_light', 'strategy: pilot_light', { web: [0, 0, 0], api: 0 }],
    ['warm_standby, by its share, rounded up', 'strategy: warm_standby scale: 30%', { web: [2, 1, 9], api: 2 }],
    ['active_active', 'strategy: active_active', { web: [5, 3, 9], api: 4 }],
  ])('has the number of tasks for %s', async (_, strategy, { web: [count, min, max], api }) => {
    const { services } = region(await ready(strategy), 'west');
    expect(services.map(({ origin }) => origin.component)).toEqual(['web@west', 'api@west']);
    expect(services[0]).toMatchObject({ count, scaling: { min, max } });
    expect(services[1]).toMatchObject({ count: api, scaling: null });
  });

  test('grows to the size of the primary region after a failover, unless it already has that size', async () => {
    const warm = region(await ready('strategy: warm_standby scale: 30%'), 'west');
    expect(warm.services[0]?.takeOver).toMatchObject({ count: 5, scaling: { min: 3, max: 9 } });
    expect(region(await ready('strategy: active_active'), 'west').services[0]?.takeOver).toBeNull();
  });

  test('replicates databases, tables and buckets', async () => {
    const of = await ready('strategy: pilot_light');
    const [east, west] = [region(of, 'east'), region(of, 'west')];
    expect(west.databases).toMatchObject([
      { origin: { component: 'orders@west' }, follows: { region: 'east', key: 'orders' }, replicas: 0 },
    ]);
    expect(east.databases.find(({ origin }) => origin.key === 'orders')).toMatchObject({ replicatesTo: ['west'] });
    expect(west.managed.filter(({ is }) => is === 'table')).toMatchObject([{ follows: { key: 'carts' } }]);
    expect(east.managed.find(({ is }) => is === 'bucket')).toMatchObject({ replicatesTo: [{ region: 'west', key: 'files_west' }] });
  });

  test('replicates DocumentDB and Neptune clusters, with instances by its share', async () => {
    const clusters = `
      document_database profiles { in: east replicas: 5 }
      graph_database friends { in: east replicas: 2 }
      flow g { u -> names -> lb -> web -> profiles: write  web -> friends: read }`;
    const of = await ready('strategy: warm_standby scale: 30%', clusters);
    const stores = ({ managed }: RegionPlan): unknown[] => managed.filter(({ is }) => is === 'documents' || is === 'graph');
    expect(stores(region(of, 'east'))).toMatchObject([{ replicatesTo: ['west'] }, { replicatesTo: ['west'] }]);
    expect(stores(region(of, 'west'))).toMatchObject([
      { follows: { region: 'east', key: 'profiles' }, instances: 2 },
      { follows: { region: 'east', key: 'friends' }, instances: 1 },
    ]);
    expect(notes(of)).not.toMatch(/`(?:profiles|friends)` has no replica/);
    const written = exportArchitecture(
      await design(`${BASE} ${clusters} disaster_recovery r { primary: east secondary: west strategy: warm_standby }`),
      'terraform',
    );
    expect(
      [false, true].flatMap((isOn) => built(written, { west_takes_over: isOn }).values('module.profiles_west.aws_docdb_cluster')),
    ).toMatchObject([
      { global_cluster_identifier: '${module.profiles.aws_docdb_global_cluster.this[0].id}' },
      { global_cluster_identifier: null },
    ]);
    expect(built(written).text('aws_ecs_task_definition')).not.toContain('PROFILES_WEST');
    expect(textOf(written, 'README.md')).toMatch(
      /`profiles@west`.*`GlobalClusterReplicationLag`.*\n.*`friends@west`.*`GlobalDbProgressLag`/,
    );
  });

  test('has no replica of clusters that AWS cannot replicate, with a note', async () => {
    const of = await ready(
      'strategy: pilot_light',
      'document_database small { in: east instance: "t4g.medium" } graph_database large { in: east replicas: 16 }',
    );
    expect(region(of, 'west').managed.filter(({ is }) => is === 'documents' || is === 'graph')).toEqual([]);
    expect(
      region(of, 'east')
        .managed.filter((each) => 'replicatesTo' in each && each.replicatesTo.length > 0)
        .map(({ is }) => is),
    ).toEqual(['table', 'bucket']);
    for (const name of ['small', 'large'])
      expect(notes(of)).toContain(`\`${name}\` has no replica in eu-west-1 (AWS replicates clusters of`);
  });

  test('has its own brokers, indexes and file systems in its own zones, with a note that they are empty', async () => {
    const of = await ready(
      'strategy: warm_standby',
      `message_queue events { in: east engine: kafka replicas: 3 replication: 3 min_in_sync: 2 }
       message_queue returns { in: events replication: 2 }
       search_engine find { in: east engine: opensearch nodes: 3 }
       file_storage shared { in: east }
       flow g { u -> names -> lb -> web ~> events ~> api  web ~> returns ~> api  web -> find: query  web -> shared: read }`,
    );
    const west = region(of, 'west');
    const [kafka] = west.managed.filter((each) => each.is === 'kafka');
    expect(kafka).toMatchObject({ brokers: 4, zones: ['eu-west-1a', 'eu-west-1b'] });
    expect(kafka?.topics).toMatchObject([
      { name: 'events', replication: 2, inSync: 1 },
      { name: 'returns', replication: 2, inSync: 1, origin: { key: 'returns_west' } },
    ]);
    expect(kafka?.settings).toEqual(
      expect.arrayContaining([
        ['default.replication.factor', '2'],
        ['min.insync.replicas', '1'],
      ]),
    );
    expect(west.managed.find(({ is }) => is === 'search')).toMatchObject({ nodes: 4, zones: ['eu-west-1a', 'eu-west-1b'] });
    expect(west.services[0]?.uses.map(({ key }) => key)).toEqual(expect.arrayContaining(['events_west', 'find_west', 'shared_west']));
    expect(notes(of)).not.toContain('`shared` starts empty');
    expect(notes(of)).toContain('`events` starts empty in eu-west-1, because its replication between regions is not exported');
  });

  test('has a database standby only if its services run', async () => {
    expect(region(await ready('strategy: warm_standby'), 'west').databases[0]?.multiAz).toBe(true);
    expect(region(await ready('strategy: pilot_light'), 'west').databases[0]?.multiAz).toBe(false);
  });

  test('has the access rules of the primary region, and none between the regions', async () => {
    const of = await ready('strategy: warm_standby');
    const rules = ({ access }: RegionPlan): string[] =>
      access.map(({ from, to, port }) => `${'key' in from ? from.key : '*'} -> ${'key' in to ? to.key : '*'}:${port}`);
    const here = rules(region(of, 'east')).filter((rule) => !rule.includes('ledger'));
    expect(rules(region(of, 'west'))).toEqual(here.map((rule) => rule.replace(/\b(lb|web|api|orders|keys)\b/g, '$1_west')));
  });

  test('writes to the primary region and reads locally, if both regions serve', async () => {
    const of = await ready('strategy: active_active');
    const [east, west] = [region(of, 'east'), region(of, 'west')];
    expect(west.databases[0]).toMatchObject({ follows: { key: 'orders' }, forwards: true });
    expect(west.distant).toMatchObject([{ region: 'east', database: { origin: { key: 'orders' } } }]);
    expect(of.peerings).toEqual([{ from: 'west', to: 'east', ways: [{ from: 'west', to: 'east' }] }]);
    expect(west.access).toContainEqual(
      expect.objectContaining({ from: { party: 'component', key: 'api_west' }, to: { party: 'region', key: 'east' }, port: 5432 }),
    );
    expect(east.access).toContainEqual(
      expect.objectContaining({ from: { party: 'region', key: 'west' }, to: { party: 'component', key: 'orders' }, port: 5432 }),
    );
    const both = await design(`${BASE} disaster_recovery r { primary: east secondary: west strategy: active_active }`);
    const terraform = exportArchitecture(both, 'terraform');
    const hostOf = (isOn: boolean): string | undefined =>
      /"ORDERS_HOSTS"\s+value = module\.(\w+)\.aws_db_instance\.primary/.exec(
        built(terraform, { west_takes_over: isOn }).text('module.api_west'),
      )?.[1];
    expect([false, true].map(hostOf)).toEqual(['orders', 'orders_west']);
    const cdk = exportArchitecture(both, 'cdk');
    expect(textOf(cdk, 'lib/west/app-stack.ts')).toContain('config.takesOver.west');
    // Secrets Manager rejects a duplicate region.
    expect(textOf(cdk, 'lib/data-stack.ts')).toContain("secretReplicas: [{ region: 'eu-west-1', encryptionKey: recoveryKey }]");
    expect(textOf(cdk, 'README.md')).toContain('Sends its writes to `orders@west` instead of us-east-1');
  });

  test('has no connection to the primary region, if it does not serve', async () => {
    const of = await ready('strategy: warm_standby');
    expect(of.peerings).toEqual([]);
    expect(region(of, 'west').databases[0]?.forwards).toBe(false);
  });

  test('has the same environment variables for its images', async () => {
    const of = await ready('strategy: warm_standby');
    expect(region(of, 'west').databases[0]?.origin).toMatchObject({ key: 'orders_west', variablePrefix: 'orders' });
    const compute = exportArchitecture(
      await design(`${BASE} disaster_recovery r { primary: east secondary: west strategy: warm_standby }`),
      'terraform',
    );
    const text = built(compute).text('aws_ecs_task_definition');
    expect(text).toContain('ORDERS_HOSTS');
    expect(text).not.toContain('ORDERS_WEST');
  });

  test('has the alarms of the primary region, if its services run', async () => {
    const of = await ready('strategy: warm_standby');
    const watched = (key: string): string[] =>
      region(of, key)
        // A database replica has no read replicas of its own. copy-alarms.test.ts has the alarms of the replication.
        .alarms.filter((alarm) => alarm.part !== READ_REPLICAS && !alarm.key.includes('_copy_'))
        .map(({ watches, reading }) => `${watches} ${JSON.stringify(reading)}`);
    expect(watched('west')).toEqual(
      watched('east')
        .filter((each) => !each.startsWith('ledger '))
        .map((each) => each.replace(' ', '_west ')),
    );
    expect(watched('west')[0]).toContain('web_west');
    expect(region(of, 'west').alarms.some(({ part }) => part === READ_REPLICAS)).toBe(false);
    expect(region(await ready('strategy: pilot_light'), 'west').alarms.filter(({ key }) => !key.includes('_copy_'))).toEqual([]);
  });

  test('has notes on missing replicas and empty stores', async () => {
    const said = notes(await ready('strategy: pilot_light', 'block_storage disk { in: east }'));
    expect(said).toContain('`ledger` has no replica in eu-west-1');
    expect(said).toContain('`disk` has no replica in eu-west-1');
    expect(said).toMatch(/starts empty in eu-west-1, because caches are not replicated between regions/);
    expect(said).not.toContain('`files` has no follower');
  });

  test('is in the list of components', async () => {
    const { placements } = await ready('strategy: pilot_light');
    expect(placements.find(({ origin }) => origin.component === 'orders@west')?.built).toContain('following the primary');
  });
});

describe('DNS records point', () => {
  const routes = (of: Plan): unknown[] =>
    (of.domains[0]?.records ?? []).map(({ to, routing, health }) => ({ to, ...routing, checked: health !== null }));

  test('to the standby region when the primary region is unhealthy', async () => {
    expect(routes(await ready('strategy: warm_standby'))).toEqual([
      { to: 'lb', policy: 'failover', role: 'PRIMARY', checked: true },
      { to: 'lb_west', policy: 'failover', role: 'SECONDARY', checked: true },
    ]);
  });

  test('to the nearest region when both serve', async () => {
    expect(routes(await ready('strategy: active_active'))).toEqual([
      { to: 'lb', policy: 'latency', region: 'us-east-1', checked: true },
      { to: 'lb_west', policy: 'latency', region: 'eu-west-1', checked: true },
    ]);
  });

  test('only to the primary region with other routing policies, with a note', async () => {
    const text = BASE.replace('dns names "ready.example" { }', 'dns names "ready.example" { routing: weighted weights: { lb: 1 } }');
    const of = plan(await design(`${text} disaster_recovery r { primary: east secondary: west strategy: warm_standby }`));
    expect(of.domains[0]?.records).toHaveLength(1);
    expect(notes(of)).toContain('uses `weighted` routing, so no DNS record points to `lb@west`');
  });
});

describe('No standby region is added', () => {
  test('for the strategy backup_restore', async () => {
    const of = await ready('strategy: backup_restore');
    expect(of.regions.map(({ key }) => key)).toEqual(['east']);
    expect(notes(of)).toContain('It contains no components, so nothing is exported for it');
  });

  test('if the design has components there, with a note', async () => {
    const of = await ready('strategy: warm_standby', 'app_server spare { in: west }');
    expect(region(of, 'west').services.map(({ origin }) => origin.component)).toEqual(['spare']);
    expect(notes(of)).toContain('uses the components that the design has in `west`');
  });

  test('for mutual standbys, or for a second standby of one region', async () => {
    const both = await ready('strategy: pilot_light', 'disaster_recovery q { primary: west secondary: east strategy: pilot_light }');
    expect(notes(both)).toContain('two regions that are standbys of each other are not supported');
    const twice = await ready(
      'strategy: pilot_light',
      'region far "ap-south-1" {} disaster_recovery q { primary: east secondary: far strategy: pilot_light }',
    );
    expect(notes(twice)).toContain('already has a standby region for `east`');
  });
});

test('the README describes the failover with each tool', async () => {
  const of = await design(`${BASE} disaster_recovery r { primary: east secondary: west strategy: pilot_light }`);
  const readme = (target: 'terraform' | 'cdk'): string => textOf(exportArchitecture(of, target), 'README.md');
  expect(readme('terraform')).toContain('Set `west_takes_over = true`');
  expect(readme('cdk')).toContain('Set `takesOver.west` to `true`');
  for (const target of ['terraform', 'cdk'] as const) expect(readme(target)).toContain('\nsh take-over.sh west prod\n');
});

test('a CloudFront distribution fails over to the bucket in the standby region', async () => {
  const of = await design(
    `${BASE} cdn near { } flow look { u -> near -> files: read } disaster_recovery r { primary: east secondary: west strategy: pilot_light }`,
  );
  const cdn = region(plan(of), 'east').managed.find(({ is }) => is === 'cdn');
  expect(cdn).toMatchObject({ origins: [{ to: 'files', spare: { region: 'west', key: 'files_west' } }] });
  expect(notes(plan(of))).not.toContain('`near` has no follower');
  const terraform = exportArchitecture(of, 'terraform');
  expect(built(terraform).text('aws_cloudfront_distribution')).toMatch(
    /origin_group \{\s+origin_id = "files-or-files_west"\s+failover_criteria \{\s+status_codes = \[500, 502, 503, 504\]/,
  );
  // The bucket in the standby region also allows access from the distribution.
  expect(
    built(terraform)
      .text('aws_s3_bucket_policy')
      .match(/module\.near\.aws_cloudfront_distribution\.this\.arn/g),
  ).toHaveLength(2);
  expect(textOf(exportArchitecture(of, 'cdk'), 'lib/app-stack.ts')).toContain(".s3.eu-west-1.amazonaws.com'");
});
