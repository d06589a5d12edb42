import { BillBuilder, type Usage } from '../../../aws-resources/bill-builder.js';
import type { Bill } from '../../../contracts/bill.js';
import { prefixed } from '../../../aws-resources/machine-bill.js';
import { databaseInstances } from '../../../aws-resources/price-rules.js';
import type { View } from '../../../contracts/behaviour.js';
import { known } from '../../../contracts/metrics/estimate.js';
import { regionOf } from '../../../contracts/primitives/network-distance.js';
import { viewOf } from '../../../contracts/view.js';
import { engineOf } from './engines/index.js';

/**
 * Instances of RDS with their storage. With replicas, each primary also has a standby in another zone, because RDS does not promote read replicas
 * automatically. With synchronous replication and reads from the primary only, one of the replicas is that standby. SQL Server has read
 * replicas only when flows read from them, because they need its Enterprise Edition.
 */
export function sqlBill(view: View<'sql_database'>, usage: Usage): Bill {
  const facts = engineOf(view).aws;
  const instanceClass = view.instance === undefined ? facts.instanceClass : prefixed('db.', view.instance);
  const region = regionOf(usage.architecture, view.component);
  const multiAz = view.replicas > 0 && view.zones !== 1 && (!region || viewOf<'region'>(region).zones > 1);
  const replicas = readReplicas(view, multiAz);
  const engine = replicas > 0 ? (facts.enterprise ?? facts.engine) : facts.engine;
  const shards = Math.max(1, view.shards);
  return new BillBuilder(usage)
    .fixed(databaseInstances({ engine, instanceClass, multiAz, replicas }, shards), true)
    .storage('storage', 'rds.storage', known(shards * ((multiAz ? 2 : 1) + replicas) * view.storage, 'instances × storage'))
    .bill();
}

function readReplicas(view: View<'sql_database'>, multiAz: boolean): number {
  if (view.read_from !== 'primary') return view.replicas;
  if (engineOf(view).aws.enterprise) return 0;
  return multiAz && view.replication !== 'async' ? view.replicas - 1 : view.replicas;
}
