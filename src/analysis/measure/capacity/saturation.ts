// Computes the metric `saturation` of each component: the demand on its fullest resource divided by that resource's capacity. A resource is
// a part that can run out, such as processors, a pool or a rate limit. The demand includes background load, such as telemetry, and running
// jobs and backups. The file also builds the metric's time series, and the list of resources in the results.
import type { CompiledDesign } from '../../../catalogue/contracts/compiled-design.js';
import { exactEstimate, markedAsRough, totalEstimate } from '../../../catalogue/contracts/metrics/estimate.js';
import { batchSaturationOf, saturationOf, type Resource } from '../../../catalogue/contracts/metrics/resource.js';
import { table } from '../../../model/index.js';
import type { MeasuredEstimate, NetworkMeasurements, CapacityUsage, VisitRates } from '../../../queueing/network/index.js';
import { withBackground, type BackgroundLoads } from './background.js';
import { bottleneckOf, fullestResourceOf } from './bottleneck.js';
import type { MeasuredResource } from './measured-resource.js';
import { measuredResources, resourcesAt } from './resources.js';
import { resourceSuppliesOf } from './supplies.js';
import { batchText, fullestInBatch, withBatchLoads, type BatchLoad } from './batches.js';
import { socketResources } from './sockets.js';
import type { SocketsById } from '../../compile/callers/open-sockets.js';

/** The saturation and the listed resources of each component, by its id. */
interface Saturations {
  readonly saturations: Readonly<Record<string, MeasuredEstimate>>;
  readonly resources: ReadonlyMap<string, readonly Resource[]>;
}

export function saturationsOf(
  compiled: CompiledDesign,
  measurements: NetworkMeasurements,
  offered: VisitRates,
  background: BackgroundLoads,
  batches: readonly BatchLoad[],
  sockets: SocketsById,
): Saturations {
  const saturations = table<MeasuredEstimate>();
  const resources = new Map<string, Resource[]>();
  for (const [id, own] of Map.groupBy(
    measuredResources(compiled, measurements, offered, sockets, background),
    ({ component }) => component,
  )) {
    const fullest = bottleneckOf(own) ?? own[0];
    const demand = fullest && demandOf(fullest, measurements);
    if (fullest && demand) saturations[id] = estimateOf(fullest, demand, own);
    const all = withBatchLoads(own, batches, compiled.network.stations);
    const batched = fullestInBatch(all);
    if (batched && batchSaturationOf(batched) > (saturations[id]?.value ?? 0))
      saturations[id] = { ...markedAsRough(exactEstimate(batchSaturationOf(batched), batchText(batched))), resource: batched.type };
    resources.set(id, resourcesForResults(all));
  }
  return { saturations, resources };
}

function demandOf({ slot, type, demand, background }: MeasuredResource, { usage }: NetworkMeasurements): MeasuredEstimate | undefined {
  if (type === 'sockets') return exactEstimate(demand, 'long-lived connections / their limit');
  const flows = usage?.demands[slot];
  if (!background) return flows;
  return flows?.value && type !== 'rate limit'
    ? totalEstimate(`${flows.method}, and ${background.method}`, [flows, background])
    : background;
}

function estimateOf(resource: Resource, demand: MeasuredEstimate, all: readonly Resource[]): MeasuredEstimate {
  if (isDown(all)) return { ...demand, value: null, ci: null, method: 'none of its machines is up' };
  const value = saturationOf(resource);
  const scale = demand.value ? value / demand.value : 1;
  const ci = demand.ci && Number.isFinite(scale) ? ([demand.ci[0] * scale, demand.ci[1] * scale] as const) : null;
  return { ...demand, value, ci, resource: resource.type };
}

/** True when no machine of a component is up. Requests fail before they reach it, so its demand is not known. */
function isDown(resources: readonly Resource[]): boolean {
  return resources[0]?.size === 0 && resources.every(({ demand }) => demand === 0);
}

/**
 * Returns the resources as the results list them. The fullest shard or row stands for all with its name. An infinite demand is capped,
 * because JSON has no number for it.
 */
function resourcesForResults(resources: readonly Resource[]): Resource[] {
  const distinct =
    resources.length > 1
      ? [...Map.groupBy(resources, ({ name }) => name).values()].flatMap((same) => fullestResourceOf(same) ?? [])
      : resources;
  return distinct.map(({ component, type, name, rate, demand, capacity, size, waitsFor, batch }) => {
    const resource = {
      component,
      type,
      name,
      rate,
      demand: Math.min(demand, Number.MAX_SAFE_INTEGER),
      capacity,
      size,
      ...(batch && { batch }),
    };
    return waitsFor === undefined ? resource : { ...resource, waitsFor };
  });
}

/** By component: its saturation in each step of a run. Null while none of its machines is up. */
export function saturationSeries(
  compiled: CompiledDesign,
  usageByStep: readonly CapacityUsage[],
  offered: VisitRates,
  background: BackgroundLoads,
  socketsAt: (point: number) => SocketsById,
): Map<string, (number | null)[]> {
  const supplies = resourceSuppliesOf(compiled, offered);
  const series = new Map(supplies.map(({ component }): [string, (number | null)[]] => [component, []]));
  const resources = new Map(supplies.map(({ component }): [string, Resource[]] => [component, []]));
  for (const [point, usage] of usageByStep.entries()) {
    const sockets = socketsAt(point);
    for (const each of withBackground(resourcesAt(supplies, usage, compiled.network), background))
      resources.get(each.component)?.push(each);
    if (sockets.size > 0) for (const each of socketResources(compiled, sockets, offered)) resources.get(each.component)?.push(each);
    resources.forEach((own, id) => {
      const fullest = bottleneckOf(own);
      const value = fullest ? saturationOf(fullest) : 0;
      series.get(id)?.push(isDown(own) || value === Infinity ? null : value);
      // A run has hundreds of steps, which share the lists.
      while (own.length > 0) own.pop();
    });
  }
  return series;
}
