import type { ManagedPlan, SchedulePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan, ServicePlan } from '../../../../../catalogue/aws-resources/plan.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import { runVariables } from '../../../../../catalogue/plan-parts/runs.js';
import { arnsOf } from '../references/managed.js';
import { groupIds, subnetIds } from '../references/network.js';
import { capacityProviderName } from '../resources/machines.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { record, type Fields } from '../syntax/blocks.js';
import { call, list, object, template, type Expression } from '../syntax/hcl.js';

/** A single run has no resource. An output has the command of the AWS CLI that starts it. */
export function callSchedule(root: Root, region: RegionPlan, plan: SchedulePlan): void {
  const { key, component } = plan.origin;
  const target = [...region.services, ...region.managed].find(({ origin }) => origin.key === plan.target);
  if (!target) return;
  if (plan.expression === null) {
    const command = 'is' in target ? sendCommand(root, region, target, key) : runCommand(root, region, target, plan);
    root.output(`${key}_start_command`, `Command that starts ${component}.`, template(...command, ` --region ${region.code}`));
    return;
  }
  const schedule = new Call(root, 'schedule', region, plan.origin);
  schedule.name('schedule', key, 64);
  schedule.nameRole('schedule');
  schedule.pass({
    description: `Starts ${target.origin.component}`,
    expression: plan.expression,
    window_minutes: plan.flexibleMinutes,
    retries: plan.delivery.retries,
    retry_seconds: plan.delivery.seconds,
    ...('is' in target
      ? { target: target.is, target_arn: arnsOf(root, region, target)[0], ordered: isOrdered(target) }
      : taskInputs(root, region, target, plan)),
  });
}

function isOrdered(target: ManagedPlan): boolean {
  return 'fifo' in target && target.fifo;
}

function taskInputs(root: Root, region: RegionPlan, { origin: { key }, machine, zones }: ServicePlan, plan: SchedulePlan): Fields {
  return {
    target: 'task',
    target_arn: root.regional(region, 'cluster', 'arn'),
    overrides: overridesOf(plan),
    task: record({
      definition_arn: root.module(key, 'task_definition_arn'),
      role_arns: [root.module(key, 'execution_role_arn'), root.module(key, 'role.arn')],
      subnet_ids: subnetIds(root, region, 'private', zones),
      security_group_ids: groupIds(root, region, key),
      capacity_provider: machine && capacityProviderName(root, key),
    }),
  };
}

/** Scheduler passes the input of an ECS target as the overrides of its task. */
function overridesOf({ target, run }: SchedulePlan): Expression | undefined {
  if (!run) return undefined;
  const environment = list(Object.entries(runVariables(run)).map(([name, value]) => object(Object.entries({ name, value }))));
  const container = object(Object.entries({ name: kebab(target), environment }));
  return call('jsonencode', object(Object.entries({ containerOverrides: list([container]) })));
}

type Command = (string | Expression)[];

function runCommand(root: Root, region: RegionPlan, { origin: { key }, machine, zones }: ServicePlan, { run }: SchedulePlan): Command {
  const variables = Object.entries(run ? runVariables(run) : {}).map(([name, value]) => `{name=${name},value=${value}}`);
  return [
    'aws ecs run-task --cluster ',
    root.regional(region, 'cluster', 'arn'),
    ' --task-definition ',
    root.module(key, 'task_definition_arn'),
    ...(machine
      ? [' --capacity-provider-strategy capacityProvider=', capacityProviderName(root, key), ',weight=1']
      : [' --launch-type FARGATE']),
    " --count 1 --propagate-tags TASK_DEFINITION --network-configuration 'awsvpcConfiguration={subnets=[",
    call('join', ',', subnetIds(root, region, 'private', zones)),
    '],securityGroups=[',
    call('join', ',', groupIds(root, region, key)),
    "],assignPublicIp=DISABLED}'",
    ...(run ? [` --overrides 'containerOverrides=[{name=${kebab(key)},environment=[${variables.join(',')}]}]'`] : []),
  ];
}

function sendCommand(root: Root, region: RegionPlan, target: ManagedPlan, group: string): Command {
  const arn = arnsOf(root, region, target).slice(0, 1);
  const order = isOrdered(target) ? ` --message-group-id ${group}` : '';
  if (target.is === 'queue')
    return ['aws sqs send-message --queue-url ', root.module(target.origin.key, 'url'), ` --message-body '{}'${order}`];
  if (target.is === 'topic') return ['aws sns publish --topic-arn ', ...arn, ` --message '{}'${order}`];
  return ['aws lambda invoke --function-name ', ...arn, ' --invocation-type Event /dev/null'];
}
