import { type Architecture, withoutStandbys, withoutServices } from '../../../../model/index.js';
import { neutralPlan } from '../../../../catalogue/plan/index.js';
import { NO_PREVIOUS_EXPORT } from '../../../../catalogue/plan-parts/previous-export.js';
import { Clusters } from './clusters.js';
import { addComponents } from './components.js';
import { deploymentOf } from './deployed.js';
import { addEntries, closedEntries } from './entries.js';
import { protectsInClusters } from './protections.js';
import { containerGuestNotes, playedPart, withUnbuilt } from '../../programs/guests.js';
import { readme } from './readme.js';
import { addSchedules } from './schedules.js';
import { afterLastExport, type KubernetesExport } from './second-apply.js';
import { siteFiles } from './site.js';
import { sitesOf } from './sites.js';
import { standInFolder } from './stand-ins.js';
import type { Exporter } from '../exporter.js';
import type { StandInFiles } from '../../programs/stand-in/index.js';
import { listSupportNotes } from '../../output/support-notes.js';

/** Exports a design as Kubernetes manifests with a kustomization. Each region is a cluster with its own folder. */
export const kubernetesExporter: Exporter = (architecture, { previous, decisions, standInFiles }) =>
  afterLastExport(withoutServices(withoutStandbys(architecture)), previous, decisions, (design, earlier, names) =>
    manifestsOf(design, new Clusters(neutralPlan(playedPart(design), names), earlier, decisions.standIns === true), standInFiles),
  );

function manifestsOf(design: Architecture, clusters: Clusters, standInFiles?: StandInFiles): KubernetesExport {
  const { plan, earlier, notes, noted, warnings, note } = clusters;
  const { architecture } = plan;
  const { namespace } = earlier;
  for (const each of containerGuestNotes(
    design,
    'Its pods run on any node with room for their requests, which can take more nodes than the design has.',
  ))
    note(each.component, each, each.warning, each.harm);
  addComponents(clusters);
  addEntries(clusters);
  addSchedules(clusters);
  for (const each of listSupportNotes(architecture, 'kubernetes')) note(each.component, each);
  const sites = sitesOf(clusters);
  if (sites.length === 0) {
    return { files: [], notes: [...notes, `${architecture.name}: No component runs in a cluster, so nothing is exported.`] };
  }
  const closed = closedEntries(clusters);
  const standIns = standInFiles ? standInFolder(clusters, standInFiles) : [];
  return {
    protects: protectsInClusters(architecture, sites),
    deployment: () => withUnbuilt(deploymentOf(clusters), design),
    files: [
      ...sites.flatMap((site) => siteFiles(site, namespace)),
      ...standIns,
      { path: 'README.md', text: readme(architecture, sites, notes, namespace) },
    ],
    notes: [
      ...earlier.newSecrets(sites).map((each) => `${architecture.name}: ${each}`),
      ...closed.map(({ component, message }) => `${component}: ${message}`),
      ...notes,
    ],
    noted,
    warnings: [...closed, ...warnings],
    kept: {
      ...NO_PREVIOUS_EXPORT,
      fixed: earlier.fixed,
      clusters: sites.map(({ region }) => region),
    },
  };
}
