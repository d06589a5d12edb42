import { callGraph, callsByCallee } from '../../catalogue/contracts/call-graph.js';
import { compiledOf } from '../../analysis/compile/index.js';
import type { RunResults } from '../../catalogue/contracts/metrics/results.js';
import {
  fullestSourceUsesOf,
  usualUsesAt,
  needsByComponent,
  demandedInResults,
  hitRatioInResults,
  ratesInResults,
} from '../../analysis/measure/index.js';
import type { RuleContext } from '../../catalogue/contracts/rule.js';
import { componentAt } from '../../catalogue/contracts/view.js';
import type { Architecture, Component } from '../../model/index.js';
import { stationDemandOfFlows, flowsByStore, type StationDemand } from '../../queueing/network/index.js';
import { takenShareIn } from '../../catalogue/kinds/batch-runs.js';
import { lazy } from '../../base/index.js';
import type { ResourceUse } from '../../catalogue/contracts/capacity/resource-use.js';
import { largestBatch } from '../../catalogue/kinds/engine-limits.js';

/** The context of the rules for a design. Each value is computed on first use. */
export function contextOf(architecture: Architecture, results: RunResults | null): RuleContext {
  const present = (ids: readonly string[]): Component[] =>
    ids.map((id) => componentAt(architecture, id)).filter((component) => component !== null);
  const compiled = () => compiledOf(architecture);
  const hitRatio = (store: number): number => hitRatioInResults(store, compiled(), results);
  const demanded = lazy(() => demandedInResults(compiled(), results));
  const flowsReadingStore = lazy(() => flowsByStore(compiled().network));
  const usesAt = (type: 'normal' | 'peak'): ((id: string) => ResourceUse[]) => {
    const uses = lazy(() =>
      Map.groupBy(usualUsesAt({ compiled: compiled(), results, hitRatio, demanded }, type), ({ component }) => component),
    );
    return (id) => uses().get(id) ?? [];
  };
  return {
    architecture,
    results,
    get compiled() {
      return compiled();
    },
    hitRatio,
    demanded,
    largestBatch,
    resourceUses: lazy(() => fullestSourceUsesOf({ compiled: compiled(), results, hitRatio, demanded })),
    usesOf: usesAt('normal'),
    peakUsesOf: usesAt('peak'),
    edited: (other) => contextOf(other, results),
    callRates: lazy(() => ratesInResults(compiled(), results, demanded)),
    flowShare: (limit) => takenShareIn(architecture, compiled().network.stations, demanded().stations)(limit),
    demandedWithout: (store) => {
      const { network, sources } = demanded();
      const flows = flowsReadingStore().get(store) ?? new Set();
      const without = new Map<number, StationDemand>();
      const warm = stationDemandOfFlows(network, sources, hitRatio, flows);
      for (const [station, cold] of stationDemandOfFlows(network, sources, (each) => (each === store ? 0 : hitRatio(each)), flows)) {
        const all = demanded().stations[station];
        const part = warm.get(station);
        const shifted = (field: 'rate' | 'work' | 'square'): number => (all?.[field] ?? 0) - (part?.[field] ?? 0) + cold[field];
        without.set(station, { rate: shifted('rate'), work: shifted('work'), square: shifted('square') });
      }
      return without;
    },
    needs(id) {
      return needsByComponent(this).get(id) ?? [];
    },
    callsOf: (id) => callsByCallee(architecture).get(id) ?? [],
    callers: (id) => present(callGraph(architecture).callers(id)),
    callees: (id) => present(callGraph(architecture).callees(id)),
    component: (id) => componentAt(architecture, id),
  };
}
