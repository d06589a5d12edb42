import { signal } from '@preact/signals';
import { isGroup, type DiagramGraph } from '../../../features/diagram/index.js';
import type { DesignEdit } from '../../../model/index.js';
import type { Details, PaletteKind } from '../../../protocol/designs.js';
import { hasEditor } from '../abilities.js';
import type { Host } from '../host.js';

/** Insert position of a new component: its place, and the component that it follows in the source. */
export interface InsertPosition {
  readonly place: string | null;
  readonly after: string | null;
}

/** The keys of the diagram that change the text. */
export const EDITING_KEYS: ReadonlySet<string> = new Set(['a', 'l', 'F2', 'r', 'Delete', 'Backspace']);

/** State of the edits that start in the diagram. The diagram itself changes only after the source has changed. */
export class Editing {
  /** Insert position for the component selected in the palette; null while the palette is closed. */
  readonly palette = signal<InsertPosition | null>(null);
  readonly kinds = signal<readonly PaletteKind[]>([]);
  /** Source of the connection that is being drawn; null otherwise. */
  readonly connectionSource = signal<string | null>(null);
  /** Component whose title is being edited. */
  readonly titleTarget = signal<string | null>(null);
  /** True while the details panel is open. `details` are those of the inspected component. */
  readonly showsDetails = signal(false);
  readonly details = signal<Details | null>(null);
  /** Result of the last edit. */
  readonly lastResult = signal<{ readonly text: string; readonly failed: boolean } | null>(null);
  /** The component that the user has selected last. */
  readonly inspected = signal<string | null>(null);

  constructor(
    private readonly host: Host,
    private readonly graph: () => DiagramGraph | null,
  ) {}

  /** Handles an editing key for the focused component. Returns true when the key has a meaning. */
  handleKey(key: string, node: string | null): boolean {
    if (!hasEditor && EDITING_KEYS.has(key)) return false;
    // A group is not in the source.
    const current = node !== null && isGroup(node) ? null : node;
    switch (key) {
      case 'a':
        this.openPalette(node);
        return true;
      case 'i':
        this.toggleDetails(current);
        return true;
      case 'l':
        this.connectionSource.value = current;
        return true;
      case 'F2':
        this.titleTarget.value = current;
        return true;
      case 'r':
        if (current !== null) this.host.send({ type: 'rename', component: current });
        return true;
      case 'Delete':
      case 'Backspace':
        if (current !== null) this.remove(current);
        return true;
      default:
        return false;
    }
  }

  openPalette(near: string | null): void {
    this.palette.value = this.#positionNear(near);
    this.host.send({ type: 'palette' });
  }

  add(kind: string): void {
    const position = this.palette.value ?? { place: null, after: null };
    this.palette.value = null;
    this.send({ edit: 'add', kind, ...position });
  }

  /** Adds a component that was dropped from the palette onto a node or onto the background. */
  addAt(kind: string, near: string | null): void {
    this.palette.value = null;
    this.send({ edit: 'add', kind, ...this.#positionNear(near) });
  }

  /** Completes the connection at a component. */
  connectTo(to: string): void {
    const from = this.connectionSource.value;
    this.connectionSource.value = null;
    if (from !== null) this.connect(from, to);
  }

  connect(from: string, to: string): void {
    if (from === to || isGroup(from) || isGroup(to)) return;
    const isMessage = [from, to].some((id) => this.#node(id)?.family === 'messaging');
    this.send({ edit: 'connect', from, to, mode: isMessage ? 'async' : 'sync', flow: null });
  }

  remove(component: string): void {
    this.send({ edit: 'delete', component });
  }

  retitle(title: string): void {
    const component = this.titleTarget.value;
    this.titleTarget.value = null;
    if (component === null || (this.#node(component)?.title ?? '') === title.trim()) return;
    this.send({ edit: 'title', component, title });
  }

  setProperty(component: string, property: string, value: string): void {
    this.send({ edit: 'set', component, property, value });
  }

  /** Opens or closes the details panel. */
  toggleDetails(component: string | null): void {
    this.showsDetails.value = !this.showsDetails.value;
    if (component !== null) this.inspected.value = component;
    this.#requestDetails();
  }

  /** Inspects a component: an open details panel switches to it. */
  inspect(component: string | null): void {
    if (component === null || isGroup(component) || component === this.inspected.value) return;
    this.inspected.value = component;
    if (this.showsDetails.value) this.#requestDetails();
  }

  #requestDetails(): void {
    const component = this.showsDetails.value ? this.inspected.value : null;
    if (component === null) this.details.value = null;
    this.host.send({ type: 'details', component });
  }

  send(change: DesignEdit): void {
    this.lastResult.value = null;
    this.host.send({ type: 'edit', change });
  }

  #node(id: string): DiagramGraph['nodes'][number] | undefined {
    return this.graph()?.nodes.find((node) => node.id === id);
  }

  /** Insert position inside a place, or after a component. */
  #positionNear(near: string | null): InsertPosition {
    const node = near === null ? undefined : this.#node(near);
    if (!node) return { place: null, after: null };
    const lastChild = this.graph()?.nodes.findLast(({ parent }) => parent === node.id);
    if (isGroup(node.id)) return { place: node.parent, after: lastChild?.id ?? null };
    if (node.container) return { place: node.id, after: lastChild?.id ?? node.id };
    return {
      place: node.parent !== null && isGroup(node.parent) ? (this.#node(node.parent)?.parent ?? null) : node.parent,
      after: node.id,
    };
  }
}
