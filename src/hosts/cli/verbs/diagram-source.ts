import path from 'node:path';
import { withSource } from '../../../features/diagram/index.js';
import { contentsText } from '../../../model/shared-files.js';
import type { Input } from '../input.js';

/** An SVG with the text of its design, and the note that says so. */
export function svgWithSource(picture: string, input: Input): { readonly text: string; readonly note: string } {
  const name = path.basename(input.path);
  return {
    text: withSource(picture, { name, text: input.text }),
    note: `${contentsText('The SVG', { texts: [name] })} --no-source leaves it out.`,
  };
}
