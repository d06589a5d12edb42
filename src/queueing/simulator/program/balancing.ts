import type { Call, Router, Step, TryFailure } from '../../network/index.js';
import { CONNECT, RESET, TIMEOUT } from '../kernel/balancing/tries.js';

const BITS: Readonly<Record<TryFailure, number>> = { connect: CONNECT, reset: RESET, timeout: TIMEOUT };

/** The router that retries the tries of a call or counts their failures. −1 without one. */
export function followingRouter(step: Step, routers: readonly Router[]): number {
  const among = (steps: readonly Step[]): number => steps.reduce((found, each) => Math.max(found, followingRouter(each, routers)), -1);
  switch (step.do) {
    case 'serve': {
      const router = routers[step.router ?? -1];
      return (router?.retry ?? router?.passive) ? (step.router ?? -1) : -1;
    }
    case 'sequence':
      return among(step.steps);
    case 'choose':
      return among(step.choices.map((choice) => choice.step));
    case 'lookup':
      return among([step.hit, step.miss]);
    default:
      // Calls, branches and background work are separate tasks.
      return -1;
  }
}

/** The failures after which a router retries a call, as bits. */
export function retriedOn({ body, isSentOnce }: Call, routers: readonly Router[]): number {
  const bits = routers[followingRouter(body, routers)]?.retry?.on.reduce((all, each) => all | BITS[each], 0) ?? 0;
  return isSentOnce ? bits & CONNECT : bits;
}
