import type { DiagramGraph } from '../../diagram/index.js';
import {
  commentPicture,
  comparedDesigns,
  isRelevant,
  pictureOf,
  readPolicy,
  reviewOf,
  reviewsMarkdown,
  violations,
} from '../../review/index.js';
import type { Condition, Review, Simulate } from '../../review/index.js';
import { CommandError, EXIT, type Host } from '../host.js';
import type { Terminal } from '../output/terminal.js';
import { simulated, simulationPool } from '../simulation-pool.js';
import type { FileChange } from './changes.js';

export interface ReviewSettings {
  readonly simulate?: boolean;
  readonly seed: number;
  readonly replications: number;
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
  const interrupt = new AbortController();
  // Without a listener, Ctrl-C ends the program at once.
  const stopListening = settings.simulate ? host.onInterrupt(interrupt.abort.bind(interrupt)) : null;
  const simulations = settings.simulate ? simulationPool() : null;
  const { seed, replications } = settings;
  const simulate: Simulate | null =
    simulations &&
    (async (architecture, scenario) => {
      const name = scenario ?? architecture.name;
      const onProgress = ({ ratio }: { readonly ratio: number }): void => {
        terminal.progress(`simulating ${name}`, ratio);
      };
      return simulated(
        await simulations.run({ architecture, settings: { scenario, seed, replications } }, onProgress, interrupt.signal),
        name,
      );
    });
  try {
    const all: Reviewed[] = [];
    for (const { before, after, ...options } of changes) {
      const review = await reviewOf(before, after, { ...options, simulate: simulate ?? undefined });
      const designs = comparedDesigns(before, after);
      all.push({ review, graph: () => designs && review.comparison && pictureOf(...designs, review.comparison) });
    }
    return all;
  } finally {
    terminal.progress(null);
    stopListening?.();
    simulations?.dispose();
  }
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
