// The migration of a Compose folder.
import { imageParts } from '../../../../catalogue/contracts/program.js';
import type { Part } from '../../../../catalogue/plan/types.js';
import { isKind, type Component } from '../../../../model/index.js';
import { softwareOf } from '../../programs/software.js';
import { PROJECT_FILE, volumesIn } from '../../targets/compose/kept-names.js';
import type { MigratePart, MigrationStep } from '../contract.js';
import { hasEntry, planFolder, recordSingleRuns } from './folder.js';
import { hadTerm, listProgramSteps, type ProgramFolder } from './programs.js';

const STAYS_IN_VOLUME = 'The files stay until you remove the volume.';

export const migrateCompose: MigratePart = (old, kept, { design }) => {
  const project = old.texts.get(PROJECT_FILE) ?? '';
  const services = project.replaceAll('"', '').split(/^ {2}(?=\S)/m);
  const serviceOf = ({ name }: Part): string | undefined => services.find((each) => each.startsWith(`${name}:`));
  const volumes = new Map(volumesIn(project).map(({ name, type }) => [name, type]));
  const folder: ProgramFolder = {
    ...planFolder(old, design, { types: volumes, typeOf: imageWithVolume }),
    wasExported: (part) => (project === '' ? old.paths.includes(PROJECT_FILE) : serviceOf(part) !== undefined),
  };
  const wasSingle = (schedule: Part): boolean => {
    const start = old.texts.get(`schedules/${schedule.name}.sh`) ?? serviceOf(schedule);
    return start !== undefined && !/\bwhile\s+sleep\b/.test(start);
  };
  return {
    kept: { ...kept, components: folder.components, sensitive: recordSingleRuns(folder, wasSingle) },
    review: () => [
      ...folder.renames,
      ...[...folder.plan.parts.values()].filter(folder.wasExported).flatMap((part) => listDataSteps(folder, part, volumes.get(part.name))),
      ...listProgramSteps(folder),
      ...[...folder.plan.schedules.values()].flatMap((schedule) => listScheduleSteps(folder, schedule)),
      ...listServiceSteps(folder),
    ],
  };
};

function imageWithVolume(component: Component): string | null {
  const software = softwareOf(component, 'store');
  return software?.data ? (imageParts(software.image).name ?? null) : null;
}

/** `image` is that of the service with its volume. */
function listDataSteps({ old }: ProgramFolder, part: Part, image: string | undefined): MigrationStep[] {
  const { id, component } = part;
  if (image === 'minio/minio')
    return [
      {
        component: id,
        message: 'The Versity S3 Gateway replaces MinIO, and cannot read its files.',
        loss: {
          protection: STAYS_IN_VOLUME,
          migration:
            'Copy the objects out with `mc mirror`, remove the volume, start the new services, and copy them back. To stay with MinIO, move its `image`, `command` and `environment` into docker-compose.override.yml.',
        },
      },
    ];
  if (!['loki', 'jaeger', 'prometheus'].some((kind) => isKind(component, kind))) return [];
  const steps: MigrationStep[] = [];
  // Up to version 0.2, the export had neither `retention` nor `store`.
  if (old.kept.extras === undefined)
    steps.push({
      component: id,
      message: 'It now deletes the data that is older than its `retention`.',
      loss: { protection: 'Nothing stops this deletion after the start.', migration: 'To keep the data, write a longer `retention`.' },
    });
  if (component.properties.store !== undefined && hasEntry(old.kept.extras, part, 'volume') !== false)
    steps.push({
      component: id,
      message: 'It had its data on its volume, and now starts without data in its `store`.',
      loss: { protection: STAYS_IN_VOLUME, migration: 'To keep the data, remove its `store` from the design.' },
    });
  return steps;
}

/** Up to version 0.2, no schedule ran. Its jobs have a step of their own. */
function listScheduleSteps(folder: ProgramFolder, { id, targets }: Part): MigrationStep[] {
  const { workloads, entries } = folder.plan;
  const servers = targets.flatMap((to) => (workloads.get(to)?.runs === 'job' ? [] : (workloads.get(to) ?? entries.get(to) ?? [])));
  if (!servers.some((each) => hadTerm(folder, each, 'schedule'))) return [];
  return [{ component: id, message: 'It did not run, and now sends `POST /` to its targets at its times.', needsConsent: true }];
}

function listServiceSteps({ old, plan }: ProgramFolder): MigrationStep[] {
  const had = (entry: string): boolean => old.kept.contract === undefined || old.kept.extras?.includes(entry) === true;
  const workloads = [...plan.workloads.values()];
  const steps: MigrationStep[] = [];
  if (had('services=placeholders'))
    steps.push({
      component: plan.architecture.name,
      message:
        'A program without an image now runs a stand-in in place of the placeholder, and the project creates its queues and tables. If you have added `build` to a service, set its `…_IMAGE` in `.env`.',
    });
  for (const { id } of had('replicas=three') ? workloads.filter(({ replicas }) => replicas > 3) : [])
    steps.push({ component: id, message: 'Its limit of three replicas ends. If the machine is too small, export with `--shrink`.' });
  return steps;
}
