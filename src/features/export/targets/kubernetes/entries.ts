// A public load balancer that users reach is an entry point. Other load balancers are the Services behind them.
import { isKind } from '../../../../model/index.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import { isDomain } from '../../../../catalogue/kinds/edge/dns/domain-name.js';
import { layerOf } from '../../../../catalogue/kinds/edge/load_balancer/settings.js';
import type { Part } from '../../../../catalogue/plan/types.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { authenticationOf, authenticationSteps } from './authentication.js';
import type { Clusters } from './clusters.js';
import { entryTargets, type Entry } from './entry.js';
import { ACCESS } from './policies.js';
import type { Workload } from './workload.js';

export function addEntries(clusters: Clusters): void {
  for (const part of clusters.plan.entries.values()) {
    if (part.isExisting) continue;
    const { id, incoming } = part;
    const behind = clusters.behind(id).flatMap((to) => clusters.workloads.get(to) ?? []);
    if (behind.length === 0) clusters.noteGap(id, id, 'It is not exported, because no program behind it runs in a cluster.');
    else if (incoming.every(({ from }) => from !== null))
      clusters.note(id, 'It is internal, so its callers use the Services behind it, which choose a pod at random.');
    else if (clusters.plan.traffic.private.has(id)) admitPrivateUsers(clusters, id, behind);
    else clusters.entries.set(id, entryOf(clusters, part, behind));
  }
}

function admitPrivateUsers(clusters: Clusters, id: string, behind: readonly Workload[]): void {
  for (const workload of behind) clusters.withPrivateUsers.add(workload.id);
  clusters.note(
    id,
    `It is private, so it has no address outside the cluster. Its users call the Services behind it from a namespace with the label \`${ACCESS.users}=true\`, such as that of your VPN or internal proxy.`,
    'step',
  );
}

function entryOf(clusters: Clusters, { id, component, incoming }: Part, behind: readonly Workload[]): Entry {
  const { traffic, parts } = clusters.plan;
  const { named, note } = clusters.contextOf(component);
  const balancer = isKind(component, 'load_balancer') ? viewOf<'load_balancer'>(component) : null;
  const layer = balancer ? layerOf(balancer) : 'l7';
  const hosts = [...traffic.names].flatMap(([dns, targets]) => {
    const title = parts.get(dns)?.component.title ?? '';
    return targets.includes(id) && isDomain(title) ? [title.toLowerCase()] : [];
  });
  const design = {
    plan: clusters.plan,
    note: clusters.note,
    edges: traffic.edges,
    regionOf: (of: string) => clusters.regionOf(of),
    forwards: (of: string) => !clusters.calleeAt(of),
  };
  const targets = entryTargets(component, behind, design, note);
  for (const to of clusters.behind(id).filter((each) => !clusters.workloads.has(each))) {
    const message = `It has no route to \`${to}\`, which is not a program in the cluster.`;
    // Requests are not forwarded to these, or pass them.
    if (parts.get(to)?.component.lineage.some((kind) => ['identity_provider', 'waf'].includes(kind))) note(message);
    else clusters.noteGap(id, to, message);
  }
  const entry: Entry = {
    ...named,
    layer,
    secure: balancer?.tls !== 'none',
    authentication: layer === 'l7' ? authenticationOf(component) : null,
    isBypassed: incoming.some(({ from }) => from !== null),
    hosts,
    behind: targets,
  };
  if (entry.authentication) note(authenticationSteps(entry), 'step', 'exposure');
  return entry;
}

/** Warnings for the private entry points that an earlier export has opened. */
export function closedEntries({ plan, earlier }: Clusters): PlanNote[] {
  const closed = [...plan.entries.values()].filter(({ id, name }) => plan.traffic.private.has(id) && earlier.hasFile(name));
  for (const { name } of closed) earlier.announced.add(name);
  return closed.flatMap(({ id, name }) =>
    earlier.paths
      .filter((path) => path.split('/').at(-1) === `${name}.yaml`)
      .map((path): PlanNote => ({
        component: id,
        message: `It is private, but an earlier export has opened it to the internet, and \`kubectl apply\` deletes nothing. Run \`kubectl delete -n ${earlier.namespace} -f ${path}\`, then delete that file.`,
        warning: 'action',
        harm: 'exposure',
      })),
  );
}
