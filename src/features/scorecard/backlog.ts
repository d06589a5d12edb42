import type { Architecture } from '../../model/index.js';
import { callGraph } from '../../catalogue/contracts/call-graph.js';
import type { Results } from '../../catalogue/contracts/metrics/results.js';
import { courseFrom } from './trials.js';

/** A message queue whose lag grows without limit. */
interface Backlog {
  readonly queue: string;
  readonly consumers: readonly string[];
}

/**
 * The first queue whose consumers fall behind. No utilisation or latency has to show this: publishers do not wait, and consumers without a
 * partition are idle.
 */
export function backlogOf(architecture: Architecture, solved: Results): Backlog | undefined {
  return Object.entries(solved.components)
    .filter(([, { metrics }]) => metrics.lag?.unbounded)
    .map(([queue]) => ({ queue, consumers: callGraph(architecture).callees(queue) }))
    .find(({ consumers }) => consumers.length > 0);
}

/** The flows of a trial with a queue that keeps up without the fault, and whose lag still grows from `from` seconds on. */
export function laggingFlows(run: Results, solved: Results, from: number): string[] {
  const grows = (queue: string): boolean => {
    const lag = courseFrom(run, `components.${queue}.lag`, from);
    return !solved.components[queue]?.metrics.lag?.unbounded && (lag.at(-1) ?? 0) > (lag[0] ?? 0);
  };
  return (run.stories ?? [])
    .flatMap(({ events }) => events.filter((event) => event.type === 'flow_not_recovered'))
    .filter(({ causes }) => causes.some((cause) => cause.type === 'lagging' && grows(cause.component)))
    .map(({ flow }) => flow);
}
