// Finds the requests that a proxy no longer forwards, because their backend is left out.
import {
  choosesTarget,
  directCallsIn,
  type AbsentComponents,
  type CallStep,
  type Component,
  type FlowStep,
} from '../../../src/model/index.js';

/** Shares that differ by less are equal. */
const ROUNDING = 1e-9;

/** The callees without which a proxy answers some requests itself. Empty when the pruned call forwards as many as the written one. */
export function lostBackendsOf(proxy: Component, written: CallStep, pruned: CallStep, absent: AbsentComponents): string[] {
  const [before, after] = [onwardStepsOf(written), onwardStepsOf(pruned)];
  const isRequest = ({ isPush }: CallStep): boolean => !isPush;
  const isAwaited = (call: CallStep): boolean => isRequest(call) && call.mode === 'sync';
  // The answer of a gateway can be that it has queued the request.
  const backends = choosesTarget(proxy) ? [isRequest, isAwaited] : [isRequest];
  if (backends.every((counts) => forwardedShare(after, counts) > forwardedShare(before, counts) - ROUNDING)) return [];
  return [...new Set(directCallsIn(before).map(({ to }) => to))].filter((id) => absent.has(id));
}

function onwardStepsOf({ then, onMiss }: CallStep): FlowStep[] {
  return [...then, ...(onMiss ?? [])];
}

/** The share of the requests that make at least one call that counts. */
function forwardedShare(steps: readonly FlowStep[], counts: (call: CallStep) => boolean): number {
  const shareOf = (step: FlowStep): number => {
    switch (step.step) {
      case 'call':
        return Number(counts(step));
      case 'parallel':
        return forwardedShare(step.branches, counts);
      case 'chance':
        return step.probability * forwardedShare(step.steps, counts);
      case 'choice':
        return step.steps.reduce((sum, each) => sum + shareOf(each), 0);
      case 'repeat':
      case 'transaction':
        return forwardedShare(step.steps, counts);
    }
  };
  return 1 - steps.reduce((none, step) => none * (1 - shareOf(step)), 1);
}
