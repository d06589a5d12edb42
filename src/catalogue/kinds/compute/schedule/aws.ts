import type { ComponentView } from '../../../contracts/behaviour.js';
import { cloudKind, type PlannedResource, type PlanContext } from '../../../aws-resources/cloud-kind.js';
import type { SchedulePlan } from '../../../aws-resources/managed-services.js';
import { cronFields } from '../../../contracts/cron.js';
import { scheduleOf } from '../../../contracts/schedule.js';
import { recordSingleRun, runNote } from '../../../plan-parts/runs.js';
import { isKind, type Component } from '../../../../model/index.js';
import { isScheduled } from '../../../plan-parts/process.js';
import { caused, lacking, omitting, type NoteText } from '../../../plan-parts/note.js';

export const scheduleOnAws = cloudKind<'schedule'>({
  kind: 'schedule',
  phase: 'schedules',
  plan: planSchedule,
  describe: (built) => {
    if (built?.as !== 'managed' || built.plan.is !== 'schedule') return null;
    return built.plan.expression === null ? 'A command in the outputs' : `EventBridge schedule: ${built.plan.expression}`;
  },
});

const MINUTE = 60;
/** Our estimate. */
const DELIVERY: SchedulePlan['delivery'] = { retries: 3, seconds: 60 * MINUTE };

const OWN_SCHEDULER =
  ' For jobs in Redis or RabbitMQ, the usual answer is a scheduler in the worker, such as Celery beat or Sidekiq-cron. It needs no resource, but the export cannot confirm it.';

/** True for a queue, and for the cache that a queue runs in. */
function holdsJobs(target: Component): boolean {
  return isKind(target, 'cache') || isKind(target, 'message_queue');
}

function planSchedule(view: ComponentView<'schedule'>, context: PlanContext): PlannedResource {
  const { component } = view;
  const targets = context.callsFrom(view.id).flatMap(({ to }) => context.find(to) ?? []);
  const startable = targets.filter((target) => {
    const is = context.managed(target)?.is;
    if (is === 'function' || is === 'queue' || (context.isBuilt(target, 'service') && isScheduled(target, context))) return true;
    context.note(
      component,
      lacking(
        target.id,
        `EventBridge schedules reach functions, SQS queues, and containers without other callers. \`${target.id}\` is none of these, so it is not started.${holdsJobs(target) ? OWN_SCHEDULER : ''}`,
      ),
      'broken',
    );
    return false;
  });
  const [target, ...others] = startable;
  if (!target) {
    context.note(component, 'It is not exported, because none of its targets is exported.');
    return null;
  }
  for (const { id } of others)
    context.note(
      component,
      caused(
        { type: 'further target', to: id },
        `An EventBridge schedule has one target, \`${target.id}\`. Add another schedule for \`${id}\`.`,
      ),
      'broken',
    );
  const run = planRun(view, target, context);
  // The window delays the one start of a run. A task that has the spread needs none.
  const window = run ? 0 : view.jitter;
  return {
    as: 'managed',
    plan: {
      is: 'schedule',
      origin: context.originOf(component),
      port: null,
      home: context.originOf(target).key,
      target: context.originOf(target).key,
      ...timingOf(view, context),
      run,
      delivery: DELIVERY,
      flexibleMinutes: window > 0 ? Math.min(1440, Math.max(1, Math.round(window / MINUTE))) : null,
    },
  };
}

function planRun(view: ComponentView<'schedule'>, target: Component, context: PlanContext): SchedulePlan['run'] {
  const { component } = view;
  const note = context.note.bind(context, component);
  const run = scheduleOf(view);
  if (run.count === 1) return null;
  if (!context.isBuilt(target, 'service')) {
    note(
      caused(
        { type: 'run count', to: target.id },
        `A run sends \`${target.id}\` one request instead of ${run.count}, because EventBridge calls its target once. Let the schedule start a \`worker\` that sends them, or remove \`count\` and repeat the calls in the flow.`,
      ),
      'broken',
    );
    return null;
  }
  note(runNote(run, target.id));
  return run;
}

function timingOf(view: ComponentView<'schedule'>, context: PlanContext): Pick<SchedulePlan, 'expression' | 'everySeconds'> {
  const { component } = view;
  const note = context.note.bind(context, component);
  const schedule = scheduleOf(view);
  if (schedule.every !== null) return timesOf(view, schedule.every, note);
  recordSingleRun(schedule, note);
  const output = `${context.originOf(component).key}_start_command`;
  note(`It is a single run. Start it with the command in its output: \`${output}\` in Terraform, \`StartCommand\` in the CDK.`, 'step');
  return { expression: null, everySeconds: null };
}

/** `rate(…)`, or `cron(…)` when the design gives a time of day (docs.aws.amazon.com/scheduler/latest/UserGuide/schedule-types.html). */
function timesOf(
  view: ComponentView<'schedule'>,
  every: number,
  note: (message: NoteText) => void,
): Pick<SchedulePlan, 'expression' | 'everySeconds'> {
  const minutes = Math.max(1, Math.round(every / MINUTE));
  const everySeconds = minutes * MINUTE;
  if (everySeconds !== every) note(`EventBridge supports intervals in whole minutes: it runs every ${minutes} min.`);
  if (view.at !== undefined) {
    const { unit, step, seconds, minute, hour } = cronFields(everySeconds, view.at);
    const fields = {
      minute: `${minute}/${step} * * * ?`,
      hour: `${minute} ${hour}/${step} * * ?`,
      day: `${minute} ${hour} * * ?`,
      week: `${minute} ${hour} ? * SUN`,
    };
    if (seconds === everySeconds) return { expression: `cron(${fields[unit]} *)`, everySeconds };
    note(omitting(`\`at\` is not exported, because cron has no interval of ${minutes} min. The intervals start with the deployment.`));
  }
  return { expression: minutes === 1 ? 'rate(1 minute)' : `rate(${minutes} minutes)`, everySeconds };
}
