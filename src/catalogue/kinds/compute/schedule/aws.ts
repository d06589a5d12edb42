import type { View } from '../../../contracts/behaviour.js';
import { cloudKind, type PlannedResource, type PlanContext } from '../../../aws-resources/cloud-kind.js';

export const scheduleOnAws = cloudKind<'schedule'>({
  kind: 'schedule',
  phase: 'schedules',
  exported: ['every', 'at', 'count', 'jitter', 'owner', 'tags'],
  modelOnly: ['cost'],
  unsupported: { overlap: 'is up to the target: EventBridge does not wait for the previous run' },
  plan: planSchedule,
  describe: (built) => (built?.as === 'managed' && built.plan.is === 'schedule' ? `EventBridge schedule: ${built.plan.expression}` : null),
});

const MINUTE = 60;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

function planSchedule(view: View<'schedule'>, context: PlanContext): PlannedResource {
  const { component } = view;
  const targets = context.callsFrom(view.id).flatMap(({ to }) => context.find(to) ?? []);
  const startable = targets.filter((target) => {
    const is = context.managed(target)?.is;
    if (is === 'function' || is === 'queue') return true;
    context.note(
      component,
      `EventBridge schedules can start functions and send to queues. \`${target.id}\` is neither, so it is not started.`,
    );
    return false;
  });
  const [target, ...others] = startable;
  if (!target) {
    context.note(component, 'It is not exported, because none of its targets is exported.');
    return null;
  }
  for (const { id } of others)
    context.note(component, `An EventBridge schedule has one target, \`${target.id}\`. Add another schedule for \`${id}\`.`);
  if (view.count > 1) context.note(component, `An EventBridge schedule sends one request per run, not ${view.count}.`);
  return {
    as: 'managed',
    plan: {
      is: 'schedule',
      origin: context.originOf(component),
      port: null,
      home: context.originOf(target).key,
      target: context.originOf(target).key,
      expression: expressionOf(view, context),
      flexibleMinutes: view.jitter > 0 ? Math.min(1440, Math.max(1, Math.round(view.jitter / MINUTE))) : null,
    },
  };
}

/** `rate(…)`, or `cron(…)` when the design gives a time of day (docs.aws.amazon.com/scheduler/latest/UserGuide/schedule-types.html). */
function expressionOf(view: View<'schedule'>, context: PlanContext): string {
  const { component } = view;
  if (view.at !== undefined) {
    const minute = Math.floor((view.at % HOUR) / MINUTE);
    const hour = Math.floor(view.at / HOUR) % 24;
    const every = view.every ?? DAY;
    if (every >= DAY) {
      if (every !== DAY) context.note(component, `With a time of day, it runs every day instead of every ${every / DAY} days.`);
      return `cron(${minute} ${hour} * * ? *)`;
    }
    const hours = Math.max(1, Math.round(every / HOUR));
    return `cron(${minute} ${hour % hours}/${hours} * * ? *)`;
  }
  const minutes = Math.max(1, Math.round((view.every ?? HOUR) / MINUTE));
  if (minutes * MINUTE !== (view.every ?? HOUR))
    context.note(component, `EventBridge supports intervals in whole minutes: it runs every ${minutes} min.`);
  return minutes === 1 ? 'rate(1 minute)' : `rate(${minutes} minutes)`;
}
