import { targetField } from '../../programs/application/connection-fields.js';
import { given, givenOr, keysOf } from './connections.js';
import { connectedAt, withConnected } from '../../../../catalogue/aws-resources/connected.js';
import { kebab } from '../../../../catalogue/plan-parts/names.js';
import type { Origin, RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import { call, comment, forEach, list, nested, object, ref, template, type Body, type Expression, type Item } from './syntax/hcl.js';
import { DEFAULT_MAXIMUM_PERCENT, lifecycleOf } from '../../../../catalogue/aws-resources/task-lifecycle.js';
import { TMPFS_OPTIONS, writableFoldersOf } from '../../../../catalogue/aws-resources/writable-folders.js';
import { mountPath, mountsOf } from '../../../../catalogue/aws-plan/file-system-mounts.js';
import { grantsOf, secretsOf } from './links.js';
import { listUserStacks } from './database-users.js';
import { forwarderOf } from './edge.js';
import { healthCheck } from './health.js';
import { loginsOf } from './logins.js';
import { containerVariables, imageInput, imageOf, passedSecrets, printComposedSecrets, printProgram } from './program.js';
import { printLogGroup } from './log-group.js';
import { printSidecars, telemetryGrants } from './telemetry.js';
import { subnetIds } from './network.js';
import { assumedBy, policy, statement } from './policy.js';
import { printMachines } from './machines.js';
import { printScaling } from './scaling.js';
import { groupIds, keyArn } from './security.js';
import type { Scope } from './scope.js';
import { sized, tasks } from './small.js';
import { printCluster, serviceName } from './cluster.js';
import { ownNetwork, shared } from './existing.js';
import { leaseGrants } from './leases.js';
import { fargateWeights, usesFargateSpot } from '../../../../catalogue/aws-resources/spot-capacity.js';

const FILE = 'compute.tf';

/** The default timeout of the provider for a service. A slow deployment adds its own time. */
const WAIT_MINUTES = 20;

export function printCompute(scope: Scope, region: RegionPlan): void {
  if (region.services.length === 0) return;
  const main = scope.label(region);
  scope.about(region.origin);
  printCluster(scope, region);
  if (usesNames(region)) {
    scope.remark(FILE, 'Service Connect namespace: services call each other by name.');
    scope.resource(
      FILE,
      'aws_service_discovery_http_namespace',
      main,
      [
        ['name', scope.namedMain(region)],
        ['description', template('Services of ', ref('local.name'))],
        null,
        ['tags', scope.regionTags(region, scope.named(main))],
      ],
      region,
    );
  }
  printTrust(scope);
  for (const service of region.services) printService(scope, region, service);
  scope.output(
    scope.label(region, 'cluster') === 'cluster' ? 'cluster_name' : `${region.key}_cluster_name`,
    'ECS cluster of the services.',
    shared(scope, region, 'cluster_name'),
  );
}

/** The image URI of ECR, with groups for account, region and repository. */
const ECR_IMAGE = '^(\\d{12})\\.dkr\\.ecr\\.([a-z0-9-]+)\\.amazonaws\\.com/([^:@]+)';

/** Locals that the roles of all regions share: IAM is global. */
function printTrust(scope: Scope): void {
  if (scope.isPrinted('task_trust')) return;
  const images = scope.plan.regions.flatMap(({ services }) =>
    services.map((service) => [service.origin.key, imageInput(service)] as const),
  );
  const found = (index: number): Expression => ref(`found[${index}]`);
  const repository = template('arn:aws:ecr:', found(1), ':', found(0), ':repository/', found(2));
  scope.locals(FILE, [
    comment('Only ECS can assume the task roles.'),
    ['task_trust', assumedBy('ecs-tasks.amazonaws.com')],
    null,
    comment('ECR repositories of the images, by service. Empty for images from other registries.'),
    ['images', object(images)],
    ['ecr_image', ECR_IMAGE],
    [
      'repositories',
      forEach(
        ['service', 'image'],
        ref('local.images'),
        forEach(['found'], call('regexall', ref('local.ecr_image'), ref('image')), repository),
        ref('service'),
      ),
    ],
  ]);
}

function usesNames(region: RegionPlan): boolean {
  return region.namespace === undefined && region.services.some(({ discoverable }) => discoverable);
}

function printService(scope: Scope, region: RegionPlan, service: ServicePlan): void {
  const { origin } = service;
  const { key } = origin;
  scope.heading(FILE, origin, 'Service');
  printLogGroup(scope, region, FILE, origin, `${key}_tasks`);
  printRoles(scope, region, service);
  printProgram(scope, region, service, `${key}_execution`);
  if (service.machine) printMachines(scope, region, service, service.machine);
  printTask(scope, region, service);
  if (!service.scheduled) printRunning(scope, region, service);
  if (service.scaling) printScaling(scope, region, service);
  scope.output(
    `${key}_task_role`,
    `IAM role of ${origin.component}. Attach further permissions to it.`,
    ref(`aws_iam_role.${key}_task.name`),
  );
}

/** Two roles for each service: the execution role pulls the image and writes logs, the task role has the permissions that the design’s flows need. */
function printRoles(scope: Scope, region: RegionPlan, service: ServicePlan): void {
  const { origin } = service;
  const { key } = origin;
  const secrets = [...passedSecrets(scope.plan, region, service).map(({ arn }) => arn), ...printComposedSecrets(scope, region, service)];
  const account = ref('data.aws_caller_identity.current.account_id');
  for (const use of ['execution', 'task'] as const) {
    scope.resource(FILE, 'aws_iam_role', `${key}_${use}`, [
      ['name', scope.named(`${key}_${use}`, 64)],
      ['assume_role_policy', ref('local.task_trust')],
      null,
      ['tags', scope.tags(origin)],
    ]);
  }
  scope.resource(FILE, 'aws_iam_role_policy', `${key}_execution`, [
    ['name', 'start-tasks'],
    ['role', ref(`aws_iam_role.${key}_execution.id`)],
    [
      'policy',
      policy([
        statement(['logs:CreateLogStream', 'logs:PutLogEvents'], [template(ref(`aws_cloudwatch_log_group.${key}_tasks.arn`), ':*')]),
        statement(['ecr:GetAuthorizationToken'], ['*']),
        statement(
          ['ecr:BatchCheckLayerAvailability', 'ecr:BatchGetImage', 'ecr:GetDownloadUrlForLayer'],
          call('coalescelist', ref(`local.repositories.${key}`), [
            template(`arn:aws:ecr:${region.code}:`, account, `:repository/${kebab(key)}`),
          ]),
        ),
        ...(secrets.length > 0
          ? [
              statement(['secretsmanager:GetSecretValue'], secrets),
              statement(['kms:Decrypt'], keysOf(region, service, 'secrets', keyArn(scope, region, 'data'))),
            ]
          : []),
      ]),
    ],
  ]);
  const granted = [
    ...leaseGrants(region, service),
    ...grantsOf(scope, region, service),
    ...loginsOf(region, service),
    ...telemetryGrants(service),
  ];
  if (granted.length === 0) return;
  scope.resource(FILE, 'aws_iam_role_policy', `${key}_task`, [
    ['name', 'calls-of-the-design'],
    ['role', ref(`aws_iam_role.${key}_task.id`)],
    ['policy', policy(granted)],
  ]);
}

function printTask(scope: Scope, region: RegionPlan, service: ServicePlan): void {
  const { origin } = service;
  const { key } = origin;
  const { command } = service.program;
  const variables = containerVariables(scope, region, service);
  const sidecars = printSidecars(scope, region, service);
  const mounts = mountsOf(region, service);
  const { health } = lifecycleOf(region, service);
  const { volumes, inMemory } = writableFoldersOf(service);
  const tmpfs = inMemory.map((path) =>
    object([
      ['containerPath', path],
      ['size', service.tmpfs ?? 0],
      ['mountOptions', TMPFS_OPTIONS],
    ]),
  );
  const container = object([
    ['name', kebab(key)],
    ['image', imageOf(service)],
    ...(command.length > 0 ? [['command', command] as const] : []),
    ['essential', true],
    ['readonlyRootFilesystem', !service.program.hasWritableRoot],
    ['stopTimeout', service.stopTimeout],
    ...(health ? [['healthCheck', healthCheck(service, health)] as const] : []),
    [
      'portMappings',
      list([
        object([
          ['name', 'http'],
          ['containerPort', service.port],
          ['protocol', 'tcp'],
          ...(service.connect.protocol === 'tcp' ? [] : [['appProtocol', service.connect.protocol] as const]),
        ]),
      ]),
    ],
    ...variables.fields,
    [
      'mountPoints',
      list([
        ...volumes.map(({ name, path }) =>
          object([
            ['sourceVolume', name],
            ['containerPath', path],
          ]),
        ),
        ...mounts.map((files) =>
          object([
            ['sourceVolume', kebab(files.origin.key)],
            ['containerPath', mountPath(files)],
          ]),
        ),
      ]),
    ],
    ...(tmpfs.length > 0 ? [['linuxParameters', object([['tmpfs', list(tmpfs)]])] as const] : []),
    ...sidecars.fields,
  ]);
  scope.resource(
    FILE,
    'aws_ecs_task_definition',
    key,
    [
      ['family', scope.named(key)],
      ['requires_compatibilities', list([service.machine ? 'MANAGED_INSTANCES' : 'FARGATE'])],
      ['network_mode', 'awsvpc'],
      ['cpu', service.cpu],
      ['memory', service.memory],
      ['execution_role_arn', ref(`aws_iam_role.${key}_execution.arn`)],
      ['task_role_arn', ref(`aws_iam_role.${key}_task.arn`)],
      ['container_definitions', call('jsonencode', sidecars.appendTo(variables.complete(container)))],
      null,
      ['tags', scope.tags(origin)],
      nested('runtime_platform', [
        ['cpu_architecture', service.machine ? (service.machine.arm ? 'ARM64' : 'X86_64') : ref('var.cpu_architecture')],
        ['operating_system_family', 'LINUX'],
      ]),
      ...volumes.map(({ name }) => nested('volume', [['name', name]])),
      ...mounts.map(({ origin: { key: files } }) =>
        nested('volume', [
          ['name', kebab(files)],
          nested('efs_volume_configuration', [
            ['file_system_id', givenOr(region, files, 'file_system_id', `aws_efs_file_system.${files}.id`)],
            ['transit_encryption', 'ENABLED'],
            nested('authorization_config', [
              ['access_point_id', givenOr(region, files, 'access_point_id', `aws_efs_access_point.${files}.id`)],
              ['iam', 'ENABLED'],
            ]),
          ]),
        ]),
      ),
    ],
    region,
  );
}

function printRunning(scope: Scope, region: RegionPlan, service: ServicePlan): void {
  const { origin } = service;
  const { key } = origin;
  const isBuilt = (each: { readonly origin: Origin }): boolean => !connectedAt(region, each.origin.key);
  const fronts = withConnected(region).balancers.flatMap((balancer) =>
    balancer.targets.filter((target) => target.service === key).map((target) => ({ balancer, target })),
  );
  // ECS accepts a target group only after a listener or rule forwards to it, and a service name only after its service exists. A task that starts
  // before it can pull its image, read its secrets or mount its files fails the first deployment, and nothing starts another.
  const privateLabel = scope.label(region, 'private');
  const dependencies = [
    ...ownNetwork(region, `aws_route.${privateLabel}`, `aws_route_table_association.${privateLabel}`),
    ref(`aws_vpc_security_group_egress_rule.${key}_to_internet_443`),
    ...[`${key}_execution`, `${key}_own_secrets`, `${key}_task`]
      .filter((label) => scope.has('aws_iam_role_policy', label))
      .map((label) => ref(`aws_iam_role_policy.${label}`)),
    ...mountsOf(region, service)
      .filter(isBuilt)
      .map(({ origin }) => ref(`aws_efs_mount_target.${origin.key}`)),
    ...fronts.filter(({ balancer }) => isBuilt(balancer)).map(({ balancer, target }) => forwarderOf(balancer, target)),
    ...(usesFargateSpot(service) ? [ref(`aws_ecs_cluster_capacity_providers.${scope.label(region)}`)] : []),
    ...listUserStacks(service),
    ...service.after.map((first) => ref(`aws_ecs_service.${first}`)),
  ];
  const { grace, maximumPercent, deployment } = lifecycleOf(region, service);
  const minutes = Math.ceil((deployment ?? 0) / 60);
  const body: Body = [
    ['name', serviceName(scope, region, key)],
    ['cluster', shared(scope, region, 'cluster_arn')],
    ['task_definition', ref(`aws_ecs_task_definition.${key}.arn`)],
    ['desired_count', tasks(region, service.count, service.takeOver?.count ?? null)],
    ['launch_type', service.machine || usesFargateSpot(service) ? undefined : 'FARGATE'],
    ['enable_execute_command', false],
    ['availability_zone_rebalancing', service.zones.length > 1 && !service.machine ? 'ENABLED' : 'DISABLED'],
    ['health_check_grace_period_seconds', grace ?? undefined],
    ['deployment_maximum_percent', maximumPercent === null ? undefined : sized(DEFAULT_MAXIMUM_PERCENT, maximumPercent)],
    ['propagate_tags', 'SERVICE'],
    ['enable_ecs_managed_tags', true],
    comment('The apply fails when the new tasks do not become healthy.'),
    ['wait_for_steady_state', true],
    ...(secretsOf(scope, region, { calls: service.calls, uses: service.uses }).length > 0
      ? ([
          comment('Tasks read passwords when they start, so new passwords restart them.'),
          ['force_new_deployment', true],
          ['triggers', object([['secrets_version', ref('var.secrets_version')]])],
        ] as const)
      : // The provider changes the weights of a service only with a new deployment.
        ([['force_new_deployment', service.spot === undefined ? undefined : true]] as const)),
    null,
    ['tags', scope.tags(origin)],
    service.machine !== null &&
      nested('capacity_provider_strategy', [
        ['capacity_provider', ref(`aws_ecs_capacity_provider.${key}.name`)],
        ['weight', 1],
      ]),
    ...fargateWeights(service).map(({ capacityProvider, weight }) =>
      nested('capacity_provider_strategy', [
        ['capacity_provider', capacityProvider],
        ['weight', weight],
      ]),
    ),
    nested('deployment_circuit_breaker', [
      ['enable', true],
      ['rollback', true],
    ]),
    nested('network_configuration', [
      ['subnets', subnetIds(scope, region, 'private', service.zones)],
      ['security_groups', groupIds(region, key)],
      ['assign_public_ip', false],
    ]),
    ...fronts.map(({ balancer, target }): Item =>
      nested('load_balancer', [
        ['target_group_arn', givenOr(region, balancer.origin.key, targetField(target), `aws_lb_target_group.${target.key}.arn`)],
        ['container_name', kebab(key)],
        ['container_port', target.port],
      ]),
    ),
    ...connect(scope, region, service),
    minutes > 0 &&
      nested('timeouts', [
        ['create', `${WAIT_MINUTES + minutes}m`],
        ['update', `${WAIT_MINUTES + minutes}m`],
      ]),
    ['depends_on', list(dependencies, true)],
    ...(service.scaling ? [nested('lifecycle', [['ignore_changes', list([ref('desired_count')])]])] : []),
  ];
  scope.resource(FILE, 'aws_ecs_service', key, body, region);
}

/** Service Connect: the name and port of a service. Requests are balanced over its healthy tasks. */
function connect(scope: Scope, region: RegionPlan, service: ServicePlan): Item[] {
  if (!service.discoverable && !service.calls.some(({ on }) => on === 'service')) return [];
  const name = kebab(service.origin.key);
  return [
    nested('service_connect_configuration', [
      ['enabled', true],
      [
        'namespace',
        region.namespace === undefined
          ? ref(`aws_service_discovery_http_namespace.${scope.label(region)}.arn`)
          : given(region.namespace, 'arn'),
      ],
      service.discoverable &&
        nested('service', [
          ['port_name', 'http'],
          ['discovery_name', name],
          // Without this setting the proxy ends a request after 15 s.
          nested('timeout', [
            ['idle_timeout_seconds', service.connect.idleTimeout],
            ['per_request_timeout_seconds', service.connect.protocol === 'tcp' ? undefined : service.connect.requestTimeout],
          ]),
          nested('client_alias', [
            ['dns_name', name],
            ['port', service.port],
          ]),
        ]),
    ]),
  ];
}
