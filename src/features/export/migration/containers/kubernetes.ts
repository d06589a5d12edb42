// The migration of a Kubernetes folder.
import { isSet } from '../../../../catalogue/contracts/stated-values.js';
import type { Part, Workload } from '../../../../catalogue/plan/types.js';
import { isKind } from '../../../../model/index.js';
import { deploymentName } from '../../output/environment.js';
import { variableName } from '../../programs/application/contract.js';
import { isVolume } from '../../programs/software.js';
import type { TargetExport } from '../../targets/exporter.js';
import { addsPods } from '../../targets/kubernetes/additions.js';
import { inventoryOf, type AppliedText } from '../../targets/kubernetes/inventory.js';
import { ACCESS } from '../../targets/kubernetes/policies.js';
import { startName } from '../../targets/kubernetes/schedule.js';
import { OWN_NAMES } from '../../targets/kubernetes/second-apply.js';
import { MONITORS } from '../../targets/kubernetes/site.js';
import { engineOfComponent } from '../../../../catalogue/kinds/engine-registry.js';
import type { MigratePart, MigrationStep } from '../contract.js';
import { offerProperty } from '../offers.js';
import type { OldFolder } from '../old-folder.js';
import { hasEntry, planFolder, recordSingleRuns } from './folder.js';
import { hadTerm, listProgramSteps, listUrlSteps, type ProgramFolder } from './programs.js';

/** The name for the only cluster of a folder that has recorded none. The next export replaces it by that of the region. */
const ONLY_CLUSTER = 'nowhere';

interface KubernetesFolder extends ProgramFolder {
  readonly objects: readonly AppliedText[];
  /** True if today's export has a file of that name. */
  readonly isBuilt: (name: string) => boolean;
}

export const migrateKubernetes: MigratePart = (old, kept, { design, decisions }) => {
  const clusters = old.kept.clusters ?? findClusters(old);
  const objects = inventoryOf(old.texts, clusters, deploymentName(design));
  const types = new Map(objects.flatMap(({ owner, text }) => kindIn(text).map((kind) => [owner, kind] as const)));
  for (const cluster of clusters.length > 1 ? clusters : []) types.set(cluster, 'region');
  const folder = planFolder(old, design, { types, typeOf: ({ kind }) => kind }, OWN_NAMES);
  const wasSingle = (schedule: Part): boolean =>
    objects.some(
      ({ name, owner, text }) => /^ {2}suspend: true$/m.test(text) && [schedule.name, startName(owner, schedule)].includes(name),
    );
  const isStandIn = ({ id }: Part): boolean => decisions.standIns === true && folder.plan.workloads.get(id)?.program.image === null;
  const wasExported = (part: Part): boolean => hasFile(old.paths, part.name) && !isStandIn(part);
  return {
    kept: {
      ...kept,
      components: folder.components,
      clusters,
      namespace: old.kept.namespace ?? objects[0]?.namespace ?? deploymentName(design),
      // An object of an unrecorded cluster has an empty second field.
      lost: (old.kept.lost ?? []).map((entry) => entry.replaceAll(/(?<=(?:^| )[^/ ]+\/)(?=\/)/g, clusters[0] ?? ONLY_CLUSTER)),
      fixed: (old.kept.extras ?? []).filter((entry) => entry.endsWith('=replicas')),
      sensitive: recordSingleRuns(folder, wasSingle),
    },
    review: (built: TargetExport) => {
      const paths = built.files.map(({ path }) => path);
      return listSteps({ ...folder, objects, wasExported, isBuilt: (name) => hasFile(paths, name) });
    },
  };
};

function hasFile(paths: readonly string[], name: string): boolean {
  return paths.some((path) => `/${path}`.endsWith(`/${name}.yaml`));
}

function kindIn(text: string): string[] {
  return /^ {4}app\.kubernetes\.io\/component: (.+)$/m.exec(text)?.slice(1) ?? [];
}

/** Outdated folders can remain, but the README names only the current ones. */
function findClusters({ texts }: OldFolder): string[] {
  const readme = texts.get('README.md') ?? '';
  const folders = [...texts.keys()].flatMap((path) => /^([a-z0-9-]+)\/kustomization\.yaml$/.exec(path)?.slice(1) ?? []);
  const regions = folders.filter((region) => readme.includes(`\` | ${region} |`));
  if (regions.length > 1) return regions;
  return texts.has('kustomization.yaml') ? [ONLY_CLUSTER] : [];
}

function listSteps(folder: KubernetesFolder): MigrationStep[] {
  const { parts, stores, workloads } = folder.plan;
  return [
    ...folder.renames,
    ...[...stores.values()].flatMap((store) => listStoreSteps(folder, store)),
    ...listProgramSteps(folder),
    ...[...workloads.values()].flatMap((workload) => [...listPodSteps(folder, workload), ...listUrlSteps(folder, workload)]),
    ...[...parts.values()].flatMap((part) => listPartSteps(folder, part)),
    ...listFolderSteps(folder).map((message) => ({ component: folder.plan.architecture.name, message })),
  ];
}

function listStoreSteps(folder: KubernetesFolder, store: Part): MigrationStep[] {
  const { old, wasExported, isBuilt } = folder;
  const { id, name, component } = store;
  // Version 0.1 ran each store as one pod, and had no PodMonitors. A cache still is one pod.
  const wasPod = hasEntry(old.kept.extras, store, 'pod') ?? !hasFile(old.paths, MONITORS);
  if (wasPod && wasExported(store) && engineOfComponent(component)?.kubernetes !== 'pod') return [describeSinglePod(store)];
  if (!isBuilt(name)) return [];
  const address = `${variableName(name, 'ADDRESS')}=`;
  const hadAddress = [...old.texts].some(([path, text]) => path.endsWith('secrets.env.example') && text.split('\n').includes(address));
  if (hasEntry(old.kept.extras, store, 'outside') ?? hadAddress)
    return [
      {
        component: id,
        message: 'It ran outside the cluster, and its callers now get a new, empty store inside.',
        loss: { protection: 'The store outside keeps its data.', migration: 'Otherwise copy the data after the apply.' },
        ...offerProperty(component, 'managed', 'on'),
      },
    ];
  if (!wasExported(store) || hasEntry(old.kept.sizes, store, 'size') === false) return [];
  return [
    { component: id, message: 'Its pods now have the size of its machines, which can restart them. For another size, write `instance`.' },
  ];
}

function describeSinglePod({ id, name, component, isExisting }: Part): MigrationStep {
  if (isExisting)
    return {
      component: id,
      message: `Its single pod is now yours. Before you apply, add a NetworkPolicy of another name than \`${name}\` that admits its callers. If the pod runs as root, patch the namespace to the Pod Security Standard \`baseline\`.`,
    };
  return {
    component: id,
    message: 'It ran as a single pod, and its callers now get a new, empty store.',
    loss: {
      protection: '`kubectl apply` deletes neither the pod nor its volume.',
      migration: `Otherwise dump its data, delete the workload and the Service \`${name}\`, apply, and restore the data.`,
    },
    ...offerProperty(component, 'existing', 'on'),
  };
}

function listPodSteps(folder: KubernetesFolder, workload: Workload): MigrationStep[] {
  const { id, component, runs, probes, program, links } = workload;
  const steps: MigrationStep[] = [];
  if (links.some(({ variables }) => variables.length > 0) && hadTerm(folder, workload, 'variables'))
    steps.push({
      component: id,
      message: 'It now gets the names, endpoints and regions of its stores as variables. Check that none replaces one of yours.',
    });
  const hasNoPort = runs === 'consumer' && !isSet(component, 'port') && !probes.liveness;
  if (hasNoPort && hadTerm(folder, workload, 'port'))
    steps.push({
      component: id,
      message: 'It loses its probes and its Service, because it only consumes messages.',
      needsConsent: true,
      ...offerProperty(component, 'port', String(program.port)),
    });
  return steps;
}

function listPartSteps(folder: KubernetesFolder, part: Part): MigrationStep[] {
  const { old, plan, objects, isBuilt } = folder;
  const { id, name, component, targets } = part;
  const step = (message: string): MigrationStep[] => [{ component: id, message }];
  if (isKind(component, 'schedule')) {
    const sendsRequests = targets.some((to) => plan.workloads.get(to)?.runs !== 'job');
    return sendsRequests && hadTerm(folder, part, 'header') ? step('Its requests now have the header `X-Schedule`.') : [];
  }
  if (objects.some(({ owner, type }) => owner === name && type === 'ingress.networking.k8s.io'))
    return step(
      `A Gateway with another address replaces its Ingress, which the new network policies block. Before you apply, run \`kubectl label namespace ingress-nginx ${ACCESS.gateway}=true\`. Then move your DNS records.`,
    );
  const isAdded = old.kept.extras === undefined && (addsPods(component) || (isVolume(component) && isBuilt(name)));
  return isAdded
    ? step('The folder lacked it, and now adds it, without data. If you have deployed your own, compare both before you apply.')
    : [];
}

function listFolderSteps({ old, isBuilt }: KubernetesFolder): string[] {
  const { extras, clusters, contract } = old.kept;
  const hadOneSecret = clusters ? extras?.includes('passwords=shared') : old.paths.some((path) => path.endsWith('secrets.env.example'));
  const hadMonitors = contract ? extras?.includes('monitors=all') : hasFile(old.paths, MONITORS);
  const messages: string[] = [];
  if (hadOneSecret) messages.push('Each key of `secrets.env` now has a Secret of its own. The apply restarts the pods that read one.');
  if (hadMonitors && !isBuilt(MONITORS))
    messages.push('The folder loses its PodMonitors, because the design has no monitoring. To keep them, add a `prometheus`.');
  return messages;
}
