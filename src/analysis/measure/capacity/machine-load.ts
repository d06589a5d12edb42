// Estimates how full a component would be on another machine type, without solving the design again. The choice of a machine type uses it
// to compare many types quickly. It scales the solved saturation (demand divided by capacity) of the processors by the power of the type,
// and that of each device (disk or network interface) by the time that the calls need there.
import { memoiseByObject } from '../../../base/index.js';
import { demandedInResults } from '../call-rates.js';
import { deploymentOf } from '../../../catalogue/contracts/deployment/index.js';
import { workFactor } from '../../../catalogue/contracts/deployment/machine-speed.js';
import { machineSizeOf } from '../../../catalogue/contracts/deployment/machine.js';
import { withProperty } from '../../../catalogue/contracts/fitted-values.js';
import { saturationOf } from '../../../catalogue/contracts/metrics/resource.js';
import type { RuleContext } from '../../../catalogue/contracts/rule.js';
import type { Architecture, Component } from '../../../model/index.js';
import { callRates, MACHINE_DEVICES, type MachineDevice, type MachineLoad } from '../../../queueing/network/index.js';
import { deviceTime } from '../../compile/devices/call-load.js';
import { machineLoadsOfCalls } from '../../compile/devices/stations.js';
import type { MeasuredResource } from './measured-resource.js';
import { resourceNeedsOf } from './needs.js';

/** The load that one call puts on a machine, and its calls per second. */
export interface LoadedCall {
  readonly load: MachineLoad;
  readonly rate: number;
}

/** The calls that use the devices of each component, by its id. */
export const loadedCalls = memoiseByObject((context: RuleContext): ReadonlyMap<string, readonly LoadedCall[]> => {
  const { network, sources } = demandedInResults(context.compiled, context.results);
  const all = callRates(network, sources, (store) => context.hitRatio(store));
  const ends = [...machineLoadsOfCalls(all, network)].map(([id, load, rate]) => ({ id, load, rate }));
  return Map.groupBy(ends, ({ id }) => id);
});

export function deviceOfResource({ part }: MeasuredResource, { compiled }: RuleContext): MachineDevice | undefined {
  return part.primitive === 'station' ? compiled.network.stations[part.index]?.deviceOf?.device : undefined;
}

/** Returns the mean number of devices of one type that some calls keep busy. */
export function deviceWork(component: Component, device: MachineDevice, calls: readonly LoadedCall[], architecture: Architecture): number {
  return calls.reduce((sum, { load, rate }) => sum + rate * deviceTime(component, device, load, architecture), 0);
}

/**
 * Returns the highest saturation of processors, network and disk on a machine type. More memory counts by the reads that it saves the disk.
 */
export function saturationOnType(component: Component, type: string, context: RuleContext): number {
  const { architecture } = context;
  const changed = withProperty(component, 'instance', type);
  const calls = loadedCalls(context).get(component.id) ?? [];
  const needs = resourceNeedsOf(context).filter((need) => need.component === component.id);
  const highest = (some: readonly MeasuredResource[]): number => Math.max(0, ...some.map(saturationOf));
  const { shards, roles } = deploymentOf(architecture, component);
  const devices = MACHINE_DEVICES.map((device) => {
    const [before = 0, after = 0] = [component, changed].map((each) => deviceWork(each, device, calls, architecture));
    const solved = highest(needs.filter((need) => deviceOfResource(need, context) === device));
    // A device that is nearly idle is no resource of the solved design.
    return solved > 0 && before > 0 ? (solved * after) / before : after / Math.max(1, shards * roles.serving);
  });
  const processors = highest(needs.filter((need) => need.type === 'cpu'));
  const powerOf = (each: Component): number => machineSizeOf(each).slots / workFactor(each);
  return Math.max((processors * powerOf(component)) / powerOf(changed), ...devices);
}
