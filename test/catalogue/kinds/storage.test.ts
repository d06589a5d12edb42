import { expect, test } from 'vitest';
import { annualLoss } from '../../../src/catalogue/kinds/storage/durability.js';
import { simulated, solved, value } from './design.js';

const GIB = 2 ** 30;
const HOUR = 3600;

const store = (kind: string, properties: string, rate = '100/s', more = ''): string =>
  `users u { rate: ${rate} } dataset d { size: 100GiB  growth: 1GiB/d ${more} } ${kind} x { holds: d ${properties} }
  flow f { u -> x: write } flow g { u -> x: read }`;

test.each([
  // Probabilities of data loss per year by the published Markov chain, with independent failures (1.57 % per year, rebuilt in 24 h).
  ['an erasure code of 6 + 3', 9, 3, 6.4828942e-13],
  ['RAID 6 of 8 + 2', 10, 2, 1.0686925e-8],
])('%s loses data with the probability of the Markov chain', (_, count, tolerated, expected) => {
  expect(annualLoss(count, tolerated, 0.0157, 24 * HOUR) / expected).toBeCloseTo(1, 3);
});

test('a mirror loses data with probability 2 λ² × rebuild time per year, to first order', () => {
  // λ = 0.01 per year, rebuilt in 0.001 years: 2 × 10⁻⁴ × 10⁻³.
  expect(annualLoss(2, 1, 0.01, 365.2425 * 86_400 * 0.001) / 2e-7).toBeCloseTo(1, 1);
  expect(annualLoss(1, 0, 0.0157, HOUR)).toBeCloseTo(0.0157, 9);
});

test('the stored size is size × replicas, reduced by deduplication and compression', async () => {
  // 100 GiB × 0.7 × 0.6 × 3 replicas. The erasure code 6 + 3 stores 1.5 times as much.
  const figures = await solved(store('object_storage', 'deduplication: 30%  compression: 40%'));
  expect(value(figures, 'components.x.physical_size') / GIB).toBeCloseTo(126, 9);
  const coded = await solved(store('object_storage', 'erasure_code: { data: 6, parity: 3 }'));
  expect(value(coded, 'components.x.physical_size') / GIB).toBeCloseTo(150, 9);
  // The 58 GiB saved, at $0.023 per GiB of hot storage.
  expect(value(figures, 'components.x.savings')).toBeCloseTo(58 * 0.023, 9);
});

test('a volume is limited by operations and by bandwidth', async () => {
  // 100 operations of 16 KiB per second. Each takes 1/500 s of the limit: a utilisation of a fifth, M/D/1, and then 1 ms.
  const paced = await solved(store('block_storage', 'iops: 500/s  time: constant(1ms)  replication: async'));
  expect(value(paced, 'components.x.utilisation')).toBeCloseTo(0.2, 9);
  expect(value(paced, 'components.x.bandwidth_used')).toBeCloseTo(100 * 16_384, 6);
  expect(value(paced, 'components.x.mean')).toBeCloseTo(0.001 + 0.002 + (0.2 * 0.002) / (2 * 0.8), 6);
  // 1 MiB at 125 MiB/s takes 8 ms, which is more than 1/3,000 s.
  const wide = await solved(store('block_storage', 'operation_size: 1MiB', '50/s'));
  expect(value(wide, 'components.x.utilisation')).toBeCloseTo(0.4, 9);
});

test('by default, an object is read or written as a whole, and files and blocks in parts', async () => {
  const moved = async (kind: string, properties = ''): Promise<number> =>
    value(await solved(store(kind, properties, '10/s', 'object_size: 90KiB')), 'components.x.bandwidth_used') / 10 / 1024;
  expect(await moved('object_storage')).toBeCloseTo(90, 9);
  expect(await moved('object_storage', 'operation_size: 1MiB')).toBeCloseTo(1024, 9);
  expect(await moved('file_storage')).toBeCloseTo(16, 9);
  expect(await moved('block_storage')).toBeCloseTo(16, 9);
});

test('versioning stores all overwritten data', async () => {
  // 50 writes of 16 KiB per second are 1,977.5 GiB in 30 days, of which 30 GiB are new data.
  const versions = value(await solved(store('object_storage', 'versioning: on')), 'components.x.physical_size') / GIB / 3 - 100;
  expect(versions).toBeCloseTo((50 * 16 * 86_400 * 30) / 2 ** 20 - 30, 6);
});

test('a write to four replicas waits for none, for three parallel writes, or for one after the other', async () => {
  const write = async (replication: string): Promise<number> =>
    value(await solved(store('block_storage', `time: constant(1ms)  replication_factor: 4  replication: ${replication}`)), 'flows.f.mean');
  // A round trip within a zone takes 0.25 ms.
  expect((await write('sync')) - (await write('async'))).toBeCloseTo(0.25e-3, 9);
  expect((await write('chain')) - (await write('async'))).toBeCloseTo(3 * 0.25e-3, 9);
});

test('a common prefix limits object storage to 3,500 writes per second', async () => {
  const run = await simulated(store('object_storage', 'prefixes: 1', '8000/s').replace('flow g { u -> x: read }', ''), {
    duration: 20,
    warmup: 5,
    replications: 1,
  });
  // 8,000 per second are requested and 3,500 accepted.
  expect(Math.abs(value(run, 'components.x.refused') - (1 - 3500 / 8000))).toBeLessThan(0.02);
});

test('data older than 30 days at 1 GiB per day is cold: 70 of 100 GiB', async () => {
  const figures = await solved(store('object_storage', 'lifecycle: after(30d, cold)', '1/s'));
  const cold = figures.bill?.find(({ what }) => what === 'cold data');
  expect(cold?.quantity).toBeCloseTo(70, 9);
  expect(cold?.amount).toBeCloseTo(70 * 0.0125, 9);
  expect(value(figures, 'components.x.savings')).toBeCloseTo(70 * (0.023 - 0.0125), 9);
});

test('a full restore takes size / bandwidth, and starts four hours later from an archive', async () => {
  const read = async (properties: string): Promise<number> =>
    value(await solved(store('file_storage', properties, '1/s')), 'components.x.restore_time');
  expect(await read('bandwidth: 100MB/s')).toBeCloseTo((100 * GIB) / 1e8, 6);
  expect(await read('bandwidth: 100MB/s  tier: archive')).toBeCloseTo(4 * HOUR + (100 * GIB) / 1e8, 6);
});

test.each([
  // 128 MiB/s are 3,000 operations of 43.7 KiB. Smaller operations are limited by their number, larger ones by bandwidth.
  ['operations of 16 KiB', '16KiB', 3000],
  ['operations of 64 KiB', '64KiB', 2000],
  ['operations of 256 KiB', '256KiB', 500],
])('a saturated volume reaches the smaller of its two limits: %s', async (_, size, rate) => {
  const text = `users u { count: 64  think: constant(1us) } block_storage x { iops: 3k/s  bandwidth: 125MiB/s  operation_size: ${size} } flow f { u -> x: read }`;
  expect(value(await solved(text), 'components.x.throughput') / rate).toBeCloseTo(1, 2);
  const run = await simulated(text, { duration: 4, warmup: 1, replications: 1 });
  expect(Math.abs(value(run, 'components.x.throughput') / rate - 1)).toBeLessThan(0.01);
});

test('file storage in three zones: the price includes the replicas, data older than two weeks costs less, and a write waits for another zone', async () => {
  const figures = await solved(store('file_storage', 'lifecycle: after(14d, cold)  time: constant(1ms)', '1/s'));
  expect(value(figures, 'components.x.physical_size') / GIB).toBeCloseTo(300, 9);
  // EFS stores 14 GiB at $0.30 and 86 GiB at $0.016 (AWS, "Amazon EFS pricing").
  const lines = (figures.bill ?? []).filter(({ what }) => what.endsWith('data'));
  expect(lines.reduce((sum, { amount }) => sum + amount, 0)).toBeCloseTo(14 * 0.3 + 86 * 0.016, 6);
  // The round trip between two zones takes 0.9 ms.
  expect(value(figures, 'flows.f.mean') - value(figures, 'flows.g.mean')).toBeCloseTo(0.0009, 6);
});
