import { memoiseByObject } from '../model/index.js';
import { joinTime, mean, variance, type Step, type StoreState } from '../network/index.js';
import { firstStation, firstStations } from './stations/arrivals.js';
import { waitsOf, type Arrivers } from './stations/disciplines.js';
import type { Outcomes } from './call-outcomes.js';
import type { PoolWait } from './stations/pool-wait.js';
import type { BatchWaits, Served } from './stations/offered-load.js';

/** The solved state that times are computed from. */
export interface State {
  readonly stations: readonly Served[];
  readonly stores: readonly StoreState[];
  readonly outcomes: Outcomes;
  readonly pools: { readonly waits: readonly PoolWait[] };
  readonly arrivers: Arrivers;
}

/**
 * Mean time of a step, whether it succeeds or fails. Used where no percentiles are needed: for the cycle time of a closed source and the
 * range of the lattice.
 */
export function meanTime(traffic: State, step: Step): number {
  switch (step.do) {
    case 'sequence': {
      let sum = 0;
      let reached = 1;
      let previous: Step | null = null;
      for (const each of step.steps) {
        if (previous && previous.do !== 'delay') reached *= traffic.outcomes.of(previous).ok;
        if (reached === 0) break;
        sum += reached * meanTime(traffic, each);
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
      for (const choice of step.choices) if (choice.probability > 0) sum += choice.probability * meanTime(traffic, choice.step);
      return sum;
    }
    case 'repeat': {
      const once = traffic.outcomes.of(step.body).ok;
      return meanTime(traffic, step.body) * (once < 1 ? (1 - once ** step.times) / (1 - once) : step.times);
    }
    case 'fork': {
      const times = branchTimes(traffic, step);
      // Only the variable parts of the branches make the slowest one slower than the mean.
      const fixed = step.need > 0 ? times.reduce((least, time) => Math.min(least, time), fixedTime(step.branches)) : 0;
      return (
        fixed +
        joinTime(
          times.map((time) => time - fixed),
          step.need,
        )
      );
    }
    case 'call': {
      const { tries, fallbackRatio } = traffic.outcomes.ofCall(step);
      const body = meanTime(traffic, step.body) + (step.pool === undefined ? 0 : (traffic.pools.waits[step.pool]?.meanWait ?? 0));
      const one = step.timeout === null ? body : Math.min(step.timeout, body);
      let pauses = 0;
      // The last retry is made by a part of the calls only.
      for (let retry = 1; retry < Math.min(tries, 30); retry++)
        pauses += (Math.min(1, tries - retry) * step.backoff * 2 ** (retry - 1)) / 2;
      const rescue = step.onFailure && fallbackRatio > 0 ? fallbackRatio * meanTime(traffic, step.onFailure) : 0;
      return one * tries + pauses + rescue;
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

/** Mean times of the branches of a fork. Branches that wait for each other at a station count as one, which ends with the last of them. */
function branchTimes(traffic: State, { branches, need }: Extract<Step, { do: 'fork' }>): number[] {
  if (need < branches.length || traffic.arrivers.batched.size === 0) return branches.map((branch) => meanTime(traffic, branch));
  const times: number[] = [];
  const groups = new Map<BatchWaits, number[]>();
  for (const branch of branches) {
    const time = meanTime(traffic, branch);
    const waits = (firstStations(branches).get(branch) ?? 1) > 1 && traffic.stations[firstStation(branch) ?? -1]?.waitsByRequest?.batches;
    if (!waits) times.push(time);
    else groups.set(waits, [...(groups.get(waits) ?? []), Math.max(0, time - waits.batched.meanWait)]);
  }
  for (const [{ last, servers }, rests] of groups) {
    const inService = rests.sort((a, b) => b - a).slice(0, servers);
    const fixed = Math.min(fixedTime(branches), ...inService);
    const varying = inService.map((time) => time - fixed);
    times.push(last.meanWait + fixed + joinTime(varying, varying.length));
  }
  return times;
}

/** Squared coefficient of variation of the time of a step without waits, when it succeeds at the first try and every cache misses. */
export const timeVariation = memoiseByObject((step: Step): number => {
  const { time, spread } = momentsOf(step);
  return time > 0 ? spread / time ** 2 : 0;
});

/** Seconds that all branches take in any case, when the rest of each is exponential. */
const fixedTime = memoiseByObject((branches: readonly Step[]): number => {
  const fixed = branches
    .map(momentsOf)
    .reduce((least, { time, spread }) => Math.min(least, time - Math.sqrt(Math.max(0, spread))), Infinity);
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
