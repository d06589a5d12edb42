// The start of a scheduled run, which is the same in every target.
import type { ScheduleRunLoad, RunSchedule } from '../contracts/schedule.js';
import { recording, type NoteText } from './note.js';

/** Records a single run. A folder without that record can have repeated the schedule, so the end of its runs needs consent. */
export function recordSingleRun({ every, isSingleByDefault }: RunSchedule, note: (text: NoteText) => void): void {
  if (every !== null) return;
  note(
    recording(
      { name: 'runs', value: 'once', effect: 'stop', unrecorded: isSingleByDefault ? 'repeated' : 'once' },
      'Its last export repeats it, and this one runs it only when you start it. Write `every` to repeat it, or `once: on` to confirm the single run.',
    ),
  );
}

/** The variables of the one task that does a run. A run of one request has none. */
export function runVariables({ count, concurrency, spread }: ScheduleRunLoad): Record<string, string> {
  if (count === 1) return {};
  return { RUN_COUNT: String(count), RUN_CONCURRENCY: String(Math.min(count, concurrency ?? count)), RUN_SPREAD_SECONDS: String(spread) };
}

export function runNote(run: ScheduleRunLoad, job: string): string {
  const variables = Object.entries(runVariables(run)).map(([name, value]) => `\`${name}=${value}\``);
  return `A run starts \`${job}\` once, with ${variables.join(', ')}. The verdicts assume that its program keeps to these.`;
}

/** The deployed values of a program whose runs have one task each. */
export const ONE_TASK = { replicas: 1, scaling: undefined };
