import type { Architecture, ValueName } from '../../../model/index.js';
import type { Assignment } from '../../edits/design-text.js';
import type { Level } from '../levels.js';
import type { Prediction } from './predict.js';

export interface Fit {
  /**
   * `fitted`: the design with the `assignments` explains the data. `agrees`: it does so as it is written. `unexplained`: no values were
   * found that do. `no_data`: no observation depends on a value that can be fitted. The values and assignments of `unexplained`
   * are the best ones, and their intervals contain the error.
   */
  readonly outcome: 'fitted' | 'agrees' | 'unexplained' | 'no_data';
  /** The changed values, then the unchanged ones that widen their intervals. */
  readonly values: readonly FittedValue[];
  /** The edits: the changed properties, and `fitted` of each component of `values`. An empty text removes a property. */
  readonly assignments: readonly FitAssignment[];
  /** Pairs of values that compensate each other in this data. */
  readonly inseparable: readonly (readonly [ValueName, ValueName])[];
  /** The number of different loads. */
  readonly loads: number;
  /** A fit without the highest load, and its predictions for that load. Null with one load. */
  readonly test: { readonly level: Level; readonly differences: readonly Difference[]; readonly passed: boolean } | null;
  /** Every observation against the fitted design. With `unexplained`, against the best values that were found. */
  readonly differences: readonly Difference[];
  /** The features that the solver ignores and that matter for an observation. Such observations have little weight. */
  readonly doubts: readonly string[];
  /** The failed requests that the design does not explain. */
  readonly failures: Failures | null;
  /** The components without a load balancer whose replicas may have separate queues, where that would change the latencies. */
  readonly unbalanced: readonly string[];
  /** With `unexplained`, two flows that need separate times. */
  readonly sharedTime: SharedTime | null;
  /** The design after the assignments. */
  readonly architecture: Architecture;
}

export interface Failures {
  /** The highest share of the requests of a flow. */
  readonly share: number;
  /** True when they took no service. Otherwise their work is not known. */
  readonly areFast: boolean;
}

export interface SharedTime {
  readonly component: string;
  /** The flow for which the time is too long, and the one for which it is too short. */
  readonly flows: readonly [string, string];
  /** The keys that their times could have. */
  readonly keys: readonly [string, string];
}

export interface FittedValue extends ValueName {
  /** The value before the fit, in base units. */
  readonly before: number;
  /** The fitted value, in base units. */
  readonly value: number;
  /** False for a value that stays as it is written. */
  readonly changed: boolean;
  /** All intervals of a fit hold together with a confidence of 95 %. */
  readonly interval: readonly [low: number, high: number];
  /** `well`: within 15 %. `roughly`: within a factor of two. */
  readonly determined: 'well' | 'roughly' | 'not';
}

export interface FitAssignment extends Assignment {
  /** The written text of the property. Null for a default. */
  readonly before: string | null;
  /** True for an assumed property that the data does not determine. It keeps its mark. */
  readonly isAssumed: boolean;
  /** The values with their intervals, in one line. Empty for `fitted`. */
  readonly evidence: string;
}

export interface Difference extends Prediction {
  readonly level: Level;
  /** False when the difference is too large for the noise and for the simplifications of a queueing model. */
  readonly explained: boolean;
}
