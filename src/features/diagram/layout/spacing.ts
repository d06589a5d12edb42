/** A position on one axis. Each link holds the least distance to another position; a negative one limits how far they can part. */
export interface Position {
  at: number;
  readonly after: Link[];
  readonly before: Link[];
}

type Link = readonly [other: Position, distance: number];

export function positionAt(at: number): Position {
  return { at, after: [], before: [] };
}

/** Keeps `second` at least a distance after `first`. Positions that are nearer already come no nearer. */
export function keepApart(first: Position, second: Position, distance: number): void {
  const least = Math.min(distance, second.at - first.at);
  first.after.push([second, least]);
  second.before.push([first, least]);
}

/** Keeps the present distance of two positions. */
export function tie(one: Position, other: Position): void {
  keepApart(one, other, Infinity);
  keepApart(other, one, Infinity);
}

/** Runs `action` while some positions keep their distances from an anchor. */
export function whileTied(anchor: Position, positions: readonly Position[], action: () => void): void {
  const handle = positionAt(anchor.at);
  for (const each of [anchor, ...positions]) tie(handle, each);
  action();
  handle.after.length = handle.before.length = 0;
}

/** Moves two positions to one point and ties them. They push others out of their way. Nothing moves when the links do not allow it. */
export function align(one: Position, other: Position): void {
  const forwards = pushed(one, other);
  const backwards = forwards && pushed(other, one);
  if (!forwards || !backwards) return;
  // The links are linear, so the mean of two solutions is one too.
  for (const each of new Set([...forwards.keys(), ...backwards.keys()]))
    each.at = ((forwards.get(each) ?? each.at) + (backwards.get(each) ?? each.at)) / 2;
  tie(one, other);
}

/** The positions that change when `start` moves to `goal`. Null when that would push the goal away. */
function pushed(start: Position, goal: Position): Map<Position, number> | null {
  const sign = Math.sign(goal.at - start.at);
  const moved = new Map([[start, goal.at]]);
  const pending = new Set([start]);
  for (const position of pending) {
    pending.delete(position);
    for (const [other, distance] of sign > 0 ? position.after : position.before) {
      const needed = (moved.get(position) ?? 0) + sign * distance;
      if (sign * (needed - (moved.get(other) ?? other.at)) < 1e-6) continue;
      if (other === goal) return null;
      moved.set(other, needed);
      pending.add(other);
    }
  }
  return moved;
}
