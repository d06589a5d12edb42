import { sum } from '../../../base/index.js';
import { lengthOfFault } from '../../../analysis/measure/index.js';
import type { Fault, RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { formatQuantity } from '../../../model/index.js';
import { describeSaturation, lagBadge, machinesUp, metricText } from '../drawing/badges.js';
import { FAILING_ERRORS, hasMetrics, kindWords, type Badge, type DiagramEdge, type DiagramGraph, type DiagramNode } from './graph.js';

/** Timeline of a simulation run, for replay in a diagram. */
export interface RunPlayback {
  /** Scenario name, such as `primary_lost`, or the architecture's name for a run without a scenario. */
  readonly title: string;
  /** Title of the scenario; absent without one. */
  readonly caption?: string;
  /** Seconds between two points. `points` is their number. */
  readonly step: number;
  readonly points: number;
  readonly faults: readonly Fault[];
  readonly components: readonly ComponentTimeline[];
  readonly flows: readonly FlowTimeline[];
  /** Absent in runs that were stored without them. */
  readonly calls?: readonly CallTimeline[];
  /** Absent in a run without expectations. */
  readonly verdict?: PlaybackVerdict;
}

/** The worst expectation of a run, with its flow or component, and the component of its cause. */
interface PlaybackVerdict {
  readonly passed: boolean | null;
  readonly subject: string | null;
  readonly cause?: string;
}

interface CallTimeline {
  /** The id of the edge, such as `web -> db`. */
  readonly id: string;
  /** Tries per second, and the ratio of failed ones. `errors` is absent when none fails. */
  readonly rate: readonly (number | null)[];
  readonly errors?: readonly (number | null)[];
}

interface FlowTimeline {
  readonly name: string;
  /** Ratio of failed requests at each point. */
  readonly errors: readonly (number | null)[];
  /** 99th percentile of the latency in seconds, and successful requests per second. */
  readonly p99?: readonly (number | null)[];
  readonly throughput?: readonly (number | null)[];
}

interface ComponentTimeline {
  readonly id: string;
  /** Utilisation at each point, 0 to 1. */
  readonly utilisation: readonly (number | null)[];
  /** Saturation at each point, and the fullest resource of the run. */
  readonly saturation?: readonly (number | null)[];
  readonly resource?: string;
  /** For a source of several flows: the ratio of all its requests that fail. */
  readonly errors?: readonly (number | null)[];
  /** For a queue: the consumer lag at each point. */
  readonly lag?: readonly (number | null)[];
  /** Number of waiting requests at each point. */
  readonly queue: readonly (number | null)[];
  /** Number of stopped machines at each point; absent when none ever is. */
  readonly down?: readonly (number | null)[];
  /** Mean latency in seconds at each point, with the calls that timed out. `usual` is its mean before the first fault. */
  readonly latency?: readonly (number | null)[];
  readonly usual?: number;
}

/** The editor adds the titles of a design to its results. */
interface Titled {
  readonly titles?: { readonly scenarios: readonly (readonly [name: string, title: string | null])[] };
}

/** Extracts the timeline of a run; null when the results have none. */
export function playbackOf({
  architecture,
  scenario,
  timeline,
  faults,
  components,
  flows,
  titles,
  expectations,
}: RunResults & Titled): RunPlayback | null {
  if (!timeline) return null;
  const calm = Math.floor(Math.min(...faults.map(({ at }) => at)) / timeline.step);
  const timelines = Object.keys(components).flatMap((id) => {
    const utilisation = timeline.series[`components.${id}.utilisation`];
    const down = timeline.series[`components.${id}.machines_down`];
    const queue = timeline.series[`components.${id}.queue_length`] ?? [];
    const latency = timeline.series[`components.${id}.mean`];
    const before = latency?.slice(0, calm).filter((each) => each !== null) ?? [];
    const usual = before.length > 0 && { usual: before.reduce((sum, each) => sum + each, 0) / before.length };
    const [saturation, lag, errors] = ['saturation', 'lag', 'errors'].map((metric) => timeline.series[`components.${id}.${metric}`]);
    const resource = components[id]?.metrics.saturation?.resource;
    const load = { ...(saturation && { saturation }), ...(saturation && resource !== undefined && { resource }), ...(lag && { lag }) };
    if (!utilisation && !latency && !saturation && !lag && !errors) return [];
    return [
      {
        id,
        utilisation: utilisation ?? [],
        ...load,
        queue,
        ...(errors && { errors }),
        ...(down && { down }),
        ...(latency && { latency }),
        ...usual,
      },
    ];
  });
  const calls = Object.entries(timeline.series).flatMap(([name, rate]) => {
    const id = /^calls\.(.+)\.rate$/.exec(name)?.[1];
    const errors = timeline.series[`calls.${id ?? ''}.errors`];
    return id === undefined ? [] : [{ id, rate, ...(errors && { errors }) }];
  });
  const flowTimelines = Object.keys(flows).map((name) => {
    const [errors = [], p99 = [], throughput = []] = ['errors', 'p99', 'throughput'].map(
      (metric) => timeline.series[`flows.${name}.${metric}`],
    );
    return { name, errors, p99, throughput };
  });
  const points = Math.max(0, ...Object.values(timeline.series).map((values) => values.length));
  const caption = titles?.scenarios.find(([name]) => name === scenario)?.[1];
  const verdict = worstVerdict(expectations);
  return points === 0
    ? null
    : {
        title: scenario ?? architecture,
        ...(caption && { caption }),
        step: timeline.step,
        points,
        faults,
        components: timelines,
        flows: flowTimelines,
        ...(calls.length > 0 && { calls }),
        ...(verdict && { verdict }),
      };
}

function worstVerdict(expectations: RunResults['expectations']): PlaybackVerdict | undefined {
  const [worst] = [false, null, true].flatMap((outcome) => expectations.filter(({ passed }) => passed === outcome));
  if (!worst) return undefined;
  const { passed, subject = null, cause } = worst;
  return { passed, subject, ...(cause && 'component' in cause && { cause: cause.component }) };
}

/** Shorter queues than this are shown as empty. */
const WAITING = 0.5;
/** A latency of this multiple of the usual one is marked. */
const SLOWED = 2;

/**
 * Shows the state at one point of a run: saturation, latency, queue length, stopped machines and active faults of each component, the
 * traffic of each edge, and the errors and the p99 of the flows. The layout stays the same. An outdated run has no counts of machines.
 */
export function atPoint(graph: DiagramGraph, playback: RunPlayback, point: number, isOutdated = false): DiagramGraph {
  const timelines = new Map(playback.components.map((each) => [each.id, each]));
  const active = activeFaults(playback, point);
  const errors = new Map(playback.flows.map((flow) => [flow.name, flow.errors[point]]));
  const worstOf = (flows: readonly string[]): number => Math.max(0, ...flows.map((flow) => errors.get(flow) ?? 0));
  const p99 = new Map(playback.flows.map((flow) => [flow.name, flow.p99?.[point] ?? 0]));
  const sources = flowsBySource(graph);
  const calls = new Map(playback.calls?.map((each) => [each.id, each]));
  const ids = new Set(graph.edges.map(({ id }) => id));
  const edges = graph.edges.map((edge): DiagramEdge => {
    // A queue waits for its consumer, so a delivery is a synchronous call whatever its arrow is.
    const delivery = `${edge.from} -> ${edge.to}`;
    const own = calls.get(edge.id) ?? (edge.mode === 'async' && !ids.has(delivery) ? calls.get(delivery) : undefined);
    // The mean rates of the run do not apply to one moment.
    if (!own) return { ...edge, rate: null, errors: null, flowErrors: worstOf(edge.flows) };
    return { ...edge, rate: own.rate[point] ?? null, errors: own.errors?.[point] ?? 0 };
  });
  const incoming = Map.groupBy(edges, ({ to }) => to);
  const nodeAt = (node: DiagramNode): DiagramNode => {
    const timeline = timelines.get(node.id);
    const faults = active.filter(({ component }) => component === (node.system?.id ?? node.id)).map(({ text }) => text);
    const problem = faults.length > 0 ? 'error' : null;
    const name = [node.title ?? node.name, kindWords(node.kind)];
    // The latency of a source would mix its flows.
    if (!timeline || (timeline.utilisation.length === 0 && sources.has(node.id))) {
      const blank: DiagramNode = { ...withoutMetrics(node), problem, problemText: undefined, description: [...name, ...faults].join(', ') };
      const flows = sources.get(node.id)?.filter((flow) => errors.get(flow) != null) ?? [];
      const slowest = Math.max(0, ...flows.map((flow) => p99.get(flow) ?? 0));
      const failed = { worst: worstOf(flows), all: flows.length > 1 ? (timeline?.errors?.[point] ?? null) : worstOf(flows) };
      return flows.length > 0 ? withOutcome(blank, failed, slowest > 0 ? slowest : null, flows.length) : blank;
    }
    const utilisation = timeline.utilisation[point] ?? null;
    const { resource } = timeline;
    const ratio = Math.max(0, timeline.saturation?.[point] ?? utilisation ?? 0);
    const waiting = timeline.queue[point] ?? 0;
    const queue = formatQuantity(waiting < WAITING ? 0 : Math.round(waiting), 'number');
    // A card without a bar stays without one: a new bar would change the layout.
    const heat = node.heat === null ? null : Math.min(1, ratio);
    const down = timeline.down?.[point] ?? 0;
    const stopped =
      down > 0
        ? { ...machinesUp(node.machines ?? 1, down), ...(isOutdated && { text: `${formatQuantity(down, 'number', 2)} down` }) }
        : null;
    const latency = latencyBadge(timeline, point);
    const showsLatency = latency !== null && (latency.level !== 'plain' || waiting < WAITING);
    const lag = lagAt(timeline, point);
    const failed = errorBadge(incoming.get(node.id) ?? []);
    const badge: Badge =
      stopped ?? lag ?? failed ?? (showsLatency ? latency : { title: 'queue', text: queue, level: waiting < WAITING ? 'plain' : 'busy' });
    const isDown = down >= (node.machines ?? 1) && stopped !== null;
    const saturation = { ratio, ...(resource !== undefined && { resource }) };
    const measured = heat === null || isDown ? NOT_MEASURED : { ...NOT_MEASURED, utilisation, saturation };
    const load = isDown ? [] : [...describeSaturation({ heat, measured }), lag ? `lag ${lag.text}` : `queue ${queue}`];
    const state = [
      ...(stopped ? [stopped.text] : []),
      ...load,
      ...(failed && !isDown ? [`errors ${failed.text}`] : []),
      ...(latency && latency.text !== '–' ? [`mean latency ${latency.text}`] : []),
    ];
    return {
      ...node,
      heat,
      measured,
      ...(isOutdated && { isOutdated }),
      ...(stopped && { machinesDown: down }),
      ...(isDown && heat !== null && { heat: 0, heatText: '–' }),
      // The other badges hold metrics of the whole run, so they are left out.
      badges: hasMetrics(node) ? [badge] : [],
      problem,
      problemText: undefined,
      description: [...name, ...state, ...faults].join(', '),
    };
  };
  return { ...graph, nodes: graph.nodes.map(nodeAt), ...(graph.hidden && { hidden: graph.hidden.map(nodeAt) }), edges };
}

/** A lag is marked when it is this number of messages above a multiple of that at the start of the run. */
const BEHIND = 10;
/** Points at the start of a run in which the consumers take up their work. */
const STARTING = 5;

/** Null for a component without consumers. */
function lagAt({ lag }: ComponentTimeline, point: number): Badge | null {
  if (!lag) return null;
  const usual = Math.max(0, ...lag.slice(0, STARTING).map((each) => each ?? 0));
  const messages = lag[point] ?? 0;
  return lagBadge(messages, messages > SLOWED * usual + BEHIND ? 'bad' : 'plain');
}

/** Null unless the calls to a component fail as often as those of a red edge. */
function errorBadge(calls: readonly DiagramEdge[]): Badge | null {
  const failures = sum(calls.map(({ rate, errors }) => (rate ?? 0) * (errors ?? 0)));
  const value = failures && failures / sum(calls.map(({ rate }) => rate ?? 0));
  return value < FAILING_ERRORS ? null : { title: 'errors', text: metricText({ value, unit: 'ratio' }), level: 'bad' };
}

/** Null for a run without latencies. */
function latencyBadge({ latency, usual = Infinity }: ComponentTimeline, point: number): Badge | null {
  if (!latency) return null;
  const value = latency[point] ?? null;
  const level = value !== null && value > SLOWED * usual ? 'busy' : 'plain';
  return { title: 'mean', text: metricText({ value, unit: 's' }), level, latency: 'mean' };
}

export const NOT_MEASURED: DiagramNode['measured'] = { utilisation: null, latency: null, errors: null, cost: null };

/** The flows that start at each node. */
export function flowsBySource({ edges }: DiagramGraph): ReadonlyMap<string, readonly string[]> {
  const sources = new Map<string, readonly string[]>();
  for (const { from, steps = [] } of edges)
    for (const { flow, at } of steps) if (at === 1) sources.set(from, [...(sources.get(from) ?? []), flow]);
  return sources;
}

/** Hides the metrics of the steady state, and keeps their space. */
function withoutMetrics(node: DiagramNode): DiagramNode {
  const badges = node.badges.slice(0, 1).map(({ title }) => ({ title, text: '–', level: 'plain' as const }));
  return { ...node, badges, measured: NOT_MEASURED, ...(node.heat === null ? {} : { heat: 0, heatText: '–' }) };
}

/** The error ratio of the worst flow of a source, and that of all its requests, where the run has it. */
interface SourceErrors {
  readonly worst: number;
  readonly all: number | null;
}

/** Shows the errors of a source while one of its flows fails, and otherwise their highest p99. */
function withOutcome(node: DiagramNode, { worst, all }: SourceErrors, p99: number | null, flows: number): DiagramNode {
  const isFailing = worst >= FAILING_ERRORS;
  const errors = all ?? worst;
  // A small card shortens the title, so the sign of a bound belongs to the value.
  const ratio = `${all === null ? '≤' : ''}${metricText({ value: errors, unit: 'ratio' })}`;
  const [title, text] = errors === 0 ? ['', 'no errors'] : ['errors', ratio];
  const latency = p99 === null ? null : { title: 'p99', text: `${flows > 1 ? '≤' : ''}${metricText({ value: p99, unit: 's' })}` };
  const badge: Badge = {
    ...(isFailing || !latency ? { title, text } : { ...latency, latency: 'p99' }),
    level: isFailing ? 'bad' : 'plain',
  };
  return {
    ...node,
    badges: node.badges.map(() => badge),
    measured: { ...NOT_MEASURED, errors, latency: p99 },
    problem: isFailing ? 'error' : node.problem,
    description: `${node.description}, ${`${title} ${text}`.trim()}${latency ? `, ${latency.title} ${latency.text}` : ''}`,
  };
}

/** The point with the most errors, then the most stopped machines, then the highest saturation. Of equal points, the middle one. */
export function worstPoint({ points, flows, components }: RunPlayback): number {
  const criteria: readonly ((point: number) => number)[] = [
    // Steps of errors keep noise from deciding.
    (point) => sum(flows.map(({ errors }) => Math.floor((errors[point] ?? 0) / FAILING_ERRORS))),
    (point) => sum(components.map(({ down }) => down?.[point] ?? 0)),
    (point) => Math.max(0, ...components.map(({ utilisation, saturation = utilisation }) => saturation[point] ?? 0)),
  ];
  let worst = Array.from({ length: points }, (_, point) => point);
  for (const criterion of criteria) {
    const values = worst.map(criterion);
    const highest = values.reduce((most, value) => Math.max(most, value), 0);
    worst = worst.filter((_, index) => values[index] === highest);
  }
  return worst[Math.floor(worst.length / 2)] ?? 0;
}

/** A run whose expectations all hold opens at its end, with the recovered state. Any other opens at its worst point. */
export function openingPoint(playback: RunPlayback): number {
  return playback.verdict?.passed === true && playback.faults.length > 0 ? playback.points - 1 : worstPoint(playback);
}

/** Faults that are active at a point. */
export function activeFaults({ faults, step }: RunPlayback, point: number): readonly Fault[] {
  const from = point * step;
  return faults.filter((fault) => fault.at < from + step && from < fault.at + Math.max(step, lengthOfFault(fault)));
}
