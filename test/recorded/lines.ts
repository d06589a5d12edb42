// The lines of a record. They are neither wrapped nor padded, so a changed value changes one line.
import type { Section } from '../../src/features/report/sections.js';
import { NO_STYLE, textOf } from '../../src/features/report/text.js';

export const UNWRAPPED = { width: Infinity, style: NO_STYLE };

/** A printed line with ` | ` instead of the gaps between its columns. */
export const unpadded = (line: string): string => line.trimEnd().replaceAll(/(?<=\S) {2,}/g, ' | ');

/** The lines of a table, or none for a table without rows. */
export function sectionLines({ title, head, rows }: Section): string[] {
  if (rows.length === 0) return [];
  return [title, ...[head, ...rows].map((cells) => `  ${cells.map(textOf).join(' | ').trim()}`.replace(/(?: +\|)+$/, ''))];
}

/** The text of a record, with an empty line between its parts. */
export function recordText(parts: readonly (readonly string[])[]): string {
  const texts = parts.map((lines) => lines.join('\n').trim()).filter((text) => text !== '');
  return `${texts.join('\n\n')}\n`;
}

/** An update of the price list moves its dates, also where no price changes. */
export const withoutPriceDates = (text: string): string =>
  text.replaceAll(/\d{4}-\d\d-\d\d/g, 'DATE').replaceAll(/DATE(?:, DATE)+/g, 'DATE');
