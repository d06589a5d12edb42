import type { RegionPlan, ServicePlan } from '../../../../../catalogue/aws-resources/plan.js';
import { scalingPolicies } from '../../../../../catalogue/aws-resources/scaling-policies.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import { mountPath, mountsOf } from '../../../../../catalogue/aws-plan/file-system-mounts.js';
import { shared } from '../existing.js';
import { object, ref, type Block, type Expression } from '../syntax/hcl.js';
import { generatedVariables } from '../program.js';
import { takeAlarms } from './alarms.js';
import { Call, type Calls } from './call.js';
import { takeGroup } from './connections.js';
import {
  addressIn,
  argumentsOf,
  at,
  blocksAt,
  entriesOf,
  fieldOf,
  itemsOf,
  objectsWith,
  plain,
  record,
  statementsOf,
  textOf,
  type Fields,
} from './printed.js';
import { environmentInput, otherDependencies, permissionInputs, takeProgram } from './program.js';

/** The fields of a container that the module writes itself. */
const CONTAINER_FIELDS = [
  'name',
  'image',
  'command',
  'essential',
  'readonlyRootFilesystem',
  'stopTimeout',
  'portMappings',
  'environment',
  'secrets',
  'mountPoints',
  'linuxParameters',
];

export function callService(calls: Calls, region: RegionPlan, plan: ServicePlan): void {
  const { key } = plan.origin;
  const service = new Call(calls, 'service', region, plan.origin);
  takeGroup(service, plan.port);
  const variant = plan.scaling ? 'scaled[0]' : 'fixed[0]';
  const running = service.take(`aws_ecs_service.${key}`, variant, {
    '': 'service_name',
    name: 'service_name',
    desired_count: 'facts.desired_count',
  });
  service.variant = running && `aws_ecs_service.${variant}`;
  const task = service.take(`aws_ecs_task_definition.${key}`, 'this', { arn: 'task_definition_arn' });
  const [container] = objectsWith('portMappings', at(task, 'container_definitions'));
  const { variables, secrets } = generatedVariables(calls.scope.plan, region, plan);
  const isOwn = ([name, value]: [string, Expression]): boolean =>
    !CONTAINER_FIELDS.includes(name) && plain(fieldOf(value, 'logDriver')) !== 'awslogs';
  const fileSystems = blocksAt(task, 'volume.efs_volume_configuration');
  service.pass({
    cluster: service.sibling('cluster'),
    ...takeProgram(service, plan, `${key}_tasks`, fieldOf(container, 'image')),
    replicas: at(running, 'desired_count') ?? null,
    cores: plan.cpu / 1024,
    memory_mib: plan.memory,
    cpu_architecture: at(task, 'runtime_platform.cpu_architecture'),
    on_machines: plan.machine !== null,
    spot: plan.spot !== undefined,
    port: plan.port,
    protocol: plan.connect.protocol,
    tmpfs_mib: plan.tmpfs,
    stop_seconds: plan.stopTimeout,
    writable: plan.program.writable,
    writable_root: plan.program.hasWritableRoot,
    restart_on_rotation: secrets.length === 0 || !running || at(running, 'triggers') !== undefined,
    ...runningInputs(plan, running),
    autoscaling: takeScaling(service, plan),
    ...takeRoles(service),
    environment: environmentInput(service, [...variables.map(({ name, value }) => [name, value] as const), ...plan.program.env]),
    secrets: object(secrets.map(({ name, arn }) => [name, arn])),
    file_systems: mountsOf(region, plan).map((files, index) =>
      record({
        name: kebab(files.origin.key),
        path: mountPath(files),
        file_system_id: at(fileSystems[index], 'file_system_id'),
        access_point_id: at(fileSystems[index], 'authorization_config.access_point_id'),
      }),
    ),
    container: object(entriesOf(container).filter(isOwn)),
    sidecars: calls.locals.has(`${key}_sidecars`) ? ref(`local.${key}_sidecars`) : undefined,
    alarms: takeAlarms(service, 'AWS/ECS'),
  });
}

function runningInputs(plan: ServicePlan, running: Block | undefined): Fields {
  const [connect] = blocksAt(running, 'service_connect_configuration');
  const behind = blocksAt(running, 'load_balancer').map((each) => {
    const arn = at(each, 'target_group_arn');
    return textOf(arn).startsWith('aws_lb_target_group.') ? ref(addressIn(textOf(arn))) : record({ arn, port: at(each, 'container_port') });
  });
  const grace = at(running, 'health_check_grace_period_seconds');
  return {
    behind,
    grace_seconds: behind.length > 0 && plain(grace) === '60' ? undefined : grace,
    deployment_maximum_percent: at(running, 'deployment_maximum_percent'),
    deployment_timeout: at(running, 'timeouts.create'),
    security_group_ids: itemsOf(at(running, 'network_configuration.security_groups')).slice(1),
    after: otherDependencies(running),
    capacity: blocksAt(running, 'capacity_provider_strategy').flatMap((each) => argumentsOf(each) ?? []),
    discovery:
      connect &&
      record({
        namespace_arn: at(connect, 'namespace'),
        callable: plan.discoverable,
        idle_timeout: at(connect, 'service.timeout.idle_timeout_seconds'),
        request_timeout: at(connect, 'service.timeout.per_request_timeout_seconds'),
      }),
  };
}

function takeRoles(service: Call): Fields {
  const [execution, task] = [`${service.id}_execution`, `${service.id}_task`];
  service.name(
    'execution_role',
    at(service.take(`aws_iam_role.${execution}`, 'execution', { arn: 'execution_role_arn' }), 'name'),
    execution,
  );
  service.name(
    'task_role',
    at(service.take(`aws_iam_role.${task}`, 'task', { name: 'role.name', id: 'role.name', arn: 'role.arn' }), 'name'),
    task,
  );
  const start = statementsOf(service.take(`aws_iam_role_policy.${execution}`, 'execution'));
  const keys = fieldOf(
    start.find((each) => textOf(fieldOf(each, 'Action')) === '["kms:Decrypt"]'),
    'Resource',
  );
  return {
    secret_key_arns: textOf(keys) === textOf([shared(service.calls.scope, service.region, 'data_key_arn')]) ? undefined : keys,
    ...permissionInputs(service, statementsOf(service.take(`aws_iam_role_policy.${task}`, 'task[0]'))),
  };
}

function takeScaling(service: Call, plan: ServicePlan): Expression | undefined {
  if (!plan.scaling) return undefined;
  const { id } = service;
  const target = service.take(`aws_appautoscaling_target.${id}`, 'this[0]');
  const [cpu, requests, backlog] = ['cpu', 'requests', 'backlog'].map((signal) => {
    const policy = service.take(`aws_appautoscaling_policy.${signal === 'cpu' ? id : `${id}__${signal}`}`, `this["${signal}"]`);
    return blocksAt(policy, 'target_tracking_scaling_policy_configuration')[0];
  });
  return record({
    min: at(target, 'min_capacity'),
    max: at(target, 'max_capacity'),
    cooldown_seconds: plan.scaling.cooldown,
    cpu_percent: at(cpu, 'target_value'),
    requests_per_minute: at(requests, 'target_value'),
    requests_label: at(requests, 'predefined_metric_specification.resource_label'),
    backlog: at(backlog, 'target_value'),
    queues: scalingPolicies(service.region, plan).backlog?.queues.map((queue) => ref(`aws_sqs_queue.${queue}.name`)),
  });
}
