import { isKind, property, type Architecture, type Component } from '../../../model/index.js';
import { deploymentOf } from '../../../catalogue/contracts/deployment/index.js';
import { regionOf } from '../../../catalogue/contracts/primitives/network-distance.js';
import { hasTrait } from '../../../catalogue/contracts/traits.js';
import type { DiagramNode } from './graph.js';

/** The zones of a region, or the machines of a component in each zone. They are where `fail REGION.zone(n)` finds them. */
export function placementOf(
  architecture: Architecture,
  component: Component,
  total: number | null,
): Pick<DiagramNode, 'zones' | 'placement'> {
  if (isKind(component, 'region')) return { zones: zonesIn(component) };
  const region = isKind(component, 'placed') ? regionOf(architecture, component) : null;
  if (!region) return {};
  const { spansZones, shards, zones: used } = deploymentOf(architecture, component);
  if (spansZones) return { placement: { region: region.id, machines: [] } };
  if (total === null) return {};
  const machines = Array<number>(zonesIn(region)).fill(0);
  // The machines of each shard start one zone further.
  const turns = (count: number, position: number): number => Math.max(0, Math.ceil((count - position) / used.length));
  used.forEach((zone, position) => {
    const ofShards = (first: number): number =>
      turns(shards, first) * turns(total / shards, (position - first + used.length) % used.length);
    machines[zone - 1] = used.reduce((sum, _, first) => sum + ofShards(first), 0);
  });
  const hasPrimary = hasTrait(component, 'has_followers') && shards === 1 && total > 1 && hasOneLeader(component);
  return { placement: { region: region.id, machines, ...(hasPrimary && { primary: used[0] ?? 1 }) } };
}

function zonesIn(region: Component): number {
  return Math.max(1, Number(property(region, 'zones') ?? 1));
}

function hasOneLeader(component: Component): boolean {
  return property(component, 'follows') === undefined && property(component, 'write_to') !== 'any';
}
