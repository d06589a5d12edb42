import { expect, test } from 'vitest';
import { failuresOf } from '../../../src/features/optimize/search/scenarios.js';
import { design, simulated } from '../../catalogue/kinds/design.js';

test('an anomaly that passes by its bound rejects no design', async () => {
  const text = `dataset accounts { objects: 100M  record_size: 1KB }  users u { rate: 20/s }
    app_server api { replicas: 2  time: 1ms }  sql_database db { holds: accounts }
    flow f { u -> api  api -> db: read { record: accounts }  api -> db: write { record: accounts } }
    scenario s { duration: 1m  at 10s: fail api.replica(1) for 5s  expect lost_updates(db) < 1% }`;
  const run = await simulated(text, { scenario: 's', duration: 60, replications: 2, explains: false });
  expect(run.expectations).toMatchObject([{ passed: true, value: null }]);
  expect(failuresOf(await design(text), run, run)).toEqual([]);
});
