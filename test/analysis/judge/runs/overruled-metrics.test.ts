import { expect, test } from 'vitest';
import { overruledMetricsIn } from '../../../../src/analysis/judge/runs/overruled-metrics.js';
import { verdicts } from '../../../../src/api/verdicts.js';
import { sumBy } from '../../../../src/base/index.js';
import { withReplacedMetrics } from '../../../../src/analysis/measure/results/metric-places.js';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { design, figure, findings, solved, value } from '../../../catalogue/kinds/design.js';
import { sampled } from '../../../support/sample.js';

/** The results of a command, and those that the editor puts together. */
async function shown(text: string): Promise<[RunResults, RunResults]> {
  const results = verdicts(await design(text), { explains: false, simulate: 'all' });
  return [results, withReplacedMetrics(await solved(text), overruledMetricsIn(results))];
}

test.each(sampled('limits of a simulated bill', ['$30k', '$40k'], 1))(
  'a simulated verdict on a cost below %s has its bill',
  async (limit) => {
    const both = await shown(`users u { rate: 20/s }  app_server a { replicas: 2  time: 1ms  routing: round_robin }
    external_service b { time: 100ms  price: $0.001 per request }  flow f { u -> a -> b { concurrency_limit: 1 } }
    expect cost(b) < ${limit}/mo`);
    for (const results of both) {
      const cost = value(results, 'components.b.cost');
      // E2/M/1/1 rejects (20 / 30)² of the calls.
      expect(Math.abs(cost / ((52_560 * 5) / 9) - 1)).toBeLessThan(0.02);
      expect(cost).toBe(both[0].expectations[0]?.value);
      expect(value(results, 'whole.cost')).toBeCloseTo(cost + value(results, 'components.a.cost'), 2);
      expect(sumBy(results.bill ?? [], ({ amount }) => amount)).toBeCloseTo(value(results, 'whole.cost'), 2);
    }
  },
);

test('a replica that is killed at every start has a warning and no latency', async () => {
  const text = `users u { rate: 20/s }  app_server b { instance: "m7g.large"  workers: 40  memory_per_worker: 1GiB  time: 10ms }
    flow f { u -> b }  expect errors(f) < 1%`;
  expect((await findings(text)).find(({ code }) => code === 'app/workers-exceed-memory')?.message).toContain('is killed');
  for (const results of await shown(text))
    for (const place of ['flows.f.mean', 'flows.f.p99', 'components.u.mean', 'components.b.p99'])
      expect(figure(results, place).value, place).toBeNull();
});
