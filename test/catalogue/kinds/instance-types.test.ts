import { describe, expect, test } from 'vitest';
import { exportArchitecture } from '../../../src/features/export/index.js';
import { design, figure, findings, repaired, solved, value } from './design.js';

// Hourly prices of us-east-1, from the on-demand prices of EC2.
const HOURS = 730;
const server = (type: string, more = ''): string => `app_server a { instance: "${type}"  replicas: 2 ${more} }`;
const found = async (text: string): Promise<string[]> =>
  (await findings(text)).filter(({ code }) => code.endsWith('-instance')).map(({ severity, message }) => `${severity}: ${message}`);

describe('The price of a server', () => {
  test.each([
    ['g5.xlarge', 1.006],
    ['g5.12xlarge', 5.672],
    ['g6e.2xlarge', 2.24208],
    ['p5.48xlarge', 55.04],
    ['inf2.xlarge', 0.7582],
    ['t2.micro', 0.0116],
    ['t3.medium', 0.0416],
    ['m7i-flex.xlarge', 0.19152],
    ['i4i.large', 0.172],
  ])('is that of its instance: %s', async (type, hourly) => {
    expect(value(await solved(server(type)), 'components.a.cost') / (2 * HOURS * hourly)).toBeCloseTo(1, 2);
  });

  test('has CPU credits above the baseline of a burstable type', async () => {
    const cost = async (rate: number): Promise<number> =>
      value(await solved(`users u { rate: ${rate}/s } ${server('t3.large', 'time: 10ms')} u -> a`), 'components.a.cost');
    // The baseline is 30% of four vCPUs.
    expect(await cost(100)).toBeCloseTo(2 * HOURS * 0.0832, 6);
    expect(await cost(300)).toBeCloseTo(2 * HOURS * 0.0832 + (3 - 1.2) * HOURS * 0.05, 6);
  });

  test.each([
    ...['banana', 'd3.xlarge', 'n2-standard-4', 'p5e.48xlarge', 'g6e.6xlarge', 'm5.medium'].map((type) => server(type)),
    'message_queue a { instance: "c5.large" }',
    'prometheus a { instance: "z1d.large" }',
  ])('is a lower bound without a price, and meets no expectation: %s', async (text) => {
    const results = await solved(`${text} web_server w  expect cost() < $1M/mo`);
    expect(figure(results, 'components.a.cost').value).toBeNull();
    expect(figure(results, 'whole.cost').atLeast).toBeGreaterThan(0);
    expect(results.expectations[0]?.passed).toBeNull();
  });
});

describe('An instance type', () => {
  test.each([
    ['g5.large', 'g5.xlarge'],
    ['t3.4xlarge', 't3.2xlarge'],
    ['c5.8xlarge', 'c5.9xlarge'],
    ['m7g.lrage', 'm7g.large'],
    ['m8g.xlage', 'm8g.xlarge'],
    ['m7g-large', 'm7g.large'],
    ['M5.Large', 'm5.large'],
    ['r6g', 'r6g.large'],
    ['db.m5.small', 'db.m5.large'],
  ])('that does not exist is an error with a fix: %s', async (type, nearest) => {
    expect(await found(server(type))).toEqual([expect.stringMatching(/^error/)]);
    const text = await repaired(server(type), (all) => all.find(({ code }) => code === 'cloud/no-such-instance')?.fixes[0]);
    expect(text).toBe(server(nearest));
  });

  test('that is a plain word is an error', async () => {
    expect(await found(server('banana'))).toEqual([expect.stringMatching(/^error/)]);
  });

  test.each([
    'd3en.12xlarge',
    'm12g.large',
    'u-6tb1.112xlarge',
    'm1.tiny',
    'db.serverless',
    'db.r5.large.tpc1.mem2x',
    'cpx31',
    'M5',
    'performance-m',
  ])('that may exist is a warning: %s', async (type) => {
    expect(await found(server(type))).toEqual([expect.stringMatching(/^warning.*not in the price list/)]);
  });

  test.each([
    ['n2-standard-4', 'Google Cloud'],
    ['e2-micro', 'Google Cloud'],
    ['db-custom-2-7680', 'Google Cloud'],
    ['Standard_D4s_v5', 'Azure'],
    ['VM.Standard.E4.Flex', 'Oracle Cloud'],
  ])('of another cloud is a warning that names it: %s', async (type, cloud) => {
    expect(await found(server(type))).toEqual([expect.stringMatching(new RegExp(`^warning.* of ${cloud}`))]);
  });

  test.each([
    ...['m5.metal', 'm8g.96xlarge', 'cache.t4g.micro', 'or1.large.search', 'p6-b200.48xlarge'].map((type) => server(type)),
    server('rack', 'cost: $90/mo'),
    `region r "us-east-1" { prices: { "ec2.rack": 0.1 } } ${server('rack', 'in: r')}`,
  ])('has no finding: %s', async (text) => {
    expect(await found(text)).toEqual([]);
  });
});

test.each([
  ['t2.micro', 1],
  ['t3.micro', 2],
  ['g5.2xlarge', 8],
])('%s has %d vCPUs', async (type, cores) => {
  const results = await solved(`users u { rate: 10/s } ${server(type, 'time: 10ms')} u -> a`);
  expect(value(results, 'components.a.utilisation')).toBeCloseTo(0.1 / (2 * cores), 9);
});

test.each([
  ['g6e.xlarge', '8 vCPU and 32 GiB per task, without a GPU', 1],
  ['t3.large', '2 vCPU and 8 GiB per task.', 0],
])('The export of %s says that it differs from the bill', async (type, size, count) => {
  const { notes, warnings } = exportArchitecture(await design(server(type)), 'terraform');
  expect(notes.join()).toContain(size);
  expect(notes.join()).toContain('`cost()` are those of the instance type, not of this export');
  expect(warnings).toHaveLength(count);
});
