// Writes the times of spans into a design. A span shows elapsed time, so its part on a processor stays an assumption.
import { counted, shortList, sum } from '../../../base/index.js';
import { isNetworkTimeNotable } from '../../../analysis/measure/index.js';
import { isExternal, isProgram, isSource, isStore } from '../kinds.js';
import { lacksProperty } from '../own-machines.js';
import { assumed, callsIn, numberOf, set, type Component, type Notes, type Route, type Step } from '../system.js';
import { duration, rounded } from '../words.js';
import { endpointsOf, type Endpoint, type Use } from './endpoints.js';
import { fittedTime, meanOf, percentile, withoutNegative } from './times.js';

/** Assumed work keeps one processor of each replica at most this busy, because the spans already contain the real queueing. */
const MAX_BUSY = 0.1;
/** The share of the fast spans that is assumed to be work, and the share that all stores without spans may take. */
const WORK = 0.5;
const HIDDEN = 0.25;
/** The longest assumed time of a store, of a cache and of a proxy, in seconds. */
const STORE_TIME = 0.001;
const CACHE_TIME = 0.00001;
const PROXY_TIME = 0.0002;
/** The work for each CPU of a `cpu_share` that is seldom throttled: a tenth of its period. */
const UNTHROTTLED = 0.01;
/** The longest record on one line. */
const WIDTH = 100;

interface RatedFlow {
  readonly name: string;
  readonly source: Component;
  readonly steps: readonly Step[];
  readonly route?: Route;
  readonly rate: number;
}

/** Sets the times of the traced components, and `written` of their spans. Returns these components. */
export function setTracedTimes(flows: readonly RatedFlow[], notes: Notes): Set<Component> {
  const measured = flows.flatMap(({ name, source, steps, rate, route }) =>
    [...callsIn(source, steps)].flatMap(({ step, times }): Use[] => {
      const { spans, to } = step;
      const latency = (route?.latency?.mean ?? 0) / times;
      return spans && !isSource(to)
        ? [{ step, spans, flow: name, misfits: route?.misfits ?? [], rate: rate * times, latency, times: spans.ownTimes }]
        : [];
    }),
  );
  const byComponent = Map.groupBy(withoutHiddenStores(measured), ({ step }) => step.to);
  for (const [component, uses] of byComponent) {
    if (!/^(?:app_server|web_server|worker|function|external_service)$|_(?:database|store|engine)$/.test(component.kind)) {
      setPassing(component, uses);
      continue;
    }
    const endpoints = endpointsOf(uses.map(withNetwork));
    for (const { name, uses: own } of endpoints.length > 1 ? endpoints : []) for (const { spans } of own) spans.written.endpoint = name;
    if (component.kind === 'app_server') setWorkAndWait(component, endpoints, uses);
    else setElapsed(component, endpoints, uses);
    setMisfit(component, uses);
  }
  const programs = [...byComponent.keys()].filter((each) => isProgram(each) && each.kind !== 'function').map(({ name }) => name);
  if (programs.length > 0)
    notes.questions.add(
      'load',
      `How much load can ${shortList(programs)} take? Spans do not separate work from waiting. Run \`spandrel calibrate\` with processor use or a rising load.`,
    );
  return new Set(byComponent.keys());
}

const fastOf = (times: readonly number[]): number => Math.min(percentile(times, 0.1), meanOf(times));
const timesOf = (uses: readonly Use[]): number[] => uses.flatMap(({ times }) => times);
const less = (times: readonly number[], part: number): number[] => withoutNegative(times.map((time) => time - part));
const withTransits = ({ times, spans }: Use): number[] => times.map((time, index) => time + (spans.transits[index] ?? 0));
const widthOf = (uses: readonly Use[]): number => uses.reduce((most, { spans }) => Math.max(most, spans.width), 1);
const replicasOf = (component: Component): number => Math.max(1, isProgram(component) ? (numberOf(component, 'replicas') ?? 1) : 1);
const evidenceOf = (uses: readonly Use[]): string => `measured in ${counted(timesOf(uses).length, 'span')}`;

/** The spans of a service contain the time of its stores without spans. Each such store gets a part of it. */
function withoutHiddenStores(uses: readonly Use[]): Use[] {
  const storesOf = ({ step: caller }: Use): { to: Component; times: number }[] =>
    [...callsIn(caller.to, caller.steps)].filter(({ from, to, step }) => from === caller.to && step.isAssumed && isStore(to));
  const storeTimes = new Map<Component, number>();
  for (const use of uses) {
    const stores = storesOf(use);
    for (const { to } of stores) {
      const most = storeTimes.get(to) ?? (to.kind === 'cache' ? CACHE_TIME : STORE_TIME);
      storeTimes.set(to, Math.min(most, (HIDDEN * meanOf(use.times)) / stores.length));
    }
  }
  for (const [store, time] of storeTimes) set(store, 'time', `constant(${duration(time)})`, assumed('a part of the spans of its callers'));
  return uses.map((use) => ({
    ...use,
    times: less(use.times, sum(storesOf(use).map(({ to, times }) => times * (storeTimes.get(to) ?? 0)))),
  }));
}

function withNetwork(use: Use): Use {
  const { transits, written } = use.spans;
  if (!isNetworkTimeNotable(meanOf(transits), use.latency)) return { ...use, times: withTransits(use) };
  written.network = fittedTime(transits);
  return use;
}

function setWorkAndWait(component: Component, endpoints: readonly Endpoint[], uses: readonly Use[]): void {
  const share = numberOf(component, 'cpu_share') ?? Infinity;
  const load = sum(uses.map(({ rate }) => rate)) / replicasOf(component);
  const shortest = uses.reduce((least, { times, latency }) => Math.min(least, Math.max(meanOf(times), latency / 4)), Infinity);
  // A request waits for the work in progress: load × work² / 2 on average. That must be little even for the fastest call.
  const most = Math.min((MAX_BUSY * Math.min(1, share)) / load, UNTHROTTLED * share, Math.sqrt((MAX_BUSY * shortest) / load / 4));
  const workOf = (own: readonly Use[]): number => Math.min(most, (WORK * fastOf(timesOf(own))) / widthOf(own) ** 2);
  const work = recordOf(endpoints, (own) => `constant(${duration(workOf(own))})`);
  const wait = recordOf(endpoints, (own) => fittedTime(less(timesOf(own), workOf(own))));
  set(component, 'time', work, assumed('the part of the spans that is work'));
  set(component, 'wait', wait, `${evidenceOf(uses)}, without \`time\``);
}

/** The whole time of the spans, with so many servers that it gets no second wait. */
function setElapsed(component: Component, endpoints: readonly Endpoint[], uses: readonly Use[]): void {
  const time = recordOf(endpoints, (own) => fittedTime(timesOf(own)));
  set(component, 'time', time, `${evidenceOf(uses)}${isProgram(component) ? '' : ' of its callers'}`);
  if (isExternal(component) || lacksProperty(component, 'concurrency')) return;
  // A measured time already contains the effect of a CPU limit.
  component.properties.delete('cpu_share');
  // A consumer is also busy during its calls.
  const heldOf = ({ step, times }: Use): number =>
    component.kind === 'worker'
      ? sum([...callsIn(component, [step])].map((each) => each.times * meanOf(each.step.spans?.ownTimes ?? [])))
      : meanOf(times);
  const busy = sum(uses.map((use) => use.rate * heldOf(use))) / replicasOf(component);
  const width = widthOf(uses);
  const needed = Math.round(width + busy + 4 * Math.sqrt(busy * width));
  if (needed > (numberOf(component, 'concurrency') ?? 1))
    set(component, 'concurrency', Math.min(1e6, Math.max(4, 2 ** Math.ceil(Math.log2(needed)))), assumed('enough for the load'));
}

/** A cache or a proxy works little, and has no endpoints. Each call has the rest of its time as `network`. */
function setPassing(component: Component, uses: readonly Use[]): void {
  const usual = component.kind === 'cache' ? CACHE_TIME : PROXY_TIME;
  const work = uses.reduce((least, { times }) => Math.min(least, WORK * meanOf(times)), usual);
  set(component, 'time', `constant(${duration(work)})`, assumed('`network` of its calls has the rest of the spans'));
  for (const use of uses) use.spans.written.network = fittedTime(less(withTransits(use), work));
}

/** Keeps the error of the flows that miss their traces in the ranges of the design. */
function setMisfit(component: Component, uses: readonly Use[]): void {
  const misfits = uses.flatMap((use) => use.misfits);
  if (misfits.length === 0) return;
  const ends = Object.entries({ faster: Math.min(1, ...misfits), slower: Math.max(1, ...misfits) });
  const factors = ends.flatMap(([label, factor]) => (factor === 1 ? [] : `${label}: ${rounded(factor)}x`)).join(', ');
  const fields = ['time', 'wait'].flatMap((name) => (component.properties.has(name) ? `${name}: { ${factors} }` : []));
  set(component, 'fitted', `{ source: "traces", ${fields.join(', ')} }`, 'the error of the flows that miss their traces');
}

function recordOf(endpoints: readonly Endpoint[], timeOf: (uses: readonly Use[]) => string): string {
  const [first] = endpoints;
  if (first && endpoints.length === 1) return timeOf(first.uses);
  const fields = endpoints.map(({ name, operation, uses }) => {
    const stated = operation ?? (uses.some(({ step }) => isStore(step.to)) ? 'read' : name);
    return `${name}: ${stated === name ? '' : `${stated} `}${timeOf(uses)}`;
  });
  return fields.join(', ').length <= WIDTH ? `{ ${fields.join(', ')} }` : `{\n    ${fields.join(',\n    ')}\n  }`;
}
