import type { Span } from './source.js';
import type { Fields, Value } from './value.js';

/** The position of a card, in pixels from the top left corner of the frame around it, or of the picture. */
export interface Pin {
  /** The id of a component or a system. */
  readonly card: string;
  readonly x: number;
  readonly y: number;
}

/** The largest distance of a pin from its corner. The kind `view` states the same limit. */
export const MAX_PIN_DISTANCE = 100_000;

export type PinDirection = 'right' | 'down' | 'left' | 'up';

/** A view with `arranges`: the pins of a picture that needs no view. */
export interface Layout {
  readonly name: string;
  /** The picture, as the text names it: `components`, `overview`, `deployment` or `inside(checkout)`. */
  readonly level: string;
  /** Null when the view states none. */
  readonly direction: PinDirection | null;
  readonly pins: readonly Pin[];
  readonly source: Span;
}

/** The level of a system or a place that is shown on its own. */
export function levelInside(id: string): string {
  return `inside(${id})`;
}

/** The pins in the properties of a view. */
export function pinsIn({ pins }: Fields): Pin[] {
  return (Array.isArray(pins) ? (pins as readonly Fields[]) : []).flatMap(({ card, right, down, left, up }) =>
    typeof card === 'string' ? [{ card, x: pixels(right) - pixels(left), y: pixels(down) - pixels(up) }] : [],
  );
}

function pixels(value: Value | undefined): number {
  return typeof value === 'number' ? value : 0;
}
