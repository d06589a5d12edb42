// Arranges the calls of many visits: stages follow each other, and the branches of a stage are concurrent.
import { sum } from '../../../base/index.js';
import type { Component } from '../system.js';
import { meanOf, meanOfLongest } from './times.js';
import { areConcurrent, isAwaited, type Visit } from './visits.js';

/** The rarer endpoints that a caller uses at one callee are joined. */
const MAX_ENDPOINTS = 8;

/** The calls of one endpoint. */
export interface Branch {
  readonly callee: Component;
  readonly endpoint: string;
  readonly calls: readonly Visit[];
  readonly byParent: ReadonlyMap<Visit, readonly Visit[]>;
  /** True when the calls of one parent are concurrent. */
  readonly fansOut: boolean;
}

export type Stage = readonly Branch[];

export interface Naming {
  componentOf(target: Visit['target']): Component;
  endpointOf(visit: Visit): string;
}

export function stagesOf(parents: readonly Visit[], naming: Naming): Stage[] {
  const stages: Branch[][] = [];
  for (const branch of branchesOf(parents, naming)) {
    const overlaps = ({ byParent }: Branch): boolean =>
      mostlyConcurrent([...branch.byParent].map(([parent, [own]]) => [own, byParent.get(parent)?.[0]]));
    const stage = stages.findLast((each) => each.some(overlaps));
    if (stage) stage.push(branch);
    else stages.push([branch]);
  }
  return stages;
}

function branchesOf(parents: readonly Visit[], naming: Naming): Branch[] {
  const all = parents.flatMap((parent) => parent.calls.map((call, index) => ({ parent, call, index })));
  const branches = [...Map.groupBy(all, ({ call }) => naming.componentOf(call.target))].flatMap(([callee, own]) =>
    [...Map.groupBy(own, ({ call }) => `${operationOf(call) ?? ''} ${String(call.async)}`).values()].flatMap((alike) => {
      const ranked = [...Map.groupBy(alike, ({ call }) => naming.endpointOf(call))].sort(([, a], [, b]) => b.length - a.length);
      if (ranked.length > MAX_ENDPOINTS) {
        const rest = ranked.splice(MAX_ENDPOINTS - 1).flatMap(([, group]) => group);
        ranked.push(['other', rest.sort((a, b) => a.index - b.index)]);
      }
      return ranked.map(([endpoint, group]) => {
        const byParent = new Map(
          [...Map.groupBy(group, ({ parent }) => parent)].map(([parent, some]) => [parent, some.map(({ call }) => call)]),
        );
        const position = meanOf(group.map(({ index }) => index));
        return { callee, endpoint, byParent, position, calls: group.map(({ call }) => call), fansOut: fansOut([...byParent.values()]) };
      });
    }),
  );
  return branches.sort((a, b) => a.position - b.position);
}

export function operationOf({ target }: Visit): string | undefined {
  return typeof target === 'string' ? undefined : target.operation;
}

/** The share of the time of a branch in which its calls must overlap. Taken one after the other, they would be this much too slow. */
const OVERLAP = 0.15;

function fansOut(runs: readonly (readonly Visit[])[]): boolean {
  const overlaps = runs.flatMap((calls) =>
    calls.map(({ start, end }, index) => Math.max(0, Math.min(end, calls[index - 1]?.end ?? 0) - start)),
  );
  return sum(overlaps) > OVERLAP * sum(runs.flat().map(({ start, end }) => end - start));
}

function mostlyConcurrent(pairs: readonly (readonly (Visit | undefined)[])[]): boolean {
  return sum(pairs.map(([a, b]) => (a && b && isAwaited(a) && isAwaited(b) ? Number(areConcurrent(a, b)) - 0.5 : 0))) > 0;
}

const longest = (times: readonly number[]): number => times.reduce((a, b) => Math.max(a, b), 0);

function latenciesOf({ byParent }: Branch, parent: Visit): number[] {
  return (byParent.get(parent) ?? []).filter(isAwaited).map(({ latency }) => latency);
}

/** The time for which a parent waits for a stage, when all concurrent calls start together. */
export function timeOf(stage: Stage, parent: Visit): number {
  return longest(stage.map((branch) => (branch.fansOut ? longest : sum)(latenciesOf(branch, parent))));
}

/**
 * The share of their spread that the times in a stage keep. Concurrent calls are often slow together. A design draws them independently, so
 * with their whole spread the longest would take too long.
 */
export function keptSpread(stage: Stage, parents: readonly Visit[]): number {
  if (stage.length === 1 && stage[0]?.fansOut === false) return 1;
  const waiting = parents.filter((parent) => timeOf(stage, parent) > 0);
  const times = stage
    .map((branch) => waiting.flatMap((parent) => (branch.fansOut ? latenciesOf(branch, parent) : sum(latenciesOf(branch, parent)))))
    .filter(({ length }) => length > 0)
    .map((values) => ({ values, count: values.length / waiting.length }));
  const measured = meanOf(waiting.map((parent) => timeOf(stage, parent)));
  const independent = meanOfLongest(times);
  const even = longest(times.map(({ values, count }) => Math.min(1, count) * meanOf(values)));
  return independent > 1.05 * measured ? Math.max(0, (measured - even) / (independent - even)) : 1;
}
