import { isPortable, rulesOf, samplesOf, selects, wildcardPath, type RequestMatch } from '../plan-parts/request-match.js';
import type { CdnOriginPlan, CdnPlan, CdnRequest } from './managed-services.js';

/** The ways to cache the responses of a service for the TTL. Both remove `Set-Cookie`, and `anonymous` also the cookies of the request. */
export type Shared = 'public' | 'anonymous';

export interface CacheBehaviour {
  readonly path: string;
  readonly target: CdnOriginPlan;
  /** False if even the headers of a response cannot make it cached. */
  readonly isCached: boolean;
  /** Null for the usual policy of its origin. */
  readonly shared: Shared | null;
  /** The requests of flows that it gets. */
  readonly requests: readonly CdnRequest[];
  /** True if no fixed part of a path limits it. */
  readonly isWide: boolean;
}

type Distribution = Pick<CdnPlan, 'origins' | 'isOptIn'>;

interface Pattern extends Pick<CacheBehaviour, 'path' | 'target' | 'isCached'> {
  /** Null for the default behaviour. */
  readonly match: RequestMatch | null;
}

/** The behaviours of a distribution in their order, with the default one last. */
export function allBehaviours(plan: Distribution): CacheBehaviour[] {
  const patterns = [
    ...patternsOf(plan),
    ...plan.origins.slice(0, 1).map((target): Pattern => ({ path: '*', match: null, target, isCached: target.cachedPaths === null })),
  ];
  const taken = plan.origins.flatMap((target) => {
    const own = patterns.filter((each) => each.target === target);
    return target.requests.map((request) => ({ request, by: patternsFor(request, own) }));
  });
  return patterns.map((pattern): CacheBehaviour => {
    const { path, target, match } = pattern;
    const requests = taken.flatMap(({ request, by }) => (by.includes(pattern) ? request : []));
    const isWide = match?.segments.every((segment) => segment === null) ?? true;
    const shared = plan.isOptIn ? sharedOf(requests, isWide) : null;
    return { path, target, isCached: pattern.isCached || shared !== null, shared, requests, isWide };
  });
}

/** The ordered behaviours of a distribution. */
export function cacheBehaviours(plan: Distribution): CacheBehaviour[] {
  return allBehaviours(plan).slice(0, -1);
}

/** The cache policies of the public routes, by name. */
export function sharedPolicies(plan: Distribution): Map<string, { readonly on: CdnOriginPlan['on']; readonly shared: Shared }> {
  return new Map(
    allBehaviours(plan).flatMap(({ target: { on }, shared }) => (shared ? [[`${on}_${shared}`, { on, shared }] as const] : [])),
  );
}

/** The public flows whose clients share no responses: the cache key has their credentials, or their behaviour also has personal responses. */
export function unsharedFlows(plan: Distribution): Readonly<Record<'perClient' | 'uncached', string[]>> {
  const perClient = new Set<string>();
  const uncached = new Set<string>();
  for (const { shared, requests } of allBehaviours(plan))
    for (const { flow, response, credentials } of requests) {
      if (response !== 'public') continue;
      if (plan.isOptIn && shared === null) uncached.add(flow);
      else if (shared !== 'anonymous' && credentials !== null) perClient.add(flow);
    }
  return { perClient: [...perClient], uncached: [...uncached] };
}

function sharedOf(requests: readonly CdnRequest[], isWide: boolean): Shared | null {
  const has = (response: CdnRequest['response']): boolean => requests.some((each) => each.response === response);
  if (!has('public') || has('personal')) return null;
  // Writes need their session, and so can the pages that no flow names.
  return !isWide && !has('uncacheable') && requests.every(({ credentials }) => credentials === 'session') ? 'anonymous' : 'public';
}

/** The patterns of its origin that get a request. One without a path goes to the default behaviour, or to the name of the origin. */
function patternsFor({ match: route }: CdnRequest, patterns: readonly Pattern[]): Pattern[] {
  if (!route) return patterns.filter(({ match }) => match?.source !== 'route');
  return samplesOf(route).flatMap(
    (sample) => patterns.find(({ match }) => !match || selects({ ...match, method: null }, sample, 'wildcards')) ?? [],
  );
}

/** The cached paths of the default origin come last, so that they take no request of another origin. */
function patternsOf({ origins, isOptIn }: Distribution): Pattern[] {
  const routing = rulesOf(origins);
  const caching = origins
    .slice(0, 1)
    .flatMap((target) =>
      [target.uncachedPaths, target.cachedPaths ?? (isOptIn ? separatedPaths(target) : [])]
        .flatMap((matches) => rulesOf([{ matches }]))
        .map(({ match }) => ({ target, match })),
    );
  const patterns = [...routing, ...caching].map(({ target, match }): Pattern => {
    const isSelected = (cached: RequestMatch): boolean =>
      samplesOf(cached).some((request) => selects(match, request, 'wildcards')) &&
      // A route with a rule of its own does not make a wider rule cache.
      (wildcardPath(cached) === wildcardPath(match) || !target.matches.some((own) => wildcardPath(own) === wildcardPath(cached)));
    return { path: wildcardPath(match), match, target, isCached: target.cachedPaths?.some(isSelected) ?? true };
  });
  return patterns.filter(({ path }, index) => patterns.findIndex((each) => each.path === path) === index);
}

/** The routes that keep the public responses of an origin apart from its others, where no list limits its cached paths. */
function separatedPaths({ requests }: CdnOriginPlan): RequestMatch[] {
  const isPublic = ({ response }: CdnRequest): boolean => response === 'public';
  if (!requests.some(isPublic) || requests.every((each) => isPublic(each) && each.credentials !== 'session')) return [];
  return requests.flatMap(({ match }) => (match && isPortable(match) && match.segments.length > 0 ? match : []));
}
