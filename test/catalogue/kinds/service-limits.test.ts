import { describe, expect, test } from 'vitest';
import { findings, repaired, simulated, solved, value } from './design.js';

const SECONDS = 730 * 3600;
const errors = async (text: string): Promise<number> => value(await solved(text), 'flows.f.errors');
const isThrottled = async (text: string): Promise<boolean> => (await findings(text)).some(({ code }) => code.endsWith('/throttled'));

// Amazon DynamoDB Developer Guide: a unit writes 1 KiB or reads 4 KiB, a partition has 1,000 write units, and a table 40,000.
describe('DynamoDB', () => {
  const table = (rate: number, record: string, store: string, steps: string): string =>
    `users u { rate: ${rate}/s } dataset d { objects: 1k ${record && `record_size: ${record}`} }
     key_value_store t { engine: dynamodb  holds: d  concurrency: 99 ${store} } flow f { ${steps} }`;
  const [WRITE, READ] = ['u -> t: write', 'u -> t: read'];

  test.each<[name: string, design: string, served: number]>([
    ['a write of 8 KiB takes 8 units', table(100, '8KiB', 'write_capacity: 200/s', WRITE), 200 / 8 / 100],
    ['a write of 1.5 KiB takes 2 units', table(100, '1.5KiB', 'write_capacity: 150/s', WRITE), 150 / 2 / 100],
    ['a read of 9 KiB takes 3 units', table(100, '9KiB', 'read_capacity: 120/s', READ), 120 / 3 / 100],
    ['an eventual read takes half a unit', table(90, '1KiB', 'read_capacity: 50/s  consistency: eventual', READ), 1],
    ['an eventual read of 9 KiB takes 1.5 units', table(100, '9KiB', 'read_capacity: 120/s  consistency: eventual', READ), 120 / 1.5 / 100],
    ['the size of a call counts before that of a record', table(10, '1KiB', 'read_capacity: 50/s', `${READ} { response: 40KiB }`), 0.5],
    ['a record without a size takes one unit', table(90, '', 'write_capacity: 100/s', WRITE), 1],
    ['a table has the partitions for its capacity', table(4000, '', 'write_capacity: 6000/s', WRITE), 1],
    ['written partitions limit the capacity', table(4000, '', 'write_capacity: 6000/s  partitions: 2', WRITE), 0.5],
    ['a table on demand grows with its load', table(9000, '', '', WRITE), 1],
    ['a table on demand ends at its quota', table(1000, '50KiB', '', WRITE), 0.8],
  ])('%s', async (_, text, served) => {
    expect(await errors(text)).toBeCloseTo(1 - served, 3);
    expect(await isThrottled(text)).toBe(served < 1);
  });

  test('calls of different sizes share the capacity', async () => {
    const text = `${table(30, '1KiB', 'write_capacity: 65/s', WRITE)} users v { rate: 10/s } flow g { v -> t: write { size: 10KiB } }`;
    expect(value(await solved(text), 'components.t.throttled')).toBeCloseTo(1 - 65 / (30 + 100), 3);
  });

  test('the simulator throttles by record size too', async () => {
    const results = await simulated(table(20, '8KiB', 'write_capacity: 40/s', WRITE), { replications: 2, duration: 600 });
    expect(value(results, 'flows.f.errors')).toBeCloseTo(0.75, 1);
  });

  test('the fix provisions the units of the records', async () => {
    const text = table(700, '8KiB', 'write_capacity: 200/s', WRITE);
    const fixed = await repaired(text, (all) => all.find(({ code }) => code === 'keyvalue/throttled')?.fixes[0]);
    expect(fixed).toMatch(/write_capacity: 800[01]\/s/);
    expect(await errors(fixed)).toBeCloseTo(0, 6);
  });

  test.each([
    [WRITE, '', 6 * 0.625],
    [READ, '', 2 * 0.125],
    [READ, 'consistency: eventual', 0.125],
  ])('the bill on demand counts the units of 6 KiB: %s %s', async (steps, store, perMillion) => {
    const { bill = [] } = await solved(table(50, '6KiB', store, steps));
    const requests = bill.filter(({ what }) => what.includes('units')).reduce((sum, { amount }) => sum + amount, 0);
    expect(requests).toBeCloseTo(((50 * SECONDS) / 1e6) * perMillion, 3);
  });
});

// Amazon Kinesis Data Streams Developer Guide: a shard accepts 1,000 records or 1 MiB per second.
describe('A stream of Kinesis', () => {
  const stream = (rate: number, more: string): string =>
    `users u { rate: ${rate}/s } message_queue q { engine: kinesis ${more} } flow f { u -> q: publish }`;

  test.each<[name: string, design: string, served: number]>([
    ['is limited by bytes', stream(1024, 'partitions: 2  message_size: 8KiB'), 256 / 1024],
    ['is limited by records', stream(5000, 'partitions: 2  message_size: 100B'), 2000 / 5000],
    ['accepts a load below its limits', stream(1500, 'partitions: 2'), 1],
    ['rejects only at its busiest shard', stream(3000, 'partitions: 4  key: skewed  key_skew: 2x'), (1000 + 1500) / 3000],
  ])('%s', async (_, text, served) => {
    expect(await errors(text)).toBeCloseTo(1 - served, 3);
    expect(await isThrottled(text)).toBe(served < 1);
  });

  test('is limited in the simulator too, and Kafka is not', async () => {
    const text = stream(64, 'partitions: 2  message_size: 128KiB');
    expect(value(await simulated(text, { replications: 2, duration: 60 }), 'flows.f.errors')).toBeCloseTo(0.75, 1);
    expect(await errors(text.replace('kinesis', 'kafka'))).toBe(0);
  });
});
