import { machineWith, seriesTable, type Machine } from '../tables.js';

const TO_32 = '2 4 8 16 32';
const TO_64 = `${TO_32} 48 64`;
const C3 = '4 8 22 44 88 176';
const C4 = '4 8 16 24 32 48 96 144 192 288';

/**
 * The common series, as far as their memory is in proportion to their vCPUs: `build/gcp.yml` of
 * github.com/Cyclenerd/google-cloud-pricing-cost-calculator (August 2026), and "Machine series overview" of Cloud SQL.
 */
const SERIES = seriesTable([
  ['n2-standard-# n2d-standard-#', 4, `${TO_64} 80 96 128`],
  ['n2-highmem-# n2d-highmem-# n4d-highmem-# db-perf-optimized-N-#', 8, `${TO_64} 80 96`],
  ['n2-highcpu-# n2d-highcpu-#', 1, `${TO_64} 80 96`],
  ['n4-standard-# n4d-standard-#', 4, `${TO_64} 80`],
  ['n4-highmem-#', 8, `${TO_64} 80`],
  ['n4-highcpu-# n4d-highcpu-#', 2, `${TO_64} 80`],
  ['e2-standard-#', 4, TO_32],
  ['e2-highmem-#', 8, '2 4 8 16'],
  ['e2-highcpu-#', 1, TO_32],
  ['n1-standard-# db-n1-standard-#', 3.75, `1 ${TO_32} 64 96`],
  ['n1-highmem-#', 6.5, `${TO_32} 64 96`],
  ['t2d-standard-#', 4, `1 ${TO_32} 48 60`],
  ['t2a-standard-#', 4, `1 ${TO_32} 48`],
  ['c2-standard-#', 4, '4 8 16 30 60'],
  ['c3-standard-#', 4, C3],
  ['c3-highmem-#', 8, C3],
  ['c3-highcpu-#', 2, C3],
  ['c4-standard-#', 3.75, C4],
  ['c4-highmem-#', 7.75, C4],
  ['c4-highcpu-#', 2, `2 ${C4}`],
  ['c4a-standard-#', 4, `1 ${TO_64} 72`],
  ['c4a-highmem-#', 8, `1 ${TO_64} 72`],
  ['c4a-highcpu-#', 2, `1 ${TO_64} 72`],
]);

/** GiB of memory of the types that share a core. They have at most one vCPU in the long run. */
const SHARED: ReadonlyMap<string, number> = new Map(
  Object.entries({ 'e2-micro': 1, 'e2-small': 2, 'e2-medium': 4, 'db-f1-micro': 0.6, 'db-g1-small': 1.7 }),
);

const PREDEFINED = /^((?:db-)?[a-z]\d[a-z]?-(?:standard|highcpu|[a-z]+mem)-|db-perf-optimized-N-)([1-9]\d{0,2})(?:-(?:lssd|metal))?$/;
/** The vCPUs and the MiB of memory. */
const CUSTOM = /^(?:db-|[a-z]\d[a-z]?-)?custom-([1-9]\d{0,2})-([1-9]\d{2,6})(?:-ext)?$/;

export function googleMachine(type: string): Machine | null {
  const shared = SHARED.get(type);
  if (shared !== undefined) return machineWith(1, shared);
  const [, own, mebibytes] = CUSTOM.exec(type) ?? [];
  if (own !== undefined) return machineWith(Number(own), Number(mebibytes) / 1024);
  const [, start, count = ''] = PREDEFINED.exec(type) ?? [];
  if (start === undefined) return null;
  const cores = Number(count);
  const series = SERIES.get(`${start}#`);
  if (series?.types.includes(start + count)) return machineWith(cores, series.memory * cores);
  // Each series has all its sizes from 3 to 48 vCPUs in the table.
  return series && cores > 2 && cores < 64 ? null : machineWith(cores, null);
}

export function googleFamily(type: string): readonly string[] | null {
  const [, own, mebibytes] = CUSTOM.exec(type) ?? [];
  if (own === undefined) {
    const types = SERIES.get(type.replace(/\d+$/, '#'))?.types;
    return types?.includes(type) ? types : null;
  }
  // Custom types with the same memory for each vCPU. Memory comes in steps of 256 MiB, and Cloud SQL needs 3,840 MiB ("About instance settings").
  const sizes = [...new Set([2, 4, 8, 16, 32, Number(own)])].sort((a, b) => a - b);
  return sizes.flatMap((cores) => {
    const memory = (cores * Number(mebibytes)) / Number(own);
    const isValid = cores === Number(own) || (memory % 256 === 0 && memory >= 3840);
    return isValid ? type.replace(/custom-\d+-\d+/, `custom-${cores}-${memory}`) : [];
  });
}

export function googleMachineTypes(): readonly string[] {
  return [...[...SERIES.values()].flatMap(({ types }) => types), ...SHARED.keys()];
}
