import { kebab } from '../../../../catalogue/plan-parts/names.js';
import type { RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import { BACKLOG_METRICS, scalingPolicies } from '../../../../catalogue/aws-resources/scaling-policies.js';
import { nested, ref, template, type Expression, type Item } from './syntax/hcl.js';
import type { Scope } from './scope.js';
import { tasks } from './small.js';
import { shared } from './existing.js';

const FILE = 'compute.tf';

/** Target tracking: the number of tasks follows the signals that the design sets. */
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
      ['resource_id', template('service/', shared(scope, region, 'cluster_name'), '/', ref(`aws_ecs_service.${key}.name`))],
      ['min_capacity', tasks(region, scaling.min, grown?.scaling?.min ?? null)],
      ['max_capacity', tasks(region, scaling.max, grown?.scaling?.max ?? null)],
      null,
      ['tags', scope.tags(origin)],
    ],
    region,
  );
  const policy = (signal: string, value: number, metric: Item): void => {
    scope.resource(
      FILE,
      'aws_appautoscaling_policy',
      signal === 'cpu' ? key : `${key}__${signal}`,
      [
        ['name', `${kebab(key)}-${signal}`],
        ['policy_type', 'TargetTrackingScaling'],
        ['service_namespace', ref(`aws_appautoscaling_target.${key}.service_namespace`)],
        ['scalable_dimension', ref(`aws_appautoscaling_target.${key}.scalable_dimension`)],
        ['resource_id', ref(`aws_appautoscaling_target.${key}.resource_id`)],
        nested('target_tracking_scaling_policy_configuration', [
          ['target_value', value],
          ['scale_in_cooldown', scaling.cooldown],
          ['scale_out_cooldown', Math.min(60, scaling.cooldown)],
          metric,
        ]),
      ],
      region,
    );
  };
  const { cpu, requests, backlog } = scalingPolicies(region, service);
  if (cpu !== null)
    policy('cpu', cpu, nested('predefined_metric_specification', [['predefined_metric_type', 'ECSServiceAverageCPUUtilization']]));
  if (requests) {
    const [balancer, group] = [`aws_lb.${requests.balancer.origin.key}`, `aws_lb_target_group.${requests.target.key}`];
    const metric = nested('predefined_metric_specification', [
      ['predefined_metric_type', 'ALBRequestCountPerTarget'],
      ['resource_label', template(ref(`${balancer}.arn_suffix`), '/', ref(`${group}.arn_suffix`))],
    ]);
    policy('requests', requests.perMinute, metric);
  }
  if (backlog) policy('backlog', backlog.messages, backlogPerTask(backlog.queues, shared(scope, region, 'cluster_name'), key));
}

/** The messages of the queues divided by the running tasks, which Container Insights counts. */
function backlogPerTask(queues: readonly string[], cluster: Expression, service: string): Item {
  const query = (id: string, namespace: string, name: string, dimensions: Readonly<Record<string, Expression>>): Item =>
    nested('metrics', [
      ['id', id],
      ['return_data', false],
      nested('metric_stat', [
        ['stat', 'Average'],
        nested('metric', [
          ['namespace', namespace],
          ['metric_name', name],
          ...Object.entries(dimensions).map(([dimension, of]) =>
            nested('dimensions', [
              ['name', dimension],
              ['value', of],
            ]),
          ),
        ]),
      ]),
    ]);
  const counts = queues.flatMap((queue) => BACKLOG_METRICS.map((name) => ({ queue, name })));
  return nested('customized_metric_specification', [
    ...counts.map(({ queue, name }, index) => query(`m${index}`, 'AWS/SQS', name, { QueueName: ref(`aws_sqs_queue.${queue}.name`) })),
    query('tasks', 'ECS/ContainerInsights', 'RunningTaskCount', {
      ClusterName: cluster,
      ServiceName: ref(`aws_ecs_service.${service}.name`),
    }),
    nested('metrics', [
      ['id', 'backlog'],
      ['expression', `(${counts.map((_, index) => `m${index}`).join(' + ')}) / tasks`],
      ['return_data', true],
    ]),
  ]);
}
