import { svgAddress, themedSvg } from '../../features/diagram/drawing/themed.js';
import type { SvgElement, Theme } from '../../features/diagram/index.js';
import type { BlockJob, Picture } from './block.js';

export function pictureOf(draw: (theme: Theme) => SvgElement, theme: BlockJob['theme'], alt: string): Picture {
  const root = themedSvg(draw, theme);
  return { address: svgAddress(root), width: Number(root.attributes.width), height: Number(root.attributes.height), alt };
}
