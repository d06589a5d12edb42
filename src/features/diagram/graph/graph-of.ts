import { aboutOf } from './providers.js';
import { bottleneckOf, assumptionsBehind } from '../../../analysis/measure/index.js';
import { ICONS } from '../../../catalogue/contracts/generated/icons.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import {
  encloses,
  isKind,
  isSketch,
  tagsSelectedBy,
  withVariant,
  type Architecture,
  type Component,
  type Fields,
  type Finding,
  type View,
} from '../../../model/index.js';
import { badgesOf, heatOf, describeSaturation } from '../drawing/badges.js';
import { describeMachines } from '../drawing/machines-text.js';
import { flowSummaries } from '../flow/summaries.js';
import { connectionsOf, deadLettersOf, referencesOf } from './connections.js';
import { boxNode, edgesToMembers, relationEdges, withBoxesAsMembers } from './drawn.js';
import { kindWords, type DiagramEdge, type DiagramGraph, type DiagramNode, type Problem } from './graph.js';
import { measuredOf } from './heat.js';
import { loadedComponents } from './loaded.js';
import { objectivesOf, type Objective } from './objectives.js';
import { placementOf } from './placement.js';
import { emptySystems, placesOf } from '../selection.js';
import { machinesFor } from './replicas.js';
import { withRegionRoles } from './region-roles.js';
import { withSketchLooks } from './sketch-looks.js';
import { withSupports } from './supporting.js';
import { pinSetsOf } from '../pins/pin-sets.js';
import { hasTag, selectionOf, withTaggedIds, withTags } from './tags.js';
import { technologyOf } from './technology.js';
import { withSystems } from './systems.js';
import { arrowKey, trafficOf } from './traffic.js';
import { writtenRegionsOf } from './written-places.js';
import { kindNamed } from '../../../catalogue/contracts/metrics/units.js';

export interface GraphOptions {
  /** Source of the metrics on the cards; null draws none. */
  readonly results: RunResults | null;
  readonly findings: readonly Finding[];
  /** Name of the view to draw. Null and unknown names draw the whole architecture. */
  readonly view: string | null;
  /** Gives metrics also to a sketch, and to cards that no load reaches. */
  readonly asksForMetrics?: boolean;
}

/** Builds the diagram of a view: its components with their metrics and problems, and the edges between them. */
export function graphOf(architecture: Architecture, { results: judged, findings, view: name, asksForMetrics }: GraphOptions): DiagramGraph {
  const results = isSketch(architecture) && !asksForMetrics ? null : judged;
  const view = withTaggedIds(architecture.views.find((each) => each.name === name) ?? null, architecture);
  const excludedTags = tagsSelectedBy(view?.properties.exclude);
  const grouped = withBoxesAsMembers(architecture);
  const { components } = grouped;
  const connections = connectionsOf(architecture);
  const references = [...referencesOf(architecture, connections), ...deadLettersOf(architecture, connections)];
  const relations = relationEdges(architecture.relations?.filter((each) => !hasTag(each, excludedTags)) ?? []);
  const edges = [...(excludedTags.size > 0 ? connectionsOf(architecture, excludedTags) : connections), ...references];
  const places = placesOf(components);

  // A component without a place that is only referred to (a dataset) is drawn in the place of the component that refers to it.
  const connected = new Set(connections.flatMap((edge) => [edge.from, edge.to]));
  for (const { from, to } of references) {
    if (places.get(to) === null && !connected.has(to) && connected.has(from)) places.set(to, places.get(from) ?? null);
  }

  const { shown, isSelected } = selectionOf(grouped, view, places, [...edges, ...edgesToMembers(relations, grouped)]);
  for (const [id, region] of writtenRegionsOf(architecture)) if (shown.has(region)) places.set(id, region);
  // A dead-letter queue on the brokers of its queue is drawn beside it. Inside, all messages would seem to pass through it.
  for (const {
    id,
    properties: { dead_letter: target },
  } of components) {
    if (typeof target === 'string' && places.get(target) === id) places.set(target, places.get(id) ?? null);
  }
  const byId = new Map(components.map((component) => [component.id, component]));
  const loaded = loadedComponents(architecture, connections, references);
  const traffic = trafficOf(architecture, results, loaded);
  const boxes = new Map(architecture.boxes?.map((box) => [box.id, box]));
  const visibleEdges = edges
    .filter((edge) => shown.has(edge.from) && shown.has(edge.to) && isSelected(edge))
    .map((edge): DiagramEdge => ({ ...edge, ...traffic.get(arrowKey(edge.from, edge.to, edge.mode)) }));
  const containers = new Set([...shown].map((id) => places.get(id) ?? null));
  const worstFinding = worstFindings(components, findings);
  const failing = objectivesOf(architecture, judged).filter(({ verdict }) => verdict === 'fails');
  const titleOf = (id: string): string => byId.get(id)?.title ?? byId.get(id)?.name ?? id;
  const callees = new Map<string, Set<string>>();
  for (const { from, to, mode } of visibleEdges) {
    if (mode === 'sync' || mode === 'async') callees.set(from, (callees.get(from) ?? new Set()).add(titleOf(to)));
  }

  const parentOf = (component: Component): string | null => {
    const place = places.get(component.id) ?? null;
    return place !== null && shown.has(place) ? place : null;
  };
  const nodes = components
    .filter((component) => shown.has(component.id))
    .map((component): DiagramNode => {
      const box = boxes.get(component.id);
      if (box) return boxNode(box, parentOf(component), titleOf, architecture);
      const metrics = results?.components[component.id]?.metrics;
      const shownMetrics = asksForMetrics || loaded.has(component.id) || heatOf(metrics) ? metrics : undefined;
      const problem = problemOf(
        worstFinding.get(component.id),
        failing.filter((each) => each.component === component.id),
      );
      const place = parentOf(component);
      const isAssumed = metrics !== undefined && assumptionsBehind(architecture, component.id).length > 0;
      const replicas = results?.components[component.id]?.scaledReplicas;
      const waits = bottleneckOf(results?.components[component.id]?.resources ?? [])?.waitsFor !== undefined;
      const node = {
        id: component.id,
        kind: component.kind,
        family: kindNamed(architecture, component.kind)?.family ?? '',
        icon: component.lineage.find((kind) => ICONS.has(kind)) ?? 'component',
        name: component.name,
        title: component.title,
        ...aboutOf(component, architecture),
        ...technologyOf(component, architecture),
        parent: place,
        container: containers.has(component.id) || isKind(component, 'region'),
        ...machinesFor(component, architecture, replicas !== undefined),
        badges: badgesOf(shownMetrics, isAssumed),
        ...(isAssumed && { assumed: true as const }),
        heat: heatOf(shownMetrics),
        measured: {
          ...measuredOf(metrics, results?.components[component.id]?.ownTime),
          ...(replicas !== undefined && { replicas }),
          ...(waits && { waits }),
        },
        ...tagsOf(component),
        problem: problem?.kind ?? null,
        ...(problem && { problemText: `${problem.kind === 'objective' ? 'expectation' : problem.kind}: ${problem.message}` }),
      };
      return {
        ...node,
        ...placementOf(architecture, component, replicas === undefined ? node.machines : Math.round(replicas)),
        description: describe(node, place === null ? null : titleOf(place), callsOf([...(callees.get(component.id) ?? [])])),
      };
    });
  const flowTitles = architecture.flows.flatMap(({ name: flow, title }) => (title === null ? [] : [[flow, title] as const]));
  const flowAbout = architecture.flows.flatMap(({ name: flow, about }) => (about ? [[flow, about] as const] : []));
  const framed = withSystems(placesFirst(nodes), { architecture: grouped, results, failing, empty: emptySystems(grouped, view, shown) });
  const drawn = new Set(framed.map(({ id }) => id));
  const graph = {
    title: titleFor(architecture, view),
    direction: directionOf(view),
    nodes: framed,
    edges: [...visibleEdges, ...relations.filter((edge) => drawn.has(edge.from) && drawn.has(edge.to) && isSelected(edge))],
    ...pinSetsOf(architecture, view),
    ...(flowTitles.length > 0 && { flowTitles }),
    ...(flowAbout.length > 0 && { flowAbout }),
    ...(architecture.flows.length > 0 && { flows: flowSummaries(architecture, judged) }),
  };
  return withSupports(withRegionRoles(withTags(withSketchLooks(graph, architecture), architecture), architecture), architecture, view);
}

function titleFor(architecture: Architecture, view: View | null): string {
  return withVariant(view ? (view.title ?? view.name) : architecture.title, architecture);
}

function directionOf(view: View | null): DiagramGraph['direction'] {
  const direction = view?.properties.direction;
  return direction === 'right' || direction === 'down' || direction === 'left' || direction === 'up' ? direction : 'auto';
}

/** Sorts in source order, but puts each place before its contents. */
function placesFirst(nodes: readonly DiagramNode[]): DiagramNode[] {
  const byId = new Map(nodes.map((node) => [node.id, node]));
  const ordered = new Set<DiagramNode>();
  for (const node of nodes) {
    const chain: DiagramNode[] = [];
    for (let at: DiagramNode | undefined = node; at && !ordered.has(at); at = at.parent === null ? undefined : byId.get(at.parent))
      chain.push(at);
    for (const each of chain.reverse()) ordered.add(each);
  }
  return [...ordered];
}

function tagsOf({ properties: { tags } }: Component): Pick<DiagramNode, 'tags'> {
  if (typeof tags !== 'object' || Array.isArray(tags)) return {};
  const texts = Object.entries(tags as Fields).flatMap(([name, value]) => (typeof value === 'string' ? [`${name}: ${value}`] : []));
  return texts.length > 0 ? { tags: texts } : {};
}

interface DescribedProblem {
  readonly kind: Problem;
  readonly message: string;
}

function problemOf(finding: Finding | undefined, failing: readonly Objective[]): DescribedProblem | null {
  if (finding?.severity === 'error') return { kind: 'error', message: finding.message };
  if (failing.length > 0) return { kind: 'objective', message: failing.map(({ text }) => `${text} fails`).join(', ') };
  return finding ? { kind: 'warning', message: finding.message } : null;
}

/** A mark on many cards for the same reason would hide the other marks. */
function markedBy(finding: Finding): Finding[] {
  const { grouped, related = [] } = finding;
  if (!grouped) return [finding];
  return related.length > 3 ? [] : related.map((each) => ({ ...finding, ...each }));
}

/** Finds the worst finding of each component. A finding in a nested component belongs to the nested one. */
function worstFindings(components: readonly Component[], findings: readonly Finding[]): Map<string, Finding> {
  const worst = new Map<string, Finding>();
  for (const finding of findings.flatMap(markedBy)) {
    if (finding.reminder || (finding.severity !== 'error' && finding.severity !== 'warning')) continue;
    let inner: Component | null = null;
    for (const component of components) {
      if (encloses(component.source, finding.source) && (!inner || encloses(inner.source, component.source))) inner = component;
    }
    if (!inner) continue;
    const previous = worst.get(inner.id);
    if (!previous || (previous.severity === 'warning' && finding.severity === 'error')) worst.set(inner.id, finding);
  }
  return worst;
}

function callsOf(callees: readonly string[]): string | null {
  if (callees.length === 0) return null;
  const listed = callees.slice(0, 5).join(', ');
  return `calls ${callees.length > 5 ? `${listed} and ${(callees.length - 5).toString()} more` : listed}`;
}

/** Text alternative of a node: "Shop API, app server, 20 machines, in virginia, saturation 61% (cpu), p99 28ms, calls Orders." */
function describe(node: Omit<DiagramNode, 'description'>, place: string | null, calls: string | null): string {
  return [
    node.title ?? node.name,
    kindWords(node.kind),
    ...[node.about?.technology, node.engine].filter(
      (text, index, all): text is string => text !== undefined && all.indexOf(text) === index,
    ),
    ...describeMachines(node),
    ...(place === null ? [] : [`in ${place}`]),
    ...describeSaturation(node),
    ...node.badges.map((badge) => `${badge.title} ${badge.text}`),
    ...(node.assumed ? ['the numbers rest on assumptions'] : []),
    ...(node.problemText === undefined ? [] : [node.problemText]),
    ...(calls === null ? [] : [calls]),
  ].join(', ');
}
