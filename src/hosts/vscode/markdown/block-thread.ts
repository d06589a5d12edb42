import type * as vscode from 'vscode';
import { failedDrawing, type Drawing } from '../../../ui/markdown/block.js';
import { READ_FILE } from '../../../protocol/files.js';
import { LAYOUT_SCRIPT, type PreviewJob } from '../../../ui/markdown/thread-messages.js';
import type { DocumentParams } from '../../../protocol/designs.js';
import { answering } from '../../../platform/workers/jobs.js';
import type { Thread } from '../../../platform/workers/thread.js';
import { WorkerPool } from '../../../platform/workers/worker-pool.js';
import { readLayoutScript } from '../connection/layout-script.js';

/** Loads the program of the thread, and returns the function that starts it. */
export type LoadThread = () => Promise<() => Thread<unknown, unknown>>;

/** In seconds. The other blocks wait for a drawing. */
const TIME_LIMIT = 120;
const IDLE_TIME = 300;

/** The thread that draws the blocks of Markdown pages. It starts with the first block, and ends when it is idle. */
export class BlockThread implements vscode.Disposable {
  #pool: WorkerPool<PreviewJob, never, Drawing> | undefined;
  #idleTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly extension: vscode.Uri,
    private readonly load: LoadThread,
  ) {}

  /** Takes one job at a time. */
  async draw(job: PreviewJob): Promise<Drawing> {
    clearTimeout(this.#idleTimer);
    if (!this.#pool) {
      const start = await this.load();
      this.#pool = new WorkerPool(() => answering(start(), this.#answer.bind(this)), { limit: 1, idle: 1 });
    }
    const outcome = await this.#pool.run(job, undefined, AbortSignal.timeout(TIME_LIMIT * 1000));
    this.#idleTimer = setTimeout(this.dispose.bind(this), IDLE_TIME * 1000);
    if (outcome.type === 'done') return outcome.result;
    return failedDrawing(
      `The drawing ${outcome.type === 'failed' ? `failed: ${outcome.error}` : `did not end within ${TIME_LIMIT} seconds`}`,
    );
  }

  dispose(): void {
    clearTimeout(this.#idleTimer);
    this.#pool?.dispose();
    this.#pool = undefined;
  }

  async #answer({ method, uri }: { readonly method: string } & DocumentParams): Promise<unknown> {
    if (method !== LAYOUT_SCRIPT) {
      const { readWorkspaceFile, readWorkspaceFolder } = await import('../connection/workspace-files.js');
      return method === READ_FILE ? readWorkspaceFile({ uri }) : readWorkspaceFolder({ uri });
    }
    return readLayoutScript(this.extension);
  }
}
