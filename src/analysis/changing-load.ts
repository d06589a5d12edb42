// The solver describes one rate. A daily curve, a ramp, a spike or steps reach others, at which an expectation can have another verdict.
import type { ExpectationResult, Results } from '../modelling/metrics/results.js';
import type { Compiled } from './compile.js';
import type { Experiment, LoadShape, Measurements, Network } from '../network/index.js';

/** Metrics whose mean over a day is that at the mean rate. */
const PROPORTIONAL: ReadonlySet<string> = new Set(['utilisation', 'throughput']);

/** Solves a network and evaluates its expectations. */
type Solve = (network: Network, experiment: Experiment) => Results;

/** Leaves the expectations unknown whose verdict differs at the lowest or the highest rate of a changing load. `start` is the solved starting rate. */
export function withChangingLoad(results: Results, { architecture, network }: Compiled, start: Measurements, solve: Solve): Results {
  const factors = network.sources.map(({ load }) => (load.type === 'open' ? factorsOf(load.shape) : [1]));
  if (results.expectations.length === 0 || factors.every((each) => each.every((factor) => factor === 1))) return results;
  const unscaled = withoutScaling(network, start);
  const extremes = [
    { name: 'highest', load: factors.map((each) => Math.max(...each)), solved: unscaled },
    { name: 'lowest', load: factors.map((each) => Math.min(...each)), solved: network },
  ]
    .filter(({ load }) => load.some((factor) => factor !== 1))
    .map(({ name, load, solved }) => ({ name, expectations: solve(solved, { load, disruptions: [] }).expectations }));
  const isDaily = network.sources.every(({ load }) => load.type === 'closed' || ['flat', 'diurnal'].includes(load.shape.type));
  const judged = (expectation: ExpectationResult, index: number): ExpectationResult => {
    const isMean = isDaily && PROPORTIONAL.has(architecture.expectations[index]?.metric ?? '');
    // A monthly cost is not that of a peak.
    if (expectation.passed === null || expectation.unit.startsWith('USD') || isMean) return expectation;
    const other = extremes.find(({ expectations }) => expectations[index]?.passed !== expectation.passed);
    if (!other) return expectation;
    const reason = `the load changes over time, and the verdict may differ at its ${other.name} rate; simulate ${isDaily ? 'a whole day' : 'the design'}`;
    return { ...expectation, passed: null, uncertain: true, reason };
  };
  return { ...results, expectations: results.expectations.map(judged) };
}

/** The multiples of its rate between which a load changes. The night of a daily curve does not count, because the day makes up for it. */
function factorsOf(shape: LoadShape): readonly number[] {
  switch (shape.type) {
    case 'flat':
      return [1];
    case 'diurnal':
      return [1, (2 * shape.ratio) / (shape.ratio + 1)];
    case 'ramp':
    case 'spike':
      return [1, shape.to];
    case 'steps':
      return shape.factors.length > 0 ? shape.factors : [1];
  }
}

/** A load that jumps meets the replicas of its starting rate. Autoscaling is taken to follow a ramp. */
function withoutScaling(network: Network, start: Measurements): Network {
  const jumps = network.sources.some(({ load }) => load.type === 'open' && (load.shape.type === 'spike' || load.shape.type === 'steps'));
  if (!jumps || !network.scalers) return network;
  return {
    ...network,
    scalers: network.scalers.map((scaler, index) => ({ ...scaler, max: start.scalers?.[index]?.instances.value ?? scaler.max })),
  };
}
