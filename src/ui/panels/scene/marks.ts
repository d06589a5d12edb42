import type { DiagramEdge, DiagramNode } from '../../../features/diagram/index.js';

/** Ids of the highlighted nodes and edges. Other elements are dimmed. */
export interface Highlight {
  readonly nodes: ReadonlySet<string>;
  readonly edges: ReadonlySet<string>;
  /** Edges that are neither highlighted nor dimmed. */
  readonly visited?: ReadonlySet<string>;
}

/** Interaction state of a diagram in the panel. Saved pictures do not contain it. */
export interface Marks {
  /** The selected node. `current` is the node with the keyboard focus. */
  selected: string | null;
  current: string | null;
  /** True when `current` replaces a node that no longer exists, so the user did not choose it. */
  isFallback: boolean;
  highlight: Highlight | null;
}

export function moveTo(marks: Marks, id: string): void {
  marks.current = id;
  marks.isFallback = false;
}

/** Moves the keyboard focus because its node no longer exists, or sets the first one. */
export function fallBackTo(marks: Marks, id: string | null): void {
  marks.isFallback = marks.current !== null;
  marks.current = id;
}

/** Sets the accessible name and the state of a node. Only the current node is in the tab order; arrow keys reach the others. */
export function markNode(element: SVGElement, { id, description }: DiagramNode, { selected, current, highlight }: Marks): void {
  updateAttribute(element, 'role', 'img');
  updateAttribute(element, 'aria-roledescription', 'component');
  updateAttribute(element, 'aria-label', description);
  updateAttribute(element, 'tabindex', id === current ? '0' : '-1');
  updateAttribute(element, 'aria-current', id === selected ? 'true' : null);
  updateAttribute(element, 'data-dim', highlight?.nodes.has(id) === false ? '' : null);
}

export function markEdge(element: SVGElement, { id, from, to }: DiagramEdge, { selected, highlight }: Marks): void {
  const isHighlighted = highlight?.edges.has(id) ?? null;
  const isConnected = selected !== null && (from === selected || to === selected);
  // Bundled edges overlap, so highlighted ones are moved to the top.
  if ((isConnected && !element.hasAttribute('data-near')) || (isHighlighted === true && !element.hasAttribute('data-lit')))
    element.parentNode?.append(element);
  updateAttribute(element, 'data-near', isConnected ? '' : null);
  updateAttribute(element, 'data-dim', isHighlighted === false && highlight?.visited?.has(id) !== true ? '' : null);
  updateAttribute(element, 'data-lit', isHighlighted === true ? '' : null);
}

/**
 * Sets or removes an attribute only when its value changes, because browsers also process unchanged values. Returns true when it changed.
 */
export function updateAttribute(element: SVGElement, name: string, value: string | null): boolean {
  if (element.getAttribute(name) === value) return false;
  if (value === null) element.removeAttribute(name);
  else element.setAttribute(name, value);
  return true;
}
