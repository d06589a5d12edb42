import type { RegionPlan } from '../aws-resources/plan.js';

/** The zones that a region must keep, because AWS cannot delete a subnet with a store in it; null without such stores. */
export function zonesToKeep({ caches, databases, managed, network }: RegionPlan): number | null {
  return [...caches, ...databases, ...managed].some(({ port }) => port !== null) ? network.zones.length : null;
}
