// The ways of requests through CloudFront, API Gateway and load balancers.
import { isKind, type Route } from '../../../model/index.js';
import { componentAt } from '../../contracts/view.js';
import {
  matchOf,
  rulesOf,
  samplesOf,
  selects,
  withoutFinalSlash,
  type Matching,
  type RequestMatch,
} from '../../plan-parts/request-match.js';
import { designedId, resourcesIn } from '../deployed/resources.js';
import { calleeOf, regionsByKey, type Hop, type Lack, type ResourceOf } from './hop.js';
import { admitsClients, canConnect } from './network.js';

/** The targets that get requests of a route. A flow without a path can use that of any rule. */
function selected<T extends { readonly matches: readonly RequestMatch[] }>(
  targets: readonly T[],
  route: Route | null,
  matching: Matching,
  fallback: T | null = targets[0] ?? null,
): T[] {
  const written = matchOf(route);
  if (!written) return targets.filter((each) => each === fallback || each.matches.length > 0);
  const rules = rulesOf(targets);
  return samplesOf(written).flatMap((request) => rules.find(({ match }) => selects(match, request, matching))?.target ?? fallback ?? []);
}

export function fromCdn({ origins }: ResourceOf<'cdn'>, hop: Hop): Lack | null {
  const callee = calleeOf(hop);
  const key = callee?.origin.key;
  // An origin with a name reaches each target of that name.
  const isNamed = ({ name }: (typeof origins)[number]): boolean =>
    name?.from === 'domain' &&
    hop.plan.domains.some(
      ({ origin, records }) =>
        origin.key === name.domain && records.some(({ to, subdomain }) => to === key && subdomain === name.subdomain),
    );
  const origin = selected(origins, hop.route, 'wildcards').find(
    (each) => each.to === key || (key !== undefined && each.spare?.key === key) || isNamed(each),
  );
  if (!origin) return 'origin';
  if (callee?.is !== 'balancer') return null;
  if (origin.name?.from === 'domain' && !isNamed(origin)) return 'record';
  return callee.public && admitsClients(hop.plan, callee) ? null : 'network';
}

export function fromBalancer({ origin, targets, signIn }: ResourceOf<'balancer'>, hop: Hop): Lack | null {
  const { plan, to } = hop;
  if (isKind(to, 'identity_provider')) return signIn ? null : 'listener rule';
  const callee = calleeOf(hop);
  if (!callee) {
    // A service beyond the border registers with a target group among the outputs.
    const offer = regionsByKey(plan)
      .get(origin.key)
      ?.offered?.find(({ resource }) => resource.plan.origin.key === origin.key);
    return offer?.users.some(({ component }) => component === (to.standby?.of ?? to.id)) ? null : 'listener rule';
  }
  const target = selected(targets, hop.route, 'wildcards and methods')
    .flatMap((each) => (each.weight === null ? each : targets.filter(({ weight }) => weight !== null)))
    .find(({ service }) => service === callee.origin.key);
  if (!target) return 'listener rule';
  return canConnect(plan, origin.key, target.service, target.port) ? null : 'network';
}

export function fromGateway({ origin, routes, authorization }: ResourceOf<'gateway'>, hop: Hop): Lack | null {
  const { plan, design } = hop;
  if (isKind(hop.to, 'identity_provider')) return authorization ? null : 'route';
  const fallback = routes.find(({ isDefault }) => isDefault) ?? null;
  const keys = selected(routes, withoutFinalSlash(hop.route), 'segments and methods', fallback).map(({ to }) => to);
  const targets = [...resourcesIn(plan).values()].filter((each) => keys.includes(each.origin.key));
  const direct = targets.find((each) => each === calleeOf(hop));
  // The export adds a load balancer between a gateway and its containers.
  const target = direct ?? targets.find((each) => !componentAt(design, designedId(each.origin.component)));
  if (target?.is !== 'balancer') return target?.is === 'function' ? null : 'route';
  if (!canConnect(plan, origin.key, target.origin.key, target.listener.port)) return 'network';
  return direct ? null : fromBalancer(target, hop);
}
