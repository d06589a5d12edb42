import { DARK, LIGHT, type Hidden, type Theme } from '../../features/diagram/index.js';
import type { Named } from '../names.js';

/** The options of every picture. */
export interface PictureOptions extends Named {
  readonly theme?: 'light' | 'dark';
  /** False leaves out latencies, rates and utilisation. */
  readonly metrics?: boolean;
  /** False leaves out the marks of findings and of failing expectations. */
  readonly findings?: boolean;
}

export function hiddenBy({ metrics = true, findings = true }: PictureOptions): Hidden {
  return { metrics: !metrics, findings: !findings };
}

export function themeOf({ theme }: PictureOptions): Theme {
  return theme === 'dark' ? DARK : LIGHT;
}
