import { firstTryRates, compileDesign, steadyStateLoad } from '../../../../analysis/compile/index.js';
import { callsByCallee } from '../../../../catalogue/contracts/call-graph.js';
import type { CallRow } from '../../../../catalogue/contracts/call-table.js';
import type { CompiledDesign } from '../../../../catalogue/contracts/compiled-design.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { trafficOf } from '../../../../catalogue/plan/traffic.js';
import type { Architecture, CallStep, Component } from '../../../../model/index.js';
import { offeredLoad, type DurationDistribution, type VisitRates } from '../../../../queueing/network/index.js';
import { clientOf, hostOf } from './clients.js';
import type { StandInTarget } from './target.js';
import type { NoteText } from '../../../../catalogue/plan-parts/note.js';

/** A design with its offered load, in a target. */
export interface Scene extends StandInTarget {
  readonly architecture: Architecture;
  readonly compiled: CompiledDesign;
  readonly offered: VisitRates;
  readonly find: (id: string) => Component | null;
  /** Calls per second. */
  readonly rateOf: (row: CallRow) => number;
  /** Undefined for an imitated component. */
  readonly clientOf: (component: Component) => string | undefined;
  /** True when the targets give a program the variables of a component. */
  readonly isLinked: (from: Component, to: Component) => boolean;
  /** True for a store or a provider whose imitation is a process. That process plays its times and makes its calls. */
  readonly isServed: (component: Component) => boolean;
  /** The round trip of a call without `network`, in a target that plays distances. */
  readonly distanceOf?: (from: Component, to: Component) => DurationDistribution | undefined;
  /** The retries of a call, in a target whose callers also make those of the platform. */
  readonly retriesOf?: (call: CallStep, from: Component, to: Component) => number;
  /** True for a real store whose time and cores a proxy plays for all callers. */
  readonly isTimedElsewhere?: (store: Component) => boolean;
  readonly note: (id: string, message: NoteText) => void;
}

export function sceneOf(architecture: Architecture, target: StandInTarget, note: Scene['note']): Scene {
  const compiled = compileDesign(architecture);
  const offered = steadyStateLoad(compiled.network);
  const byCallee = firstTryRates(compiled, offered);
  const rates = new Map([...callsByCallee(architecture)].flatMap(([id, rows]) => rows.map((row, index) => [row, byCallee[id]?.[index]])));
  const links = new Set(trafficOf(architecture).edges.map(({ from, to }) => `${from} ${to}`));
  return {
    ...target,
    architecture,
    compiled,
    offered,
    note,
    isServed: () => false,
    find: (id) => componentAt(architecture, id),
    isLinked: (from, to) => links.has(`${from.id} ${hostOf(to, architecture).id}`),
    rateOf: (row) => rates.get(row) ?? 0,
    clientOf: (component) =>
      target.prefixOf(hostOf(component, architecture).id) === undefined ? undefined : clientOf(component, architecture, target.platform),
  };
}

/** How often a schedule makes a call for each of its requests. */
export function scheduledCallsOf(row: CallRow, { architecture, compiled }: Scene): number {
  const { from, to } = row.call;
  const alone = compiled.network.sources.map(({ owner }) => Number(owner === from));
  const rates = firstTryRates(
    compiled,
    offeredLoad(compiled.network, alone, () => 0),
  );
  return rates[to]?.[callsByCallee(architecture).get(to)?.indexOf(row) ?? -1] ?? 0;
}
