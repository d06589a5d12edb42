import { shortList } from '../../../base/index.js';
import { at, deep, ensure, entries, list, number, only, text, texts, unique, watch } from '../data.js';
import { stageOfName } from '../deployments/stages.js';
import { withReleases } from '../helm/flux.js';
import { withChart } from '../helm/manifests.js';
import { folderOf, lineAt, optionalText, type Disk, type Document } from '../input/disk.js';
import {
  doubtAboutMachines,
  isExternal,
  isProgram,
  isQueue,
  isRouter,
  isStore,
  isTelemetry,
  setMachines,
  setScaling,
  softwareOf,
} from '../kinds.js';
import {
  ABSENT,
  alsoAssumed,
  assumed,
  leaveOut,
  notRead,
  numberOf,
  set,
  type Call,
  type Component,
  type Notes,
  type System,
} from '../system.js';
import { addressedCalls } from './addressed-calls.js';
import { clusterTools } from './cluster-tools.js';
import { addEntries, ENTRIES, ROUTES } from './entries.js';
import { joinClusters } from './clusters.js';
import { ByNamespace, Cluster, selects, type Manifest } from './cluster.js';
import { podsOf, type Pods, type Resolve } from './pods.js';
import { ExternalStores } from './external-stores.js';
import { scalingSignals } from './scaling-signals.js';
import { settleStores } from './stores.js';
import { accountForCluster } from '../unread/containers.js';
import { withoutInstances } from './owners.js';

/** API groups whose resources run no component. */
const PASSIVE_GROUP = /\.k8s\.io$|(?:^|\.)(?:cert-manager|external-secrets|security\.istio|kyverno)\.io$/;

export function readKubernetes(documents: readonly Document[], disk: Disk, notes: Notes): System {
  const cluster = withReleases(withoutInstances(new Cluster(documents)), notes);
  watch(cluster.objects);
  const all = cluster.objects.flatMap((manifest) => podsOf(manifest, cluster, notes) ?? []).map(withChart);
  const resolveAny = resolver(cluster, indexOf(all));
  const tools = clusterTools(all, cluster, resolveAny);
  if (tools.size > 0)
    leaveOut(
      notes,
      `tools of the cluster: ${shortList(
        [...tools].map(({ manifest }) => manifest.name),
        4,
      )}`,
      'to import one, name its files',
    );
  const pods = all.filter((each) => !tools.has(each));
  const index = indexOf(pods);
  const placeOf = placesIn(disk);
  for (const { component, manifest } of pods) component.place = placeOf(manifest);
  const stage = only(unique(pods.map(({ manifest }) => stageOfName(manifest.namespace.replace(/^.*-(?<!(?:pre|non)-)/, '')))));
  if (stage !== undefined) notes.stages.add(stage);
  const toolSpaces = new Set([...tools].map(({ manifest }) => manifest.namespace));
  for (const { manifest } of pods) toolSpaces.delete(manifest.namespace);
  const empty = emptyServices(cluster, resolveAny).filter(({ namespace }) => !toolSpaces.has(namespace));
  if (empty.length > 0)
    notes.questions.add(
      'component',
      `What runs behind the Service ${shortList(
        empty.map(({ name }) => name),
        4,
      )}? Its selector matches no workload.`,
      empty.map(placeOf),
    );
  const resolve = resolver(cluster, index);
  joinVersions(cluster, pods, resolve);
  const componentsAt = (host: string, from: Pods): Component[] =>
    unique(resolve(host, from.manifest.namespace).map(({ component }) => component));
  joinClusters(pods, componentsAt);
  markUnreachable(cluster, pods, resolve);
  const components = unique(pods.map(({ component }) => component));
  const external = new ExternalStores();
  const calls = addressedCalls(pods, componentsAt, external, notes, (host, from) => externalName(host, from.manifest.namespace, cluster));
  components.push(...external.components);
  const system = { components, calls };
  addEntries(system, cluster, resolve, notes, (entry) => toolSpaces.has(entry.namespace) && entry.kind !== 'Gateway');
  const byName = new Set(
    cluster.all('Service').length > 0 ? [] : pods.flatMap(({ component, hosts }) => (hosts.length > 0 ? [] : component)),
  );
  for (const [position, call] of calls.entries())
    if (byName.has(call.to))
      calls[position] = { ...call, ...alsoAssumed({ ...call, note: call.note ?? 'a route' }, 'a Service has the name of the workload') };
  const served = new Set(cluster.all(...ENTRIES, ...ROUTES).flatMap(({ spec }) => deep(spec, 'name', 'serviceName')));
  for (const service of empty) if (served.has(service.name)) notes.gaps.set(placeOf(service), 'the workload of a public Service');
  calls.push(
    ...permittedCalls(
      cluster.all('NetworkPolicy').filter(({ namespace }) => !toolSpaces.has(namespace)),
      index,
      notes,
    ),
  );
  for (const { kind, spec, namespace } of cluster.all('HorizontalPodAutoscaler', 'ScaledObject')) {
    const named = index.get(`name ${text(spec, 'scaleTargetRef', 'name')}`, namespace);
    const scaled = named.find(({ manifest }) => manifest.kind === text(spec, 'scaleTargetRef', 'kind')) ?? named[0];
    const signals = scalingSignals(spec);
    const hasKedaDefault = kind === 'ScaledObject' && text(spec, 'minReplicaCount') === '';
    if (scaled && (signals.target ?? 0) > 100)
      notes.questions.add(
        'value',
        `Which \`target\` has the scaling of ${scaled.component.name}? Its ${signals.target ?? 0}% of the requested CPU is not imported.`,
        [scaled.component],
      );
    if (scaled && /\D/.test(text(spec, 'minReplicas') + text(spec, 'maxReplicas')))
      setMachines(scaled.component, number(spec, 'minReplicas') ?? 1, assumed('a template sets its autoscaler'));
    else if (scaled)
      setScaling(
        scaled.component,
        number(spec, 'minReplicas') ?? number(spec, 'minReplicaCount') ?? (hasKedaDefault ? 0 : undefined),
        number(spec, 'maxReplicas') ?? number(spec, 'maxReplicaCount'),
        signals,
      );
  }
  accountForCluster(cluster, pods, components, notes);
  noteUnread(cluster, all, disk, notes);
  for (const component of components) if (!isExternal(component)) component.system = component.scope;
  return settleStores(system, notes);
}

function indexOf(pods: readonly Pods[]): ByNamespace<Pods> {
  return new ByNamespace(pods, ({ manifest, labels, hosts }) => [
    manifest.namespace,
    ['any', `name ${manifest.name}`, ...hosts.map((host) => `host ${host}`), ...labelKeys(labels)],
  ]);
}

/** Finds `path:line` of an object. One that Helm or Kustomize has named has only its file. */
function placesIn(disk: Disk): (manifest: Manifest) => string {
  const files = new Map<string, Map<string, number>>();
  const linesOf = (path: string): Map<string, number> => {
    const lines = new Map<string, number>();
    let line = 1;
    for (const document of (optionalText(disk, path) ?? '').split(/^(?=---)/m)) {
      const kind = /^kind: *(\w+)/m.exec(document);
      const name = /(?:^ {1,4}|\{ *)name: *["']?([\w.-]+)/m.exec(document.slice(document.search(/^metadata:/m)));
      if (kind && name) lines.set(`${kind[1] ?? ''} ${name[1] ?? ''}`, line + lineAt(document, kind.index) - 1);
      line += lineAt(document, document.length) - 1;
    }
    return lines;
  };
  return ({ path, kind, name }) => [path, ensure(files, path, () => linesOf(path)).get(`${kind} ${name}`) ?? []].flat().join(':');
}

/** The Services whose selector matches no pod, also none that the design leaves out. */
function emptyServices(cluster: Cluster, resolve: Resolve): Manifest[] {
  const labelsOf = ({ kind, value, spec }: Manifest): unknown => at(kind === 'Pod' ? value : at(spec, 'template'), 'metadata', 'labels');
  const byLabel = new ByNamespace(cluster.objects, (each) => [each.namespace, labelKeys(labelsOf(each))]);
  return cluster.all('Service').filter(({ name, namespace, spec }) => {
    const matchLabels = at(spec, 'selector');
    const [label] = labelKeys(matchLabels);
    if (label === undefined || text(spec, 'type') === 'ExternalName' || resolve(name, namespace).length > 0) return false;
    return !byLabel.get(label, namespace).some((each) => selects({ matchLabels }, labelsOf(each)));
  });
}

/** The outside host for which a Service of the type ExternalName stands. */
function externalName(host: string, own: string, cluster: Cluster): string | undefined {
  const [name = '', namespace = own, ...rest] = host.replace(/\.svc(?:\..*)?$/, '').split('.');
  const service = rest.length === 0 ? cluster.find('Service', name, namespace) : undefined;
  return text(service?.spec, 'externalName').replace(/\.$/, '') || undefined;
}

function labelKeys(labels: unknown): string[] {
  return entries(labels).map(([key, value]) => `${key}=${text(value)}`);
}

function selectedPods(selector: unknown, namespace: string, index: ByNamespace<Pods>): Pods[] {
  const alternatives = list(selector, 'matchExpressions')
    .filter((each) => text(each, 'operator') === 'In')
    .map((each) => unique(texts(each, 'values')).flatMap((value) => index.get(`${text(each, 'key')}=${value}`, namespace)));
  const candidates = [...labelKeys(at(selector, 'matchLabels')).map((key) => index.get(key, namespace)), ...alternatives];
  const [fewest = index.get('any', namespace)] = candidates.sort((a, b) => a.length - b.length);
  return fewest.filter(({ labels }) => selects(selector, labels));
}

/** Finds the pods behind a DNS name: `service`, `service.namespace.svc.cluster.local`, or the name of one pod before either. */
function resolver(cluster: Cluster, index: ByNamespace<Pods>): Resolve {
  const known = new Map<string, readonly Pods[]>();
  const behind = (name: string, namespace: string): readonly Pods[] =>
    ensure(known, `${name} ${namespace}`, () => {
      const service = cluster.find('Service', name, namespace);
      const matchLabels = at(service?.spec, 'selector');
      const where = service?.namespace ?? namespace;
      const selected =
        entries(matchLabels).length > 0 && text(service?.spec, 'type') !== 'ExternalName'
          ? selectedPods({ matchLabels }, where, index).filter(({ manifest }) => manifest.kind !== 'CronJob')
          : [];
      const found = selected.length > 0 ? selected : index.get(`host ${name}`, where);
      if (found.length > 0 || cluster.all('Service').length > 0) return found;
      // A Service mostly has the name of its workload.
      return index.get(`name ${name}`, where).filter(({ manifest, hosts }) => manifest.kind !== 'CronJob' && hosts.length === 0);
    });
  const namespaces = new Set(['default', ...cluster.objects.map(({ kind, name, namespace }) => (kind === 'Namespace' ? name : namespace))]);
  return (host, own) => {
    const labels = host.replace(/\.svc(?:\..*)?$/, '').split('.');
    const lookUp = ([name = '', namespace, ...rest]: readonly string[]): readonly Pods[] =>
      rest.length === 0 && (namespace === undefined || namespaces.has(namespace) || host.includes('.svc'))
        ? behind(name, namespace ?? own)
        : [];
    const found = lookUp(labels);
    return found.length === 0 && /-\d+$/.test(labels[0] ?? '') ? lookUp(labels.slice(1)) : found;
  };
}

/** A program without a port and without a Service takes no requests. Manifests without any Service do not tell. Only a server needs a probe. */
function markUnreachable(cluster: Cluster, pods: readonly Pods[], resolve: Resolve): void {
  const served = new Set(cluster.all('Service').flatMap(({ name, namespace }) => resolve(name, namespace)));
  for (const each of served.size > 0 ? pods : []) {
    if (isProgram(each.component) && !each.listens && !served.has(each)) each.component.duty ??= { role: 'controller' };
    if (each.lacksProbe && served.has(each) && /^(?:app|web)_server$/.test(each.component.kind) && !each.component.duty)
      set(each.component, 'readiness', 'off', ABSENT);
  }
}

/** Versions of a program behind one Service, such as `api-v1` and `api-canary`, are one component: a request reaches only one of them. */
function joinVersions(cluster: Cluster, pods: readonly Pods[], resolve: Resolve): void {
  const members = Map.groupBy(pods, ({ component }) => component);
  for (const { name, namespace } of cluster.all('Service')) {
    const behind = unique(resolve(name, namespace).map(({ component }) => component));
    const [first, ...others] = behind;
    if (!first) continue;
    if (others.length === 0) first.aliases.push(name);
    const stems = unique(behind.map((each) => each.name.replace(/-(?:v\d+|canary|stable|blue|green)$/, '')));
    if (others.length === 0 || stems.length > 1 || !behind.every(isProgram)) continue;
    set(
      first,
      'replicas',
      behind.reduce((total, each) => total + (numberOf(each, 'replicas') ?? 1), 0),
      doubtAboutMachines(behind) ?? `${shortList(behind.map((each) => each.name))} together`,
    );
    first.name = stems[0] ?? name;
    for (const each of others.flatMap((other) => members.get(other) ?? []))
      members.get(first)?.push(Object.assign(each, { component: first }));
  }
}

/** A NetworkPolicy shows a call when it names one workload at each end. Wider rules say nothing about calls. */
function permittedCalls(policies: readonly Manifest[], index: ByNamespace<Pods>, notes: Notes): Call[] {
  return policies.flatMap(({ name, namespace, spec }) => {
    const selected = (peer: unknown): Component | undefined => {
      const selector = at(peer, 'podSelector');
      if (entries(selector, 'matchLabels').length + list(selector, 'matchExpressions').length === 0) return undefined;
      const elsewhere = at(peer, 'namespaceSelector');
      const where = elsewhere ? text(elsewhere, 'matchLabels', 'kubernetes.io/metadata.name') : namespace;
      const found = selectedPods(selector, where, index);
      if (found.length === 0 && !elsewhere) leaveOut(notes, `NetworkPolicy ${name}: a selector matches no pod`, 'check its labels');
      return only(unique(found.map(({ component }) => component)));
    };
    const own = selected(spec);
    const ends = [
      ...deep(at(spec, 'ingress'), 'from').map((peer) => [selected(peer), own]),
      ...deep(at(spec, 'egress'), 'to').map((peer) => [own, selected(peer)]),
    ];
    return ends.flatMap(([from, to]): Call[] =>
      from && to && !isStore(from) && !isQueue(from) && !isTelemetry(from)
        ? [{ from, to, note: `permitted by NetworkPolicy ${name}`, undirected: isQueue(to) && !isRouter(from) }]
        : [],
    );
  });
}

function noteUnread(cluster: Cluster, pods: readonly Pods[], disk: Disk, notes: Notes): void {
  const read = new Set([
    ...ROUTES,
    ...ENTRIES,
    'ScaledObject',
    'KafkaNodePool',
    'KafkaTopic',
    ...pods.map(({ manifest }) => manifest.kind),
  ]);
  const custom = cluster.objects.filter(({ kind, group }) => group.includes('.') && !PASSIVE_GROUP.test(group) && !read.has(kind));
  for (const [kind, objects] of Map.groupBy(custom, (each) => each.kind)) {
    const path = objects[0]?.path ?? '';
    const content = optionalText(disk, path) ?? '';
    const line = lineAt(content, Math.max(0, content.indexOf(`kind: ${kind}\n`), content.indexOf(`"kind": "${kind}"`)));
    const names = objects.map(({ name }) => name);
    if (objects.some(({ spec }) => deep(spec, 'chart').length > 0 || (text(spec, 'image') !== '' && !softwareOf(kind))))
      notes.gaps.set(`${path}:${line}`, `the custom resource ${kind}`);
    if (
      kind === 'HelmRelease' ||
      kind === 'HelmChart' ||
      (kind === 'Application' && objects.some(({ spec }) => deep(spec, 'chart').length > 0))
    )
      notRead(
        notes,
        `${path}:${line}: the chart of ${kind} ${shortList(names, 3)} is not read`,
        'import the output of `helm get manifest` for each release',
      );
    else
      leaveOut(
        notes,
        `the custom resource ${kind} (${shortList(names, 3)}) is unknown`,
        'if it runs a component, add that to the design',
        `${path}:${line}`,
      );
  }
  // Only the update of a design from all deployments leaves kustomizations as they are.
  for (const { path, value } of cluster.all('Kustomization')) {
    const changes = entries(value).some(([key]) => /^(?:patches|replicas|configMapGenerator|helmCharts|replacements)/.test(key));
    if (!changes && ![...texts(value, 'resources'), ...texts(value, 'bases')].some((each) => /^\.\.|:\/\//.test(each))) continue;
    leaveOut(notes, 'Kustomize is not run', `import the output of \`kubectl kustomize ${folderOf(path)}\``, `${path}:1`);
  }
}
