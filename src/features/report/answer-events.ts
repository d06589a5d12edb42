import type { VerdictCause } from '../../catalogue/contracts/scenarios/cause.js';
import type { StoryEvent } from '../../catalogue/contracts/metrics/story.js';
import { eventText, openRecoveryText } from './story.js';
import type { TitledResults } from './titles.js';

export interface ChartEvent {
  /** Seconds after the start. */
  readonly at: number;
  readonly text: string;
}

const MAX_EVENTS = 3;

/** The events for the chart of a flow or a component: its own first, then reactions such as a failover, then symptoms, first those of `cause`. */
export function mainEvents(subject: string, results: TitledResults, cause?: VerdictCause): ChartEvent[] {
  const blamed = cause && componentOf(cause);
  const rank = (event: StoryEvent): number => {
    if ('flow' in event || ('component' in event && event.component === subject)) return 0;
    if (!/^(?:backlog|lag|cache|retries)_/.test(event.type)) return 1;
    return 'component' in event && event.component === blamed ? 2 : 3;
  };
  // A chart shades the faults.
  return (results.stories ?? [])
    .flatMap(({ events }) => events)
    .filter((event) => !event.type.startsWith('fault_') && (!('flow' in event) || event.flow === subject))
    .map((event, order) => ({ event, order }))
    .sort((a, b) => rank(a.event) - rank(b.event))
    .slice(0, MAX_EVENTS)
    .sort((a, b) => a.order - b.order)
    .map(({ event }) => ({
      at: event.at,
      text:
        openRecoveryText(event, results) ??
        eventText('causes' in event ? { ...event, causes: event.causes.slice(0, 1) } : event, results) + shareText(event, results),
    }));
}

/** Marks an event that only some replications have, since the others can have its opposite. */
function shareText({ replications }: StoryEvent, { run }: TitledResults): string {
  return replications === undefined || !run ? '' : ` (in ${replications} of ${run.replications} replications)`;
}

function componentOf(cause: VerdictCause): string | undefined {
  if (cause.type === 'latency') return cause.delays[0]?.component;
  if ('component' in cause) return cause.component;
  return 'resource' in cause ? cause.resource.component : undefined;
}
