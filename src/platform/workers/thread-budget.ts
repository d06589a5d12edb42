export interface Limits {
  /** A quota can be a fraction. */
  readonly processors: number;
  /** In bytes. */
  readonly memory: number;
}

export interface SizedDesign {
  readonly components: { readonly length: number };
}

// `node test/bench/thread-memory.mjs` measures these amounts.

/** Bytes of the process without its simulations. */
const RESERVED = 384 * 2 ** 20;
/** Bytes of a thread with the largest caches and the most waiting requests that the simulator allows. An overload is not known before its run. */
const PER_THREAD = 1280 * 2 ** 20;
/** Further bytes of a thread for each component. */
const PER_COMPONENT = 256 * 2 ** 10;

/**
 * The number of threads that may simulate a design at the same time, at least one. `jobs` is the number of independent jobs of the process,
 * which share its memory equally.
 */
export function threadsWithin({ processors, memory }: Limits, design: SizedDesign | null = null, jobs = 1): number {
  const each = PER_THREAD + PER_COMPONENT * (design?.components.length ?? 0);
  return Math.max(1, Math.min(Math.ceil(processors), Math.floor((memory - RESERVED) / jobs / each)));
}
