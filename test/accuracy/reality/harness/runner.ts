import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import type { Measurement } from '../measurements.js';

const SCRIPT = fileURLToPath(new URL('../experiment-process.ts', import.meta.url));

/** The message with which the process of an experiment ends a step: the start of its programs, and then its runs. */
export interface Report {
  readonly error?: string;
  readonly measurement?: Measurement;
}

/**
 * Controls the process of one experiment. A load generator with a process and a session of its own is mostly idle, so the kernel runs it
 * promptly on a busy machine. One generator for all experiments would wait for the processor.
 */
export class Runner {
  private readonly child: ChildProcess;
  private readonly ended: Promise<unknown>;
  /** Rejects at the first error or at the end of the process, also between two steps. */
  private readonly failure: Promise<never>;

  constructor(
    readonly name: string,
    trial: boolean,
  ) {
    this.child = fork(SCRIPT, trial ? [name, '--trial'] : [name], { detached: true, stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
    this.ended = new Promise((resolve) => this.child.on('exit', resolve));
    this.failure = new Promise((_, reject) => {
      this.child.on('message', ({ error }: Report) => error !== undefined && reject(new Error(error)));
      this.child.on('error', reject).on('exit', () => reject(new Error('Its process has ended')));
    });
  }

  private async nextReport(): Promise<Report> {
    const [report] = await Promise.race([this.failure, once(this.child, 'message')]);
    return report;
  }

  /** Waits until the programs of the experiment listen. */
  async started(): Promise<void> {
    await this.nextReport();
  }

  /** Makes the runs. A trial has no measurement. */
  async run(): Promise<Measurement | undefined> {
    this.child.send('run');
    return (await this.nextReport()).measurement;
  }

  /** Waits until the process and its programs have ended. */
  async stop(): Promise<void> {
    if (this.child.connected) this.child.disconnect();
    await this.ended;
  }
}
