import { createHash } from 'node:crypto';
import { sharePage, type SharedPage } from '../../../src/features/report/index.js';
import { panelFile } from './panel-server.js';

/** A shared page of the list, as the extension writes it. */
export function sharedPage(page: Pick<SharedPage, 'title' | 'data'>): string {
  const hash = (text: string): string => `sha256-${createHash('sha256').update(text).digest('base64')}`;
  const [script = '', style = ''] = ['results.js', 'results.css'].map(panelFile);
  return sharePage({ ...page, script, style, scriptHash: hash(script), styleHash: hash(style) });
}
