import { describe, expect, test } from 'vitest';
import { resultsOfRun } from '../../../src/analysis/probe/simulation/simulate.js';
import { prepareRun } from '../../../src/analysis/measure/scenarios/prepared-run.js';
import { ACCOUNT_TERMS, type MessageAccount } from '../../../src/queueing/network/index.js';
import type { EngineFactory } from '../../../src/queueing/simulator/engine.js';
import { kernelFactory } from '../../../src/queueing/simulator/create-kernel.js';
import { simulateNetwork } from '../../../src/queueing/simulator/index.js';
import { HANDLED } from '../../../src/queueing/simulator/kernel/logs/group-columns.js';
import { ANSWERED } from '../../../src/queueing/simulator/kernel/call-totals.js';
import { design } from '../../catalogue/kinds/design.js';
import { runs } from '../../support/campaign.js';
import { queueDesigns } from '../compile/queue-designs.js';
import { sampled } from '../../support/sample.js';

const SETTINGS = { scenario: 's', seed: 1, replications: 1 };
const gapOf = ({ waitingAtStart, entered, endedTwice, ...ends }: MessageAccount): number =>
  Math.abs(Object.values(ends).reduce((rest, each) => rest - each, waitingAtStart + entered + endedTwice));

describe('generated designs', () => {
  test.each(
    sampled(
      'balance',
      [
        ['kernel', 100, 1, 0, undefined],
        ['sampled periods', 4, 15, 0.02, { scale: 1, sampleEvents: 1000 }],
        ['scaled system', 3, 15, 0.02, { scale: 2, sampleEvents: 1000 }],
        ['fluid model', 2, 1, 1e-9, { scale: 1, sampleEvents: 1000, fluid: true }],
      ] as const,
      2,
    ),
  )('balance in the %s', async (_, count, minutes, samplingError, shortcut) => {
    const seen = new Set<string>();
    const terms = shortcut ? ['waitingAtStart', 'processed', 'waiting'] : [...ACCOUNT_TERMS];
    const all = await queueDesigns(1, runs(count), minutes);
    const sample = sampled('balanced designs', all, Math.ceil(count / 10));
    for (const text of new Set([...sample, ...all])) {
      // Designs beyond the sample run only until each term has occurred.
      if (!sample.includes(text) && terms.every((term) => seen.has(term))) break;
      const { compiled, experiment, options } = prepareRun(await design(text), SETTINGS)!;
      const whole = simulateNetwork(compiled.network, experiment, { ...options, ...(shortcut && { shortcut }) });
      expect(whole.error, text).toBeUndefined();
      for (const { flows, logs } of [whole, ...whole.periods!.map(({ measurements }) => measurements)]) {
        const { groups } = logs![0]!;
        expect(
          [...flows, ...groups].flatMap(({ unaccounted }) => unaccounted ?? []),
          text,
        ).toEqual([]);
        for (const account of groups.flatMap((each) => each.account ?? [])) {
          expect(gapOf(account), text).toBeLessThanOrEqual(samplingError * (account.waitingAtStart + account.entered));
          for (const term of ACCOUNT_TERMS) if (account[term] > 0) seen.add(term);
        }
      }
      // Every message passes the second group. The fluid model has the published ones from its rates, and the account from its probes.
      const { published, groups } = whole.logs![0]!;
      if (groups[1]!.account) expect(groups[1]!.account.entered / (60 * minutes * published.value!), text).toBeCloseTo(1, shortcut ? 1 : 9);
    }
    expect([...seen]).toEqual(expect.arrayContaining(terms));
  });
});

test.each([
  ['a broker dies with fetched messages', 'acks: 1', 'time: 4ms', 'at 10s: fail q', undefined],
  [
    'an evicted consumer finishes expired messages',
    'max_poll_interval: 1s  retention: 2s',
    'batch: 50  time: 300ms',
    'at 1s: slow w by 2x',
    undefined,
  ],
  ['an evicted consumer leaves', 'max_poll_interval: 1s  delivery: at_most_once', 'batch: 50  time: 300ms', 'at 12s: deploy w', undefined],
  [
    'a fluid buffer dies',
    'delivery: at_most_once',
    'time: 1ms',
    'at 10s: fail w.replica(1)',
    { scale: 1, sampleEvents: 1000, fluid: true },
  ],
] as const)('a run balances when %s', async (_, queue, worker, event, shortcut) => {
  const text = `users u { rate: 400/s }
message_queue q { partitions: 2  ${queue} }
worker w { replicas: 2  ${worker} }
external_service sink { time: 1ms }
flow f { u -> q ~> w -> sink { batch: 20, linger: 1s } }
scenario s { duration: 30s  ${event} }`;
  const { compiled, experiment, options } = prepareRun(await design(text), { ...SETTINGS, replications: 3 })!;
  const { account, unaccounted } = simulateNetwork(compiled.network, experiment, { ...options, ...(shortcut && { shortcut }) }).logs![0]!
    .groups[0]!;
  expect(unaccounted).toBeUndefined();
  expect(account!.dropped + account!.expired + account!.lostWithBroker).toBeGreaterThan(0);
});

test.each([
  ['group', HANDLED, '1 message of q'],
  ['outcome', ANSWERED, '1 request of f'],
] as const)('a run that lacks one count of a %s passes nothing', async (reader, column, gap) => {
  const text = `users u { rate: 10/s }
message_queue q
worker w { time: 1ms }
flow f { u -> q ~> w }
scenario s {
  duration: 1m
  expect lag(q) < 100
  expect throughput(f) > 100/s
}`;
  const run = prepareRun(await design(text), SETTINGS)!;
  const engines: EngineFactory = (setup) => {
    const engine = kernelFactory(false)(setup);
    const read: (...place: number[]) => number = engine[reader].bind(engine);
    engine[reader] = (...place: number[]) => read(...place) - (place.at(-1) === column ? 1 : 0);
    return engine;
  };
  const [lag, throughput] = resultsOfRun(
    run,
    simulateNetwork(run.compiled.network, run.experiment, { ...run.options, engines }),
    SETTINGS,
  ).expectations;
  expect([lag?.passed, lag?.caveats, throughput?.passed]).toEqual([null, ['unbalanced'], false]);
  expect(lag?.reason).toContain(gap);
});
