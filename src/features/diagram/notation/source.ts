import { escapeXml } from '../../../base/index.js';
import { elementTexts } from './xml.js';

/** Source file of a picture. */
export interface Source {
  /** File name without its folder. */
  readonly name: string;
  readonly text: string;
}

/** Format version of the design embedded in a picture. */
export const SOURCE_VERSION = 1;

const END = '</svg>\n';

/** Embeds the source text in an SVG. Only characters that XML would parse as markup are escaped, so the text is readable in the file. */
export function withSource(svg: string, { name, text }: Source): string {
  const plain = escapeXml(text).replaceAll('&gt;', '>').replaceAll('&quot;', '"').replaceAll('&#39;', "'").replaceAll(']]>', ']]&gt;');
  const start = `<metadata class="design" data-file="${escapeXml(name)}" data-version="${SOURCE_VERSION}">`;
  return `${svg.slice(0, svg.lastIndexOf(END))}  ${start}\n${plain}</metadata>\n${END}`;
}

/**
 * Reads the design embedded in an SVG and its format version; null without one. Editors such as Inkscape write the element in other ways.
 */
export function sourceOf(svg: string): (Source & { readonly version: number }) | null {
  for (const { attributes, text } of elementTexts(svg, 'metadata')) {
    if (!(attributes.get('class') ?? '').split(/\s+/).includes('design')) continue;
    const version = Number(attributes.get('data-version') ?? 1);
    // In XML a single carriage return is a line end.
    return { name: attributes.get('data-file') ?? '', text: text.replace(/\r(?!\n)/g, '\n').replace(/^\r?\n/, ''), version };
  }
  return null;
}
