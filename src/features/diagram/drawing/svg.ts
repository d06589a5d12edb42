import { escapeXml } from '../../../base/index.js';

/**
 * An SVG element, independent of the output: serialised to a file, or built with `createElementNS` in a panel. Its text is never parsed as
 * markup.
 */
export interface SvgElement {
  readonly tag: string;
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly children: readonly SvgElement[];
  /** Text content. An element has either text or children. */
  readonly text: string | null;
  /** Identifies the element among its siblings when a panel updates a drawing. Elements with keys always have the same order. */
  readonly key?: string;
}

export const SVG_NAMESPACE = 'http://www.w3.org/2000/svg';

type Attributes = Readonly<Record<string, string | number>>;

export function element(tag: string, attributes: Attributes, children: readonly (SvgElement | null)[] = []): SvgElement {
  return { tag, attributes, children: children.filter((child) => child !== null), text: null };
}

/** A group whose class is its key. It stays the same element of a panel when its siblings come and go. */
export function layer(name: string, children: readonly (SvgElement | null)[], attributes: Attributes = {}): SvgElement {
  return { ...element('g', { class: name, ...attributes }, children), key: name };
}

export function textElement(tag: string, attributes: Attributes, text: string): SvgElement {
  return { tag, attributes, children: [], text };
}

/** Rounds a coordinate to a hundredth of a pixel. */
export function round(value: number): number {
  return Math.round(value * 100) / 100;
}

/** Serialises the value of an attribute. */
export function attributeText(value: string | number): string {
  return typeof value === 'number' ? round(value).toString() : value;
}

/** Serialises the tree as an XML document. Text is escaped, and characters that XML forbids are removed. */
export function toSvgText(root: SvgElement): string {
  const lines: string[] = [];
  write(root, '', lines);
  return `${lines.join('\n')}\n`;
}

function write(node: SvgElement, indent: string, lines: string[]): void {
  // XML parsers replace a line break in an attribute with a space unless it is a character reference.
  const attributes = Object.entries(node.attributes).map(
    ([name, value]) => ` ${name}="${escapeXml(attributeText(value)).replace(/\n/g, '&#10;')}"`,
  );
  const openTag = `${indent}<${node.tag}${attributes.join('')}`;
  if (node.text !== null) {
    lines.push(`${openTag}>${escapeXml(node.text)}</${node.tag}>`);
  } else if (node.children.length === 0) {
    lines.push(`${openTag}/>`);
  } else {
    lines.push(`${openTag}>`);
    for (const child of node.children) write(child, `${indent}  `, lines);
    lines.push(`${indent}</${node.tag}>`);
  }
}
