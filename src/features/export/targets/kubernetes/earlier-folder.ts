import { slug } from '../../../../catalogue/plan-parts/names.js';
import type { PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import { keptIn, pathsIn, textsIn } from '../../folder/manifest.js';
import { inventoryOf, replicasOf, type AppliedText } from './inventory.js';
import { secretsOf, type Site } from './site.js';
import type { Context } from './stores/store.js';
import type { Workload } from './workload.js';

/** The last export into a folder, and the settings that the next one keeps. */
export class EarlierFolder {
  /** The Deployments that keep `replicas` beside their autoscaler, as entries of `fixed` in the next manifest. */
  readonly fixed: string[] = [];
  /** Names of the components whose earlier objects have a warning of their own. */
  readonly announced = new Set<string>();
  readonly kept: PreviousExport;
  readonly paths: readonly string[];
  readonly clusters: readonly string[];
  readonly objects: readonly AppliedText[];
  readonly namespace: string;
  private readonly texts: ReadonlyMap<string, string>;

  /** `namespace` is that of a first export. The components `notDeployed` keep nothing. */
  constructor(
    manifest: string | null,
    namespace: string,
    private readonly notDeployed: readonly string[] = [],
  ) {
    this.kept = keptIn(manifest);
    this.paths = pathsIn(manifest);
    this.texts = textsIn(manifest);
    this.clusters = this.kept.clusters ?? [];
    this.objects = inventoryOf(this.texts, this.clusters, namespace);
    this.namespace = this.kept.namespace ?? namespace;
  }

  hasFile(name: string): boolean {
    return this.paths.some((path) => `/${path}`.endsWith(`/${name}.yaml`));
  }

  /** The deployed objects of a component. */
  objectsOf(id: string, name: string): AppliedText[] {
    return this.notDeployed.includes(id) ? [] : this.objects.filter(({ owner }) => owner === name);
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
    if (find('horizontalpodautoscaler.autoscaling') && !this.kept.fixed?.includes(entry)) return workload;
    const heldReplicas = Math.max(scaling.min, Math.min(scaling.max, replicasOf(deployment)));
    const target = `-n ${this.namespace} deployment/${name}`;
    this.fixed.push(entry);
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

  /** Warns of an existing component that the last export has deployed. */
  announceExisting({ named, note }: Context): void {
    for (const path of this.paths.filter((each) => `/${each}`.endsWith(`/${named.name}.yaml`)))
      note(
        `It exists already, so ${path} is no longer applied. Move that file elsewhere: a tool that prunes can delete its objects.`,
        'action',
      );
  }
}
