import { memoiseByObject } from '../base/index.js';
import type { Experiment, Measurements, Network } from '../queueing/network/index.js';
import { solve } from '../queueing/solver/index.js';

const byLoad = memoiseByObject<Network, Map<string, Measurements>>(() => new Map());
const MAX_LOADS = 8;

/** Solves a network without faults once for each load. Verdicts, rules and every run of a simulation ask for the same few. */
export function solveOnce(network: Network, { load }: Pick<Experiment, 'load'>): Measurements {
  const known = byLoad(network);
  const key = network.sources.map((_, source) => load[source] ?? 1).join();
  const solved = known.get(key) ?? solve(network, { load, disruptions: [] });
  if (known.size < MAX_LOADS) known.set(key, solved);
  return solved;
}
