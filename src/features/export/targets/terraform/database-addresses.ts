import { isAurora } from '../../../../catalogue/aws-resources/database-cluster.js';
import type { DatabasePlan } from '../../../../catalogue/aws-resources/plan.js';

/** The address of the primaries or the read replicas of a database. In Aurora, these are their roles until a failover. */
export function instancesAddress(database: DatabasePlan, role: 'primary' | 'replica'): string {
  return `${isAurora(database) ? 'aws_rds_cluster_instance' : 'aws_db_instance'}.${database.origin.key}_${role}`;
}

/** The address of the resource that has the data of each shard. */
export function shardsAddress(database: DatabasePlan): string {
  return isAurora(database) ? `aws_rds_cluster.${database.origin.key}` : instancesAddress(database, 'primary');
}
