// Measures a picture that is fitted into a panel. A picture has a `width` and a `height`, the boxes of its `cards` by name, its `lines` as
// lists of points, and `textAt(zoom)`, the font size of the names before the zoom.

/** A panel does not enlarge a small picture further than this. */
const MAX_ZOOM = 1.15;
/** Side of the cells in which the panel counts as used or blank, in pixels. */
const CELL = 40;

export function zoomOf({ width, height }, panel) {
  return Math.min(MAX_ZOOM, panel.width / width, panel.height / height);
}

/** Converts a point of the picture to the panel. */
function toPanel(picture, panel) {
  const zoom = zoomOf(picture, panel);
  return ({ x, y }) => ({ x: panel.width / 2 + (x - picture.width / 2) * zoom, y: panel.height / 2 + (y - picture.height / 2) * zoom });
}

/** Font size of the names in the panel, in pixels. */
export function textSize(picture, panel) {
  const zoom = zoomOf(picture, panel);
  return picture.textAt(zoom) * zoom;
}

/** Share of the panel's cells that no card touches. */
export function blankShare(picture, panel) {
  const place = toPanel(picture, panel);
  const used = new Set();
  for (const { x, y, width, height } of picture.cards.values()) {
    const [from, to] = [place({ x, y }), place({ x: x + width, y: y + height })];
    for (let column = Math.floor(from.x / CELL); column * CELL < to.x; column++)
      for (let row = Math.floor(from.y / CELL); row * CELL < to.y; row++) used.add(`${column} ${row}`);
  }
  return 1 - used.size / (Math.ceil(panel.width / CELL) * Math.ceil(panel.height / CELL));
}

/** Number of points in which two lines cross. Lines on top of each other count as one. */
export function crossings({ lines }) {
  const segments = lines.flatMap((points, line) => points.slice(1).map((to, index) => ({ line, from: points[index], to })));
  const found = new Set();
  for (const [index, a] of segments.entries()) {
    const [ax, ay] = [a.to.x - a.from.x, a.to.y - a.from.y];
    for (let other = index + 1; other < segments.length; other++) {
      const b = segments[other];
      const [bx, by, dx, dy] = [b.to.x - b.from.x, b.to.y - b.from.y, b.from.x - a.from.x, b.from.y - a.from.y];
      const determinant = ax * by - ay * bx;
      const [s, t] = [(dx * by - dy * bx) / determinant, (dx * ay - dy * ax) / determinant];
      if (a.line !== b.line && Math.abs(determinant) > 1e-6 && Math.min(s, t) > 1e-6 && Math.max(s, t) < 1 - 1e-6)
        found.add(`${Math.round(a.from.x + s * ax)} ${Math.round(a.from.y + s * ay)}`);
    }
  }
  return found.size;
}

/** Number of right angles in the lines. A curve has none. */
export function bends({ lines }) {
  const isCorner = (a, b, c) => Math.abs((b.x - a.x) * (c.x - b.x) + (b.y - a.y) * (c.y - b.y)) < 1e-6;
  return lines.flatMap((points) => points.slice(2).filter((point, index) => isCorner(points[index], points[index + 1], point))).length;
}

/** Mean distance in pixels of the panel by which the cards of both pictures move. */
export function movement(before, after, panel) {
  const centre = (picture, { x, y, width, height }) => toPanel(picture, panel)({ x: x + width / 2, y: y + height / 2 });
  const distances = [...before.cards].flatMap(([name, box]) => {
    if (!after.cards.has(name)) return [];
    const [from, to] = [centre(before, box), centre(after, after.cards.get(name))];
    return [Math.hypot(to.x - from.x, to.y - from.y)];
  });
  if (distances.length === 0) throw new Error('the pictures have no card in common');
  return distances.reduce((sum, each) => sum + each, 0) / distances.length;
}
