// The expectations about the latency and the failures of requests, which a check must compare.
import { subjectPath, type Architecture, type Expectation } from '../../../model/index.js';
import { ALL_FLOWS, type Comparison } from '../calibration.js';

export interface Objective {
  readonly expectation: Expectation;
  /** The name for `--ignore`: `p99(browse)`. */
  readonly name: string;
  /** `errors` also for an availability. */
  readonly metric: string;
  /** The highest value of that metric that meets it. */
  readonly limit: number;
  /** The subjects of comparisons. Each list covers all its requests. */
  readonly covers: readonly (readonly string[])[];
}

const OF_REQUESTS = /^(?:mean|p\d+|errors|availability|timed_out|apdex)$/;

export function objectivesOf({ expectations, flows }: Architecture, ignored: readonly string[]): Objective[] {
  return expectations.flatMap((expectation): Objective[] => {
    const { metric, subjectKind, comparison, limit } = expectation;
    const subject = subjectPath(expectation);
    const name = subject === null ? metric : `${metric}(${subject})`;
    if (!OF_REQUESTS.test(metric) || ignored.includes(name)) return [];
    const sent = flows.filter((flow) => subject === null || subject === (subjectKind === 'flow' ? flow.name : flow.origin));
    const own = sent.length > 0 ? sent.map((flow) => flow.name) : [subject ?? ALL_FLOWS];
    const covers = sent.length === flows.length ? [own, [ALL_FLOWS]] : [own];
    if (metric === 'availability')
      return [{ expectation, name, metric: 'errors', limit: comparison.startsWith('>') ? 1 - limit : Infinity, covers }];
    return [{ expectation, name, metric, limit: comparison.startsWith('<') ? limit : Infinity, covers }];
  });
}

/** The share of failed requests that the strictest objective of a subject allows, or that of any subject. Infinity without one. */
export function errorBudget(objectives: readonly Objective[], subject?: string): number {
  const own = objectives.filter(({ metric, covers }) => metric === 'errors' && (subject === undefined || covers.flat().includes(subject)));
  return Math.min(...own.map(({ limit }) => limit));
}

/** A sentence for each objective that the comparisons leave open. */
export function objectiveGaps(objectives: readonly Objective[], comparisons: readonly Comparison[]): string[] {
  return objectives.flatMap(({ expectation, name, metric, limit, covers }) => {
    const comparedOf = (subject: string): Comparison[] => comparisons.filter((each) => each.subject === subject && each.metric === metric);
    const cover = covers.map((subjects) => subjects.map(comparedOf)).find((lists) => lists.every(({ length }) => length > 0));
    const start = `\`${expectation.text}\``;
    if (!cover)
      return `${start} is not compared, because no source gives that metric, or has enough requests for it. Measure it, or ignore \`${name}\`.`;
    // The table already has a drift, and the reason of an unknown value.
    if (cover.flat().some(({ verdict }) => verdict === 'drifted' || verdict === 'unknown')) return [];
    // The flows of the same users can meet a limit together that one of them misses.
    if (cover.every((own) => isMissed(own, limit))) return `${start} holds in the design, but not for the measured values.`;
    const isClear = ({ verdict, measured, noise }: Comparison): boolean => verdict === 'agrees' || measured + (noise ?? Infinity) <= limit;
    return cover.every((own) => own.some(isClear))
      ? []
      : `${start} has too much noise for a verdict. Measure longer, or ignore \`${name}\`.`;
  });
}

/** One of many load levels can exceed a limit by chance. It counts alone only with twice the designed time. */
function isMissed(levels: readonly Comparison[], limit: number): boolean {
  const missed = levels.filter(({ measured, designed }) => measured > limit && (designed ?? Infinity) <= limit);
  return 2 * missed.length > levels.length || missed.some(({ unit, measured, designed }) => unit === 's' && measured > 2 * (designed ?? 0));
}
