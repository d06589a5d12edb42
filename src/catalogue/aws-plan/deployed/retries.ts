// The retries that Lambda makes where the design writes none. An export folder can keep other numbers than the defaults.
import { isKind, type Architecture, type CallStep, type Component } from '../../../model/index.js';
import type { Plan } from '../../aws-resources/plan.js';
import { invokesAsynchronously } from '../../contracts/async-invocation.js';
import { componentAt, viewOf } from '../../contracts/view.js';
import type { Values } from '../../plan/deployed-design.js';
import { resourcesIn, type Resource } from './resources.js';

export function withDeployedRetries(design: Architecture, plan: Plan, call: CallStep): CallStep {
  const callee = resourcesIn(plan).get(call.to);
  const caller = componentAt(design, call.from);
  if (callee?.is !== 'function' || callee.asyncRetries === null || !caller || !invokesAsynchronously(caller, call)) return call;
  return { ...call, options: { ...call.options, retries: callee.asyncRetries } };
}

/** The deliveries of a stream with a `dead_letter`. Without one, a `max_receives` would lose the records that the export stores. */
export function streamValues(plan: Plan, { origin }: Resource, component: Component): Values {
  if (!isKind(component, 'message_queue') || viewOf<'message_queue'>(component).dead_letter === undefined) return {};
  const retries = [...resourcesIn(plan).values()]
    .flatMap((each) => (each.is === 'function' ? each.sources : []))
    .flatMap(({ key, topic, stream }) => (stream && (topic ?? key) === origin.key ? stream.retries : []));
  return retries.length > 0 ? { max_receives: 1 + Math.min(...retries) } : {};
}
