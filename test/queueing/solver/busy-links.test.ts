import { describe, expect, test } from 'vitest';
import { figure, simulated, solved, value } from '../../catalogue/kinds/design.js';

const REGIONS = 'region east "us-east-1" region west "us-west-2"';

describe('replication over a link', () => {
  /** The writes send 16 Mbps. */
  const design = (bandwidth: string): string => `${REGIONS} users u { rate: 200/s } app_server api { in: east  concurrency: 8 }
    sql_database d { in: east } sql_database copy { in: west  follows: d } network_link l { between: [east, west]  bandwidth: ${bandwidth} }
    disaster_recovery plan { primary: east  secondary: west  strategy: warm_standby } flow f { u -> api -> d: write { size: 10KB } }
    scenario lost { duration: 30s  at 20s: fail east }`;

  test('lags by the wait at the link', async () => {
    const [wide, narrow] = [await solved(design('10Gbps')), await solved(design('20Mbps'))];
    // A transfer takes 4 ms alone, and waits ρ / (1 − ρ) = 4 times as long.
    for (const place of ['components.copy.replication_lag', 'components.plan.rpo'])
      expect(value(narrow, place) - value(wide, place)).toBeCloseTo(0.016, 3);
  });

  test('lags without end when the link is too narrow', async () => {
    const results = await solved(design('10Mbps'));
    expect(figure(results, 'components.copy.replication_lag').unbounded).toBe(true);
    expect(figure(results, 'components.plan.rpo').unbounded).toBe(true);
  });

  test('leaves the loss of a region unknown while it has a backlog', async () => {
    const run = await simulated(design('10Mbps'), { scenario: 'lost', replications: 1 });
    expect(figure(run, 'components.plan.rpo')).toMatchObject({ value: null, method: expect.stringContaining('network link') as string });
    expect(figure(run, 'components.plan.lost_writes').value).toBeNull();
  });
});

test('a burst on a link leaves the requests beside it unknown', async () => {
  const results = await solved(`${REGIONS} users u { rate: 50/s } schedule s { every: 20s  count: 100 }
    app_server a { in: east  time: 1ms  concurrency: 200 } app_server b { in: west  time: 1ms  concurrency: 200 }
    network_link l { between: [east, west]  bandwidth: 100Mbps }
    flow f { u -> a -> b { size: 20KB, timeout: 200ms } } flow big { s -> a -> b { size: 1MB } } expect errors(f) < 5%`);
  expect(results.expectations[0]).toMatchObject({ passed: null, reason: expect.stringContaining('share l') as string });
});
