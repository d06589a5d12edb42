// The routing of old proxies, which the migration does not compute again.
import { matchOf } from '../../../catalogue/plan-parts/request-match.js';
import type { Route } from '../../../model/index.js';

export const MOVED_DEFAULT =
  'Requests that no rule selects can go to another target now. To choose it, write `route: "/*"` in a flow to that target.';
export const CLOSED_FUNCTIONS =
  'A function now gets only the requests that its routes name, and no longer those that no rule selects. If it needs them, write a flow for each path, or `route: "/*"` in one of its flows.';
export const SHARED_TARGETS =
  'It now spreads all requests over the servers that only connections name, and no longer routes by their paths. If they run different applications, write a flow for each.';

/** True if none of the calls of a proxy has a route for every path, which chose the default target in all releases. */
export function needsDefaultRoute(calls: readonly { readonly route: Route | null }[]): boolean {
  return !calls
    .flatMap(({ route }) => matchOf(route) ?? [])
    .some(({ segments, method }) => segments.length === 0 && (method ?? 'GET') === 'GET');
}
