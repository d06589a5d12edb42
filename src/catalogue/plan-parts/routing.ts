// The target of each request at a proxy, for all exports.
import type { PlanNote } from './note.js';
import { isPortable, matchOf, pathExpression, rankOf, wildcardPath, type RequestMatch } from './request-match.js';
import type { EdgeCall } from './traffic-edge.js';

/** Adds a note on the proxy. */
export type Note = (message: string, warning?: PlanNote['warning']) => void;

/** A component behind a proxy. */
export interface Destination {
  readonly id: string;
  /** The first part of its paths when its flows have no `route`. */
  readonly name: string;
  readonly calls: readonly EdgeCall[];
  /** Its part of a `split`. The destinations with a weight share their requests, and the first one has their rules. */
  readonly weight?: number;
  /** True if it reads path parameters from the rule that selects it. */
  readonly readsParameters?: boolean;
  /** The first part of the paths that it got in an earlier export. */
  readonly keptPath?: string | undefined;
  /** True if it got the requests without a rule in an earlier export. */
  readonly isKeptDefault?: boolean;
  /** Its own targets, if it is a proxy too. */
  readonly onward?: readonly { readonly matches: readonly RequestMatch[] }[];
}

export type Routed<D> = D & { readonly matches: readonly RequestMatch[] };

/** The conditions of a proxy. A wildcard also matches slashes. */
export type Matching = 'connections' | 'wildcards' | 'wildcards and methods' | 'segments and methods';

interface Rule {
  readonly to: string;
  readonly match: RequestMatch;
}

/** The destinations that get requests, with their rules. The first one also gets the requests that no rule selects. */
export function routed<D extends Destination>(all: readonly D[], matching: Matching, note: Note): Routed<D>[] {
  if (matching === 'connections') return onlyFirst(all, note);
  const split = all.filter(({ weight }) => weight !== undefined);
  const destinations = all.flatMap((each): Destination | [] => {
    if (each === split[0]) return { ...each, calls: split.flatMap(({ calls }) => calls) };
    return split.includes(each) ? [] : each;
  });
  const fallback = defaultOf(destinations);
  if (!fallback) return [];
  const written = (destination: Destination): Rule[] =>
    pathsOf(destination)
      .filter(isPortable)
      .map((match) => ({ to: destination.id, match: matching === 'wildcards' ? { ...match, method: null } : match }));
  const others = destinations.filter((each) => each !== fallback).flatMap((each) => [...written(each), ...byName(each, note)]);
  const hasParameters = ({ segments }: RequestMatch): boolean => segments.includes(null);
  const needsRules = fallback.readsParameters === true && pathsOf(fallback).some(hasParameters);
  // Otherwise, the default needs a rule only where another one would take its requests.
  const own = written(fallback).filter(
    ({ match }) =>
      (needsRules && (!match.hasRest || hasParameters(match))) ||
      others.some((rule) =>
        samplesOf(match).some((each) => selects(rule, { ...each, method: each.method ?? rule.match.method }, matching)),
      ),
  );
  const distinct = new Map<string, Rule>();
  for (const rule of [...own, ...others]) {
    const condition = `${rule.match.method ?? ''} ${matching === 'segments and methods' ? pathExpression(rule.match) : wildcardPath(rule.match)}`;
    if (!distinct.has(condition)) distinct.set(condition, rule);
    else if (rule.match.source === 'name' && distinct.get(condition)?.to !== rule.to)
      note(`Another target has the path \`${wildcardPath(rule.match)}\` of \`${rule.to}\`. Give their flows a \`route\`.`, 'broken');
  }
  const rules = [...distinct.values()].sort((a, b) => rankOf(a.match) - rankOf(b.match));
  for (const destination of destinations)
    noteMisrouted(destination, (request) => rules.find((rule) => selects(rule, request, matching))?.to ?? fallback.id, matching, note);
  const isReached = ({ id }: D): boolean => id === fallback.id || rules.some(({ to }) => to === id);
  return all
    .filter((each) => (split.includes(each) ? split.some(isReached) : isReached(each)))
    .map((each) => ({ ...each, matches: rules.filter(({ to }) => to === each.id).map(({ match }) => match) }))
    .sort((a, b) => Number(b.id === fallback.id) - Number(a.id === fallback.id));
}

function onlyFirst<D extends Destination>([first, ...others]: readonly D[], note: Note): Routed<D>[] {
  if (!first) return [];
  if (others.length > 0)
    note(
      `A layer 4 balancer has one target, so all requests go to \`${first.id}\`, and none to ${others.map(({ id }) => `\`${id}\``).join(', ')}.`,
      brokenFor(others.flatMap(({ calls }) => calls)),
    );
  return [{ ...first, matches: [] }];
}

/** The warning for a connection that the export lacks. A connection outside flows breaks none. */
export function brokenFor(calls: readonly EdgeCall[]): PlanNote['warning'] {
  return calls.length > 0 ? 'broken' : undefined;
}

function pathsOf({ calls }: Destination): RequestMatch[] {
  return calls.flatMap(({ route }) => matchOf(route) ?? []);
}

function lacksPath(destination: Destination): boolean {
  return destination.calls.length === 0 || pathsOf(destination).length < destination.calls.length;
}

function defaultOf(all: readonly Destination[]): Destination | undefined {
  const having = (test: (match: RequestMatch) => boolean): Destination | undefined => all.find((each) => pathsOf(each).some(test));
  return (
    having(({ segments, method }) => segments.length === 0 && (method ?? 'GET') === 'GET') ??
    all.find(({ isKeptDefault }) => isKeptDefault) ??
    all.find(lacksPath) ??
    having((match) => !isPortable(match) || wildcardPath(match) === '/') ??
    all[0]
  );
}

/** The rules for the flows of a destination that have no path. */
function byName(destination: Destination, note: Note): Rule[] {
  const { id: to, keptPath, onward = [] } = destination;
  const name = keptPath ?? destination.name;
  const own: Rule = { to, match: { method: null, segments: [name], hasRest: true, source: 'name' } };
  if (!lacksPath(destination)) return keptPath === undefined ? [] : [{ to, match: { ...own.match, isKept: true } }];
  note(`Requests under \`/${name}/*\` go to \`${to}\`, because no \`route\` of a flow gives their path.`);
  const behind = onward.flatMap(({ matches }) => matches).filter(({ source, isKept }) => source !== 'route' && !isKept);
  return [own, ...behind.map((match): Rule => ({ to, match: { ...match, source: 'name behind' } }))];
}

interface Request {
  readonly method: string | null;
  readonly path: string;
}

/** Requests of a route, with a short and a long rest. No rule has `*` as a literal. */
function samplesOf(match: RequestMatch): Request[] {
  const path = wildcardPath(match);
  return [path, ...(match.hasRest ? [path + '/*'.repeat(6)] : [])].map((each) => ({ method: match.method, path: each }));
}

function selects({ match }: Rule, { method, path }: Request, matching: Matching): boolean {
  const expression = matching === 'segments and methods' ? pathExpression(match) : pathExpression(match, '.*');
  // Longer paths than any rule has would only make the expression slow.
  return (match.method ?? method) === method && new RegExp(expression).test(path.split('/', 24).join('/'));
}

function noteMisrouted({ id, calls }: Destination, targetOf: (request: Request) => string, matching: Matching, note: Note): void {
  for (const { flow, route } of calls) {
    const match = matchOf(route);
    if (!match) continue;
    const reached = samplesOf(match).map(targetOf);
    if (reached.includes(id)) continue;
    const reason = isPortable(match)
      ? `it cannot tell the requests for the two apart by ${matching === 'wildcards' ? 'their path' : 'method and path'}`
      : 'its `route` is too long for a rule, or has other characters than letters, digits and `_.:-`';
    note(`The requests of \`${flow}\` go to \`${reached[0] ?? ''}\` instead of \`${id}\`, because ${reason}.`, 'broken');
  }
}
