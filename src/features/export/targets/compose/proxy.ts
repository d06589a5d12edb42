import { isKind, type Component } from '../../../../model/index.js';
import { healthPath, ownHealthPath } from '../../../../catalogue/plan-parts/health-path.js';
import type { Note } from '../../../../catalogue/plan-parts/routing.js';
import type { EdgeCall } from '../../../../catalogue/plan-parts/traffic-edge.js';
import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import { hasTrait } from '../../../../catalogue/contracts/traits.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import { engineOf } from '../../../../catalogue/kinds/edge/load_balancer/engines/index.js';
import { healthCheckOf, layerOf, passiveCheckOf, retryOf } from '../../../../catalogue/kinds/edge/load_balancer/settings.js';
import type { Part } from '../../../../catalogue/plan/types.js';
import { hasSockets, timeoutOf, USUAL_TIMEOUT, versionOf } from '../../../../catalogue/plan-parts/proxy-calls.js';
import { proxyTargets } from '../../programs/proxy-targets.js';
import { haproxy, MAX_CONNECTIONS, type Backend, type Balancing, type Limit, type ProxySettings } from './haproxy.js';
import { calleesOf, portOf, whenReady, type Project } from './project.js';
import { routingOf } from '../../../../catalogue/contracts/replica-routing.js';
import { explaining, omitting } from '../../../../catalogue/plan-parts/note.js';

export interface Proxy {
  readonly settings: ProxySettings;
  /** The containers behind it. */
  readonly targets: string[];
  readonly layer: Balancing['layer'];
  readonly hasRateLimit: boolean;
}

/** The HAProxy of a load balancer or an API gateway. Null without a target. */
export function proxyOf(component: Component, project: Project, note: Note): Proxy | null {
  const backends = backendsOf(component, project, note, []);
  if (backends.length === 0) {
    note('It is not exported, because none of the components behind it is.');
    return null;
  }
  const balancer = balancingOf(component);
  const path = plainPath(healthPath(balancer.check?.path ?? '/', note), note);
  if (isKind(component, 'load_balancer')) for (const each of differences(viewOf<'load_balancer'>(component))) note(each);
  else note('HAProxy replaces it here. It applies the rate limit, but neither authenticates nor validates requests.');
  const limit = limitOf(component, project, note);
  return {
    settings: { balancing: balancer, backends, path, limit },
    layer: balancer.layer,
    hasRateLimit: limit !== null,
    targets: backends.map(({ id }) => id).filter((id) => project.containers.has(id)),
  };
}

/** Replicas without a load balancer share one queue in a design, and a dead one gets no requests. These settings come nearest. */
const SHARED_QUEUE: Balancing = {
  layer: 'l7',
  algorithm: 'least_connections',
  sticky: false,
  check: { interval: 1, failures: 1, successes: 1, timeout: 1, protocol: 'tcp', path: '/' },
  retries: (times) => ({ times, on: ['connect'], replica: 'next', delay: 0 }),
};

/** The proxy that gives the replicas of a program one address. Null for one replica. */
export function replicaProxy({ id, name, component }: Part, project: Project): ProxySettings | null {
  const replicas = project.containers.get(id)?.service.deploy?.replicas ?? 1;
  if (replicas === 1) return null;
  const calls = callsTo(id, project);
  const target = {
    id,
    name,
    calls,
    onward: [],
    matches: [],
    isDefault: true,
    replicas,
    port: portOf(project, id),
    hasSockets: hasSockets(calls),
  };
  const backend = { ...target, timeout: Math.max(USUAL_TIMEOUT, timeoutOf(calls, {})), version: versionOf(target, () => undefined) };
  const algorithm = routingOf(component) ?? 'shared_queue';
  return {
    balancing: algorithm === 'shared_queue' ? SHARED_QUEUE : { ...SHARED_QUEUE, algorithm },
    backends: [backend],
    path: '/',
    limit: null,
  };
}

export function addHaproxy(project: Project, host: string, { settings, targets }: Pick<Proxy, 'settings' | 'targets'>): void {
  project.files.push({ path: `haproxy/${host}.cfg`, text: haproxy(settings) });
  project.services[host] = {
    image: 'haproxy:3.0-alpine',
    volumes: [`./haproxy/${host}.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro`],
    ...whenReady(project, targets),
  };
}

function callsTo(id: string, { plan }: Project): EdgeCall[] {
  return plan.parts.get(id)?.incoming.flatMap(({ calls }) => calls) ?? [];
}

/** The components among `ids` that requests pass in Compose. */
function running(ids: readonly string[], { plan }: Project): Component[] {
  return ids.flatMap((id) => plan.parts.get(id)?.component ?? []).filter((each) => !hasTrait(each, 'transparent'));
}

function backendsOf(component: Component, project: Project, note: Note, before: readonly string[]): Backend[] {
  const seen = [...before, component.id];
  const behind = running(calleesOf(project, component.id), project).flatMap((callee) => {
    const { id } = callee;
    const container = project.containers.get(id);
    const onward = container || seen.includes(id) ? [] : backendsOf(callee, project, () => undefined, seen);
    if (!container && onward.length === 0) return [];
    const calls = callsTo(id, project).filter(({ way }) => running(way, project).at(-1) === component);
    const replicas = container?.service.deploy?.replicas ?? 1;
    const rejectsUnmatched = !container && !onward.some((each) => each.isDefault && !each.rejectsUnmatched);
    const own = container && ownHealthPath(callee);
    const notePath = (message: string): void => {
      project.note(id, message);
    };
    const checked = own === undefined ? {} : { healthPath: plainPath(healthPath(own, notePath), notePath) };
    return { id, callee, name: project.hostOf(id), calls, onward, rejectsUnmatched, port: portOf(project, id), replicas, ...checked };
  });
  // A proxy that calls an identity provider on the way to a server does not forward the request to it.
  const servers = behind.filter(({ callee }) => !isKind(callee, 'identity_provider'));
  const served = new Set(servers.flatMap(({ calls }) => calls.map(({ flow }) => flow)));
  const targets = behind.flatMap((each) => {
    if (servers.includes(each)) return each;
    const calls = each.calls.filter(({ flow }) => !served.has(flow));
    return calls.length > 0 ? { ...each, calls } : [];
  });
  const backends = proxyTargets(component, targets, project, note, 'one list');
  if (new Set(backends.filter(({ failover }) => failover === 'one list').map((each) => each.healthPath)).size > 1)
    note('HAProxy checks one list of servers on one path, so its `targets` get the `health_path` of the first.', 'action');
  return backends;
}

function readsHttp(component: Component): boolean {
  return isKind(component, 'api_gateway') || (isKind(component, 'load_balancer') && layerOf(viewOf<'load_balancer'>(component)) === 'l7');
}

function limitOf(component: Component, project: Project, note: Note): Limit | null {
  const { rate_limit: rate, burst } = viewOf<'load_balancer' | 'api_gateway'>(component);
  if (rate === undefined) return null;
  if (!readsHttp(component)) {
    note('`rate_limit` is not exported, because HAProxy counts requests only on layer 7.');
    return null;
  }
  if (typeof rate === 'number') return { rate, burst, proxies: null };
  const chains = callsTo(component.id, project).map(({ proxies }) => running(proxies, project));
  const proxies = chains[0]?.length ?? 0;
  if (chains.some((chain) => chain.length !== proxies || !chain.every(readsHttp))) {
    note(
      omitting(
        explaining(
          ['rate_limit'],
          `\`rate_limit\` is not exported, because HAProxy would count all clients behind \`${chains.flat()[0]?.id ?? ''}\` as a few.`,
        ),
      ),
    );
    return null;
  }
  note('`rate_limit` counts addresses, so all requests from your machine are those of one client.');
  return { rate: rate.amount, burst, proxies };
}

/** A health check path without characters that have a meaning in the configuration of HAProxy. */
function plainPath(path: string, note: (message: string) => void): string {
  if (/^[\w./~%?=&-]+$/.test(path)) return path;
  note('The path of its health check has characters with a special meaning in HAProxy, so `/` is checked.');
  return '/';
}

/** The settings of a load balancer that its HAProxy does not have. */
function differences(view: ComponentView<'load_balancer'>): readonly string[] {
  const { product, isInCompose } = engineOf(view);
  return [
    ...(product === null || isInCompose ? [] : [`HAProxy replaces ${product} in the containers.`]),
    ...((view.connection_limit ?? 0) > MAX_CONNECTIONS
      ? [`It accepts ${MAX_CONNECTIONS} connections here instead of its \`connection_limit\`.`]
      : []),
    ...(view.split !== undefined && retryOf(view, 2)?.replica === 'next' ? ['A retry stays within its part of the `split` here.'] : []),
    ...(passiveCheckOf(view) && view.passive_check === undefined ? ['Its passive health check is not exported to HAProxy.'] : []),
  ];
}

/** The settings of a load balancer. An API gateway acts as one on layer 7. */
function balancingOf(component: Component): Balancing {
  if (isKind(component, 'load_balancer')) {
    const view = viewOf<'load_balancer'>(component);
    return {
      algorithm: view.algorithm,
      sticky: view.sticky,
      ...(view.connection_limit !== undefined && { connection_limit: view.connection_limit }),
      layer: layerOf(view),
      check: healthCheckOf(view),
      retries: (replicas) => ((view.retry ?? engineOf(view).product) ? retryOf(view, replicas) : undefined),
    };
  }
  return {
    layer: 'l7',
    algorithm: 'round_robin',
    sticky: false,
    check: null,
    retries: () => undefined,
  };
}
