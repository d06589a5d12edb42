import { detached } from '../format.js';
import { ID, isId } from '../names.js';

/** A position in a path with more different names has ids, such as the slugs of a blog. */
const MAX_NAMES = 40;
const MAX_NODES = 20_000;
const MAX_DEPTH = 8;
/** A name at such a position stays a name if it has `FREQUENT` of `WINDOW` successive requests. */
const FREQUENT = 20;
const WINDOW = 1000;

class PathNode {
  hits = 0;
  readonly children = new Map<string, PathNode>();
  /** Recent requests by name, at a position with ids. */
  recent: Map<string, number> | undefined;
  recentHits = 0;

  constructor(readonly path: string) {}
}

/** Replaces the ids in paths: segments that look like ids, and rare names at positions that have many. */
export class PathFolding {
  private readonly root = new PathNode('');
  private nodes = 0;

  /** Undefined beyond the limit of different paths. `learns` is false for a path that was already counted. */
  fold(path: string, learns: boolean): string | undefined {
    let node = this.root;
    for (let from = 1, depth = 0; from < path.length; depth++) {
      if (depth === MAX_DEPTH) return `${node.path}/*`;
      const slash = path.indexOf('/', from);
      const segment = path.slice(from, slash < 0 ? path.length : slash);
      from += segment.length + 1;
      if (segment === '') continue;
      const child = node.children.get(segment) ?? this.childOf(node, isId(segment) || !this.isName(node, segment, learns) ? ID : segment);
      if (!child) return undefined;
      node = child;
      if (learns) node.hits++;
    }
    return node.path || '/';
  }

  private childOf(node: PathNode, segment: string): PathNode | undefined {
    let child = node.children.get(segment);
    if (!child && this.nodes < MAX_NODES) {
      const name = detached(segment);
      node.children.set(name, (child = new PathNode(`${node.path}/${name}`)));
      this.nodes++;
    }
    return child;
  }

  private isName(node: PathNode, segment: string, learns: boolean): boolean {
    if (!learns) return !node.recent;
    if (!node.recent) {
      if (node.children.size < MAX_NAMES) return true;
      node.recent = new Map();
      for (const [name, child] of node.children) {
        if (name !== ID && child.hits < 5) {
          node.children.delete(name);
          this.nodes -= sizeOf(child);
        }
      }
    }
    if (++node.recentHits % WINDOW === 0) node.recent.clear();
    const count = (node.recent.get(segment) ?? 0) + 1;
    node.recent.set(count === 1 ? detached(segment) : segment, count);
    return count >= FREQUENT;
  }
}

function sizeOf(node: PathNode): number {
  return [...node.children.values()].reduce((size, child) => size + sizeOf(child), 1);
}
