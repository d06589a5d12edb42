import { withProperty } from '../../../../catalogue/contracts/fitted-values.js';
import { fansOut } from '../../../../catalogue/plan/links.js';
import type { Link, Workload as PlannedWorkload } from '../../../../catalogue/plan/types.js';
import { containerReferences, containerVariables, linkVariables } from '../../programs/application/containers.js';
import { variableName } from '../../programs/application/contract.js';
import type { Clusters } from './clusters.js';
import type { Variables } from './objects.js';
import { isImitated } from './stand-ins.js';
import type { Workload } from './workload.js';
import { withDerived } from './derived-variables.js';

/** A workload with the variables and the names of its callees. */
export function connected(clusters: Clusters, workload: Workload): Workload & { readonly calls: readonly string[] } {
  const { id, name } = workload;
  const planned = clusters.plan.workloads.get(id);
  if (!planned) return { ...workload, calls: [] };
  const isStandIn = clusters.isStandIn(planned);
  const targets = clusters.behind(id).filter((to) => !isStandIn || !isImitated(clusters, to));
  const callees = clusters.callees(id, targets, clusters.regionOf(id));
  const accounts = Object.fromEntries(callees.flatMap(({ account }) => Object.entries(account)));
  const reached = planned.links.filter(({ to }) => callees.some((callee) => callee.id === to.id));
  const environment = containerVariables<Variables[string]>(
    { name, component: isStandIn ? withProperty(planned.component, 'secrets', []) : planned.component },
    { ...entryAddresses(clusters, planned, accounts), ...workload.environment, ...accounts },
    planned.links.map(({ to }) => to),
    { text: (value) => value, secret: (secret) => ({ secret }), linked: resourceVariables(clusters, planned, reached) },
    clusters.contextOf(planned.component).note,
  );
  const derived = isStandIn ? [] : containerReferences(clusters, planned, environment);
  return { ...workload, ...withDerived(environment, derived), calls: callees.map((callee) => callee.name) };
}

/** A load balancer in front of one Service has the address of that Service. */
function entryAddresses(clusters: Clusters, { id, links }: PlannedWorkload, accounts: Variables): Variables {
  const entries = links
    .filter(({ to }) => clusters.plan.entries.has(to.id))
    .flatMap(({ to }) => {
      const variable = variableName(to.name, 'ADDRESS');
      const addresses = clusters.behind(to.id).flatMap((each) => accounts[variableName(clusters.nameOf(each), 'ADDRESS')] ?? []);
      if (addresses.length <= 1) return addresses.map((address) => [variable, address] as const);
      clusters.note(id, `It gets no \`${variable}\`, because several Services replace \`${to.id}\`. It gets the address of each.`);
      return [];
    });
  return Object.fromEntries(entries);
}

/** Regional services are outside the cluster, so the user sets their values. */
function resourceVariables({ plan }: Clusters, caller: PlannedWorkload, links: readonly Link[]): Variables {
  return linkVariables<Variables[string]>(links, ({ of, end }) => {
    const store = plan.stores.get(of.id);
    const hasOwnQueue = end === 'QUEUE_URL' && store && fansOut(store, plan);
    return { secret: (hasOwnQueue ? variableName(caller.name, '_') : '') + variableName(of.name, end) };
  });
}
