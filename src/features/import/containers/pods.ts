import { sum } from '../../../base/index.js';
import { commandSettings, fileSettings, type Setting } from '../addresses.js';
import { at, deep, entries, list, number, text, texts } from '../data.js';
import { TEMPLATED, UNCERTAIN } from '../input/templates.js';
import { classified, isProgram, isRouter, isTelemetry, setHealthPath, setMachines, softwareOf } from '../kinds.js';
import { replaced } from '../limits.js';
import { dutyOf } from '../roles.js';
import { newSchedule } from '../schedules.js';
import { assumed, leaveOut, numberOf, set, type Component, type Notes } from '../system.js';
import type { Cluster, Manifest } from './cluster.js';
import { isConfiguration } from './configurations.js';
import { containerComponent, imageName, isAgent, isTool, reasonToOmit, setLimits, softwareOfImage, type Workload } from './workloads.js';

/** The pods of a workload, or of a custom resource that an operator runs. */
export interface Pods extends Workload {
  readonly manifest: Manifest;
  readonly labels: unknown;
  /** True when it declares a port, or has a probe that connects to one. */
  readonly listens: boolean;
  readonly probe?: unknown;
  /** True when the manifest proves that no container has a readiness probe or a startup probe. */
  readonly lacksProbe?: boolean;
  /** Names of the Services that an operator creates for them. */
  readonly hosts: readonly string[];
}

/** The pods behind a DNS name, as a pod in a namespace sees it. */
export type Resolve = (host: string, namespace: string) => readonly Pods[];

/** Custom resources of operators: group and kind, software, suffixes of their Services. */
const OPERATORS: readonly (readonly [RegExp, string, ...string[]])[] = [
  [/^postgresql\.cnpg\.io Cluster$/, 'postgres', '-rw', '-ro', '-r'],
  [/ (?:postgresql|PostgresCluster)$/, 'postgres', '-repl', '-primary', '-replicas', '-pgbouncer'],
  [/ (?:InnoDBCluster|PerconaXtraDBCluster)$/, 'mysql', '-primary', '-haproxy'],
  [/ MariaDB$/, 'mariadb', '-primary', '-haproxy'],
  [/strimzi\.io Kafka$/, 'kafka', '-kafka-bootstrap', '-kafka-brokers'],
  [/ RabbitmqCluster$/, 'rabbitmq'],
  [/ (?:MongoDBCommunity|PerconaServerMongoDB)$/, 'mongodb', '-svc', '-rs0'],
  [/ (?:Redis|RedisCluster|RedisReplication|Valkey|Dragonfly)$/, 'redis', '-master', '-leader'],
  [/ Elasticsearch$/, 'elasticsearch', '-es-http'],
  [/ OpenSearchCluster$/, 'opensearch'],
  [/ (?:CassandraDatacenter|K8ssandraCluster)$/, 'cassandra', '-service'],
  [/ SolrCloud$/, 'solr', '-solrcloud-common'],
  [/ Keycloak$/, 'keycloak', '-service'],
  [/ Prometheus$/, 'prometheus'],
  [/ OpenTelemetryCollector$/, 'otelcol', '-collector'],
];

export function isOperated(object: unknown): boolean {
  return OPERATORS.some(([pattern]) => pattern.test(`${text(object, 'apiVersion').replace(/\/.*/, '')} ${text(object, 'kind')}`));
}

/** The keys with an address in a Secret that a PostgreSQL operator generates. */
const GENERATED_KEYS = ['host', 'uri', 'jdbc-uri'];

/** Undefined for an object that runs no component. */
export function podsOf(manifest: Manifest, cluster: Cluster, notes: Notes): Pods | undefined {
  const { kind, name, spec, value } = manifest;
  if (
    list(value, 'metadata', 'ownerReferences').some((owner) => cluster.find(text(owner, 'kind'), text(owner, 'name'), manifest.namespace))
  )
    return undefined;
  const operator = OPERATORS.find(([pattern]) => pattern.test(`${manifest.group} ${kind}`));
  if (operator) return operated(manifest, operator, cluster);
  const template = kind === 'Pod' ? value : at(at(spec, 'jobTemplate', 'spec') ?? spec, 'template');
  const all = list(template, 'spec', 'containers');
  if (all.length === 0) return undefined;
  const containers = all.filter((each) => !isAgent(text(each, 'image')));
  const isShipper = (container: unknown): boolean => isTelemetry(softwareOf(imageName(text(container, 'image'))) ?? { kind: '' });
  // A proxy beside a server only passes its requests on.
  const servers = containers.filter(
    (each) => !isShipper(each) && !isProxy(each) && (at(each, 'ports') ?? at(each, 'envFrom') ?? at(each, 'env')),
  );
  const own = servers.length > 0 ? containers.filter((each) => !isProxy(each)) : containers;
  const main = own.find((each) => text(each, 'name') === name) ?? own.find((each) => !isShipper(each)) ?? own[0];
  if (main === undefined || kind === 'Job' || at(value, 'metadata', 'annotations', 'helm.sh/hook')) {
    notes.leftOut.add(`${kind} ${name}: ${main === undefined ? 'a monitoring agent' : 'it runs once'}`);
    return undefined;
  }
  if (at(spec, 'suspend') === true || /^(?:Succeeded|Failed)$/.test(kind === 'Pod' ? text(value, 'status', 'phase') : '')) {
    notes.leftOut.add(`${kind} ${name}: ${kind === 'Pod' ? 'it has ended' : 'it is suspended'}`);
    return undefined;
  }
  const image = text(main, 'image');
  const command = softwareOfImage(image) ? [] : [...texts(main, 'command'), ...texts(main, 'args')];
  const signs = { name, image: imageName(image), command, staysUp: kind !== 'Pod', hasTerminal: at(main, 'tty') === true };
  const duty = kind === 'CronJob' ? undefined : dutyOf(signs);
  const reason = reasonToOmit(isTool(image) ? { role: 'console' } : duty);
  if (reason !== undefined) {
    notes.leftOut.add(`${kind} ${name}: ${reason}`);
    return undefined;
  }
  // An init container that is always restarted is a sidecar.
  const sidecars = list(template, 'spec', 'initContainers').filter(
    (each) => text(each, 'restartPolicy') === 'Always' && !isAgent(text(each, 'image')),
  );
  const byContainer = [...containers, ...sidecars]
    .filter((each) => each === main || !isShipper(each))
    .map((each) => ({ assists: each !== main && isProxy(each), found: settingsOf(each, template, manifest, cluster, notes) }));
  const settings = byContainer.flatMap(({ assists, found }) => (assists ? [] : found));
  settings.push(...fetchedSettings(manifest, settings, cluster));
  const ports = list(main, 'ports').flatMap((port) => number(port, 'containerPort') ?? []);
  // A CronJob is the source of its calls, whichever client its image contains.
  const component =
    kind === 'CronJob' ? newSchedule(name, kind, text(spec, 'schedule')) : containerComponent(name, image, settings, { duty, ports });
  // The routes of a sidecar are calls of the pod, but do not decide its kind.
  settings.push(...byContainer.flatMap(({ assists, found }) => (assists ? found : [])));
  const labels = at(template, 'metadata', 'labels');
  const label = text(labels, 'app.kubernetes.io/component').replaceAll('-', '_');
  // The engine and the windows of a stream processor are not in its manifest.
  const role = { kind: label === 'stream_processor' ? 'worker' : label };
  if (component.guessed && isProgram(role) && role.kind !== 'function') {
    Object.assign(component, role, { guessed: false });
    for (const key of ['engine', 'technology']) component.properties.delete(key);
  }
  component.settings ??= settings;
  component.scope = manifest.namespace;
  component.region = text(template, 'spec', 'nodeSelector', 'topology.kubernetes.io/region') || undefined;
  const isUncertain = text(value, UNCERTAIN) !== '';
  const isOpen = isUncertain || (text(spec, 'replicas') !== '' && number(spec, 'replicas') === undefined);
  if (kind === 'DaemonSet') setMachines(component, 3, assumed('one on each of three nodes'));
  else setMachines(component, number(spec, 'replicas') ?? 1, isOpen ? assumed(text(value, UNCERTAIN) || TEMPLATED) : undefined);
  const limit = (key: string): number | undefined =>
    quantity(text(main, 'resources', 'limits', key) || text(template, 'spec', 'resources', 'limits', key));
  setLimits(component, limit('cpu'), limit('memory'));
  if (deep(at(main, 'ports'), 'hostPort').some(Boolean)) component.exposed = true;
  const listens = deep(containers, 'ports', 'httpGet', 'tcpSocket', 'grpc').length > 0 || kind === 'Service';
  const [probe] = deep([main, ...containers], 'readinessProbe');
  setHealthPath(component, text(main, 'readinessProbe', 'httpGet', 'path'));
  // A patch has no image, the manifests of a release are assumed, and Knative adds a probe.
  const isWhole = !isUncertain && image !== '' && at(value, 'unit') === undefined && kind !== 'Service';
  const lacksProbe = isWhole && deep(template, 'readinessProbe', 'startupProbe', 'readinessGates').length === 0;
  return { component, settings, manifest, labels, listens, probe, lacksProbe, hosts: kind === 'Service' ? [name] : [] };
}

function isProxy(container: unknown): boolean {
  const image = text(container, 'image');
  const software = softwareOfImage(image);
  return software ? software.kind === 'web_server' || isRouter(software) : /(?:proxy|pgbouncer)$/.test(imageName(image));
}

function operated(manifest: Manifest, [, software, ...suffixes]: (typeof OPERATORS)[number], cluster: Cluster): Pods {
  const { name, kind, group, spec } = manifest;
  const component = classified(name, `${kind} of ${group}`, softwareOf(software));
  component.knownBy = 'operator';
  const pools = cluster
    .all('KafkaNodePool')
    .filter(
      (pool) => text(pool.value, 'metadata', 'labels', 'strimzi.io/cluster') === name && texts(pool.spec, 'roles').includes('broker'),
    );
  const keys = ['instances', 'numberOfInstances', 'members', 'clusterSize', 'replicas', 'count', 'size'];
  const sizeOf = (part: unknown): number | undefined => keys.map((key) => number(part, key)).find((count) => count !== undefined);
  const parts = [
    ...pools.map((pool) => pool.spec),
    ...deep(spec, 'kafka', 'nodeSets', 'nodePools', 'instances', 'replsets', 'pxc', 'datacenters'),
  ];
  setMachines(
    component,
    sizeOf(spec) ?? Math.max(1, sum(parts.map((part) => sizeOf(part) ?? 0))),
    text(manifest.value, UNCERTAIN) === '' ? undefined : assumed(text(manifest.value, UNCERTAIN)),
  );
  component.settings = texts(deep(spec, 'max_connections')).map((value) => ({ key: 'max_connections', value }));
  if (software === 'kafka') readTopics(component, manifest, cluster);
  component.scope = manifest.namespace;
  const labels = { 'app.kubernetes.io/name': name, 'cnpg.io/cluster': name, 'strimzi.io/cluster': name };
  return { component, settings: [], manifest, labels, listens: true, hosts: ['', ...suffixes].map((suffix) => name + suffix) };
}

/** The topics of a Kafka of Strimzi are one queue, which has the partitions of the largest. */
function readTopics(kafka: Component, { name, spec }: Manifest, cluster: Cluster): void {
  const config = at(spec, 'kafka', 'config');
  const topics = cluster.all('KafkaTopic').filter(({ value }) => text(value, 'metadata', 'labels', 'strimzi.io/cluster') === name);
  const partitions = Math.max(number(config, 'num.partitions') ?? 0, ...topics.map((topic) => number(topic.spec, 'partitions') ?? 0));
  const inSync = number(config, 'min.insync.replicas') ?? 0;
  if (partitions >= 1) set(kafka, 'partitions', Math.round(partitions));
  if (inSync >= 1) set(kafka, 'min_in_sync', Math.min(numberOf(kafka, 'replication_factor') ?? 3, Math.round(inSync)));
}

function settingsOf(container: unknown, template: unknown, { name, namespace }: Manifest, cluster: Cluster, notes: Notes): Setting[] {
  const stored = (kind: string, reference: unknown, report: boolean): Setting[] => {
    if (reference === undefined) return [];
    const file = `${kind} ${text(reference, 'name')}`;
    const found = cluster.find(kind, text(reference, 'name'), namespace)?.value;
    const host = found === undefined && kind === 'Secret' ? generatedHost(text(reference, 'name'), namespace, cluster) : undefined;
    if (host !== undefined) return GENERATED_KEYS.map((key) => ({ key, value: `postgres://${host}`, file, secret: true }));
    if (found === undefined && report && at(reference, 'optional') !== true)
      leaveOut(notes, `${name}: ${file} is not in the sources`, 'add it to find the calls in it');
    return found === undefined && report ? [{ key: '*', value: '', isHidden: true }] : storedSettings(kind, found, file);
  };
  const variables = new Map<string, Setting>();
  const expanded = (setting: Setting): Setting => {
    let { secret = false } = setting;
    const value = replaced(setting.value, /\$(\$)(?=\()|\$\(([\w.-]+)\)|\$\{(?:env:)?(\w+)\}/g, (escaped, key, braced) => {
      if (escaped !== undefined) return escaped;
      const variable = variables.get(key ?? braced ?? '');
      secret ||= variable?.secret === true;
      return variable?.value.slice(0, 4096) ?? '';
    });
    return { ...setting, value, secret };
  };
  for (const from of list(container, 'envFrom')) {
    for (const each of [...stored('ConfigMap', at(from, 'configMapRef'), true), ...stored('Secret', at(from, 'secretRef'), true)]) {
      const key = text(from, 'prefix') + each.key;
      variables.set(key, { ...each, key });
    }
  }
  for (const variable of list(container, 'env')) {
    const key = text(variable, 'name');
    const secret = at(variable, 'valueFrom', 'secretKeyRef');
    const reference = secret ?? at(variable, 'valueFrom', 'configMapKeyRef');
    const found = stored(secret ? 'Secret' : 'ConfigMap', reference, /HOST|UR[IL]|ADDR|DSN/i.test(key)).find(
      (each) => each.key === text(reference, 'key'),
    );
    const own =
      text(variable, 'valueFrom', 'fieldRef', 'fieldPath') === 'metadata.namespace' ? namespace || 'default' : text(variable, 'value');
    const entry = reference === undefined ? undefined : `${namespace} ${text(reference, 'name')} ${text(reference, 'key')}`;
    variables.set(key, found ? { ...found, key, file: undefined } : expanded({ key, value: own, isHidden: entry !== undefined, entry }));
  }
  const mounts = Map.groupBy(list(container, 'volumeMounts'), (mount) => text(mount, 'name'));
  const files = list(template, 'spec', 'volumes').flatMap((volume) => {
    const subPaths = mounts.get(text(volume, 'name'))?.map((mount) => text(mount, 'subPath')) ?? [];
    return [volume, ...list(volume, 'projected', 'sources')].flatMap((source) => {
      const reference = at(source, 'configMap') ?? at(source, 'secret');
      const isSecret = at(source, 'secret') !== undefined;
      const items = new Map(list(reference, 'items').map((item) => [text(item, 'key'), text(item, 'path')]));
      const isMounted = (path: string | undefined): boolean =>
        path !== undefined && subPaths.some((each) => each === '' || `${path}/`.startsWith(`${each}/`));
      const named = reference === undefined ? undefined : { name: text(reference, 'secretName') || text(reference, 'name') };
      return stored(isSecret ? 'Secret' : 'ConfigMap', named, false).filter(
        // Other files of a Secret are keys and passwords.
        ({ key }) => isMounted(items.size > 0 ? items.get(key) : key) && (!isSecret || isConfiguration(key)),
      );
    });
  });
  return [
    ...variables.values(),
    ...commandSettings([...texts(container, 'command'), ...texts(container, 'args')]).map(expanded),
    ...files.flatMap((each) => fileSettings(expanded(each).value, each.file ?? '')),
  ];
}

/** Spring Cloud Kubernetes and Quarkus fetch the ConfigMap and the Secret with the name of the program, so its pods do not mount them. */
function fetchedSettings({ name, namespace }: Manifest, known: readonly Setting[], cluster: Cluster): Setting[] {
  return ['ConfigMap', 'Secret'].flatMap((kind) => {
    const file = `${kind} ${name}`;
    const found = known.some((each) => each.file === file) ? undefined : cluster.find(kind, name, namespace)?.value;
    return storedSettings(kind, found, file).flatMap((each) => {
      if (/^application(?:-(?:kubernetes|prod\w*))?\.(?:ya?ml|properties)$/.test(each.key)) return fileSettings(each.value, file);
      return /^(?:spring|quarkus)\./.test(each.key) ? [each] : [];
    });
  });
}

/** The entries of a ConfigMap or a Secret. */
function storedSettings(kind: string, object: unknown, file: string): Setting[] {
  const secret = kind === 'Secret';
  return [
    ...entries(object, 'data').map(([key, value]) => ({ key, value: secret ? fromBase64(text(value)) : text(value), file, secret })),
    ...entries(object, 'stringData').map(([key, value]) => ({ key, value: text(value), file, secret })),
  ];
}

/** The database in a Secret that CloudNativePG or Crunchy's operator generates. Such a Secret is in no manifest. */
function generatedHost(secret: string, namespace: string, cluster: Cluster): string | undefined {
  const [, name = '', crunchy] = /^(.+?)-(?:app|superuser|(pguser)(?:-.+)?)$/.exec(secret) ?? [];
  const database = cluster.find(crunchy ? 'PostgresCluster' : 'Cluster', name, namespace);
  return database?.group.startsWith('postgres') ? `${name}-${crunchy ? 'primary' : 'rw'}` : undefined;
}

export function fromBase64(encoded: string): string {
  try {
    return atob(encoded);
  } catch {
    return '';
  }
}

/** A quantity such as `500m` or `2Gi`. */
function quantity(written: string): number | undefined {
  const [, amount, unit = '', binary] = /^\+?([\d.]+(?:[eE][+-]?\d+)?)([numkKMGTPE])?(i)?$/.exec(written) ?? [];
  if (amount === undefined) return undefined;
  return Number(amount) * (binary ? 1024 : 1000) ** (['n', 'u', 'm', '', 'K', 'M', 'G', 'T', 'P', 'E'].indexOf(unit.replace('k', 'K')) - 3);
}
