import { sumBy } from '../../../base/index.js';
import type { RunResults } from '../../../catalogue/contracts/metrics/results.js';
import type { Architecture } from '../../../model/index.js';
import { viewAt } from '../../../catalogue/contracts/view.js';

/** Traffic of an edge. */
export interface Traffic {
  /** Attempts per second, with retries. */
  readonly rate: number;
  /** Share of failed calls, 0 to 1; null when unknown. */
  readonly errors: number | null;
}

/**
 * The attempted calls of each edge, by source, target and mode. The edges of a callee share its errors as they share its failed attempts. A
 * rate of 0 is left out unless its caller is `loaded`.
 */
export function trafficOf(
  architecture: Architecture,
  results: RunResults | null,
  loaded?: ReadonlySet<string>,
): ReadonlyMap<string, Traffic> {
  const edges = new Map<string, Traffic>();
  for (const { id } of architecture.components) {
    const { calls = [], metrics, endpoints } = results?.components[id] ?? {};
    // The metrics of users are those of their requests, and the calls to them are pushes.
    const errors = (viewAt(architecture, id, 'users') ? endpoints?.push : metrics)?.errors?.value ?? null;
    const failing = sumBy(calls, ({ failed }) => failed) / sumBy(calls, ({ attempted }) => attempted);
    for (const [key, own] of Map.groupBy(calls, ({ from, mode }) => arrowKey(from, id, mode))) {
      const rate = sumBy(own, ({ attempted }) => attempted);
      if (rate === 0 && loaded && !own.some(({ from }) => loaded.has(from))) continue;
      const weight = failing > 0 && rate > 0 ? sumBy(own, ({ failed }) => failed) / rate / failing : 1;
      edges.set(key, { rate, errors: errors && Math.min(1, errors * weight) });
    }
  }
  return edges;
}

/** Key of an edge by its source, target and mode. */
export function arrowKey(from: string, to: string, mode: string): string {
  return JSON.stringify([from, to, mode]);
}
