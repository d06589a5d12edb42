import { objectivesOf } from '../diagram/index.js';
import type { Architecture } from '../model/index.js';
import type { Results } from '../modelling/metrics/results.js';
import { expectationSentence } from '../report/index.js';
import { mark } from '../report/metric-text.js';
import { designHash } from './design-snapshot.js';
import type { ObjectivesResult } from './protocol.js';

/** The objectives of a design without errors. Without results, all are unknown. */
export function objectivesResult(architecture: Architecture, results: Results | null): ObjectivesResult {
  const objectives = objectivesOf(architecture, results).map((objective, index) => {
    const result = results?.expectations[index];
    if (result && result.passed !== null) return { ...objective, sentence: `${mark(result)} ${expectationSentence(result)}` };
    return { ...objective, sentence: `? ${objective.text} is unknown${result?.reason ? `: ${result.reason}` : ''}` };
  });
  return { errors: 0, hash: designHash(architecture), objectives };
}
