// A single run has no resource. An output has the command of the AWS CLI that starts it.
import type { ManagedPlan, SchedulePlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { RegionPlan, ServicePlan } from '../../../../../catalogue/aws-resources/plan.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import { runVariables } from '../../../../../catalogue/plan-parts/runs.js';
import { shared } from '../existing.js';
import { call, ref, template, type Expression } from '../syntax/hcl.js';
import { arnsOf } from '../managed-links.js';
import { subnetIds } from '../network.js';
import type { Scope } from '../scope.js';
import { groupIds } from '../security.js';

type Command = (string | Expression)[];

export function printStartCommand(scope: Scope, region: RegionPlan, plan: SchedulePlan): void {
  const { key, component } = plan.origin;
  const service = region.services.find(({ origin }) => origin.key === plan.target);
  const managed = region.managed.find(({ origin }) => origin.key === plan.target);
  const command = service ? runTask(scope, region, service, plan) : managed && send(region, managed, key);
  if (command) scope.output(`${key}_start_command`, `Command that starts ${component}.`, template(...command, ` --region ${region.code}`));
}

function runTask(
  scope: Scope,
  region: RegionPlan,
  { origin: { key }, machine, zones }: ServicePlan,
  { run, starts }: SchedulePlan,
): Command {
  const variables = Object.entries(run ? runVariables(run) : {}).map(([name, value]) => `{name=${name},value=${value}}`);
  return [
    'aws ecs run-task --cluster ',
    shared(scope, region, 'cluster_arn'),
    ' --task-definition ',
    ref(`aws_ecs_task_definition.${key}.arn`),
    ...(machine
      ? [' --capacity-provider-strategy capacityProvider=', ref(`aws_ecs_capacity_provider.${key}.name`), ',weight=1']
      : [' --launch-type FARGATE']),
    ` --count ${starts} --propagate-tags TASK_DEFINITION --network-configuration 'awsvpcConfiguration={subnets=[`,
    call('join', ',', subnetIds(scope, region, 'private', zones)),
    '],securityGroups=[',
    call('join', ',', groupIds(region, key)),
    "],assignPublicIp=DISABLED}'",
    ...(run ? [` --overrides 'containerOverrides=[{name=${kebab(key)},environment=[${variables.join(',')}]}]'`] : []),
  ];
}

function send(region: RegionPlan, target: ManagedPlan, group: string): Command {
  const arn = arnsOf(region, target).slice(0, 1);
  const order = 'fifo' in target && target.fifo ? ` --message-group-id ${group}` : '';
  if (target.is === 'queue')
    return ['aws sqs send-message --queue-url ', ref(`aws_sqs_queue.${target.origin.key}.url`), ` --message-body '{}'${order}`];
  if (target.is === 'topic') return ['aws sns publish --topic-arn ', ...arn, ` --message '{}'${order}`];
  return ['aws lambda invoke --function-name ', ...arn, ' --invocation-type Event /dev/null'];
}
