import type { Architecture, CallMode, CallOptions, CallStep, Flow, FlowStep, Span } from '../../model/index.js';
import { retriesOf } from '../../catalogue/contracts/async-invocation.js';
import { componentAt } from '../../catalogue/contracts/view.js';
import { canonical, type Names } from './canonical.js';

/** A call of a flow without its position in the order of the steps. */
export interface FlatCall {
  readonly from: string;
  readonly to: string;
  readonly operation: string | null;
  readonly settings: CallSettings;
  /** Calls for each request of the caller, from the `repeat` and percentage blocks around it. */
  readonly times: number;
  readonly source: Span;
}

export interface CallSettings extends CallOptions {
  readonly mode: CallMode;
  /** The event on which the call is made: `on miss of sessions`. */
  readonly when?: string;
  readonly parallel?: true;
  /** The database of the innermost `transaction` around the call. */
  readonly transaction?: string;
}

interface Position {
  readonly times: number;
  readonly when: string | null;
  readonly isParallel: boolean;
  readonly transaction?: string;
}

/** The calls of a flow with translated names. Equal calls are merged into one that is made several times. With `design`, calls have their default retries. */
export function flatCalls({ steps }: Pick<Flow, 'steps'>, names: Names, design?: Architecture): FlatCall[] {
  const calls = new Map<string, FlatCall>();
  const start: Position = { times: 1, when: null, isParallel: false };
  // A long chain is nested as deep as it is long, so the walk has its own stack.
  const stack: (readonly [FlowStep, Position])[] = [];
  const push = (more: readonly FlowStep[] | null, position: Position): void => {
    for (const step of (more ?? []).toReversed()) stack.push([step, position]);
  };
  push(steps, start);
  for (let next = stack.pop(); next; next = stack.pop()) {
    const [step, position] = next;
    switch (step.step) {
      case 'call': {
        const call = flatCall(design ? withRetries(step, design) : step, position, names);
        const key = callText({ ...call, times: 1 });
        const equal = calls.get(key);
        calls.set(key, equal ? { ...equal, times: equal.times + call.times } : call);
        push(step.onFailure, { ...start, when: `on failure of ${call.to}` });
        push(step.onMiss, { ...start, when: `on miss of ${call.to}` });
        push(step.then, start);
        break;
      }
      case 'parallel':
        push(step.branches, { ...position, isParallel: step.branches.length > 1 || step.branches[0]?.step === 'repeat' });
        break;
      case 'chance':
        push(step.steps, { ...position, times: position.times * step.probability });
        break;
      case 'transaction':
        push(step.steps, { ...position, transaction: names.component(step.database) });
        break;
      case 'repeat':
        push(step.steps, { ...position, times: position.times * step.times });
        break;
    }
  }
  return [...calls.values()];
}

function withRetries(call: CallStep, design: Architecture): CallStep {
  const callee = componentAt(design, call.to);
  return callee ? { ...call, options: { ...call.options, retries: retriesOf(call, componentAt(design, call.from), callee) } } : call;
}

function flatCall(
  { from, to, operation, mode, options, source }: CallStep,
  { times, when, isParallel, transaction }: Position,
  names: Names,
): FlatCall {
  const { retries = 0, record, outbox, ...others } = options;
  return {
    from: names.component(from),
    to: names.component(to),
    operation,
    settings: {
      mode,
      ...others,
      ...(retries > 0 && { retries }),
      ...(record !== undefined && { record: names.component(record) }),
      ...(outbox !== undefined && { outbox: names.component(outbox) }),
      ...(when !== null && { when }),
      ...(isParallel && { parallel: true }),
      ...(transaction !== undefined && { transaction }),
    },
    times,
    source,
  };
}

export function callText({ from, to, operation, settings, times }: FlatCall): string {
  return canonical([from, to, operation, settings, times]);
}

/** The connections that no flow uses, as calls. */
export function plainConnections(architecture: Architecture, names: Names): FlatCall[] {
  const used = new Set(architecture.flows.flatMap((flow) => flatCalls(flow, names)).map(({ from, to }) => canonical([from, to])));
  return architecture.connections.flatMap(({ mode, source, ...ends }): FlatCall[] => {
    const [from, to] = [names.component(ends.from), names.component(ends.to)];
    const key = canonical([from, to]);
    if (used.has(key)) return [];
    used.add(key);
    return [{ from, to, operation: null, settings: { mode }, times: 1, source }];
  });
}

/** The share of its origin's requests that a flow gets, also when the text leaves it out. */
export function shareOf({ flows }: Architecture, flow: Flow): number {
  if (flow.share !== null) return flow.share;
  const siblings = flows.filter(({ origin }) => origin === flow.origin);
  const rest = siblings.reduce((left, { share }) => left - (share ?? 0), 1);
  return Number((Math.max(0, rest) / siblings.filter(({ share }) => share === null).length).toFixed(12));
}
