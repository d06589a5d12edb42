// A browser sends OPTIONS before a request to another origin. A listener rule cannot answer with CORS headers, so the target must get it.
import { isKind, type Component } from '../../../../model/index.js';
import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import {
  isPortable,
  matchOf,
  rankOf,
  rulesOf,
  samplesOf,
  selects,
  wildcardPath,
  type RequestMatch,
} from '../../../plan-parts/request-match.js';
import type { Destination, Routed } from '../../../plan-parts/routing.js';

/** Adds a rule for OPTIONS to each route of users whose preflights would reach another target. The first target is the default. */
export function withPreflightRules<D extends Routed<Destination>>(
  targets: readonly D[],
  balancer: Component,
  context: PlanContext,
): readonly D[] {
  const added = targets.map((target) => ({ ...target, matches: [...target.matches] }));
  const weighted = added.find(({ weight }) => weight !== undefined);
  const routes = added.flatMap((target) =>
    target.calls.flatMap(({ route, way }) => {
      const match = matchOf(route);
      const isOfUsers = isKind(context.find(way[0]) ?? balancer, 'users');
      // The first target of a split has the rules of all.
      const owner = target.weight === undefined ? target : (weighted ?? target);
      return isOfUsers && match?.method && isPortable(match) ? { owner, match: { ...match, method: 'OPTIONS' } } : [];
    }),
  );
  const reached = (match: RequestMatch): (D | undefined)[] =>
    samplesOf(match).map(
      (request) => rulesOf(added).find((rule) => selects(rule.match, request, 'wildcards and methods'))?.target ?? added[0],
    );
  const shared: string[] = [];
  // A wide rule can take the preflights of a narrower route, so it is added first.
  for (const { owner, match } of routes.toSorted((a, b) => rankOf(b.match) - rankOf(a.match))) {
    if (reached(match).includes(owner)) continue;
    const path = wildcardPath(match);
    const taken = rulesOf(added).find((rule) => rule.match.method === 'OPTIONS' && wildcardPath(rule.match) === path);
    if (taken)
      shared.push(`\`${taken.target.id}\` gets all CORS preflights of \`${path}\`, and must also allow the methods of \`${owner.id}\`.`);
    else owner.matches.push(match);
  }
  for (const message of shared) context.note(balancer, message);
  return added;
}
