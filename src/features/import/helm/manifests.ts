// The manifests that a chart is assumed to render. Most charts use the names of values that `helm create` and Bitnami use.
import { addressesIn, type Setting } from '../addresses.js';
import type { Pods } from '../containers/pods.js';
import { at, deep, entries, isFields, list, number, stringsIn, text, texts, watch } from '../data.js';
import { TEMPLATED, UNCERTAIN } from '../input/templates.js';
import { isProgram, setMachines, softwareOf } from '../kinds.js';
import { replaced } from '../limits.js';
import { assumed, leaveOut, set, type Notes } from '../system.js';
import { CLUSTER_CHART, SERVICE_SUFFIXES, sizeOf, STORE_CHART } from './charts.js';
import { switchOf, type Release } from './values.js';

/** A workload of a release. */
export interface Unit {
  readonly name: string;
  readonly chart: string;
  /** The repository of the chart of a store. It is not known for a subchart. */
  readonly repository?: string;
  /** The key of its values, if the chart has several workloads. */
  readonly part: string;
  readonly values: unknown;
  readonly hosts: readonly string[];
  readonly settings: readonly Setting[];
}

/** Values that configure Kubernetes, and not the program. */
const NOT_SETTINGS =
  /^(?:image|ingress|route|httpRoute|service|serviceAccount|resources|\w*[aA]nnotations|\w*[lL]abels|\w*[pP]robes?|affinity|tolerations|nodeSelector|persistence|metrics|serviceMonitor|initContainers|networkPolicy|\w*Override)$/;
const VARIABLES = /^(?:env|envs|\w*Env(?:Vars|s)?|envVars|environment)$/;
const PROGRAM = /^(?:web|api|server|frontend|backend|workers?|sidekiq|celery|scheduler|streaming)$/;
/** The keys with the address of a store that runs elsewhere. */
const OUTSIDE = ['host', 'hostname', 'url', 'uri', 'endpoint', 'address', 'brokers'];

/** The workloads of a release. None for a chart that extends the cluster. */
export function unitsOf(release: Release, notes: Notes): Unit[] {
  const { name, chart, values } = release;
  watch(values);
  if (CLUSTER_CHART.test(chart)) {
    notes.leftOut.add(`the release ${name}: its chart extends the cluster`);
    return [];
  }
  const fullName = text(values, 'fullnameOverride') || (name.includes(chart) ? name : `${name}-${text(values, 'nameOverride') || chart}`);
  const store = (own: string, full: string, ownChart: string, ownValues: unknown): Unit => {
    const hosts = [own, ...SERVICE_SUFFIXES.map((suffix) => full + suffix)];
    return { name: own, chart: ownChart, part: '', values: ownValues, hosts, settings: [] };
  };
  if (STORE_CHART.test(chart)) return [{ ...store(name, fullName, chart, values), repository: release.repository }];
  leaveOut(notes, `the templates of the chart ${chart}`, `import the output of \`helm get manifest ${name}\` in place of the release`);
  const subcharts = entries(values)
    .filter(([key, own]) => STORE_CHART.test(key) && isFields(own) && (switchOf(own) ?? !hasAddress(key, values)))
    .map(([key, own]) => ({ ...store(`${name}-${key}`, text(own, 'fullnameOverride') || `${name}-${key}`, key, own), part: key }));
  const parts = partsOf(values, 0);
  const others = new Set([...subcharts.map((each) => each.values), ...parts.map(([, own]) => own)]);
  const named = (settings: readonly Setting[]): Setting[] =>
    settings.map(({ key, value }) => ({
      key,
      value: replaced(value, /\{\{ *\.Release\.(Name|Namespace) *\}\}/g, (field) => (field === 'Name' ? name : release.namespace)),
      secret: release.secrets.has(value),
    }));
  const shared = [
    ...named(settingsOf(values, '', others)),
    ...subcharts.map((each) => ({ key: `the ${each.chart} subchart`, value: `tcp://${each.name}` })),
  ];
  // The public address of the release is in its values for links.
  const ownHosts = new Set(stringsIn(deep(deep(values, 'ingress', 'route', 'httpRoute'), 'host', 'hosts', 'hostname', 'hostnames')));
  const isCall = (setting: Setting): boolean => !addressesIn(setting).some(({ host }) => host.includes('.') && ownHosts.has(host));
  // Values for a worker alone belong to a chart whose main program has its values at the top.
  const hasMain = parts.every(([key]) => isBackground(key)) || (at(values, 'replicaCount') ?? at(values, 'replicas')) !== undefined;
  const programs = [...(hasMain ? [['', values] as const] : []), ...parts].map(([part, own], _, all): Unit => {
    const suffix = part === '' || part === chart || part === name || part === 'main' || all.length === 1 ? '' : `-${part}`;
    const settings = [...shared, ...(part === '' ? [] : named(settingsOf(own, part, others)))];
    return {
      name: name + suffix,
      chart,
      part,
      values: own,
      hosts: [name + suffix, fullName + suffix, `${fullName}-${part}`],
      settings: settings.filter(isCall),
    };
  });
  return [...programs, ...subcharts];
}

function isBackground(part: string): boolean {
  return /worker|sidekiq|celery|scheduler|consumer|cron/i.test(part);
}

/** True when the values have the address of an outside store in place of a subchart. */
function hasAddress(key: string, values: unknown): boolean {
  const outside = entries(values).filter(
    ([name]) => name.toLowerCase() === `external${key}` || (name === 'externalDatabase' && /sql|postgres|maria/.test(key)),
  );
  return [at(values, key), at(values, key, 'external'), ...outside.map(([, own]) => own)].some((own) =>
    OUTSIDE.some((name) => at(own, name)),
  );
}

/** The programs of a chart: maps with a number of replicas or a usual name, and the `controllers` of a library chart. */
function partsOf(values: unknown, depth: number, isController = false): (readonly [string, unknown])[] {
  return entries(values).flatMap(([key, own]) => {
    if (!isFields(own) || switchOf(own) === false || STORE_CHART.test(key) || NOT_SETTINGS.test(key) || VARIABLES.test(key)) return [];
    if (/^(?:global|autoscaling|hpa|keda|zookeeper)$|^external/.test(key) || /job$/i.test(text(own, 'type'))) return [];
    const isSized = (own.replicas ?? own.replicaCount) !== undefined;
    if (isController || isSized || (PROGRAM.test(key) && (own.image ?? own.resources ?? own.autoscaling ?? own.enabled) !== undefined))
      return [[key, own] as const];
    return depth === 0 ? partsOf(own, 1, key === 'controllers') : [];
  });
}

/** The texts of some values, each with its path. A variable has only its name. `others` has the values of other workloads. */
function settingsOf(values: unknown, path: string, others: ReadonlySet<unknown>): Setting[] {
  if (typeof values === 'string') return [{ key: path, value: values }];
  if (Array.isArray(values)) return values.flatMap((each) => settingsOf(each, path, others));
  return entries(values).flatMap(([key, own]): Setting[] => {
    // A disabled subchart has the address of the store that replaces it.
    if (others.has(own) || NOT_SETTINGS.test(key) || (switchOf(own) === false && !softwareOf(key))) return [];
    if (!VARIABLES.test(key)) return settingsOf(own, path === '' ? key : `${path}.${key}`, others);
    const pairs = Array.isArray(own) ? own.map((each): [string, unknown] => [text(each, 'name'), each]) : entries(own);
    return pairs.flatMap(([name, each]) => {
      const value = at(each, 'value') ?? each;
      return isFields(value) ? settingsOf(value, name, others) : { key: name, value: text(value) };
    });
  });
}

/** The objects of Kubernetes for the workloads of a release. */
export function manifestsOf({ name: release, namespace, values }: Release, units: readonly Unit[]): unknown[] {
  const object = (kind: string, name: string, rest: object, annotations?: unknown): unknown => ({
    apiVersion: 'v1',
    kind,
    metadata: { name, namespace, annotations },
    ...rest,
  });
  const workloads = units.flatMap((unit) => {
    const { name, chart, part, settings } = unit;
    const container = [unit.values, ...entries(unit.values, 'containers').map(([, each]) => each)].find((each) => at(each, 'image'));
    const secret = `${name}-values`;
    const env = settings.map(({ key, value, secret: isSecret }) =>
      isSecret === true ? { name: key, valueFrom: { secretKeyRef: { name: secret, key } } } : { name: key, value },
    );
    const main = {
      name,
      image: (STORE_CHART.test(chart) ? '' : text(container, 'image', 'repository')) || chart,
      args: isBackground(part) ? [part] : texts(container ?? unit.values, 'args'),
      env,
      envFrom: deep(unit.values, 'envFrom').filter(isFields),
      resources: at(unit.values, 'resources') ?? at(container, 'resources') ?? at(values, chart, 'resources'),
      readinessProbe: at(unit.values, 'readinessProbe'),
    };
    const scaling = at(unit.values, 'autoscaling') ?? at(unit.values, 'hpa');
    const target = number(scaling, 'targetCPUUtilizationPercentage') ?? number(scaling, 'targetCPU');
    const limits = { scaleTargetRef: { name }, minReplicas: at(scaling, 'minReplicas'), maxReplicas: at(scaling, 'maxReplicas') };
    return [
      object('Deployment', name, { unit, spec: { template: { spec: { containers: [main] } } } }),
      object('Secret', secret, { stringData: Object.fromEntries(settings.map(({ key, value }) => [key, value])) }),
      ...(switchOf(scaling) === true
        ? [object('HorizontalPodAutoscaler', name, { spec: { ...limits, targetCPUUtilizationPercentage: target } })]
        : []),
    ];
  });
  const servers = units.filter(({ chart, part }) => !STORE_CHART.test(chart) && !isBackground(part));
  const front = servers.find(({ part }) => /^(?:web|frontend)?$/.test(part)) ?? servers[0];
  const entriesOf = (holder: unknown, { name }: Unit): unknown[] => {
    const first = (keys: string): unknown =>
      keys
        .split(' ')
        .flatMap((key) => [at(holder, key), ...(switchOf(at(holder, key)) === false ? [] : entries(holder, key).map(([, each]) => each))])
        .find((each) => switchOf(each) ?? (at(each, 'hosts') ?? at(each, 'parentRefs')) !== undefined);
    const [ingress, route] = [first('ingress'), first('httpRoute route')];
    const tls = list(ingress, 'tls').filter(Boolean);
    // A chart without this value can have a certificate in its template.
    const mark = at(ingress, 'tls') === undefined && { [UNCERTAIN]: TEMPLATED };
    return [
      ...(ingress ? [object('Ingress', name, { ...mark, spec: { service: { name }, tls } }, at(ingress, 'annotations'))] : []),
      ...(route ? [object('HTTPRoute', name, { spec: { parentRefs: at(route, 'parentRefs'), backendRefs: [{ name }] } })] : []),
      ...(/^(?:LoadBalancer|NodePort)$/.test(text(holder, 'service', 'type'))
        ? [object('Service', name, { spec: { type: text(holder, 'service', 'type') } })]
        : []),
    ];
  };
  const outer = front ? [values, at(values, front.chart) ?? at(values, release)].flatMap((holder) => entriesOf(holder, front)) : [];
  return [...workloads, ...outer, ...servers.flatMap((unit) => entriesOf(unit.values, unit))];
}

/** Completes the pods of a release with the facts of its chart. Other pods stay as they are. */
export function withChart(pods: Pods): Pods {
  const unit = unitOf(pods);
  if (!unit) return pods;
  const { component } = pods;
  const { machines, shards = 1, isStated } = sizeOf(unit.chart, unit.values, unit.part !== '', unit.repository ?? '');
  Object.assign(component, { origin: `chart ${unit.chart}${isProgram(component) ? '; assumed from its values' : ''}` });
  component.knownBy = 'chart';
  for (const name of ['acks', 'replication_factor', 'master_eligible', 'replicas']) component.properties.delete(name);
  setMachines(component, machines, isStated ? undefined : assumed('the usual default of the chart'));
  if (/^(?:sql|document)_/.test(component.kind) && switchOf(at(unit.values, 'backup')) === true) set(component, 'backup', 'on');
  if (component.kind === 'time_series_database') {
    // Its `replicas` are the nodes of all shards.
    const evidence = isStated ? undefined : assumed('the usual default of the chart');
    if (shards > 1)
      setMachines(component, machines * shards, at(unit.values, 'shards') === undefined ? assumed('the default of the chart') : evidence);
    if (machines > 1 && unit.chart === 'clickhouse') set(component, 'replication_factor', machines, evidence);
  } else if (shards > 1)
    set(
      component,
      'shards',
      shards,
      (at(unit.values, 'shards') ?? at(unit.values, 'cluster', 'nodes')) === undefined ? assumed('the default of the chart') : undefined,
    );
  return { ...pods, hosts: unit.hosts, listens: true };
}

/** Undefined for pods that are not of a release. */
export function unitOf({ manifest }: Pods): Unit | undefined {
  const unit = at(manifest.value, 'unit');
  return isUnit(unit) ? unit : undefined;
}

function isUnit(value: unknown): value is Unit {
  return text(value, 'chart') !== '' && Array.isArray(at(value, 'hosts'));
}
