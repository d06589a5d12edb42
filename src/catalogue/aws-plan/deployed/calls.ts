// The calls of a design, compared with the routes, addresses and permissions of its plan.
import { isKind, type Architecture, type CallStep, type Component } from '../../../model/index.js';
import type { Plan } from '../../aws-resources/plan.js';
import { callsIn } from '../../contracts/call-graph.js';
import { componentAt } from '../../contracts/view.js';
import { trafficOf } from '../../plan/traffic.js';
import { resourcesIn, type Resource } from './resources.js';
import { keysWithFanOut } from '../fan-out.js';

/** A component or a call that the plan lacks. */
export interface Gap {
  readonly component: string;
  /** The end of a sentence. */
  readonly cause: string;
  readonly flows: readonly string[];
}

/** True for a component that the export should build, and does not. */
export function isLeftOut({ placements }: Plan, component: Component): boolean {
  const runs = isKind(component, 'schedule') || (isKind(component, 'placed') && !isKind(component, 'external_service'));
  return runs && placements.some(({ origin, built }) => origin.component === component.id && built === null);
}

/** Seconds after which a proxy of the plan ends a call. */
export function timeoutOf(plan: Plan, { from, to }: CallStep): number {
  const caller = resourcesIn(plan).get(from);
  if (caller?.is === 'cdn') return caller.origins.find((each) => each.to === resourcesIn(plan).get(to)?.origin.key)?.timeout ?? Infinity;
  return caller?.is === 'balancer' && caller.type === 'application' ? caller.idleTimeout : Infinity;
}

export function gapsOf(design: Architecture, plan: Plan): Gap[] {
  const resources = resourcesIn(plan);
  const missing = design.components
    .filter((component) => isLeftOut(plan, component))
    .map(({ id }): Gap => ({
      component: id,
      cause: `the export leaves out \`${id}\``,
      flows: design.flows.flatMap((flow) => (callsIn(flow).some(({ from, to }) => from === id || to === id) ? flow.name : [])),
    }));
  const edges = [
    ...trafficOf(design).edges,
    ...design.flows.flatMap((flow) =>
      callsIn(flow).flatMap(({ from, to }) => (startsNoEdge(resources.get(from)) ? { from, to, flows: [flow.name] } : [])),
    ),
  ];
  const cut = edges.flatMap(({ from, to, flows }): Gap | [] => {
    const [caller, callee] = [resources.get(from ?? ''), resources.get(to)];
    if (!callee) return [];
    if (from === null) return isOpen(callee) ? [] : { component: to, cause: `\`${to}\` has no address for users`, flows };
    return !caller || reaches(caller, callee, design, plan) ? [] : { component: from, cause: `\`${from}\` has no way to \`${to}\``, flows };
  });
  return [...missing, ...cut].filter(({ flows }) => flows.length > 0);
}

/** The derived components that AWS cannot build, although it builds their originals. */
export function standbyGapsOf({ components, flows }: Architecture, plan: Plan): Gap[] {
  const targets = new Set(plan.domains.flatMap(({ records }) => records.map(({ to }) => to)));
  const entries = components.filter(({ id, standby }) => standby && targets.has(resourcesIn(plan).get(id)?.origin.key ?? ''));
  return components.flatMap((component): Gap | [] => {
    const { id, standby } = component;
    if (!standby || resourcesIn(plan).has(id) || !resourcesIn(plan).has(standby.of)) return [];
    const names = flows.flatMap((flow) => (callsIn(flow).some(({ to }) => to === id) ? flow.name : []));
    const isRouted = isKind(component, 'data_store') && entries.some((entry) => entry.standby?.plan === standby.plan);
    const effect = isRouted ? ', so a DNS failover routes users to servers without this database' : '';
    return names.length > 0 ? { component: id, cause: `the export leaves out \`${id}\`${effect}`, flows: names } : [];
  });
}

/** True for a CDN and a store, whose calls are not among the connections of the network. */
function startsNoEdge(caller: Resource | undefined): boolean {
  return ['cdn', 'database', 'documents', 'graph', 'keyspace', 'search', 'table', 'bucket', 'files', 'volume'].includes(caller?.is ?? '');
}

/** True for an entry point, and for an API of AWS that clients call with credentials. */
function isOpen(callee: Resource): boolean {
  return ['balancer', 'cdn', 'gateway', 'users', 'bucket', 'queue', 'stream', 'table', 'metrics', 'boards'].includes(callee.is);
}

function reaches(caller: Resource, callee: Resource, design: Architecture, plan: Plan): boolean {
  const { key } = callee.origin;
  const keys = keysWithFanOut(plan, callee.origin);
  if (caller.is === 'service' || caller.is === 'function')
    return callee.is !== 'volume' && [...caller.calls, ...caller.uses].some((each) => keys.includes(each.key));
  if (caller.is === 'balancer') return caller.targets.some(({ service }) => service === key) || caller.signIn?.users === key;
  if (caller.is === 'cdn') return caller.origins.some(({ to }) => to === key);
  if (caller.is === 'bucket') return caller.events?.some(({ target }) => keys.includes(target)) ?? false;
  if (caller.is === 'schedule') return keys.includes(caller.target);
  if (caller.is !== 'gateway') return !startsNoEdge(caller);
  const routed = [...resourcesIn(plan).values()].filter(({ origin }) => caller.routes.some(({ to }) => to === origin.key));
  // The export adds a load balancer between a gateway and its containers.
  const leadsThere = (each: Resource): boolean => !componentAt(design, each.origin.component) && reaches(each, callee, design, plan);
  return callee.is === 'users' || routed.some((each) => each === callee || leadsThere(each));
}
