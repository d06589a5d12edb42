// The last line of a picture that belongs to a comparison. A later comparison may replace a picture whose stamp still fits.
import { contentHash } from './content-hash.js';

export function stamped(svg: string): string {
  return `${svg}<!-- spandrel compare ${contentHash(svg)} -->\n`;
}

/** Git may have changed the line ends. */
export function hasIntactStamp(saved: string): boolean {
  const text = saved.replaceAll('\r\n', '\n');
  return text === stamped(text.slice(0, text.lastIndexOf('<!--')));
}
