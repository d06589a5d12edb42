import { loadavg } from 'node:os';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { Measurement } from '../measurements.js';
import type { Experiment } from './experiment.js';
import { install } from './install.js';
import type { Lab } from './lab.js';

/** Milliseconds between two samples of the event loop. A sample is this time plus the delay. */
const RESOLUTION = 50;

/** Seconds of mean delay above which a measurement is refused. Its wide intervals would agree with any simulation. */
const MAX_DELAY = 0.01;

/** Makes all runs of an experiment, and computes its metrics. */
export async function measure(experiment: Experiment, lab: Lab, run: () => Promise<unknown>): Promise<Measurement> {
  const { software, repetitions } = experiment;
  const samples = monitorEventLoopDelay({ resolution: RESOLUTION });
  samples.enable();
  const runs: unknown[] = [];
  while (runs.length < repetitions) {
    runs.push(await run());
    await lab.checkListeners();
  }
  samples.disable();
  const delay = (nanoseconds: number): number => Math.max(0, nanoseconds / 1e9 - RESOLUTION / 1000);
  if (delay(samples.mean) > MAX_DELAY)
    throw new Error(`The machine is too busy: the event loop was late by ${Math.round(1000 * delay(samples.mean))} ms on average`);
  const metrics = Object.entries(experiment.metrics).map(([metric, estimate]) => [metric, estimate(runs)] as const);
  const missing = metrics.find(([, { value, halfWidth }]) => !Number.isFinite(value + halfWidth));
  if (missing) throw new Error(`There is no value for ${missing[0]}`);
  return {
    date: new Date().toISOString().slice(0, 10),
    versions: Object.fromEntries(software.map((each) => [each.name, install(each)])),
    repetitions,
    eventLoopDelay: { mean: delay(samples.mean), p99: delay(samples.percentile(99)) },
    loadAverage: loadavg()[2],
    metrics: Object.fromEntries(metrics),
  };
}
