import { verdictsOnDemand } from '../../../api/verdicts-on-demand.js';
import type { SimulationMode } from '../../../analysis/index.js';
import type { DiagramGraph } from '../../../features/diagram/index.js';
import {
  commentPicture,
  comparedDesigns,
  isRelevant,
  pictureOf,
  readPolicy,
  reviewOf,
  reviewsMarkdown,
  violations,
  withoutRepetitions,
} from '../../../features/review/index.js';
import type { Condition, Review, Simulate, Simulations } from '../../../features/review/index.js';
import type { SimulationPool } from '../../../platform/workers/simulation.js';
import { CommandError, EXIT, type Host } from '../host.js';
import type { Terminal } from '../output/terminal.js';
import { simulated, simulationPool } from '../simulation-pool.js';
import type { FileChange } from './changes.js';

export interface ReviewSettings {
  /** True runs the scenarios, and false nothing. Absent: only objectives outside of scenarios are simulated. */
  readonly simulate?: boolean;
  readonly confirm?: boolean;
  readonly seed: number;
  /** Absent: as many as the verdicts need. */
  readonly replications?: number;
  readonly failOn?: string;
}

export interface Reviewed {
  readonly review: Review;
  /** Computes the picture of the change, which most outputs do not need. Null without a valid design. */
  readonly graph: () => DiagramGraph | null;
}

export function policyOf({ failOn }: ReviewSettings): readonly Condition[] {
  const policy = readPolicy(failOn ?? 'never');
  if ('error' in policy) throw new CommandError(`--fail-on: ${policy.error}`);
  return policy;
}

/** Reviews the changes, with their scenarios on request. */
export async function reviewAll(
  changes: readonly FileChange[],
  settings: ReviewSettings,
  host: Host,
  terminal: Terminal,
): Promise<Reviewed[]> {
  const pool = settings.simulate ? simulationPool() : null;
  const simulations = { verdicts: verdictsFor(settings, terminal), simulate: pool ? runsIn(pool, settings, host, terminal) : undefined };
  try {
    const all: Reviewed[] = [];
    for (const { before, after, ...options } of changes) {
      const review = await reviewOf(before, after, { ...options, ...simulations });
      const designs = comparedDesigns(before, after);
      all.push({ review, graph: () => designs && review.comparison && pictureOf(...designs, review.comparison) });
    }
    return withoutRepetitions(all);
  } finally {
    terminal.progress(null);
    pool?.dispose();
  }
}

function verdictsFor({ simulate, confirm, seed }: ReviewSettings, terminal: Terminal): NonNullable<Simulations['verdicts']> {
  const mode: SimulationMode = simulate === false ? 'never' : confirm === true ? 'all' : 'undecided';
  return {
    mode,
    of: ({ architecture, results }, wanted) => {
      const onProgress = (ratio: number): void => {
        terminal.progress(`simulating ${architecture.name}`, ratio);
      };
      return verdictsOnDemand({ architecture, results }, { simulate: wanted, explains: false, seed, onProgress });
    },
  };
}

function runsIn(pool: SimulationPool, { seed, replications }: ReviewSettings, host: Host, terminal: Terminal): Simulate {
  return async (architecture, scenario) => {
    const name = scenario ?? architecture.name;
    const onProgress = ({ ratio }: { readonly ratio: number }): void => {
      terminal.progress(`simulating ${name}`, ratio);
    };
    const settings = { scenario, seed, ...(replications !== undefined && { replications }) };
    // The steady state comes here only when the verdict function has declined it.
    const job = { architecture, settings, untilCertain: scenario !== null && replications === undefined };
    const interrupt = new AbortController();
    // Without a listener, Ctrl-C ends the program at once.
    const stopListening = host.onInterrupt(interrupt.abort.bind(interrupt));
    return simulated(await pool.run(job, onProgress, interrupt.signal).finally(stopListening), name);
  };
}

export function commentOf(all: readonly Reviewed[]): string {
  return reviewsMarkdown(
    all.map(({ review, graph }) => {
      const drawn = isRelevant(review) ? graph() : null;
      return { review, picture: drawn && commentPicture(drawn) };
    }),
  );
}

/** The exit code of a review. Prints the reason when it is not 0. */
export function exitOf(all: readonly Reviewed[], policy: readonly Condition[], terminal: Terminal): number {
  const reviews = all.map(({ review }) => review);
  const violated = violations(policy, reviews);
  if (violated.length > 0) terminal.error(`✗ the change is rejected by --fail-on ${violated.join(',')}`);
  if (reviews.some(({ status }) => status === 'invalid')) return EXIT.errors;
  return violated.length > 0 ? EXIT.expectation : EXIT.fine;
}
