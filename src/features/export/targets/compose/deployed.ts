// The design that runs on one machine. Stand-ins imitate the times and the cores of their stores.
import { ONE_TASK } from '../../../../catalogue/plan-parts/runs.js';
import { isDeepEqual } from '../../../../base/index.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { designWith, type Deployment, type Values } from '../../../../catalogue/plan/deployed-design.js';
import { runsNothing } from '../../../../catalogue/plan/index.js';
import { isKind, type Architecture, type Component } from '../../../../model/index.js';
import { isVolume } from '../../programs/software.js';
import { needsNoResource } from '../../../../catalogue/plan/built-part.js';
import { isRunning, type Project } from './project.js';
import { withLimitedMemory } from './services.js';
import { doesWholeRuns } from './schedules.js';
import { withoutEdge } from './without-edge.js';
import { callersOf, routingOf, routingValues } from '../../../../catalogue/contracts/replica-routing.js';
import { droppedValuesOf } from '../../../../catalogue/plan/property-support.js';
import { withoutProxyOptions } from '../../../../catalogue/plan/proxy-call-support.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';

/** `design` has the full size. */
export function deploymentOf(design: Architecture, project: Project, notes: readonly PlanNote[]): Deployment {
  const { plan } = project;
  const omissions = notes.filter(({ isOmission }) => isOmission);
  const { architecture: withProxyOptions } = designWith(
    withoutEdge(project.architecture),
    (component) => ({
      ...storeValues(project, component),
      ...proxyValues(project, component),
      ...(doesWholeRuns(project, component.id) && ONE_TASK),
    }),
    (component) => withoutImitated(project, component, droppedValuesOf(design, component, 'compose', omissions)),
  );
  const { architecture, changes: ofCalls } = withoutProxyOptions({ architecture: withProxyOptions, changes: [] }, 'compose');
  const changes = design.components.flatMap((component) => {
    const { properties } = componentAt(architecture, component.id) ?? component;
    return Object.keys({ ...component.properties, ...properties })
      .filter((property) => !isDeepEqual(component.properties[property], properties[property]))
      .map((property) => ({ component, property, value: properties[property] }));
  });
  const leftOut = [...plan.parts.values()].filter(
    (part) =>
      !isRunning(project, part.brokers ?? part.id) && !isVolume(part.component) && (isRecovery(part.component) || !runsNothing(plan, part)),
  );
  const unbuilt = design.components.filter((each) => needsNoResource(each, design));
  return {
    architecture,
    changes: [...changes, ...ofCalls],
    place: 'In Compose',
    leftOut: [...leftOut, ...unbuilt].map(({ id }) => id),
    isForLoadTest: true,
  };
}

/**
 * Users and local processes reach replicas through HAProxy, which has the written routing or least connections. A container takes the
 * addresses of a name in turn. The judgement has the routing that waits longer.
 */
function proxyValues({ architecture, containers }: Project, component: Component): Values {
  const written = routingOf(component);
  if ((containers.get(component.id)?.service.deploy?.replicas ?? 1) === 1 || written === 'random' || written === 'round_robin') return {};
  const isProxied = callersOf(component, architecture).every((caller) => isKind(caller, 'users'));
  return routingValues(component, architecture, isProxied ? 'least_connections' : 'round_robin');
}

function isRecovery(component: Component): boolean {
  return isKind(component, 'backup') || isKind(component, 'disaster_recovery');
}

/** The size of a component, which stand-ins imitate although its container lacks it. */
const IMITATED: ReadonlySet<string> = new Set(
  'instance cores replicas nodes shards replication_factor acks min_in_sync partitions read_from pooler'.split(' '),
);

function withoutImitated(project: Project, component: Component, dropped: Values): Values {
  const { workloads, stores } = project.plan;
  const isStandIn = workloads.get(component.id)?.program.image === null;
  const isImitated = isStandIn || (stores.has(component.id) && !hasOwnCaller(project, component));
  return isImitated ? Object.fromEntries(Object.entries(dropped).filter(([name]) => !IMITATED.has(name))) : dropped;
}

function hasOwnCaller({ plan }: Project, { id }: Component): boolean {
  return plan.stores.get(id)?.incoming.some(({ from }) => plan.workloads.get(from ?? '')?.program.image) === true;
}

/** A program of the user meets the one node that runs. */
function storeValues(project: Project, component: Component): Values {
  if (!hasOwnCaller(project, component)) return {};
  const { capacity, storage } = withLimitedMemory(component).properties;
  return { capacity, storage, read_from: 'primary', read_preference: 'primary' };
}
