import { availableParallelism } from 'node:os';
import type { Measurement } from '../measurements.js';
import { Runner } from './runner.js';

export interface Options {
  /** A trial makes one run of a few seconds with all faults, and computes no metric. */
  readonly trial: boolean;
  /** Stops all experiments. */
  readonly signal: AbortSignal;
  readonly onMeasured: (name: string, measurement: Measurement) => void;
}

/**
 * Starts the programs of all experiments, and then runs all loads at once: a start needs much processor time, and a load waits on timers.
 * Returns when every process has ended. False when an experiment has failed.
 */
export async function runAll(names: readonly string[], { trial, signal, onMeasured }: Options): Promise<boolean> {
  const waiting = [...names];
  const runners = new Set<Runner>();
  let succeeded = 0;
  signal.addEventListener('abort', () => runners.forEach((runner) => void runner.stop()));

  async function fail(runner: Runner, error: Error): Promise<void> {
    if (!signal.aborted) console.error(`${runner.name} has failed: ${error.message}`);
    runners.delete(runner);
    await runner.stop();
  }

  async function startWaiting(): Promise<void> {
    while (waiting.length > 0 && !signal.aborted) {
      const runner = new Runner(waiting.shift()!, trial);
      console.log(`Starting ${runner.name}`);
      runners.add(runner);
      await runner.started().catch((error) => fail(runner, error));
    }
  }

  async function complete(runner: Runner): Promise<void> {
    const measurement = await runner.run();
    if (measurement) onMeasured(runner.name, measurement);
    console.log(`${trial ? 'Tried' : 'Measured'} ${runner.name}`);
    succeeded++;
    await runner.stop();
  }

  await Promise.all(Array.from({ length: availableParallelism() }, startWaiting));
  if (!signal.aborted) console.log(`Running ${runners.size} of ${names.length} experiments at once`);
  await Promise.all([...runners].map((runner) => complete(runner).catch((error) => fail(runner, error))));
  return succeeded === names.length;
}
