import { isWritten } from '../../../aws-resources/cloud-kind.js';
import type { View } from '../../../contracts/behaviour.js';

/** The largest cluster whose data nodes also manage it. Our estimate. */
const WITHOUT_MASTERS = 10;

/** The property for which a cluster needs dedicated master nodes. Null when its data nodes elect the master, as they do by default. */
export function mastersCause(view: View<'search_engine'>): 'master_eligible' | 'nodes' | null {
  if (isWritten(view.component, 'master_eligible') && view.master_eligible !== view.nodes) return 'master_eligible';
  return view.nodes > WITHOUT_MASTERS ? 'nodes' : null;
}

/** The number of dedicated master nodes of a cluster that has some: three or five, in clusters of at least three nodes. */
export function dedicatedMasters(nodes: number, view: View<'search_engine'>): number {
  return nodes < 3 ? 0 : view.master_eligible >= 5 ? 5 : 3;
}
