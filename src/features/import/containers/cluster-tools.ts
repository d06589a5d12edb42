// Workloads that operate or observe a cluster, and serve none of its users.
import { addressesIn } from '../addresses.js';
import { deep, list, text, texts } from '../data.js';
import { CLUSTER_CHART } from '../helm/charts.js';
import { isProgram, isTelemetry } from '../kinds.js';
import type { Cluster } from './cluster.js';
import { backendsOf, ENTRIES, isIngressController, ROUTES } from './entries.js';
import type { Pods, Resolve } from './pods.js';

/** The tools beside an application. Those that the application calls stay, and without an application the tools are the system. */
export function clusterTools(pods: readonly Pods[], cluster: Cluster, resolve: Resolve): Set<Pods> {
  const accounts = new Set(
    cluster.all('ClusterRoleBinding').flatMap(({ value }) => {
      const role = cluster.find('ClusterRole', text(value, 'roleRef', 'name'), '')?.value;
      const rules = texts(deep(role, 'verbs', 'resources'));
      return rules.some((word) => /^(?:\*|create|update|patch|delete|nodes)$/.test(word))
        ? list(value, 'subjects').map((each) => text(each, 'name'))
        : [];
    }),
  );
  const operates = ({ manifest }: Pods): boolean =>
    manifest.namespace === 'kube-system' || accounts.has(text(manifest.spec, 'template', 'spec', 'serviceAccountName'));
  const isNamed = ({ manifest }: Pods): boolean => CLUSTER_CHART.test(manifest.name);
  const routed = new Set(cluster.all(...ENTRIES, ...ROUTES).flatMap((entry) => backendsOf(entry, resolve)));
  const tools = new Set(
    [...Map.groupBy(pods, ({ manifest }) => manifest.namespace).values()].flatMap((own) => {
      const programs = own.filter(({ component }) => isProgram(component));
      const isTool = (each: Pods): boolean => (operates(each) ? isNamed(each) || !routed.has(each) : isNamed(each) && !routed.has(each));
      const isForTools = own.some((each) => operates(each) || isTelemetry(each.component)) && programs.every(isTool);
      return isForTools ? own : programs.filter((each) => operates(each) && isNamed(each) && !routed.has(each));
    }),
  );
  const kept = new Set(pods.filter((each) => !tools.has(each) || isIngressController(each.component)));
  if (tools.size === 0 || ![...kept].some(({ component }) => isProgram(component))) return new Set();
  for (const { settings, manifest } of kept)
    for (const { host } of settings.flatMap(addressesIn)) for (const callee of resolve(host, manifest.namespace)) kept.add(callee);
  return new Set(pods.filter((each) => !kept.has(each)));
}
