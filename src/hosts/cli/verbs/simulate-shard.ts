import type { ErrorSettings } from '../../../api/design-errors.js';
import { plannedRuns } from '../../../api/simulate.js';
import { NotSimulated } from '../../../api/refusal.js';
import type { ShareResult } from '../../../analysis/probe/index.js';
import type { Architecture, Finding } from '../../../model/index.js';
import { decode, encode } from '../../../features/shards/codec.js';
import { firstUnit, type Shard } from '../../../features/shards/part.js';
import { sharesOfShard } from '../../../features/shards/simulation.js';
import type { ShareJob } from '../../../platform/workers/simulation.js';
import { threadCount } from '../../../platform/workers/thread-count.js';
import { WorkerPool } from '../../../platform/workers/worker-pool.js';
import { CommandError, EXIT, type Host } from '../host.js';
import { loadSolved, type Label } from '../load.js';
import { interruptible } from '../long-run.js';
import type { SimulateOptions } from '../options.js';
import type { Terminal } from '../output/terminal.js';
import { partFile, savePart } from '../parts.js';
import { POOL_SIZE, startThread } from '../simulation-thread.js';
import { portableLabel } from '../portable-names.js';

export interface ShardOptions {
  readonly shard: Shard;
  readonly output?: string;
}

/** The data from which a merge prints a simulation. Files have the names that the user knows, in place of URIs. */
export interface ShardedSimulation {
  readonly architecture: Architecture;
  readonly findings: readonly Finding[];
  readonly errorSettings: ErrorSettings;
  readonly options: Omit<SimulateOptions, 'format' | 'details' | 'fail' | 'strict'>;
}

/** The replications of a shard for each scenario, by thread. */
export type ShardReplications = readonly (readonly ShareResult[])[];

/** `spandrel simulate FILE --shard 3/16`: runs a share of the replications of all scenarios. */
export async function simulateShard(
  file: string,
  options: SimulateOptions & ShardOptions,
  host: Host,
  terminal: Terminal,
): Promise<number> {
  const { shard } = options;
  const { architecture, findings, label, errorSettings } = await loadSolved(file, host, terminal);
  const output = await partFile(options.output, host);
  const { scenario, all, seed, replications, duration, warmup } = options;
  const runs = plannedRuns(architecture, { ...options, subject: file });
  const units = runs.length * replications;
  if (shard.index > units)
    terminal.note(`Shard ${shard.index} has no work: there are ${units} replications in all. More --replications use more shards.`);
  const pool = new WorkerPool<ShareJob, never, ShareResult>(startThread, POOL_SIZE);
  const result: ShareResult[][] = [];
  await interruptible(host, terminal, async ({ signal, pause }) => {
    for (const [run, settings] of runs.entries()) {
      const name = settings.scenario ?? architecture.name;
      terminal.progress(`simulating ${name}`, run / runs.length);
      const turns = { first: firstUnit(shard, run * replications), every: shard.count };
      const shares = await sharesOfShard(architecture, settings, turns, threadCount(architecture), pause);
      const outcomes = await Promise.all(shares.map((share) => pool.run({ architecture, settings, share }, undefined, signal)));
      await pause();
      result.push(
        outcomes.map((outcome) => {
          if (outcome.type === 'done') return outcome.result;
          throw outcome.type === 'failed' ? new NotSimulated(name, outcome.error) : new CommandError('interrupted', EXIT.interrupted);
        }),
      );
    }
  }).finally(() => {
    pool.dispose();
  });
  const chosen = {
    seed,
    replications,
    warmup,
    ...(scenario === undefined ? {} : { scenario }),
    ...(all ? { all } : {}),
    ...(duration === undefined ? {} : { duration }),
  };
  const flags = Object.fromEntries(Object.entries(chosen).map(([name, value]) => [`--${name}`, value === true ? 'set' : String(value)]));
  const job: ShardedSimulation = { ...withNames({ architecture, findings, errorSettings }, portableLabel(label, host)), options: chosen };
  await savePart(output, architecture, { verb: 'simulate', shard, options: flags, job, result }, host, terminal);
  return EXIT.fine;
}

/** A copy in which the URIs of files are replaced by their names. */
function withNames<T>(data: T, label: Label): T {
  const named = (key: string, value: unknown): unknown =>
    (key === 'file' || key === 'icon') && typeof value === 'string' && value.startsWith('file:') ? label(value) : value;
  return decode(JSON.stringify(JSON.parse(encode(data), named))) as T;
}
