import { rulesOf, samplesOf, selects, wildcardPath, type RequestMatch } from '../plan-parts/request-match.js';
import type { CdnOriginPlan, CdnPlan } from './managed-services.js';

interface CacheBehaviour {
  readonly path: string;
  readonly target: CdnOriginPlan;
  readonly isCached: boolean;
}

/** The ordered behaviours of a distribution. The cached paths of the default origin come last, so that they take no request of another origin. */
export function cacheBehaviours({ origins }: CdnPlan): CacheBehaviour[] {
  const routing = rulesOf(origins);
  const caching = origins
    .slice(0, 1)
    .flatMap((target) =>
      [target.uncachedPaths, target.cachedPaths ?? []].flatMap((matches) => rulesOf([{ matches }])).map(({ match }) => ({ target, match })),
    );
  const behaviours = [...routing, ...caching].map(({ target, match }): CacheBehaviour => {
    const isSelected = (cached: RequestMatch): boolean =>
      samplesOf(cached).some((request) => selects(match, request, 'wildcards')) &&
      // A route with a rule of its own does not make a wider rule cache.
      (wildcardPath(cached) === wildcardPath(match) || !target.matches.some((own) => wildcardPath(own) === wildcardPath(cached)));
    return { path: wildcardPath(match), target, isCached: target.cachedPaths?.some(isSelected) ?? true };
  });
  return behaviours.filter(({ path }, index) => behaviours.findIndex((each) => each.path === path) === index);
}
