import type { FlowStep } from '../../model/index.js';
import { changedCall } from './call-graph.js';

/** The steps of a component with a timeout in seconds on each of its own calls that has none. Unchanged when `timeout` is undefined. */
export function withDefaultTimeout(steps: readonly FlowStep[], timeout: number | undefined): readonly FlowStep[] {
  if (timeout === undefined) return steps;
  return steps.map((step): FlowStep => {
    switch (step.step) {
      case 'call':
        return changedCall(step, {
          options: step.mode === 'sync' ? { timeout, ...step.options } : step.options,
          onMiss: step.onMiss && withDefaultTimeout(step.onMiss, timeout),
          onFailure: step.onFailure && withDefaultTimeout(step.onFailure, timeout),
        });
      case 'parallel':
        return { ...step, branches: withDefaultTimeout(step.branches, timeout) };
      default:
        return { ...step, steps: withDefaultTimeout(step.steps, timeout) };
    }
  });
}
