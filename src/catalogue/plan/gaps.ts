// The parts of a design that an export lacks, in any target.
import { isKind, withoutStandbys, type Architecture, type Component } from '../../model/index.js';
import { callsByCallee, callsIn } from '../contracts/call-graph.js';
import { callRowsOf, type CallRow } from '../contracts/call-table.js';
import { isExisting } from '../contracts/existing.js';
import { viewAt } from '../contracts/view.js';

/** A component, a call or a copy of data that an export lacks. */
export interface Gap {
  readonly component: string;
  /** The end of a sentence. */
  readonly cause: string;
  readonly flows: readonly string[];
  /**
   * Its flows `fail`, or are `unknown` until the owner supplies a component. With `failover` they run until a
   * fault. With `restore`, only a backup is missing.
   */
  readonly effect: 'fail' | 'unknown' | 'failover' | 'restore';
  /** The stores whose data has fewer copies than designed. */
  readonly stores?: readonly string[];
}

/** The names of the flows with a call from or to one of the components. */
export function flowsThrough({ flows }: Architecture, ids: readonly string[]): string[] {
  return flows.flatMap((flow) => (callsIn(flow).some(({ from, to }) => ids.includes(from) || ids.includes(to)) ? flow.name : []));
}

/** True for a call that only a fault causes: in a fallback, or behind the secondary record of a name. */
export function followsFault({ call, part, outer, position }: CallRow, design: Architecture): boolean {
  if (part === 'failure') return true;
  const name = viewAt(design, call.from, 'dns');
  if (name?.routing === 'failover' && (outer?.call.then.length ?? 0) > 1) {
    const hasPrimary = outer?.call.then.some((step) => step.step === 'call' && step.to === name.primary);
    if (hasPrimary ? call.to !== name.primary : position > 0) return true;
  }
  return outer !== null && followsFault(outer, design);
}

/** The gaps of a copy that is missing or empty: for the flows that always call it, and for the failover of the others. */
export function copyGaps(design: Architecture, copy: Component, source: string, cause: string): Gap[] {
  const { id } = copy;
  const callers = new Set(
    callsByCallee(design)
      .get(id)
      ?.map(({ flow }) => flow),
  );
  const steady = [...callers].filter((flow) => callRowsOf(flow).some((row) => row.call.to === id && !followsFault(row, design)));
  const gap = { component: id, cause, stores: isKind(copy, 'data_store') ? [source, id] : [] };
  return [
    ...(steady.length > 0 ? [{ ...gap, flows: steady.map(({ name }) => name), effect: 'unknown' } as const] : []),
    { ...gap, flows: flowsThrough(design, [source, id]), effect: 'failover' },
  ];
}

/** The gaps of the copies that get no data from their sources. */
export function unreplicatedGaps(design: Architecture, isEmpty: (copy: Component) => boolean): Gap[] {
  return design.components.flatMap((copy) => {
    const { follows } = copy.properties;
    if (typeof follows !== 'string' || !isKind(copy, 'data_store') || !isEmpty(copy)) return [];
    return copyGaps(design, copy, follows, `the export does not replicate \`${follows}\` to \`${copy.id}\``);
  });
}

/** The gaps of a target that derives no standby region and replicates no store. */
export function gapsWithoutReplication(design: Architecture): Gap[] {
  const standbys = Map.groupBy(
    design.components.flatMap(({ id, standby }) => (standby ? { id, ...standby } : [])),
    ({ plan }) => plan,
  );
  return [
    ...[...standbys].map(([plan, copies]): Gap => {
      const ids = copies.flatMap(({ id, of }) => [id, of]);
      const cause = `the export leaves out the standby region of \`${plan}\``;
      return { component: plan, cause, flows: flowsThrough(design, ids), effect: 'failover', stores: ids };
    }),
    ...unreplicatedGaps(withoutStandbys(design), (copy) => !isExisting(design, copy)),
  ];
}
