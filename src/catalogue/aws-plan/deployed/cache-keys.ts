import { withCalls, type Architecture, type Flow } from '../../../model/index.js';
import type { Plan } from '../../aws-resources/plan.js';
import { viewAt } from '../../contracts/view.js';
import { resourcesIn } from './resources.js';

/** The flows whose responses a component caches for each client. */
export function privateFlowsOf(plan: Plan, id: string): string[] {
  const resource = resourcesIn(plan).get(id);
  return resource?.is === 'cdn' ? [...new Set(resource.origins.flatMap(({ privateFlows }) => privateFlows))] : [];
}

/** Marks the calls of a flow that a CDN caches for each client. */
export function withCacheKeys(flow: Flow, design: Architecture, plan: Plan): Flow {
  const users = viewAt(design, flow.origin, 'users');
  if (!users) return flow;
  const cachedFor = { users: users.id, clients: users.count ?? users.clients };
  const { flows } = withCalls({ ...design, flows: [flow] }, (call) =>
    privateFlowsOf(plan, call.to).includes(flow.name) ? { ...call, cachedFor } : call,
  );
  return flows[0] ?? flow;
}
