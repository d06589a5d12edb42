// The limits that keep the page responsive. docs/reference/editor.md lists them.
import type { DiagramGraph } from '../../features/diagram/graph/graph.js';

/** Seconds that the language server or an import may work without an answer. */
export const BUSY_SECONDS = 20;
/** Seconds until the first answer of the language server. Its script loads in that time, which is long on a slow or busy device. */
export const START_SECONDS = 120;
/** Findings that the editor shows for one file. */
export const MAX_FINDINGS = 1000;
/** Characters of a hover. */
export const MAX_HOVER = 10_000;
/** Bytes of the files that are opened or imported at once. */
export const MAX_OPENED_BYTES = 10_000_000;

const DRAWN = { components: 1000, connections: 3000, characters: 20_000_000 };

/** The reason why a graph is not drawn, or null. The drawing and a part of the layout run in the thread of the page. */
export function drawingLimit(graph: DiagramGraph): string | null {
  const beyond = (unit: keyof typeof DRAWN, count: number): string | null =>
    count > DRAWN[unit]
      ? `The diagram is not drawn: it exceeds the playground's limit of ${DRAWN[unit].toLocaleString('en-US')} ${unit}.`
      : null;
  return beyond('components', graph.nodes.length) ?? beyond('connections', graph.edges.length) ?? beyond('characters', textLength(graph));
}

/** A kind repeats its texts in each of its components, so a short design can have a long graph. */
function textLength(value: unknown): number {
  if (typeof value === 'string') return value.length;
  return typeof value === 'object' && value !== null ? Object.values(value).reduce((all: number, each) => all + textLength(each), 0) : 0;
}

/**
 * Calls `expired` after `BUSY_SECONDS` without a call of `reset`, or after `first` seconds before its first call. It counts timer ticks and
 * reads no clock, so the time in which the browser suspends the page does not count.
 */
export function watchdog(
  expired: () => void,
  tick: () => void = () => undefined,
  first: number = BUSY_SECONDS,
): { reset(): void; stop(): void } {
  let left = first;
  const timer = setInterval(() => {
    if (left-- > 0) tick();
    else {
      clearInterval(timer);
      expired();
    }
  }, 1000);
  return {
    reset: () => void (left = BUSY_SECONDS),
    stop: () => {
      clearInterval(timer);
    },
  };
}
