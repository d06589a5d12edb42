import { isKind, type Architecture, type Component } from '../../../model/index.js';
import { existingService } from './existing.js';
import { isExisting } from '../../../catalogue/contracts/existing.js';
import { kebab, slug, fileName } from '../../../catalogue/plan-parts/names.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import { trafficOf, type Traffic } from '../../../catalogue/plan/traffic.js';
import { isDomain } from '../../../catalogue/kinds/edge/dns/domain-name.js';
import { regionOf } from '../../../catalogue/contracts/primitives/network-distance.js';
import { sharedBrokers } from '../../../catalogue/kinds/messaging/message_queue/brokers.js';
import { viewOf } from '../../../catalogue/contracts/view.js';
import { emitsMetrics, isApplication, isVolume, softwareOf } from '../software.js';
import { selector, type KubernetesObject, type Named, type Variables } from './objects.js';
import { entryTargets, type Entry } from './entry.js';
import { ACCESS } from './policies.js';
import { addsPods, withAdditions, type BasicSite } from './additions.js';
import { migrationNotes, type EarlierFolder } from './earlier-folder.js';
import { programEnvironment } from './program.js';
import { protectsInClusters } from './protections.js';
import { readme } from './readme.js';
import { cronJob } from './schedule.js';
import { siteFiles, type Site } from './site.js';
import { externalService, externalStore, type ExternalStore } from './stores/external.js';
import { etcd } from './stores/etcd.js';
import { kafka, type Topic } from './stores/kafka.js';
import { postgres } from './stores/postgres.js';
import { rabbitmq } from './stores/rabbitmq.js';
import { solr } from './stores/solr.js';
import type { OperatedStore } from './stores/store.js';
import type { Workload } from './workload.js';
import { application, cache, type WorkloadContext } from './workloads.js';
import { layerOf } from '../../../catalogue/kinds/edge/load_balancer/settings.js';
import { engineOfComponent } from '../../../catalogue/kinds/engine-registry.js';
import { KeptSizes } from '../../../catalogue/plan/kept-sizes.js';
import { afterLastExport, type KubernetesExport } from './second-apply.js';
import { NO_PREVIOUS_EXPORT } from '../../../catalogue/plan-parts/previous-export.js';
import type { Decisions } from '../edits/decisions.js';
import { authenticationOf, authenticationSteps } from './authentication.js';
import { encryptsVolumes } from './storage-class.js';

/** Kinds without a Kubernetes object, with the reason. */
const OMITTED_KINDS: readonly (readonly [kind: string, why: string])[] = [
  ['dns', 'is not exported: the HTTPRoute has its name. Create the DNS record yourself, or with external-dns.'],
  ['cdn', 'runs outside the cluster, so it is not exported.'],
  ['waf', 'is not exported: use the WAF of your Gateway implementation, or one in front of the cluster.'],
  ['analytics_cluster', 'is not exported: only Spark runs in the cluster.'],
  ['backup', 'is not exported: use volume snapshots or Velero.'],
  ['disaster_recovery', 'is not exported: clusters have no failover between them.'],
];
/** Kinds of components that run nothing. */
const NOT_RUNNING = ['place', 'source', 'fact'];

/** Exports a design as Kubernetes manifests with a kustomization. Each region is a cluster with its own folder. `manifest` is that of the last export. */
export function kubernetesFiles(architecture: Architecture, manifest: string | null, decisions: Decisions): KubernetesExport {
  return afterLastExport(architecture, manifest, decisions, manifestsOf);
}

function manifestsOf(architecture: Architecture, earlier: EarlierFolder, names: ReadonlyMap<string, string>): KubernetesExport {
  const { paths: previous, namespace } = earlier;
  const notes: string[] = [];
  const addNote = (component: string, message: string): void => {
    const note = `${component}: ${message}`;
    if (!notes.includes(note)) notes.push(note);
  };
  const wasExported = (key: string): boolean => previous.some((path) => `/${path}`.endsWith(`/${kebab(key)}.yaml`));
  const sizes = new KeptSizes(earlier.kept.sizes, wasExported, addNote);
  const cluster = new Cluster(architecture, addNote, sizes, earlier, names);
  const sites = cluster.sites();
  if (sites.length === 0) {
    return { files: [], notes: [...notes, `${architecture.name}: No component runs in a cluster, so nothing is exported.`] };
  }
  const warnings = cluster.closedEntries(previous);
  for (const { component } of warnings) earlier.announced.add(names.get(component) ?? '');
  const sharesSecret = earlier.sharesSecret(sites, (message) => {
    addNote(architecture.name, message);
  });
  return {
    protects: protectsInClusters(architecture, sites),
    files: [
      ...sites.flatMap((site) => siteFiles(site, namespace, sharesSecret)),
      { path: 'README.md', text: readme(architecture, sites, notes, namespace) },
    ],
    notes: [
      ...earlier.newSecrets(sites).map((note) => `${architecture.name}: ${note}`),
      ...sites.flatMap((site) => migrationNotes(site, previous)),
      ...warnings.map(({ component, message }) => `${component}: ${message}`),
      ...notes,
    ],
    warnings: [...warnings, ...cluster.warnings],
    kept: { ...NO_PREVIOUS_EXPORT, sizes: sizes.entries(), extras: [...earlier.extras], clusters: sites.map(({ region }) => region) },
  };
}

class Cluster {
  /** The notes that are also warnings. */
  readonly warnings: PlanNote[] = [];
  private readonly byId: ReadonlyMap<string, Component>;
  private readonly traffic: Traffic;
  private readonly workloads = new Map<string, Workload>();
  private readonly stores = new Map<string, OperatedStore>();
  private readonly external = new Map<string, ExternalStore>();
  private readonly entries = new Map<string, Entry>();
  /** The workloads behind the private entry points that users call. */
  private readonly withPrivateUsers = new Set<string>();
  private readonly jobs: { readonly named: Named; readonly starts: readonly Workload[]; readonly object: KubernetesObject }[] = [];

  constructor(
    private readonly architecture: Architecture,
    private readonly note: (component: string, message: string) => void,
    private readonly sizes: KeptSizes,
    private readonly earlier: EarlierFolder,
    private readonly names: ReadonlyMap<string, string>,
  ) {
    this.byId = new Map(architecture.components.map((component) => [component.id, component]));
    this.traffic = trafficOf(architecture);
    for (const component of architecture.components)
      if (isExisting(architecture, component) && !isVolume(component) && !this.brokersOf(component)) this.addExisting(component);
      else this.build(component);
    for (const component of architecture.components) if (isEntry(component) && !this.external.has(component.id)) this.addEntry(component);
    for (const component of architecture.components) if (isKind(component, 'schedule')) this.addCronJob(component);
  }

  /** A site for each region in which pods run. */
  sites(): Site[] {
    const { traffic } = this;
    const components = this.architecture.components.filter((each) => isKind(each, 'data_store') || !isExisting(this.architecture, each));
    const architecture = { ...this.architecture, components };
    const running = [...this.workloads.keys(), ...this.stores.keys()];
    const others = architecture.components.filter(addsPods).map(({ id }) => id);
    const regions = [...new Set((running.length > 0 ? running : others).map((id) => this.regionOf(id)))];
    return regions.map((region, index) => {
      const site = withAdditions(this.siteOf(region, regions.length > 1), {
        architecture,
        namespace: this.earlier.namespace,
        traffic,
        contextOf: (component) => this.contextOf(component),
        isHere: (id) => Math.max(0, regions.indexOf(this.regionOf(id))) === index,
        behind: (id) => this.behind(id),
        callees: (id, targets) => this.callees(id, targets, region),
      });
      for (const added of [...site.volumes, ...site.spark, ...site.telemetry.tools].flatMap(({ id }) => this.byId.get(id) ?? []))
        this.earlier.announce(this.contextOf(added));
      return site;
    });
  }

  /** Warnings for the private entry points that an earlier export has opened. `previous` has the paths of its files. */
  closedEntries(previous: readonly string[]): PlanNote[] {
    return this.architecture.components
      .filter((component) => isEntry(component) && this.traffic.private.has(component.id))
      .flatMap(({ id }) =>
        previous
          .filter((path) => path.split('/').at(-1) === `${this.names.get(id) ?? ''}.yaml`)
          .map((path): PlanNote => ({
            component: id,
            message: `It is private, but an earlier export has opened it to the internet, and \`kubectl apply\` deletes nothing. Run \`kubectl delete -n ${this.earlier.namespace} -f ${path}\`, then delete that file.`,
            warning: 'action',
            harm: 'exposure',
          })),
      );
  }

  private siteOf(place: Component | null, hasFolder: boolean): BasicSite {
    const region = place ? (this.names.get(place.id) ?? '') : 'nowhere';
    const isHere = ({ id }: { readonly id: string }): boolean => this.regionOf(id) === place;
    const stores = [...this.stores.values()].filter(isHere);
    const workloads = [...this.workloads.values()].filter(isHere).map((workload) => {
      const callees = workload.own ? this.callees(workload.id) : [];
      const accounts = Object.fromEntries(callees.flatMap(({ account }) => Object.entries(account)));
      return {
        ...workload,
        environment: this.environmentOf(workload, { ...workload.environment, ...accounts }),
        calls: callees.map(({ name }) => name),
      };
    });
    const jobs = this.jobs.filter(({ starts }) => starts.some(isHere));
    const entries = [...this.entries.values()].map((entry) => ({
      ...entry,
      behind: entry.behind.filter(({ name }) => workloads.some((each) => each.name === name)),
    }));
    const instrumented = new Set(this.architecture.components.filter(emitsMetrics).map(({ id }) => id));
    return {
      region,
      folder: hasFolder ? `${region}/` : '',
      workloads,
      stores,
      external: [...this.external.values()],
      entries: entries.filter(({ behind }) => behind.length > 0),
      jobs: jobs.map(({ object }) => object),
      parties: [
        ...workloads.map((workload) => ({ ...workload, hasPrivateUsers: this.withPrivateUsers.has(workload.id) })),
        ...stores.map((store) => ({ ...store, hasPeers: true, calls: [], hasPrivateUsers: this.withPrivateUsers.has(store.id) })),
        ...jobs.map(({ named, starts }) => ({
          name: named.name,
          pods: selector(named),
          port: 0,
          metricsPorts: [],
          calls: starts.map(({ name }) => name),
        })),
      ],
      watched: [...workloads.filter(({ id, own }) => !own || instrumented.has(id)), ...stores.filter(({ keptFile }) => !keptFile)].map(
        ({ id }) => id,
      ),
    };
  }

  /** Its callees admit it like a user inside the network. */
  private addExisting(component: Component): void {
    const context = this.contextOf(component);
    this.external.set(component.id, existingService(component, context));
    this.earlier.announceExisting(context);
    const callees = this.behind(component.id);
    for (const id of callees) this.withPrivateUsers.add(id);
    if (callees.length > 0) context.note(`It reaches pods only from a namespace with the label \`${ACCESS.users}=true\`.`, 'action');
  }

  private build(component: Component): void {
    if (isEntry(component) || isVolume(component) || addsPods(component)) return;
    const brokers = this.brokersOf(component);
    const context = this.contextOf(component);
    if (brokers) this.note(component.id, `It is a topic of \`${brokers.id}\`.`);
    else if (isKind(component, 'external_service')) this.external.set(component.id, externalService(component, context));
    else if (isApplication(component))
      this.workloads.set(component.id, this.earlier.withHeldReplicas(application(component, context), context));
    else this.addStore(component);
  }

  /** Adds a store through its operator, or as an external one. Only Redis may be a single pod. */
  private addStore(component: Component): void {
    const { id } = component;
    const runner = engineOfComponent(component)?.kubernetes;
    const context = this.contextOf(component);
    const software = softwareOf(component, slug(context.named.name));
    const isValkey = runner === 'pod' && component.properties.managed !== true;
    const keptPod = software && !isValkey && this.earlier.keptPod(software, context);
    if (!software) this.noteOmitted(component);
    else if (keptPod) this.stores.set(id, keptPod);
    else if (component.properties.managed === true) this.external.set(id, externalStore(component, software, context));
    else if (runner === 'CloudNativePG') this.stores.set(id, postgres(viewOf<'sql_database'>(component), context));
    else if (runner === 'Strimzi') this.stores.set(id, kafka(viewOf<'message_queue'>(component), context, this.topicsOf(component)));
    else if (runner === 'RabbitMQ Cluster Operator') this.stores.set(id, rabbitmq(viewOf<'message_queue'>(component), context));
    else if (runner === 'etcd' && !this.earlier.keepsOutside(context))
      this.stores.set(id, etcd(viewOf<'key_value_store'>(component), software, context));
    else if (runner === 'Solr Operator' && !this.earlier.keepsOutside(context))
      this.stores.set(id, solr(viewOf<'search_engine'>(component), context));
    else if (runner === 'pod') this.workloads.set(id, cache(component, software, context));
    else this.external.set(id, externalStore(component, software, context));
  }

  private brokersOf(component: Component): Component | null {
    return sharedBrokers(component, (id) => this.byId.get(id) ?? null);
  }

  /** A queue that contains other queues, and that no flow calls, is a cluster and not a topic. */
  private topicsOf(cluster: Component): Topic[] {
    const others = this.architecture.components.filter((each) => this.brokersOf(each)?.id === cluster.id);
    const topics = others.length > 0 && !this.traffic.called.has(cluster.id) ? others : [cluster, ...others];
    return topics.map((topic) => ({ view: viewOf<'message_queue'>(topic), context: this.contextOf(topic) }));
  }

  private contextOf(component: Component): WorkloadContext {
    const { id, kind, nameSource } = component;
    const region = this.regionOf(id);
    return {
      named: { id, kind, name: this.names.get(id) ?? '', source: fileName(nameSource.file) },
      balancers: this.balancersOf(id),
      incoming: this.traffic.edges.filter(({ to }) => to === id),
      encrypts: encryptsVolumes(component, this.earlier.objectsOf(id, this.names.get(id) ?? '')),
      keepsSize: () => this.sizes.keeps(id, slug(this.names.get(id) ?? ''), 'size'),
      zones: region ? viewOf<'region'>(region).zones : null,
      note: (message, warning, harm) => {
        this.note(id, message);
        if (warning && !this.warnings.some((each) => each.component === id && each.message === message))
          this.warnings.push({ component: id, message, warning, ...(harm && { harm }) });
      },
    };
  }

  private noteOmitted(component: Component): void {
    const reason = OMITTED_KINDS.find(([kind]) => isKind(component, kind))?.[1];
    const hasParts = this.architecture.components.some(({ parent }) => parent === component.id);
    if (reason !== undefined) this.note(component.id, `It ${reason}`);
    else if (!hasParts && !NOT_RUNNING.some((kind) => isKind(component, kind)))
      this.note(component.id, `The kind \`${component.kind}\` has no counterpart in Kubernetes, so it is not exported.`);
  }

  /** Adds an entry point for a public load balancer that users reach. Other load balancers are Services. */
  private addEntry(component: Component): void {
    const { id } = component;
    const hasUsers = this.traffic.edges.some(({ from, to }) => to === id && from === null);
    const behind = this.behind(id).flatMap((to) => this.workloads.get(to) ?? []);
    if (behind.length === 0) {
      this.note(id, 'It is not exported, because no program behind it runs in a cluster.');
      return;
    }
    if (!hasUsers) {
      this.note(id, 'It is internal, so its callers use the Services behind it, which choose a pod at random.');
      return;
    }
    if (this.traffic.private.has(id)) {
      for (const workload of behind) this.withPrivateUsers.add(workload.id);
      this.note(
        id,
        `It is private, so it has no address outside the cluster. Its users call the Services behind it from a namespace with the label \`${ACCESS.users}=true\`, such as that of your VPN or internal proxy.`,
      );
      return;
    }
    const balancer = isKind(component, 'load_balancer') ? viewOf<'load_balancer'>(component) : null;
    const layer = balancer ? layerOf(balancer) : 'l7';
    const hosts = [...this.traffic.names].flatMap(([dns, targets]) => {
      const title = this.byId.get(dns)?.title ?? '';
      return targets.includes(id) && isDomain(title) ? [title.toLowerCase()] : [];
    });
    if (balancer)
      for (const name of ['algorithm', 'sticky', 'circuit_breaker', 'retry', 'passive_check'])
        if (component.written.some((each) => each.name === name))
          this.note(id, `\`${name}\` is not exported: set it in your Gateway implementation or cloud load balancer.`);
    const design = { edges: this.traffic.edges, regionOf: (of: string) => this.regionOf(of), forwards: (of: string) => !this.calleeAt(of) };
    const targets = entryTargets(component, behind, design, this.contextOf(component).note);
    for (const to of this.behind(id))
      if (!this.workloads.has(to)) this.note(id, `It has no route to \`${to}\`, which is not a program in the cluster.`);
    const entry: Entry = {
      ...this.contextOf(component).named,
      layer,
      secure: balancer?.tls !== 'none',
      authentication: layer === 'l7' ? authenticationOf(component) : null,
      isBypassed: this.traffic.edges.some(({ from, to }) => to === id && from !== null),
      hosts,
      behind: targets,
    };
    if (entry.authentication) this.contextOf(component).note(authenticationSteps(entry), 'action', 'exposure');
    this.entries.set(id, entry);
  }

  /** Adds a CronJob for a schedule, in the cluster of its first target. */
  private addCronJob(component: Component): void {
    const { id } = component;
    const called = this.behind(id).flatMap((to) => (this.calleeAt(to) ? [to] : []));
    const programs = called.filter((to) => this.workloads.get(to)?.own);
    const [first] = programs;
    if (first === undefined) {
      this.note(id, 'It is not exported, because it starts no program that runs in a cluster.');
      return;
    }
    const targets = programs.filter((to) => this.regionOf(to) === this.regionOf(first));
    for (const to of called)
      if (!targets.includes(to)) this.note(id, `It does not start \`${to}\`: a CronJob can call only programs in its own cluster.`);
    const starts = targets.flatMap((to) => this.workloads.get(to) ?? []);
    const { named, note } = this.contextOf(component);
    const object = cronJob(named, viewOf<'schedule'>(component), starts, note, this.traffic.edges);
    this.jobs.push({ named, starts, object });
  }

  private calleeAt(id: string): Workload | OperatedStore | ExternalStore | undefined {
    return this.workloads.get(id) ?? this.stores.get(id) ?? this.external.get(id);
  }

  /** The components that a workload connects to: those behind load balancers, instead of the load balancers. */
  private callees(id: string, targets = this.behind(id), region = this.regionOf(id)): Pick<Workload, 'name' | 'account'>[] {
    return targets.flatMap((to) => {
      const callee = this.calleeAt(to);
      if (!callee || this.external.has(to) || this.regionOf(to) === region) return callee ?? [];
      this.note(id, `It calls \`${to}\` in another region, which is another cluster. No connection between them is exported.`);
      return [];
    });
  }

  private environmentOf({ id, name, own }: Workload, generated: Variables): Variables {
    const component = this.byId.get(id);
    if (!own || !component) return generated;
    const nameOf = (each: string): string => this.names.get(each) ?? '';
    const callees = this.traffic.edges
      .flatMap(({ from, to }) => (from === id ? (this.byId.get(to) ?? []) : []))
      .map((each) => ({ component: each, name: nameOf(each.id), behind: isEntry(each) ? this.behind(each.id).map(nameOf) : [] }));
    return programEnvironment({ component, name }, generated, callees, this.contextOf(component).note);
  }

  private behind(id: string, seen: ReadonlySet<string> = new Set()): readonly string[] {
    const found = this.traffic.edges.flatMap(({ from, to }) => {
      const callee = this.byId.get(to);
      if (from !== id || !callee || seen.has(to)) return [];
      return isEntry(callee) && !isExisting(this.architecture, callee) ? this.behind(to, new Set([...seen, to])) : [to];
    });
    return [...new Set(found)];
  }

  private balancersOf(id: string): readonly Component[] {
    return this.traffic.edges.flatMap(({ from, to }) => {
      const caller = from === null ? undefined : this.byId.get(from);
      return to === id && caller && isEntry(caller) ? [caller] : [];
    });
  }

  private regionOf(id: string): Component | null {
    const component = this.byId.get(id);
    return component ? regionOf(this.architecture, component) : null;
  }
}

function isEntry(component: Component): boolean {
  return isKind(component, 'load_balancer') || isKind(component, 'api_gateway');
}
