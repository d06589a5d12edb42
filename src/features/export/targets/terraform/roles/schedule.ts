import type { SchedulePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { ref } from '../syntax/hcl.js';
import { Call, type Calls } from './call.js';
import { at, blocksAt, fieldOf, itemsOf, record, statementsOf } from './printed.js';

export function callSchedule(calls: Calls, region: RegionPlan, plan: SchedulePlan): void {
  const { key } = plan.origin;
  if (!calls.blocks.has(`aws_scheduler_schedule.${key}`)) return;
  const schedule = new Call(calls, 'schedule', region, plan.origin);
  const printed = schedule.take(`aws_scheduler_schedule.${key}`, 'this');
  schedule.name('schedule', at(printed, 'name'), key);
  schedule.takeRole('schedule');
  const [start] = statementsOf(schedule.take(`aws_iam_role_policy.${key}_schedule`, 'schedule'));
  const [task] = blocksAt(printed, 'target.ecs_parameters');
  const target = region.managed.find(({ origin }) => origin.key === plan.target);
  schedule.pass({
    description: at(printed, 'description'),
    expression: plan.expression,
    window_minutes: plan.flexibleMinutes,
    retries: plan.delivery.retries,
    retry_seconds: plan.delivery.seconds,
    target: task ? 'task' : target?.is,
    target_arn: task ? at(printed, 'target.arn') : itemsOf(fieldOf(start, 'Resource'))[0],
    ordered: target && 'fifo' in target && target.fifo,
    overrides: task && at(printed, 'target.input'),
    task:
      task &&
      record({
        definition_arn: at(task, 'task_definition_arn'),
        role_arns: ['execution', 'task'].map((use) => ref(`aws_iam_role.${plan.target}_${use}.arn`)),
        subnet_ids: at(task, 'network_configuration.subnets'),
        security_group_ids: at(task, 'network_configuration.security_groups'),
        count: plan.starts,
        capacity_provider: at(task, 'capacity_provider_strategy.capacity_provider'),
      }),
  });
}
