import { mountPath, mountsOf } from '../../../../../catalogue/aws-plan/file-system-mounts.js';
import { connectedAt, withConnected } from '../../../../../catalogue/aws-resources/connected.js';
import type { FileSystemPlan } from '../../../../../catalogue/aws-resources/managed-services.js';
import type { BalancerPlan, RegionPlan, ServicePlan, TargetPlan } from '../../../../../catalogue/aws-resources/plan.js';
import { scalingPolicies } from '../../../../../catalogue/aws-resources/scaling-policies.js';
import { fargateWeights, usesFargateSpot } from '../../../../../catalogue/aws-resources/spot-capacity.js';
import { DEFAULT_MAXIMUM_PERCENT, lifecycleOf } from '../../../../../catalogue/aws-resources/task-lifecycle.js';
import { kebab } from '../../../../../catalogue/plan-parts/names.js';
import { listSecrets, type Secret } from '../../../programs/application/aws-secrets.js';
import { generatedVariables } from '../../../programs/application/aws-variables.js';
import { targetField } from '../../../programs/application/connection-fields.js';
import { STAND_IN } from '../../../programs/stand-in/layout.js';
import { accessPoint } from '../references/managed.js';
import { groupIds } from '../references/network.js';
import { connectedKeys, listGrants, listLeaseGrants, listLogins } from '../references/permissions.js';
import { printValue } from '../references/values.js';
import { addComposedSecrets } from '../resources/composed-secrets.js';
import { addMachines, capacityProviderName } from '../resources/machines.js';
import { Call } from '../root/call.js';
import type { Root } from '../root/root.js';
import { record, type Fields } from '../syntax/blocks.js';
import { binary, choice, object, ref, template, type Expression } from '../syntax/hcl.js';
import { connectedOr, connectionField } from '../variables/connections.js';
import { sized, tasks } from '../variables/small.js';
import { alarmsInput } from './alarm-inputs.js';
import { codeOf, environmentInput, listPrerequisites, ownSecretsInput } from './program-inputs.js';
import { addSidecars, listTelemetryGrants } from './sidecars.js';

/** The default timeout of the provider for a service. A slow deployment adds its own time. */
const WAIT_MINUTES = 20;
/** The grace period that the module gives a service behind a load balancer. */
const USUAL_GRACE_SECONDS = 60;

/** The services of a region, with their cluster. */
export function callServices(root: Root, region: RegionPlan): void {
  const { services } = region;
  if (services.length === 0) return;
  new Call(root, 'cluster', region).pass({
    existing: ref(`var.${root.label(region, 'ecs_cluster')}`),
    spot: services.some(usesFargateSpot),
    discovery: region.namespace === undefined && services.some(({ discoverable }) => discoverable),
  });
  for (const service of services) callService(root, region, service);
  root.optionalOutput(root.label(region, 'cluster_name'), 'ECS cluster of the services.', root.regional(region, 'cluster', 'name'));
}

function callService(root: Root, region: RegionPlan, plan: ServicePlan): void {
  const { key, component } = plan.origin;
  const { machine, program } = plan;
  const service = new Call(root, 'service', region, plan.origin);
  const reader = { root, region, key };
  const { variables, secrets } = generatedVariables(root.plan, region, plan);
  const { logins, permissions } = listLogins(root, region, plan);
  addComposedSecrets(root, region, plan.origin, secrets);
  if (machine) addMachines(root, region, plan, machine);
  const { container, sidecars } = addSidecars(root, region, plan);
  if (!plan.scheduled) service.variant = `aws_ecs_service.${plan.scaling ? 'scaled' : 'fixed'}[0]`;
  service.nameRole('execution', 'execution_role');
  service.nameRole('task', 'task_role');
  service.pass({
    cluster: root.regional(region, 'cluster'),
    image: codeOf(root, plan),
    release_parameter: root.option(`${key}_release_parameter`),
    command: program.command.length > 0 ? program.command : undefined,
    zones: service.zones(plan.zones),
    own_secrets: ownSecretsInput(root, plan),
    replicas: plan.scheduled ? null : tasks(region, plan.count, plan.takeOver?.count ?? null),
    cores: plan.cpu / 1024,
    memory_mib: plan.memory,
    cpu_architecture: machine ? (machine.arm ? 'ARM64' : 'X86_64') : root.option('cpu_architecture'),
    on_machines: machine !== null,
    spot: plan.spot !== undefined,
    port: plan.port,
    protocol: plan.connect.protocol,
    tmpfs_mib: plan.tmpfs,
    stop_seconds: plan.stopTimeout,
    writable: program.writable,
    writable_root: program.hasWritableRoot,
    restart_on_rotation: secrets.length === 0 || plan.scheduled === true || readsGeneratedPassword(root, region, plan),
    ...(!plan.scheduled && runningInputs(root, region, plan)),
    autoscaling: scalingInput(root, region, plan),
    secret_key_arns: secrets.every(isOwnSecret) ? undefined : connectedKeys(root, region, plan, 'secrets'),
    database_logins: logins,
    permissions: [
      ...listLeaseGrants(root, region, plan),
      ...listGrants(root, region, plan),
      ...permissions,
      ...listTelemetryGrants(root, plan),
    ],
    environment: environmentInput(reader, variables, plan),
    secrets: object(secrets.map(({ name, arn }) => [name, printValue(reader, arn)])),
    file_systems: mountsOf(region, plan).map((files) => mountOf(root, region, files)),
    container: object(Object.entries({ ...healthCheckOf(region, plan), ...container })),
    sidecars,
    alarms: alarmsInput(service, 'AWS/ECS'),
  });
  root.optionalOutput(`${key}_task_role`, `IAM role of ${component}. Attach further permissions to it.`, root.module(key, 'role.name'));
}

/** Without the origin and the external services, a caller has only the secrets of built stores. */
function readsGeneratedPassword({ plan }: Root, region: RegionPlan, { calls, uses }: ServicePlan): boolean {
  return listSecrets(plan, region, { calls, uses }).length > 0;
}

function isOwnSecret({ arn }: Secret): boolean {
  return arn.is === 'field' && arn.arn.is === 'own secret';
}

/** The inputs of the ECS service. A scheduled task has none. */
function runningInputs(root: Root, region: RegionPlan, plan: ServicePlan): Fields {
  const { key } = plan.origin;
  const { grace, maximumPercent, deployment } = lifecycleOf(region, plan);
  const minutes = Math.ceil((deployment ?? 0) / 60);
  const behind = withConnected(region).balancers.flatMap(({ origin, targets }) =>
    targets
      .filter(({ service }) => service === key)
      .map((target) =>
        connectedAt(region, origin.key)
          ? record({ arn: connectionField(origin.key, targetField(target)), port: target.port })
          : root.module(origin.key, `targets.${key}`),
      ),
  );
  return {
    behind,
    grace_seconds: behind.length > 0 && grace === USUAL_GRACE_SECONDS ? undefined : grace,
    deployment_maximum_percent: maximumPercent === null ? undefined : sized(DEFAULT_MAXIMUM_PERCENT, maximumPercent),
    deployment_timeout: minutes > 0 ? `${WAIT_MINUTES + minutes}m` : undefined,
    security_group_ids: groupIds(root, region, key).slice(1),
    // ECS resolves the name of a service only if that service exists first.
    after: [
      ...listPrerequisites(root, region, plan, mountsOf(region, plan)),
      ...plan.after.map((first) => root.module(first, 'service_name')),
    ],
    capacity: [
      ...(plan.machine ? [record({ capacity_provider: capacityProviderName(root, key), weight: 1 })] : []),
      ...fargateWeights(plan).map(({ capacityProvider, weight }) => record({ capacity_provider: capacityProvider, weight })),
    ],
    discovery: discoveryInput(root, region, plan),
  };
}

/** Service Connect. Without a request timeout, its proxy ends a request after 15 s. */
function discoveryInput(root: Root, region: RegionPlan, { discoverable, calls, connect }: ServicePlan): Expression | undefined {
  if (!discoverable && !calls.some(({ on }) => on === 'service')) return undefined;
  return record({
    namespace_arn:
      region.namespace === undefined ? root.regional(region, 'cluster', 'namespace_arn') : connectionField(region.namespace, 'arn'),
    callable: discoverable,
    idle_timeout: discoverable ? connect.idleTimeout : undefined,
    request_timeout: discoverable && connect.protocol !== 'tcp' ? connect.requestTimeout : undefined,
  });
}

function scalingInput(root: Root, region: RegionPlan, plan: ServicePlan): Expression | undefined {
  const { scaling, takeOver } = plan;
  if (!scaling) return undefined;
  const { cpu, requests, backlog } = scalingPolicies(region, plan);
  const labelOf = ({ origin }: BalancerPlan, { service }: TargetPlan): Expression =>
    template(root.module(origin.key, 'arn_suffix'), '/', root.module(origin.key, `targets.${service}.arn_suffix`));
  return record({
    min: tasks(region, scaling.min, takeOver?.scaling?.min ?? null),
    max: tasks(region, scaling.max, takeOver?.scaling?.max ?? null),
    cooldown_seconds: scaling.cooldown,
    cpu_percent: cpu,
    requests_per_minute: requests?.perMinute,
    requests_label: requests && labelOf(requests.balancer, requests.target),
    backlog: backlog?.messages,
    queues: backlog?.queues.map((queue) => root.module(queue, 'name')),
  });
}

function mountOf(root: Root, region: RegionPlan, files: FileSystemPlan): Expression {
  const { key } = files.origin;
  return record({
    name: kebab(key),
    path: mountPath(files),
    file_system_id: connectedOr(region, key, 'file_system_id', root.module(key, 'id')),
    access_point_id: connectedOr(region, key, 'access_point_id', accessPoint(root, files, 'id')),
  });
}

/** The health check of a container, by a command in its image. An empty command disables it. */
function healthCheckOf(region: RegionPlan, plan: ServicePlan): { healthCheck?: Expression } {
  const { health } = lifecycleOf(region, plan);
  if (!health) return {};
  const { interval, timeout, retries, startPeriod } = health;
  const command = plan.standIn ? STAND_IN.healthCommand.join(' ') : ref(`var.${plan.origin.key}_health_command`);
  const check = object(Object.entries({ command: ['CMD-SHELL', command], interval, timeout, retries, startPeriod }));
  return { healthCheck: plan.standIn ? check : choice(binary(command, '==', ''), null, check) };
}
