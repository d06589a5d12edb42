// The data of one stand-in: its machine, and its part of the flows.
import { forwardingOf } from '../../../../analysis/compile/index.js';
import { callBatchingsOf } from '../../../../catalogue/contracts/batching.js';
import { callGraph, callsByCallee } from '../../../../catalogue/contracts/call-graph.js';
import { callPathTo, type CallRow } from '../../../../catalogue/contracts/call-table.js';
import { threadsOf } from '../../../../catalogue/contracts/primitives/machine-cores.js';
import { rejectionStep } from '../../../../catalogue/contracts/primitives/request-validation.js';
import { distributionOf } from '../../../../catalogue/contracts/primitives/service-time.js';
import { hasTrait } from '../../../../catalogue/contracts/traits.js';
import { viewAt, viewOf, viewsOf } from '../../../../catalogue/contracts/view.js';
import { serversOf } from '../../../../catalogue/kinds/compute/app_server/behaviour.js';
import { timeSlicesOf } from '../../../../catalogue/kinds/compute/app_server/time-slices.js';
import { ownHealthPath } from '../../../../catalogue/plan-parts/health-path.js';
import { healthCheckOf } from '../../../../catalogue/kinds/edge/load_balancer/settings.js';
import { engineOf } from '../../../../catalogue/kinds/edge/web_server/engines/index.js';
import { isKind, parsePath, routeOf, type Component, type Flow } from '../../../../model/index.js';
import { scheduleOf } from '../../../../catalogue/contracts/schedule.js';
import { flowRequestOf } from '../flow-request.js';
import { conditionsOf } from '../telemetry/conditions.js';
import { isApplication } from '../software.js';
import { bytesOf, callId, itemTimeOf, networkOf, timeOf, waitFieldOf } from './calls.js';
import { isProxy } from './clients.js';
import { cacheOf, linkOf, replicasOf } from './links.js';
import type { Entry, Schedule, Service, Step } from './program/service.js';
import { scheduledCallsOf, type Scene } from './scene.js';
import { stepsOf, use, type Place } from './steps.js';
import { noteProperties } from './unplayed.js';
import { isStandIn } from './workloads.js';

export function servicesOf(standIns: readonly Component[], scene: Scene): Service[] {
  const { architecture } = scene;
  const limits = [...new Set(conditionsOf(architecture).flatMap(({ metric, limit }) => (/^p\d+$/.test(metric) ? limit : [])))];
  const checks = [
    ...viewsOf(architecture, 'load_balancer').map(healthCheckOf),
    ...viewsOf(architecture, 'dns').map((dns) => dns.health_check),
  ];
  // A check passes the proxies behind it, and the targets check `/` by default.
  const paths = [...checks.flatMap((check) => check?.path ?? []), ...standIns.flatMap((each) => ownHealthPath(each) ?? [])];
  const healthPaths = [...new Set(['/', ...paths.map((path) => parsePath(path).bare)])];
  return standIns.map((self) => {
    noteProperties(self, scene);
    const uses: Place['uses'] = new Map();
    const timeout = isKind(self, 'web_server') ? engineOf(self.properties).timeout : undefined;
    const rows = callsByCallee(architecture).get(self.id) ?? [];
    const entries = rows.map((row) => entryOf(row, { scene, self, flow: row.flow, uses, timeout }));
    const callers = callGraph(architecture).callers(self.id);
    const schedules = callers.flatMap((id) => scheduleAt(id, scene) ?? []);
    return {
      id: self.id,
      replicas: replicasOf(self),
      ...machineOf(self, scene),
      isJob: !isKind(self, 'function') && callers.length > 0 && callers.length === schedules.length,
      healthPaths,
      limits,
      entries,
      links: [...uses].map(([callee, used]) => linkOf(self, callee, used, scene)),
      schedules,
    };
  });
}

function machineOf(self: Component, scene: Scene): Pick<Service, 'cores'> & Partial<Service> {
  if (isKind(self, 'function')) {
    if (scene.platform === 'aws') return { cores: 1 };
    const { concurrency_limit, cold_start, keep_warm: keepWarm, provisioned, timeout } = viewOf<'function'>(self);
    const cores = Math.ceil(concurrency_limit / replicasOf(self));
    return {
      cores,
      threads: cores,
      queue: queueOf(self, scene) ?? 0,
      instances: { coldStart: distributionOf(cold_start), keepWarm, provisioned, timeout },
    };
  }
  const view = viewOf<'app_server'>(self);
  const { authentication, unauthenticated } = view;
  const open = { authentication, unauthenticated, authorization: 'none', unauthorized: 0, validate_requests: false, invalid: 0 };
  const rejection = rejectionStep(isKind(self, 'web_server') ? viewOf<'web_server'>(self) : open);
  return {
    cores: serversOf(view),
    threads: threadsOf(self),
    slice: timeSlicesOf(view, 1).timeSlice,
    queue: queueOf(self, scene),
    queueTimeout: view.queue_timeout,
    dropsCancelled: view.drop_cancelled || undefined,
    contention: view.contention || undefined,
    coherency: view.coherency || undefined,
    rejects: rejection?.do === 'refuse' ? rejection.probability : undefined,
    startup: view.startup,
  };
}

/** Replicas with a common queue in the design divide its places. */
function queueOf(self: Component, { compiled }: Scene): number | undefined {
  const { queue } = viewOf<'app_server'>(self);
  const isCommon = compiled.network.stations.some(({ owner, queueing }) => owner === self.id && queueing === 'central');
  return queue && isCommon ? Math.max(1, Math.round(queue / replicasOf(self))) : queue;
}

function scheduleAt(id: string, { architecture }: Scene): Schedule | null {
  const view = viewAt(architecture, id, 'schedule');
  if (!view) return null;
  const { every, count, concurrency, spread } = scheduleOf(view);
  return { id, every, at: view.at ?? 0, count, concurrency, spread, skipsOverlap: view.overlap === 'skip' };
}

export function requestOf(flow: Flow): Pick<Entry, 'method' | 'path'> {
  const route = routeOf(flow);
  if (!route?.path.startsWith('/')) return { method: route?.method ?? null, path: `/flows/${flow.name}` };
  const parts = parsePath(route.path).segments.map((segment) => (segment.type === 'parameter' ? `:${segment.name}` : segment.text));
  return { method: route.method, path: parts.join('/') };
}

function sentMethodOf(flow: Flow, { architecture }: Scene): Pick<Entry, 'sentMethod'> {
  const { method } = flowRequestOf(flow, architecture);
  return method === (routeOf(flow)?.method ?? 'GET') ? {} : { sentMethod: method };
}

/** The response cache of a web server answers its designed share of the safe requests. */
function handlerOf({ call, flow }: CallRow, place: Place): Step[] {
  const { scene, self } = place;
  const caller = scene.find(call.from);
  // A program makes the calls behind its cache itself.
  if (isKind(self, 'cache') && caller && (isApplication(caller) || isKind(caller, 'cache') || scene.isServed(caller))) return [];
  const steps = stepsOf(call.then, place);
  const onward = forwardingOf(call, flow.origin, null, scene.architecture);
  if (onward.does !== 'misses') return steps;
  if (onward.unsafe.share === 0) return [{ do: 'chance', probability: 1 - cacheOf(self, scene).hitRatio, steps }];
  scene.note(self.id, `Its stand-in does not play \`cache\` for ${flow.name}, where some requests change data.`);
  return steps;
}

export function entryOf(row: CallRow, place: Place): Entry {
  const { scene, self } = place;
  const { call, flow } = row;
  const isFrom = (test: (caller: Component) => boolean) => (each: CallRow) => {
    const caller = scene.find(each.call.from);
    return caller !== null && test(caller);
  };
  const path = callPathTo(row, 'parent').sort((a, b) => a.index - b.index);
  const sender = path.findLastIndex(isFrom((caller) => !isProxy(caller) && !hasTrait(caller, 'transparent')));
  // No proxy plays `errors` and `network`, so the program behind it does.
  const isPlayed = path.slice(sender).some(isFrom(isStandIn));
  const hops = path.slice(sender).filter((hop) => hop === row || !isPlayed || isFrom(isProxy)(hop));
  const networks = hops.flatMap((hop) => networkOf(hop.call) ?? []);
  const queue = viewAt(scene.architecture, call.from, 'message_queue');
  const schedule = scheduleAt(call.from, scene);
  const runs = schedule ? scheduledCallsOf(row, scene) : row.times;
  if (queue) use(queue.component, place);
  return {
    call: callId((queue ? row.parent : path.findLast(isFrom((caller) => !isProxy(caller)))) ?? row),
    flow: flow.name,
    ...requestOf(flow),
    ...sentMethodOf(flow, scene),
    endpoint: call.endpoint,
    trigger: (queue ?? schedule)?.id,
    ...(viewAt(scene.architecture, flow.origin, 'schedule') && !path.some(isFrom(isApplication)) && { schedule: flow.origin }),
    isFirst: !path.some(isFrom(isApplication)),
    // A single run has no mean rate.
    weight: schedule?.every === null ? runs : scene.rateOf(row),
    runs,
    time: timeOf(call, self, scene),
    items: callBatchingsOf(scene.architecture).carrying.get(row)?.size,
    itemTime: itemTimeOf(row, self, scene),
    ...waitFieldOf(call, self, scene),
    ...(networks.length > 0 && { network: { type: 'sum', parts: networks } }),
    errors: hops.reduce((share, hop) => share + (1 - share) * (hop.call.options.errors ?? 0), 0) || undefined,
    response: bytesOf(row, self, scene).response,
    steps: handlerOf(row, place),
  };
}
