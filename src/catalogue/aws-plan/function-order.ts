/** The call order of functions. Callees are created before their callers, which is impossible for functions that call each other in a cycle. */
export class FunctionOrder {
  private readonly depths = new Map<string, number>();

  /** `calleesOf` returns the functions that a function calls. */
  constructor(private readonly calleesOf: (id: string) => readonly string[]) {}

  /** True if the call is part of a cycle. */
  isCircular(from: string, to: string): boolean {
    const seen = new Set<string>([to]);
    for (const id of seen) {
      if (id === from) return true;
      for (const next of this.calleesOf(id)) seen.add(next);
    }
    return false;
  }

  /** The length of the longest call chain from a function, without cycles. */
  depth(id: string): number {
    const known = this.depths.get(id);
    if (known !== undefined) return known;
    const callees = this.calleesOf(id).filter((to) => !this.isCircular(id, to));
    const depth = 1 + Math.max(0, ...callees.map((to) => this.depth(to)));
    this.depths.set(id, depth);
    return depth;
  }
}
