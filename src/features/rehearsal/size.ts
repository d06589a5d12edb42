// The size at which a design fits a computer.
import { demandedAt, demandedInResults, hitRatioInResults } from '../../analysis/measure/index.js';
import { demandedRates, compileDesign } from '../../analysis/compile/index.js';
import { shrinkableMachinesOf, shrunkDesign } from '../../analysis/probe/index.js';
import { solveOnDemand } from '../../analysis/judge/index.js';
import { sumBy } from '../../base/index.js';
import { callsByCallee } from '../../catalogue/contracts/call-graph.js';
import { callPathTo, type CallRow } from '../../catalogue/contracts/call-table.js';
import { machineSizeOf } from '../../catalogue/contracts/deployment/machine.js';
import { componentAt } from '../../catalogue/contracts/view.js';
import type { Architecture, Component, FaultEvent, Scenario } from '../../model/index.js';
import { highestPeak } from '../../queueing/network/index.js';
import { isApplication } from '../export/programs/software.js';
import { replicasOf } from '../export/programs/stand-in/links.js';
import type { Computer } from './plan.js';

/** The processes of a rehearsal, and its calls per second at the peak. */
export interface Demand {
  readonly processes: number;
  readonly calls: number;
}

/** A program of the user keeps its own pools and threads at any size. So a replica must keep its load. */
export interface OtherLoad {
  readonly component: string;
  /** The load of one replica, as a share of the designed one. */
  readonly share: number;
}

export interface Size extends Demand {
  readonly shrink: number;
  /** The commands whose replicas do not have their designed load. */
  readonly otherLoads: readonly OtherLoad[];
  /** It has no other scenario than the played one. */
  readonly architecture: Architecture;
}

/** No rehearsal exceeds these. */
export const LIMITS = { processes: 100, calls: 5000, seconds: 1800 } as const;

/** A core stays about half idle with this demand, so that timers are on time. */
const PER_CORE: Demand = { processes: 16, calls: 300 };
/** One process sends the load, and one can get all calls. */
const CALLS_OF_ONE_PROCESS = 2000;
/** The free memory that each process needs. It can lower the limit on processes. */
const BYTES_PER_PROCESS = 64 * 2 ** 20;
/** The machines that a component keeps, as far as its cores allow, when a fault hits some of them. */
const ENOUGH_MACHINES = 4;

const FACTORS = [
  ...[1, 2, 3, 4, 5, 6, 8],
  ...[1, 10, 100, 1000, 10_000].flatMap((power) => [10, 12, 15, 20, 25, 30, 40, 50, 60, 80].map((step) => step * power)),
];
const LARGEST_FACTOR = 1_000_000;
/** The ratio by which rounding may change the load of a replica. */
const SAME_LOAD = 0.05;

/**
 * The size with the stated factor, or else with the smallest one that fits. The caller checks it against the limits. A factor that keeps
 * the load of each replica of the `commands` takes precedence, as far as those limits allow.
 */
export function sizeOf(
  design: Architecture,
  scenario: Scenario | null,
  computer: Computer,
  stated?: number,
  commands: readonly string[] = [],
): Size {
  const full = shrunkDesign(design, 1);
  const calls = peakCalls(full, scenario);
  const programs = full.components.filter((each) => commands.includes(each.id) && isApplication(each));
  const at = (shrink: number): Size => {
    const architecture = shrunkFor(design, scenario, shrink, commands);
    const otherLoads = programs.flatMap((each) => {
      const share = replicasOf(each) / shrink / replicasOf(componentAt(architecture, each.id) ?? each);
      return Math.abs(share - 1) > SAME_LOAD ? { component: each.id, share } : [];
    });
    return { shrink, architecture, otherLoads, processes: processesOf(architecture), calls: calls / shrink };
  };
  if (stated !== undefined) return at(stated);
  const smallest = at(LARGEST_FACTOR);
  // Each component needs a process at any size. A design with many keeps room for some replicas.
  const processes = Math.min(processLimit(computer), Math.max(PER_CORE.processes * computer.cores, 1.5 * smallest.processes));
  const rate = Math.min(CALLS_OF_ONE_PROCESS, PER_CORE.calls * computer.cores);
  const isLight = (factor: number): boolean => Math.round(calls / factor) <= rate;
  const keeping = wholeReplicaFactors(programs)
    .map(at)
    .filter(({ otherLoads }) => otherLoads.length === 0);
  const kept = keeping.find((size) => isLight(size.shrink) && size.processes <= processes) ?? keeping.at(-1);
  if (kept && kept.calls <= LIMITS.calls && kept.processes <= processLimit(computer)) return kept;
  if (smallest.processes > processes) return smallest;
  const fitting = FACTORS.find((factor) => isLight(factor) && at(factor).processes <= processes);
  return fitting === undefined ? smallest : at(fitting);
}

/** The rising factors that leave a whole number of replicas of the program with the fewest. */
function wholeReplicaFactors(programs: readonly Component[]): number[] {
  if (programs.length === 0) return [];
  const fewest = Math.min(...programs.map(replicasOf));
  const length = Math.min(fewest, LIMITS.processes);
  return Array.from({ length }, (_, index) => Number((fewest / (length - index)).toPrecision(3)));
}

export function processLimit({ freeBytes }: Computer): number {
  return Math.min(LIMITS.processes, Math.floor(freeBytes / BYTES_PER_PROCESS));
}

/** Several replicas need a further process as their common address. */
function processesOf(architecture: Architecture): number {
  const called = callsByCallee(architecture);
  return sumBy(architecture.components, (component) => {
    if (!called.get(component.id)?.length) return 0;
    const replicas = isApplication(component) ? shrinkableMachinesOf(component) : 1;
    return replicas > 1 ? replicas + 1 : 1;
  });
}

/** An upper estimate: under a fault, every retry is used, and the caches that it hits are empty. */
function peakCalls(design: Architecture, scenario: Scenario | null): number {
  const compiled = compileDesign(design);
  const { network } = compiled;
  const solved = solveOnDemand(design, { causes: false });
  const usual = demandedInResults(compiled, solved).sources;
  const events = scenario?.events ?? [];
  const sources = network.sources.map(
    ({ owner, load }, index) => (usual[index] ?? 0) * (load.type === 'open' ? highestPeak(load.shape) : 1) * peakFactor(owner, scenario),
  );
  const hitRatio = (store: number): number =>
    events.some(({ target }) => target.component === network.stores[store]?.owner) ? 0 : hitRatioInResults(store, compiled, solved);
  const rates = demandedRates(compiled, demandedAt(network, sources, hitRatio));
  return sumBy([...callsByCallee(design)], ([id, rows]) =>
    rows.reduce((sum, row, index) => sum + (rates[id]?.[index] ?? 0) * (scenario ? mostAttempts(row) : 1), 0),
  );
}

function peakFactor(source: string, scenario: Scenario | null): number {
  if (!scenario) return 1;
  const surges = scenario.events.filter(({ fault, target }) => fault === 'surge' && target.component === source);
  const factorAt = (time: number): number =>
    surges.reduce(
      (all, { at, duration, amount }) => (at <= time && time < at + (duration ?? Infinity) ? all * Math.max(1, amount ?? 1) : all),
      1,
    );
  const steady = scenario.load.reduce((all, { users, factor }) => (users === source ? all * factor : all), 1);
  return steady * Math.max(1, ...surges.map(({ at }) => factorAt(at)));
}

/** A retry budget does not count, so that a design and its fix run at the same size, and code without the budget fits too. */
function mostAttempts(row: CallRow): number {
  return callPathTo(row, 'parent').reduce(
    (all, { call: { options } }) => all * (1 + (options.retries ?? 0)) * (options.hedge_after === undefined ? 1 : 2),
    1,
  );
}

/** The numbers of the replicas of each program, and of the shards of each store, that faults name. */
function namedMachines(design: Architecture, events: readonly FaultEvent[]): Map<string, number[]> {
  const single = events.filter((event) => hitsOneMachine(event, design));
  const byComponent = Map.groupBy(single, ({ target }) => target.component);
  return new Map([...byComponent].map(([id, own]) => [id, [...new Set(own.map(({ target }) => target.index ?? 1))]]));
}

function hitsOneMachine({ target }: FaultEvent, design: Architecture): boolean {
  const component = componentAt(design, target.component);
  return component !== null && target.part === (isApplication(component) ? 'replica' : 'shard');
}

/** A fault of some machines still hits as many, and leaves others running. */
function shrunkFor(design: Architecture, scenario: Scenario | null, factor: number, commands: readonly string[]): Architecture {
  const full = shrunkDesign({ ...design, scenarios: scenario ? [scenario] : [] }, 1);
  if (factor === 1) return full;
  const events = scenario?.events ?? [];
  const named = namedMachines(design, events);
  const zone = Math.max(0, ...events.map(({ target }) => (target.part === 'zone' ? Math.max(2, target.index ?? 1) : 0)));
  const small = shrunkDesign(full, factor, (component) => {
    const hit = named.get(component.id)?.length ?? 0;
    const needed = Math.max(hit + 1, isApplication(component) ? zone : 1);
    if (commands.includes(component.id)) return needed;
    const cores = Math.round((shrinkableMachinesOf(component) * machineSizeOf(component).slots) / factor);
    // A divisor of the cores keeps their sum.
    for (let count = ENOUGH_MACHINES; needed > 1 && count > needed; count--) if (cores > 0 && cores % count === 0) return count;
    return needed;
  });
  const renumbered = (event: FaultEvent): FaultEvent => {
    const { target } = event;
    const numbers = named.get(target.component) ?? [];
    const component = componentAt(small, target.component);
    if (!component || !hitsOneMachine(event, design) || Math.max(...numbers) <= shrinkableMachinesOf(component)) return event;
    return { ...event, target: { ...target, index: 1 + numbers.indexOf(target.index ?? 1) } };
  };
  return { ...small, scenarios: small.scenarios.map((each) => ({ ...each, events: each.events.map(renumbered) })) };
}

/** The components of which a fault takes a larger share than at full size. */
export function largerLosses(
  design: Architecture,
  small: Architecture,
): { component: string; hit: number; of: number; designed: number }[] {
  const full = shrunkDesign(design, 1);
  return [...namedMachines(small, small.scenarios[0]?.events ?? [])].flatMap(([component, { length: hit }]) => {
    const [of = 0, designed = 0] = [small, full].flatMap((each) => componentAt(each, component) ?? []).map(shrinkableMachinesOf);
    return of < designed ? { component, hit, of, designed } : [];
  });
}

/** The programs that lose their autoscaling at any size. */
export function scaledPrograms(design: Architecture): string[] {
  const { components } = shrunkDesign(design, 1);
  return design.components.filter((each, index) => each !== components[index]).map(({ id }) => id);
}
