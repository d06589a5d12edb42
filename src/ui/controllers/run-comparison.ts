import { differencesOf } from '../../features/diagram/graph/comparison.js';
import { playbackOf } from '../../features/diagram/graph/run-playback.js';
import type { StoredRun, ToPanel } from '../../protocol/designs.js';

export type ComparisonMessage = ToPanel & { readonly type: 'differences' };

export const NO_COMPARISON: ComparisonMessage = { type: 'differences', against: '', differences: null };

/** Reports whether a design differs from the one with `hash`, now and after each of its changes. */
type WatchDesign = (design: { readonly uri: string; readonly hash: string }, report: (isOutdated: boolean) => void) => { dispose(): void };

/** The comparison of two runs on the diagrams. It lasts while the design is that of the shown run. */
export class RunComparison {
  /** The runs that the results compare. They stay here after the end, because a results page that reloads names them again. */
  #pair: string | null = null;
  #shown: { readonly uri: string; readonly message: ComparisonMessage } | null = null;
  #watch: ReturnType<WatchDesign> | undefined;

  constructor(
    private readonly watchDesign: WatchDesign,
    private readonly send: (uri: string, message: ComparisonMessage) => void,
  ) {}

  /** The message for a diagram that opens. */
  messageFor(uri: string): ComparisonMessage {
    return this.#shown?.uri === uri ? this.#shown.message : NO_COMPARISON;
  }

  /** Follows the results, which show a run with or without a baseline. */
  follow({ id, uri, design, results }: StoredRun, base: StoredRun | null): void {
    const pair = base && JSON.stringify([id, base.id]);
    if (pair === this.#pair) return;
    this.#pair = pair;
    this.end();
    if (!base || !design) return;
    const [before, after] = [playbackOf(base.results), playbackOf(results)];
    const message: ComparisonMessage = {
      type: 'differences',
      against: base.title,
      differences: differencesOf(base.results, results),
      ...(before && after && { runs: [before, after] }),
    };
    this.#watch = this.watchDesign({ uri, hash: design.hash }, (isOutdated) => {
      if (isOutdated) this.end();
      else if (!this.#shown) {
        this.#shown = { uri, message };
        this.send(uri, message);
      }
    });
  }

  end(): void {
    const shown = this.#shown;
    this.#watch?.dispose();
    this.#shown = null;
    if (shown) this.send(shown.uri, NO_COMPARISON);
  }
}
