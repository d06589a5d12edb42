import { slug } from '../../../../catalogue/plan-parts/names.js';
import type { PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import { keptIn, pathsIn, textsIn } from '../../folder/manifest.js';
import type { ContainerSoftware } from '../../programs/software.js';
import { clustersIn, inventoryOf, replicasOf, type AppliedText } from './inventory.js';
import { MONITORS, secretsOf, type Site } from './site.js';
import { singlePod } from './stores/single-pod.js';
import type { Context, OperatedStore } from './stores/store.js';
import type { Workload } from './workload.js';

/** The last export into a folder, and the settings that the next one keeps. Version 0.2 and earlier ran fewer components in the cluster, and listed no `extras`. */
export class EarlierFolder {
  /** The entries for the next manifest. */
  readonly extras: string[] = [];
  /** Names of the components whose earlier objects have a warning of their own. */
  readonly announced = new Set<string>();
  readonly kept: PreviousExport;
  readonly paths: readonly string[];
  readonly clusters: readonly string[];
  readonly objects: readonly AppliedText[];
  readonly namespace: string;
  private readonly previous: readonly string[] | undefined;
  private readonly texts: ReadonlyMap<string, string>;

  /** `namespace` is that of a first export. The components `notDeployed` keep nothing. */
  constructor(
    manifest: string | null,
    namespace: string,
    private readonly notDeployed: readonly string[] = [],
  ) {
    this.kept = keptIn(manifest);
    this.previous = this.kept.extras;
    this.paths = pathsIn(manifest);
    this.texts = textsIn(manifest);
    this.clusters = this.kept.clusters ?? clustersIn(this.texts);
    this.objects = inventoryOf(this.texts, this.clusters, namespace);
    this.namespace = this.kept.namespace ?? this.objects[0]?.namespace ?? namespace;
  }

  hasFile(name: string): boolean {
    return this.paths.some((path) => `/${path}`.endsWith(`/${name}.yaml`));
  }

  wasDeployed({ id, name }: Pick<Workload, 'id' | 'name'>): boolean {
    return this.hasFile(name) && !this.notDeployed.includes(id);
  }

  /** True if the pods of a design without monitoring keep their PodMonitors. Releases that listed no `contract` wrote them for every design. */
  keepsMonitors(): boolean {
    const entry = 'monitors=all';
    if (!(this.kept.contract ? this.previous?.includes(entry) : this.hasFile(MONITORS))) return false;
    this.extras.push(entry);
    return true;
  }

  /** The deployed objects of a component. */
  objectsOf(id: string, name: string): AppliedText[] {
    return this.notDeployed.includes(id) ? [] : this.objects.filter(({ owner }) => owner === name);
  }

  /** The single pod with the data of a store. Only version 0.1, which had no PodMonitors, created them. */
  keptPod(software: ContainerSoftware, context: Context): OperatedStore | null {
    const { id, name } = context.named;
    if (this.notDeployed.includes(id)) return null;
    const entry = `${slug(name)}=pod`;
    if (!(this.previous?.includes(entry) ?? !this.paths.some((path) => path.endsWith(`${MONITORS}.yaml`)))) return null;
    const cluster = this.objects.find(({ owner }) => owner === name)?.cluster;
    const text = cluster === undefined ? undefined : this.texts.get(`${this.clusters.length > 1 ? `${cluster}/` : ''}${name}.yaml`);
    const store = text === undefined ? null : singlePod(text, software, context);
    if (!store) return null;
    this.extras.push(entry);
    context.note(
      `It stays the single pod of an earlier export, and its properties change nothing. To give its callers a new, empty store, dump its data, delete \`${entry}\` from .spandrel.json and export again.`,
      'kept',
    );
    return store;
  }

  /** True if all pods keep reading one Secret, because other names would restart them. Folders with separate Secrets list their clusters. */
  sharesSecret(sites: readonly Site[], note: Context['note']): boolean {
    const entry = 'passwords=shared';
    const hasKeptPods = sites.some(({ stores }) => stores.some(({ keptFile }) => keptFile));
    const wasShared = this.kept.clusters ? this.previous?.includes(entry) : this.paths.some((path) => path.endsWith('secrets.env.example'));
    if (!wasShared && !hasKeptPods) return false;
    this.extras.push(entry);
    if (!hasKeptPods && sites.some((site) => secretsOf(site).length > 1))
      note(
        `A change in \`secrets.env\` restarts all pods that read any of its keys, as in earlier exports. To restart only those of the changed key, delete \`${entry}\` from .spandrel.json and export again. That restarts them once.`,
      );
    return true;
  }

  /** A note for each `secrets.env` that needs more keys than in the last export. */
  newSecrets(sites: readonly Site[]): string[] {
    return sites.flatMap((site) => {
      const lines = this.texts.get(`${site.folder}secrets.env.example`)?.split('\n') ?? [];
      const added = this.objects.length === 0 ? [] : secretsOf(site).filter((key) => !lines.includes(`${key}=`));
      return added.length > 0 ? `Set these new keys in \`${site.folder}secrets.env\` before you apply: ${added.join(', ')}.` : [];
    });
  }

  /** A Deployment that gets an autoscaler keeps `replicas`, because Kubernetes sets a removed field to 1. */
  withHeldReplicas(workload: Workload, { note }: Context): Workload {
    const { name, scaling } = workload;
    if (!scaling || this.notDeployed.includes(workload.id)) return workload;
    const find = (type: string): AppliedText | undefined => this.objects.find((each) => each.type === type && each.name === name);
    const entry = `${slug(name)}=replicas`;
    const deployment = find('deployment.apps');
    if (!deployment || replicasOf(deployment) <= 1) return workload;
    if (find('horizontalpodautoscaler.autoscaling') && !this.previous?.includes(entry)) return workload;
    const heldReplicas = Math.max(scaling.min, Math.min(scaling.max, replicasOf(deployment)));
    const target = `-n ${this.namespace} deployment/${name}`;
    this.extras.push(entry);
    note(
      [
        `Its Deployment keeps \`replicas: ${heldReplicas}\`, because Kubernetes would drop to one pod without the field. Later applies reset its autoscaler, or conflict with it, until you hand the field over.`,
        `After this apply, run \`kubectl annotate ${target} kubectl.kubernetes.io/last-applied-configuration-\`.`,
        `If you apply server-side and it still has ${heldReplicas} pods, also run \`kubectl scale ${target} --current-replicas=${heldReplicas} --replicas=${heldReplicas + 1}\`.`,
        `Then delete \`${entry}\` from .spandrel.json, export and apply.`,
      ].join(' '),
      'action',
    );
    return { ...workload, heldReplicas };
  }

  /** True if an etcd or a Solr stays outside the cluster. Version 0.1, which had no PodMonitors, ran them inside. */
  keepsOutside({ named, note }: Context): boolean {
    if (this.notDeployed.includes(named.id)) return false;
    const entry = `${slug(named.name)}=outside`;
    if (!(this.previous?.includes(entry) ?? this.paths.some((path) => path.endsWith(`${MONITORS}.yaml`)))) return false;
    this.extras.push(entry);
    note(
      `It stays outside the cluster, as in earlier exports. To give its callers a new, empty store in the cluster, delete \`${entry}\` from .spandrel.json and export again.`,
      'kept',
    );
    return true;
  }

  /** Warns of an existing component that the last export has deployed. */
  announceExisting({ named, note }: Context): void {
    for (const path of this.paths.filter((each) => `/${each}`.endsWith(`/${named.name}.yaml`)))
      note(
        `It exists already, so ${path} is no longer applied. Move that file elsewhere: a tool that prunes can delete its objects.`,
        'action',
      );
  }

  /** Warns once of a component that the owner of the folder had to deploy. */
  announce({ note }: Context): void {
    if (this.previous === undefined && this.paths.length > 0)
      note(
        'Earlier exports left it out, and this one adds it, without data. If you have deployed your own, compare both before you apply.',
        'action',
      );
  }
}

/** Warnings for a folder of version 0.1, which ran each store as a single pod and had no PodMonitors. */
export function migrationNotes({ folder, stores, external }: Site, previous: readonly string[]): string[] {
  if (previous.includes(`${folder}${MONITORS}.yaml`)) return [];
  return [...stores.filter(({ keptFile }) => !keptFile), ...external]
    .filter(({ name }) => previous.includes(`${folder}${name}.yaml`))
    .map(
      ({ id, name }) =>
        `${id}: The last export ran it as a single pod, and its callers now get a new, empty store. Dump its data and delete the old workload and Service \`${name}\` before you apply, then restore the data.`,
    );
}
