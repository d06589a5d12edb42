import type { Architecture } from '../../../model/index.js';
import { neutralPlan } from '../../../catalogue/plan/index.js';
import { NO_PREVIOUS_EXPORT } from '../../../catalogue/plan-parts/previous-export.js';
import type { Decisions } from '../edits/decisions.js';
import { Notes } from '../notes.js';
import { partHost } from '../software.js';
import { toolOf } from '../telemetry/site.js';
import { yaml } from '../text.js';
import { addComponents, containersOf } from './components.js';
import { contractIn, keepMinio, keptOnVolumes } from './earlier-folder.js';
import { PROJECT_FILE, withKeptNames, type ComposeExport, type ComposeNames } from './kept-names.js';
import { portOffsetOf, publishPorts } from './ports.js';
import { whenReady, type Project } from './project.js';
import { protectsInCompose } from './protections.js';
import { readme } from './readme.js';
import { addResources } from './resources.js';
import { addSchedules } from './schedules.js';
import { addSpark } from './spark.js';
import { addStorage } from './storage.js';
import { addTelemetry } from './telemetry.js';

/** Exports a design as a Docker Compose project for one machine, with real software for each component where it exists. */
export function composeFiles(architecture: Architecture, previous: string | null, decisions: Decisions = {}): ComposeExport {
  return withKeptNames(architecture, previous, decisions, (design, names) => projectFiles(design, previous, names));
}

function projectFiles(architecture: Architecture, previous: string | null, { projectName, hosts }: ComposeNames): ComposeExport {
  const plan = neutralPlan(architecture, hosts);
  const { notes, warnings, note } = new Notes();
  const project: Project = {
    architecture,
    plan,
    contract: contractIn(previous, note),
    containers: containersOf(plan, note),
    services: {},
    volumes: {},
    secrets: new Set(),
    files: [],
    hostOf: (id) => hosts.get(id) ?? '',
    note,
  };
  const { services, volumes, secrets, files } = project;
  const proxies = addComponents(project);
  if (Object.keys(services).length === 0) {
    return { files: [], notes: [...notes, `${architecture.name}: Compose has no software for any component, so nothing is exported.`] };
  }
  const rows = publishPorts(project);
  addStorage(project, addSpark(project));
  addResources(project);
  addSchedules(project);
  keepMinio(project, previous);
  const onVolumes = keptOnVolumes(project, previous);
  if (architecture.components.some(toolOf)) {
    for (const [id, { exporter }] of project.containers)
      if (exporter) services[partHost(project.hostOf(id), 'exporter')] = { ...exporter, ...whenReady(project, [id]) };
    files.push(...addTelemetry(project, portOffsetOf(architecture), new Set(onVolumes.keys())));
  }
  return {
    files: [
      {
        path: PROJECT_FILE,
        text: yaml({
          // Without a name, Compose names containers and volumes after the folder.
          ...(architecture.environment !== undefined && { name: projectName }),
          services,
          ...(Object.keys(volumes).length > 0 ? { volumes } : {}),
        }),
      },
      ...(secrets.size > 0 ? [{ path: '.env.example', text: [...secrets].map((name) => `${name}=\n`).join('') }] : []),
      ...files,
      { path: 'README.md', text: readme(project, rows, notes) },
    ],
    protects: protectsInCompose(proxies),
    notes,
    warnings,
    kept: { ...NO_PREVIOUS_EXPORT, extras: [...onVolumes.values()], contract: project.contract.entries() },
  };
}
