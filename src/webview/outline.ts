import { batch, signal } from '@preact/signals';
import {
  collapse,
  contentsOf,
  innermostPlaces,
  isGroup,
  pathTo,
  placesToCollapse,
  withGroups,
  withMarks,
  type DiagramGraph,
  type DiagramNode,
  type Grouping,
} from '../diagram/index.js';
import type { State } from './messages.js';

export type SavedOutline = Pick<State, 'inside' | 'collapsed' | 'grouped' | 'supporting'>;

/** The part of a graph that the panel shows. */
export interface Part {
  /** The graph to draw. */
  readonly graph: DiagramGraph;
  /** The same graph with the contents of its collapsed places. */
  readonly expanded: DiagramGraph;
  readonly collapsed: ReadonlySet<string>;
}

/** Decides which part of a graph is shown: its groups, its collapsed places, and the place that is shown on its own. */
export class Outline {
  /** Path to the place that is shown on its own, outermost first; empty while everything is shown. */
  readonly inside = signal<readonly DiagramNode[]>([]);
  readonly collapsed = signal<ReadonlySet<string>>(new Set());
  /** Criterion of the groups; null without groups. */
  readonly grouping = signal<Grouping | null>(null);
  /** True when alerts, backups, datasets and telemetry have cards instead of marks. */
  readonly supporting = signal(false);
  #isGrouped = false;
  #source: DiagramGraph | null = null;
  /** The graph with its groups. */
  #graph: DiagramGraph | null = null;
  #nodes = new Map<string, DiagramNode>();

  /** @param changed - Called when the user has chosen another part. */
  constructor(private readonly changed: () => void) {}

  get saved(): SavedOutline {
    return {
      inside: this.inside.value.at(-1)?.id ?? null,
      collapsed: [...this.collapsed.value],
      grouped: this.#isGrouped,
      ...(this.supporting.value && { supporting: true }),
    };
  }

  /** Starts with another document or view. A crowded one is grouped, and a large one has collapsed places. */
  open(source: DiagramGraph, saved: SavedOutline | null): void {
    this.supporting.value = saved?.supporting === true;
    this.#isGrouped = saved?.collapsed ? saved.grouped === true : withGroups(withMarks(source)).by !== null;
    const graph = this.#setSource(source);
    batch(() => {
      this.collapsed.value = saved?.collapsed ? new Set(saved.collapsed) : placesToCollapse(graph);
      this.inside.value = saved?.inside == null ? [] : pathTo(graph, saved.inside);
    });
  }

  /** Continues with an edited graph. A group that is new is expanded, because the user is working on it. */
  update(source: DiagramGraph): void {
    const graph = this.#setSource(source);
    const place = this.inside.value.at(-1)?.id;
    // When the place no longer exists, the whole diagram is shown.
    if (place !== undefined) this.inside.value = pathTo(graph, place);
  }

  get part(): Part | null {
    if (!this.#graph) return null;
    const place = this.inside.value.at(-1)?.id;
    const expanded = place === undefined ? this.#graph : contentsOf(this.#graph, place);
    const collapsed = this.collapsed.value;
    return { graph: collapse(expanded, collapsed), expanded, collapsed };
  }

  /** Collapses or expands a place. */
  toggle(place: string): void {
    const { value: before } = this.collapsed;
    this.#setCollapsed(before.has(place) ? [...before].filter((each) => each !== place) : [...before, place]);
  }

  /** Expands all places, or collapses the innermost ones when all are expanded. */
  toggleAll(): void {
    if (this.#graph) this.#setCollapsed(this.collapsed.value.size > 0 ? [] : innermostPlaces(this.#graph));
  }

  /** Adds collapsed groups, or removes all groups. */
  toggleGroups(): void {
    if (!this.#source) return;
    this.#isGrouped = this.grouping.value === null;
    this.update(this.#source);
    this.#setCollapsed([...[...this.collapsed.value].filter((id) => !isGroup(id)), ...[...this.#nodes.keys()].filter(isGroup)]);
  }

  /** True when the design has components that can be marks. */
  get hasSupporting(): boolean {
    return this.#source?.nodes.some(({ supports }) => supports) === true;
  }

  toggleSupporting(): void {
    this.supporting.value = !this.supporting.value;
    if (this.#source) this.update(this.#source);
    this.changed();
  }

  /** Shows only the contents of a place, or everything for null. A group is collapsed again when the user leaves it. */
  enter(place: string | null): void {
    if (!this.#graph) return;
    this.inside.value = place === null ? [] : pathTo(this.#graph, place);
    this.#setCollapsed([...this.collapsed.value].filter((each) => each !== place || isGroup(each)));
  }

  /** Expands the places that hide a component. With `isolates`, the outermost of them is shown on its own. */
  expandTo(id: string, isolates: boolean): void {
    if (this.#graph?.hidden?.some((node) => node.id === id)) this.toggleSupporting();
    if (isolates && this.shownAs(id) !== id) this.enter(this.shownAs(id));
    if (this.shownAs(id) === id) return;
    const places = this.#placesOf(id);
    this.#setCollapsed([...this.collapsed.value].filter((each) => !places.includes(each)));
  }

  /** The node that stands for a component: the outermost collapsed place around it, or the component itself. */
  shownAs(id: string): string {
    const host = this.#graph?.hidden?.find((node) => node.id === id)?.supports?.of.find((each) => this.#nodes.has(each));
    if (host !== undefined) return this.shownAs(host);
    return this.#placesOf(id).findLast((place) => this.collapsed.value.has(place)) ?? id;
  }

  /** The component of the source that a node stands for: the first member of a group, or the node itself. */
  componentOf(id: string): string {
    return isGroup(id) ? (this.#graph?.nodes.find(({ parent }) => parent === id)?.id ?? id) : id;
  }

  /** True for a place, expanded or collapsed. */
  isPlace(id: string): boolean {
    return this.#nodes.get(id)?.container ?? false;
  }

  /** The places around a node within the shown part, innermost first. */
  #placesOf(id: string): string[] {
    const [places, shown]: [string[], string | undefined] = [[], this.inside.value.at(-1)?.id];
    const parentOf = (node: string): string | null => this.#nodes.get(node)?.parent ?? null;
    for (let at = parentOf(id); at !== null && at !== shown && !places.includes(at); at = parentOf(at)) places.push(at);
    return places;
  }

  #setSource(source: DiagramGraph): DiagramGraph {
    const marked = this.supporting.value ? source : withMarks(source);
    const { graph, by } = this.#isGrouped ? withGroups(marked, true) : { graph: marked, by: null };
    this.#source = source;
    this.#graph = graph;
    this.#nodes = new Map(graph.nodes.map((node) => [node.id, node]));
    this.grouping.value = by;
    return graph;
  }

  #setCollapsed(places: Iterable<string>): void {
    this.collapsed.value = new Set(places);
    this.changed();
  }
}
