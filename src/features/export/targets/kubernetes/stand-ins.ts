import type { Component } from '../../../../model/index.js';
import type { ExportFile } from '../../output/files.js';
import type { StandInFiles } from '../../programs/stand-in/index.js';
import { STAND_IN } from '../../programs/stand-in/layout.js';
import { standInVariables } from '../../programs/stand-in/workloads.js';
import { clientOf } from '../../programs/stand-in/clients.js';
import type { Clusters } from './clusters.js';
import type { Workload } from './workload.js';

/** No component has two hyphens in a row in its name. */
const IMAGE = 'stand--in';

export function asStandIn(workload: Workload, component: Component): Workload {
  return {
    ...workload,
    image: IMAGE,
    designedImage: `registry.example.com/${STAND_IN.folder}:1.0.0`,
    args: [],
    environment: { ...workload.environment, ...standInVariables(component) },
  };
}

/** True for a callee that a stand-in imitates. It gets neither its address nor a network policy for it. */
export function isImitated({ plan }: Clusters, id: string): boolean {
  const part = plan.parts.get(id);
  return !part || clientOf(part.component, plan.architecture, 'kubernetes') === undefined;
}

export function standInFolder(clusters: Clusters, standInFiles: StandInFiles): ExportFile[] {
  const { architecture, parts, entries } = clusters.plan;
  if (![...clusters.workloads.values()].some(({ image }) => image === IMAGE)) return [];
  // A load balancer in front of several Services has no address inside the cluster.
  const isReached = (id: string): boolean => !isImitated(clusters, id) && (!entries.has(id) || clusters.behind(id).length === 1);
  const { files, notes } = standInFiles(architecture, {
    platform: 'kubernetes',
    prefixOf: (id) => (isReached(id) ? parts.get(id)?.name : undefined),
  });
  for (const note of notes) clusters.note(note.component, note);
  clusters.note(
    architecture.name,
    `Build the folder \`${STAND_IN.folder}\` as an image, push it, and run \`kustomize edit set image ${IMAGE}=IMAGE\`. Repeat this with a new tag after each export.`,
    'step',
  );
  return files;
}
