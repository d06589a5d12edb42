import { expect, test } from 'vitest';
import type { ProgramStep, CacheStore } from '../../../src/queueing/network/index.js';
import { network, poisson, run, sequence, solved, store } from './build.js';
import { sampled } from '../../support/sample.js';

/** 100 lookups per second, and changes of keys with the same popularity. */
function changed(own: Partial<CacheStore>, mode: 'put' | 'invalidate', rate: number): ReturnType<typeof network> {
  const lookup: ProgramStep = { do: 'lookup', store: 0, hit: sequence(), miss: sequence() };
  const flows = [
    { name: 'read', body: lookup },
    { name: 'change', body: { do: 'put', store: 0, mode } as const },
  ];
  const mix = [
    { flow: 0, share: 100 / (100 + rate) },
    { flow: 1, share: rate / (100 + rate) },
  ];
  return network(poisson(100 + rate, { mix }), sequence(), { stations: [], flows, stores: [store({ keys: 2000, ...own })] });
}

test.each(
  sampled(
    'changed entries',
    [
      ['writes with a TTL', { entries: 2000, ttl: 20 }, 'put', 300, 0.02],
      ['writes without a TTL', { entries: 2000, ttl: null }, 'put', 50, 0.001],
      ['removals with a TTL', { entries: 2000, ttl: 60 }, 'invalidate', 50, 0.02],
      ['removals without a TTL', { entries: 2000, ttl: null }, 'invalidate', 200, 0.02],
      ['writes to a store that is too small for all keys', { entries: 300, ttl: 60 }, 'put', 100, 0.1],
    ] as const,
    1,
  ),
)('hit ratio, entries and expirations match the simulation for %s', (_, own, mode, rate, within) => {
  const of = changed(own, mode, rate);
  const [found] = solved(of).stores;
  const [simulated] = run(of, { duration: 2000, replications: 5 }).stores;
  for (const figure of ['hitRatio', 'entries', 'expirations'] as const) {
    const expected = simulated?.[figure].value ?? NaN;
    expect(Math.abs((found?.[figure].value ?? NaN) - expected), figure).toBeLessThan(
      within * (figure === 'hitRatio' ? 1 : expected) + 0.02 * expected + 0.01,
    );
  }
});

test.each([
  [{ entries: 2000, ttl: 10 }, 'put', 300],
  [{ entries: 2000, ttl: 60 }, 'invalidate', 100],
  [{ entries: 2000, ttl: null }, 'invalidate', 200],
  [{ entries: 800, ttl: 5 }, 'put', 300],
  [{ entries: 800, ttl: null, eviction: 'fifo' }, 'invalidate', 100],
] as const)('a run of %o starts with the hit ratio that `%s` leads to', (own, mode, rate) => {
  const of = changed(own, mode, rate);
  const [early = NaN, late = NaN] = [
    { warmup: 0, duration: 2, replications: 30 },
    { warmup: 200, duration: 100, replications: 1 },
  ].map((options) => run(of, options).stores[0]?.hitRatio.value ?? NaN);
  // Four standard errors of the difference, with 6,000 and 10,000 lookups.
  expect(Math.abs(early - late)).toBeLessThan(0.033);
});
