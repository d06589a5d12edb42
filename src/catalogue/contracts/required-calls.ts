// The dependence of requests on components.
import { shareWithoutWay, isKind, type Architecture, type CallStep, type Flow, type FlowStep } from '../../model/index.js';
import { callColumnOf, callRowsOf, meanRunsOfBlock, type FlowBlock, type CallRow } from './call-table.js';
import { sum } from '../../base/index.js';
import { balancedCalls } from './balancer-targets.js';
import { componentAt, viewOf } from './view.js';

/** True when each request takes only one of the calls that follow a call: the targets of DNS, or of a load balancer. */
export function routesToOne(call: CallStep, architecture: Architecture): boolean {
  const { to, then } = call;
  if (then.length < 2 || then.some(({ step }) => step !== 'call')) return false;
  const callee = componentAt(architecture, to);
  return (
    callee !== null &&
    (isKind(callee, 'dns') || (isKind(callee, 'load_balancer') && balancedCalls(viewOf<'load_balancer'>(callee), call).length > 0))
  );
}

/** The components whose answer every request of a flow needs, whichever target it takes. */
export function requiredComponents(flow: Flow, architecture: Architecture): ReadonlySet<string> {
  return new Set(requiredCalls(flow, architecture, ({ to }) => to).keys());
}

/** The first call of each group of which every request needs one. */
export function requiredCalls<K>(flow: Flow, architecture: Architecture, groupOf: (call: CallStep) => K): ReadonlyMap<K, CallStep> {
  const required = new Map<K, CallStep>();
  const choices: { readonly into: Map<K, CallStep>; readonly targets: readonly Map<K, CallStep>[] }[] = [];
  const ways = new Map<FlowStep, Map<K, CallStep>>();
  const inBlock = (into: Map<K, CallStep> | undefined, block: FlowBlock): Map<K, CallStep> | undefined => {
    if (into && block.step === 'choice' && shareWithoutWay(block) === 0 && !block.steps.some((way) => ways.has(way))) {
      for (const way of block.steps) ways.set(way, new Map());
      choices.push({ into, targets: block.steps.flatMap((way) => ways.get(way) ?? []) });
    }
    return meanRunsOfBlock(block) < 1 ? ways.get(block) : into;
  };
  // The value of a row collects the calls of its handler: for each target, or for all together.
  callColumnOf<readonly Map<K, CallStep>[]>(flow, [required], ({ call, outer, part, position, blocks, isNeeded }, of) => {
    if (!isNeeded || part !== 'handler') return [];
    const into = blocks.reduce(inBlock, of(outer)[position] ?? of(outer)[0]);
    if (!into) return [];
    if (!into.has(groupOf(call))) into.set(groupOf(call), call);
    if (!routesToOne(call, architecture)) return [into];
    const targets = call.then.map(() => new Map<K, CallStep>());
    choices.push({ into, targets });
    return targets;
  });
  for (const { into, targets } of choices.reverse())
    for (const [group, call] of targets[0] ?? [])
      if (!into.has(group) && targets.every((target) => target.has(group))) into.set(group, call);
  return required;
}

/** The highest share of the requests of a flow that cannot be answered without a component. */
export function dependentShareOf(flow: Flow, component: string): number {
  const ofAny = (chances: readonly number[]): number => 1 - chances.reduce((spared, each) => spared * (1 - each), 1);
  const chances = foldAwaited<number>(
    flow,
    ({ call }, inside) => {
      const own = call.to === component ? 1 : ofAny(inside('handler'));
      return Math.max(call.onFailure ? own * ofAny(inside('failure')) : own, ofAny(inside('miss')));
    },
    (block, inside) => {
      if (block.step === 'choice') return Math.min(1, sum(inside));
      return block.step === 'chance' ? meanRunsOfBlock(block) * ofAny(inside) : 1 - (1 - ofAny(inside)) ** meanRunsOfBlock(block);
    },
  );
  return ofAny(chances);
}

/** Combines values of the calls that a request waits for, from the innermost ones on. The result has a value for each step of the origin. */
export function foldAwaited<T>(
  flow: Flow,
  ofCall: (row: CallRow, inside: (part: CallRow['part']) => readonly T[]) => T,
  ofBlock: (block: FlowBlock, inside: readonly T[], outer: FlowBlock | undefined) => T,
): readonly T[] {
  const rows = callRowsOf(flow).filter(({ isAwaited }) => isAwaited);
  const byOuter = Map.groupBy(rows, ({ outer }) => outer);
  const values = new Map<CallRow, T>();
  const ofSteps = (own: readonly CallRow[], depth = 0, outer?: FlowBlock): T[] =>
    [...Map.groupBy(own, (row) => row.blocks[depth] ?? row)].map(([step, inside]) =>
      'call' in step ? (values.get(step) as T) : ofBlock(step, ofSteps(inside, depth + 1, step), outer),
    );
  const ofPart = (outer: CallRow | null, wanted: CallRow['part']): T[] =>
    ofSteps(byOuter.get(outer)?.filter(({ part }) => part === wanted) ?? []);
  for (const row of rows.reverse())
    values.set(
      row,
      ofCall(row, (part) => ofPart(row, part)),
    );
  return ofPart(null, 'handler');
}
