import { gunzipSync } from 'node:zlib';
import { idOfPart, type PageDesign } from '../../../src/ui/shared-page/design.js';

/** The design in the text of a page. */
export function designIn(html: string): PageDesign {
  const [, base64 = ''] = new RegExp(`id="${idOfPart('design')}">([^<]*)`).exec(html) ?? [];
  return JSON.parse(gunzipSync(Buffer.from(base64, 'base64')).toString()) as PageDesign;
}
