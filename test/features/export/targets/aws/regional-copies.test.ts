import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../../../src/analysis/judge/solve.js';
import { deployedDesign } from '../../../../../src/catalogue/aws-plan/deployed/design.js';
import { resourcesIn } from '../../../../../src/catalogue/aws-plan/deployed/resources.js';
import { plan } from '../../../../../src/catalogue/aws-plan/plan.js';
import { lossesBetween } from '../../../../../src/features/export/edits/losses.js';
import { exportArchitecture } from '../../../../../src/features/export/index.js';
import { design } from '../../design.js';
import { storesIn } from '../../../../../src/features/export/edits/stores.js';

const BASE = `region east "us-east-1" region west "eu-west-1" users u { rate: 5/s } dns site "a.example" dataset d { size: 1GB }
  load_balancer front { in: east } app_server api { in: east } flow f { u -> site -> front -> api -> x: write }`;
const PLAN = 'disaster_recovery r { strategy: warm_standby  primary: east  secondary: west }';
const table = (name: string, more: string) => `key_value_store ${name} { engine: dynamodb  ${more} }`;
const TABLES = `${BASE} ${table('x', 'in: east')} ${table('y', 'in: west  follows: x')}`;

describe.each([
  ['key_value_store', 'engine: dynamodb', true],
  ['object_storage', '', true],
  ['document_database', 'engine: documentdb', true],
  ['graph_database', 'engine: neptune', true],
  ['key_value_store', 'engine: redis', true],
  ['wide_column_database', 'engine: keyspaces', true],
  ['search_engine', '', false],
  ['file_storage', '', true],
  ['key_value_store', 'engine: redis  instance: "cache.t4g.medium"', false],
])('%s { %s }', (kind, engine, isBuilt) => {
  test.each([
    ['west.x', ''],
    ['y', `${kind} y { in: west  follows: x  ${engine} }`],
  ])('has its recovery point on AWS only when the export replicates it to %s', async (id, copy) => {
    const written = await design(`${BASE} ${kind} x { in: east  holds: d  ${engine} } ${copy} ${PLAN}`);
    const planned = plan(written);
    const [designed, deployed] = [written, deployedDesign(written, planned).architecture].map(
      (each) => solveArchitecture(each).components.r?.metrics.rpo?.value,
    );
    expect(designed).toBeGreaterThan(0);
    expect(deployed).toBe(isBuilt ? designed : null);
    const copies = [...resourcesIn(planned)].flatMap(([name, each]) => ('follows' in each && each.follows ? name : []));
    expect(copies).toEqual(isBuilt ? [id] : []);
    expect(planned.notes.some(({ properties }) => properties?.includes('follows'))).toBe(id === 'y' && !isBuilt);
  });
});

test('derived servers use a written copy under the variables of its source', async () => {
  const resources = resourcesIn(plan(await design(`${TABLES} ${PLAN}`)));
  expect(resources.get('west.api')).toMatchObject({ uses: [{ key: 'y' }] });
  expect(resources.get('y')?.origin.variablePrefix).toBe('x');
});

test('a copy in a third region gets a warning', async () => {
  const { notes } = plan(await design(`${TABLES} region far "us-west-2" ${table('z', 'in: far  follows: x')}`));
  expect(notes.filter(({ properties }) => properties?.includes('follows'))).toMatchObject([{ component: 'z', warning: 'action' }]);
});

test('an edit of `follows` replaces no data in silence', async () => {
  const written = await design(TABLES);
  const own = { key: 'y', component: 'y', type: 'table', region: 'eu-west-1', settings: {} } as const;
  const replica = { ...own, settings: { source: 'x' } };
  const after = (store: typeof own) => resourcesIn(plan(written, { ...plan(written).kept, stores: [store] })).get('y');
  expect(after(own)).toMatchObject({ follows: null });
  expect(after(replica)).toMatchObject({ follows: { key: 'x' } });
  expect(lossesBetween([replica], [own], 'terraform')).toHaveLength(1);
});

test.each(['compose', 'kubernetes'] as const)('%s says that it leaves the replication out', async (target) => {
  expect(exportArchitecture(await design(TABLES), target).notes.join(' ')).toContain('sets up no replication from `x`');
});

test.each(['file_storage x {', 'wide_column_database x {', 'key_value_store x { engine: redis'])(
  'the standby of `%s }` stays as the last export built it',
  async (store) => {
    const written = await design(`${BASE} ${store} in: east } ${PLAN}`);
    const first = plan(written);
    const stores = storesIn(first, 'terraform');
    expect(plan(written, { ...first.kept, stores }).regions).toEqual(first.regions);
  },
);

test.each(['', 'wide_column_database y { in: west  follows: x }'])('callers may write a keyspace in both regions (%#)', async (copy) => {
  const resources = resourcesIn(plan(await design(`${BASE} wide_column_database x { in: east } ${copy} ${PLAN}`)));
  for (const id of ['api', 'west.api'])
    expect(resources.get(id)).toMatchObject({ uses: [{ actions: expect.arrayContaining(['cassandra:ModifyMultiRegionResource']) }] });
});
