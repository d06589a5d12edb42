// The benchmark of two threads against one, which simulator.mjs bundles and runs: the same simulation of the shop in the threads of the
// command line.
import { readdirSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { isMainThread } from 'node:worker_threads';
import { createArchServices, loadArchitecture } from '../../language/index.js';
import { simulationPool } from '../../src/hosts/cli/simulation-pool.js';
import { serveSimulations } from '../../src/hosts/cli/simulation-thread.js';
import type { SimulationPool } from '../../src/platform/workers/simulation.js';
import { LIBRARY } from '../../src/catalogue/contracts/generated/library.js';
import type { Architecture } from '../../src/model/index.js';

type Times = readonly [wall: number, busiest: number];

if (isMainThread) await compare();
else serveSimulations();

async function compare(): Promise<void> {
  const { values } = parseArgs({
    options: {
      design: { type: 'string', default: 'examples/shop.arch' },
      rounds: { type: 'string', default: '3' },
      duration: { type: 'string' },
    },
  });
  const { architecture } = await loadArchitecture(createArchServices({ library: LIBRARY }), {
    uri: 'file:///shop.arch',
    text: readFileSync(values.design, 'utf8'),
  });
  if (!architecture) throw new Error(`${values.design} has errors`);
  const duration = values.duration === undefined ? null : Number(values.duration);
  const pool = simulationPool();
  const alone: Times[] = [];
  const shared: Times[] = [];
  // The first round only starts the threads and is not measured.
  for (let round = 0; round <= Number(values.rounds); round++) {
    const [one, two] = [await simulated(pool, architecture, duration, 1), await simulated(pool, architecture, duration, 2)];
    if (round === 0) continue;
    alone.push(one);
    shared.push(two);
  }
  pool.dispose();
  console.log(
    'seconds of a simulation in one thread and in two, and how much faster that is: by the clock, and by the CPU time of the busiest thread',
  );
  for (const [index, what] of [[0, 'clock'] as const, [1, 'CPU'] as const]) {
    const [one, two] = [median(alone.map((times) => times[index])), median(shared.map((times) => times[index]))];
    console.log(what.padEnd(6), ...[one, two, one / two].map((value) => value.toFixed(2).padStart(7)));
  }
}

/** Measures the wall time, and the processor time of the busiest thread, which is the wall time on an idle machine. */
async function simulated(pool: SimulationPool, architecture: Architecture, duration: number | null, threads: number): Promise<Times> {
  const before = spent();
  const began = performance.now();
  const settings = { scenario: null, seed: 1, duration };
  const outcome = await pool.run({ architecture, settings, threads });
  if (outcome.type !== 'done' || outcome.result.error !== undefined) throw new Error(JSON.stringify(outcome));
  const wall = (performance.now() - began) / 1000;
  return [wall, Math.max(...[...spent()].map(([task, seconds]) => seconds - (before.get(task) ?? 0)))];
}

/** Processor time of each thread of this process in seconds, from Linux. */
function spent(): ReadonlyMap<string, number> {
  const of = (task: string): number => Number(readFileSync(`/proc/self/task/${task}/schedstat`, 'utf8').split(' ')[0]) / 1e9;
  return new Map(readdirSync('/proc/self/task').map((task) => [task, of(task)]));
}

function median(list: readonly number[]): number {
  return [...list].sort((a, b) => a - b)[list.length >> 1] ?? NaN;
}
