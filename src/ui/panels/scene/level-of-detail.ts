import { overlap, type Box, type Detail, type LaidOut, type Point } from '../../../features/diagram/index.js';

/** Distance from a point to the centre of a box. */
export function distanceTo({ x, y }: Point, box: Box | undefined): number {
  return box ? Math.hypot(box.x + box.width / 2 - x, box.y + box.height / 2 - y) : Infinity;
}

/**
 * Elements that change their level of detail together: a place that is one card on the map, with its contents and their outgoing edges.
 * `nodes` and `edges` are indices in the graph.
 */
export interface DetailGroup {
  readonly nodes: readonly number[];
  readonly edges: readonly number[];
  readonly box: Box;
}

/**
 * Level of detail of each node. Changing a thousand nodes at once would block the browser, so it changes group by group. A group always has
 * one level.
 */
export class LevelOfDetail {
  #target: Detail | null = null;
  /** Nodes that still have an earlier level. */
  readonly #outdated = new Map<number, Detail>();
  /** Groups that still have to change, most urgent last. */
  #pending: DetailGroup[] = [];
  #visible: Box | null = null;

  /** Level that all nodes will have; null before the first update. */
  get target(): Detail | null {
    return this.#target;
  }

  of(node: number): Detail {
    return this.#outdated.get(node) ?? this.#target ?? 'near';
  }

  setTarget(target: Detail, groups: readonly DetailGroup[]): void {
    for (const { nodes } of groups) for (const node of nodes) this.#outdated.set(node, this.of(node));
    this.#target = target;
    this.#pending = [...groups];
  }

  /** Sorts the pending groups: visible ones first, and among them those nearest to the focus point. */
  prioritise(visible: Box, focusPoint: Point): void {
    this.#visible = visible;
    if (this.#pending.length === 0) return;
    const order = new Map(
      this.#pending.map((group) => [group, overlap(group.box, visible) ? distanceTo(focusPoint, group.box) : Infinity]),
    );
    this.#pending.sort((one, other) => (order.get(one) === order.get(other) ? 0 : (order.get(other) ?? 0) - (order.get(one) ?? 0)));
  }

  /** Returns the next group to change; null when none is left, or no visible one with `visibleOnly`. */
  next(visibleOnly: boolean): DetailGroup | null {
    const group = this.#pending.at(-1);
    if (!group || (visibleOnly && this.#visible && !overlap(group.box, this.#visible))) return null;
    this.#pending.pop();
    for (const node of group.nodes) this.#outdated.delete(node);
    return group;
  }

  /** Gives all nodes the target level because everything is redrawn. Returns true when some still had an earlier level. */
  reset(): boolean {
    const wasOutdated = this.#outdated.size > 0;
    this.#outdated.clear();
    this.#pending = [];
    return wasOutdated;
  }
}

/** @param covered - The places that are one card each on the map. */
export function groupsOf({ graph, geometry }: LaidOut, covered: { has(place: string): boolean }): DetailGroup[] {
  interface MutableGroup extends DetailGroup {
    readonly nodes: number[];
    readonly edges: number[];
  }
  const groups = new Set<MutableGroup>();
  const owners = new Map<string, MutableGroup>();
  graph.nodes.forEach(({ id, parent }, index) => {
    const collapsedGroup = parent !== null && covered.has(parent) ? owners.get(parent) : undefined;
    const group = collapsedGroup ?? { nodes: [], edges: [], box: geometry.nodes[index] ?? { x: 0, y: 0, width: 0, height: 0 } };
    group.nodes.push(index);
    groups.add(group);
    owners.set(id, group);
  });
  graph.edges.forEach(({ from }, index) => owners.get(from)?.edges.push(index));
  return [...groups];
}
