/** `unrated`: the design lacks the data for a grade. */
export type Grade = 'good' | 'warning' | 'bad' | 'unrated';

/** The conclusion about a quality of a design. */
export interface Verdict {
  readonly grade: Grade;
  /** The main value with its meaning: `2.65× the load`. */
  readonly headline: string;
  /** One sentence with the reason. Names of components and flows, and source code, are between backticks. */
  readonly sentence: string;
  /** Set when the grade comes from an expectation that fails without a fault, or from the simulated attack. */
  readonly cause?: 'failed-expectation' | 'denial-of-service';
}

export const GRADE_LABELS: Readonly<Record<Grade, string>> = { good: 'Good', warning: 'Review', bad: 'Fails', unrated: 'Not rated' };

export function verdictOf(grade: Grade, headline: string, sentence: string, cause?: Verdict['cause']): Verdict {
  return { grade, headline, sentence, ...(cause && { cause }) };
}
