import type { NoteText } from '../../../../catalogue/plan-parts/note.js';
import { cronFields } from '../../../../catalogue/contracts/cron.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import type { Part } from '../../../../catalogue/plan/types.js';
import { scheduleOf } from '../../../../catalogue/contracts/schedule.js';
import { shorten } from '../../../../catalogue/plan-parts/names.js';
import { recordSingleRun } from '../../../../catalogue/plan-parts/runs.js';
import { skipsOverlap } from '../../programs/application/schedules.js';
import { partHost } from '../../programs/software.js';
import type { KubernetesObject, Metadata } from './objects.js';

const MINUTE = 60;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/**
 * The cron expression (kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#schedule-syntax) for an interval and a time of day, both in
 * seconds.
 */
export function cronOf(every: number, at: number | undefined): { readonly expression: string; readonly seconds: number } {
  const { unit, step, seconds, minute, hour } = cronFields(every, at);
  const expressions = {
    minute: step === 1 ? '* * * * *' : `${minute}-59/${step} * * * *`,
    hour: step === 1 ? `${minute} * * * *` : `${minute} ${hour}-23/${step} * * *`,
    day: `${minute} ${hour} * * *`,
    week: `${minute} ${hour} * * 0`,
  };
  return { expression: expressions[unit], seconds };
}

/** The times and the retries of a CronJob. */
export interface Timing {
  readonly expression: string;
  readonly seconds: number;
  /** True for a single run. Its CronJob is only the template of a Job. */
  readonly isSuspended: boolean;
  readonly skipsOverlap: boolean;
  readonly retries: number;
}

/** The name of a CronJob has at most 52 characters. */
export function startName(job: string, schedule: Part): string {
  return shorten(partHost(job, schedule.name), 52);
}

export function timingOf(part: Part, note: (message: NoteText) => void): Timing {
  const view = viewOf<'schedule'>(part.component);
  const schedule = scheduleOf(view);
  recordSingleRun(schedule, note);
  const { every } = schedule;
  const wanted = every ?? DAY;
  const { expression, seconds } = cronOf(wanted, view.at);
  if (seconds !== wanted) note(`Cron runs it every ${seconds / MINUTE} min instead of every ${Number((wanted / MINUTE).toFixed(2))} min.`);
  const retries = part.outgoing.flatMap(({ calls }) => calls.map(({ options }) => options.retries ?? 0));
  return {
    expression,
    seconds,
    isSuspended: every === null,
    skipsOverlap: skipsOverlap(view),
    retries: Math.max(0, ...retries),
  };
}

export function cronJob(
  metadata: Metadata,
  { expression, seconds, isSuspended, skipsOverlap: skips, retries }: Timing,
  template: unknown,
): KubernetesObject {
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata,
    spec: {
      schedule: expression,
      ...(isSuspended && { suspend: true }),
      timeZone: 'Etc/UTC',
      concurrencyPolicy: skips ? 'Forbid' : 'Allow',
      // A run that was missed for longer is skipped.
      startingDeadlineSeconds: Math.min(seconds, HOUR),
      jobTemplate: { spec: { backoffLimit: retries, template } },
    },
  };
}
