import { shortList, sum } from '../../../base/index.js';
import { addressesIn } from '../addresses.js';
import { ensure, unique } from '../data.js';
import { doubtAboutMachines, isQueue, isStore, machinesSetFor, setMachines } from '../kinds.js';
import { numberOf, type Component } from '../system.js';
import type { Workload } from './workloads.js';

/** The settings by which the nodes of a cluster find each other. */
const MEMBERSHIP = /zookeeper|quorum|cluster|seed|replset|peers|servers|join|routes|discovery|erlang_cookie/i;

/**
 * Joins the nodes of each cluster, such as `kafka-1` to `kafka-3`, into one component. Nodes have one image and one name but for a number. One
 * setting lists several of them, or they have the same setting for their membership.
 */
export function joinClusters<W extends Workload>(workloads: readonly W[], resolve: (host: string, from: W) => readonly Component[]): void {
  const stemOf = ({ name }: Component): string => name.replace(/[-_]?\d+$|[-_][a-e]$/, '');
  const candidates = workloads.filter(
    ({ component }) => (isQueue(component) || isStore(component)) && !/^(?:sql_database|cache)$/.test(component.kind),
  );
  const groups = [
    ...Map.groupBy(candidates, ({ component }) => `${component.origin} ${component.scope ?? ''} ${stemOf(component)}`).values(),
  ].filter((nodes) => nodes.length > 1);
  if (groups.length === 0) return;
  const listedWith = new Map<Component, Set<Component>>();
  for (const workload of workloads) {
    for (const setting of workload.settings) {
      const named = [...addressesIn(setting).flatMap(({ host }) => resolve(host, workload)), workload.component];
      for (const one of named) for (const other of named) if (one !== other) ensure(listedWith, one, () => new Set()).add(other);
    }
  }
  for (const nodes of groups) {
    const members = unique(nodes.map(({ component }) => component));
    const [first] = members;
    const shared = nodes[0]?.settings.filter(({ key, value }) => MEMBERSHIP.test(key) && !/^(?:true|false|\d*)$/i.test(value)) ?? [];
    const agree = shared.some(({ key, value }) =>
      nodes.every(({ settings }) => settings.some((each) => each.key === key && each.value === value)),
    );
    if (!first || !(agree || members.every((one) => members.some((other) => listedWith.get(one)?.has(other))))) continue;
    const machines = sum(members.map((each) => numberOf(each, 'nodes') ?? machinesSetFor(each)));
    const doubt = doubtAboutMachines(members);
    for (const derived of ['replicas', 'acks', 'master_eligible', 'replication_factor']) first.properties.delete(derived);
    setMachines(first, machines, doubt ?? `${shortList(members.map(({ name }) => name))} together`);
    first.aliases.push(...members.map(({ name }) => name));
    first.name = stemOf(first) || first.name;
    for (const node of nodes) Object.assign(node, { component: first });
  }
}
