// Changes in how requests depend on components. They come from the tables of calls of both designs, whichever edit caused them.
import { hasSeveralClients } from '../../analysis/compile/index.js';
import { retriesOf } from '../../catalogue/contracts/async-invocation.js';
import { isWaitedFor, callRowsOf, type CallRow } from '../../catalogue/contracts/call-table.js';
import { componentAt } from '../../catalogue/contracts/view.js';
import { longestWaitOf } from '../../catalogue/kinds/call-timeouts.js';
import { calledName, withoutStandbys, type Architecture } from '../../model/index.js';
import { canonical, SAME_NAMES, type Names } from './canonical.js';
import { aligned } from './edits.js';
import type { Sides } from './sides.js';
import { code } from './wording.js';

interface Dependence {
  readonly components: readonly string[];
  readonly text: string;
}

type Rows = readonly CallRow[];

/** The components that requests now wait for, wait longer for, or fail with. */
export function tighterDependences(sides: Sides): Dependence[] {
  const [before, after] = [withoutStandbys(sides.before), withoutStandbys(sides.after)];
  const all = aligned(before.flows, after.flows, ({ name }) => name, sides.matching.flows).flatMap(({ old, current }) =>
    old && current
      ? [
          ...newWaits(callRowsOf(old), callRowsOf(current), sides.matching.names),
          ...weakerCalls(callRowsOf(old), callRowsOf(current), sides),
          ...unguardedSuccessors(callRowsOf(old), callRowsOf(current), sides.matching.names),
        ]
      : [],
  );
  return [...new Map(all.map((each) => [each.text, each])).values()];
}

function blocksCaller({ call, parent }: CallRow): boolean {
  return isWaitedFor(call, parent?.call);
}

function newWaits(before: Rows, after: Rows, names: Names): Dependence[] {
  const byCallee = Map.groupBy(before, ({ call }) => names.component(call.to));
  const formerOf = ({ call }: CallRow): Rows => byCallee.get(call.to) ?? [];
  const isNewInFlow = (row: CallRow): boolean => row.isAwaited && formerOf(row).length > 0 && !formerOf(row).some((each) => each.isAwaited);
  return after.flatMap((row) => {
    const { from, to, onFailure } = row.call;
    const waits = (subject: string, fails: boolean): Dependence => ({
      components: [from, to],
      text: `${code(subject)} now waits for ${code(to)}${fails ? ' and fails with it' : ''}`,
    });
    const own = formerOf(row).filter(({ call }) => names.component(call.from) === from);
    const same = own.filter(({ call }) => calledName(call) === calledName(row.call));
    if (row.call.mode === 'sync' && own.length > 0 && !(same.length > 0 ? same : own).some(blocksCaller))
      return waits(from, onFailure === null);
    // The calls behind a newly awaited component follow from that one.
    return isNewInFlow(row) && !(row.parent && isNewInFlow(row.parent)) ? waits(row.flow.name, row.isNeeded) : [];
  });
}

/** The fallbacks that are lost because a call without one replaces their call. */
function unguardedSuccessors(before: Rows, after: Rows, { component }: Names): Dependence[] {
  return before.flatMap(({ call, outer, part }) => {
    if (part !== 'failure' || !outer) return [];
    const [from, to] = [component(call.from), component(call.to)];
    const known = new Set(before.flatMap((row) => (row.call.from === call.from ? component(row.call.to) : [])));
    const calls = after.flatMap((row) => (row.call.from === from && blocksCaller(row) ? row.call : []));
    const added = calls.filter((each) => !known.has(each.to));
    const isReplaced = added.length > 0 && !calls.some((each) => each.to === component(outer.call.to));
    return isReplaced && added.every(({ onFailure }) => onFailure === null) ? { components: [from, to], text: lostFallback(from, to) } : [];
  });
}

function lostFallback(from: string, to: string): string {
  return `${code(from)} no longer falls back to ${code(to)} when a call fails`;
}

/** Compares the calls that have the same ends in both designs. */
function weakerCalls(before: Rows, after: Rows, sides: Sides): Dependence[] {
  const { names } = sides.matching;
  const grouped = (rows: Rows, { component }: Names): Map<string, CallRow[]> =>
    Map.groupBy(rows, ({ call }) => canonical([component(call.from), component(call.to)]));
  const former = grouped(before, names);
  return [...grouped(after, SAME_NAMES)].flatMap(([ends, rows]) =>
    pairsOf(former.get(ends) ?? [], rows, sides).flatMap(([old, current]) => {
      const fallback = old.call.onFailure?.length ? before.find(({ outer, part }) => outer === old && part === 'failure') : undefined;
      return effectsOf(old, current, fallback ? names.component(fallback.call.to) : null, sides).map((text) => ({
        components: [current.call.from, current.call.to],
        text,
      }));
    }),
  );
}

/** Calls with equal protections are paired first, so that their order does not matter. */
function pairsOf(before: Rows, after: Rows, sides: Sides): [CallRow, CallRow][] {
  const identities: readonly ((row: CallRow, design: Architecture) => string)[] = [
    (row, design) => `${calledName(row.call)} ${longestWaitOf(row.call, design)} ${retriesIn(row, design)} ${row.call.onFailure === null}`,
    ({ call }) => `${calledName(call)}`,
    () => '',
  ];
  const [old, current] = [new Set(before), new Set(after)];
  return identities.flatMap((identity) => {
    const candidates = Map.groupBy(old, (row) => identity(row, sides.before));
    return [...current].flatMap((row): [CallRow, CallRow][] => {
      const partner = candidates.get(identity(row, sides.after))?.shift();
      if (!partner) return [];
      old.delete(partner);
      current.delete(row);
      return [[partner, row]];
    });
  });
}

function retriesIn({ call }: CallRow, design: Architecture): number {
  const callee = componentAt(design, call.to);
  return callee ? retriesOf(call, componentAt(design, call.from), callee) : 0;
}

function effectsOf(old: CallRow, current: CallRow, fallback: string | null, { before, after }: Sides): string[] {
  const { call } = current;
  const [from, to] = [code(call.from), code(call.to)];
  const effects: string[] = [];
  if (old.call.onFailure !== null && call.onFailure === null && fallback === null && blocksCaller(old) && blocksCaller(current))
    effects.push(`${from} no longer catches a failure of ${to}`);
  if (fallback !== null && !call.onFailure?.length) effects.push(lostFallback(call.from, fallback));

  const [waited, waits] = [longestWaitOf(old.call, before), longestWaitOf(call, after)];
  // The safeguards of components report a change of their own timeouts.
  if (waits > waited && call.options.timeout !== old.call.options.timeout && blocksCaller(current))
    effects.push(`${from} waits ${waits === Infinity ? 'without a limit' : 'longer'} when ${to} hangs`);

  const operation = calledName(call);
  const name = code(`${call.from} ${call.mode === 'async' ? '~>' : '->'} ${call.to}${operation === null ? '' : `: ${operation}`}`);
  const [retried, retries] = [retriesIn(old, before), retriesIn(current, after)];
  const loadOf = ({ call: { options } }: CallRow, count: number): number =>
    1 + Math.min(count, hasSeveralClients(call.from, after) ? Infinity : (options.retry_budget ?? Infinity));
  if (retries > retried && loadOf(current, retries) > loadOf(old, retried))
    effects.push(`${name} sends up to ${Number(loadOf(current, retries).toPrecision(3))} times the load while ${to} fails`);
  if (retries === 0 && retried > 0) effects.push(`${name} ${call.onFailure === null ? 'fails' : 'gives up'} at the first error`);
  return effects;
}
