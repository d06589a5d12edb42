// A period that the pass of the whole run measures, against a pass of its own that resets all counters at its start.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { prepareRun } from '../../../src/analysis/measure/scenarios/prepared-run.js';
import { work } from '../../../src/base/work.js';
import type { NetworkExperiment, NetworkMeasurements, Network } from '../../../src/queueing/network/index.js';
import { planSimulation, simulateNetwork, type SimulationOptions } from '../../../src/queueing/simulator/index.js';
import { design } from '../../catalogue/kinds/design.js';
import { runs } from '../../support/campaign.js';
import { balanced, during } from '../network/build.js';
import { guardedDesign, guardedDisruption } from '../network/guarded.js';

/** These describe the whole run. */
const SKIPPED = new Set(['timeline', 'faultRuns', 'run', 'example', 'periods']);

function differences(one: unknown, other: unknown, place = ''): string[] {
  if (typeof one === 'object' && typeof other === 'object' && one && other)
    return Object.keys({ ...one, ...other }).flatMap((key) =>
      SKIPPED.has(key) ? [] : differences(Reflect.get(one, key), Reflect.get(other, key), `${place}.${key}`),
    );
  const isNear = typeof one === 'number' && typeof other === 'number' && Math.abs(one - other) <= 1e-6 * (1e-2 + Math.abs(one));
  return one === other || isNear ? [] : [`${place}: ${String(one)}, ${String(other)}`];
}

/** A period with a written end has a pass of its own. Its end lies just before its time, so no event may fall on the end of the run. */
function compared(
  network: Network,
  experiment: NetworkExperiment,
  starts: readonly number[],
  duration: number,
  more: Partial<SimulationOptions> = {},
) {
  const endingAt = (until: number | null): NetworkMeasurements =>
    simulateNetwork(
      network,
      { ...experiment, periods: starts.map((from) => ({ from, until })) },
      { seed: 3, replications: 1, duration, ...more },
    );
  const [shared, repeated] = [endingAt(null), endingAt(duration)];
  expect(shared.periods).toHaveLength(starts.length);
  expect(
    differences(
      shared.periods?.map(({ measurements }) => measurements),
      repeated.periods?.map(({ measurements }) => measurements),
    ),
  ).toEqual([]);
  return { shared, repeated };
}

test('random networks have the same measurements in both, and the same whole run', { tags: 'release' }, async () => {
  await fc.assert(
    fc.property(guardedDesign, fc.array(guardedDisruption, { maxLength: 3 }), (network, disruptions) => {
      const { shared, repeated } = compared(network, { load: [1], disruptions }, [3, 1.37], 6.0137);
      expect([...differences(shared, repeated), ...differences(shared.timeline, repeated.timeline)]).toEqual([]);
    }),
    { numRuns: runs(40), seed: 4, endOnFailure: true },
  );
});

test.each([true, false])('so have retried messages, a failover and anomalies (WebAssembly: %s)', async (compiled) => {
  const architecture = await design(`
    users u { rate: 40/s }
    load_balancer entry
    app_server api { replicas: 3  time: 10ms }
    dataset items { objects: 20 }
    sql_database db { replicas: 1  read_from: replicas }
    message_queue jobs { engine: kafka  partitions: 4  retention: 8s }
    worker job { replicas: 2  time: 20ms }
    flow f {
      u -> entry { timeout: 300ms }
      entry -> api
      api -> db: read { record: items }
      api -> db: write { record: items }
      api ~> jobs ~> job -> mail
    }
    external_service mail { time: 5ms }
    scenario x { at 4s: fail mail for 14s  at 6s: fail api.replica(1) for 9s  at 12s: fail job for 3s  at 25s: fail db.primary }`);
  const run = prepareRun(architecture, { scenario: 'x', seed: 1 })!;
  const { shared, repeated } = compared(run.compiled.network, run.experiment, [6, 14, 20], 90.0137, { compiled });
  expect(shared.periods?.[0].measurements.anomalies?.flat().some(({ count }) => count > 0)).toBe(true);
  expect(differences(shared, repeated)).toEqual([]);
});

const OUTAGE: NetworkExperiment = { load: [1], disruptions: [during(2000, 500, { effect: 'down', station: 0, replicas: [0] })] };

test('so has a run that skips its steady times', () => {
  const { shared } = compared(balanced('random', 2, 0.3), OUTAGE, [2200], 40_000.0137, { shortcut: { scale: 1, sampleEvents: 2000 } });
  expect(shared.run?.shortcut?.simulatedTime).toBeLessThan(0.9);
});

test('periods that last to the end add no events, and none to the plan', () => {
  const network = balanced('random', 2, 0.3);
  const options = { seed: 1, replications: 1, duration: 30 };
  const experiment = { ...OUTAGE, periods: [10, 20].map((from) => ({ from, until: null })) };
  const before = work.charged;
  const { run } = simulateNetwork(network, experiment, options);
  expect(work.charged - before).toBe(run?.events);
  expect(planSimulation(network, experiment, options)).toEqual({
    ...(planSimulation(network, OUTAGE, options) as object),
    periods: expect.anything() as unknown,
  });
});

test('a large run has the same number of replications in both', () => {
  const network = balanced('random', 2, 0.3);
  const duration = 40e6 / planSimulation(network, OUTAGE, { seed: 1, duration: 1 }).eventRate;
  const plans = [null, duration].map((until) =>
    planSimulation(network, { ...OUTAGE, periods: [{ from: 10, until }] }, { seed: 1, duration }),
  );
  expect(plans).toMatchObject([{ replications: 2 }, { replications: 2 }]);
});
