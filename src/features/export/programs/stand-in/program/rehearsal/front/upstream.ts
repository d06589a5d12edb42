import type { RouterRetry } from '../../../../../../../queueing/network/index.js';
import { Failure, statusOf } from '../../failure.js';
import { Guards } from '../../guards.js';
import { below, hashed } from '../../random.js';
import { now, sleep, withTimeout } from '../../time.js';
import { Backend } from './backend.js';
import { ask, type Answer, type Question } from './exchange.js';
import type { UpstreamSettings } from './front.js';

/** The weight of the latest response time in the mean of a replica. */
const LATEST = 0.1;

/** Seconds between two attempts to connect to a dead replica that callers skip. */
const RECONNECT = 0.1;

interface Attempt {
  readonly timeout?: number | undefined;
  readonly isSentOnce?: true | undefined;
  readonly left?: AbortSignal | undefined;
  /** The time on the network. */
  readonly travel?: () => Promise<void>;
}

/** Sends requests to the replicas of one callee. */
export class Upstream {
  readonly guards = new Guards();
  readonly backends: readonly Backend[];
  private readonly turns: number[] = [];

  constructor(readonly settings: UpstreamSettings) {
    this.backends = settings.addresses.map((address, index) => new Backend(address, settings.weights?.[index] ?? 1));
  }

  watch(stopped: AbortSignal): void {
    const { check, checkPath } = this.settings;
    if (check) for (const backend of this.backends) void backend.watch(check, checkPath, stopped);
  }

  /** One attempt of a call, with the retries of the balancer. Each of these has the whole timeout. */
  async send(question: Question, attempt: Attempt): Promise<Answer> {
    const { retry, passive, skipsDead } = this.settings;
    let backend = this.choose(this.candidates());
    for (let retries = 0; ; retries++) {
      try {
        return await this.sendTo(backend, question, attempt);
      } catch (error) {
        attempt.left?.throwIfAborted();
        const failure = failureOf(error);
        const isSkipped = skipsDead && failure === 'connect' && retries < this.backends.length;
        if (isSkipped) backend.ejectedUntil = now() + RECONNECT;
        if (passive) backend.failed(passive, this.mayEject(backend));
        const isRepeated = retry && retries < retry.times && retry.on.includes(failure) && (failure === 'connect' || !attempt.isSentOnce);
        if (!isSkipped && !isRepeated) throw new Failure(`${this.settings.id} did not answer`, failure === 'timeout' ? 504 : 502);
        backend = await this.after(backend);
      }
    }
  }

  private async after(failed: Backend): Promise<Backend> {
    const { replica, delay = 0 } = this.settings.retry ?? {};
    const candidates = this.candidates();
    if (replica !== 'same' && (candidates.length > 1 || candidates[0] !== failed))
      return this.choose(candidates.filter((each) => each !== failed));
    failed.open++;
    await sleep(delay);
    failed.open--;
    return failed;
  }

  private async sendTo(backend: Backend, question: Question, { timeout, left, travel }: Attempt): Promise<Answer> {
    const { passive } = this.settings;
    if (passive) backend.chosen(passive, this.mayEject(backend));
    const start = now();
    backend.open++;
    const answer = await withTimeout(timeout, async (expired) => {
      await travel?.();
      return ask(backend.address, question, expired && left ? AbortSignal.any([expired, left]) : (expired ?? left));
    }).finally(() => backend.open--);
    backend.response += (backend.response === 0 ? 1 : LATEST) * (now() - start - backend.response);
    if (passive?.counts === 'consecutive' && answer.status >= 500) backend.failed(passive, this.mayEject(backend));
    else if (passive) backend.answered(passive);
    return answer;
  }

  private mayEject(backend: Backend): boolean {
    const { length } = this.backends;
    const ejected = this.backends.filter((each) => each === backend || each.isEjected).length;
    return length > 1 && ejected <= (this.settings.passive?.maxEjected ?? 0) * length + 1e-9;
  }

  private candidates(): readonly Backend[] {
    const { panicBelow = 0, skipsDead } = this.settings;
    const healthy = this.backends.filter((each) => !each.isEjected && (skipsDead || each.passesChecks()));
    return healthy.length < (skipsDead ? 1 : panicBelow * this.backends.length) ? this.backends : healthy;
  }

  choose(candidates: readonly Backend[]): Backend {
    const chosen = this.byPolicy(candidates);
    if (!chosen) throw new Failure(`${this.settings.id} has no healthy replica`, 503);
    return chosen;
  }

  private byPolicy(all: readonly Backend[]): Backend | undefined {
    const { policy, clients = 10_000, rotations = 1 } = this.settings;
    const first = below(all.length);
    switch (policy) {
      case 'random':
        return all[first];
      case 'ip_hash':
        return all[Math.floor(hashed(String(below(clients))) * all.length)];
      case 'round_robin': {
        const rotation = below(rotations);
        const turn = this.turns[rotation] ?? rotation;
        this.turns[rotation] = turn + 1;
        return all[turn % all.length];
      }
      case 'weighted_round_robin': {
        for (const each of all) each.credit += each.weight;
        const best = lowest(all, ({ credit }) => -credit);
        if (best) best.credit -= all.reduce((sum, { weight }) => sum + weight, 0);
        return best;
      }
      case 'power_of_two': {
        const second = (first + 1 + below(all.length - 1)) % all.length;
        const pair = all.filter((_, index) => index === first || index === second);
        return lowest(pair, ({ open }) => open);
      }
      case 'least_connections':
        return lowest(all, ({ open }) => open);
      case 'least_response_time':
        return lowest(all, ({ open, response }) => (open + 1) * response);
    }
  }
}

/** Chance decides a tie. */
function lowest(all: readonly Backend[], score: (backend: Backend) => number): Backend | undefined {
  const least = Math.min(...all.map(score));
  const best = all.filter((each) => score(each) === least);
  return best[below(best.length)];
}

function failureOf(error: unknown): RouterRetry['on'][number] {
  if (statusOf(error) === 504) return 'timeout';
  return (error as NodeJS.ErrnoException).syscall === 'connect' ? 'connect' : 'reset';
}
