import { isKind, type Component } from '../../../../model/index.js';
import { scalingTargets } from '../../../../catalogue/contracts/scaling-targets.js';
import { viewOf } from '../../../../catalogue/contracts/view.js';
import { emitsMetrics, isApplication } from '../../programs/software.js';
import { addsPods, withAdditions, type BasicSite } from './additions.js';
import type { Clusters } from './clusters.js';
import { connected } from './links.js';
import { selector } from './objects.js';
import type { Site } from './site.js';

/** A site for each region in which pods run. */
export function sitesOf(clusters: Clusters): Site[] {
  const { plan, earlier } = clusters;
  const components = [...plan.parts.values()].flatMap(({ component, isExisting }) =>
    isKind(component, 'data_store') || !isExisting ? component : [],
  );
  const running = [...clusters.workloads.keys(), ...clusters.stores.keys()];
  const others = components.filter(addsPods).map(({ id }) => id);
  const regions = [...new Set((running.length > 0 ? running : others).map((id) => clusters.regionOf(id)))];
  const isMonitored = plan.architecture.components.some(wantsMetrics);
  return regions.map((region, index) => {
    const basic = { ...siteOf(clusters, region, regions.length > 1), isMonitored };
    return withAdditions(basic, {
      architecture: { ...plan.architecture, components },
      namespace: earlier.namespace,
      traffic: plan.traffic,
      contextOf: (component) => clusters.contextOf(component),
      isHere: (id) => Math.max(0, regions.indexOf(clusters.regionOf(id))) === index,
      behind: (id) => clusters.behind(id),
      callees: (id, targets) => clusters.callees(id, targets, region),
    });
  });
}

/** An autoscaler on requests or lag reads its metric from Prometheus. */
function wantsMetrics(component: Component): boolean {
  if (emitsMetrics(component) || ['prometheus', 'alert', 'alertmanager'].some((kind) => isKind(component, kind))) return true;
  if (!isApplication(component)) return false;
  const { requests, lag } = scalingTargets(viewOf<'placed'>(component));
  return (requests ?? lag) !== undefined;
}

function siteOf(clusters: Clusters, place: Component | null, hasFolder: boolean): Omit<BasicSite, 'isMonitored'> {
  const region = place ? clusters.nameOf(place.id) : 'nowhere';
  const isHere = ({ id }: { readonly id: string }): boolean => clusters.regionOf(id) === place;
  const stores = [...clusters.stores.values()].filter(isHere);
  const workloads = [...clusters.workloads.values()].filter(isHere).map((workload) => connected(clusters, workload));
  const jobs = clusters.callers.filter(({ starts }) => starts.some(isHere));
  const entries = [...clusters.entries.values()].map((entry) => ({
    ...entry,
    behind: entry.behind.filter(({ name }) => workloads.some((each) => each.name === name)),
  }));
  const instrumented = new Set(clusters.plan.architecture.components.filter(emitsMetrics).map(({ id }) => id));
  return {
    region,
    folder: hasFolder ? `${region}/` : '',
    workloads,
    stores,
    external: [...clusters.external.values()],
    entries: entries.filter(({ behind }) => behind.length > 0),
    jobs: jobs.map(({ object }) => object),
    parties: [
      ...workloads.map((workload) => ({ ...workload, hasPrivateUsers: clusters.withPrivateUsers.has(workload.id) })),
      ...stores.map((store) => ({ ...store, hasPeers: true, calls: [], hasPrivateUsers: clusters.withPrivateUsers.has(store.id) })),
      ...jobs.map(({ named, starts }) => ({
        name: named.name,
        pods: selector(named),
        port: 0,
        metricsPorts: [],
        calls: starts.map(({ name }) => name),
      })),
    ],
    watched: [...workloads.filter(({ id, own, runs }) => !own || (instrumented.has(id) && runs !== 'job')), ...stores].map(({ id }) => id),
  };
}
