// The target of each request at a proxy, for all exports.
import { isKind, type Component } from '../../model/index.js';
import { caused, refusing, type PlanNote, type NoteText } from './note.js';
import {
  isPortable,
  matchOf,
  pathExpression,
  rankOf,
  samplesOf,
  selects,
  wildcardPath,
  type Matching,
  type RequestMatch,
  type SampleRequest,
  type Selection,
} from './request-match.js';
import type { EdgeCall } from './traffic-edge.js';

/** Adds a note on the proxy. */
export type Note = (message: NoteText, warning?: PlanNote['warning']) => void;

/** A component behind a proxy. */
export interface Destination {
  readonly id: string;
  /** The first part of its paths when its flows have no `route`. */
  readonly name: string;
  readonly calls: readonly EdgeCall[];
  /** Its part of a `split`. The destinations with a weight share their requests, and the first one has their rules. */
  readonly weight?: number;
  /** Set when those destinations take over each other's requests: as parts of a split, or with their replicas in one list. */
  readonly failover?: 'split' | 'one list';
  /** True if it reads path parameters from the rule that selects it. */
  readonly readsParameters?: boolean;
  /** True if the proxy names it as the target of the flows that name none. */
  readonly isStatedDefault?: boolean;
  /** Its own targets, if it is a proxy too. */
  readonly onward?: readonly { readonly matches: readonly RequestMatch[] }[];
}

export type Routed<D> = D & Selection;

interface Rule {
  readonly to: string;
  readonly match: RequestMatch;
}

/** The destinations that get requests, with their rules. The default is the first one. Without a default, other requests get 404. */
export function routed<D extends Destination>(
  all: readonly D[],
  matching: Matching,
  components: readonly Component[],
  note: Note,
): Routed<D>[] {
  const split = all.filter(({ weight }) => weight !== undefined);
  const destinations = withJoinedSplit(all);
  const declared = candidatesOf(all, destinations, components);
  const closed = limitedToRoutes(declared);
  const fallback = defaultOf(declared.filter(({ destination }) => !closed.includes(destination)));
  noteUnmatched(fallback, declared, note);
  const written = (destination: Destination): Rule[] =>
    pathsOf(destination)
      .filter(isPortable)
      .map((match) => ({ to: destination.id, match: matching === 'wildcards' ? { ...match, method: null } : match }));
  const others = destinations.filter((each) => each !== fallback).flatMap((each) => [...written(each), ...byName(each, note)]);
  const hasParameters = ({ segments }: RequestMatch): boolean => segments.includes(null);
  const needsRules = fallback?.readsParameters === true && pathsOf(fallback).some(hasParameters);
  // Otherwise, the default needs a rule only where another one would take its requests.
  const own = (fallback ? written(fallback) : []).filter(
    ({ match }) =>
      (needsRules && (!match.hasRest || hasParameters(match))) ||
      others.some((rule) =>
        samplesOf(match).some((each) => selects(rule.match, { ...each, method: each.method ?? rule.match.method }, matching)),
      ),
  );
  const distinct = new Map<string, Rule>();
  for (const rule of [...own, ...others]) {
    const condition = `${rule.match.method ?? ''} ${matching === 'segments and methods' ? pathExpression(rule.match) : wildcardPath(rule.match)}`;
    if (!distinct.has(condition)) distinct.set(condition, rule);
    else if (rule.match.source === 'name' && distinct.get(condition)?.to !== rule.to)
      note(
        caused(
          { type: 'routes' },
          `Another target has the path \`${wildcardPath(rule.match)}\` of \`${rule.to}\`. Give their flows a \`route\`.`,
        ),
        'broken',
      );
  }
  const rules = [...distinct.values()].sort((a, b) => rankOf(a.match) - rankOf(b.match));
  for (const destination of destinations)
    noteMisrouted(
      destination,
      destinations,
      (request) => rules.find((rule) => selects(rule.match, request, matching))?.to ?? fallback?.id,
      matching,
      note,
    );
  const isReached = ({ id }: D): boolean => id === fallback?.id || rules.some(({ to }) => to === id);
  return all
    .filter((each) => (split.includes(each) ? split.some(isReached) : isReached(each)))
    .map((each) => ({
      ...each,
      matches: rules.filter(({ to }) => to === each.id).map(({ match }) => match),
      isDefault: each.id === fallback?.id,
    }))
    .sort((a, b) => Number(b.isDefault) - Number(a.isDefault));
}

/** The components behind a proxy in the order of their declarations. Those of a split have one destination. */
function candidatesOf(all: readonly Destination[], joined: readonly Destination[], components: readonly Component[]): Candidate[] {
  const split = all.filter(({ weight }) => weight !== undefined);
  return components.flatMap((component): Candidate | [] => {
    const id = split.some((each) => each.id === component.id) ? split[0]?.id : component.id;
    const destination = joined.find((each) => each.id === id);
    return destination ? { destination, component } : [];
  });
}

/** A function runs for any request that reaches it, so one with written paths gets no others. */
function limitedToRoutes(declared: readonly Candidate[]): Destination[] {
  return declared.flatMap(({ destination, component }) => {
    const paths = pathsOf(destination);
    return isKind(component, 'function') && paths.length > 0 && !paths.some(isEveryRequest) ? destination : [];
  });
}

function noteUnmatched(fallback: Destination | undefined, declared: readonly Candidate[], note: Note): void {
  const isFunction = declared.some(({ destination, component }) => destination === fallback && isKind(component, 'function'));
  const hasPaths = declared.some(({ destination }) => pathsOf(destination).length > 0);
  if (!fallback && hasPaths)
    note('Requests that no rule selects get 404, and reach no function. Leave out the method of a `route` to include HEAD and OPTIONS.');
  if (fallback && isFunction && hasPaths && pathsOf(fallback).length === 0)
    note(
      `The function \`${fallback.id}\` runs for every request that no rule selects, because no flow gives its path. Write a \`route\` in its flows.`,
      'action',
    );
}

function withJoinedSplit(all: readonly Destination[]): Destination[] {
  const split = all.filter(({ weight }) => weight !== undefined);
  return all.flatMap((each): Destination | [] => {
    if (each === split[0]) return { ...each, calls: split.flatMap(({ calls }) => calls) };
    return split.includes(each) ? [] : each;
  });
}

/** The one destination of a layer 4 proxy. */
export function routedByConnection<D extends Destination>([first, ...others]: readonly D[], note: Note): Routed<D>[] {
  if (!first) return [];
  const lost = others.flatMap(({ calls }) => calls);
  const isStray = lost.some(({ flow }) => !isCalledIn(first, flow));
  const message = `A layer 4 balancer has one target, so all requests go to \`${first.id}\`, and none to ${others.map(({ id }) => `\`${id}\``).join(', ')}.`;
  const step = isStray ? ' Write `layer: l7`, or add a load balancer for each target.' : '';
  const text = caused({ type: 'setting', property: 'layer', value: 'l7' }, message + step);
  if (others.length > 0) note(isStray ? refusing({ type: 'misrouting' }, text) : text, lost.length > 0 ? 'broken' : undefined);
  return [{ ...first, matches: [], isDefault: true }];
}

/** The warning for the reason why a proxy on AWS lacks a target. The tracing of calls decides which flows that breaks. */
export function warningFor(calls: readonly EdgeCall[]): PlanNote['warning'] {
  return calls.length > 0 ? 'action' : undefined;
}

function pathsOf({ calls }: Destination): RequestMatch[] {
  return calls.flatMap(({ route }) => matchOf(route) ?? []);
}

function lacksPath(destination: Destination): boolean {
  return destination.calls.length === 0 || pathsOf(destination).length < destination.calls.length;
}

interface Candidate {
  readonly destination: Destination;
  readonly component: Component;
}

/** These kinds answer fewer paths than a server does, and the last one answers the fewest. */
const NARROW_KINDS = ['api_gateway', 'function', 'identity_provider', 'object_storage'];

/** Zero for a server, or its load balancer. */
function narrownessOf(component: Component): number {
  return NARROW_KINDS.findIndex((kind) => isKind(component, kind)) + 1;
}

function having(all: readonly Destination[], test: (match: RequestMatch) => boolean): Destination | undefined {
  return all.find((each) => pathsOf(each).some(test));
}

function isEveryPage({ segments, method }: RequestMatch): boolean {
  return segments.length === 0 && (method ?? 'GET') === 'GET';
}

function isEveryRequest({ segments, method }: RequestMatch): boolean {
  return segments.length === 0 && method === null;
}

function isRoot(match: RequestMatch): boolean {
  return wildcardPath(match) === '/';
}

/** Flows are samples of an application, so its server gets the paths that they do not name. Among equals, the first declared one does. */
function defaultOf(declared: readonly Candidate[]): Destination | undefined {
  const ranked = declared.toSorted((a, b) => narrownessOf(a.component) - narrownessOf(b.component));
  const all = ranked.map(({ destination }) => destination);
  const buckets = ranked.flatMap(({ destination, component }) => (isKind(component, 'object_storage') ? destination : []));
  return (
    having(all, isEveryPage) ??
    // A bucket has an index page only as the default.
    having(buckets, isRoot) ??
    all.find((each) => lacksPath(each) && (!buckets.includes(each) || each.isStatedDefault === true || buckets.length === all.length)) ??
    having(all, (match) => !isPortable(match)) ??
    having(all, isRoot) ??
    all[0]
  );
}

/** The rules for the flows of a destination that have no path. */
function byName(destination: Destination, note: Note): Rule[] {
  if (!lacksPath(destination)) return [];
  const { id: to, name, onward = [] } = destination;
  const own: Rule = { to, match: { method: null, segments: [name], hasRest: true, source: 'name' } };
  note(`Requests under \`/${name}/*\` go to \`${to}\`, because no \`route\` of a flow gives their path.`);
  const behind = onward.flatMap(({ matches }) => matches).filter(({ source }) => source !== 'route');
  return [own, ...behind.map((match): Rule => ({ to, match: { ...match, source: 'name behind' } }))];
}

function noteMisrouted(
  { id, calls }: Destination,
  all: readonly Destination[],
  targetOf: (request: SampleRequest) => string | undefined,
  matching: Matching,
  note: Note,
): void {
  for (const { flow, route } of calls) {
    const match = matchOf(route);
    if (!match) continue;
    const reached = samplesOf(match).map(targetOf);
    if (reached.includes(id)) continue;
    const reason = isPortable(match)
      ? `it cannot tell the requests for the two apart by ${matching === 'wildcards' ? 'their path' : 'method and path'}`
      : 'its `route` is too long for a rule, or has other characters than letters, digits and `_.:-`';
    const fate = reached[0] === undefined ? 'get 404 instead of reaching' : `go to \`${reached[0]}\` instead of`;
    const message = `The requests of \`${flow}\` ${fate} \`${id}\`, because ${reason}.`;
    const receiver = all.find((each) => each.id === reached[0]);
    const isStray = receiver !== undefined && !isCalledIn(receiver, flow);
    const text = caused({ type: 'routes' }, isStray ? `${message} Give the flows of each target a \`route\` with its own path.` : message);
    note(isStray ? refusing({ type: 'misrouting' }, text) : text, 'broken');
  }
}

/** A request to a target that its flow calls too is not misrouted. The export only lacks the other call. */
function isCalledIn({ calls }: Destination, flow: string): boolean {
  return calls.some((call) => call.flow === flow);
}
