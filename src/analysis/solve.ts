import type { Architecture } from '../model/index.js';
import { lastingPeak, shapesOf, type Experiment, type LoadShape, type Measurements, type Network } from '../queueing/network/index.js';
import type { Results } from '../catalogue/contracts/metrics/results.js';
import { solve } from '../queueing/solver/index.js';
import { withChangingLoad } from './changing-load.js';
import { compile, compiledOf } from './compile.js';
import { resultsOf } from './metrics/results-of.js';
import { BASELINE } from './scenarios/experiment.js';

/** Compiles a design to its queueing network. Never throws: an invalid design gives a network without traffic. */
export function networkOf(architecture: Architecture): Network {
  return compile(architecture).network;
}

/** Computes every metric with queueing theory, in milliseconds. Ignores scenarios. */
export function solveArchitecture(architecture: Architecture): Results {
  const compiled = compiledOf(architecture);
  const resultsAt = (measurements: Measurements, experiment: Experiment): Results =>
    resultsOf(compiled, measurements, { scenario: null, experiment, seed: null, notes: [] });
  return withChangingLoad(resultsAt(solve(compiled.network, BASELINE), BASELINE), compiled, resultsAt);
}

/** Returns true when the highest lasting load of a design is not its written rate. */
export function hasLastingPeak(architecture: Architecture): boolean {
  return shapesOf(compiledOf(architecture).network).some((shape) => lastingPeak(shape) !== 1);
}

/** Solves a design at a multiple of the peak of its load. */
export function solveAtLoad(architecture: Architecture, factor: number, peakOf: (shape: LoadShape) => number = lastingPeak): Results {
  const compiled = compiledOf(architecture);
  const experiment: Experiment = { load: shapesOf(compiled.network).map((shape) => factor * peakOf(shape)), disruptions: [] };
  return resultsOf(compiled, solve(compiled.network, experiment), { scenario: null, experiment, seed: null, notes: [] });
}
