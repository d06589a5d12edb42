// DocumentDB and Neptune.
import type { DocumentsPlan, GraphPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { distantKeys } from '../references/network.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { takesOver } from '../variables/take-over.js';
import { alarmsInput } from './alarm-inputs.js';
import { parameterInputs } from './sql-database.js';

/** Length limit of cluster names. AWS allows 63 characters, and the suffixes of snapshots and instances need some of them. */
const NAME_LENGTH = 50;

export function callDocuments(root: Root, region: RegionPlan, plan: DocumentsPlan): void {
  const database = new Call(root, 'document_database', region, plan.origin);
  passCluster(database, plan, 'aws_docdb_cluster');
  database.pass({
    ...parameterInputs(plan),
    secret_copies: plan.follows ? undefined : distantKeys(root, plan.replicatesTo),
    alarms: alarmsInput(database, 'AWS/DocDB'),
  });
}

export function callGraph(root: Root, region: RegionPlan, plan: GraphPlan): void {
  const database = new Call(root, 'graph_database', region, plan.origin);
  passCluster(database, plan, 'aws_neptune_cluster');
  database.pass({ alarms: alarmsInput(database, 'AWS/Neptune') });
}

function passCluster(database: Call, plan: DocumentsPlan | GraphPlan, type: string): void {
  const { root, region, id } = database;
  const isGlobal = plan.replicatesTo.length > 0;
  database.variant = `${type}.${isGlobal ? 'source' : 'this'}[0]`;
  database.name('database', id, NAME_LENGTH);
  database.pass({
    engine_version: plan.version,
    family: plan.family,
    instance: plan.instanceClass,
    instances: plan.instances,
    backup_days: plan.backupDays,
    port: plan.port,
    global: isGlobal,
    follows: plan.follows && root.module(plan.follows.key, 'global_cluster'),
    promoted: plan.follows ? takesOver(region) : undefined,
  });
  root.output(`${id}_address`, `Address of ${plan.origin.component} inside the network.`, root.module(id, 'host'));
}
