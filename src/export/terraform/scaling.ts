import { kebab } from '../../clouds/aws/resources/names.js';
import type { RegionPlan, ServicePlan } from '../../clouds/aws/resources/plan.js';
import { nested, ref, template } from './hcl.js';
import type { Scope } from './scope.js';
import { tasks } from './small.js';

const FILE = 'compute.tf';

/** Target tracking: the number of tasks follows the CPU utilisation that the design sets. */
export function printScaling(scope: Scope, region: RegionPlan, service: ServicePlan): void {
  const { origin, scaling, takeOver: grown } = service;
  if (!scaling) return;
  const { key } = origin;
  scope.resource(
    FILE,
    'aws_appautoscaling_target',
    key,
    [
      ['service_namespace', 'ecs'],
      ['scalable_dimension', 'ecs:service:DesiredCount'],
      ['resource_id', template('service/', ref(`aws_ecs_cluster.${scope.label(region)}.name`), '/', ref(`aws_ecs_service.${key}.name`))],
      ['min_capacity', tasks(region, scaling.min, grown?.scaling?.min ?? null)],
      ['max_capacity', tasks(region, scaling.max, grown?.scaling?.max ?? null)],
      null,
      ['tags', scope.tags(origin)],
    ],
    region,
  );
  scope.resource(
    FILE,
    'aws_appautoscaling_policy',
    key,
    [
      ['name', `${kebab(key)}-cpu`],
      ['policy_type', 'TargetTrackingScaling'],
      ['service_namespace', ref(`aws_appautoscaling_target.${key}.service_namespace`)],
      ['scalable_dimension', ref(`aws_appautoscaling_target.${key}.scalable_dimension`)],
      ['resource_id', ref(`aws_appautoscaling_target.${key}.resource_id`)],
      nested('target_tracking_scaling_policy_configuration', [
        ['target_value', scaling.target],
        ['scale_in_cooldown', scaling.cooldown],
        ['scale_out_cooldown', Math.min(60, scaling.cooldown)],
        nested('predefined_metric_specification', [['predefined_metric_type', 'ECSServiceAverageCPUUtilization']]),
      ]),
    ],
    region,
  );
}
