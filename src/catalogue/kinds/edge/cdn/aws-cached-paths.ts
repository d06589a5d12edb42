// Flows are samples of an application. Its other pages, such as a sign-in form, often send no cache headers and must not be cached.
import type { CdnOriginPlan } from '../../../aws-resources/managed-services.js';
import { isPortable, matchOf, samplesOf, selects, type RequestMatch } from '../../../plan-parts/request-match.js';
import type { EdgeCall } from '../../../plan-parts/traffic-edge.js';

/** The routes of the `cached` requests of a service. Null if CloudFront may cache all its paths. */
export function cachedPathsOf(cached: readonly EdgeCall[]): CdnOriginPlan['cachedPaths'] {
  const isUnlimited = cached.some(({ route }) => {
    const match = matchOf(route);
    return !match || !isPortable(match) || match.segments.length === 0;
  });
  if (isUnlimited) return null;
  return cached.flatMap(({ route }) => matchOf(route) ?? []);
}

/** The routes of other requests that a cached pattern would select, as `/:slug` selects `/login`. A route that is itself cached is left out. */
export function uncachedPathsOf(calls: readonly EdgeCall[], cachedPaths: CdnOriginPlan['cachedPaths']): RequestMatch[] {
  const covers = (pattern: RequestMatch, route: RequestMatch): boolean =>
    samplesOf(route).some((request) => selects({ ...pattern, method: null }, request, 'wildcards'));
  return calls
    .flatMap(({ route }) => matchOf(route) ?? [])
    .filter(
      (match) =>
        isPortable(match) && cachedPaths?.some((each) => covers(each, match)) === true && !cachedPaths.some((each) => covers(match, each)),
    );
}
