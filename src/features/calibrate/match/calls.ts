// The calls that a design declares.
import { groupBy } from '../../../base/index.js';
import { isKind, type Architecture, type Component, type FlowStep } from '../../../model/index.js';
import { hasTrait } from '../../../catalogue/contracts/traits.js';
import { componentAt } from '../../../catalogue/contracts/view.js';

/** The components that each component can call: directly, or through proxies, caches and queues, which traces often do not show. */
export function calleesIn(architecture: Architecture): (caller: string) => ReadonlySet<string> {
  const calls = [...architecture.connections, ...architecture.flows.flatMap(({ steps }) => callsIn(steps))];
  const byCaller = groupBy(calls, ({ from }) => from);
  return (caller) => {
    const reached = new Set((byCaller.get(caller) ?? []).map(({ to }) => to));
    for (const id of reached) if (passesOn(componentAt(architecture, id))) for (const { to } of byCaller.get(id) ?? []) reached.add(to);
    return reached;
  };
}

export function passesOn(component: Component | null): boolean {
  if (!component) return false;
  return hasTrait(component, 'forwards') || ['cache', 'cdn', 'web_server', 'message_queue'].some((kind) => isKind(component, kind));
}

/** All calls of some steps, those nearest to the users first. */
export function callsIn(steps: readonly FlowStep[]): Extract<FlowStep, { readonly step: 'call' }>[] {
  const all = [...steps];
  for (const step of all) {
    if (step.step === 'call') all.push(...step.then, ...(step.onMiss ?? []), ...(step.onFailure ?? []));
    else all.push(...(step.step === 'parallel' ? step.branches : step.steps));
  }
  return all.filter((step) => step.step === 'call');
}
