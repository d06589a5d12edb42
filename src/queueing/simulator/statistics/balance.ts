// Checks that a simulation has lost no request and no message. All work that has entered a run has either ended or is still there. The
// event loop (the engine) counts each of these terms on its own, and this file compares them for each flow and consumer group. A gap is
// reported as `unaccounted`.
//
// A shortcut simulates only some of the requests, and may skip steady periods, so its counts are weighted.
import { average, sum, sumBy } from '../../../base/index.js';
import { ACCOUNT_TERMS, REQUEST_FAILURE_CAUSES, type GroupMeasure, type MessageAccount, type Network } from '../../network/index.js';
import type { CallCounts, ReplicationEngine } from '../engine.js';
import * as column from '../kernel/logs/group-columns.js';
import { LOST_MESSAGES } from '../kernel/logs/partitions.js';
import { ANSWERED, DEPARTURES, FAILED, INSIDE, RETRIED_TRIES } from '../kernel/call-totals.js';

export type WorkBalance = Pick<GroupMeasure, 'account' | 'unaccounted'>;

/** The weighted counts of shortcuts have rounding errors: an amount, and a ratio of their sum. */
const ROUNDING_TOLERANCE = { absolute: 0.01, relative: 1e-9 };
/**
 * A skip moves fetched messages to later offsets, whose flows may reach other groups. The balance tolerates a gap of this ratio of the
 * messages.
 */
const MOVED_BY_SKIPS = 0.01;

function gapBetween(one: number, other: number, allowed: number): Pick<WorkBalance, 'unaccounted'> {
  const gap = Math.abs(one - other);
  return gap > allowed + ROUNDING_TOLERANCE.absolute + ROUNDING_TOLERANCE.relative * one ? { unaccounted: gap } : {};
}

function failuresOf(engine: CallCounts, row: number): number {
  return sum(REQUEST_FAILURE_CAUSES.map((_, cause) => engine.outcome(row, FAILED + cause)));
}

/** Compares the requests that have entered a flow with their outcomes and with the tasks that exist at the end. */
export function flowBalance(engine: CallCounts, flow: number): Pick<WorkBalance, 'unaccounted'> {
  const of = (index: number): number => engine.outcome(flow, index);
  return gapBetween(of(DEPARTURES) + of(INSIDE), of(ANSWERED) + failuresOf(engine, flow) + (engine.ages(flow)?.total ?? 0), 0);
}

export function groupBalance(engine: ReplicationEngine, log: number, group: number): WorkBalance {
  const of = (index: number): number => engine.group(log, group, index);
  const account: MessageAccount = {
    waitingAtStart: of(column.OWED_AT_START),
    entered: of(column.ENTERED),
    endedTwice: of(column.ENDED_TWICE),
    processed: of(column.HANDLED),
    deadLetters: of(column.DEAD),
    dropped: Math.max(0, of(column.DROPPED) - of(column.EXPIRED)),
    expired: of(column.EXPIRED),
    lostWithBroker: of(column.LOST_WITH_BROKER),
    waiting: of(column.OWED),
  };
  const ended = sumBy([column.HANDLED, column.DEAD, column.DROPPED, column.LOST_WITH_BROKER], of);
  const isKnown = !Number.isNaN(ended + engine.log(log, LOST_MESSAGES));
  const allowed = (engine.weight ?? 1) > 1 ? MOVED_BY_SKIPS * (account.waitingAtStart + account.entered) : 0;
  // The check uses the change in the waiting messages (`OWED_CHANGE`), and not their final number. A skip extrapolates that change with the
  // other counters, so the sampling error leaves no gap.
  return { ...(isKnown && { account }), ...gapBetween(account.entered + account.endedTwice, ended + of(column.OWED_CHANGE), allowed) };
}

/** Counts the failed calls of a component that were not repeated. */
export function finalFailures(engine: ReplicationEngine, { flows, owners }: Network, owner: string): number {
  const row = flows.length + owners.indexOf(owner);
  return row < flows.length ? 0 : Math.max(0, failuresOf(engine, row) - engine.outcome(row, RETRIED_TRIES));
}

/** The mean account of some replications, and their largest gap. */
export function balanceOver(samples: readonly WorkBalance[]): WorkBalance {
  const accounts = samples.flatMap(({ account }) => account ?? []);
  const unaccounted = samples.reduce((most, each) => Math.max(most, each.unaccounted ?? 0), 0);
  const gap = unaccounted > 0 ? { unaccounted } : {};
  if (accounts.length === 0 || accounts.length < samples.length) return gap;
  const means = ACCOUNT_TERMS.map((term) => [term, average(accounts.map((each) => each[term]))]);
  return { account: Object.fromEntries(means) as MessageAccount, ...gap };
}
