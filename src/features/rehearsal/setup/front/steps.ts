// Translates the compiled steps of a forwarding component into those of its imitation.
import { userLocationSharesOf } from '../../../../analysis/compile/index.js';
import { callRowOf } from '../../../../catalogue/contracts/call-graph.js';
import { callPathTo, rowsAfter, type CallRow } from '../../../../catalogue/contracts/call-table.js';
import { regionOf } from '../../../../catalogue/contracts/primitives/network-distance.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import { answers } from '../../../../catalogue/kinds/edge/dns/answers.js';
import { targetsOf } from '../../../../catalogue/kinds/edge/dns/failover.js';
import { isKind, type Component } from '../../../../model/index.js';
import { storeState, type BalancedTargets, type ProgramCall, type ProgramStep } from '../../../../queueing/network/index.js';
import { isApplication } from '../../../export/programs/software.js';
import { callId } from '../../../export/programs/stand-in/calls.js';
import { isProxy } from '../../../export/programs/stand-in/clients.js';
import type { Forward, FrontStep } from '../../../export/programs/stand-in/program/rehearsal/front/front.js';
import type { Scene } from '../../../export/programs/stand-in/scene.js';
import { formsOf, isFront, partsOf, rowOfCall } from './compiled-calls.js';
import { unplayedOptions } from './stated.js';

const PLAYED_OPTIONS = `timeout retries backoff hedge_after optional circuit_breaker concurrency_limit retry_budget network errors size request
  response record forward_client personal await priority delay`;

/** The table of answers doubles with each target. */
const MOST_CHECKED_TARGETS = 10;

/** The name of a call in `baggage`. Real balancers and gateways pass on the name that they get, so their imitations do too. */
export function nameOf(row: CallRow, { find }: Scene): string {
  const named = callPathTo(row, 'parent').findLast(({ call }) => {
    const caller = find(call.from);
    return !caller || !isProxy(caller);
  });
  return callId(named ?? row);
}

/** Collects the callees and the unplayed facts of one component. */
export class Translation {
  readonly callees = new Set<Component>();
  readonly unplayed = new Set<string>();
  readonly limiters = new Set<number>();
  readonly pools = new Set<number>();
  private draws = 0;

  constructor(
    private readonly self: Component,
    private readonly scene: Scene,
    private readonly hasAddress: (id: string) => boolean,
  ) {}

  /** The steps for a call of the component. Its caller plays the round trip. */
  handler(row: CallRow): FrontStep[] {
    const own = this.inAnyForm(row, (call) => {
      const steps = this.all(this.isNear(this.self, row) ? [call.body] : partsOf(call).work);
      return this.holding(call, steps);
    });
    return isKind(this.self, 'dns') ? [...own, ...this.afterLookup(row)] : own;
  }

  /** The way to a point of presence is a step of the CDN. */
  private isNear(callee: Component, { call }: CallRow): boolean {
    return isKind(callee, 'cdn') && !regionOf(this.scene.architecture, callee) && call.options.network === undefined;
  }

  private inAnyForm(row: CallRow, translate: (call: ProgramCall) => FrontStep[]): FrontStep[] {
    const choices = formsOf(row, this.scene).map(({ call, weight }) => ({ weight, steps: translate(call) }));
    return choices.length > 1 ? [{ do: 'choose', choices, draw: 'place' }] : (choices[0]?.steps ?? []);
  }

  /** The imitation of a name makes the calls of its clients. */
  private afterLookup(row: CallRow): FrontStep[] {
    const { architecture, find } = this.scene;
    // The design repeats only the lookup, and the caller of a proxy repeats the whole request.
    if (row.call.options.retries) this.unplayed.add('retries');
    const stepsOf = (next: CallRow | null): FrontStep[] => (next ? this.inAnyForm(next, (call) => this.step(call)) : []);
    const targets = targetsOf(row.call).map((call) => ({ id: call.to, steps: stepsOf(callRowOf(call, architecture)) }));
    if (targets.length === 0) {
      const next = rowsAfter(row).filter(({ outer, part }) => outer === row && part === 'handler');
      if (next.some(({ blocks }) => blocks.some(({ step }) => step === 'parallel'))) this.unplayed.add('parallel');
      return next.map((each): FrontStep => {
        const times = Math.max(1, Math.ceil(each.times));
        const steps: FrontStep[] = [{ do: 'choose', choices: [{ weight: each.times / times, steps: stepsOf(each) }] }];
        return { do: 'repeat', times, steps: each.call.mode === 'async' ? [{ do: 'background', steps }] : steps };
      });
    }
    const view = viewOf<'dns'>(this.self);
    const ids = targets.map(({ id }) => id);
    const states = ids.length > MOST_CHECKED_TARGETS ? 1 : 2 ** ids.length;
    if (states === 1 && view.health_check) this.unplayed.add('health_check');
    const choices = userLocationSharesOf(row.flow, architecture).map(({ location, share }) => {
      const table = Array.from({ length: states }, (_, dead) =>
        answers(view, ids, location, (id) => (dead >> ids.indexOf(id)) % 2 === 0, { architecture, component: find }),
      );
      return { weight: share, steps: [{ do: 'resolve', targets, answers: table, ttl: view.ttl } as const] };
    });
    return [{ do: 'choose', choices, draw: 'place' }];
  }

  private all(steps: readonly ProgramStep[]): FrontStep[] {
    return steps.flatMap((step) => this.step(step));
  }

  private step(step: ProgramStep): FrontStep[] {
    switch (step.do) {
      case 'sequence':
        return this.all(step.steps);
      case 'call':
        return step.onFailure ? [{ do: 'catch', steps: this.call(step), onFailure: this.step(step.onFailure) }] : this.call(step);
      case 'serve': {
        const { owner, deviceOf } = this.scene.compiled.builder.stationAt(step.station);
        return [{ do: owner === this.self.id && !deviceOf ? 'work' : 'wait', time: step.time }];
      }
      case 'delay':
        return [{ do: 'wait', time: step.time }];
      case 'limit':
        this.limiters.add(step.limiter);
        return [{ do: 'limit', limiter: step.limiter }];
      case 'refuse':
        return step.isError
          ? []
          : [{ do: 'refuse', probability: step.probability, status: step.cause ? 503 : 403, draw: this.drawOf(step) }];
      case 'choose': {
        const choices = step.choices.map((choice) => ({ weight: choice.probability, steps: this.step(choice.step) }));
        return [step.balanced ? this.balance(step.balanced, choices) : { do: 'choose', choices, draw: this.drawOf(step) }];
      }
      case 'lookup':
        return [{ do: 'lookup', hitRatio: this.hitRatioOf(step.store), steps: this.step(step.miss) }];
      case 'fork':
        return [{ do: 'parallel', branches: step.branches.map((branch) => this.step(branch)) }];
      case 'repeat':
        return [{ do: 'repeat', times: step.times, steps: this.step(step.body) }];
      case 'spawn':
        return [{ do: 'background', steps: this.step(step.body) }];
      default:
        // The others are `shed`, which is named as a property, and the bookkeeping of stores.
        if (step.do === 'collect') this.unplayed.add('batch');
        return [];
    }
  }

  /** The imitation retries and ejects only within a target. */
  private balance({ targets, keepsShares }: BalancedTargets, choices: readonly { weight: number; steps: FrontStep[] }[]): FrontStep {
    const { network, builder } = this.scene.compiled;
    const routers = targets.flatMap(({ router }) => network.routers[router] ?? []);
    if (routers[0]?.retry?.replica === 'next') this.unplayed.add('retry');
    if (routers[0]?.passive) this.unplayed.add('passive_check');
    if (choices.some(({ steps }) => steps.some((step) => step.do === 'call' && step.retries))) this.unplayed.add('retries');
    const ids = routers.map(({ station }) => builder.stationAt(station).owner);
    return { do: 'balance', targets: choices.map((choice, index) => ({ ...choice, id: ids[index] ?? '' })), keepsShares };
  }

  private drawOf({ isKept }: { readonly isKept?: true }): string | undefined {
    return isKept && `${this.self.id} ${this.draws++}`;
  }

  private hitRatioOf(index: number): number {
    const store = this.scene.compiled.network.stores[index];
    return store ? storeState(store, this.scene.offered.stores[index] ?? 0).hitRatio : 0;
  }

  private holding({ pool }: ProgramCall, steps: FrontStep[]): FrontStep[] {
    if (pool === undefined || this.scene.compiled.network.pools?.[pool]?.owner !== this.self.id) return steps;
    this.pools.add(pool);
    return [{ do: 'hold', pool, steps }];
  }

  private call(call: ProgramCall): FrontStep[] {
    const { scene, self } = this;
    const callee = call.from === undefined ? null : scene.find(scene.compiled.network.owners[call.owner] ?? '');
    if (!callee) return this.holding(call, this.step(call.body));
    const row = rowOfCall(call, scene);
    const caller = row && scene.find(row.call.from);
    if (caller && caller.id !== self.id && isKind(caller, 'dns') && this.hasAddress(caller.id)) return [];
    // A program has no work for a call that no flow states.
    if (!this.hasAddress(callee.id) || (!row && (isApplication(callee) || isFront(callee)))) {
      this.unplayed.add(`${self.id} -> ${callee.id}`);
      return this.step(call.body);
    }
    this.callees.add(callee);
    if (row) for (const name of unplayedOptions(row.call, PLAYED_OPTIONS)) this.unplayed.add(name);
    if (row?.call.onMiss && !isFront(callee)) this.unplayed.add('on miss');
    return [this.forward(call, callee, row)];
  }

  private forward(call: ProgramCall, callee: Component, row: CallRow | undefined): Forward {
    const { breakers, retryBudgets } = this.scene.compiled.network;
    const { network, errors } = row?.call.options ?? {};
    // The stand-in or store at the end of a chain plays the stated `network` and `errors` of its hops.
    const isInChain = !isKind(callee, 'message_queue');
    const isTravelled = (isInChain && network !== undefined) || (row && this.isNear(callee, row));
    return {
      do: 'call',
      id: row ? (isInChain ? nameOf(row, this.scene) : callId(row)) : 'unstated',
      to: callee.id,
      action: 'request',
      bytes: 0,
      way: isTravelled ? [] : this.all(partsOf(call).trip),
      errors: isInChain ? undefined : errors,
      timeout: call.timeout ?? undefined,
      retries: call.retries,
      backoff: call.backoff,
      hedgeAfter: call.hedgeAfter,
      isSentOnce: call.isSentOnce,
      breaker: breakers?.[call.breaker ?? -1],
      retryBudget: retryBudgets?.[call.budget ?? -1]?.ratio,
      scope: (breakers?.[call.breaker ?? -1] ?? retryBudgets?.[call.budget ?? -1])?.scope,
    };
  }
}
