import { describe, expect, test } from 'vitest';
import { verdictsOf } from '../../../../src/analysis/judge/verdicts.js';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { outageSection } from '../../../../src/features/report/outages.js';
import { match } from '../../../../src/features/review/matching.js';
import { metricChanges } from '../../../../src/features/review/metrics.js';
import { design, simulated } from '../../../catalogue/kinds/design.js';
import { measureScorecard } from '../../../browser/panels/measured-scorecard.js';

const SHOP = `region east "us-east-1" {
  app_server api { replicas: 3  memory: 512MiB }
  sql_database db { replicas: 1  replication: sync  storage: 100GB  holds: orders }
  cache pages { engine: memcached  ttl: 1m  keys: 10 }
  app_server blog
}
dataset orders { objects: 1k }
users buyers { rate: 50/s }
users readers { rate: 50/s }
flow order { buyers -> api -> db: write { timeout: 1s } }
flow look { buyers -> api -> pages: read }
flow news { readers -> blog }`;

const scenario = (lines: string, text = SHOP): string => `${text}\nscenario x { duration: 20s\n${lines} }`;
const run = (lines: string, text = SHOP): Promise<RunResults> => simulated(scenario(lines, text), { scenario: 'x' });
const verdicts = ({ expectations }: RunResults): (boolean | null)[] => expectations.map(({ passed }) => passed);
const AVAILABLE = 'expect availability(order) >= 99%';

describe('a fault that is not simulated', () => {
  test.each([
    'fill db to 90%',
    'stress api.memory to 80%',
    'partition api.cpu from db',
    'corrupt api',
    'deploy db',
    'skew api by 1h',
    'lose 50% of db -> api',
  ])('`%s` passes nothing, and needs no longer run', async (fault) => {
    const results = verdictsOf(await design(scenario(`at 10s: ${fault}\n${AVAILABLE}`)), { simulate: 'all', scenario: 'x' });
    expect(results.expectations).toMatchObject([{ passed: null, lacksFault: true, reason: expect.stringContaining('has no effect') }]);
    expect(results.confirmation?.replications).toBe(3);
  });

  test('is named by a verdict that fails without it', async () => {
    const text = scenario(`at 10s: deploy db\nat 10s: fail api\n${AVAILABLE}`);
    const { expectations } = verdictsOf(await design(text), { simulate: 'all', scenario: 'x' });
    expect(expectations).toMatchObject([{ passed: false, reason: expect.stringContaining('has no effect') }]);
  });

  test('reaches flows that share a server, and no others', async () => {
    const results = await run('at 5s: slow db by 2x  at 10s: fill db to 90%  expect p99(look) < 1s  expect p99(news) < 1s');
    expect(verdicts(results)).toEqual([null, true]);
    expect(outageSection(results).rows.map((row) => row[2])).toEqual(['not known', 'not known', 'no outage']);
  });

  test('leaves the time before it, and a failure that it cannot lift', async () => {
    const lines = ['p99(order) < 1s until 10s', 'p99(order) < 1ms', 'errors(order) > 10%', 'availability(order) < 90%'];
    const results = await run(`at 10s: fill db to 90%\n${lines.map((each) => `expect ${each}`).join('\n')}`);
    expect(verdicts(results)).toEqual([true, false, null, null]);
  });

  test('neither improves nor worsens a metric in a review', async () => {
    const shop = await design(SHOP);
    const failed = await run('at 5s: fail db  at 5s: fail blog');
    const filled = await run('at 5s: fill db to 90%');
    const sides = { before: shop, after: shop, matching: match(shop, shop), label: String };
    const changed = (before: RunResults, after: RunResults): Set<string> =>
      new Set(metricChanges(before, after, sides, 'x').map(({ subject }) => subject));
    expect(changed(failed, filled)).toEqual(new Set(['news', 'blog']));
    expect(changed(filled, failed)).toEqual(new Set(['news', 'blog']));
  });

  test('is also one that starts after the end of the run', async () => {
    const results = await simulated(scenario(`at 15s: fail db  ${AVAILABLE}`), { scenario: 'x', duration: 10 });
    expect(results.expectations).toMatchObject([{ passed: null, reason: expect.stringContaining('the run ends before it') }]);
  });

  test.each(['skew pages by 5s', 'partition api from blog'])('is not `%s`, which changes nothing', async (fault) => {
    expect(verdicts(await run(`at 10s: ${fault}  ${AVAILABLE}`))).toEqual([true]);
  });
});

test.each([
  ['', false],
  ['persistence: on', true],
  ['replicas: 2', true],
])('a cache with { %s } has its entries after a deployment: %s', async (properties, isKept) => {
  // After an empty start, 500 lookups of 1,000 equally popular keys hit 21% of the time.
  const text = `users u { rate: 50/s } dataset d { objects: 1k  popularity: uniform }
    cache c { content: d  ttl: 1h  ${properties} } sql_database db flow f { u -> c: read -> db: read }`;
  const { expectations } = await run('at 5s: deploy c for 5s  expect hit_ratio(c) > 90% after 10s', text);
  expect(expectations).toMatchObject([{ passed: isKept, value: expect.closeTo(isKept ? 1 : 0.21, 1) }]);
});

describe('the reader of a change feed', () => {
  const FEED = `dataset orders { size: 99GB  record_size: 100KB  growth: 1MB/d }
users buyers { rate: 10/s }
app_server api { replicas: 2 }
sql_database db { holds: orders  storage: 100GB  replicas: 1  backup: on }
worker connector { time: 1ms  idempotent: on }
app_server sink
flow order { buyers -> api -> db: write ~> connector -> sink }`;

  test.each([
    ['fail connector', null],
    ['pause sink', null],
    ['partition db from connector', null],
    ['slow api by 2x', true],
  ])('`%s` gives the verdict %s', async (fault, passed) => {
    expect(verdicts(await run(`at 5s: ${fault}  ${AVAILABLE}`, FEED))).toEqual([passed]);
  });

  test('gets no tick in the scorecard', { tags: 'release' }, async () => {
    const { faults } = await measureScorecard(await design(FEED));
    const trial = faults.find(({ component }) => component === 'connector');
    expect(trial?.problem).toContain('can fill its disk');
    expect(trial?.objectives.map(({ holds }) => holds)).not.toContain(true);
  });
});
