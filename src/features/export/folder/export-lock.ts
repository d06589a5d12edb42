import type { ExportFolder } from '../output/files.js';

/** The lock file of the export that writes into a folder. */
const LOCK = '.spandrel.lock';

/** Milliseconds between two checks of another export's lock. */
const PAUSE = 50;

/** Milliseconds after which a holder renews its lock. */
const RENEWAL = 2_000;

/** Milliseconds without a renewal after which a lock is abandoned. */
const LEASE = 15_000;

/** Milliseconds that an export waits for others. It is longer than a lease, so an abandoned lock never blocks an export. */
const PATIENCE = 60_000;

/** An export that was refused. The message is for the user. */
export class ExportRefused extends Error {}

/** An export into a folder whose manifest is damaged, lost, or of a newer version. */
export class ManifestRefused extends ExportRefused {}

/** The process that writes. */
export interface Holder {
  /** The name of its machine. A process number is valid only there. */
  readonly machine: string;
  readonly process: number;
  /** Returns true if a process of this machine is running. */
  isRunning(process: number): boolean;
  /** Runs writes to their end, also when the user cancels the export. */
  readonly uninterrupted?: <T>(writes: () => Promise<T>) => Promise<T>;
}

/**
 * Runs `work` while no other export writes into the folder. `hold` is called before each write: it renews the lock. It rejects when another export
 * has taken the lock, which happens after this one was suspended for longer than a lease.
 */
export async function inTurn<T>(folder: ExportFolder, holder: Holder, work: (hold: () => Promise<void>) => Promise<T>): Promise<T> {
  const lock = new Lock(folder, holder);
  const attempt = async (): Promise<{ readonly result: T } | null> => {
    if (!(await lock.take())) return null;
    try {
      return { result: await work(() => lock.hold()) };
    } finally {
      await lock.release();
    }
  };
  const start = performance.now();
  for (;;) {
    const done = await (holder.uninterrupted?.(attempt) ?? attempt());
    if (done) return done.result;
    if (performance.now() - start > PATIENCE)
      throw new ExportRefused(`another export is writing into the folder (${LOCK}); try again when it has ended`);
    await pause(PAUSE);
  }
}

/** Returns true if an export is writing into the folder, or was killed while writing. */
export async function isLocked(folder: ExportFolder): Promise<boolean> {
  return (await folder.read(LOCK)) !== null;
}

class Lock {
  readonly #id = crypto.randomUUID();
  #renewals = 0;
  #renewed = 0;
  /** The lock of another export, and the time since which it is unchanged. */
  #seen = { text: '', since: performance.now() };

  constructor(
    private readonly folder: ExportFolder,
    private readonly holder: Holder,
  ) {}

  get #text(): string {
    const { machine, process } = this.holder;
    return `${JSON.stringify({ machine, process, id: this.#id, renewals: this.#renewals })}\n`;
  }

  /** False while another export has the lock. */
  async take(): Promise<boolean> {
    if (!(await this.folder.create(LOCK, this.#text))) {
      const text = (await this.folder.read(LOCK)) ?? '';
      const now = performance.now();
      if (text !== this.#seen.text) this.#seen = { text, since: now };
      const isAbandoned = now - this.#seen.since > LEASE || this.#hasEnded(text);
      if (!isAbandoned || !(await this.#takeOver())) return false;
    }
    this.#renewed = performance.now();
    return true;
  }

  async hold(): Promise<void> {
    if ((await this.folder.read(LOCK)) !== this.#text)
      throw new ExportRefused('another export has begun to write into the folder; try again');
    if (performance.now() - this.#renewed < RENEWAL) return;
    this.#renewals += 1;
    await this.folder.write(LOCK, this.#text);
    this.#renewed = performance.now();
  }

  async release(): Promise<void> {
    if ((await this.folder.read(LOCK)) === this.#text) await this.folder.remove(LOCK);
  }

  /** Takes an abandoned lock. Several exports can do this at once: the last one to write gets the lock. */
  async #takeOver(): Promise<boolean> {
    await this.folder.write(LOCK, this.#text);
    await pause(PAUSE * 4);
    return (await this.folder.read(LOCK)) === this.#text;
  }

  #hasEnded(text: string): boolean {
    try {
      const { machine, process } = Object(JSON.parse(text)) as Record<string, unknown>;
      return machine === this.holder.machine && typeof process === 'number' && !this.holder.isRunning(process);
    } catch {
      return false;
    }
  }
}

function pause(milliseconds: number): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, milliseconds);
  });
}
