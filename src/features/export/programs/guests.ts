// The exports of a design with `runs_in`.
import { componentAt, viewAt, viewsOf } from '../../../catalogue/contracts/view.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import { builtPart, guestNotes, needsNoResource } from '../../../catalogue/plan/built-part.js';
import type { Deployment } from '../../../catalogue/plan/deployed-design.js';
import type { Architecture } from '../../../model/index.js';
import { solveOnDemand } from '../../../analysis/judge/index.js';
import { lazy } from '../../../base/index.js';

/** The part that containers run. A stand-in has no cache of its own, so it plays the solved share of misses. */
export function playedPart(design: Architecture): Architecture {
  const solved = lazy(() => solveOnDemand(design, { causes: false }));
  return builtPart(design, (cache) => 1 - (solved().components[cache]?.metrics.hit_ratio?.value ?? 0));
}

/** Returns the caches of the programs and the nodes of the cluster to the deployment of that part, as they are designed. */
export function withUnbuilt(deployment: Deployment, design: Architecture): Deployment {
  if (!design.components.some((each) => needsNoResource(each, design))) return deployment;
  const { architecture } = deployment;
  const components = design.components.map((each) => componentAt(architecture, each.id) ?? each);
  return { ...deployment, architecture: { ...architecture, components, flows: design.flows, connections: design.connections } };
}

/** The account of `runs_in` in a target whose stores are single containers. */
export function containerGuestNotes(design: Architecture, ofPods: string): PlanNote[] {
  const unsaved = viewsOf(design, 'message_queue').flatMap(({ id, runs_in: hostId }): PlanNote | [] => {
    const host = viewAt(design, hostId, 'cache');
    if (!host || host.persistence) return [];
    const message = `Its jobs are lost with each restart of \`${host.id}\`, which has no volume. \`persistence: on\` adds one.`;
    return { component: id, warning: 'action', harm: 'data', message };
  });
  return [...guestNotes(design, ofPods), ...unsaved];
}
