import type { Call } from './service.js';
import { after } from './time.js';

interface Batch {
  items: number;
  readonly leave: () => void;
  readonly sent: Promise<void>;
}

/** The buffers of batched calls. A batch leaves when it is full, or `linger` after its first item. */
export class Batches {
  private readonly open = new Map<number, Batch>();

  add(
    { buffer, size, linger }: NonNullable<Call['batch']>,
    send: (items: number) => Promise<void>,
  ): { sent: Promise<void>; isFull: boolean } {
    const batch = this.open.get(buffer) ?? this.begin(buffer, linger, send);
    const isFull = ++batch.items >= size;
    if (isFull) batch.leave();
    return { sent: batch.sent, isFull };
  }

  flush(): void {
    for (const { leave } of this.open.values()) leave();
  }

  private begin(buffer: number, linger: number | undefined, send: (items: number) => Promise<void>): Batch {
    let start: (items: number) => void;
    const leave = (): void => {
      clearTimeout(timer);
      this.open.delete(buffer);
      start(batch.items);
    };
    const timer = after(linger, leave);
    const batch = { items: 0, leave, sent: new Promise<number>((resolve) => (start = resolve)).then(send) };
    this.open.set(buffer, batch);
    return batch;
  }
}
