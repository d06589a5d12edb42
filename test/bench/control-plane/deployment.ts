// The folder of one design, and its objects in the control plane. Each region gets a namespace in place of a cluster.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { exportArchitecture, reconcile, type Exported } from '../../../src/features/export/index.js';
import type { KubernetesObject } from '../../../src/features/export/targets/kubernetes/objects.js';
import { textsIn } from '../../../src/features/export/folder/manifest.js';
import type { Architecture } from '../../../src/model/index.js';
import { at } from '../../features/export/targets/kubernetes/cluster.js';
import { harmsBetween, type Harm } from './harms.js';
import { eventually, itemsIn, APPLY, type ControlPlane } from './servers.js';

export class Deployment {
  objects: KubernetesObject[] = [];
  /** The number of harms that the exports have announced. */
  announced = 0;
  isRefused = false;
  /** The answers of the API server, by the text that was sent. */
  private applied = new Map<string, KubernetesObject>();
  private manifest: string | null = null;
  private last: Exported | null = null;
  private changedKey: string | undefined;
  private readonly namespaces = new Set<string>();

  constructor(
    private readonly plane: ControlPlane | null,
    private readonly folder: string,
    private readonly options: { readonly forgets: boolean; readonly standIns: boolean },
  ) {}

  /** Exports and applies a design. Returns the refusals, and the harms without a warning. */
  deploy(design: Architecture): string[] {
    const { forgets, standIns } = this.options;
    const exported = exportArchitecture(design, 'kubernetes', forgets ? null : this.manifest, { standIns });
    const components = [exported, this.last].flatMap((each) => each?.kept?.components ?? []);
    const isAnnounced = ({ owner, needs }: Harm): boolean => {
      const id = components.find(({ key }) => key.replaceAll('_', '-') === owner)?.id;
      if (needs === 'loss') return exported.losses.some(({ component }) => component === id);
      return exported.warnings.some(({ component, message }) => component === id && needs?.test(message));
    };
    this.manifest = reconcile(exported.files, this.manifest, textsIn(this.manifest), { kept: exported.kept }).manifest.text;
    this.last = exported;
    const harms = this.apply(exported);
    this.announced += harms.filter(isAnnounced).length;
    this.deleteLeftovers(exported);
    return harms.filter((harm) => !isAnnounced(harm)).map(({ text }) => text);
  }

  /** Null for a design without secrets. */
  changeSecret(): string[] | null {
    this.changedKey = this.last?.files.find((file) => file.path.endsWith('secrets.env.example'))?.text.split('=')[0];
    return this.last && this.changedKey !== undefined ? this.apply(this.last, this.changedKey).map(({ text }) => text) : null;
  }

  /** Starts each CronJob, and waits for the controllers. Returns the number of pods, and the workloads that lack some. */
  async settle(): Promise<{ pods: number; problems: string[] }> {
    for (const job of this.ofKind('CronJob'))
      this.plane?.kubectl(['create', 'job', ...addressOf(job), `--from=cronjob/${job.metadata.name}`]);
    // Only a bound claim can grow.
    for (const claim of this.ofKind('PersistentVolumeClaim'))
      this.plane?.kubectl(['patch', 'pvc', ...addressOf(claim), '--subresource=status', '-p', '{"status":{"phase":"Bound"}}']);
    let pods: KubernetesObject[] = [];
    const lacking = (): KubernetesObject[] =>
      this.ofKind('Deployment', 'StatefulSet', 'CronJob').filter(
        (each) => pods.filter((pod) => isPlaced(pod) && ownerOf(pod) === ownerOf(each)).length < this.wantedPods(each),
      );
    await eventually(() => {
      pods = this.live('/api/v1', 'pods');
      return lacking().length === 0;
    });
    // Autoscalers have changed `replicas`.
    const scaled = new Map(this.live('/apis/apps/v1', 'deployments').map((each) => [at(each, 'metadata.uid'), each]));
    for (const each of this.ofKind('Deployment'))
      Object.assign(each.spec as object, { replicas: at(scaled.get(at(each, 'metadata.uid')), 'spec.replicas') });
    return {
      pods: pods.length,
      problems: lacking().map(({ kind, metadata }) => `${kind} ${metadata.name} lacks admitted and scheduled pods`),
    };
  }

  /** Removes the controllers, whose work would slow the next designs. */
  close(): void {
    for (const namespace of this.namespaces)
      this.plane?.kubectl(['delete', 'hpa,deployments,replicasets,pdb', '--all', '--wait=false', '-n', namespace]);
  }

  private wantedPods(workload: KubernetesObject): number {
    const autoscaler = this.ofKind('HorizontalPodAutoscaler').find((each) => ownerOf(each) === ownerOf(workload));
    return Number(at(autoscaler, 'spec.minReplicas') ?? at(workload, 'spec.replicas') ?? 1);
  }

  private ofKind(...kinds: string[]): KubernetesObject[] {
    return this.objects.filter(({ kind }) => kinds.includes(kind));
  }

  private live(api: string, type: string): KubernetesObject[] {
    return [...this.namespaces].flatMap((namespace) => this.plane?.list(`${api}/namespaces/${namespace}/${type}`) ?? []);
  }

  /** Sends only the objects whose text has changed, which saves most of the time. */
  private apply(exported: Exported, secret?: string): Harm[] {
    const texts = this.write(exported).flatMap((folder) => this.plane?.kubectl(['kustomize', folder]).split(/^---\n/m) ?? []);
    const changed = texts.filter((text) => !this.applied.has(text));
    if (this.plane && changed.length > 0) {
      const { output, error } = this.plane.attempt([...APPLY, '-f', '-'], changed.join('---\n'));
      this.isRefused = error !== null;
      if (error !== null)
        return [
          {
            owner: '',
            text: `refused: ${error
              .replace(/^Warning.*/gm, '')
              .replace(/\s+/g, ' ')
              .slice(0, 300)}`,
            needs: null,
          },
        ];
      for (const [index, object] of itemsIn(output).entries()) this.applied.set(changed[index]!, object);
    }
    const before = this.objects;
    this.applied = new Map(texts.map((text) => [text, this.applied.get(text)!]));
    this.objects = [...this.applied.values()];
    return harmsBetween(before, this.objects, secret);
  }

  /** Writes the files and fills the examples. Returns the folder of each kustomization. */
  private write({ files, kept }: Exported): string[] {
    return files.flatMap(({ path: name, text }) => {
      const file = path.join(this.folder, name.replace(/\.example$/, ''));
      mkdirSync(path.dirname(file), { recursive: true });
      if (!name.endsWith('kustomization.yaml')) {
        writeFileSync(
          file,
          text.replace(/^(\w+)=$/gm, (line, key) => `${line}${key === this.changedKey ? 'second' : 'first'}`),
        );
        return [];
      }
      const namespace = `${path.basename(this.folder)}-${name.includes('/') ? path.dirname(name).replaceAll('/', '-') : kept?.clusters?.[0]}`;
      this.namespaces.add(namespace);
      writeFileSync(file, text.replace(/^namespace: .*/m, `namespace: ${namespace}`));
      return path.dirname(file);
    });
  }

  /** Runs the deletions that the export has printed. */
  private deleteLeftovers({ warnings }: Exported): void {
    const objects = warnings.flatMap(
      ({ message }) => /`kubectl delete -n \S+ --ignore-not-found ([^`]+)`/.exec(message)?.[1]?.split(' ') ?? [],
    );
    for (const namespace of objects.length > 0 ? this.namespaces : [])
      this.plane?.kubectl(['delete', '-n', namespace, '--ignore-not-found', '--wait=false', ...objects]);
  }
}

function addressOf(object: KubernetesObject): string[] {
  return [object.metadata.name, '-n', String(at(object, 'metadata.namespace'))];
}

function ownerOf(object: KubernetesObject): string {
  return `${String(at(object, 'metadata.namespace'))} ${object.metadata.labels?.['app.kubernetes.io/name']}`;
}

/** No volume is provisioned here, so a pod with a claim gets no node. */
function isPlaced({ spec }: KubernetesObject): boolean {
  return at(spec, 'nodeName') !== undefined || JSON.stringify(spec).includes('persistentVolumeClaim');
}
