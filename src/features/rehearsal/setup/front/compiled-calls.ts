// The calls of the queueing network, which have the resolved settings of each kind and engine.
import { memoiseByObject } from '../../../../base/index.js';
import { callCounterOf } from '../../../../catalogue/contracts/call-graph.js';
import { callRowsOf, type CallRow } from '../../../../catalogue/contracts/call-table.js';
import { hasTrait } from '../../../../catalogue/contracts/traits.js';
import type { Component } from '../../../../model/index.js';
import { childSteps, type ProgramCall, type ProgramStep } from '../../../../queueing/network/index.js';
import { isProxy } from '../../../export/programs/stand-in/clients.js';
import type { Scene } from '../../../export/programs/stand-in/scene.js';

/** A standby gets no requests without a fault, and still needs its weight. */
const LEAST_SHARE = 1e-9;

export function isFront(component: Component): boolean {
  return isProxy(component) || hasTrait(component, 'transparent');
}

const rowsByCounter = memoiseByObject(
  ({ architecture }: Scene) => new Map(architecture.flows.flatMap(callRowsOf).map((row) => [callCounterOf(row.call, architecture), row])),
);

/** Undefined for a call that no flow states. */
export function rowOfCall({ counter }: ProgramCall, scene: Scene): CallRow | undefined {
  return counter === undefined ? undefined : rowsByCounter(scene).get(counter);
}

const formsByRow = memoiseByObject((scene: Scene) => {
  const forms = new Map<CallRow, Map<ProgramCall, number>>();
  const visit = (step: ProgramStep, weight: number): void => {
    if (step.do === 'call') {
      const row = rowOfCall(step, scene);
      if (row && !forms.get(row)?.has(step)) forms.set(row, (forms.get(row) ?? new Map<ProgramCall, number>()).set(step, weight));
      else if (row) return;
    }
    if (step.do === 'choose') for (const choice of step.choices) visit(choice.step, weight * Math.max(LEAST_SHARE, choice.probability));
    else for (const child of childSteps(step)) visit(child, weight);
  };
  for (const { body } of scene.compiled.network.flows) visit(body, 1);
  return forms;
});

/** The forms of a call for each place of the users, and for safe and unsafe requests. Their weights add up to 1. */
export function formsOf(row: CallRow, scene: Scene): { call: ProgramCall; weight: number }[] {
  const forms = [...(formsByRow(scene).get(row) ?? [])];
  const total = forms.reduce((sum, [, weight]) => sum + weight, 0);
  return forms.map(([call, weight]) => ({ call, weight: weight / total }));
}

/** The round trip at the start of a call, and the steps after it. */
export function partsOf({ body }: ProgramCall): { trip: readonly ProgramStep[]; work: readonly ProgramStep[] } {
  const steps = body.do === 'sequence' ? body.steps : [body];
  const length = steps[0] && isTrip(steps[0]) ? 1 : 0;
  return { trip: steps.slice(0, length), work: steps.slice(length) };
}

function isTrip(step: ProgramStep): boolean {
  if (step.do === 'delay') return step.purpose === undefined;
  return (step.do === 'choose' || step.do === 'sequence') && childSteps(step).every(isTrip);
}
