/**
 * Delivers the latest value at most once per frame, and drops earlier ones. Delivery is asynchronous, so that receiving a message and
 * drawing it are separate tasks.
 */
export class FrameThrottle<T> {
  #pending: { readonly value: T } | null = null;
  #isThrottled = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly deliver: (value: T) => void) {}

  push(value: T): void {
    this.#pending = { value };
    if (!this.#isThrottled) this.#schedule();
  }

  /** Delivers the pending value immediately, so that later messages apply to it. */
  flush(): void {
    clearTimeout(this.#timer);
    const pending = this.#pending;
    this.#pending = null;
    if (pending) this.deliver(pending.value);
  }

  #schedule(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      this.#isThrottled = true;
      requestAnimationFrame(() => {
        this.#isThrottled = false;
        if (this.#pending) this.#schedule();
      });
      this.flush();
    });
  }
}
