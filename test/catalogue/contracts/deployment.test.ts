import { describe, expect, test } from 'vitest';
import { deploymentOf, type ComponentDeployment } from '../../../src/catalogue/contracts/deployment/index.js';
import { deploymentText } from '../../../src/hosts/language-server/designs/deployment-text.js';
import { componentAt } from '../../../src/catalogue/contracts/view.js';
import { repaired, design, figure, findings, solved, value } from '../kinds/design.js';
import { withResolvedDeployment } from '../../support/resolved-deployment.js';
import { standardCatalogue } from '../../../language/index.js';
import { LIBRARY } from '../../../src/catalogue/contracts/generated/library.js';
import { exportArchitecture } from '../../../src/features/export/index.js';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import type { Architecture } from '../../../src/model/index.js';
import { sampled } from '../../support/sample.js';

test.each<[string, number | null]>([
  ['app_server x { replicas: 2 }', 2],
  ['sql_database x { replicas: 2 }', 3],
  ['kind records extends sql_database { replicas: 2 } records x', 3],
  ['kind spare extends app_server { replicas: 0 } spare x { replicas: 2 }', 2],
  ['document_database x { replicas: 2 }', 3],
  ['document_database x { replicas: 2  shards: 4 }', 12],
  ['graph_database x { replicas: 2 }', 3],
  ['cache x { replicas: 2  shards: 3 }', 6],
  ['cache x { replicas: 0 }', 1],
  ['search_engine x { nodes: 5  shards: 10  replicas: 1 }', 5],
  ['load_balancer x { redundancy: none }', 1],
  ['load_balancer x { redundancy: active_passive }', 2],
  ['message_queue brokers { replicas: 5  message_queue x }', null],
  ['app_server x { scaling: { min: 3, max: 12 } }', 3],
  ['sql_database x { replicas: 1 }', 2],
  ['sql_database x { replicas: 1  read_from: replicas }', 3],
  ['sql_database x { replicas: 1  read_from: replicas  managed: off }', 2],
  ['sql_database x { replicas: 1  read_from: replicas  existing: on }', 2],
  ['cache x { engine: memcached  replicas: 2 }', 1],
  ['search_engine x { nodes: 12 }', 15],
  ['message_queue x { engine: sqs }', null],
  ['load_balancer x { engine: alb }', null],
  ['users x { rate: 1/s }', null],
])('the machines of `%s` are %s', async (text, machines) => {
  const architecture = await design(text);
  const component = componentAt(architecture, 'x') ?? componentAt(architecture, 'brokers.x');
  expect(component && deploymentOf(architecture, component).machines).toBe(machines);
  expect(component).toBeTruthy();
});

async function deployed(text: string): Promise<ComponentDeployment> {
  const architecture = await design(text);
  const component = componentAt(architecture, 'x');
  if (!component) throw new Error('The design has no x');
  return deploymentOf(architecture, component);
}

test.each([
  ['sql_database x', 'managed', 'db.m7g.large', 4, 'default'],
  ['sql_database x { engine: sqlserver }', 'managed', 'db.m6i.xlarge', 8, 'default'],
  ['sql_database x { concurrency: 10 }', 'managed', 'db.m7g.2xlarge', 10, 'derived'],
  ['sql_database x { instance: "r6g.4xlarge" }', 'managed', 'db.r6g.4xlarge', 32, 'written'],
  [
    'kind own extends sql_database { managed: off  concurrency: 4 } own x { instance: "m5.4xlarge" }',
    'self_hosted',
    'm5.4xlarge',
    4,
    'written',
  ],
  ['kind solr extends sql_database {} solr x', 'managed', 'db.m7g.large', 4, 'default'],
  ['search_engine x { heap: 16GiB }', 'managed', 'r7g.xlarge.search', 4, 'derived'],
  ['search_engine x { instance: "r7g.2xlarge.search" }', 'managed', 'r7g.2xlarge.search', 8, 'written'],
  ['wide_column_database x', 'self_hosted', 'r7g.large', 2, 'default'],
  ['message_queue x { instance: "m5.4xlarge" }', 'managed', 'kafka.m5.4xlarge', 16, 'written'],
  ['cache x { capacity: 30GiB  shards: 2 }', 'managed', 'cache.r7g.xlarge', 1, 'derived'],
  ['identity_provider x { managed: off  instance: "c7g.2xlarge" }', 'self_hosted', 'c7g.2xlarge', 8, 'written'],
  ['region r "westeurope" { provider: azure } sql_database x { in: r }', 'self_hosted', null, 4, 'default'],
])('`%s` is %s on %s', async (text, hosting, type, slots, origin) => {
  expect(await deployed(text)).toMatchObject({ hosting, machine: { type, slots, origin } });
});

test('The text of a deployment has its machines and the origin of their type', async () => {
  expect(deploymentText(await deployed('sql_database x { replicas: 1  concurrency: 8 }'))).toBe(
    'Runs on 2 × `db.m7g.xlarge` with 4 vCPUs and 16GiB, managed by RDS. That includes 1 standby. The type follows from `concurrency`.',
  );
});

describe('The bill', () => {
  test.each([
    ['sql_database x { concurrency: 16 }', 730 * 4 * 0.168 + 100 * 0.115],
    ['sql_database x { replicas: 1 }', 2 * (730 * 0.168 + 100 * 0.115)],
    ['sql_database x { managed: off  instance: "m5.2xlarge"  replicas: 2  backup: on }', 3 * (730 * 0.384 + 100 * (0.08 + 0.023))],
    ['load_balancer x { engine: haproxy  managed: off  instance: "m5.large"  redundancy: active_passive }', 2 * 730 * 0.096],
    ['spark_cluster x { nodes: 10  cores: 64  memory: 512GiB }', 10 * 730 * (4.032 + 0.27)],
  ])('of `%s` is that of its machines', async (text, expected) => {
    expect(value(await solved(text), 'components.x.cost')).toBeCloseTo(expected, 4);
  });

  test('is a lower bound beyond the largest type', async () => {
    expect(figure(await solved('sql_database x { concurrency: 1000 }'), 'components.x.cost').value).toBeNull();
  });

  test('of self-hosted Kafka has the replication between zones', async () => {
    const cost = async (more: string): Promise<number> =>
      value(
        await solved(
          `region r "us-east-1" users u { rate: 1024/s } app_server a { time: 100us } message_queue x { in: r  message_size: 1KiB  ${more} } u -> a -> x`,
        ),
        'components.x.cost',
      );
    // Two copies of 1 MiB/s, at $0.01 for each GiB on both sides.
    expect((await cost('managed: off')) - (await cost('managed: off  zones: 1'))).toBeCloseTo((2 * 730 * 3600 * 0.02) / 1024, 2);
    expect(await cost('')).toBe(await cost('zones: 1'));
  });

  test.each(['search_engine x', 'search_engine x { zones: 2 }', 'message_queue x { replicas: 4 }'])(
    'of `%s` is that of its export',
    async (text) => {
      const { files } = exportArchitecture(await design(text), 'terraform');
      expect(files.find(({ path }) => path === 'README.md')?.text).toMatch(/`x` +\| +(\$[\d.]+) +\| +\1 /);
    },
  );
});

test('A default database serves what its billed machine can', async () => {
  const results = await solved('users u { rate: 10k/s } sql_database x flow f { u -> x: read }');
  expect(value(results, 'flows.f.errors')).toBeCloseTo(0.6, 6);
});

test('The overload of a default machine names it, and the fix writes the type that is needed', async () => {
  const text = 'users u { rate: 10k/s } sql_database x { time: 1ms } flow f { u -> x: read }';
  const overload = (await findings(text)).find(({ code }) => code === 'load/overload');
  expect(overload?.message).toContain('Without `instance`, it has the 2 vCPUs of the billed db.m7g.large');
  // 10 statements at once need 15 places at 70 %, and so 8 vCPUs.
  expect(await repaired(text, () => overload?.fixes[0])).toContain('instance: "db.m7g.2xlarge"');
});

test('The `instance` of a cluster sets the duration of its jobs', async () => {
  const makespan = async (size: string): Promise<number> =>
    value(await solved(`dataset d { size: 5TB } spark_cluster x { ${size} } job j { on: x  reads: d }`), 'components.j.makespan');
  expect(await makespan('instance: "r5.16xlarge"')).toBe(await makespan('cores: 64  memory: 512GiB'));
  expect(await makespan('instance: "r5.16xlarge"')).toBeLessThan(await makespan(''));
});

test('`managed: off` is named where it cannot be followed', async () => {
  expect((await findings('message_queue x { engine: sqs  managed: off }')).map(({ message }) => message).join()).toContain(
    'only the provider can run it',
  );
  const { warnings } = exportArchitecture(await design('sql_database x { managed: off }'), 'terraform');
  expect(warnings.map(({ message }) => message).join()).toContain('builds a managed service although `managed` is `off`');
});

test('An autoscaled service is not a single machine', async () => {
  const found = await findings(
    'users u { rate: 100/s } app_server x { time: 10ms  scaling: { min: 3, max: 12 }  mtbf: 30d  mttr: 1h } flow f { u -> x } expect availability(f) >= 99.9%',
  );
  expect(found.filter(({ code }) => /spof|unreachable/.test(code))).toEqual([]);
});

describe('Writing the deployment into the text changes no metric, bill or export', async () => {
  const { kinds } = await standardCatalogue(LIBRARY);
  const placed = kinds.filter((kind) => !kind.abstract && kind.lineage.includes('placed'));
  const answers = (architecture: Architecture): unknown => ({
    metrics: Object.values(solveArchitecture(architecture).components).map(({ metrics }) =>
      Object.entries(metrics).map(([name, each]) => `${name} ${each.value ?? each.atLeast}`),
    ),
    // A README has notes on written properties.
    files: (['terraform', 'cdk', 'kubernetes', 'compose'] as const).flatMap((target) =>
      exportArchitecture(architecture, target).files.filter(({ path }) => path !== 'README.md'),
    ),
  });

  test.each(sampled('written deployments', placed, 2, ({ name }) => name))('$name', async ({ name, properties }) => {
    const engines = properties
      .find((each) => each.name === 'engine')
      ?.type.split(' | ')
      .map((engine) => `engine: ${engine}`) ?? [''];
    const variants = engines.flatMap((engine) =>
      ['', 'concurrency: 12', 'managed: off', 'scaling: { min: 4, max: 6 }'].map((more) => `${engine} ${more}`),
    );
    const text = [
      'region r "us-east-1" users u { rate: 1/s } app_server a { in: r } u -> a',
      ...variants.map((each, index) => `${name} x${index} { in: r ${each} } a -> x${index}`),
    ].join('\n');
    const architecture = await design(text);
    const written = withResolvedDeployment(text, architecture);
    expect(written).not.toBe(text);
    expect(answers(await design(written))).toEqual(answers(architecture));
  });
});
