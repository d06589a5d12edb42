import { describe, expect, test } from 'vitest';
import { solveArchitecture } from '../../../src/analysis/judge/solve.js';
import { plan } from '../../../src/catalogue/aws-plan/plan.js';
import { designMaker, variablesOf } from '../../../src/features/edits/variables.js';
import { exportArchitecture } from '../../../src/features/export/index.js';
import { PRIMARY, withPlan } from '../../support/standby-design.js';
import { design, findings, simulated, solved, value } from './design.js';
import { gapsOf } from '../../../src/catalogue/aws-plan/tracing/gaps.js';
import { brokenFlows } from '../../../src/features/export/judgement/differences/broken-flows.js';

const WRITTEN = withPlan(
  undefined,
  `${PRIMARY.replace('routing: failover', 'routing: failover  primary: front  secondary: front2').replace(
    '-> mail\n',
    '-> mail\n site -> front2 -> api2 -> orders2: write\n api2 -> jobs2: publish\n jobs2 -> mailer2 -> mail\n',
  )}
  api_gateway front2 { in: west  timeout: 5s }
  app_server api2 { in: west  replicas: 2  time: 20ms }
  sql_database orders2 { in: west  follows: orders  replicas: 1 }
  message_queue jobs2 { in: west  engine: sqs  consumers: { mailer2: 2 } }
  worker mailer2 { in: west  replicas: 1  time: 5ms }\n`,
);

const after = (text: string, fault = 'fail east') =>
  simulated(`${text} scenario s { duration: 150s  at 30s: ${fault} }`, { scenario: 's', replications: 2 });

describe('a derived standby', () => {
  test('has the bill and the metrics of the written one', async () => {
    const [derived, written] = [await solved(withPlan()), await solved(WRITTEN)];
    for (const metric of ['whole.cost', 'flows.buy.p99', 'components.plan.rto', 'components.plan.rpo', 'components.plan.standby_cost'])
      expect(value(derived, metric), metric).toBeCloseTo(value(written, metric), 6);
    expect(Object.keys(written.components)).not.toContain('west.api');
    const [own, other] = [await after(withPlan()), await after(WRITTEN)];
    expect(value(own, 'flows.buy.availability')).toBeCloseTo(value(other, 'flows.buy.availability'), 2);
    expect(value(own, 'components.west.mailer.throughput')).toBeCloseTo(value(other, 'components.mailer2.throughput'), 1);
  });

  // Detection and promotion take 10 s each, the decision 20 s, and the start 30 s.
  test.each([
    ['warm_standby', 40],
    ['warm_standby  west.orders { promote: automatic }', 20],
    ['pilot_light', 70],
    ['active_active', 40],
  ])('with `%s` takes writes %d s after the loss', async (strategy, seconds) => {
    const run = await after(withPlan(`strategy: ${strategy}`));
    expect(Math.abs(value(run, 'components.plan.rto') - seconds)).toBeLessThanOrEqual(4);
    expect(Math.abs(value(run, 'flows.buy.availability') - (1 - seconds / 150))).toBeLessThan(0.03);
  });

  test('starts a pilot light only for a lost region, and does not bill its servers', async () => {
    const reading = PRIMARY.replace('orders: write', 'orders: read');
    expect(value(await after(withPlan('strategy: pilot_light', reading), 'fail api'), 'flows.buy.availability')).toBeLessThan(0.25);
    expect(value(await after(withPlan(undefined, reading), 'fail api'), 'flows.buy.availability')).toBeGreaterThan(0.85);
    expect(value(await solved(withPlan('strategy: pilot_light')), 'components.west.api.cost')).toBe(0);
  });

  test('serves half of the requests when it is active, and writes to the primary region', async () => {
    const results = await solved(withPlan('strategy: active_active', PRIMARY.replace('routing: failover', '')));
    expect(value(results, 'components.west.api.throughput')).toBeCloseTo(5, 2);
    expect(value(results, 'components.orders.throughput')).toBeCloseTo(10, 2);
  });

  test.each([withPlan(), WRITTEN])('costs less as a pilot light, and more when it is active (%#)', async (text) => {
    const [, pilot = NaN, warm = NaN, active = NaN] = ((await solved(text)).strategies ?? []).map(({ cost }) => cost.value ?? NaN);
    expect(pilot).toBeLessThan(warm);
    expect(warm).toBeLessThan(active);
  });

  test.each(['pilot_light', 'warm_standby  scale: 25%', 'active_active'])('repeats no finding with `%s`', async (strategy) => {
    const all = await findings(withPlan(`strategy: ${strategy}`));
    expect(all.filter(({ component }) => component === 'orders')).not.toEqual([]);
    expect(all.filter(({ message }) => message.includes('west.')).map(({ code, message }) => `${code} ${message}`)).toEqual([]);
  });

  test('reports an override that cannot carry the load', async () => {
    const all = await findings(withPlan('strategy: warm_standby  west.api { replicas: 1  concurrency: 1 }').replace('10/s', '100/s'));
    expect(all.find(({ code }) => code === 'recovery/too-small')?.fixes[0]?.changes).toMatchObject([{ component: 'west.api' }]);
  });

  test('follows the sizes that the optimiser tries', async () => {
    const architecture = await design(withPlan());
    const variables = variablesOf(architecture, solveArchitecture(architecture)).filter(({ id }) => id.endsWith('api.replicas'));
    expect(variables.map(({ id }) => id)).toEqual(['api.replicas']);
    const tried = designMaker(architecture, variables)(variables.map(({ sizes }) => sizes.findIndex(({ text }) => text === '7')));
    const edited = await solved(withPlan().replace('replicas: 4', 'replicas: 7'));
    expect(value(solveArchitecture(tried), 'whole.cost')).toBeCloseTo(value(edited, 'whole.cost'), 6);
  });

  test('breaks its flows in an export that cannot replicate its database', async () => {
    const gaps = async (text: string): Promise<string[]> => {
      const architecture = await design(text);
      return brokenFlows(gapsOf(architecture, plan(architecture))).map(({ message }) => message);
    };
    expect(await gaps(withPlan('strategy: active_active'))).toEqual([]);
    expect(await gaps(withPlan().replace('orders {', 'orders { engine: sqlserver'))).toEqual([
      'A recovery does not run as designed: the export leaves out `west.orders`.',
    ]);
  });

  test('is exported with its overrides, its gateway and its DNS records', async () => {
    const architecture = await design(
      withPlan('strategy: warm_standby  scale: 50%  west.api { replicas: 3 }  west.orders { instance: "db.r6g.xlarge" }'),
    );
    const {
      regions: [east, west],
      domains,
    } = plan(architecture);
    expect(west?.services.map(({ origin, count, takeOver }) => [origin.key, count, takeOver?.count])).toEqual([
      ['api_west', 3, 4],
      ['mailer_west', 1, 2],
    ]);
    expect(west?.databases[0]).toMatchObject({ instanceClass: 'db.r6g.xlarge', follows: { key: 'orders' } });
    expect(east?.databases[0]?.instanceClass).not.toBe('db.r6g.xlarge');
    expect(west?.managed.find(({ is }) => is === 'gateway')).toMatchObject({ routes: [{ to: 'front_entry_west' }] });
    expect(domains[0]?.records.map(({ to, identifier }) => [to, identifier])).toEqual([
      ['front', 'primary'],
      ['front_west', 'secondary'],
    ]);
    expect(exportArchitecture(architecture, 'compose').files.filter(({ text }) => /west.api/.test(text))).toEqual([]);
  });
});

test.each([withPlan(), WRITTEN])('the alarm of a flow watches both regions (%#)', async (text) => {
  const { regions } = plan(await design(`${text} expect availability(buy) > 99%`));
  expect(regions.map(({ alarms }) => alarms.filter(({ description }) => description.includes('availability')).length)).toEqual([1, 1]);
});

test('the recovery point of a database in a lost region is the lag of its follower', async () => {
  const text = withPlan('strategy: warm_standby  west.orders { lag: 2s }');
  expect(value(await solved(text), 'components.orders.rpo')).toBe(0);
  expect(value(await after(text), 'components.orders.rpo')).toBeCloseTo(2.03, 1);
  expect((await after(PRIMARY)).components.orders?.metrics.rpo?.value).toBeNull();
});

test('a measured round trip does not replace the distance to the primary region', async () => {
  const text = withPlan('strategy: active_active', PRIMARY.replace('routing: failover', ''));
  const measured = text.replace('orders: write', 'orders: write { network: 1ms }');
  expect(value(await solved(measured), 'components.west.api.mean')).toBeCloseTo(value(await solved(text), 'components.west.api.mean'), 3);
});
