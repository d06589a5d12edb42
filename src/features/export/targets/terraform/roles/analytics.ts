import type { SparkPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { listGrants } from '../references/permissions.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';

export function callAnalytics(root: Root, region: RegionPlan, plan: SparkPlan): void {
  const { key, component } = plan.origin;
  const analytics = new Call(root, 'analytics', region, plan.origin);
  analytics.name('application', key, 64);
  analytics.nameRole('jobs');
  analytics.pass({
    engine: plan.type.toLowerCase(),
    release: plan.release,
    cores: plan.cpu,
    memory_gb: plan.memory,
    permissions: listGrants(root, region, { calls: [], uses: plan.uses }),
  });
  root.output(`${key}_job_role`, `IAM role for jobs of ${component}.`, root.module(key, 'role.arn'));
  root.output(`${key}_application`, `EMR Serverless application for jobs of ${component}.`, root.module(key, 'id'));
}
