import { counted, groupBy, shortList, sum } from '../../../base/index.js';
import { ensure, unique } from '../data.js';
import { externalService, isPublicHost } from '../external-services.js';
import type { Document } from '../input/disk.js';
import { classified, isQueue, isSource, isStore, setMachines, softwareOf } from '../kinds.js';
import { withoutSecrets } from '../secrets/index.js';
import {
  assumed,
  callsIn,
  repeated,
  set,
  type CallStep,
  type Component,
  type Notes,
  type Route,
  type Step,
  type System,
} from '../system.js';
import { joinLinked } from './links.js';
import { spansOf, type Peer } from './spans.js';
import { fittedTime, percentile } from './times.js';
import { areConcurrent, latencyOf, visitsOf, type Visit } from './visits.js';

/** The rarer routes of a service are joined in one flow. */
const MAX_ROUTES = 20;
const PROBE = /\/(?:health[\w-]*|readyz?|readiness|livez?|liveness|ping|metrics)$|grpc\.health/i;

/** Reads traces: one route for each entry point, with its mean call tree, and the service time of each component. */
export function readTraces(documents: readonly Document[], notes: Notes): System {
  const spans = documents.flatMap(({ value }) => [...spansOf(value)]);
  const files = unique(documents.map(({ path }) => path));
  const traces = groupBy(spans, ({ trace }) => trace);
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
  const trees = new CallTrees(instances, new Set(spans.filter((span) => span.isSource).map(({ service }) => service)));
  // A server starts a trace without a request when it runs a job.
  const servers = new Set(spans.filter(({ kind }) => kind === 'server').map(({ service }) => service));
  const isJob = ({ root }: (typeof all)[number]): boolean =>
    root.kind === 'internal' && /^0*$/.test(root.parent) && servers.has(root.service) && !root.route.includes('/');
  const routes = [...groupBy(requests, ({ visit }) => trees.componentOf(visit.target))].flatMap(([entry, own]) => {
    const ranked = [...groupBy(own, ({ title }) => title)].sort(([, a], [, b]) => b.length - a.length);
    const rest = ranked.splice(MAX_ROUTES).flatMap(([, group]) => group);
    if (rest.length > 0) ranked.push([`Other routes of ${entry.name}`, rest]);
    return ranked.map(([title, group]): Route => {
      const visits = group.map(({ visit }) => visit);
      return {
        title,
        count: visits.length,
        isJob: group.every(isJob),
        entry: trees.stepOf(entry, visits),
        p99: percentile(
          visits.map((visit) => latencyOf(visit) / 1e6),
          0.99,
        ),
      };
    });
  });
  const starts = Float64Array.from(requests, ({ root }) => root.start).sort();
  const seconds = ((starts.at(-1) ?? 0) - (starts[0] ?? 0)) / 1e6;
  return {
    components: trees.components(),
    calls: routes.flatMap(({ entry }) => [...callsIn(entry.to, entry.steps)].map(({ from, to }) => ({ from, to }))),
    routes,
    period: starts.length >= 30 && seconds >= 1 ? (seconds * starts.length) / (starts.length - 1) : undefined,
    observed: true,
  };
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

/** Joins the visits of many traces to mean call trees, and collects the times of each component. */
class CallTrees {
  private readonly byName = new Map<string, Component>();
  private readonly visits = new Map<Component, Visit[][]>();

  /** `services` has the instances of each service that reports spans. `sources` are the services that send the load. */
  constructor(
    private readonly services: ReadonlyMap<string, ReadonlySet<string>>,
    private readonly sources: ReadonlySet<string>,
  ) {}

  componentOf(target: string | Peer): Component {
    if (typeof target === 'string')
      return ensure(this.byName, `service ${target}`, () =>
        classified(target, 'traces', this.sources.has(target) ? { kind: 'users' } : undefined),
      );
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
      component.aliases.push(host);
      return component;
    });
  }

  stepOf(to: Component, visits: Visit[]): CallStep {
    ensure(this.visits, to, () => []).push(visits);
    const calls = visits.flatMap((parent) =>
      parent.calls.map((call, index) => ({ parent, call, index, callee: this.componentOf(call.target) })),
    );
    const groups = [...groupBy(calls, ({ callee }) => callee)]
      .flatMap(([callee, own]) =>
        [...groupBy(own, ({ call }) => `${operationOf(call) ?? ''} ${String(call.async)}`).values()].map((group) => ({ callee, group })),
      )
      .map((each) => ({
        ...each,
        position: sum(each.group.map(({ index }) => index)) / each.group.length,
        byParent: groupBy(each.group, ({ parent }) => parent),
      }))
      .sort((a, b) => a.position - b.position);
    const stages: Step[][] = [];
    for (const [index, { callee, group, byParent }] of groups.entries()) {
      let step = repeated(
        this.stepOf(
          callee,
          group.map(({ call }) => call),
        ),
        group.length / byParent.size,
      );
      const fansOut = mostlyConcurrent([...byParent.values()].map(([a, b]) => [a?.call, b?.call]));
      const joins =
        !isQueue(to) &&
        mostlyConcurrent([...byParent].map(([parent, [own]]) => [own?.call, groups[index - 1]?.byParent.get(parent)?.[0]?.call]));
      if (fansOut) step = { block: 'parallel', times: 1, steps: [step] };
      step = repeated(step, byParent.size / visits.length);
      if (joins) stages.at(-1)?.push(step);
      else stages.push([step]);
    }
    // Directly in `parallel`, the runs of a `repeat` would be concurrent.
    const branch = (step: Step): Step => ('block' in step && step.block === 'repeat' ? { block: 'chance', times: 1, steps: [step] } : step);
    const steps = stages.flatMap((stage): Step[] =>
      stage.length === 1 ? stage : [{ block: 'parallel', times: 1, steps: stage.map(branch) }],
    );
    return { to, async: visits[0]?.async ?? false, operation: visits[0] && operationOf(visits[0]), steps };
  }

  /** All components, with their measured times. */
  components(): Component[] {
    for (const [component, groups] of this.visits) {
      const instances = [...(this.services.get(component.name) ?? [])].filter(Boolean).length;
      if (instances > 0) setMachines(component, instances, assumed('the traces show all instances'));
      const visits = groups.flat();
      const timesOf = (some: readonly Visit[]): number[] => some.flatMap(({ ownTime }) => ownTime ?? []);
      const times = timesOf(visits);
      if (sum(times) === 0 || isSource(component)) continue;
      const operations = [...groupBy(visits, operationOf)].map(([operation = 'query', own]) => `${operation}: ${fittedTime(timesOf(own))}`);
      const time = isStore(component) && operations.length > 1 ? `{ ${operations.join(', ')} }` : fittedTime(times);
      set(
        component,
        'time',
        time,
        `measured in ${counted(times.length, 'span')}${typeof visits[0]?.target === 'string' ? '' : ' of its callers'}`,
      );
      component.meanTime = sum(times) / times.length;
    }
    return [...this.byName.values()];
  }
}

/** A service that only the spans of its callers show. */
function untracedService(host: string): Component {
  if (isPublicHost(host)) return externalService(host, 'client spans');
  const service = classified(host, 'client spans');
  service.aliases.push(host.replace(/\..*/, ''));
  return service;
}

function operationOf({ target }: Visit): string | undefined {
  return typeof target === 'string' ? undefined : target.operation;
}

function mostlyConcurrent(pairs: readonly (readonly (Visit | undefined)[])[]): boolean {
  return sum(pairs.map(([a, b]) => (a && b ? Number(areConcurrent(a, b)) - 0.5 : 0))) > 0;
}
