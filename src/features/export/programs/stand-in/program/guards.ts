// The defences of a call: timeout, retries, hedge, circuit breaker and concurrency limit.
import { Failure, statusOf } from './failure.js';
import type { BreakerSettings, Call } from './service.js';
import { Slots } from './slots.js';
import { after, now, sleep, withTimeout } from './time.js';

/** The tokens of a full retry budget. */
const RESERVE = 10;

class Breaker {
  private calls: { readonly at: number; readonly failed: boolean }[] = [];
  private failures = 0;
  private open: { readonly until: number; sent: number; answered: number } | null = null;

  constructor(private readonly settings: BreakerSettings) {}

  async pass<T>(work: () => Promise<T>): Promise<T> {
    const { open } = this;
    if (open && (now() < open.until || open.sent++ >= this.settings.halfOpen)) throw new Failure('The circuit is open', 503);
    let failed = false;
    try {
      return await work();
    } catch (error) {
      failed = statusOf(error) >= 500;
      throw error;
    } finally {
      if (open === this.open) this.count(failed);
    }
  }

  private count(failed: boolean): void {
    const { window, minimum, errors, halfOpen } = this.settings;
    if (this.open) {
      if (failed) this.trip();
      else if (++this.open.answered >= halfOpen) this.open = null;
      return;
    }
    this.calls.push({ at: now(), failed });
    this.failures += Number(failed);
    while (this.calls[0] && this.calls[0].at < now() - window) this.failures -= Number(this.calls.shift()?.failed);
    if (this.calls.length >= minimum && this.failures >= errors * this.calls.length) this.trip();
  }

  private trip(): void {
    this.open = { until: now() + this.settings.openFor, sent: 0, answered: 0 };
    this.calls = [];
    this.failures = 0;
  }
}

/** The guards for one callee. The calls of a process or client with the same setting share its state. */
export class Guards {
  private readonly states = new Map<string, unknown>();
  /** The calls in progress, by process or client. */
  private readonly running = new Map<number, number>();

  /** `seed` is a whole number that selects the process or client of the request. */
  async run<T>(call: Call, seed: number, attempt: (signal?: AbortSignal) => Promise<T>): Promise<T> {
    const holder = this.freeHolder(call, seed);
    const send = (): Promise<T> => hedged(call.hedgeAfter, () => this.retried(call, holder, () => withTimeout(call.timeout, attempt)));
    this.running.set(holder, this.callsOf(holder) + 1);
    try {
      return await (call.limit === undefined ? send() : this.state(`limit ${call.limit}`, () => new Slots(call.limit, 0)).hold(send));
    } finally {
      this.running.set(holder, this.callsOf(holder) - 1);
    }
  }

  private callsOf(holder: number): number {
    return this.running.get(holder) ?? 0;
  }

  private freeHolder({ scope }: Call, seed: number): number {
    if (!scope) return 0;
    const count = scope.isOnDemand ? Infinity : scope.each;
    const first = seed % scope.each;
    let passed = 0;
    while (passed < count && this.callsOf((first + passed) % count) >= (scope.threads ?? Infinity)) passed++;
    return (first + passed) % count;
  }

  private async retried<T>(
    { retries = 0, backoff = 0, retryBudget, breaker }: Call,
    holder: number,
    attempt: () => Promise<T>,
  ): Promise<T> {
    const circuit = breaker && this.state(`${holder} ${JSON.stringify(breaker)}`, () => new Breaker(breaker));
    const budget = retryBudget === undefined ? null : this.state(`${holder} budget ${retryBudget}`, () => ({ tokens: RESERVE }));
    if (budget) budget.tokens = Math.min(RESERVE, budget.tokens + (retryBudget ?? 0));
    for (let retry = 0; ; retry++) {
      try {
        return await (circuit ? circuit.pass(attempt) : attempt());
      } catch (error) {
        if (retry >= retries || (budget && budget.tokens < 1)) throw error;
        if (budget) budget.tokens--;
        await sleep(Math.random() * backoff * 2 ** retry);
      }
    }
  }

  private state<T>(key: string, create: () => T): T {
    if (!this.states.has(key)) this.states.set(key, create());
    return this.states.get(key) as T;
  }
}

async function hedged<T>(seconds: number | undefined, send: () => Promise<T>): Promise<T> {
  if (seconds === undefined) return send();
  let timer: NodeJS.Timeout | undefined;
  const second = new Promise<void>((resolve) => (timer = after(seconds, resolve))).then(send);
  const answer = await Promise.any([send(), second]).catch(() => second);
  clearTimeout(timer);
  return answer;
}
