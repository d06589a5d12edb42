// Flows are samples of an application. Its other pages, such as a sign-in form, often send no cache headers and must not be cached.
import type { Component } from '../../../../model/index.js';
import type { PlanContext } from '../../../aws-resources/cloud-kind.js';
import type { CdnOriginPlan } from '../../../aws-resources/managed-services.js';
import { flowsOf } from '../../../plan-parts/proxy-calls.js';
import { isPortable, matchOf } from '../../../plan-parts/request-match.js';
import type { EdgeCall } from '../../../plan-parts/traffic-edge.js';

/** The routes of the `cached` requests of a service. Null if CloudFront caches all its paths. */
export function cachedPathsOf(
  cdn: Component,
  origin: string,
  cached: readonly EdgeCall[],
  context: PlanContext,
): CdnOriginPlan['cachedPaths'] {
  const unlimited = cached.filter(({ route }) => {
    const match = matchOf(route);
    return !match || !isPortable(match) || match.segments.length === 0;
  });
  if (unlimited.length > 0) {
    context.note(
      cdn,
      `CloudFront caches every path of \`${origin}\`, because no \`route\` limits ${flowsOf(unlimited)}. Pages such as a sign-in form must send \`Cache-Control: no-store\`.`,
    );
    return null;
  }
  if (context.behaviour.earlier(cdn, 'cached_paths') === undefined) return cached.flatMap(({ route }) => matchOf(route) ?? []);
  const what = 'a cache for the paths that no flow names, so clients can share a page that sends no `Cache-Control`, with its cookies';
  context.behaviour.keep(cdn, 'cached_paths', 'all', what, 'exposure');
  return null;
}
