import { batch, signal } from '@preact/signals';
import {
  aroundSystem,
  closedSystems,
  collapse,
  deploymentOf,
  levelsOf,
  openingLevel,
  pathToSystem,
  systemsIn,
  withHidden,
  type DiagramLevel,
  type Hidden,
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
} from '../../../features/diagram/index.js';
import { levelInside } from '../../../model/pins.js';
import type { State } from '../messages.js';

export type SavedOutline = Pick<State, 'inside' | 'collapsed' | 'opened' | 'grouped' | 'supporting' | 'level' | 'hidden'>;

/** The part of a graph that the panel shows. */
export interface Part {
  /** The graph to draw. */
  readonly graph: DiagramGraph;
  /** The same graph with the contents of its collapsed places. */
  readonly expanded: DiagramGraph;
  readonly collapsed: ReadonlySet<string>;
  /** Turns `expanded` with other metrics into the graph to draw. */
  readonly fold: (expanded: DiagramGraph, isRun: boolean) => DiagramGraph;
}

/** Decides which part of a graph is shown: its level, its groups, its collapsed places, and the place or system that is shown on its own. */
export class Outline {
  /** Path to the place that is shown on its own, outermost first; empty while everything is shown. */
  readonly inside = signal<readonly DiagramNode[]>([]);
  readonly collapsed = signal<ReadonlySet<string>>(new Set());
  /** Criterion of the groups; null without groups. */
  readonly grouping = signal<Grouping | null>(null);
  /** True when alerts, backups, datasets and telemetry have cards instead of marks. */
  readonly supporting = signal(false);
  readonly level = signal<DiagramLevel>('components');
  /** The levels and the systems that the graph has. */
  readonly choices = signal<{ readonly levels: readonly DiagramLevel[]; readonly systems: readonly DiagramNode[] }>({
    levels: [],
    systems: [],
  });
  readonly hidden = signal<Hidden>({ metrics: false, findings: false });
  /** The collapsed places from before the user went into a system. */
  #outside: ReadonlySet<string> | null = null;
  /** The neighbours of the system that is shown on its own. They are always collapsed. */
  #neighbours: readonly string[] = [];
  /** The standbys without traffic. They are collapsed until the user opens them. */
  #idle: readonly string[] = [];
  #opened = new Set<string>();
  /** The system of the edited file. */
  #edited: string | undefined;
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
      ...(this.#opened.size > 0 && { opened: [...this.#opened] }),
      ...(this.supporting.value && { supporting: true }),
      ...(this.level.value !== 'components' && { level: this.level.value }),
      ...(Object.values(this.hidden.value).includes(true) && { hidden: this.hidden.value }),
    };
  }

  /** Starts with another document or view. A large one opens with its overview, with groups or with collapsed places. */
  open(source: DiagramGraph, saved: SavedOutline | null, isView = false): void {
    this.supporting.value = saved?.supporting === true;
    this.#isGrouped = saved?.collapsed ? saved.grouped === true : withGroups(withMarks(source)).by !== null;
    const graph = this.#setSource(source);
    const level = saved?.collapsed ? (saved.level ?? 'components') : (saved?.level ?? openingLevel(graph, isView));
    this.#outside = null;
    this.#opened = new Set(saved?.opened);
    batch(() => {
      this.level.value = this.choices.value.levels.includes(level) ? level : 'components';
      this.hidden.value = saved?.hidden ?? this.hidden.value;
      this.collapsed.value = saved?.collapsed ? new Set(saved.collapsed) : this.#collapsedAt(level);
      this.inside.value = this.#pathTo(saved?.inside ?? null);
    });
  }

  /** Continues with an edited graph. A group that is new is expanded, because the user is working on it. */
  update(source: DiagramGraph): void {
    this.#setSource(source);
    if (!this.choices.value.levels.includes(this.level.value)) this.level.value = 'components';
    const place = this.inside.value.at(-1)?.id;
    // When the place no longer exists, the whole diagram is shown.
    if (place !== undefined) this.inside.value = this.#pathTo(place);
  }

  get part(): Part | null {
    if (!this.#graph) return null;
    const [place, hidden] = [this.inside.value.at(-1), this.hidden.value];
    const chosen = place?.system ? aroundSystem(this.#graph, place.system.id) : place ? contentsOf(this.#graph, place.id) : this.#graph;
    this.#neighbours = chosen.nodes.flatMap(({ id, isNeighbour }) => (isNeighbour ? id : []));
    const collapsed = new Set([...this.collapsed.value, ...this.#neighbours, ...this.#folded]);
    const isDeployment = this.level.value === 'deployment';
    const fold = (graph: DiagramGraph, isRun: boolean): DiagramGraph => {
      // The marks of a run are its faults, so they stay.
      const shown = withHidden(graph, { ...hidden, findings: hidden.findings && !isRun });
      return isDeployment ? deploymentOf(shown) : collapse(shown, collapsed);
    };
    const level = place ? levelInside(place.system?.id ?? place.id) : this.level.value;
    const expanded = withHidden(level === 'components' ? chosen : { ...chosen, level }, hidden);
    return { graph: fold(expanded, false), expanded, collapsed, fold };
  }

  /** Sets the standbys without traffic. Returns true when that changes the part. */
  setIdle(standbys: readonly string[]): boolean {
    const before = this.#folded.join();
    this.#idle = standbys;
    return before !== this.#folded.join();
  }

  /** Opens a standby that is collapsed only because it is idle. Returns false for other nodes. */
  unfold(place: string): boolean {
    if (!this.#folded.includes(place)) return false;
    this.#opened.add(place);
    this.#setCollapsed([...this.collapsed.value].filter((each) => each !== place));
    return true;
  }

  /** The deployment and the pictures of single places show every region. */
  get #folded(): readonly string[] {
    return this.level.value !== 'deployment' && this.inside.value.length === 0 ? this.#idle.filter((id) => !this.#opened.has(id)) : [];
  }

  get hasCollapsed(): boolean {
    return this.collapsed.value.size + this.#folded.length > 0;
  }

  /** Shows the whole design at a level. Returns false when the graph lacks the level. */
  setLevel(level: DiagramLevel): boolean {
    if (!this.choices.value.levels.includes(level)) return false;
    this.level.value = level;
    this.inside.value = [];
    this.#outside = null;
    this.#setCollapsed(this.#collapsedAt(level));
    return true;
  }

  toggleHidden(detail: keyof Hidden): void {
    this.hidden.value = { ...this.hidden.value, [detail]: !this.hidden.value[detail] };
    this.changed();
  }

  /** The chosen part, as a function that shows it again. */
  snapshot(): () => void {
    const [level, place, collapsed, outside] = [this.level.value, this.inside.value.at(-1)?.id, this.collapsed.value, this.#outside];
    return () => {
      this.level.value = this.choices.value.levels.includes(level) ? level : 'components';
      this.inside.value = this.#pathTo(place ?? null);
      this.#outside = outside;
      this.#setCollapsed(collapsed);
    };
  }

  #collapsedAt(level: DiagramLevel): ReadonlySet<string> {
    if (!this.#graph || level === 'deployment') return new Set();
    if (level === 'overview') return placesToCollapse(this.#graph, closedSystems(this.#graph, null));
    return this.choices.value.systems.length > 0 ? new Set([...this.#nodes.keys()].filter(isGroup)) : placesToCollapse(this.#graph);
  }

  #pathTo(place: string | null): readonly DiagramNode[] {
    if (!this.#graph || place === null) return [];
    const system = this.#nodes.get(place)?.system;
    return system ? pathToSystem(this.#graph, system.id) : pathTo(this.#graph, place);
  }

  /** Collapses or expands a place. */
  toggle(place: string): void {
    if (this.unfold(place)) return;
    const { value: before } = this.collapsed;
    if (this.#neighbours.includes(place) || this.level.value === 'deployment') this.enter(place);
    else if (!before.has(place) && this.#opened.delete(place) && this.#folded.includes(place)) this.#setCollapsed(before);
    else this.#setCollapsed(before.has(place) ? [...before].filter((each) => each !== place) : [...before, place]);
  }

  /** Expands all places, or collapses the innermost ones when all are expanded. */
  toggleAll(): void {
    const { hasCollapsed } = this;
    for (const standby of this.#folded) this.#opened.add(standby);
    if (this.#graph) this.#setCollapsed(hasCollapsed ? [] : innermostPlaces(this.#graph));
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

  /** Shows only a place, a system with its neighbours, or everything for null. Groups and systems close again when the user leaves them. */
  enter(place: string | null): void {
    if (!this.#graph) return;
    const system = this.#nodes.get(place ?? '')?.system;
    const wasInSystem = this.inside.value.at(-1)?.system !== undefined;
    if (this.level.value === 'deployment') this.level.value = 'components';
    const outside = wasInSystem ? (this.#outside ?? this.#collapsedAt(this.level.value)) : this.collapsed.value;
    this.#outside = system ? outside : null;
    this.inside.value = this.#pathTo(place);
    this.#setCollapsed(system ? closedSystems(this.#graph, system.id) : [...outside].filter((each) => each !== place || isGroup(each)));
  }

  /** Enters the system of the edited file when that changes, or leaves it for a file without one. In between, the user's choice stays. */
  followFile(system: string | undefined): void {
    if (system === this.#edited) return;
    this.#edited = system;
    this.enter(this.choices.value.systems.find((node) => node.system?.id === system)?.id ?? null);
  }

  /** Expands the places that hide a component. With `isolates`, the outermost of them is shown on its own. */
  expandTo(id: string, isolates: boolean): void {
    if (this.#graph?.hidden?.some((node) => node.id === id)) this.toggleSupporting();
    if (this.level.value === 'deployment' && this.shownAs(id) !== id) this.setLevel('components');
    if ((isolates && this.shownAs(id) !== id) || this.#neighbours.includes(this.shownAs(id))) this.enter(this.shownAs(id));
    if (this.shownAs(id) === id) return;
    const places = this.#placesOf(id);
    for (const standby of this.#folded) if (places.includes(standby)) this.#opened.add(standby);
    this.#setCollapsed([...this.collapsed.value].filter((each) => !places.includes(each)));
  }

  /** The node that stands for a component: the outermost collapsed place around it, or the component itself. */
  shownAs(id: string): string {
    const host = this.#graph?.hidden?.find((node) => node.id === id)?.supports?.of.find((each) => this.#nodes.has(each));
    if (host !== undefined) return this.shownAs(host);
    return this.#placesOf(id).findLast((place) => this.isCollapsed(place)) ?? id;
  }

  isCollapsed(place: string): boolean {
    if (this.level.value === 'deployment') return this.#nodes.get(place)?.zones !== undefined;
    return this.collapsed.value.has(place) || this.#neighbours.includes(place) || this.#folded.includes(place);
  }

  /** True for the card of a system, which a double click enters. */
  isClosedSystem(id: string): boolean {
    return this.#nodes.get(id)?.system !== undefined && this.isCollapsed(id);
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
    this.choices.value = { levels: levelsOf(graph), systems: systemsIn(graph) };
    return graph;
  }

  #setCollapsed(places: Iterable<string>): void {
    this.collapsed.value = new Set(places);
    this.changed();
  }
}
