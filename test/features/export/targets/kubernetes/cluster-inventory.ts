/** The pods and Services that a Kubernetes export leads to. */
import path from 'node:path';
import { parseAllDocuments } from 'yaml';
import type { ExportFile } from '../../../../../src/features/export/index.js';
import type { KubernetesObject, Labels } from '../../../../../src/features/export/targets/kubernetes/objects.js';
import { at } from './cluster.js';

export interface Release {
  readonly name: string;
  readonly chart: string;
  readonly version: string;
  readonly namespace: string;
  readonly values: string;
}

export interface Placed extends KubernetesObject {
  readonly namespace: string;
}

export interface Pod {
  readonly name: string;
  readonly namespace: string;
  readonly labels: Labels;
  /** Its specification and its ConfigMaps. */
  readonly settings: readonly unknown[];
}

export interface Service {
  readonly name: string;
  readonly namespace: string;
  readonly selector: Labels;
  readonly ports: readonly number[];
}

export function objectsIn(text: string): KubernetesObject[] {
  return parseAllDocuments(text, { uniqueKeys: false }).flatMap((document) => (document.toJS() as KubernetesObject | null) ?? []);
}

export function listAt(value: unknown, where: string): unknown[] {
  return (at(value, where) as unknown[] | null | undefined) ?? [];
}

/** The objects of each cluster: those of its kustomizations, and those that `render` makes of the Helm commands in the README. */
export function clustersOf(files: readonly ExportFile[], render: (release: Release) => KubernetesObject[]): Placed[][] {
  const read = (file: string): string => files.find((each) => each.path === file)!.text;
  const clusters = new Map<string, Placed[]>();
  const add = (file: string, namespace: string, objects: readonly KubernetesObject[]): void => {
    const folder = path.posix.dirname(file.replace(/(?:helm|log-agents)\//, ''));
    clusters.set(folder, [...(clusters.get(folder) ?? []), ...objects.map((object) => ({ ...object, namespace }))]);
  };
  for (const { path: file, text } of files.filter((each) => each.path.endsWith('kustomization.yaml'))) {
    const [kustomization] = objectsIn(text);
    const objects = listAt(kustomization, 'resources').flatMap((name) => objectsIn(read(path.posix.join(file, '..', name as string))));
    add(file, kustomization!.namespace as string, objects);
  }
  const commands = /^helm upgrade --install (\S+) (\S+) --repo \S+ --version (\S+) -n (\S+) -f (\S+)$/gm;
  for (const [, name = '', chart = '', version = '', namespace = '', file = ''] of files.length > 0
    ? read('README.md').matchAll(commands)
    : [])
    add(file, namespace, render({ name, chart, version, namespace, values: read(file) }));
  return [...clusters.values()];
}

/** The labels of the pods that an operator creates, the suffixes of its Services, and their port. */
function operated({ kind, metadata: { name }, spec }: KubernetesObject): readonly [unknown, string[], unknown] | undefined {
  const all: Record<string, readonly [unknown, string[], unknown]> = {
    Cluster: [{ 'cnpg.io/cluster': name }, ['-rw', '-ro', '-r'], 5432],
    Kafka: [{ 'strimzi.io/cluster': name }, ['-kafka-bootstrap'], at(spec, 'kafka.listeners.0.port')],
    RabbitmqCluster: [{ 'app.kubernetes.io/name': name }, [''], 5672],
    SolrCloud: [{ 'solr-cloud': name }, ['-solrcloud-common'], at(spec, 'solrAddressability.commonServicePort')],
    SparkApplication: [at(spec, 'driver.labels'), [], 0],
    ScheduledSparkApplication: [at(spec, 'template.driver.labels'), [], 0],
    Prometheus: [{ 'app.kubernetes.io/name': 'prometheus', prometheus: name }, [], 0],
    Alertmanager: [{ 'app.kubernetes.io/name': 'alertmanager', alertmanager: name }, [], 0],
    Gateway: [{ 'gateway.networking.k8s.io/gateway-name': name }, [], 0],
  };
  return all[kind];
}

/** A value and all values in it, with their keys. */
export function entriesIn(value: unknown, key = ''): (readonly [string, unknown])[] {
  const inner = typeof value === 'object' && value !== null ? Object.entries(value) : [];
  return [[key, value], ...inner.flatMap(([name, each]) => entriesIn(each, name))];
}

export function podsOf(objects: readonly Placed[]): Pod[] {
  return objects.flatMap((object) => {
    const { namespace, spec, metadata } = object;
    const labels = operated(object)?.[0] ?? at(at(spec, 'jobTemplate.spec') ?? spec, 'template.metadata.labels');
    if (labels === undefined) return [];
    const used = entriesIn(spec).flatMap(([key, value]) => (key.startsWith('configMap') ? [at(value, 'name')] : []));
    const maps = objects.filter((each) => each.kind === 'ConfigMap' && each.namespace === namespace && used.includes(each.metadata.name));
    const routes = objects.filter((each) => object.kind === 'Gateway' && at(each, 'spec.parentRefs.0.name') === metadata.name);
    const settings = [spec, ...maps.map(({ data }) => data), ...routes.map((route) => route.spec)];
    return [{ name: metadata.name, namespace, labels: labels as Labels, settings }];
  });
}

export function servicesOf(objects: readonly Placed[]): Service[] {
  return objects.flatMap((object) => {
    const { namespace, kind, metadata, spec } = object;
    const [selector, suffixes = [], ...ports] =
      kind === 'Service'
        ? [at(spec, 'selector'), [''], ...listAt(spec, 'ports').map((each) => at(each, 'port'))]
        : (operated(object) ?? []);
    return suffixes.map((suffix) => ({ name: metadata.name + suffix, namespace, selector: selector as Labels, ports: ports as number[] }));
  });
}
