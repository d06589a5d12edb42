// A database with `replicas: 1` in the simulation, the search and the exports.
import { expect, test } from 'vitest';
import { exportDesign } from '../../../src/api/export.js';
import { deployedDesign } from '../../../src/catalogue/aws-plan/deployed/design.js';
import { plan } from '../../../src/catalogue/aws-plan/plan.js';
import { searched } from '../../features/risks/weaknesses/searched.js';
import { design, figure, findings, simulated, value } from './design.js';
import { sampled } from '../../support/sample.js';

const written = (
  kind: string,
  more = '',
): string => `region r "eu-west-1" { app_server api { replicas: 2  time: 1ms }  ${kind} db { replicas: 1  ${more} } }
  users u { rate: 5/s }  flow f { u -> api -> db: write }`;
const run = (text: string, fault: string) =>
  simulated(`${text} scenario s { duration: 3m  at 10s: ${fault} }`, { scenario: 's', replications: 1 });
const PARTITION = 'partition db.primary from db.replica(1) for 2m';

// Two members of MongoDB or Neo4j have no majority after a loss. The export builds another engine, and names that.
test.each([
  ['sql_database', '', 60, []],
  ['sql_database', 'engine: mysql', 60, []],
  ['sql_database', 'engine: aurora_postgres', 30, []],
  ['document_database', 'engine: documentdb', 30, []],
  ['graph_database', 'engine: neptune', 60, []],
  ['document_database', 'engine: mongodb', null, ['engine']],
  ['graph_database', 'engine: neo4j', null, ['engine']],
])('%s { %s } loses no write, and takes over after %s s', async (kind, more, seconds, differences) => {
  const text = written(kind, more);
  const architecture = await design(text);
  const changes = deployedDesign(architecture, plan(architecture)).changes.filter(
    ({ component, property }) => component.id === 'db' && property !== 'instance',
  );
  expect(changes.map(({ property }) => property)).toEqual(differences);
  expect(value(await run(text, PARTITION), 'components.db.lost_writes')).toBe(0);
  expect(figure(await run(text, 'fail db.primary'), 'components.db.failover_time').value).toBe(seconds);
});

test('the exports build a synchronous standby that serves no reads', async () => {
  const architecture = await design(written('sql_database'));
  expect(plan(architecture).regions[0]?.databases).toMatchObject([{ multiAz: true, replicas: 0 }]);
  const { files } = await exportDesign({ architecture }, { target: 'kubernetes', previous: null });
  expect(files.map(({ text }) => text).join('')).toMatch(/synchronous:\s+method: "?any"?\s+number: 1\s+dataDurability: "?preferred/);
});

test.each(
  sampled(
    'partitions of one replica',
    [
      ['', false],
      ['replication: async', true],
      ['managed: off', true],
      ['lag: 20ms', true],
      ['lag: 10ms', false],
    ],
    1,
  ),
)('with `%s`, a rule reports the losses of a partition that the design has not accepted, and the search does not', async (more, loses) => {
  const text = written('sql_database', more);
  expect(value(await run(text, PARTITION), 'components.db.lost_writes') > 0).toBe(loses);
  expect((await findings(text)).some(({ code }) => code === 'sql/async-failover')).toBe(loses && !more.includes('async'));
  expect((await searched(text)).weaknesses.map(({ id }) => id)).not.toContain('data-loss/db');
});
