import { expect, test } from 'vitest';
import { figure, simulated, solved, value } from './design.js';
import { sampled } from '../../support/sample.js';

// Each machine is down for a tenth of the time. Failovers are too short to count.
const DOWN = 0.1;
const TWO_OF_THREE = 3 * DOWN ** 2 - 2 * DOWN ** 3;
const ONE_OF_THREE = 1 - (1 - DOWN) ** 3;
const QUICK = 'failover: { detect: 1ms, promote: 1ms }';

test.each(
  sampled(
    'random failures of quorums',
    [
      ['key_value_store', 'replicas: 3  election_timeout: 10ms', 'read', TWO_OF_THREE],
      ['document_database', `replicas: 2  ${QUICK}`, 'write', TWO_OF_THREE],
      ['document_database', `replicas: 2  write_concern: all  ${QUICK}`, 'write', ONE_OF_THREE],
      ['sql_database', `replicas: 1  replication: sync  managed: off  ${QUICK}`, 'write', DOWN],
      ['sql_database', `replicas: 2  replication: sync  write_to: any  ${QUICK}`, 'write', TWO_OF_THREE],
      ['wide_column_database', 'replicas: 9', 'write', TWO_OF_THREE],
      ['wide_column_database', 'replicas: 9  consistency: all', 'read', ONE_OF_THREE],
      ['message_queue', 'replicas: 6  replication: 3  acks: all  min_in_sync: 2', 'write', TWO_OF_THREE],
    ],
    4,
  ),
)('random failures take the quorum of %s { %s } for a %s', async (kind, more, operation, expected) => {
  const text = `users u { rate: 0.02/s } ${kind} x { mtbf: 900s  mttr: 100s  ${more} } flow f { u -> x: ${operation} }`;
  expect(value(await solved(text), 'flows.f.unavailable') / expected).toBeCloseTo(1, 1);
  const run = await simulated(text, { duration: 200_000, warmup: 0, replications: 12 });
  const [low = 0, high = 0] = figure(run, 'flows.f.unavailable').ci ?? [];
  expect(high - low).toBeLessThan(expected / 2);
  expect(Math.abs(value(run, 'flows.f.unavailable') - expected)).toBeLessThan(high - low);
});
