import type { ManagedPlan, SchedulePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { Origin, RegionPlan, ServicePlan } from '../../../../../catalogue/aws-resources/plan.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import { runVariables } from '../../../../../catalogue/plan-parts/runs.js';
import { shared } from '../existing.js';
import { call, list, nested, object, ref, template, type Body, type Expression } from '../syntax/hcl.js';
import { arnsOf } from '../managed-links.js';
import { subnetIds } from '../network.js';
import { assumedBy, policy, statement } from '../policy.js';
import type { Scope } from '../scope.js';
import { groupIds, keyArn } from '../security.js';
import { printStartCommand } from './start-command.js';

const COMPUTE = 'compute.tf';

interface Target {
  readonly origin: Origin;
  readonly arn: Expression | string;
  readonly permissions: readonly Expression[];
  readonly input?: Expression | undefined;
  readonly parameters: Body;
}

export function printSchedule(scope: Scope, region: RegionPlan, plan: SchedulePlan): void {
  const { origin, flexibleMinutes } = plan;
  const { key } = origin;
  if (plan.expression === null) {
    printStartCommand(scope, region, plan);
    return;
  }
  const target = targetOf(scope, region, plan);
  if (!target) return;
  const label = `${key}_schedule`;
  const sendsMessages = region.managed.some((each) => each.origin.key === plan.target && each.is !== 'function');
  const keyActions = ['kms:Decrypt', ...(sendsMessages ? ['kms:GenerateDataKey'] : [])];
  scope.heading(COMPUTE, origin, 'Schedule');
  scope.resource(COMPUTE, 'aws_iam_role', label, [
    ['name', scope.named(label, 64)],
    ['assume_role_policy', assumedBy('scheduler.amazonaws.com')],
    null,
    ['tags', scope.tags(origin)],
  ]);
  scope.resource(COMPUTE, 'aws_iam_role_policy', label, [
    ['name', 'start'],
    ['role', ref(`aws_iam_role.${label}.id`)],
    ['policy', policy([...target.permissions, statement(keyActions, [keyArn(scope, region, 'data')])])],
  ]);
  scope.resource(
    COMPUTE,
    'aws_scheduler_schedule',
    key,
    [
      ['name', scope.named(key, 64)],
      ['description', `Starts ${target.origin.component}`],
      ['schedule_expression', plan.expression],
      ['schedule_expression_timezone', 'UTC'],
      ['kms_key_arn', keyArn(scope, region, 'data')],
      nested(
        'flexible_time_window',
        flexibleMinutes === null
          ? [['mode', 'OFF']]
          : [
              ['mode', 'FLEXIBLE'],
              ['maximum_window_in_minutes', flexibleMinutes],
            ],
      ),
      nested('target', [
        ['arn', target.arn],
        ['input', target.input],
        ['role_arn', ref(`aws_iam_role.${label}.arn`)],
        nested('retry_policy', [
          ['maximum_event_age_in_seconds', plan.delivery.seconds],
          ['maximum_retry_attempts', plan.delivery.retries],
        ]),
        ...target.parameters,
      ]),
    ],
    region,
  );
}

function targetOf(scope: Scope, region: RegionPlan, plan: SchedulePlan): Target | undefined {
  const service = region.services.find(({ origin }) => origin.key === plan.target);
  if (service) return { ...taskTarget(scope, region, service, plan.starts), input: overridesOf(plan) };
  const managed = region.managed.find(({ origin }) => origin.key === plan.target);
  const [arn] = managed ? arnsOf(region, managed) : [];
  return managed && arn && managedTarget(managed, arn, plan.origin.key);
}

/** Scheduler passes the input of an ECS target as the overrides of its task. */
function overridesOf({ target, run }: SchedulePlan): Expression | undefined {
  if (!run) return undefined;
  const environment = list(Object.entries(runVariables(run)).map(([name, value]) => object(Object.entries({ name, value }))));
  const container = object(Object.entries({ name: kebab(target), environment }));
  return call('jsonencode', object(Object.entries({ containerOverrides: list([container]) })));
}

function managedTarget(target: ManagedPlan, arn: Expression, group: string): Target {
  const allowed = (action: string): Target => ({ origin: target.origin, arn, permissions: [statement([action], [arn])], parameters: [] });
  if (target.is === 'queue')
    return { ...allowed('sqs:SendMessage'), parameters: [target.fifo && nested('sqs_parameters', [['message_group_id', group]])] };
  if (target.is !== 'topic') return allowed('lambda:InvokeFunction');
  if (!target.fifo) return allowed('sns:Publish');
  // Only the universal target can name a message group. `jsonencode` would escape the angle brackets, which Scheduler replaces.
  const input = template('{"TopicArn":"', arn, `","MessageGroupId":"${group}","Message":"<aws.scheduler.scheduled-time>"}`);
  return { ...allowed('sns:Publish'), arn: 'arn:aws:scheduler:::aws-sdk:sns:publish', input };
}

function taskTarget(scope: Scope, region: RegionPlan, { origin, machine, zones }: ServicePlan, count: number): Target {
  const { key } = origin;
  const cluster = shared(scope, region, 'cluster_arn');
  const task = ref(`aws_ecs_task_definition.${key}.arn`);
  const roles = ['execution', 'task'].map((use) => ref(`aws_iam_role.${key}_${use}.arn`));
  const when = (test: string, name: string, value: Expression | string): { condition: Expression } => ({
    condition: object([[test, object([[name, value]])]]),
  });
  const tasks = template(call('replace', cluster, ':cluster/', ':task/'), '/*');
  const parameters = nested('ecs_parameters', [
    ['task_definition_arn', task],
    ['task_count', count],
    ['launch_type', machine ? undefined : 'FARGATE'],
    ['propagate_tags', 'TASK_DEFINITION'],
    machine !== null &&
      nested('capacity_provider_strategy', [
        ['capacity_provider', ref(`aws_ecs_capacity_provider.${key}.name`)],
        ['weight', 1],
      ]),
    nested('network_configuration', [
      ['subnets', subnetIds(scope, region, 'private', zones)],
      ['security_groups', groupIds(region, key)],
      ['assign_public_ip', false],
    ]),
  ]);
  const permissions = [
    statement(['ecs:RunTask'], [task], when('ArnEquals', 'ecs:cluster', cluster)),
    statement(['ecs:TagResource'], [tasks], when('StringEquals', 'ecs:CreateAction', 'RunTask')),
    statement(['iam:PassRole'], roles, when('StringEquals', 'iam:PassedToService', 'ecs-tasks.amazonaws.com')),
  ];
  return { origin, arn: cluster, permissions, parameters: [parameters] };
}
