// Source: the specification of HelmRelease in the documentation of Flux, versions v2beta1 to v2.
import { Cluster, type Manifest } from '../containers/cluster.js';
import { fromBase64 } from '../containers/pods.js';
import { at, list, stringsIn, text } from '../data.js';
import type { Document } from '../input/disk.js';
import { leaveOut, type Notes } from '../system.js';
import { manifestsOf, unitsOf } from './manifests.js';
import { chartName, merged, parseValues, withValue, type Release } from './values.js';

/** The objects that only tell Flux where a chart is. */
const CHART_SOURCE = /^(?:HelmRepository|OCIRepository|GitRepository)$/;

/** A cluster in which the assumed manifests of each HelmRelease replace it. A release whose manifests are in the sources adds nothing. */
export function withReleases(cluster: Cluster, notes: Notes): Cluster {
  const releases = new Map(cluster.all('HelmRelease').map((each) => [each, releaseOf(each, cluster, notes)]));
  if (releases.size === 0) return cluster;
  const rendered = new Set(
    cluster
      .all('Deployment', 'StatefulSet')
      .flatMap(({ name, value }) => [name, text(value, 'metadata', 'labels', 'app.kubernetes.io/instance')]),
  );
  return new Cluster(
    cluster.objects.flatMap((manifest): Document[] => {
      const release = releases.get(manifest);
      if (!release) return CHART_SOURCE.test(manifest.kind) ? [] : [manifest];
      return rendered.has(release.name)
        ? []
        : manifestsOf(release, unitsOf(release, notes)).map((value) => ({ path: manifest.path, value }));
    }),
  );
}

/** Undefined when the sources do not name the chart. */
function releaseOf({ name, namespace, spec, path }: Manifest, cluster: Cluster, notes: Notes): Release | undefined {
  const referenced = text(spec, 'chartRef', 'name');
  const source = cluster.find(text(spec, 'chartRef', 'kind'), referenced, text(spec, 'chartRef', 'namespace') || namespace)?.spec;
  const chart = chartName(text(spec, 'chart', 'spec', 'chart') || text(source, 'chart') || text(source, 'url') || referenced);
  if (chart === '') return undefined;
  const secrets = new Set<string>();
  let values: unknown = {};
  const single: [string, string][] = [];
  for (const from of list(spec, 'valuesFrom')) {
    const [kind, key] = [text(from, 'kind'), text(from, 'valuesKey') || 'values.yaml'];
    const object = cluster.find(kind, text(from, 'name'), namespace);
    const data = text(object?.value, 'data', key);
    const content = text(object?.value, 'stringData', key) || (kind === 'Secret' ? fromBase64(data) : data);
    if (!object || at(object.value, 'sops')) {
      leaveOut(notes, `${name}: ${kind} ${text(from, 'name')} is not in the sources, or is encrypted`, 'add it to find the calls in it');
      continue;
    }
    const isSingle = text(from, 'targetPath') !== '';
    const own = isSingle ? content : parseValues(content);
    if (own === undefined) leaveOut(notes, `${name}: ${key} of ${kind} ${object.name} is no valid YAML`, 'correct it and import again');
    if (kind === 'Secret') for (const each of stringsIn(own)) secrets.add(each);
    if (isSingle) single.push([text(from, 'targetPath'), content]);
    else values = merged(values, own ?? {});
  }
  const target = text(spec, 'targetNamespace');
  return {
    name: text(spec, 'releaseName') || (target === '' ? name : `${target}-${name}`),
    namespace: target || namespace,
    chart,
    repository: text(spec, 'chart', 'spec', 'sourceRef', 'name') || text(source, 'sourceRef', 'name') || text(source, 'url'),
    values: single.reduce((all, [key, value]) => withValue(all, key, value), merged(values, at(spec, 'values') ?? {})),
    secrets,
    path,
  };
}
