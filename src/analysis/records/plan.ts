// The calls whose records a simulation follows.
import { callsOf, changedCall } from '../../catalogue/contracts/call-graph.js';
import { isChange } from '../../catalogue/contracts/data-calls.js';
import { selector } from '../../catalogue/contracts/selector.js';
import { viewOf } from '../../catalogue/contracts/view.js';
import { updateConflictOf } from '../../catalogue/kinds/data/sql_database/isolation.js';
import { isKind, type Architecture, type CallStep, type Flow, type FlowStep } from '../../model/index.js';
import type { Access } from '../../queueing/network/index.js';
import { deliveryOf, dropsDuplicates, overwrites } from '../sites/repetitions.js';
import { hazardsOf } from '../hazards/index.js';
import { groupsOf, pathOf, precedes, sitesOf, transactionOf, type Site } from '../sites/sites.js';
import { commonLoopDepth, nestingIn, type Nesting } from './nesting.js';
import { isCache, isLockingRead, isStore, keysNameOf, keySpaceOf, sameRecordsIn, sourcesOfCaches, type KeySpace } from './same-records.js';
import { countedPairs } from './pairs.js';

export interface FollowedCall extends Pick<Access, 'ignores' | 'keyDepth' | 'times'> {
  readonly site: Site;
  /** The index of its access. */
  readonly index: number;
  /** The calls of its request with the same key. */
  readonly group: readonly Site[];
  readonly space: KeySpace;
  /** The store and the dataset of its record. Null for a call that only has an effect, and for a cache with other keys than its store. */
  readonly table: string | null;
  /** True for a call of a cache that copies a store. */
  readonly isCopy: boolean;
  /** True for a write that takes effect at the end of its transaction. */
  readonly isStaged: boolean;
  /** The steps that a write repeats when its record has changed since the read. Null when it does not check that. */
  readonly repeats: readonly FlowStep[] | null;
}

export interface FlowPlan {
  readonly calls: ReadonlyMap<CallStep, FollowedCall>;
  /** The idempotent calls behind which a write can be repeated all the same. */
  readonly shields: ReadonlySet<CallStep>;
}

export interface RecordPlan {
  readonly calls: readonly FollowedCall[];
  readonly flows: ReadonlyMap<Flow, FlowPlan>;
  /** The tables whose records are locked by transactions. */
  readonly locked: ReadonlySet<string | null>;
}

export const recordPlanOf = selector((architecture): RecordPlan => {
  const calls: FollowedCall[] = [];
  const flows = new Map<Flow, FlowPlan>();
  for (const sites of groupsOf(sitesOf(architecture), () => null)) {
    const flow = sites[0]?.flow;
    const plan = flow && flowPlanOf(flow, sites, calls.length, architecture);
    if (!plan?.calls.size || !flow) continue;
    flows.set(flow, plan);
    calls.push(...plan.calls.values());
  }
  const locking = calls.filter(({ site }) => isLockingRead(site) || (site.isWrite && isGuarded(site) && transactionOf(site)));
  return { calls, flows, locked: new Set(locking.map(({ table }) => table)) };
});

function isGuarded({ call: { options } }: Site): boolean {
  return options.record !== undefined || options.conditional === true;
}

/** True for a call that waits for the lock of its record. */
export function takesLock({ site, table, isCopy }: FollowedCall, { locked }: RecordPlan): boolean {
  return !isCopy && locked.has(table) && (site.isWrite || isLockingRead(site));
}

function isShield(site: Site): boolean {
  return dropsDuplicates(site) || deliveryOf(site) === 'exactly_once';
}

export function keepsData(site: Site): boolean {
  return isStore(site) || isCache(site) || isKind(site.callee, 'message_queue');
}

const repeatedWrites = selector(
  (architecture) => new Set(hazardsOf(architecture).flatMap(({ anomaly, write }) => (anomaly === 'duplicate_effect' ? write : []))),
);

const pairedWrites = selector(
  (architecture) => new Set([...countedPairs(architecture).values()].flatMap(({ first, write }) => [first.call, write.call])),
);

const copyingCaches = selector((architecture) => new Set([...sourcesOfCaches(architecture).keys()].map(({ store }) => store)));

function flowPlanOf(flow: Flow, all: readonly Site[], first: number, architecture: Architecture): FlowPlan {
  const repeated = repeatedWrites(architecture);
  const distinct = [...new Map(all.map((site) => [site.call, site])).values()];
  const sites = distinct.filter(
    (site) =>
      isStore(site) ||
      isCache(site) ||
      (site.isWrite && keepsData(site)) ||
      repeated.has(site.call) ||
      pairedWrites(architecture).has(site.call),
  );
  const ancestors = sites.flatMap((site) => (repeated.has(site.call) ? pathOf(site).slice(1) : []));
  const shields = new Set(ancestors.flatMap((site) => (dropsDuplicates(site) && !keepsData(site) ? site.call : [])));
  const nestings = nestingIn(flow, shields);
  const nestingOf = (step: FlowStep): Nesting => nestings.get(step) ?? { scopes: [], siblings: [], times: 1 };
  const groups = sameRecordsIn(sites, architecture);
  const calls = sites.map((site, index): FollowedCall => {
    const group = groups.get(site) ?? [];
    const space = keySpaceOf(group, architecture);
    const { scopes, times } = nestingOf(site.call);
    const isCopy = copyingCaches(architecture).has(site.store);
    const source = isCopy && keysNameOf(site) === space.name ? sourcesOfCaches(architecture).get(site) : undefined;
    const owner = isCopy ? source?.find((each) => group.includes(each)) : isStore(site) || isCache(site) ? site : undefined;
    const transaction = transactionOf(site);
    const isHarmless = overwrites(site) || (!repeated.has(site.call) && pathOf(site).some(isShield));
    return {
      site,
      index: first + index,
      group,
      space,
      table: owner ? `${owner.store} ${space.name}` : null,
      isCopy,
      times,
      keyDepth: group.some(({ call }) => call.options.record) ? 0 : commonLoopDepth(group.map(({ call }) => nestingOf(call))),
      ignores: isHarmless ? 'all' : scopes.at(-1)?.step === 'call' ? 'outer' : 'none',
      isStaged: site.isWrite && transaction !== undefined && nestingOf(transaction).scopes.length === scopes.length,
      repeats: owner === site && site.isWrite ? repeatedSteps(site, group, nestingOf(site.call).siblings) : null,
    };
  });
  return { calls: new Map(calls.map((each) => [each.site.call, each])), shields };
}

/** The read, the steps up to the write that change nothing, and the write. */
function repeatedSteps(write: Site, group: readonly Site[], siblings: readonly FlowStep[]): FlowStep[] | null {
  const reads = group.filter((each) => !each.isWrite && each.store === write.store && precedes(each, write));
  const read = write.call.options.conditional ? reads.at(-1) : reads.findLast((each) => isIsolated(each, write));
  if (!read) return null;
  const from = siblings.indexOf(read.call);
  const between = from < 0 ? [] : siblings.slice(from + 1, siblings.indexOf(write.call));
  const alone = ({ call }: Site): CallStep => changedCall(call, { mode: 'sync', then: [], onMiss: null, onFailure: null });
  return [
    alone(read),
    ...between.filter((step) => ![...callsOf([step])].some((call) => isChange(call) || call.mode === 'async')),
    alone(write),
  ];
}

/** True when the isolation level rolls a transaction back in place of a lost update. */
function isIsolated(read: Site, write: Site): boolean {
  const transaction = transactionOf(write);
  if (!transaction || transaction !== transactionOf(read) || !isKind(write.callee, 'sql_database')) return false;
  return updateConflictOf(viewOf<'sql_database'>(write.callee)) !== 'lost_update';
}
