import { expect, test } from 'vitest';
import { INFRASTRUCTURES } from '../../../src/catalogue/providers/infrastructure.js';

const { aws, azure, google } = INFRASTRUCTURES;

// Gbit/s of the network, and the columns in MB/s and IOPS of "Amazon EBS-optimized instances".
test.each([
  ['db.t4g.micro', 0.064, 10.88, 500],
  ['kafka.m5.large', 0.75, 81.25, 3600],
  ['m5.8xlarge', 10, 850, 30_000],
  ['m7g.2xlarge.search', 3.75, 312.5, 12_000],
  ['cache.r6g.large', 0.75, 78.75, 3600],
  ['r6g.8xlarge', 12, 1187.5, 40_000],
])('%s has the baselines of the EC2 User Guide', (type, gigabits, megabytes, iops) => {
  const bandwidths = aws.bandwidths(type);
  expect((bandwidths.network * 8) / 1e9).toBeCloseTo(gigabits, 6);
  expect(bandwidths.disk / 1e6).toBeCloseTo(megabytes, 1);
  expect(bandwidths.iops).toBe(iops);
});

// Mbit/s in the hardware profiles of Netflix's service-capacity-modeling.
test.each([
  ['db.m7i.large', 781],
  ['m7i.xlarge', 1562],
])('the newer %s has its network', (type, megabits) => {
  expect((aws.bandwidths(type).network * 8) / 1e6).toBeCloseTo(megabits, 6);
});

test('an unknown rate sets no limit', () => {
  const none = { network: Infinity, disk: Infinity, iops: Infinity };
  expect([aws.bandwidths('m9z.large'), aws.bandwidths('m5.metal'), azure.bandwidths('Standard_M8ms')]).toEqual([none, none, none]);
  expect(aws.bandwidths('i3.large').disk).toBe(Infinity);
});

test('each size of a family has a rate, and a larger size has no lower one', () => {
  for (const [name, family] of Map.groupBy(aws.machineTypes(), (type) => type.split('.')[0]))
    for (const rate of ['network', 'disk', 'iops'] as const) {
      const rates = family.map((each) => aws.bandwidths(each)[rate]);
      expect(Math.min(...rates), name).toBeGreaterThan(0);
      expect(rates, name).toEqual([...rates].sort((a, b) => a - b || 0));
    }
});

// Mbit/s, MB/s and IOPS of the page of each series.
test.each([
  ['Standard_D4s_v3', 2000, 96, 6400],
  ['MO_Standard_E20ds_v5', 12_500, 750, 32_000],
  ['Standard_E32-8ds_v5', 16_000, 865, 51_200],
  ['Standard_D96ps_v6', 60_000, 5850, 199_987],
  ['B_Standard_B8ms', Infinity, 50, 4320],
])('%s has the limits that Azure publishes', (type, megabits, megabytes, iops) => {
  expect(azure.bandwidths(type)).toEqual({ network: megabits * 125_000, disk: megabytes * 1e6, iops });
});

test.each([
  ['e2-medium', 2, 200, 12_000],
  ['n2-standard-8', 16, 800, 15_000],
  ['n2-custom-20-81920', 32, 1200, 25_000],
  ['c3-highmem-88', 62, 1200, 80_000],
])('%s has the limits that Google publishes', (type, gigabits, mebibytes, iops) => {
  expect(google.bandwidths(type)).toEqual({ network: gigabits * 125e6, disk: mebibytes * 2 ** 20, iops });
});

test.each([azure, google])('each common type of $title has memory, a volume and a limit, and a larger one has no lower limit', (cloud) => {
  for (const type of cloud.machineTypes()) {
    expect(cloud.machine(type)?.memory, type).toBeGreaterThan(0);
    expect(cloud.volume(type, 1e11, null)?.iops, type).toBeLessThan(Infinity);
    expect(cloud.bandwidths(type)[type.startsWith('Standard_B') ? 'disk' : 'network'], type).toBeLessThan(Infinity);
    for (const rate of ['network', 'disk', 'iops'] as const) {
      const rates = (cloud.family(type) ?? []).map((each) => cloud.bandwidths(each)[rate]);
      expect(rates, type).toEqual(rates.toSorted((a, b) => a - b || 0));
    }
  }
});
