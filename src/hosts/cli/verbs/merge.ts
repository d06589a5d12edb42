import { solve } from '../../../api/solve.js';
import { removePrototypes } from '../../../model/index.js';
import type { Part } from '../../../features/shards/part.js';
import { withRunConditions } from '../../../analysis/probe/index.js';
import { joinedResults } from '../../../features/shards/simulation.js';
import type { Point, SweepHead } from '../../../features/sweep/sweep.js';
import { CommandError, type Host } from '../host.js';
import type { Terminal } from '../output/terminal.js';
import { loadParts } from '../parts.js';
import type { ShardedSimulation, ShardReplications } from './simulate-shard.js';
import { simulateAndPrint } from './simulate.js';
import { checkFormat, sweepExit, sweepOutput } from './sweep.js';

export interface MergeOptions {
  readonly format: string;
  readonly theme: 'light' | 'dark';
  readonly details?: boolean;
  readonly fail: boolean;
  readonly strict?: boolean;
}

/** `spandrel merge PART…`: prints what the verb of the parts prints on one machine. */
export async function merge(files: readonly string[], options: MergeOptions, host: Host, terminal: Terminal): Promise<number> {
  const parts = await loadParts(files, host);
  if (parts[0]?.verb === 'simulate') return mergeSimulation(parts as Part<ShardedSimulation, ShardReplications>[], options, host, terminal);
  const swept = parts as Part<SweepHead, readonly Point[]>[];
  const head = jobOf(swept);
  checkFormat(head, options.format);
  // The shards took the designs in turn.
  const count = swept.reduce((sum, { result }) => sum + result.length, 0);
  const points = Array.from(
    { length: count },
    (_, index) => swept[index % swept.length]?.result[Math.floor(index / swept.length)] ?? [],
  ).flat();
  terminal.raw(sweepOutput({ ...head, points }, options, terminal));
  return sweepExit(points, options, terminal);
}

function jobOf<Job>([first]: readonly Part<Job>[]): Job {
  if (!first?.job) throw new Error('The first shard has no job');
  return first.job;
}

function mergeSimulation(
  parts: readonly Part<ShardedSimulation, ShardReplications>[],
  options: MergeOptions,
  host: Host,
  terminal: Terminal,
): Promise<number> {
  if (options.format === 'csv' || options.format === 'svg')
    throw new CommandError(`a simulation has the formats text, json, junit, markdown and html, and not ${options.format}`);
  const job = jobOf(parts);
  const architecture = removePrototypes(job.architecture);
  const { findings, errorSettings } = job;
  const design = { architecture, findings, errorSettings, results: solve(architecture).results, label: (name: string) => name };
  return simulateAndPrint(
    {
      file: architecture.file,
      load: () => Promise.resolve(design),
      merged: (settings, run) =>
        withRunConditions(
          architecture,
          joinedResults(
            architecture,
            settings,
            parts.flatMap(({ result }) => result[run] ?? []),
          ),
          settings,
        ),
    },
    { ...job.options, ...options },
    host,
    terminal,
  );
}
