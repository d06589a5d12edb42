// The marks of assumptions in a comparison.
import type { Architecture, Component, Flow } from '../../model/index.js';
import { callsIn } from '../../catalogue/contracts/call-graph.js';
import type { Names } from './canonical.js';
import type { FindingChange } from './comparison.js';
import { gapOf, type Gap } from './gaps.js';

/** The assumed properties of a component as a list. Null without any. */
export function assumedIn({ written, assumesDefaults }: Component): string | null {
  return listOf([...written.flatMap(({ name, assumed }) => (assumed ? name : [])), ...(assumesDefaults ? ['defaults'] : [])]);
}

/** The same for a flow, with its calls and their options. */
export function assumedInFlow(flow: Flow, names: Names): string | null {
  const marked = ({ written = [] }: Pick<Flow, 'written'>): string[] => written.flatMap(({ name, assumed }) => (assumed ? name : []));
  const calls = callsIn(flow).flatMap((call) => {
    const arrow = `${names.component(call.from)} -> ${names.component(call.to)}`;
    return [...(call.assumed ? [arrow] : []), ...marked(call).map((name) => `${name} of ${arrow}`)];
  });
  return listOf([...marked(flow), ...calls]);
}

export function assumedLimits({ expectations }: Architecture): number {
  return expectations.filter(({ assumed }) => assumed).length;
}

function listOf(names: readonly string[]): string | null {
  return names.length === 0 ? null : [...new Set(names)].sort().join(', ');
}

/** A new finding that is only a note because of an assumption can hide an error. */
export function assumedErrorGaps(added: readonly FindingChange[]): Gap[] {
  return added
    .filter(({ assumed, suppressed }) => assumed === 'error' && suppressed === null)
    .map(({ code, message }) => gapOf('assumed', message, { rule: code, blocks: ['finding'] }));
}
