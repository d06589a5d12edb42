import { BASELINE } from '../../../../catalogue/aws-plan/security-defaults.js';
import type { DatabasePlan, Origin, RegionPlan } from '../../../../catalogue/aws-resources/plan.js';
import { call, forEach, list, ref, template, type Body, type Expression } from './syntax/hcl.js';
import { keyArn } from './security.js';
import type { Scope } from './scope.js';

interface Logs {
  /** The start of the log group names, after `/aws/`. */
  readonly service: 'rds/instance' | 'rds/cluster' | 'docdb' | 'neptune';
  /** The writer of the logs, or a list of several. `first` was the only writer in an earlier export, and its groups keep their keys. */
  readonly writers: { readonly one: Expression } | { readonly all: Expression; readonly first: Expression | null };
  readonly logs: readonly string[];
}

/** The log groups of a database. AWS would create them without our key and without an expiry. */
export function printDatabaseLogs(scope: Scope, region: RegionPlan, origin: Origin, { service, writers, logs }: Logs): void {
  const [groups, name] = groupsOf(writers, list(logs));
  scope.resource(
    'data.tf',
    'aws_cloudwatch_log_group',
    `${origin.key}_database`,
    [
      ['for_each', groups],
      null,
      ['name', template(`/aws/${service}/`, name)],
      ['retention_in_days', ref('var.log_retention_days')],
      ['kms_key_id', keyArn(scope, region, 'logs')],
      null,
      ['tags', scope.tags(origin)],
    ],
    region,
  );
}

/** The `for_each` of the groups, and the end of the name of each one. */
function groupsOf(writers: Logs['writers'], logs: Expression): readonly [Expression, Expression] {
  if ('one' in writers) return [call('toset', logs), template(writers.one, '/', ref('each.key'))];
  const [pairs, name] = [call('setproduct', writers.all, logs), call('join', '/', ref('pair'))];
  if (!writers.first) return [call('toset', forEach(['pair'], pairs, name)), ref('each.key')];
  return [forEach(['pair'], pairs, name, call('trimprefix', name, template(writers.first, '/'))), ref('each.value')];
}

/** The dependency of a database on its log groups, which must exist first. */
export function logGroupDependency({ key }: Origin): Expression {
  return list([ref(`aws_cloudwatch_log_group.${key}_database`)]);
}

/** Enhanced Monitoring and Performance Insights of an RDS instance. */
export function monitoringArguments(scope: Scope, region: RegionPlan, database: DatabasePlan): Body {
  return [
    ['monitoring_interval', BASELINE.monitoringInterval],
    ['monitoring_role_arn', ref(`aws_iam_role.${scope.label(region, 'database_monitoring')}.arn`)],
    ['performance_insights_enabled', database.insights],
    ['performance_insights_kms_key_id', database.insights ? keyArn(scope, region, 'data') : undefined],
    ['performance_insights_retention_period', database.insights ? BASELINE.insightsDays : undefined],
  ];
}
