import { memoiseByObject } from '../model/index.js';
import { CAUSES, joinTime, mean, variance, type Call, type Step, type StoreState } from '../network/index.js';
import { firstStation, firstStations } from './stations/arrivals.js';
import { waitsOf, type Arrivers } from './stations/disciplines.js';
import type { Outcomes } from './call-outcomes.js';
import { SUCCESS } from './step-outcome.js';
import { poolWaitOf, type PoolWait } from './stations/pool-wait.js';
import type { BatchWaits, Served } from './stations/offered-load.js';

/** The solved state that times are computed from. */
export interface State {
  readonly stations: readonly Served[];
  readonly stores: readonly StoreState[];
  readonly outcomes: Outcomes;
  readonly pools: { readonly waits: readonly PoolWait[] };
  readonly arrivers: Arrivers;
  /** By call with a timeout, the seconds that each try waits in any case. */
  readonly steadyWaits?: ReadonlyMap<Call, number>;
}

/**
 * Mean time of a step, whether it succeeds or fails. Used where no percentiles are needed: for the cycle time of a closed source and the
 * range of the lattice. `isSure` says that the step always succeeds, which spares the outcomes of its parts.
 */
export function meanTime(traffic: State, step: Step, isSure = false): number {
  switch (step.do) {
    case 'sequence': {
      let sum = 0;
      let reached = 1;
      let previous: Step | null = null;
      for (const each of step.steps) {
        if (!isSure && previous && previous.do !== 'delay') reached *= traffic.outcomes.of(previous).ok;
        if (reached === 0) break;
        sum += reached * meanTime(traffic, each, isSure);
        previous = each;
      }
      return sum;
    }
    case 'serve': {
      const served = traffic.stations[step.station];
      return served ? (mean(step.time) + waitsOf(served, step, traffic.arrivers).meanWait) * (1 - served.loss) : mean(step.time);
    }
    case 'delay':
      return mean(step.time);
    case 'lookup': {
      const hit = traffic.stores[step.store]?.hitRatio ?? 0;
      return (hit > 0 ? hit * meanTime(traffic, step.hit) : 0) + (hit < 1 ? (1 - hit) * meanTime(traffic, step.miss) : 0);
    }
    case 'choose': {
      let sum = 0;
      for (const choice of step.choices) if (choice.probability > 0) sum += choice.probability * meanTime(traffic, choice.step, isSure);
      return sum;
    }
    case 'repeat': {
      const once = traffic.outcomes.of(step.body).ok;
      return meanTime(traffic, step.body) * (once < 1 ? (1 - once ** step.times) / (1 - once) : step.times);
    }
    case 'fork': {
      return forkTime(branchTimes(traffic, step), step.need) * (1 - rejectedRatio(traffic, step));
    }
    case 'call': {
      const { attempt, tries, fallbackRatio } = traffic.outcomes.ofCall(step);
      const { meanWait, loss } = poolWaitOf(traffic.pools.waits, step);
      const inside = meanTime(traffic, step.body, attempt === SUCCESS) + meanWait;
      const one = (1 - loss) * untilTimeout(step, inside, step.timeout === null ? 0 : traffic.steadyWaits?.get(step));
      let pauses = 0;
      // The last retry is made by a part of the calls only.
      for (let retry = 1; retry < Math.min(tries, 30); retry++)
        pauses += (Math.min(1, tries - retry) * step.backoff * 2 ** (retry - 1)) / 2;
      const rescue = step.onFailure && fallbackRatio > 0 ? fallbackRatio * meanTime(traffic, step.onFailure) : 0;
      // After a failure, a hedged call waits until its second call is due.
      const hedge = step.hedgeAfter === undefined ? 0 : (1 - attempt.ok) ** (step.retries + 1) * step.hedgeAfter;
      return one * tries + pauses + rescue + hedge;
    }
    case 'shed':
    case 'limit':
    case 'refuse':
    case 'put':
    case 'spawn':
    case 'publish':
    case 'commit':
    case 'read':
      return 0;
  }
}

/** Mean seconds until a try ends or times out, from its mean without the timeout. Its variable part is taken as exponential. `steady` seconds of its waits do not vary. */
export function untilTimeout({ timeout, body }: Call, time: number, steady = 0): number {
  if (timeout === null) return time;
  const fixed = fixedTime(body) + steady;
  if (time === Infinity || fixed >= Math.min(time, timeout)) return Math.min(time, timeout);
  return fixed - (time - fixed) * Math.expm1((fixed - timeout) / (time - fixed));
}

/** Ratio of the forks that end at once, because a branch is rejected and all are needed. */
function rejectedRatio({ outcomes }: State, fork: Extract<Step, { do: 'fork' }>): number {
  if (outcomes.allSucceed || fork.need < fork.branches.length) return 0;
  return Math.min(0.99, outcomes.of(fork).failed[CAUSES.indexOf('rejected')] ?? 0);
}

/** Mean seconds of a branch, and the part of them that it takes in any case. The rest is taken as exponential. */
interface BranchTime {
  readonly time: number;
  readonly fixed: number;
}

/** Mean time until a number of branches have ended. Only their variable parts make the slowest one slower than its mean. */
function forkTime(branches: readonly BranchTime[], need: number): number {
  if (need === 0) return 0;
  const parts = branches.map(({ fixed }) => fixed);
  const start = need < branches.length ? Math.min(...parts) : Math.max(...parts);
  const beyond = branches.map(({ time, fixed }) =>
    fixed >= start ? time - start : time > fixed ? (time - fixed) * Math.exp((fixed - start) / (time - fixed)) : 0,
  );
  return start + joinTime(beyond, need);
}

/** Times of the branches of a fork. Branches that wait for each other at a station count as one, which ends with the last of them. */
function branchTimes(traffic: State, { branches, need }: Extract<Step, { do: 'fork' }>): BranchTime[] {
  const timeOf = (branch: Step, wait = 0): BranchTime => {
    const time = Math.max(0, meanTime(traffic, branch) - wait);
    return { time, fixed: Math.min(time, fixedTime(branch)) };
  };
  if (need < branches.length || traffic.arrivers.batched.size === 0) return branches.map((branch) => timeOf(branch));
  const times: BranchTime[] = [];
  const groups = new Map<BatchWaits, BranchTime[]>();
  for (const branch of branches) {
    const waits = (firstStations(branches).get(branch) ?? 1) > 1 && traffic.stations[firstStation(branch) ?? -1]?.waitsByRequest?.batches;
    if (!waits) times.push(timeOf(branch));
    else groups.set(waits, [...(groups.get(waits) ?? []), timeOf(branch, waits.batched.meanWait)]);
  }
  for (const [{ last, servers }, rests] of groups) {
    const inService = rests.sort((a, b) => b.time - a.time).slice(0, servers);
    times.push({ time: last.meanWait + forkTime(inService, inService.length), fixed: Math.max(...inService.map(({ fixed }) => fixed)) });
  }
  return times;
}

/** Squared coefficient of variation of the time of a step without waits, when it succeeds at the first try and every cache misses. */
export const timeVariation = memoiseByObject((step: Step): number => {
  const { time, spread } = momentsOf(step);
  return time > 0 ? spread / time ** 2 : 0;
});

/** Seconds that a step takes in any case, when the rest of it is exponential. */
const fixedTime = memoiseByObject((step: Step): number => {
  const { time, spread } = momentsOf(step);
  const fixed = time - Math.sqrt(Math.max(0, spread));
  return fixed > 0 && fixed < Infinity ? fixed : 0;
});

/** Mean and variance of the time of a step under the same conditions. */
function momentsOf(step: Step): { readonly time: number; readonly spread: number } {
  const sum = (steps: readonly Step[], times = 1): ReturnType<typeof momentsOf> => {
    const parts = steps.map(momentsOf);
    return {
      time: times * parts.reduce((all, { time }) => all + time, 0),
      spread: times * parts.reduce((all, { spread }) => all + spread, 0),
    };
  };
  switch (step.do) {
    case 'serve':
    case 'delay':
      return { time: mean(step.time), spread: variance(step.time) };
    case 'sequence':
      return sum(step.steps);
    case 'repeat':
      return sum([step.body], step.times);
    case 'call':
      return momentsOf(step.body);
    case 'lookup':
      return momentsOf(step.miss);
    case 'choose': {
      const parts = step.choices.map(({ probability, step: chosen }) => ({ probability, ...momentsOf(chosen) }));
      const time = parts.reduce((all, part) => all + part.probability * part.time, 0);
      return { time, spread: parts.reduce((all, part) => all + part.probability * (part.spread + part.time ** 2), 0) - time ** 2 };
    }
    case 'fork':
      return step.branches.map(momentsOf).reduce((longest, each) => (each.time > longest.time ? each : longest), { time: 0, spread: 0 });
    default:
      return { time: 0, spread: 0 };
  }
}
