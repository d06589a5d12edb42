import type { DashboardsPlan, MetricsPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { ref } from '../syntax/hcl.js';
import { Call, type Calls } from './call.js';
import { at } from './printed.js';

export function callPrometheus(calls: Calls, region: RegionPlan, plan: MetricsPlan): void {
  const { key } = plan.origin;
  const metrics = new Call(calls, 'prometheus', region, plan.origin);
  const printed = metrics.take(`aws_prometheus_workspace.${key}`, 'this', { arn: 'arn', prometheus_endpoint: 'url' });
  metrics.name('workspace', at(printed, 'alias'), key);
  metrics.take(`aws_prometheus_workspace_configuration.${key}`, 'this', { '*': 'facts' });
  metrics.pass({ retention_days: plan.retentionDays });
}

export function callGrafana(calls: Calls, region: RegionPlan, plan: DashboardsPlan): void {
  const { key } = plan.origin;
  const boards = new Call(calls, 'grafana', region, plan.origin);
  boards.name('workspace', at(boards.take(`aws_grafana_workspace.${key}`, 'this', { endpoint: 'host' }), 'name'), key);
  boards.takeRole('grafana');
  boards.take(`aws_iam_role_policy.${key}_grafana`, 'grafana');
  boards.pass({ prometheus_arns: plan.reads.map((each) => ref(`aws_prometheus_workspace.${each}.arn`)) });
}
