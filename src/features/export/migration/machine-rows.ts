// The machines that old releases chose apart from the metrics.
import { nodeSizeOf } from '../../../catalogue/contracts/deployment/machine.js';
import { dedicatedMasters } from '../../../catalogue/contracts/deployment/roles.js';
import { viewOf } from '../../../catalogue/contracts/view.js';
import type { SearchPlan } from '../../../catalogue/aws-resources/managed-services.js';
import type { DatabasePlan } from '../../../catalogue/aws-resources/plan.js';
import { offerProperty } from './offers.js';
import { findDescription } from './old-texts.js';
import { asking, BEFORE_0_3, IN_0_1, row, UP_TO_0_2, type Dropped, type Row, type Site } from './row.js';

const STORES = ['database', 'cache', 'search', 'documents', 'graph', 'kafka'] as const;
const MACHINE_TYPE = /\b(?:db|cache|kafka)\.\w+\.\w+|\b\w+\.\w+\.search\b/;
const UNKNOWN =
  'The README of the last export is missing, so its machines and read replicas are not known. Compare them with the plan before you deploy.';

function reviewType(
  store: { instanceClass: string } | { nodeType: string } | { instance: string },
  { old, previous, component }: Site,
): Dropped | false {
  const description = findDescription(old, previous);
  if (description === undefined) return asking(UNKNOWN);
  const [before] = MACHINE_TYPE.exec(description) ?? [];
  const after = findMachineType(store);
  if (before === undefined || before === after) return false;
  return asking(`Its machines change from \`${before}\` to \`${after}\`.`, offerProperty(component, 'instance', `"${before}"`));
}

function findMachineType(store: Parameters<typeof reviewType>[0]): string {
  if ('instanceClass' in store) return store.instanceClass;
  return 'nodeType' in store ? store.nodeType : store.instance;
}

/** Only a synchronous replica became the standby. Each other one was a read replica beside it. */
function reviewReaders({ replicas }: DatabasePlan, { old, previous, component }: Site): Dropped | false {
  const description = findDescription(old, previous);
  if (description === undefined) return asking(UNKNOWN);
  const before = Number(/(\d+) read replica/.exec(description)?.[1] ?? 0);
  if (before <= replicas) return false;
  const factor = viewOf<'sql_database'>(component).replication_factor + before - replicas;
  return asking(`Its read replicas fall from ${before} to ${replicas}.`, offerProperty(component, 'replication_factor', String(factor)));
}

function reviewMasters({ nodes, masters }: SearchPlan, { component }: Site): Dropped | false {
  const before = dedicatedMasters(nodes, viewOf<'search_engine'>(component));
  // As many eligible nodes as data nodes mean that none is dedicated.
  const offer = before === nodes ? {} : offerProperty(component, 'master_eligible', String(before));
  return masters < before && asking(`It loses its ${before} dedicated master nodes, and its data nodes take over their work.`, offer);
}

function reviewCapacity({ component }: Site): Dropped | false {
  const view = viewOf<'spark_cluster'>(component);
  const { cores, memory } = nodeSizeOf(view);
  return (cores < view.cores || memory < view.memory) && asking('Its capacity falls to that of its `instance`. For more, raise `nodes`.');
}

export const MACHINE_ROWS: readonly Row[] = [
  row('size', STORES, UP_TO_0_2, reviewType),
  row('type', STORES, BEFORE_0_3, reviewType),
  row('readers', ['database'], UP_TO_0_2, reviewReaders),
  row('masters', ['search'], IN_0_1, reviewMasters),
  row('size', ['spark'], UP_TO_0_2, (_, site) => reviewCapacity(site)),
];
