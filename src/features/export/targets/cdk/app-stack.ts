import { kebab } from '../../../../catalogue/plan-parts/names.js';
import { appOffers } from './offers.js';
import { connectionModules, connectionStatements, given, hasConnections, joinStatements, secretKeys } from './connections.js';
import { connectedAt } from '../../../../catalogue/aws-resources/connected.js';
import type { RegionPlan, ServicePlan } from '../../../../catalogue/aws-resources/plan.js';
import { scalingPolicies } from '../../../../catalogue/aws-resources/scaling-policies.js';
import type { ExportFile } from '../../output/files.js';
import { alarmStatements } from './alarms.js';
import { balancerCall, balancerName, targetCalls } from './balancer.js';
import { orderAfterSenders } from './closed-origins.js';
import { cdnStatements, remoteBuckets } from './cdns.js';
import { recordStatements } from './domains.js';
import {
  call,
  choice,
  comment,
  constant,
  GAP,
  inline,
  create,
  object,
  path,
  perform,
  unpack,
  type Code,
  type Given,
  type Statement,
} from './code.js';
import { apisOf, grantsOf, loginsOf, managedPath, needsData, secretsOf } from './callers.js';
import { externalStatements } from './external-services.js';
import { functionStatements, scheduleStatements } from './functions.js';
import { createGateway, routeStatements } from './gateways.js';
import { telemetryProps } from './telemetry.js';
import { connectProps, healthCommandCode, imageCode, programProps, secretVariableStatements } from './program.js';
import { usesEdge } from './edge-stack.js';
import { cdnsOf, eventsOf, functionsOf, gatewaysOf, isRunning, schedulesOf } from './managed.js';
import { DEFAULT_MAXIMUM_PERCENT, lifecycleOf, TASK_HEALTH } from '../../../../catalogue/aws-resources/task-lifecycle.js';
import { isDeepEqual } from '../../../../base/index.js';
import { groupsOf } from '../../../../catalogue/aws-plan/security-group-members.js';
import { mountPath, mountsOf } from '../../../../catalogue/aws-plan/file-system-mounts.js';
import { databaseClass, hasData } from './data-stack.js';
import { lastDataStack, lastNetworkStack } from './stack-parts.js';
import { remoteDatabaseName } from './peerings.js';
import { sourceComment, printStack, tagged, sourceLocation, unpackNetwork, type Scope } from './scope.js';
import { camel, pascal } from '../../output/javascript.js';
import { bySize, takesOver, tasks } from './environment-size.js';
import { scalingStatements } from './scaling.js';
import { leaseStatements } from './leases.js';
import { fargateWeights, usesFargateSpot } from '../../../../catalogue/aws-resources/spot-capacity.js';
import type { MachinePlan } from '../../../../catalogue/plan-parts/container-sizes.js';
import { eventStatements } from './bucket-events.js';

/** True if a region has anything for the stack `app`: services, load balancers, functions or alarms. */
export function hasApp(region: RegionPlan): boolean {
  return (
    region.services.length > 0 ||
    region.balancers.length > 0 ||
    region.managed.some(isRunning) ||
    region.alarms.length > 0 ||
    eventsOf(region).length > 0 ||
    hasConnections(region)
  );
}

/** The stack with the services and their load balancers. It changes most often. */
export function appStack(scope: Scope, region: RegionPlan): ExportFile {
  const domains = scope.domainsOf(region);
  const usesData = needsData(region);
  const hasEdge = usesEdge(region);
  const buckets = [...remoteBuckets(region).keys()];
  const network = lastNetworkStack(scope, region);
  const data = lastDataStack(scope, region);
  if (region.balancers.some(({ logs }) => logs)) scope.recordConstruct(region.origin, 'AccessLogs');
  const offers = appOffers(region);
  const statements: Statement[] = [
    GAP,
    ...connectionStatements(region),
    ...clusterStatements(scope, region),
    ...(region.balancers.some(({ logs }) => logs)
      ? [
          GAP,
          comment('Access logs of the load balancers.'),
          constant('accessLogs', create('LogBucket', path('this'), 'AccessLogs', path('config.logRetention'))),
          ...(region.origin ? [tagged('accessLogs', region.origin)] : []),
        ]
      : []),
    ...region.distant.flatMap(({ database }) => [
      GAP,
      sourceComment(database.origin),
      constant(
        remoteDatabaseName(database),
        create('DistantDatabase', path('this'), pascal(database.origin.key), path(`props.distant.${camel(database.origin.key)}`)),
      ),
    ]),
    ...externalStatements(region),
    // Containers need the addresses of load balancers, gateways and CDNs, and these forward to services. So they come first, and their targets later.
    ...region.balancers.flatMap((balancer) => [GAP, sourceComment(balancer.origin), ...balancerCall(scope, region, balancer)]),
    ...gatewaysOf(region).flatMap((each) => [GAP, sourceComment(each.origin), ...createGateway(scope, each)]),
    ...cdnsOf(region).flatMap((each) => [GAP, sourceComment(each.origin), ...cdnStatements(scope, each)]),
    ...functionsOf(region).flatMap((each) => [GAP, sourceComment(each.origin), ...functionStatements(scope, region, each)]),
    ...region.services.flatMap((service) => [GAP, sourceComment(service.origin), ...serviceStatements(scope, region, service)]),
    ...eventStatements(scope, region),
    ...schedulesOf(region).flatMap((each) => [GAP, sourceComment(each.origin), ...scheduleStatements(scope, region, each)]),
    ...region.services.flatMap(({ origin, after }) =>
      after.map((first) => perform(call(`${camel(origin.key)}Service.service.node.addDependency`, path(`${camel(first)}Service.service`)))),
    ),
    ...orderAfterSenders(region, balancerName),
    ...joinStatements(region),
    ...region.services.flatMap((service) => scalingStatements(region, service)),
    ...gatewaysOf(region).flatMap((each) => [GAP, sourceComment(each.origin), ...routeStatements(scope, region, each)]),
    ...domains.flatMap((domain) => recordStatements(scope, region, domain)),
    ...alarmStatements(scope, region),
    ...offers.statements,
  ];
  const body = [unpack(['config'], 'props'), ...unpackNetwork(statements), ...statements];
  return printStack({
    path: `${scope.folder(region)}/app-stack.ts`,
    name: 'AppStack',
    description: `Services and load balancers in ${region.origin ? sourceLocation(region.origin) : region.code}.`,
    props: [
      ['config', 'Config'],
      ['network', network.className],
      ...(hasConnections(region) ? ([['connections?', 'Connections']] as const) : []),
      ...(usesData && hasData(region) ? ([['data', data.className]] as const) : []),
      ...(region.distant.length > 0
        ? ([
            [
              'distant',
              `{ ${region.distant.map(({ database }) => `readonly ${camel(database.origin.key)}: ${databaseClass(database)}`).join('; ')} }`,
            ],
          ] as const)
        : []),
      ...(domains.length > 0 ? ([['names', 'NamesStack']] as const) : []),
      ...(buckets.length > 0 ? ([['buckets', `{ ${buckets.map((key) => `readonly ${camel(key)}: Bucket`).join('; ')} }`]] as const) : []),
      ...(hasEdge ? ([['edge', 'EdgeStack']] as const) : []),
    ],
    fields: offers.fields,
    types: [
      'Config',
      ...(hasConnections(region) ? ['Connections'] : []),
      network.className,
      ...(usesData ? [data.className] : []),
      ...region.distant.map(({ database }) => databaseClass(database)),
      ...(domains.length > 0 ? ['NamesStack'] : []),
      ...(buckets.length > 0 ? ['Bucket'] : []),
      ...(hasEdge ? ['EdgeStack'] : []),
    ],
    modules: new Map([
      ['Config', `${scope.pathToLib(region)}config`],
      [data.className, data.module],
      ...connectionModules(scope.pathToLib(region)),
      ['Aurora', `${scope.pathToLib(region)}constructs/aurora`],
      ['Database', `${scope.pathToLib(region)}constructs/database`],
      ['DatabaseFollower', `${scope.pathToLib(region)}constructs/database-follower`],
      ['userSecretsAs', `${scope.pathToLib(region)}constructs/database-users`],
      ['DistantDatabase', `${scope.pathToLib(region)}constructs/distant-database`],
      ['Bucket', `${scope.pathToLib(region)}constructs/bucket`],
      ['BucketEvents', `${scope.pathToLib(region)}constructs/bucket-events`],
      ['BucketReader', `${scope.pathToLib(region)}constructs/bucket-reader`],
      ['readOriginToken', `${scope.pathToLib(region)}constructs/closed-origin`],
      ['LoadBalancer', `${scope.pathToLib(region)}constructs/load-balancer`],
      ['NetworkBalancer', `${scope.pathToLib(region)}constructs/network-balancer`],
      ['SecretVariables', `${scope.pathToLib(region)}constructs/secret-variables`],
      ['Watch', `${scope.pathToLib(region)}constructs/watch`],
      ['standInImage', `${scope.pathToLib(region)}constructs/stand-in`],
      ['Budget', `${scope.pathToLib(region)}constructs/budget`],
      ['clusterOf', `${scope.pathToLib(region)}constructs/cluster`],
      ['Cdn', `${scope.pathToLib(region)}constructs/cdn`],
      ['EdgeStack', `${scope.pathToLib(region)}edge-stack`],
      ['Firewall', `${scope.pathToLib(region)}constructs/firewall`],
      ['LogBucket', `${scope.pathToLib(region)}constructs/log-bucket`],
      ['NamesStack', `${scope.pathToLib(region)}names-stack`],
      [network.className, network.module],
      ...['AlertTopic', 'allowAlarms'].map((name) => [name, `${scope.pathToLib(region)}constructs/alarms`] as const),
      ['EdgeAlarms', `${scope.pathToLib(region)}constructs/edge-alarms`],
      ...['CognitoSignIn', 'OidcSignIn'].map((name) => [name, `${scope.pathToLib(region)}constructs/sign-in`] as const),
      ['Gateway', `${scope.pathToLib(region)}constructs/gateway`],
      ['Schedule', `${scope.pathToLib(region)}constructs/schedule`],
      ['ImageFunction', `${scope.pathToLib(region)}constructs/function`],
      ['Machines', `${scope.pathToLib(region)}constructs/machines`],
      ['Service', `${scope.pathToLib(region)}constructs/service`],
      ['allowLeases', `${scope.pathToLib(region)}constructs/leases`],
      ['BacklogScaling', `${scope.pathToLib(region)}constructs/backlog-scaling`],
      ['TAGS', `${scope.pathToLib(region)}tags`],
      ['tag', `${scope.pathToLib(region)}tags`],
    ]),
    body,
  });
}

function clusterStatements(scope: Scope, region: RegionPlan): Statement[] {
  if (region.services.length === 0) return [];
  scope.recordConstruct(region.origin, 'Cluster');
  const hasDiscovery = region.namespace === undefined && region.services.some(({ discoverable }) => discoverable);
  const cluster = call(
    'clusterOf',
    path('this'),
    'Cluster',
    object([
      ['vpc', path('network.vpc')],
      ['clusterName', path(`config.existing.${camel(region.key)}.clusterName`)],
      ['namespace', hasDiscovery ? path('this.stackName') : undefined],
      ['spot', region.services.some(usesFargateSpot) || undefined],
    ]),
  );
  return [
    constant('cluster', cluster),
    ...(region.origin ? [tagged('cluster', region.origin)] : []),
    perform(
      create(
        'CfnOutput',
        path('this'),
        'ClusterName',
        inline([
          ['value', path('cluster.clusterName')],
          ['description', 'The ECS cluster that the services run in.'],
        ]),
      ),
    ),
    constant(
      'common',
      object([
        ['cluster', path('cluster')],
        ['namespace', region.namespace === undefined ? undefined : given(region.namespace, 'arn')],
        ['availabilityZones', region.network.zones],
        ['cpuArchitecture', path('config.cpuArchitecture')],
        ['dataKey', path('network.dataKey')],
        ['logsKey', path('network.logsKey')],
        ['logRetention', path('config.logRetention')],
      ]),
    ),
  ];
}

/** The number of tasks that a deployment sets. Undefined with scaling, because each deployment would reset the number. */
function tasksOf(region: RegionPlan, { scaling, count, takeOver: grown }: ServicePlan): Given | undefined {
  if (!scaling) return tasks(region, count, grown?.count ?? null);
  // Without a number, ECS starts a new service with one task.
  if (scaling.max > 0) return undefined;
  return grown ? choice(takesOver(region), path('undefined'), 0) : 0;
}

function seconds(value: number): Code {
  return call('Duration.seconds', value);
}

/** Statements for the EC2 instances of a service. */
function machineStatements(scope: Scope, region: RegionPlan, { origin, zones, spot }: ServicePlan, machine: MachinePlan): Statement[] {
  const name = `${camel(origin.key)}Machines`;
  scope.recordConstruct(origin, `${pascal(origin.key)}Machines`);
  const props = object([
    ['cluster', path('cluster')],
    ['instanceType', machine.type],
    ['spot', spot === undefined ? undefined : true],
    ['cpus', machine.cpus],
    ['memory', machine.memory],
    ['vpc', path('network.vpc')],
    ['availabilityZones', zones.length < region.network.zones.length ? zones : region.network.zones],
    ['securityGroup', path(`groups.${camel(origin.key)}`)],
  ]);
  return [constant(name, create('Machines', scope.scopeOf(origin.key), `${pascal(origin.key)}Machines`, props)), tagged(name, origin)];
}

function serviceStatements(scope: Scope, region: RegionPlan, service: ServicePlan): Statement[] {
  const { origin, scaling, machine, takeOver: grown } = service;
  const name = `${camel(origin.key)}Service`;
  scope.recordConstruct(origin, pascal(origin.key));
  const grants = grantsOf(region, service);
  const { grace, health, maximumPercent } = lifecycleOf(region, service);
  const mounts = mountsOf(region, service).map((files) =>
    inline([
      ['name', kebab(files.origin.key)],
      ['files', connectedAt(region, files.origin.key) ? given(files.origin.key) : managedPath(files)],
      ['path', mountPath(files)],
    ]),
  );
  const props = object([
    { spread: path('common') },
    ['name', kebab(origin.key)],
    ['image', imageCode(service)],
    ['port', service.port],
    ['healthCommand', health ? healthCommandCode(service) : undefined],
    ['health', health && !isDeepEqual(health, TASK_HEALTH) ? inline(Object.entries(health)) : undefined],
    ['cpu', service.cpu],
    ['memory', service.memory],
    ['capacityProvider', machine ? path(`${camel(origin.key)}Machines.capacityProvider`) : undefined],
    ['weights', usesFargateSpot(service) ? fargateWeights(service).map((each) => inline(Object.entries(each))) : undefined],
    ['cpuArchitecture', machine ? path(`ecs.CpuArchitecture.${machine.arm ? 'ARM64' : 'X86_64'}`) : undefined],
    ['scheduled', service.scheduled],
    ['desiredCount', tasksOf(region, service)],
    [
      'scaling',
      scaling
        ? inline([
            ['min', tasks(region, scaling.min, grown?.scaling?.min ?? null)],
            ['max', tasks(region, scaling.max, grown?.scaling?.max ?? null)],
            ['target', scalingPolicies(region, service).cpu ?? undefined],
            ['cooldown', seconds(scaling.cooldown)],
          ])
        : undefined,
    ],
    ['availabilityZones', service.zones.length < region.network.zones.length ? service.zones : undefined],
    ['securityGroups', groupsOf(region, origin.key).map((key) => path(`groups.${camel(key)}`))],
    ['stopTimeout', seconds(service.stopTimeout)],
    ['grace', grace === null ? undefined : seconds(grace)],
    ['maxHealthyPercent', maximumPercent === null ? undefined : bySize('config', DEFAULT_MAXIMUM_PERCENT, maximumPercent)],
    ['discoverable', service.discoverable],
    ['connect', connectProps(service)],
    ['telemetry', telemetryProps(region, service)],
    ['discovers', service.calls.some(({ on }) => on === 'service')],
    ...programProps(scope.plan, region, service),
    ['secrets', object(secretsOf(region, service))],
    ['secretKeys', secretKeys(region, service)],
    ['grants', grants.length > 0 ? grants : undefined],
    ['apis', apisOf(service)],
    ['logins', loginsOf(region, service)],
    ['tmpfsMiB', service.tmpfs],
    ['writable', service.program.writable.length > 0 ? service.program.writable : undefined],
    ['writableRoot', service.program.hasWritableRoot || undefined],
    ['mounts', mounts.length > 0 ? mounts : undefined],
  ]);
  return [
    ...scope.createNestedStack(origin.key),
    ...(machine ? machineStatements(scope, region, service, machine) : []),
    constant(name, create('Service', scope.scopeOf(origin.key), pascal(origin.key), props)),
    tagged(name, origin),
    ...secretVariableStatements(scope.plan, region, service, name),
    ...leaseStatements(region, service),
    ...targetCalls(region, origin.key),
  ];
}
