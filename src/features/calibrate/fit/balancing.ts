// Replicas without a load balancer share one queue in a design. The measured ones may each have their own.
import type { Compiled } from '../../../analysis/compile.js';
import { isKind, type Architecture } from '../../../model/index.js';
import { callsByCallee } from '../../../catalogue/contracts/call-graph.js';

/** The called servers with several replicas and without a load balancer. */
export function unbalanced(architecture: Architecture): string[] {
  const balancers = new Set(architecture.components.filter((each) => isKind(each, 'load_balancer')).map(({ id }) => id));
  return architecture.components
    .filter((each) => (isKind(each, 'app_server') || isKind(each, 'web_server')) && Number(each.properties.replicas) > 1)
    .map(({ id }) => id)
    .filter((id) =>
      callsByCallee(architecture)
        .get(id)
        ?.every(({ call }) => !balancers.has(call.from)),
    );
}

/** Gives each replica of some components its own queue. Without a router, a request takes a random one. */
export function withSeparateQueues(compiled: Compiled, ids: readonly string[]): Compiled {
  if (ids.length === 0) return compiled;
  const stations = compiled.network.stations.map((each) =>
    ids.includes(each.owner) ? { ...each, queueing: 'per_replica' as const } : each,
  );
  return { ...compiled, network: { ...compiled.network, stations } };
}
