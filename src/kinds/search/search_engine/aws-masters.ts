import type { View } from '../../../modelling/behaviour.js';

/** Dedicated master nodes: three or five, in clusters of at least three nodes. */
export function dedicatedMasters(nodes: number, view: View<'search_engine'>): number {
  return nodes < 3 ? 0 : view.master_eligible >= 5 ? 5 : 3;
}
