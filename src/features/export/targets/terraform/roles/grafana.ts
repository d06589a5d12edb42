import type { DashboardsPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';

export function callGrafana(root: Root, region: RegionPlan, plan: DashboardsPlan): void {
  const { key, component } = plan.origin;
  const boards = new Call(root, 'grafana', region, plan.origin);
  boards.name('workspace', key, 100);
  boards.nameRole('grafana');
  boards.guard('aws_grafana_workspace.this');
  boards.pass({ prometheus_arns: plan.reads.map((workspace) => root.module(workspace, 'arn')) });
  root.output(`${key}_dashboards`, `Address of the Grafana workspace of ${component}.`, root.module(key, 'host'));
}
