import { overlap, type Box } from './geometry.js';

/** Side length of a cell in pixels, about the size of a card. */
const CELL = 256;
/** Stride between columns; more than the rows of any diagram. */
const ROWS = 1_000_000;

interface OccupiedBox {
  readonly box: Box;
  readonly owner: number | null;
}

/** Spatial index of occupied areas. It avoids comparing every pair of boxes in a large diagram. */
export class OccupiedCells {
  readonly #cells = new Map<number, OccupiedBox[]>();

  /** @param owner - Index of the owning edge. Boxes of the same owner may overlap. */
  add(box: Box, owner: number | null): void {
    for (const cell of cellsOf(box)) {
      const boxes = this.#cells.get(cell);
      if (boxes) boxes.push({ box, owner });
      else this.#cells.set(cell, [{ box, owner }]);
    }
  }

  /** True when a box overlaps only boxes of its own owner. */
  isFree(box: Box, owner: number | null = null): boolean {
    return !cellsOf(box).some((cell) => this.#cells.get(cell)?.some((other) => isObstacle(other, box, owner)));
  }

  /** Boxes of other owners that overlap a box. A box can occur several times. */
  overlapping(box: Box, owner: number | null): Box[] {
    return cellsOf(box).flatMap((cell) =>
      (this.#cells.get(cell) ?? []).filter((other) => isObstacle(other, box, owner)).map((other) => other.box),
    );
  }
}

function isObstacle(other: OccupiedBox, box: Box, owner: number | null): boolean {
  return (owner === null || other.owner !== owner) && overlap(box, other.box);
}

function cellsOf({ x, y, width, height }: Box): number[] {
  const cells: number[] = [];
  for (let column = Math.floor(x / CELL); column <= (x + width) / CELL; column++)
    for (let row = Math.floor(y / CELL); row <= (y + height) / CELL; row++) cells.push(column * ROWS + row);
  return cells;
}
