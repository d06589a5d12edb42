import { withoutStandbys, withoutServices, type Architecture } from '../../../../model/index.js';
import { neutralPlan } from '../../../../catalogue/plan/index.js';
import { addLocalProcesses } from './local/index.js';
import { Notes } from '../../output/notes.js';
import { partHost } from '../../programs/software.js';
import { toolOf } from '../../programs/telemetry/site.js';
import { yaml } from '../../output/text.js';
import { addComponents, containersOf } from './components.js';
import { deploymentOf } from './deployed.js';
import { PROJECT_FILE, withKeptNames, type ComposeExport, type ComposeNames } from './kept-names.js';
import { containerGuestNotes, playedPart } from '../../programs/guests.js';
import { explaining } from '../../../../catalogue/plan-parts/note.js';
import { portOffsetOf, publishPorts } from './ports.js';
import { whenReady, type Project } from './project.js';
import { protectsInCompose } from './protections.js';
import { readme } from './readme.js';
import { addResources } from './resources.js';
import { addSchedules } from './schedules.js';
import { onOneMachine } from './size.js';
import { addSpark } from './spark.js';
import { addStandIns, standInImage } from './stand-ins.js';
import { addSignedAccess, addStorage } from './storage.js';
import { addTelemetry } from './telemetry.js';
import type { Exporter } from '../exporter.js';
import { listSupportNotes } from '../../output/support-notes.js';

/** Exports a design as a Docker Compose project for one machine, with real software for each component where it exists. */
export const composeExporter: Exporter = (architecture, { previous, decisions }) =>
  withKeptNames(withoutServices(withoutStandbys(architecture)), previous, decisions, (design, names) =>
    projectFiles(design, names, decisions.shrink),
  );

function projectFiles(design: Architecture, { projectName, hosts }: ComposeNames, shrink = 1): ComposeExport {
  const { notes, noted, warnings, note } = new Notes();
  for (const each of containerGuestNotes(design, 'Its containers run on this machine.'))
    note(each.component, explaining(each.properties ?? [], each.message), each.harm === 'data' ? each.warning : undefined, each.harm);
  const played = playedPart(design);
  const architecture = onOneMachine(played, shrink, note);
  for (const each of listSupportNotes(played, 'compose')) note(each.component, each);
  const plan = neutralPlan(architecture, hosts);
  const standIn = standInImage(projectName);
  const project: Project = {
    architecture,
    plan,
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
  addResources(project);
  addSchedules(project);
  addStandIns(project, standIn);
  // Local processes have no receivers of telemetry, so they take their variables first.
  const remarks = addLocalProcesses(project, proxies, ports);
  if (architecture.components.some(toolOf)) {
    for (const [id, { exporter }] of project.containers)
      if (exporter) services[partHost(project.hostOf(id), 'exporter')] = { ...exporter, ...whenReady(project, [id]) };
    files.push(...addTelemetry(project, portOffsetOf(architecture)));
  }
  return {
    files: [
      {
        path: PROJECT_FILE,
        text: yaml({
          // Without a name, Compose names containers and volumes after the folder.
          ...(architecture.environment !== undefined && { name: projectName }),
          // Owners append their own services, where one that an edit adds would conflict.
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
  };
}
