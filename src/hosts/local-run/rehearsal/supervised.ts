import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ProcessReport } from '../../../features/export/programs/stand-in/program/rehearsal/report.js';
import type { Order } from '../../../features/export/programs/stand-in/program/rehearsal/order.js';
import { Failure, HOST } from '../folder.js';
import { birthOf } from '../process-table.js';
import { logOf, record, type Started } from '../running.js';
import { IS_WINDOWS } from './computer.js';
import { exposedPorts } from './exposure.js';
import { removeRemains, signalFamily, untilEnded, withFamily } from './families.js';
import { lastLines } from './logs.js';
import type { Recipe } from './recipes.js';

interface Listeners {
  readonly onReport: (report: ProcessReport) => void;
  /** Not called for a kill by the runner. */
  readonly onEnd: () => void;
}

const READY_SECONDS = 120;

/** One process of a plan, across its kills and starts. */
export class Supervised {
  /** The seconds that its last start has taken. */
  startSeconds = 0;
  private child: ChildProcess | null = null;
  private started: Started | null = null;
  /** The orders in force, which a new process gets again. */
  private readonly orders = new Map<string, Order>();

  constructor(
    readonly recipe: Recipe,
    private readonly listeners: Listeners,
    private readonly signal: AbortSignal,
  ) {}

  /** Creates the process, unless it exists. A stand-in then waits for `start`. */
  async launch(): Promise<ChildProcess> {
    const { name, type, port, file, args, env, user, folder, stopSignal = 'SIGTERM' } = this.recipe;
    if (this.child) return this.child;
    if (this.started && type !== 'stand-in') {
      await untilEnded([this.started]);
      removeRemains(name);
    }
    this.signal.throwIfAborted();
    const log = openSync(logOf(name), 'a');
    const channel = type === 'stand-in' || IS_WINDOWS ? (['ipc'] as const) : [];
    // Windows kills the attached children with the runner. The root of a command must stay to end its tree.
    const detached = !IS_WINDOWS || type === 'command';
    const child = spawn(file, args, { cwd: folder, env, detached, windowsHide: true, stdio: ['ignore', log, log, ...channel], ...user });
    closeSync(log);
    if (child.pid === undefined) throw new Failure(`${name} did not start in ${folder}: ${String(await once(child, 'error'))}`);
    this.child = child;
    if (!IS_WINDOWS) record((this.started = { name, stage: 0, port, pid: child.pid, birth: birthOf(child.pid), stopSignal }));
    return child.on('message', this.listeners.onReport).on('exit', () => {
      if (this.child === child) this.listeners.onEnd();
    });
  }

  /** Resolves when the process serves. */
  async start(): Promise<void> {
    const { type, port, isReady } = this.recipe;
    await this.launch();
    const since = performance.now();
    if (type === 'stand-in') this.send('start');
    do {
      await sleep(25, null, { signal: this.signal });
      this.checkRunning();
      this.startSeconds = (performance.now() - since) / 1000;
      if (this.startSeconds > READY_SECONDS)
        throw this.failure(`is not ready after ${READY_SECONDS} s. It must listen on ${HOST}:${port}, the values of HOST and PORT`);
    } while (!(await isReady()));
    for (const order of this.orders.values()) this.send(order);
    if (this.started && type !== 'stand-in') record((this.started = withFamily(this.started)));
  }

  checkRunning(): void {
    const { exitCode = null, signalCode = null } = this.child ?? {};
    if (exitCode !== null || signalCode !== null) throw this.failure(`has ended with ${signalCode ?? `exit code ${exitCode}`}`);
  }

  kill(): void {
    if (!IS_WINDOWS || this.recipe.type !== 'command') this.raise('SIGKILL');
    else if (this.child?.connected) this.child.disconnect();
    this.child = null;
  }

  raise(signal: 'SIGSTOP' | 'SIGCONT' | 'SIGKILL'): void {
    // A stand-in has no descendants, and the search for them takes milliseconds.
    if (this.started && this.recipe.type !== 'stand-in') this.started = signalFamily(this.started, signal);
    else this.child?.kill(signal);
  }

  tell(order: Order): void {
    if (this.recipe.type !== 'stand-in') throw new Failure(`${this.recipe.name} takes no orders.`);
    this.orders.set(`${order.do} ${order.component}`, order);
    this.send(order);
  }

  exposedPorts(): number[] {
    return this.started && process.platform === 'linux' ? exposedPorts(withFamily(this.started).descendants) : [];
  }

  /** A failure to send shows as the end of the process. */
  private send(message: Order | 'start'): void {
    this.child?.send(message, () => undefined);
  }

  private failure(event: string): Failure {
    const log = lastLines(this.recipe.name);
    return new Failure(`${this.recipe.name} ${event}.${log && ` The end of its log:\n${log.replace(/^/gm, '  ')}`}`);
  }
}
