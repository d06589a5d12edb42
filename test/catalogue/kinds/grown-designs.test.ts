// Whole designs whose environment states a growth. Each has a right outcome by arithmetic.
import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { verdictsOf } from '../../../src/analysis/judge/verdicts.js';
import { capacityRowsOf } from '../../../src/analysis/measure/index.js';
import { simulateArchitecture } from '../../../src/analysis/probe/simulation/simulate.js';
import { design, value } from './design.js';

describe('an inbox whose permissions outgrow their cache', () => {
  const INBOX = `let growth = 1x
    region azure "westeurope" { provider: azure }
    users people { rate: 600/s * growth  clients: 16k * growth }
    dataset messages { objects: 900M }
    dataset permissions { objects: 16k * growth  object_size: 90KB }
    api_gateway apim { in: azure  managed: on }
    app_server roles { in: azure  replicas: 30  cores: 1  time: 10ms }
    sql_database db { in: azure  engine: postgres  managed: on  cores: 16  replication_factor: 2  zones: 2  time: 3ms  holds: messages }
    message_queue bus { in: azure  managed: on }
    worker forwarder { in: azure  replicas: 1  time: 1ms }
    external_service authz { time: 150ms  rate_limit: 400/s }
    cache redis { in: azure  engine: redis  managed: on  capacity: 2.25GB  replication_factor: 2  eviction: lru  ttl: 15m  holds: permissions }
    network_link redis_network { between: [roles, redis]  bandwidth: 500Mbps }
    message_queue subscriptions { engine: redis  runs_in: redis  message_size: 1KB }
    schedule cleanup { every: 1d  at: 02:00  count: 2000  concurrency: 1 }
    flow read_inbox {
      share: 83.3%
      people -> apim -> roles -> redis: read { timeout: 5s, response: 45KB } on miss -> authz
      roles -> db: read
    }
    flow change {
      share: 16.7%
      people -> apim -> roles -> redis: read { timeout: 5s, response: 45KB } on miss -> authz
      roles -> db: write
      roles ~> subscriptions: publish
      db ~> forwarder -> bus: publish
      subscriptions ~> roles
    }
    flow clean { cleanup -> db: write }
    expect p95(read_inbox) < 500ms
    environment in_august { growth = 2x }`;

  test('meets its goal today', async () => {
    const results = solveArchitecture(await design(INBOX));
    expect(value(results, 'components.redis_network.saturation')).toBeLessThan(0.5);
    expect(results.expectations[0]?.passed).toBe(true);
  });

  test('fails with twice the users, because the refills fill the link', { tags: 'release' }, async () => {
    const grown = await design(INBOX, 'in_august');
    // 22.9k of 32k entries fit. The messages of the changes pass the link twice.
    const traffic = 857 * 45e3 + 343 * 90e3 + 2 * 200 * 1e3;
    expect(value(solveArchitecture(grown), 'components.redis_network.saturation')).toBeCloseTo(traffic / 62.5e6, 2);
    const row = capacityRowsOf(grown, solveArchitecture(grown)).find(({ name }) => name === 'redis_network');
    expect(row?.use).toBeCloseTo(traffic / 62.5e6, 2);
    expect(row?.demand.calculation).toMatch(/^85\d\/s × \S+ \+ 34\d\/s × \S+ \+ /);
    // The first run is that of `solve`. The second lacks the cleanup, during which the solver has a doubt.
    const runs = [
      verdictsOf(grown, { simulate: 'undecided', explains: true }),
      simulateArchitecture(grown, { scenario: null, seed: 1, replications: 3, duration: 20 }),
    ];
    for (const [verdict] of runs.map(({ expectations }) => expectations)) {
      expect(verdict?.passed).toBe(false);
      expect(verdict?.why).toMatch(/^redis_network is overloaded: .*; redis has room for 22\.9k of 32k keys and evicts live entries/);
    }
  });
});

describe('a metrics store whose shards are twins', () => {
  const METRICS = `let growth = 1x
    users senders { rate: 3M/min * growth  clients: 300 }
    users dashboards { rate: 10/s }
    app_server relay { replicas: 6  concurrency: 1  time: 1m / 1.2M }
    app_server web { replicas: 6  workers: 12  time: 495ms }
    kind shard extends time_series_database {
      replicas: 2  replication_factor: 2  cores: 4  batch: 1  point_time: 4 * 1m / 600k  time: { read: 5ms, write: 1us }
    }
    shard largest
    flow ingest { senders -> relay  15% { relay ~> largest: write } }
    flow query { dashboards -> web  parallel { repeat 2 { web -> largest: read { timeout: 3s, optional: on } } } }
    scenario host_lost { duration: 20s  at 0s: fail largest.replica(1)  expect mean(query) < 1s after 10s }
    environment in_two_months { growth = 1.2x }`;

  test('keeps its largest shard at about 90% when a twin is lost', async () => {
    const grown = await design(METRICS, 'in_two_months');
    // Each node stores 540,000 of the 600,000 points a minute that it can. The nodes share 20 reads a second, of 5 ms each.
    const [writes, reads] = [540 / 600, (20 * 0.005) / 4];
    expect(value(solveArchitecture(grown), 'components.largest.saturation')).toBeCloseTo(writes + reads / 2, 2);
    const lost = simulateArchitecture(grown, { scenario: 'host_lost', seed: 1, replications: 2 });
    expect(Math.abs(value(lost, 'components.largest.saturation') - (writes + reads))).toBeLessThan(0.02);
    expect(lost.expectations.map(({ passed }) => passed)).toEqual([true]);
  });
});
