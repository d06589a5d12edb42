import { Failure, statusOf } from '../../../features/export/programs/stand-in/program/failure.js';
import { Guards } from '../../../features/export/programs/stand-in/program/guards.js';
import type { Draws } from '../../../features/rehearsal/load/draws.js';
import type { LoadRequest, LoadStep, Outcome } from '../../../features/rehearsal/load/load.js';
import type { Clock } from './clock.js';
import type { Connections } from './connections.js';
import { identityOf, KEPT_BYTES, type Identity, type Requests } from './requests.js';

const OUTCOMES: Readonly<Record<number, Outcome>> = { 401: 'refused', 403: 'refused', 429: 'refused', 503: 'rejected', 504: 'timeout' };

/** Plays the steps of the requests of one source. */
export class User {
  private readonly guards = new Map<string, Guards>();

  constructor(
    private readonly draws: Draws,
    private readonly clock: Clock,
    private readonly connections: Connections,
    private readonly requests: Requests,
  ) {}

  request(step: LoadStep): Promise<Outcome> {
    return this.play(step, identityOf(this.draws.seed(), this.draws.seed())).then(
      () => 'answered',
      (error: unknown) => OUTCOMES[statusOf(error)] ?? 'unavailable',
    );
  }

  private async play(step: LoadStep, identity: Identity): Promise<unknown> {
    const play = (each: LoadStep): Promise<unknown> => this.play(each, identity);
    switch (step.do) {
      case 'call':
        return this.call(step, identity).catch((error: unknown) => {
          if (!step.onFailure) throw error;
          return play(step.onFailure);
        });
      case 'wait':
        return this.clock.until(this.clock.now() + this.draws.time(step.time));
      case 'sequence':
        for (const each of step.steps) await play(each);
        return undefined;
      case 'parallel':
        return Promise.all(step.steps.map(play));
      case 'background':
        void Promise.allSettled(step.steps.map(play));
        return undefined;
      case 'repeat':
        return play({ do: step.atOnce ? 'parallel' : 'sequence', steps: Array.from({ length: step.times }, () => step.step) });
      case 'one': {
        const choice = this.draws.choice(step.choices);
        return choice && play(choice.step);
      }
    }
  }

  private call(call: LoadRequest, identity: Identity): Promise<void> {
    const guards = this.guards.get(call.to) ?? new Guards();
    this.guards.set(call.to, guards);
    return guards.run({ ...call, onFailure: undefined }, identity.seed, async (signal) => {
      await this.play(call.distance, identity);
      await this.attempt(call, identity, signal).catch((error: unknown) => {
        // No sample follows the end, and an error would start a retry.
        if (!this.connections.isClosed) throw error;
      });
    });
  }

  private async attempt(call: LoadRequest, identity: Identity, signal?: AbortSignal): Promise<void> {
    const request = { ...this.requests.of(call, identity), reset: call.closesConnection ?? false };
    const isRead = typeof this.requests.sampleOf(call)?.includes === 'string';
    const answer = await this.connections.send(call.port, request, signal, isRead ? KEPT_BYTES : 0);
    if (!this.requests.isAnswered(call, answer)) throw new Failure(`${call.to} answered with ${answer.status}`, answer.status);
  }
}
