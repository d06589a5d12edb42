import type { SearchPlan, SparkPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { Call, type Calls } from './call.js';
import { takeGroup } from './connections.js';
import { at, record, statementsOf } from './printed.js';
import { permissionInputs } from './program.js';

export function callSearch(calls: Calls, region: RegionPlan, plan: SearchPlan): void {
  const { key } = plan.origin;
  const search = new Call(calls, 'search', region, plan.origin);
  takeGroup(search, 443);
  search.take(`aws_cloudwatch_log_group.${key}_search`, 'search');
  search.take(`aws_cloudwatch_log_resource_policy.${key}`, 'this');
  search.takeRole('administrators', '[0]');
  search.name('domain', at(search.take(`aws_opensearch_domain.${key}`, 'this', { endpoint: 'host', arn: 'arn' }), 'domain_name'), key);
  search.pass({
    engine_version: plan.version,
    instance: plan.instance,
    nodes: plan.nodes,
    storage_gib: plan.storage,
    zones: search.zones(plan.zones),
    masters: plan.masters > 0 ? record({ instance: plan.masterType, nodes: plan.masters }) : undefined,
    maps_roles: plan.mapsRoles,
  });
}

export function callAnalytics(calls: Calls, region: RegionPlan, plan: SparkPlan): void {
  const { key } = plan.origin;
  const analytics = new Call(calls, 'analytics', region, plan.origin);
  const printed = analytics.take(`aws_emrserverless_application.${key}`, 'this', { id: 'id', arn: 'arn' });
  analytics.name('application', at(printed, 'name'), key);
  analytics.takeRole('jobs', '', { arn: 'role.arn' });
  const { permissions } = permissionInputs(analytics, statementsOf(analytics.take(`aws_iam_role_policy.${key}_jobs`, 'jobs[0]')));
  analytics.pass({ engine: at(printed, 'type'), release: plan.release, cores: plan.cpu, memory_gb: plan.memory, permissions });
}
