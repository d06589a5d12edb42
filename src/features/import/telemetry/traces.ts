import { counted, shortList, sum } from '../../../base/index.js';
import { isSamplingProbability } from '../../../analysis/measure/index.js';
import { ensure, unique } from '../data.js';
import { externalService, isPublicHost } from '../external-services.js';
import type { Document } from '../input/disk.js';
import { classified, isQueue, isSource, setMachines, softwareOf } from '../kinds.js';
import { withoutSecrets } from '../secrets/index.js';
import { assumed, callsIn, type Component, type Notes, type Route, type System } from '../system.js';
import { callTree } from './call-tree.js';
import { joinLinked } from './links.js';
import { mainRoutes, patternOf, type Request } from './main-routes.js';
import { fittedRoute } from './route-fit.js';
import { spansOf, type Peer, type Span } from './spans.js';
import type { Naming } from './stages.js';
import { meanOf, percentile } from './times.js';
import { visitsOf, type Visit } from './visits.js';

const PROBE = /\/(?:health[\w-]*|readyz?|readiness|livez?|liveness|ping|metrics)$|grpc\.health/i;
/** The share of the time below which most requests come in bursts. Random arrivals have two thirds. */
const BURSTS = 0.2;
/** In microseconds. */
const YEAR = 3e13;

/** Reads traces: the main routes, each with its mean call tree and the times of its spans. */
export function readTraces(documents: readonly Document[], notes: Notes): System {
  const spans = documents.flatMap(({ value }) => [...spansOf(value)]);
  const files = unique(documents.map(({ path }) => path));
  const traces = Map.groupBy(spans, ({ trace }) => trace);
  const all = joinLinked(traces)
    .flatMap((each) =>
      visitsOf(each, (text) => {
        notes.questions.add('call', text, files);
      }),
    )
    .map((each) => ({ ...each, title: routeTitle(each.root.route) }));
  const requests = all.filter(({ title }) => !PROBE.test(title));
  if (requests.length < all.length)
    notes.leftOut.add(`health checks: ${shortList(all.map(({ title }) => title).filter((title) => PROBE.test(title)))}`);
  const orphans = requests.filter(({ root }) => !/^0*$/.test(root.parent));
  if (orphans.length > 0)
    notes.questions.add(
      'call',
      `Who calls ${shortList(orphans.map(({ root }) => root.service))}? The parents of ${counted(orphans.length, 'span')} are missing.`,
      files,
    );
  const environments = unique(requests.flatMap(({ root }) => root.environment ?? [])).sort();
  if (environments.length > 1)
    notes.questions.add('deployment', `Which environment is meant? The traces mix ${withoutSecrets(shortList(environments))}.`, files);
  notes.read.add(`${counted(spans.length, 'span')} in ${counted(traces.size, 'trace')}`);

  const instances = new Map<string, Set<string>>();
  for (const { service, instance } of spans) ensure(instances, service, () => new Set()).add(instance);
  const names = new TracedNames(instances, new Set(spans.filter((span) => span.isSource).map(({ service }) => service)));
  // A server starts a trace without a request when it runs a job.
  const servers = new Set(spans.filter(({ kind }) => kind === 'server').map(({ service }) => service));
  const callees = new Set(requests.flatMap(({ visit }) => calleesOf(visit).filter((name) => name !== visit.target)));
  const senderOf = ({ kind, parent, service, route }: Span): Route['sender'] => {
    if (kind === 'internal' && /^0*$/.test(parent) && servers.has(service) && !route.includes('/')) return 'job';
    return kind !== 'consumer' && callees.has(service) && !/^[A-Z]+ \//.test(route) ? 'service' : 'users';
  };
  const samplingOf = ({ sampling = NaN }: Span): number | undefined => (isSamplingProbability(sampling) ? sampling : undefined);
  const isScaled = requests.every(({ root }) => samplingOf(root) !== undefined);
  // A span whose parent is missing, or that a rate limiter has kept, states no probability.
  const usual =
    percentile(
      requests.flatMap(({ root }) => samplingOf(root) ?? []),
      0.5,
    ) || 1;
  const routes = mainRoutes(
    requests.map(({ root, visit, title }) => ({
      title,
      visit,
      entry: names.componentOf(visit.target),
      sender: senderOf(root),
      weight: 1 / (samplingOf(root) ?? usual),
    })),
  ).flatMap((own) => routeOf(own, names, isScaled || usual < 1));
  for (const { to, step } of routes.flatMap(({ entry }) => [...callsIn(entry.to, [entry])]))
    if (step.spans && !isSource(to)) to.meanTime ??= meanOf(step.spans.ownTimes);
  const starts = Float64Array.from(requests, ({ root }) => root.start).sort();
  // Zipkin has spans without a timestamp.
  const first = starts.find((start) => start > 0 || (starts.at(-1) ?? 0) < YEAR) ?? 0;
  const seconds = ((starts.at(-1) ?? 0) - first) / 1e6;
  const burstTime = burstTimeOf(starts.filter((start) => start >= first));
  return {
    components: names.components(),
    calls: routes.flatMap(({ entry }) => [...callsIn(entry.to, entry.steps)].map(({ from, to }) => ({ from, to }))),
    routes: burstTime < BURSTS * seconds ? routes.map((route) => ({ ...route, burstTime })) : routes,
    period: starts.length >= 30 && seconds >= 1 ? (seconds * starts.length) / (starts.length - 1) : undefined,
    observed: true,
  };
}

/** Seconds in the shortest nine tenths of the gaps between requests. */
function burstTimeOf(starts: Float64Array): number {
  const gaps = starts.slice(1).map((start, index) => start - (starts[index] ?? 0));
  return gaps
    .sort()
    .subarray(0, Math.ceil(0.9 * gaps.length))
    .reduce((total, gap) => total + gap / 1e6, 0);
}

function calleesOf({ calls }: Visit): Visit['target'][] {
  return calls.flatMap((call) => [call.target, ...calleesOf(call)]);
}

function routeOf(requests: readonly Request[], names: Naming, statesSampling: boolean): Route[] {
  const visits = requests.map(({ visit }) => visit);
  const answers = visits.filter(({ failed }) => !failed).map(({ latency }) => latency);
  return requests.slice(0, 1).map(({ title, sender, entry }) => {
    // The publisher of a message waits for no consumer.
    const latency = answers.length === 0 || isQueue(entry) ? undefined : { mean: meanOf(answers), p99: percentile(answers, 0.99) };
    return {
      ...fittedRoute(callTree(entry, title, visits, names), latency),
      title,
      sender,
      statesSampling,
      pattern: patternOf(visits.map((visit) => names.endpointOf(visit))),
      latency,
      traces: visits.length,
      count: sum(requests.map(({ weight }) => weight)),
      errors: isQueue(entry) ? 0 : 1 - answers.length / visits.length,
    };
  });
}

/**
 * The start of the values in the name of a span, which can be a whole command line or call: an option, a quoted text, an assignment, a
 * percent-encoded query or URL, or an e-mail address outside of a path.
 */
const VALUES = /\s--?[a-z]|[\s(][\s([{]*["']|[\s(,&][\w.-]+=|%3F|%3A%2F|(?:^|[\s(,])[\w.+-]+@[\w-]+\.[a-z]/i;

/** Clients of Redis can name a span after its command, with the arguments. */
const REDIS_VALUES = /^(AUTH|H?M?SET(?:EX|NX)?) .*/s;

/** A route without its query and its values, and without segments that identify a record or a person. Requests with the same title are one flow. */
export function routeTitle(route: string): string {
  const clean = withoutSecrets(route)
    .replace(REDIS_VALUES, '$1')
    .replace(/[?#;].*/s, '');
  const end = clean.search(VALUES);
  return (end < 0 ? clean : clean.slice(0, end).trimEnd() || '{id}').replace(/\/[^/]+/g, (segment) =>
    /^\/\d+$|@|%40/.test(segment) || /^\/(?=.*\d)[\w=-]{8,}$/.test(segment) || segment.length > 60 ? '/{id}' : segment,
  );
}

/** The components and endpoints that spans name. */
class TracedNames implements Naming {
  private readonly byName = new Map<string, Component>();
  private readonly titles = new Map<string, string>();

  /** `services` has the instances of each service that reports spans. `sources` are the services that send the load. */
  constructor(
    private readonly services: ReadonlyMap<string, ReadonlySet<string>>,
    private readonly sources: ReadonlySet<string>,
  ) {}

  componentOf(target: string | Peer): Component {
    if (typeof target === 'string')
      return ensure(this.byName, `service ${target}`, () => ({
        ...classified(target, 'traces', this.sources.has(target) ? { kind: 'users' } : undefined),
        knownBy: 'telemetry' as const,
      }));
    const { type, name, system, host } = target;
    if (type === 'service' && this.services.has(name)) return this.componentOf(name);
    return ensure(this.byName, `${type} ${name} ${system}`, () => {
      if (type === 'service') return untracedService(name);
      const own = this.services.has(name) ? `${name}-${type}` : name;
      const component = classified(
        own,
        `client spans for ${system}`,
        softwareOf(system) ?? { kind: type === 'queue' ? 'message_queue' : 'sql_database' },
      );
      component.knownBy = 'client-spans';
      component.aliases.push(host);
      return component;
    });
  }

  endpointOf({ route }: Visit): string {
    return ensure(this.titles, route, () => routeTitle(route));
  }

  components(): Component[] {
    for (const component of this.byName.values()) {
      const instances = [...(this.services.get(component.name) ?? [])].filter(Boolean).length;
      if (instances > 0) setMachines(component, instances, assumed('the traces show all instances'));
    }
    return [...this.byName.values()];
  }
}

/** A service that only the spans of its callers show. */
function untracedService(host: string): Component {
  if (isPublicHost(host)) return { ...externalService(host, 'client spans'), knownBy: 'client-spans' };
  const service = classified(host, 'client spans');
  service.knownBy = 'client-spans';
  service.aliases.push(host.replace(/\..*/, ''));
  return service;
}
