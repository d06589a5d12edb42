import type { Image } from './image.js';
import type { Ints } from './native.js';
import type { Stream } from './random.js';

/** The long-lived connections of one caller at a router. See `Pin` of the network. */
export class Pin {
  /** The replica of each connection. */
  private readonly replicas: Ints;
  private readonly isHashed: boolean;

  constructor(image: Image) {
    this.isHashed = image.int() === 1;
    this.replicas = image.intList();
  }

  /** The replica of a random connection. The router uses the first `count` of `candidates`, and connections to other replicas move there. */
  pick(stream: Stream, candidates: Ints, count: i32): i32 {
    const replicas = this.replicas;
    const drawn = stream.below(replicas.length);
    const replica = replicas[drawn]!;
    if (count === candidates.length) return replica;
    for (let index = 0; index < count; index++) if (candidates[index]! === replica) return replica;
    let turn: i32 = stream.below(count);
    for (let connection = 0; connection < replicas.length; connection++) {
      if (replicas[connection]! !== replica) continue;
      turn = this.isHashed ? stream.below(count) : (turn + 1) % count;
      replicas[connection] = candidates[turn]!;
    }
    return replicas[drawn]!;
  }
}
