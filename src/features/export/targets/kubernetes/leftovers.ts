// The objects that leave an export. `kubectl apply` deletes nothing: workloads keep running, and stores keep data that no program reaches.
import { kebab, slug } from '../../../../catalogue/plan-parts/names.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import type { PreviousComponent, PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import { ExportRefused } from '../../folder/export-lock.js';
import type { Decisions } from '../../edits/decisions.js';
import type { DataLoss } from '../../edits/data-loss.js';
import type { EarlierFolder } from './earlier-folder.js';
import { isRelease, type Applied } from './inventory.js';

/** The types with data. */
const STORES: ReadonlyMap<string, string> = new Map([
  ['cluster.postgresql.cnpg.io', 'PostgreSQL cluster'],
  ['kafka.kafka.strimzi.io', 'Kafka cluster'],
  ['kafkatopic.kafka.strimzi.io', 'Kafka topic'],
  ['rabbitmqcluster.rabbitmq.com', 'RabbitMQ cluster'],
  ['solrcloud.solr.apache.org', 'SolrCloud'],
  ['statefulset.apps', 'StatefulSet'],
  ['persistentvolumeclaim', 'PersistentVolumeClaim'],
  ['prometheus.monitoring.coreos.com', 'Prometheus'],
  ['helm.loki', 'Loki release'],
  ['helm.tempo', 'Tempo release'],
  ['helm.thanos', 'Thanos release'],
]);

/** The new export. */
interface Current {
  readonly objects: readonly Applied[];
  readonly clusters: readonly string[];
  readonly components: readonly PreviousComponent[];
}

interface Leftovers {
  readonly warnings: PlanNote[];
  /** The losses that the user has not accepted, also those of earlier exports. */
  readonly losses: DataLoss[];
  readonly kept: Pick<PreviousExport, 'components' | 'lost'>;
}

/** The objects of one component in one cluster that one export has left behind. */
interface Group {
  readonly owner: string;
  readonly cluster: string;
  readonly objects: readonly Applied[];
}

const hasData = ({ type }: Applied): boolean => STORES.has(type);

export function leftoversOf(earlier: EarlierFolder, current: Current, { acceptLoss = [], notDeployed = [] }: Decisions): Leftovers {
  const known = [...current.components, ...earlier.kept.components];
  const idOf = (owner: string): string => known.find(({ key }) => kebab(key) === owner)?.id ?? slug(owner);
  const successorOf = successors(earlier.clusters, current);
  const groups = [
    ...(earlier.kept.lost ?? []).map(readEntry),
    ...Map.groupBy(earlier.objects, ({ cluster, owner }) => `${cluster} ${owner}`).values(),
  ].flatMap((own): Group | [] => {
    const objects = own.filter((each) => !earlier.announced.has(each.owner) && successorOf(each)?.claim !== each.claim);
    return objects[0] ? { owner: objects[0].owner, cluster: objects[0].cluster, objects } : [];
  });
  const groupsOf = (component: string): Group[] => {
    const own = groups.filter(({ owner }) => [component, slug(component)].includes(idOf(owner)));
    if (own.length > 0 || known.some(({ id }) => id === component)) return own;
    throw new ExportRefused(`neither the design nor its last export has a component ${component}`);
  };
  const accepted = new Set(acceptLoss.flatMap(groupsOf));
  // An older state can be a deployed one.
  const forgotten = new Set(notDeployed.map((component) => groupsOf(component).findLast(({ objects }) => objects.some(hasData))));
  const hasRegions = Math.max(earlier.clusters.length, current.clusters.length) > 1;
  const warnings: PlanNote[] = [];
  const losses = new Map<Group, DataLoss>();
  for (const group of groups.filter((each) => !forgotten.has(each))) {
    const component = idOf(group.owner);
    const place = hasRegions ? ` in ${group.cluster}` : '';
    const store = group.objects.find(hasData);
    const unused = group.objects.filter((each) => !successorOf(each));
    if (store && !accepted.has(group)) losses.set(group, lossOf(component, store, place, current));
    else if (unused.length > 0) warnings.push(deletionOf(component, unused, place));
  }
  const open = [...losses.keys()];
  // A store that returns to the design gets its name again.
  const absent = earlier.kept.components.filter(
    ({ id, key }) =>
      open.some(({ owner }) => owner === kebab(key)) && !current.components.some((each) => each.id === id || each.key === key),
  );
  return {
    warnings,
    losses: [...losses.values()],
    kept: { components: [...current.components, ...absent], lost: open.map(entryOf) },
  };
}

/** Returns a function that finds the current object at the address of an earlier one. */
function successors(before: readonly string[], { objects, clusters }: Current): (object: Applied) => Applied | undefined {
  const addressOf = ({ namespace, type, name }: Applied): string => `${namespace} ${type} ${name}`;
  const byAddress = Map.groupBy(objects, addressOf);
  return (object) => {
    // The only cluster of a folder is the one that the user applies it to, whichever region the design names.
    const isAnywhere = before.join() === object.cluster && !clusters.includes(object.cluster);
    return byAddress.get(addressOf(object))?.find(({ cluster }) => isAnywhere || cluster === object.cluster);
  };
}

function lossOf(component: string, { type, name, owner }: Applied, place: string, { objects, components }: Current): DataLoss {
  const successor = objects.find((each) => each.owner === owner && hasData(each));
  const effect = successor ? `be replaced by an empty ${STORES.get(successor.type) ?? ''}` : 'leave the export with its data';
  const isRemoved = !components.some(({ key }) => kebab(key) === owner);
  return {
    component,
    message: `Its ${STORES.get(type) ?? ''} \`${name}\`${place} would ${effect}.`,
    protection: '`kubectl apply` deletes no volume, but the application no longer reaches the data.',
    migration: `To keep the data, undo the edit. Then add a second component, copy the data, and remove the first.${isRemoved ? ' To rename it, export it with its old name, and then change only that name.' : ''}`,
  };
}

function deletionOf(component: string, objects: readonly Applied[], place: string): PlanNote {
  const plain = objects.filter((each) => !isRelease(each));
  const commands = [
    ...objects.filter(isRelease).map(({ name, namespace }) => `helm uninstall -n ${namespace} ${name}`),
    ...[...Map.groupBy(plain, ({ namespace }) => namespace)].map(
      ([namespace, own]) => `kubectl delete -n ${namespace} --ignore-not-found ${own.map(({ type, name }) => `${type}/${name}`).join(' ')}`,
    ),
  ];
  const isStore = objects.some(hasData);
  return {
    component,
    message: `${isStore ? 'The loss of its data is accepted. ' : ''}Objects of an earlier export remain${place}. After the apply, when nothing uses them, run ${commands.map((each) => `\`${each}\``).join(' and ')}.`,
    warning: 'action',
    ...(isStore && { harm: 'data' }),
  };
}

function entryOf({ objects }: Group): string {
  return objects
    .map(({ owner, cluster, namespace, type, name, claim }) => [owner, cluster, namespace, type, name, claim].join('/'))
    .join(' ');
}

function readEntry(entry: string): Applied[] {
  return entry.split(' ').map((text) => {
    const [owner = '', cluster = '', namespace = '', type = '', name = '', claim = ''] = text.split('/');
    return { owner, cluster, namespace, type, name, claim };
  });
}
