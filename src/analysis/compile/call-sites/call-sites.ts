// Lists the call sites of a design. A call site is one call at its position in a flow: it knows the call that leads to it, and the
// branches, percentage blocks and transactions around it. The consistency analysis uses call sites to decide whether two calls of one
// request have an order, and whether they concern the same record, which the `record` option names by its dataset.
import { isChangingCall } from '../../../catalogue/contracts/data-calls.js';
import { primaryOf } from '../../../catalogue/contracts/followers.js';
import { selector } from '../../../catalogue/contracts/selector.js';
import { componentAt, viewAt } from '../../../catalogue/contracts/view.js';
import {
  isKind,
  type Architecture,
  type CallStep,
  type Component,
  type Flow,
  type FlowStep,
  type TransactionStep,
} from '../../../model/index.js';
import { forwardingOf } from '../forwarding.js';
import { retriesOf } from '../../../catalogue/contracts/async-invocation.js';
import { callColumnOf, type FlowBlock, type CallRow } from '../../../catalogue/contracts/call-table.js';

/**
 * The evidence that two calls concern the same record. `stated`: both have the same `record`. `implied`: it follows from the calls, as for
 * a retry, or a lookup and the read of its miss. `presumed`: the design does not say. Calls with different datasets have no hazard.
 */
export type SameRecordEvidence = 'stated' | 'implied' | 'presumed';

/** One of several parts of a step. `exclusive` parts do not both succeed in one request; `concurrent` ones have no order. */
interface Branch {
  readonly of: object;
  readonly index: number;
  readonly type: 'exclusive' | 'concurrent';
}

interface Position {
  /** The call that the caller is handling. */
  readonly parent: CallSite | null;
  /** The branches around the call, the outermost first. */
  readonly branches: readonly Branch[];
  /** The percentage blocks around the call, the outermost first. */
  readonly chances: readonly FlowStep[];
  /** The open transactions of the caller, the outermost first. */
  readonly transactions: readonly TransactionStep[];
  /** The transactions that were open when the call, or one that leads to it, was made. */
  readonly startedIn: readonly TransactionStep[];
  /** The lookups of the caches that store the answer of the call after their miss. */
  readonly fills: readonly CallStep[];
}

/** A call at its place in a flow. */
export interface CallSite extends Position {
  readonly flow: Flow;
  readonly call: CallStep;
  readonly callee: Component;
  /** The id of the callee. For a read replica, the id of its primary. */
  readonly store: string;
  /** The position among the call sites of its flow, in the order of the text. */
  readonly index: number;
  /** True for a change of data, and for a message to a queue. */
  readonly isWrite: boolean;
  readonly retries: number;
}

/** The calls of all flows, in the order of the text. */
export const callSitesOf = selector((architecture): readonly CallSite[] =>
  architecture.flows.flatMap((flow) => sitesIn(flow, architecture)),
);

export const callSitesByFlow = selector((architecture) => Map.groupBy(callSitesOf(architecture), ({ flow }) => flow.name));

const FLOW_START: Position = { parent: null, branches: [], chances: [], transactions: [], startedIn: [], fills: [] };

/** The position at which a step in a part of a call begins. Null for a call without a callee. */
type PositionInPart = ((part: CallRow['part'], index: number) => Position) | null;

const branch = (at: Position, added: Branch): Position => ({ ...at, branches: [...at.branches, added] });

function inBlock(at: Position, block: FlowBlock, index: number): Position {
  if (block.step === 'parallel') return branch(at, { of: block.branches, index, type: 'concurrent' });
  if (block.step === 'choice') return branch(at, { of: block.steps, index, type: 'exclusive' });
  if (block.step === 'transaction') return { ...at, transactions: [...at.transactions, block], startedIn: [...at.startedIn, block] };
  return block.step === 'chance' ? { ...at, chances: [...at.chances, block] } : at;
}

function sitesIn(flow: Flow, architecture: Architecture): CallSite[] {
  const sites: CallSite[] = [];
  const add = (row: CallRow, entryOf: (earlier: CallRow | null) => PositionInPart): PositionInPart => {
    const { call, blocks, places } = row;
    const callee = componentAt(architecture, call.to);
    const start = entryOf(row.outer)?.(row.part, row.position);
    if (!callee || !start) return null;
    const outer = blocks.reduce((at, block, depth) => inBlock(at, block, places[depth] ?? 0), start);
    const awaited = call.mode === 'async' ? { ...outer, transactions: [], fills: [] } : outer;
    const at = call.onFailure ? branch(awaited, { of: call, index: 0, type: 'exclusive' }) : awaited;
    const database = viewAt(architecture, call.to, 'data_store');
    const store = (database && primaryOf(database, architecture)?.id) ?? call.to;
    const isQueue = isKind(callee, 'message_queue');
    const isWrite = isChangingCall(call) || (isQueue && call.operation === null);
    const retries = retriesOf(call, componentAt(architecture, call.from), callee);
    const site: CallSite = { ...at, flow, call, callee, store, index: sites.length, isWrite, retries };
    sites.push(site);
    const fills = isKind(callee, 'cache') && !isWrite ? [...at.fills, call] : at.fills;
    const choosesOne = call.then.length > 1 && forwardingOf(call, flow.origin, null, architecture).does === 'one';
    const inside = { ...at, parent: site, transactions: [], fills: call.onMiss ? at.fills : fills };
    // A call has three parts with further steps: `on miss`, `on failure`, and the handler of its callee (`then`).
    return (part, index) => {
      if (part === 'miss') return { ...at, fills };
      if (part === 'failure') return branch(awaited, { of: call, index: 1, type: 'exclusive' });
      if (isQueue) return branch({ ...inside, fills: [] }, { of: call.then, index, type: 'concurrent' });
      return choosesOne ? branch(inside, { of: call.then, index, type: 'exclusive' }) : inside;
    };
  };
  // `callColumnOf` runs `add` for each call of the flow (a row), and lets it look up its result for the enclosing call.
  callColumnOf<PositionInPart>(flow, () => FLOW_START, add);
  return sites;
}

/** Groups call sites by their flow, and then by a key. */
export function callSiteGroupsOf(sites: readonly CallSite[], keyOf: (site: CallSite) => unknown): (readonly CallSite[])[] {
  return [...Map.groupBy(sites, ({ flow }) => flow).values()].flatMap((own) => [...Map.groupBy(own, keyOf).values()]);
}

/** A call and the calls that lead to it, the nearest first. */
export function callChainOf(site: CallSite): CallSite[] {
  const path: CallSite[] = [];
  for (let at: CallSite | null = site; at; at = at.parent) path.push(at);
  return path;
}

/** The type of the branches that separate two calls. Undefined when one follows the other. */
export function separationOf(a: CallSite, b: CallSite): Branch['type'] | undefined {
  return a.branches.find(({ of, index }, depth) => b.branches[depth]?.of === of && b.branches[depth].index !== index)?.type;
}

/** True when `a` comes before `b` in the text, and no branch separates them. */
export function precedes(a: CallSite, b: CallSite): boolean {
  return a.index < b.index && separationOf(a, b) === undefined;
}

/**
 * The evidence that two calls concern one record, or null for different records. Calls in separate percentage blocks describe a mix of
 * requests, so nothing is presumed about them.
 */
export function sameRecordOf(a: CallSite, b: CallSite): SameRecordEvidence | null {
  const [first, second] = [a.call.options.record, b.call.options.record];
  if (first !== undefined && second !== undefined) return first === second ? 'stated' : null;
  return a.chances.some((block, depth) => (b.chances[depth] ?? block) !== block) ? null : 'presumed';
}

/** The last of `others` that concerns the record of `site`. A stated record has priority over a presumed one. */
export function sameRecordPartnerOf(
  site: CallSite,
  others: readonly CallSite[],
): { readonly site: CallSite; readonly sameRecord: SameRecordEvidence } | null {
  for (const sameRecord of ['stated', 'presumed'] as const) {
    const found = others.findLast((other) => sameRecordOf(other, site) === sameRecord);
    if (found) return { site: found, sameRecord };
  }
  return null;
}

/** The transaction whose connection a call uses. */
export function transactionOf({ transactions, call }: CallSite): TransactionStep | undefined {
  return transactions.find(({ database }) => database === call.to);
}
