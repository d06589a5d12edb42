import { isKind, type Component } from '../../../model/index.js';
import {
  hasSockets,
  noteShorterTimeouts,
  timeoutOf,
  versionOf,
  type HttpVersion,
  type OwnTimeouts,
} from '../../../catalogue/plan-parts/proxy-calls.js';
import { matchOf } from '../../../catalogue/plan-parts/request-match.js';
import type { NeutralPlan } from '../../../catalogue/plan/types.js';
import { routed, routedByConnection, type Destination, type Note, type Routed } from '../../../catalogue/plan-parts/routing.js';
import { viewOf } from '../../../catalogue/contracts/view.js';
import { engineOf } from '../../../catalogue/kinds/edge/load_balancer/engines/index.js';
import { foreignHealthPaths } from '../../../catalogue/plan-parts/health-path.js';
import type { Notes } from '../output/notes.js';
import { healthCheckOf, layerOf } from '../../../catalogue/kinds/edge/load_balancer/settings.js';
import { withWeights } from '../../../catalogue/kinds/edge/load_balancer/split.js';

/** A target of HAProxy or of a Gateway. */
export interface ProxyTarget extends Routed<Destination> {
  readonly port: number;
  /** Seconds to wait for an answer. */
  readonly timeout: number;
  readonly version: HttpVersion;
  readonly hasSockets: boolean;
}

export interface ProxyContext {
  readonly plan: NeutralPlan;
  readonly note: Notes['note'];
}

/** The targets of the proxy that runs a load balancer or an API gateway. */
export function proxyTargets<D extends Destination & Pick<ProxyTarget, 'port'>>(
  component: Component,
  behind: readonly D[],
  context: ProxyContext,
  note: Note,
  onLayer4: 'one target' | 'one list',
): (D & ProxyTarget)[] {
  const balancer = isKind(component, 'load_balancer') ? viewOf<'load_balancer'>(component) : null;
  const isHttp = !balancer || layerOf(balancer) === 'l7';
  const { plan } = context;
  const weighted = balancer && (isHttp || onLayer4 === 'one list') ? withWeights(behind, balancer, plan.architecture, note) : behind;
  const targets = isHttp
    ? routed(weighted, 'segments and methods', plan.architecture.components, note)
    : routedOnLayer4(behind, weighted, note);
  const check = balancer && healthCheckOf(balancer);
  if (check?.protocol === 'http') {
    const servers = targets.flatMap((target) => {
      const service = plan.parts.get(target.id)?.component;
      return service && versionOf(target, () => undefined) !== 'GRPC' ? { ...target, service } : [];
    });
    for (const { service, warning } of foreignHealthPaths(component, check.path, servers, 'segments and methods'))
      context.note(service.id, warning, 'action');
  }
  if (!isHttp)
    for (const { id, calls } of targets)
      if (isKind(plan.parts.get(id)?.component ?? component, 'function') && calls.some(({ route }) => matchOf(route)))
        note(`A layer 4 balancer reads no \`route\`, so the function \`${id}\` runs for every request. Write \`layer: l7\`.`, 'action');
  return targets.map((target) => {
    const timeout = timeoutOf(target.calls, ownTimeouts(component));
    noteShorterTimeouts(target, timeout, note);
    return { ...target, timeout, version: isHttp ? versionOf(target, note) : 'HTTP1', hasSockets: hasSockets(target.calls) };
  });
}

/** The first destination gets all connections, together with those whose replicas are in its list. */
function routedOnLayer4<D extends Destination>(all: readonly D[], weighted: readonly D[], note: Note): Routed<D>[] {
  if (weighted[0]?.failover !== 'one list') return routedByConnection(all, note);
  const joined = weighted.slice(1).filter(({ failover }) => failover === 'one list');
  const others = weighted.filter((each) => !joined.includes(each));
  return [...routedByConnection(others, note), ...joined.map((each) => ({ ...each, matches: [], isDefault: false }))];
}

function ownTimeouts(component: Component): OwnTimeouts {
  if (isKind(component, 'load_balancer')) return { preset: engineOf(viewOf<'load_balancer'>(component)).timeout };
  const { timeout } = viewOf<'api_gateway'>(component);
  return { preset: timeout, limit: timeout };
}

/** The targets that share the requests of a target. */
export function sharing<T extends ProxyTarget>(target: T, all: readonly T[]): readonly T[] {
  return target.weight === undefined ? [target] : all.filter(({ weight }) => weight !== undefined);
}

/** The targets whose replicas are in one list with those of a target. The first one gives the list its name. */
export function sameListAs<T extends ProxyTarget>(target: T, all: readonly T[]): readonly T[] {
  return target.failover === 'one list' ? sharing(target, all) : [target];
}
