// Adds the load of batch jobs and backups to the resources of a design, for the time in which they run. They move bytes and send no
// requests, so the engines do not see them. Each takes a share of the processors, disks or network interfaces that limit its transfer rate.
// A station is a queue with servers in the network; a device is the disk or network interface of its machines.
import { listed } from '../../../base/index.js';
import type { CompiledDesign } from '../../../catalogue/contracts/compiled-design.js';
import { flowShareIn, hasMachinesOf, stationOfLimit } from '../../../catalogue/contracts/deployment/batch-limits.js';
import { type BatchLimit, SHORTEST_RUN } from '../../../catalogue/contracts/metrics/batch-transfer.js';
import { batchSaturationOf, type Resource } from '../../../catalogue/contracts/metrics/resource.js';
import { formatQuantity } from '../../../model/index.js';
import type { Station, VisitRates } from '../../../queueing/network/index.js';
import type { MeasuredResource } from './measured-resource.js';
import { batchTransfersIn } from '../../../catalogue/kinds/batch-runs.js';

/** The share of a resource that a job or a backup takes while it runs. */
export interface BatchLoad {
  /** The id of the job or the backup. */
  readonly by: string;
  /** The resource that it uses, with the bytes per second that this allows. */
  readonly limit: BatchLimit;
  readonly share: number;
}

/**
 * Returns the loads of all jobs and backups. A transfer of less than a minute is spread over a minute, or over its interval if that is
 * shorter.
 */
export function batchLoadsOf({ architecture, network }: CompiledDesign, offered: VisitRates): BatchLoad[] {
  return batchTransfersIn(architecture, flowShareIn(network.stations, offered.stations)).flatMap(({ limits, bytes, seconds, every }) => {
    const rate = bytes / Math.max(seconds, Math.min(SHORTEST_RUN, every));
    return rate > 0 ? limits.map((limit) => ({ by: limit.by, limit, share: rate / limit.rate })) : [];
  });
}

/** Returns the loads on the station with the given index. */
export function batchLoadsOn(index: number, loads: readonly BatchLoad[], stations: readonly Station[]): BatchLoad[] {
  const machines = stations[index]?.deviceOf?.station ?? index;
  const station = stations[machines];
  return loads.filter(({ limit }) => station && hasMachinesOf(limit, station) && stationOfLimit(limit, machines, stations) === index);
}

/**
 * Returns the total share of some loads on one resource. The transfers of one job follow each other, so its largest counts. Different jobs
 * and backups may run at the same time, so they add up.
 */
export function combinedBatchLoad(loads: readonly BatchLoad[]): NonNullable<Resource['batch']> {
  const shares = new Map<string, number>();
  for (const { by, share } of loads) shares.set(by, Math.max(share, shares.get(by) ?? 0));
  return { share: [...shares.values()].reduce((sum, share) => sum + share, 0), by: [...shares.keys()] };
}

/** The resources with their `batch`, and the devices that only jobs and backups use. */
export function withBatchLoads(
  resources: readonly MeasuredResource[],
  loads: readonly BatchLoad[],
  stations: readonly Station[],
): readonly Resource[] {
  if (loads.length === 0) return resources;
  return resources.flatMap((resource): Resource[] => {
    const { component, part, name, type } = resource;
    const station = part.primitive === 'station' && type !== 'rate limit' ? stations[part.index] : undefined;
    if (!station) return [resource];
    const own = batchLoadsOn(part.index, loads, stations);
    // These loads use a device that has no station of its own. Each such device becomes a further resource.
    const others = loads.filter(({ limit }) => hasMachinesOf(limit, station) && stationOfLimit(limit, part.index, stations) < 0);
    const idle = { component, rate: 0, demand: 0, capacity: station.replicas, size: station.replicas };
    const devices = [...Map.groupBy(others, ({ limit }) => limit.resource)].map(([device, same]): Resource => ({
      ...idle,
      type: device === 'disk' ? 'disk' : 'network',
      name: `the ${device} of ${name}`,
      batch: combinedBatchLoad(same),
    }));
    return [own.length > 0 ? { ...resource, batch: combinedBatchLoad(own) } : resource, ...devices];
  });
}

/** The fullest resource of those that jobs or backups use. */
export function fullestInBatch(resources: readonly Resource[]): Resource | undefined {
  return resources.filter(({ batch }) => batch).sort((a, b) => batchSaturationOf(b) - batchSaturationOf(a))[0];
}

/** `the disk of db is 80% busy while nightly runs`. */
export function batchText(resource: Resource): string {
  const by = resource.batch?.by ?? [];
  const busy = formatQuantity(batchSaturationOf(resource), 'percent');
  return `${resource.name} is ${busy} busy while ${listed(by)} ${by.length === 1 ? 'runs' : 'run'}`;
}
