import { createHash } from 'node:crypto';
import { sharePage, type SharedPage } from '../../../src/features/report/index.js';

/** A shared page as the extension writes it. */
export function sharedPage(page: Omit<SharedPage, 'scriptHash' | 'styleHash'>): string {
  const hash = (text: string): string => `sha256-${createHash('sha256').update(text).digest('base64')}`;
  return sharePage({ ...page, scriptHash: hash(page.script), styleHash: hash(page.style) });
}
