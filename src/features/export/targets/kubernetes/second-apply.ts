// An export into the folder of an earlier one, which counts as applied.
import type { Architecture } from '../../../../model/index.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import type { PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import { isExisting } from '../../../../catalogue/contracts/existing.js';
import type { Deployment } from '../../../../catalogue/plan/deployed-design.js';
import { deploymentName } from '../../output/environment.js';
import type { ExportFile } from '../../output/files.js';
import { hostNames } from '../../programs/host-names.js';
import type { Protects } from '../../protections/stated.js';
import type { Decisions } from '../../edits/decisions.js';
import type { DataLoss } from '../../edits/data-loss.js';
import { EarlierFolder } from './earlier-folder.js';
import { inventoryOf, type AppliedText } from './inventory.js';
import { leftoversOf } from './leftovers.js';
import { interruptionsOf } from './interruptions.js';

/** Names of files and policies of the export itself. */
export const OWN_NAMES = ['namespace', 'kustomization', 'network_policies', 'pod_monitors', 'default_deny', 'names'];

export interface KubernetesExport {
  readonly files: ExportFile[];
  readonly notes: string[];
  readonly noted?: readonly PlanNote[];
  readonly warnings?: PlanNote[];
  readonly losses?: DataLoss[];
  readonly kept?: PreviousExport;
  readonly deployment?: () => Deployment;
  readonly protects?: Protects;
}

/** `names` has the name of each component by its ID. */
type Build = (architecture: Architecture, earlier: EarlierFolder, names: ReadonlyMap<string, string>) => KubernetesExport;

/** Builds manifests with the names of the last export, and reports the objects and the data that they leave behind. */
export function afterLastExport(architecture: Architecture, manifest: string | null, decisions: Decisions, build: Build): KubernetesExport {
  const namespace = deploymentName(architecture);
  const earlier = new EarlierFolder(manifest, namespace, decisions.notDeployed);
  const { names, components, renamed } = hostNames(architecture, earlier.kept.components, OWN_NAMES);
  const built = build(architecture, earlier, names);
  for (const component of architecture.components)
    if (isExisting(architecture, component)) earlier.announced.add(names.get(component.id) ?? '');
  const clusters = built.kept?.clusters ?? [];
  const objects = manifest === null ? [] : objectsIn(built);
  const { warnings, losses, kept } = leftoversOf(earlier, { objects, clusters, components }, decisions);
  const edits = [...warnings, ...interruptionsOf(earlier, objects, names), ...renamed];
  if (earlier.namespace !== namespace)
    edits.push({ component: architecture.name, message: `It keeps the namespace \`${earlier.namespace}\`, which has its data.` });
  return {
    ...built,
    notes: [...edits.map(({ component, message }) => `${component}: ${message}`), ...built.notes],
    warnings: [...(built.warnings ?? []), ...edits.filter(({ warning }) => warning)],
    losses,
    kept: { ...(built.kept ?? earlier.kept), ...kept, namespace: earlier.namespace, clusters },
  };
}

function objectsIn({ files, kept }: KubernetesExport): AppliedText[] {
  return inventoryOf(new Map(files.map(({ path, text }) => [path, text])), kept?.clusters ?? []);
}
