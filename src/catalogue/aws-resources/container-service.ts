import type { ComponentView } from '../contracts/behaviour.js';
import type { Dependency, ScalingPlan, ServicePlan } from './plan.js';
import { isKind, type Component } from '../../model/index.js';
import { scalingTargets } from '../contracts/scaling-targets.js';
import { viewOf } from '../contracts/view.js';
import { taskSizeOnMachine } from './offerings.js';
import { programOf, type ContainerProgram } from '../contracts/program.js';
import { connectNote, planConnect, type ConnectPlan } from './service-connect.js';
import { scheduledTask } from './scheduled-task.js';
import { isAccelerated } from '../providers/aws/instance-types.js';
import { isWritten, type PlannedResource, type PlanContext } from './cloud-kind.js';
import { machineSizeOf } from '../contracts/deployment/machine.js';
import { replicaRange, scalingRangeOf } from '../contracts/deployment/scaling.js';
import { isInMemory } from '../contracts/deployment/in-memory.js';
import { DEFAULT_TASK, LARGEST_TASK, machineOf, taskSizeOfType, requestedTaskSize, type TaskSize } from '../plan-parts/container-sizes.js';
import { isScheduled, processOf } from '../plan-parts/process.js';
import { ownHealthPath } from '../plan-parts/health-path.js';
import { tmpfsSizeOf } from './writable-folders.js';
import { planSpot } from './spot-capacity.js';
import { explaining, omitting } from '../plan-parts/note.js';

type ServiceView = ComponentView<'web_server'> | ComponentView<'app_server'>;

/**
 * The stop timeout of ECS tasks in seconds: its default and its maximum
 * (docs.aws.amazon.com/AmazonECS/latest/APIReference/API_ContainerDefinition.html).
 */
const STOP_TIMEOUT = { default: 30, max: 120 };

/** Exports a web or application server as an ECS service: on Fargate, or on EC2 instances of the type in the design. */
export function planService(view: ServiceView, context: PlanContext): PlannedResource {
  const { component } = view;
  const callers = context.callsTo(view.id);
  const balancers = callers.flatMap(({ from }) => {
    const caller = context.find(from ?? undefined);
    return caller && isKind(caller, 'load_balancer') ? [viewOf<'load_balancer'>(caller)] : [];
  });
  const services = callers.flatMap(({ from }) => {
    const caller = context.find(from ?? undefined);
    return caller && isService(caller) ? [caller] : [];
  });

  if (callers.some(({ from }) => from === null) || (view.public && isWritten(component, 'public') && balancers.length === 0)) {
    context.note(component, 'Only load balancers are reachable from the internet: place one in front of it.');
  }
  if (view.encryption === 'in_transit' || view.encryption === 'both') {
    context.note(
      component,
      'Calls between services are not encrypted inside the network. That needs a private certificate authority, which the export does not create.',
    );
  }

  const scaling = scalingOf(view, context);
  const machine = view.instance === undefined ? null : machineOf(view.instance);
  if (machine?.arm) context.note(component, `Build its image for Arm, the CPU architecture of \`${machine.type}\`.`);
  const getsTls = balancers.some(({ tls }) => tls === 'reencrypt' || tls === 'passthrough' || component.properties.tls === 'terminate');
  const connect = services.length > 0 ? planConnect(callers, getsTls) : planConnect([], false);
  if (services.length > 0) context.note(component, connectNote(connect));
  const check = services.length > 0 && balancers.length === 0 ? ownCheckOf(component, connect, context) : {};
  if (ownHealthPath(component) !== undefined && check.healthPath === undefined && balancers.every(({ layer }) => layer === 'l4'))
    context.note(
      component,
      omitting(explaining(['health_path'], 'Its `health_path` is not exported: on ECS, only a load balancer on layer 7 requests a path.')),
    );
  const program = plannedProgram(component, context);
  const size = machine ? taskSizeOnMachine(machine) : sizeOf(view, context);
  const plan: ServicePlan = {
    origin: context.originOf(component),
    program,
    port: program.port,
    ...size,
    tmpfs: tmpfsSizeOf(size),
    machine,
    ...planSpot(component, machine, context),
    count: replicaRange(view).initial,
    scaling,
    takeOver: null,
    zones: context.placeOf(component).zones,
    stopTimeout: Math.min(
      STOP_TIMEOUT.max,
      Math.max(2, Math.ceil(Math.max(...balancers.map(({ drain }) => drain), balancers.length > 0 ? 0 : STOP_TIMEOUT.default))),
    ),
    grace: balancers.length > 0 ? Math.ceil(view.scaling?.delay ?? 60) : null,
    ...processOf(component, context),
    discoverable: services.length > 0,
    ...check,
    connect,
    calls: dependenciesOf(view, context),
    uses: [],
    after: startDependencies(view, context),
  };
  return { as: 'service', plan: isScheduled(component, context) ? scheduledTask(plan, component, context) : plan };
}

/** A path that a shell takes between single quotes. */
const QUOTABLE_PATH = /^\/[\w./~%?=&:@+,-]{0,254}$/;

/** The facts for the health check command of a service that only other services call. */
function ownCheckOf(
  component: Component,
  { protocol }: ConnectPlan,
  context: PlanContext,
): Pick<ServicePlan, 'healthPath' | 'mayNotListen'> {
  const path = ownHealthPath(component);
  const { image, port } = viewOf<'app_server'>(component);
  const mayNotListen = isKind(component, 'worker') && path === undefined && port === undefined;
  if (image !== undefined)
    context.note(
      component,
      mayNotListen
        ? 'It has no `port`, so no health check command is proposed for it. The calls to it need a server on `PORT`, unless its jobs arrive through a store.'
        : 'No load balancer checks it. Its proposed health check command needs `sh` and `grep`: for an image without them, such as a distroless one, set an empty command.',
    );
  if (mayNotListen) return { mayNotListen };
  return path !== undefined && protocol === 'http' && QUOTABLE_PATH.test(path) ? { healthPath: path } : {};
}

export function plannedProgram(component: Component, context: PlanContext): ContainerProgram {
  return programOf(component, (message) => {
    context.note(component, message, 'action');
  });
}

export function describeService(built: PlannedResource): string | null {
  if (built?.as !== 'service') return null;
  const { count, cpu, memory, scaling, machine, spot } = built.plan;
  if (built.plan.scheduled) return `Scheduled ECS task on ${machine?.type ?? `Fargate: ${cpu / 1024} vCPU and ${memory / 1024} GiB`}`;
  const tasks = scaling ? `${scaling.min} to ${scaling.max} tasks` : `${count} ${count === 1 ? 'task' : 'tasks'}`;
  const market = spot === undefined ? '' : `, ${Math.round(spot * 100)}% on Spot`;
  if (machine) return `ECS service on EC2: ${tasks}, each on its own ${machine.type}${market}`;
  return `ECS service on Fargate: ${tasks} of ${cpu / 1024} vCPU and ${memory / 1024} GiB${market}`;
}

export function isService(component: { readonly lineage: readonly string[] }): boolean {
  return component.lineage.includes('web_server') || component.lineage.includes('app_server');
}

function sizeOf(view: ServiceView, context: PlanContext): TaskSize {
  if (view.instance === undefined) {
    const { cpu, memory } = requestedTaskSize(view.component) ?? DEFAULT_TASK;
    const cpus = cpu / 1024;
    const wanted = machineSizeOf(view.component).cores ?? 1;
    if (wanted > cpus)
      context.note(
        view.component,
        cpu < LARGEST_TASK.cpu
          ? `Its metrics assume ${wanted} vCPU for each replica, and its task has ${cpus}. Write \`cores\` for a Fargate task with up to ${LARGEST_TASK.cpu / 1024}, or use more replicas.`
          : `Its metrics assume ${wanted} vCPU for each replica, and the largest Fargate task has ${cpus}. Use more replicas, or an \`instance\`.`,
      );
    return { cpu, memory };
  }
  const size = taskSizeOfType(view.instance) ?? DEFAULT_TASK;
  const lacksAccelerator = isAccelerated(view.instance);
  context.note(
    view.component,
    explaining(
      ['instance'],
      `Its \`instance\` is not in the EC2 families C, M or R, so it runs on Fargate with ${size.cpu / 1024} vCPU and ${size.memory / 1024} GiB per task${lacksAccelerator ? ', without a GPU or another accelerator' : ''}. Its metrics and \`cost()\` are those of the instance type, not of this export.`,
    ),
    lacksAccelerator ? 'action' : undefined,
  );
  return size;
}

function scalingOf(view: ServiceView, context: PlanContext): ScalingPlan | null {
  const { scaling } = view;
  const range = scalingRangeOf(view.component);
  if (!scaling || !range) return null;
  const { min, max = min } = scaling;
  if (max < min) context.note(view.component, `Its scaling has a \`max\` (${max}) below its \`min\` (${min}), so both are ${min}.`);
  if (min === 0)
    context.note(
      view.component,
      explaining(['scaling'], 'It keeps one task despite `min: 0`: its policy tracks the messages for each running task.'),
    );
  const { target, requests, lag } = scalingTargets(view);
  const signals = {
    ...(requests !== undefined && { requestsPerMinute: Math.max(1, Math.round(requests * 60)) }),
    ...(lag !== undefined && { lag }),
    isOnly: target === undefined,
  };
  return {
    ...range,
    min: Math.max(1, range.min),
    target: Math.min(100, Math.max(1, Math.round(scaling.target * 100))),
    cooldown: Math.round(scaling.cooldown),
    ...((requests ?? lag) !== undefined && { signals }),
  };
}

export function dependenciesOf(view: { readonly id: string; readonly component: Component }, context: PlanContext): Dependency[] {
  const regionKey = context.placeOf(view.component).key;
  return context.callsFrom(view.id).flatMap(({ to }): Dependency[] => {
    const callee = context.find(to);
    if (!callee) return [];
    const { key } = context.originOf(callee);
    // Only databases can be called from another region.
    if (isKind(callee, 'sql_database')) return [{ on: 'database', key }];
    if (context.placeOf(callee).key !== regionKey) return [];
    if (isService(callee)) return [{ on: 'service', key }];
    if (isKind(callee, 'load_balancer')) return [{ on: 'balancer', key }];
    return isKind(callee, 'cache') || isInMemory(callee) ? [{ on: 'cache', key }] : [];
  });
}

/** The services that must start first: its callees, except those that call it back. This avoids cycles. */
function startDependencies(view: ServiceView, context: PlanContext): string[] {
  const regionKey = context.placeOf(view.component).key;
  const leadsBack = (id: string, seen: Set<string>): boolean => {
    if (id === view.id) return true;
    if (seen.has(id)) return false;
    seen.add(id);
    return context.callsFrom(id).some(({ to }) => leadsBack(to, seen));
  };
  return context.callsFrom(view.id).flatMap(({ to }) => {
    const callee = context.find(to);
    if (!callee || !isService(callee) || context.placeOf(callee).key !== regionKey || leadsBack(to, new Set())) return [];
    return [context.originOf(callee).key];
  });
}
