import type { MetricsPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';

export function callPrometheus(root: Root, region: RegionPlan, plan: MetricsPlan): void {
  const { key, component } = plan.origin;
  const metrics = new Call(root, 'prometheus', region, plan.origin);
  metrics.name('workspace', key, 100);
  metrics.guard('aws_prometheus_workspace.this');
  metrics.pass({ retention_days: plan.retentionDays });
  root.output(`${key}_endpoint`, `Query endpoint of ${component}.`, root.module(key, 'url'));
}
