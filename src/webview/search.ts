import { computed, effect, signal } from '@preact/signals';
import { isGroup, type DiagramEdge, type DiagramGraph, type FlowCall } from '../diagram/index.js';
import type { Highlight } from './marks.js';
import type { Session } from './session.js';

/** One call of the selected flow, with its edge. */
export interface Step extends FlowCall {
  readonly edge: DiagramEdge;
}

/** Search and filters of the diagram: query, flow, kind and tag. */
export class Search {
  readonly query = signal('');
  readonly flow = signal<string | null>(null);
  readonly kind = signal<string | null>(null);
  readonly tag = signal<string | null>(null);
  /** Index of the match last visited. */
  readonly matchIndex = signal(-1);
  /** Index of the current call of the flow; -1 shows the whole flow. */
  readonly stepIndex = signal(-1);
  /** Calls of the flow in execution order; empty without a flow. */
  readonly steps;
  /** Current call of the flow; null while the whole flow is shown. */
  readonly step;
  readonly flows;
  readonly flowTitles;
  /** Documentation of the chosen flow. */
  readonly flowAbout;
  readonly kinds;
  readonly tags;
  /** Ids of the matching components in source order; empty without a query or filter. */
  readonly matches;
  readonly highlight;

  constructor(session: Session) {
    const graph = computed(() => session.laidOut.value?.graph ?? null);
    // Components in collapsed places are found too.
    const all = computed(() => session.part.value?.expanded ?? null);
    this.flowTitles = computed(() => all.value?.flowTitles);
    this.flowAbout = computed(() => all.value?.flowAbout?.find(([name]) => name === this.flow.value)?.[1]);
    this.flows = computed(() => [...new Set(all.value?.edges.flatMap(({ flows }) => flows) ?? [])]);
    this.kinds = computed(() => [...new Set(all.value?.nodes.flatMap(({ id, kind }) => (isGroup(id) ? [] : [kind])) ?? [])].sort());
    this.tags = computed(() => [...new Set(all.value?.nodes.flatMap(({ tags = [] }) => tags) ?? [])].sort());
    const hasFilter = computed(() => this.query.value.trim() !== '' || this.kind.value !== null || this.tag.value !== null);
    this.matches = computed(() =>
      all.value && hasFilter.value ? findNodes(all.value, this.query.value, this.kind.value, this.tag.value) : [],
    );
    this.steps = computed(() => stepsOf(graph.value, this.flow.value));
    this.step = computed(() => this.steps.value[this.stepIndex.value] ?? null);
    this.highlight = computed((): Highlight | null => {
      if (!graph.value) return null;
      const shown = this.matches.value.map((id) => session.outline.shownAs(id));
      if (!this.step.value) return highlightMatches(graph.value, shown, hasFilter.value, this.flow.value);
      return highlightStep(graph.value, this.step.value.edge, this.steps.value.slice(0, this.stepIndex.value));
    });
    // Another flow starts at its beginning.
    this.flow.subscribe(() => {
      this.stepIndex.value = -1;
    });
    // A filter is removed when its flow, kind or tag is no longer in the diagram.
    for (const [chosen, available] of [
      [this.flow, this.flows],
      [this.kind, this.kinds],
      [this.tag, this.tags],
    ] as const) {
      effect(() => {
        if (chosen.value !== null && !available.value.includes(chosen.value)) chosen.value = null;
      });
    }
  }

  /** Moves to the next or the previous call. Before the first and after the last call the whole flow is shown. */
  moveStep(delta: 1 | -1): void {
    const { length } = this.steps.value;
    this.stepIndex.value = ((this.stepIndex.value + 1 + delta + length + 1) % (length + 1)) - 1;
  }

  /** Moves to the next or the previous match; null without matches. */
  next(delta: 1 | -1): string | null {
    const { value: matches } = this.matches;
    if (matches.length === 0) return null;
    this.matchIndex.value = (this.matchIndex.value + delta + matches.length) % matches.length;
    return matches[this.matchIndex.value] ?? null;
  }
}

function findNodes({ nodes, hidden = [] }: DiagramGraph, query: string, kindFilter: string | null, tagFilter: string | null): string[] {
  const searched = query.trim().toLowerCase();
  return [...nodes, ...hidden]
    .filter(({ id }) => !isGroup(id))
    .filter(({ kind, tags = [] }) => (kindFilter === null || kind === kindFilter) && (tagFilter === null || tags.includes(tagFilter)))
    .filter(({ id, name, title, kind, about }) =>
      [id, name, title ?? '', about?.technology ?? '', kind.replaceAll('_', ' '), kind].some((text) =>
        text.toLowerCase().includes(searched),
      ),
    )
    .map(({ id }) => id);
}

/**
 * Highlights the edges of a flow with their ends, or the matches of a query. With both, the intersection is highlighted. Enclosing places
 * stay visible.
 */
function highlightMatches(graph: DiagramGraph, matches: readonly string[], hasFilter: boolean, flow: string | null): Highlight | null {
  if (!hasFilter && flow === null) return null;
  const edges = graph.edges.filter(({ flows }) => flow === null || flows.includes(flow));
  const connected = new Set(edges.flatMap(({ from, to }) => [from, to]));
  const chosen = withPlaces(graph, !hasFilter ? connected : matches.filter((id) => flow === null || connected.has(id)));
  const highlighted = edges.filter(({ from, to }) => chosen.has(from) && chosen.has(to));
  return { nodes: chosen, edges: new Set(highlighted.map(({ id }) => id)) };
}

/** Highlights one call with its ends. Earlier calls stay normal, and later ones are dimmed. */
function highlightStep(graph: DiagramGraph, { id, from, to }: DiagramEdge, before: readonly Step[]): Highlight {
  const nodes = withPlaces(graph, [from, to, ...before.flatMap(({ edge }) => [edge.from, edge.to])]);
  return { nodes, edges: new Set([id]), visited: new Set(before.map(({ edge }) => edge.id)) };
}

/** Components with all enclosing places. */
function withPlaces(graph: DiagramGraph, components: Iterable<string>): ReadonlySet<string> {
  const allIds = new Set(components);
  const parents = new Map(graph.nodes.map(({ id, parent }) => [id, parent]));
  for (const id of [...allIds]) for (let at = parents.get(id) ?? null; at !== null; at = parents.get(at) ?? null) allIds.add(at);
  return allIds;
}

function stepsOf(graph: DiagramGraph | null, flow: string | null): readonly Step[] {
  if (!graph || flow === null) return [];
  return graph.edges
    .flatMap((edge) => (edge.steps ?? []).filter((call) => call.flow === flow).map((call) => ({ ...call, edge })))
    .sort((a, b) => a.at - b.at);
}
