import { describe, expect, test } from 'vitest';
import { Budget } from '../../../../src/base/budget.js';
import { simulateArchitecture } from '../../../../src/analysis/probe/simulation/simulate.js';
import { solveArchitecture } from '../../../../src/analysis/judge/solve.js';
import { checkArchitecture } from '../../../../src/features/checks/index.js';
import { EXPORT_TARGETS, exportArchitecture } from '../../../../src/features/export/index.js';
import type { Architecture } from '../../../../src/model/index.js';
import type { RunResults } from '../../../../src/catalogue/contracts/metrics/results.js';
import { runText } from '../../../../src/features/report/run.js';
import { seeded } from '../../../features/diagram/random.js';
import { design, figure, simulated, solved, value } from '../../../catalogue/kinds/design.js';
import { randomDesign } from '../../../accuracy/engines/random-design.js';
import { runs } from '../../../support/campaign.js';
import { scorecardOf, scorecardText } from '../../../../src/features/risks/scorecard/index.js';
import { plan } from '../../../../src/catalogue/aws-plan/plan.js';
import { sampled } from '../../../support/sample.js';

/** Blocking probability of an M/M/1 queue without waiting places: Erlang's loss formula for one server. */
const lost = (rate: number, time: number): number => (rate * time) / (1 + rate * time);

describe('the availability of a system', () => {
  // `store` is called from inside and from outside. Only its callers inside depend on `vendor`, which loses calls.
  const text = `users u { rate: 100/s }
    system shop {
      app_server front { time: constant(1ms)  concurrency: 100  cost: $10/mo }
      system data { app_server store { time: constant(1ms)  concurrency: 100  cost: $20/mo } }
    }
    app_server vendor { time: 10ms  queue: 0  cost: $40/mo }
    flow a { share: 30%  u -> front -> store -> vendor }
    flow b { share: 50%  u -> store }
    flow c { share: 20%  u -> front  repeat 3 { front -> store } }
    expect availability(shop) > 99%
    expect cost(shop) < $31/mo`;
  const failed = 30 * lost(30, 0.01);
  const expected = { shop: [100, 1 - failed / 100], data: [140, 1 - failed / 140] } as const;

  test.each([
    ['solver', () => solved(text), 1e-6],
    ['simulator', () => simulated(text, { duration: 100, replications: 3 }), 0.02],
  ])('is the share of the entering calls that succeed, in the %s', async (_, run, tolerance) => {
    const results = await run();
    for (const [id, [rate, availability]] of Object.entries(expected)) {
      expect(Math.abs(value(results, `systems.${id}.errors`) / (1 - availability) - 1)).toBeLessThan(3 * tolerance);
      expect(Math.abs(value(results, `systems.${id}.throughput`) / (rate * availability) - 1)).toBeLessThan(tolerance);
      expect(value(results, `systems.${id}.availability`)).toBeCloseTo(1 - value(results, `systems.${id}.rejected`), 9);
    }
    // Each request enters `shop` once, so the flows give the same sum.
    const answered = ['a', 'b', 'c'].reduce((sum, flow) => sum + value(results, `flows.${flow}.throughput`), 0);
    expect(value(results, 'systems.shop.throughput')).toBeCloseTo(answered, 6);
    expect(['shop', 'data'].map((id) => value(results, `systems.${id}.cost`))).toEqual([30, 20]);
    expect(results.expectations.map(({ passed }) => passed)).toEqual([false, true]);
  });

  test('is that of its only component, with timeouts and retries', async () => {
    const one = 'users u { rate: 50/s }  system s { app_server a { time: 10ms } }\nflow f { u -> a { timeout: 50ms, retries: 1 } }';
    for (const results of [await solved(one), await simulated(one, { duration: 30, replications: 2 })]) {
      expect(value(results, 'systems.s.timed_out')).toBeGreaterThan(0.01);
      for (const [name, metric] of Object.entries(results.systems?.s?.metrics ?? {}))
        expect(metric.value, name).toBe(results.components.a?.metrics[name]?.value);
    }
  });

  test('counts a request once when its users and its DNS are inside', async () => {
    const results = await solved('system s { users u { rate: 10/s }  dns d  app_server a }\nflow f { u -> d -> a }');
    expect(value(results, 'systems.s.throughput')).toBeCloseTo(10);
  });

  test('is not known without calls, and passes no expectation', async () => {
    const results = await solved('system s { app_server a }\nexpect availability(s) > 99%');
    expect(results.expectations).toMatchObject([{ passed: null, reason: 'no call enters the system' }]);
  });
});

test('the cost of a system is a lower bound when a price is missing', async () => {
  const results = await solved('system s { app_server a { cost: $5/mo }  app_server b { instance: "zz9.large" } }');
  expect(figure(results, 'systems.s.cost')).toMatchObject({ value: null, lacks: 'price' });
});

test('a system pays for its external services, and they stay outside of its boundary', async () => {
  const results = await simulated(
    `users u { rate: 20/s }  app_server other
    system s { app_server a { cost: $1/mo }  external_service psp { time: 5ms  availability: 100%  cost: $2/mo } }
    flow own { u -> a -> psp }
    flow foreign { u -> other -> psp }
    scenario x { duration: 20s  at 0s: fail s }`,
    { scenario: 'x', replications: 1 },
  );
  expect(['systems.s.cost', 'systems.s.availability', 'flows.foreign.availability'].map((each) => value(results, each))).toEqual([3, 0, 1]);
});

test('an expectation about a system gets a note in place of an alarm', async () => {
  const architecture = await design(
    'users u { rate: 1/s }  load_balancer lb  system s { app_server a }\nu -> lb -> a\nexpect errors(s) < 1%',
  );
  expect(exportArchitecture(architecture, 'monitoring').notes.join()).toContain('No time series measures `errors` of a system');
  expect(exportArchitecture(architecture, 'terraform').notes.join()).toContain('There is no alarm for `errors(s) < 1%`');
});

test('the scorecard lists the systems and their owners', async () => {
  const architecture = await design(
    'users u { rate: 1/s }  system s { owner: "red"  description: "Sells."  app_server a { cost: $10/mo } }\nu -> a',
  );
  const results = solveArchitecture(architecture);
  const card = await scorecardOf({
    architecture,
    solved: results,
    findings: [],
    budget: new Budget(Infinity),
    simulate: () => Promise.resolve(results),
  });
  expect(card.documentation?.parts).toEqual([{ subject: 'system', name: 's', description: 'Sells.' }]);
  expect(scorecardText(card, String)).toMatch(/Systems\n.*\n +s +red .* 100% +\$10\/mo\n\nCost by owner\n.*\n +red +\$10\/mo\n/);
});

test('the report adds up the cost by owner, and counts a component for its innermost system', async () => {
  const report = runText(
    await solved(`system a { owner: "red"  cache x { cost: $1/mo }
        system b { owner: "blue"  cache y { cost: $20/mo } }  system c { cache z { cost: $4/mo } } }
      cache w { cost: $7/mo }`),
  );
  expect(report).toMatch(/Cost by owner\n.*\n +blue +\$20\/mo\n +red +\$5.00\/mo\n +other components +\$7.00\/mo\n/);
  expect(report).toMatch(/a › c +red .*\$4.00\/mo/);
});

describe('faults of a system', () => {
  const run = (events: string): Promise<RunResults> =>
    simulated(
      `users u { rate: 50/s }
      system shop { app_server web { time: 1ms }  system pay { app_server api { time: 2ms }  sql_database db { time: 1ms } } }
      flow look { u -> web }
      flow buy { u -> web -> api { timeout: 100ms }  api -> db: write }
      scenario x { duration: 40s  ${events}
        expect availability(pay) < 1% after 12s until 29s }`,
      { scenario: 'x', replications: 1 },
    );

  test.each(sampled('faults of a system', ['fail @', 'slow @ by 5x', 'pause @', 'deploy @'], 1))(
    '`%s` hits each component',
    async (fault) => {
      const on = (...targets: string[]): Promise<RunResults> =>
        run(targets.map((id) => `at 10s: ${fault.replace('@', id)} for 20s`).join('\n'));
      const [whole, single, none] = [await on('pay'), await on('api', 'db'), await on()];
      expect(whole.components).toEqual(single.components);
      expect(whole.systems).toEqual(single.systems);
      expect(whole.systems).not.toEqual(none.systems);
    },
  );

  test('an expectation can cover a part of the scenario', async () => {
    expect((await run('at 10s: fail pay for 20s')).expectations).toMatchObject([{ passed: true, value: 0 }]);
  });

  test('a share of the calls fails once, at the boundary', async () => {
    const results = await run('at 0s: fail 30% of shop');
    expect(Math.abs(value(results, 'systems.shop.errors') - 0.3)).toBeLessThan(0.04);
    expect(value(results, 'systems.pay.errors')).toBe(0);
  });

  test('a share of the calls is refused once, at the boundary', async () => {
    const results = await run('at 0s: throttle 20% of shop');
    expect(Math.abs(value(results, 'systems.shop.refused') - 0.2)).toBeLessThan(0.04);
    expect([value(results, 'systems.shop.unavailable'), value(results, 'systems.pay.errors')]).toEqual([0, 0]);
  });

  test('a delay is added once to the calls that enter', async () => {
    const [delayed, usual] = [await run('at 0s: delay web -> pay by 50ms'), await run('')];
    const added = (metric: string): number => value(delayed, metric) - value(usual, metric);
    expect(added('flows.buy.mean')).toBeCloseTo(0.05, 2);
    expect(added('flows.look.mean')).toBeCloseTo(0, 3);
    expect(added('components.db.mean')).toBeCloseTo(0, 3);
  });

  test('a loss hits the calls that enter, and none inside', async () => {
    const [whole, single] = [await run('at 0s: lose 20% of web -> pay'), await run('at 0s: lose 20% of web -> api')];
    expect(whole.flows).toEqual(single.flows);
    expect(value(whole, 'flows.buy.errors')).toBeGreaterThan(0.1);
    expect([value(whole, 'flows.look.errors'), value(whole, 'components.db.errors')]).toEqual([0, 0]);
  });

  test.each(['pay from shop', 'shop from pay'])('`partition %s` cuts the inner system from the rest', async (ends) => {
    expect((await run(`at 10s: partition ${ends} for 20s`)).flows).toEqual((await run('at 10s: partition web from api for 20s')).flows);
  });
});

/** Puts the components of a design into nested systems, by braces and by the property. The lines keep their numbers. */
function inSystems(text: string, seed: number): string {
  const random = seeded(seed);
  const lines = text.split('\n').map((line, index) => {
    if (!/^(?!flow|scenario|view|kind)\w+ \w+ .*\}$/.test(line)) return line;
    const outer = `zone_${Math.floor(random() * 3)}`;
    if (random() < 0.5) return line.replace(/\}$/, ` system: ${outer} }`);
    return random() < 0.8 ? `system own_${index} { system: ${outer}  ${line} }` : line;
  });
  return `${lines.join('\n')}\nsystem zone_0 { owner: "a"  system zone_1 }  system zone_2`;
}

test.each(Array.from({ length: runs(2, 100) }, (_, index) => 70_000 + index))(
  'systems change no metric, finding or export, apart from tags, of the random design %i',
  { tags: 'release' },
  async (seed) => {
    const outcome = (architecture: Architecture): unknown => {
      const results = solveArchitecture(architecture);
      const run = simulateArchitecture(architecture, { scenario: null, seed: 1, replications: 1, duration: 5 });
      return {
        metrics: [results, run].map(({ flows, components, whole, bill, expectations }) => [flows, components, whole, bill, expectations]),
        findings: checkArchitecture(architecture, results)
          .map(({ code, message }) => `${code} ${message}`)
          .sort(),
        exports: EXPORT_TARGETS.map((target) =>
          target === 'terraform' || target === 'cdk'
            ? JSON.stringify(plan(architecture)).replace(/,\{"key":"(?:System|Owner)","value":"[^"]*"\}/g, '')
            : exportArchitecture(architecture, target),
        ),
      };
    };
    const text = randomDesign(seed);
    const grouped = await design(inSystems(text, seed));
    expect(grouped.systems?.flatMap(({ members }) => members).length).toBeGreaterThan(2);
    expect(outcome(grouped)).toEqual(outcome(await design(text)));
  },
);
