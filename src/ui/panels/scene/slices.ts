/** Divides work into short pieces, so that the page never blocks. */
export class Slices {
  #frame = 0;

  /** @param work - Does one piece. Returns the estimated additional browser time in milliseconds, or null when nothing is left. */
  constructor(private readonly work: () => number | null) {}

  /** Works for `slice` milliseconds now and in each following frame, until nothing is left. */
  run(slice: number): void {
    cancelAnimationFrame(this.#frame);
    let deadline = performance.now() + slice;
    for (let browserTime = this.work(); browserTime !== null; browserTime = this.work()) {
      deadline -= browserTime;
      if (performance.now() < deadline) continue;
      this.#frame = requestAnimationFrame(() => {
        this.run(slice);
      });
      return;
    }
  }
}
