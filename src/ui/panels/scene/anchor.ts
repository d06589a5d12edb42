import type { LaidOut } from '../../../features/diagram/index.js';
import type { Scene } from './scene.js';
import type { Viewport } from './viewport.js';

/** A node and its position on the screen. The node keeps this position when the layout changes. */
export interface Anchor {
  readonly id: string;
  readonly x: number;
  readonly y: number;
}

/** The node with the keyboard focus, otherwise the node nearest to the centre of the panel. */
export function anchorOf(drawn: LaidOut | null, scene: Scene, viewport: Viewport): Anchor | null {
  const { x, y, k } = viewport.view;
  const middle = viewport.inDrawing(null);
  let best: Anchor | null = null;
  let shortest = Infinity;
  for (const { id, container } of drawn?.graph.nodes ?? []) {
    const box = container ? null : scene.boxOf(id);
    if (!box) continue;
    const distance = id === scene.current ? 0 : Math.hypot(box.x + box.width / 2 - middle.x, box.y + box.height / 2 - middle.y);
    if (distance >= shortest) continue;
    shortest = distance;
    best = { id, x: box.x * k + x, y: box.y * k + y };
  }
  return best;
}
