import { once } from 'node:events';
import { connect } from 'node:net';
import type { ActiveHealthCheck, PassiveHealthCheck } from '../../../../../../../queueing/network/index.js';
import { now, sleep, sleepUntil, withTimeout } from '../../time.js';
import { ask, endpointOf } from './exchange.js';

/** The header of a health check. An imitated proxy passes such a request on, and does not count it. */
export const CHECK = 'x-health-check';

/** Seconds up to which repeated ejections grow. */
const LONGEST_EJECTION = 300;

/** One replica, as a proxy sees it. */
export class Backend {
  open = 0;
  /** The running mean of its response time. */
  response = 0;
  /** Its credit in a weighted round robin. */
  credit = 0;
  ejectedUntil = 0;
  private failures = 0;
  private failedAt = 0;
  private windowFrom = 0;
  private ejections = 0;
  /** The times at which its checks have removed it and returned it, in turn. */
  private readonly changes: number[] = [];

  constructor(
    readonly address: string,
    readonly weight: number,
  ) {}

  get isEjected(): boolean {
    return now() < this.ejectedUntil;
  }

  passesChecks(at = Infinity): boolean {
    return this.changes.findLastIndex((change) => change <= at) % 2 !== 0;
  }

  async watch(
    { interval, failures, successes, timeout, hasFixedRate }: ActiveHealthCheck,
    path: string | null,
    stopped: AbortSignal,
  ): Promise<void> {
    let contrary = 0;
    await sleep(Math.random() * interval);
    while (!stopped.aborted) {
      const start = now();
      const hasPassed = await this.probe(path, timeout);
      contrary = hasPassed === this.passesChecks() ? 0 : contrary + 1;
      if (contrary >= (hasPassed ? successes : failures)) {
        this.changes.push(now());
        contrary = 0;
      }
      await sleepUntil((hasFixedRate ? start : now()) + interval);
    }
  }

  /** Without a path or a timeout, it only opens a connection. */
  async probe(url: string | null, timeout: number | null): Promise<boolean> {
    try {
      if (url === null || timeout === null) {
        const socket = connect(endpointOf(this.address));
        await once(socket, 'connect');
        socket.destroy();
        return true;
      }
      const question = { method: 'GET', url, headers: { [CHECK]: String(timeout) }, body: '' };
      return (await withTimeout(timeout, (signal) => ask(this.address, question, signal))).status < 400;
    } catch {
      return false;
    }
  }

  /** The first request after an ejection is a trial, and the only one until it is answered. */
  chosen({ counts, failures, duration }: PassiveHealthCheck, mayEject: boolean): void {
    if (counts === 'consecutive' || this.failures === 0 || now() < this.windowFrom + duration) return;
    this.windowFrom = now();
    if (this.failures >= failures && mayEject) this.ejectedUntil = now() + duration;
  }

  answered({ counts }: PassiveHealthCheck): void {
    if (counts === 'window' && this.failedAt >= this.windowFrom) return;
    this.failures = 0;
    if (counts === 'window') this.ejectedUntil = 0;
    else if (!this.isEjected) this.ejections = 0;
  }

  failed({ counts, failures, duration }: PassiveHealthCheck, mayEject: boolean): void {
    const isConsecutive = counts === 'consecutive';
    if (isConsecutive && this.isEjected) return;
    this.failedAt = now();
    this.windowFrom = this.failedAt;
    if (++this.failures < failures) return;
    if (isConsecutive) this.failures = 0;
    if (!mayEject) return;
    const times = isConsecutive ? ++this.ejections : 1;
    this.ejectedUntil = now() + Math.min(times * duration, Math.max(duration, LONGEST_EJECTION));
  }
}
