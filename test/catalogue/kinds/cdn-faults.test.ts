import { describe, expect, test } from 'vitest';
import { resultsOfRun } from '../../../src/analysis/probe/simulation/simulate.js';
import { prepareRun } from '../../../src/analysis/measure/scenarios/prepared-run.js';
import { FLUID_SHORTCUT, simulateNetwork } from '../../../src/queueing/simulator/index.js';
import { design } from './design.js';
import { sampled } from '../../support/sample.js';

describe.each(['full', 'fluid'] as const)('in a %s run', (shortcut) => {
  async function measured(cdn: string, lines: string, origin = 'replicas: 2'): Promise<number> {
    const text = `region home "us-east-1"  users people { rate: 100/s }  cdn edge { ${cdn} }  web_server origin { in: home  ${origin} }
      flow look { people -> edge -> origin }  scenario z { ${lines} }`;
    const settings = { scenario: 'z', seed: 1, replications: 4, explains: false };
    const run = prepareRun(await design(text), settings)!;
    const options = { ...run.options, ...(shortcut === 'fluid' && { shortcut: FLUID_SHORTCUT, replications: 1 }) };
    return resultsOfRun(run, simulateNetwork(run.compiled.network, run.experiment, options), settings).expectations[0].value!;
  }

  /** Each point gets a request for an object every 100 s. */
  const EVEN = 'objects: 1000  popularity: uniform  points_of_presence: 10';

  test('each point of a CDN refills by its own requests after a purge', async () => {
    // The mean of 1 − e^(−t / 100 s) over 100 s.
    const ratio = await measured(EVEN, 'duration: 110s  at 10s: flush edge  expect hit_ratio(edge) > 50% after 10s');
    expect(Math.abs(ratio - Math.exp(-1))).toBeLessThan(0.025);
  });

  test.each(
    sampled(
      `CDNs in a ${shortcut} run`,
      [
        ['objects: 20  ttl: 60s', '', 1],
        ['objects: 20  ttl: 60s  stale_while_revalidate: 1s', '', 1],
        ['objects: 20  ttl: 60s  stale_if_error: 0s', '', 0],
        ['objects: 20  ttl: 30s  stale_if_error: 30s', '', 0],
        ['objects: 20  ttl: 0s', '', 0],
        ['objects: 20  ttl: 60s', 'at 90s: flush edge', 0],
        [`${EVEN}  ttl: 60s  object_size: 1MB  capacity: 300MB`, '', 0.3],
        [`${EVEN}  ttl: 60s`, 'at 10s: flush edge', 1 - Math.exp(-0.5)],
        // A cycle takes 160 s, and objects that were fetched in its last 30 s are left on average.
        [`${EVEN}  ttl: 60s  stale_if_error: 60s`, '', 30 / 160],
      ],
      2,
    ),
  )('a CDN with `%s` in the second minute without its origin %s', async (cdn, fault, availability) => {
    const value = await measured(cdn, `duration: 3m  at 1m: fail origin  ${fault}  expect availability(look) > 99% after 2m`);
    expect(Math.abs(value - availability)).toBeLessThan(0.01);
  });

  test('the loss of the only replica is an outage of the origin, in which objects keep their TTL', async () => {
    const lines = 'duration: 70s  at 10s: fail origin.replica(1)  expect availability(look) > 99% after 10s';
    // A cycle takes 400 s. Objects that were fetched in its last 170 s are left on average.
    const value = await measured(
      'objects: 10k  popularity: uniform  points_of_presence: 2  ttl: 200s  stale_if_error: 0s',
      lines,
      'replicas: 1',
    );
    expect(Math.abs(value - 170 / 400)).toBeLessThan(0.015);
  });
});
