import { attributeText, SVG_NAMESPACE, type SvgElement } from '../../../features/diagram/index.js';

/** Builds the elements of a diagram. Text is set as text content and never parsed. */
export function mount(tree: SvgElement): SVGElement {
  const node = document.createElementNS(SVG_NAMESPACE, tree.tag);
  for (const [name, value] of Object.entries(tree.attributes)) setAttribute(node, name, value);
  if (tree.text !== null) node.textContent = tree.text;
  else node.append(...tree.children.map(mount));
  return node;
}

/**
 * Updates an element from one tree to another. Only differing elements are touched, so the focus stays in place. `find` is called only for
 * a difference: in a large diagram little changes, and walking the DOM takes longer than comparing the trees.
 */
export function patch(find: () => Element, before: SvgElement, after: SvgElement): void {
  if (before === after) return;
  if (before.tag !== after.tag) {
    find().replaceWith(mount(after));
    return;
  }
  for (const name in before.attributes) if (!(name in after.attributes)) find().removeAttribute(name);
  for (const name in after.attributes) {
    const value = after.attributes[name];
    if (value !== undefined && before.attributes[name] !== value) setAttribute(find(), name, value);
  }
  if (after.text !== null || before.text !== null) {
    if (after.text !== before.text) write(find(), before, after);
    return;
  }
  patchChildren(find, before.children, after.children);
}

/** Pairs children with a key by their key, and the others by their position. A layer holds elements that its tree does not list. */
function patchChildren(find: () => Element, before: readonly SvgElement[], after: readonly SvgElement[]): void {
  /** The first old child that is neither updated nor removed. */
  let next = 0;
  after.forEach((child, index) => {
    const match = child.key === undefined ? next : before.findIndex(({ key }, at) => at >= next && key === child.key);
    const old = before[match];
    if (!old || old.key !== child.key) {
      find().insertBefore(mount(child), next < before.length ? childOf(find(), index) : null);
      return;
    }
    for (; next < match; next++) childOf(find(), index).remove();
    patch(() => childOf(find(), index), old, child);
    next++;
  });
  for (; next < before.length; next++) find().lastElementChild?.remove();
}

function write(node: Element, before: SvgElement, after: SvgElement): void {
  // Changing the data of a text node is cheaper than replacing the node.
  if (node.firstChild instanceof Text && before.text !== null && after.text !== null) node.firstChild.data = after.text;
  else node.textContent = after.text ?? '';
  if (after.text === null) node.append(...after.children.map(mount));
}

function childOf(node: Element, index: number): Element {
  const child = node.children[index];
  if (!child) throw new Error(`the drawing has no element ${index} where its tree has one`);
  return child;
}

function setAttribute(node: Element, name: string, value: string | number): void {
  // The element already has its namespace.
  if (name !== 'xmlns') node.setAttribute(name, attributeText(value));
}
