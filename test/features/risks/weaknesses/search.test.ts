import { expect, test } from 'vitest';
import { simulated } from '../../../catalogue/kinds/design.js';
import { outOfOrder } from '../out-of-order.js';
import { RETRY_STORM, WEAK_DESIGNS } from './designs.js';
import { foundBy, searched } from './searched.js';
import { sampled } from '../../../support/sample.js';
import { shareRuns } from '../../../support/shared-runs.js';
import { withStore } from '../../../support/store.js';

shareRuns();

/** The verdicts of an appended scenario, in full runs with another seed. */
async function verdictsOf(text: string, scenario: string): Promise<(boolean | null)[]> {
  const { expectations } = await simulated(`${text}\n${scenario}`, {
    scenario: scenario.split(' ')[1] ?? '',
    seed: 7,
    replications: 3,
    explains: false,
  });
  return expectations.map(({ passed }) => passed);
}

const SAMPLE = sampled('weak designs', WEAK_DESIGNS, 4, ({ id }) => id);

test.each(WEAK_DESIGNS.filter((each) => SAMPLE.includes(each) || each.id.startsWith('data-loss/')))(
  '$id is found, and every scenario fails',
  async ({ id, text }) => {
    const { weaknesses } = await searched(text);
    expect(weaknesses.map((each) => each.id)).toContain(id);
    for (const { scenario } of weaknesses) expect(await verdictsOf(text, scenario), scenario).toContain(false);
  },
);

test('a flow that fails while its only database is down is no weakness', async () => {
  const { weaknesses, search } = await searched('users u { rate: 10/s }  app_server api  sql_database db  flow f { u -> api -> db: read }');
  expect(weaknesses).toEqual([]);
  expect(search.tried).toEqual(expect.arrayContaining(['fail db.primary', 'pause db for 60s']));
});

test('a probe neither hides a spreading fault nor passes for one', async () => {
  const { weaknesses } = await searched(`users u { rate: 15/s }  external_service tips { time: 5ms }  sql_database db
    app_server web { replicas: 2  workers: 4  startup: 20s  liveness: { calls: [db] } }
    flow home { u -> web }  flow hint { u -> web -> tips }  flow save { u -> web -> db: write { timeout: 100ms } }`);
  expect(weaknesses.flatMap(({ id, harm }) => (harm === 'spreads' ? id : [])).sort()).toEqual(['liveness-restarts/web', 'spread/web/tips']);
});

test('several regions are lost and partitioned', async () => {
  const { search } = await searched(`users u { rate: 2/s }  region east "us-east-1" { app_server api }
    region west "us-west-2" { sql_database db }  flow f { u -> api -> db: read }`);
  expect(search.tried.join()).toMatch(/fail east,.*fail west,.*partition east from west for/);
});

test('a retry storm has a hang of four timeouts as its trigger', async () => {
  const [storm] = await foundBy(RETRY_STORM.replace('retries: 3', 'retries: 1'), /^pause api/);
  expect(storm?.trigger).toEqual({ faults: ['pause api'], seconds: 16, load: 1, isSmallest: false });
});

test('a collapse that only a scaled system shows is listed, and not confirmed', { tags: 'release' }, async () => {
  const large = RETRY_STORM.replace('12/s', '30k/s').replace('replicas: 4', 'replicas: 1000  concurrency: 10');
  expect(await foundBy(large, /^pause api/)).toMatchObject([{ harm: 'lasts', isConfirmed: false }]);
});

test('a small budget names the faults that it leaves out, with any number of threads', async () => {
  const text = RETRY_STORM.replace('12/s', '120/s').replace('replicas: 4', 'replicas: 40');
  const alone = await withStore(() => searched(text, 400_000), null);
  expect(alone.search.leftOut).toContainEqual(expect.objectContaining({ cause: 'over-budget', reason: 'the budget of events has ended' }));
  expect(alone.search.tried).not.toEqual([]);
  expect(alone.table?.rows.flatMap(({ cells }) => cells)).toContainEqual({
    flow: 'page',
    outcome: 'not-measured',
    reason: 'the budget of events has ended',
  });
  const shuffled = await withStore(() => searched(text, 400_000, { threadsFor: () => 3, simulate: outOfOrder() }), null);
  expect(shuffled).toEqual(alone);
});

test('a crash skips a compensation, of which no rule warns', async () => {
  const { weaknesses } = await searched(`users u { rate: 10/s }  app_server api  dataset orders { objects: 1M }  sql_database db
    external_service psp { time: 500ms  availability: 100% }
    flow buy { u -> api -> psp: write { record: orders }  api -> db: write { record: orders } on failure -> psp: write { record: orders } }`);
  const found = weaknesses.find(({ id }) => id === 'wrong-data/db/diverged_writes');
  expect(found?.trigger.faults).toEqual(['fail api']);
  expect(found?.why).toContain('without its compensation, `api` crashes');
  expect(found?.anomaly?.example?.map(({ event }) => event)).toContain('crashed');
});

test('a surge whose waiting requests crash the replicas is a weakness of the flow itself', async () => {
  // The excess of 50 requests a second fills the memory of both replicas within seconds, and a start takes longer than the surge.
  const text = `users u { rate: 40/s }  flow page { u -> api }
    app_server api { replicas: 2  time: 20ms  memory: 256MiB  memory_per_request: 2MB  startup: 40s }`;
  expect(await foundBy(text, /^surge/)).toContainEqual(expect.objectContaining({ id: 'out-of-memory/api', harm: 'spreads' }));
});
