import { withoutStandbys, withoutServices, type Architecture } from '../../../../model/index.js';
import { neutralPlan } from '../../../../catalogue/plan/index.js';
import { NO_PREVIOUS_EXPORT } from '../../../../catalogue/plan-parts/previous-export.js';
import { addLocalProcesses } from './local/index.js';
import { Notes } from '../../output/notes.js';
import { partHost } from '../../programs/software.js';
import { toolOf } from '../../programs/telemetry/site.js';
import { yaml } from '../../output/text.js';
import { addComponents, containersOf } from './components.js';
import { deploymentOf } from './deployed.js';
import { contractIn, keepMinio, keepsEarlier, keptOnVolumes } from './earlier-folder.js';
import { PROJECT_FILE, withKeptNames, type ComposeExport, type ComposeNames } from './kept-names.js';
import { KEEPS_PLACEHOLDERS, keepServices } from './placeholders.js';
import { containerGuestNotes, playedPart } from '../../programs/guests.js';
import { explaining } from '../../../../catalogue/plan-parts/note.js';
import { portOffsetOf, publishPorts } from './ports.js';
import { whenReady, type Project } from './project.js';
import { protectsInCompose } from './protections.js';
import { readme } from './readme.js';
import { addResources } from './resources.js';
import { addSchedules } from './schedules.js';
import { KEEPS_FEW, onOneMachine } from './size.js';
import { addSpark } from './spark.js';
import { addStandIns, standInImage } from './stand-ins.js';
import { addSignedAccess, addStorage } from './storage.js';
import { addTelemetry } from './telemetry.js';
import type { Exporter } from '../exporter.js';
import { listSupportNotes } from '../../output/support-notes.js';

/** Exports a design as a Docker Compose project for one machine, with real software for each component where it exists. */
export const composeExporter: Exporter = (architecture, { previous, decisions }) =>
  withKeptNames(withoutServices(withoutStandbys(architecture)), previous, decisions, (design, names, isTrial) =>
    projectFiles(design, previous, names, isTrial, decisions.shrink),
  );

/** A trial only shows which volumes some names give. It lacks the stand-ins, which compile the design, and the local processes. */
function projectFiles(
  design: Architecture,
  previous: string | null,
  { projectName, hosts }: ComposeNames,
  isTrial: boolean,
  shrink = 1,
): ComposeExport {
  const { notes, noted, warnings, note } = new Notes();
  const keepsFew = shrink === 1 && keepsEarlier(previous, KEEPS_FEW);
  for (const each of containerGuestNotes(design, 'Its containers run on this machine.'))
    note(each.component, explaining(each.properties ?? [], each.message), each.harm === 'data' ? each.warning : undefined, each.harm);
  const played = playedPart(design);
  const architecture = onOneMachine(played, shrink, keepsFew, note);
  for (const each of listSupportNotes(played, 'compose')) note(each.component, each);
  const plan = neutralPlan(architecture, hosts);
  const hasPlaceholders = keepsEarlier(previous, KEEPS_PLACEHOLDERS);
  const standIn = hasPlaceholders ? null : standInImage(projectName);
  const project: Project = {
    architecture,
    plan,
    contract: contractIn(previous, note),
    hasPlaceholders,
    containers: containersOf(plan, standIn, note),
    services: {},
    volumes: {},
    secrets: new Set(),
    derived: new Map(),
    files: [],
    hostOf: (id) => hosts.get(id) ?? '',
    note,
  };
  const { services, volumes, secrets, files } = project;
  const proxies = addComponents(project);
  if (Object.keys(services).length === 0) {
    return { files: [], notes: [...notes, `${architecture.name}: Compose has no software for any component, so nothing is exported.`] };
  }
  const ports = publishPorts(project);
  addStorage(project, addSpark(project));
  addSignedAccess(project, ports);
  if (!hasPlaceholders) addResources(project);
  addSchedules(project);
  if (!isTrial && standIn !== null) addStandIns(project, standIn);
  // Local processes have no receivers of telemetry, so they take their variables first.
  const remarks = isTrial || hasPlaceholders ? [] : addLocalProcesses(project, proxies, ports);
  keepMinio(project, previous);
  const onVolumes = keptOnVolumes(project, previous);
  if (architecture.components.some(toolOf)) {
    for (const [id, { exporter }] of project.containers)
      if (exporter) services[partHost(project.hostOf(id), 'exporter')] = { ...exporter, ...whenReady(project, [id]) };
    files.push(...addTelemetry(project, portOffsetOf(architecture), new Set(onVolumes.keys())));
  }
  if (hasPlaceholders) keepServices(project, previous);
  return {
    files: [
      {
        path: PROJECT_FILE,
        text: yaml({
          // Without a name, Compose names containers and volumes after the folder.
          ...(architecture.environment !== undefined && { name: projectName }),
          // Owners append their own services, where one that a newer version adds would conflict.
          services: { ...Object.fromEntries(Object.entries(services).filter(([host]) => /--(?:image|replicas)$/.test(host))), ...services },
          ...(Object.keys(volumes).length > 0 ? { volumes } : {}),
        }),
      },
      ...(secrets.size > 0 ? [{ path: '.env.example', text: [...secrets].map((name) => `${name}=\n`).join('') }] : []),
      ...files,
      { path: 'README.md', text: readme(project, ports, remarks, notes) },
    ],
    protects: protectsInCompose(proxies),
    deployment: () => deploymentOf(design, project, noted),
    notes,
    noted,
    warnings,
    kept: {
      ...NO_PREVIOUS_EXPORT,
      extras: [...onVolumes.values(), ...(keepsFew ? [KEEPS_FEW] : []), ...(hasPlaceholders ? [KEEPS_PLACEHOLDERS] : [])],
      contract: project.contract.entries(),
    },
  };
}
