import { measureCalls } from '../../../analysis/measure/index.js';
import { isSketch, withVariant, type Architecture, type Flow } from '../../../model/index.js';
import { ICONS } from '../../../catalogue/contracts/generated/icons.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import type { DiagramGraph } from '../graph/graph.js';
import { technologyOf } from '../graph/technology.js';
import { arrowKey } from '../graph/traffic.js';
import type { FlowDetail, Participant } from './flow.js';
import { flowGraph, withFlowMetrics } from './flow-graph.js';
import { callsInOrder, rowsOf } from './rows.js';
import { flowSummaries, timeOf } from './summaries.js';
import { kindNamed } from '../../../catalogue/contracts/metrics/units.js';

/** The sequence and the metrics of a flow that the design has. Without results, and in a sketch, all metrics are unknown. */
export function flowDetailOf(architecture: Architecture, name: string, judged: RunResults | null): FlowDetail {
  const results = isSketch(architecture) ? null : judged;
  const flow = architecture.flows.find((each) => each.name === name);
  const summary = flowSummaries(architecture, judged).find((each) => each.name === name);
  if (!flow || !summary) throw new RangeError(`the design has no flow ${name}`);
  const calls = callsInOrder(flow.steps);
  const edges = [...Map.groupBy(calls, ({ from, to, mode }) => arrowKey(from, to, mode)).values()];
  const callees = [...Map.groupBy(calls, ({ to }) => to)];
  const groups = [...calls.map((call) => [call]), ...edges, ...callees.map(([, each]) => each)];
  const measures = (results && measureCalls(architecture, groups)) ?? [];
  const rows = rowsOf(flow, { architecture, results, measures: new Map(calls.map((call, index) => [call, measures[index]])) });
  return {
    design: withVariant(architecture.title, architecture),
    summary,
    participants: participantsOf(flow, rows, architecture),
    rows,
    edges: edges.flatMap(([call], index) => {
      const measure = measures[calls.length + index];
      return call && measure ? { from: call.from, to: call.to, mode: call.mode, rate: measure.rate, errors: measure.errors } : [];
    }),
    latencies: callees.map(([id], index) => [id, timeOf(measures[calls.length + edges.length + index]?.latency.p99)]),
  };
}

/** The part of a graph that a flow uses, with the metrics of that flow. Without a flow, the whole graph. */
export function onlyFlow(
  graph: DiagramGraph,
  flow: string | undefined,
  architecture: Architecture,
  results: RunResults | null,
): DiagramGraph {
  return flow === undefined ? graph : withFlowMetrics(flowGraph(graph, flow), flowDetailOf(architecture, flow, results));
}

function participantsOf({ origin }: Flow, rows: FlowDetail['rows'], architecture: Architecture): Participant[] {
  const ids = new Set([origin, ...rows.flatMap((row) => (row.row === 'call' ? [row.from, row.to] : []))]);
  const participants = [...ids].map((id): Participant => {
    const component = componentAt(architecture, id);
    const { kind = '', lineage = [], title = null } = component ?? {};
    const picture = component ? technologyOf(component, architecture).picture : undefined;
    const icon = lineage.find((each) => ICONS.has(each)) ?? 'component';
    return {
      id,
      kind,
      family: kindNamed(architecture, kind)?.family ?? '',
      icon,
      ...(picture !== undefined && { picture }),
      title: title === null || title.trim() === '' ? id : title,
    };
  });
  // A sequence has no places that tell equal titles apart.
  const byTitle = Map.groupBy(participants, ({ title }) => title);
  return participants.map((each) => (byTitle.get(each.title)?.length === 1 ? each : { ...each, title: `${each.title} (${each.id})` }));
}
