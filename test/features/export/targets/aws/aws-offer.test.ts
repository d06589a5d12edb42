/** Machine types and versions against the dated table of what AWS offers. */
import { describe, expect, test } from 'vitest';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import { isListedIn } from '../../../../../src/catalogue/providers/aws/instance-classes.js';
import { plainType } from '../../../../../src/catalogue/providers/aws/instance-types.js';
import { REGIONS } from '../../../../../src/catalogue/providers/aws/regions.js';
import { versionWarnings } from '../../../../../src/catalogue/aws-plan/engine-version.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { smallClass, smallNode } from '../../../../../src/catalogue/aws-plan/small-environment.js';
import { solved } from '../../../../catalogue/kinds/design.js';
import { design } from '../../design.js';
import { manifestOf } from '../../manifest.js';

async function planned(region: string, text: string) {
  const whole = plan(await design(`region r "${region}" { ${text} }`));
  const warnings = whole.notes.flatMap(({ warning, message }) => (warning ? `${warning}: ${message}` : []));
  return { ...whole.regions[0]!, whole, warnings, built: whole.placements.map(({ built }) => built).join() };
}

describe('Machine types', () => {
  test.each([
    ['eu-south-1', 'sql_database x', 'db.m6g.large'],
    ['eu-south-1', 'cache x', 'cache.m6g.large'],
    ['af-south-1', 'graph_database x { engine: neptune }', 'db.r6i.large'],
    ['eu-west-1', 'sql_database x { engine: mysql version: "5.7" }', 'db.m5.large'],
    ['eu-west-1', 'sql_database x { version: "12" }', 'db.m6g.large'],
    ['eu-west-1', 'search_engine x { engine: opensearch instance: "t3.small.search" }', 't3.small.search with 100 GiB'],
    ['eu-west-1', 'search_engine x { instance: "r6gd.large.search" }', 'r7g.large.search'],
  ])('in %s, %s gets %s', async (region, text, type) => {
    expect(await planned(region, text)).toMatchObject({ built: expect.stringContaining(type), warnings: [] });
  });

  test('each region offers its default types and those of a small environment', async () => {
    const engines = ['postgres', 'mysql', 'sqlserver', 'aurora_postgres', 'aurora_mysql'];
    const text = `${engines.map((each) => `sql_database db_${each} { engine: ${each} }`).join(' ')} cache c search_engine s { master_eligible: 3 }`;
    for (const region of REGIONS.keys()) {
      const { warnings, databases, caches } = await planned(region, text);
      const small = [...databases.map((each) => [each.engine, smallClass(each)] as const), ['ElastiCache', smallNode(caches[0]!)] as const];
      expect([...warnings, ...small.filter(([service, type]) => !isListedIn(region, service, plainType(type)))], region).toEqual([]);
    }
  });

  test('a standby region gets its own types', async () => {
    const text = `region a "eu-west-1" { sql_database db  cache c } region b "eu-south-1"
      disaster_recovery dr { primary: a secondary: b strategy: warm_standby }`;
    expect(plan(await design(text)).regions.map(({ databases, caches }) => [databases[0]!.instanceClass, caches[0]!.nodeType])).toEqual([
      ['db.m7g.large', 'cache.m7g.large'],
      ['db.m6g.large', 'cache.m6g.large'],
    ]);
  });

  test('in a region that is newer than the table, a database has the default type and a warning', async () => {
    expect(await planned('eu-south-9', 'location: "38.0, 23.7"  sql_database x')).toMatchObject({
      databases: [{ instanceClass: 'db.m7g.large' }],
      warnings: [expect.stringMatching(/^action: .* not known for postgres 17 in eu-south-9/)],
    });
  });

  test.each([
    ['eu-south-1', 'instance: "db.m7g.large"', 'db.m7g.large', /^action: .* not known .*`db.m6g.large` is offered/],
    ['eu-west-1', 'instance: "db.r10g.large"', 'db.r10g.large', /^action: .* not known/],
    ['eu-west-1', 'instance: "db.m7g.large" version: "12"', 'db.m7g.large', /^broken: RDS cannot create postgres 12 on/],
  ])('in %s, a database with { %s } has %s and a warning', async (region, properties, instanceClass, warning) => {
    expect(await planned(region, `sql_database x { ${properties} }`)).toMatchObject({
      databases: [{ instanceClass }],
      warnings: [expect.stringMatching(warning)],
    });
  });

  test.each([
    ['eu-south-1', 'sql_database x', 'db.m6g.large'],
    ['eu-west-1', 'search_engine x { instance: "t3.small.search" }', 't3.small.search'],
    ['eu-west-1', 'sql_database x { instance: "db.m7a.large" }', 'db.m7g.large'],
  ])('in %s, `%s` gets %s', async (region, text, type) => {
    expect((await planned(region, text)).built).toContain(type);
  });
});

describe('Versions', () => {
  test.each([
    ['postgres', '10', 'broken', 'broken'],
    ['postgres', '16.1', undefined, undefined],
    ['postgres', '19', 'action', 'action'],
    ['postgres', '71', 'broken', 'broken'],
    ['mysql', '8.1', 'broken', 'broken'],
    ['mysql', '8.4.3', undefined, 'broken'],
    ['mysql', '8.4.30', undefined, 'action'],
    ['mysql', '5.7.44-rds.20260624', 'action', 'action'],
    ['sqlserver', '12', 'broken', 'broken'],
  ])('%s %s has the warning %s in Terraform and %s in the CDK', async (engine, version, ...expected) => {
    const { whole } = await planned('eu-west-1', `sql_database x { engine: ${engine} version: "${version}" }`);
    expect((['terraform', 'cdk'] as const).map((tool) => versionWarnings(whole, tool)[0]?.warning)).toEqual(expected);
  });

  test.each(['10', 'latest'])('version %s breaks the export', async (version) => {
    const { warnings } = exportArchitecture(await design(`sql_database x { version: "${version}" }`), 'terraform');
    expect(warnings).toMatchObject([{ component: 'x', warning: 'broken' }]);
  });

  test('a major version is completed with the minor version of the last export', async () => {
    const mysql = (version: string) => design(`sql_database x { engine: mysql version: "${version}" }`);
    const first = exportArchitecture(await mysql('8.0.43'), 'cdk');
    const { files } = exportArchitecture(await mysql('8.0'), 'cdk', manifestOf(first));
    expect(files.find(({ path }) => path === 'lib/data-stack.ts')?.text).toContain("of('8.0.43', '8.0')");
  });

  test.each([
    ['engine: mysql instance: "db.t4g.medium" replicas: 1', '8.0', 4 * 0.1],
    ['engine: mysql instance: "db.m5.xlarge" shards: 2', '5.7', 8 * 0.2],
    ['engine: aurora_postgres replicas: 2', '13.23', 6 * 0.1],
    ['engine: postgres', '14', 0],
    ['engine: postgres managed: off', '12', 0],
  ])('with %s, Extended Support of %s costs $%d an hour', async (properties, version, hourly) => {
    const cost = async (more: string): Promise<number> => (await solved(`sql_database x { ${properties} ${more} }`)).whole.cost!.value!;
    expect((await cost(`version: "${version}"`)) - (await cost(''))).toBeCloseTo(730 * hourly);
  });
});
