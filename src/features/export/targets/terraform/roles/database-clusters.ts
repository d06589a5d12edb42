import type { DocumentsPlan, GraphPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { ref } from '../syntax/hcl.js';
import { takesOver } from '../take-over.js';
import { takeAlarms } from './alarms.js';
import { Call, type Calls } from './call.js';
import { takeGroup } from './connections.js';
import { at, type Fields } from './printed.js';
import { parameterInputs, secretCopies, takeSecret } from './sql-database.js';

export function callDocuments(calls: Calls, region: RegionPlan, plan: DocumentsPlan): void {
  const database = new Call(calls, 'document_database', region, plan.origin);
  database.pass({
    ...takeCluster(database, plan, 'aws_docdb'),
    ...parameterInputs(plan),
    secret_copies: secretCopies(takeSecret(database, 'master["1"]')),
    alarms: takeAlarms(database, 'AWS/DocDB'),
  });
}

export function callGraph(calls: Calls, region: RegionPlan, plan: GraphPlan): void {
  const database = new Call(calls, 'graph_database', region, plan.origin);
  database.pass({ ...takeCluster(database, plan, 'aws_neptune'), alarms: takeAlarms(database, 'AWS/Neptune') });
}

/** `service` is the start of the resource types. */
function takeCluster(database: Call, plan: DocumentsPlan | GraphPlan, service: string): Fields {
  const { id, calls, region } = database;
  const isGlobal = plan.replicatesTo.length > 0;
  const variant = isGlobal ? 'source[0]' : 'this[0]';
  takeGroup(database, plan.port ?? undefined);
  database.take(`aws_cloudwatch_log_group.${id}_database`, 'database');
  for (const type of ['subnet_group', 'cluster_parameter_group']) database.take(`${service}_${type}.${id}`, 'this');
  database.take(`${service}_cluster_instance.${id}`, 'this', { '': 'facts.instances' });
  database.take(`${service}_global_cluster.${id}`, 'this[0]');
  const cluster = database.take(`${service}_cluster.${id}`, variant, {
    endpoint: 'host',
    reader_endpoint: 'reader_host',
    arn: 'arn',
    cluster_resource_id: 'resource_id',
    storage_encrypted: 'facts.storage_encrypted',
  });
  database.variant = `${service}_cluster.${variant}`;
  database.name('database', at(cluster, 'cluster_identifier'), id);
  return {
    engine_version: plan.version,
    family: plan.family,
    instance: plan.instanceClass,
    instances: plan.instances,
    backup_days: plan.backupDays,
    port: plan.port,
    global: isGlobal,
    follows: plan.follows && ref(`module.${calls.labelOf(plan.follows.key)}.global_cluster`),
    promoted: plan.follows ? takesOver(region) : undefined,
  };
}
