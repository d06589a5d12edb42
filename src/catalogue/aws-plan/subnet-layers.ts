import type { RegionPlan } from '../aws-resources/plan.js';

/** The types of subnet, in the order of their addresses: public for load balancers, private with outgoing connections, isolated for data. */
export const LAYERS = ['public', 'private', 'isolated'] as const;
export type Layer = (typeof LAYERS)[number];

/** The layers that a region takes from an existing VPC. */
export function usedLayers({ balancers }: RegionPlan): Layer[] {
  return LAYERS.filter((layer) => layer !== 'public' || balancers.some((balancer) => balancer.public));
}

/** Subnet IDs for example files and tests, one for each zone. */
export function exampleSubnets({ network }: RegionPlan, layer: Layer): string[] {
  return network.zones.map((_, index) => `subnet-${`${LAYERS.indexOf(layer)}${index}`.padStart(17, '0')}`);
}

export const EXAMPLE_VPC = 'vpc-00000000000000000';
