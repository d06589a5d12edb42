// Compose names a volume after its project and its service, so both keep their names.
import type { Architecture } from '../../../../model/index.js';
import { kebab, slug } from '../../../../catalogue/plan-parts/names.js';
import type { PlanNote } from '../../../../catalogue/plan-parts/note.js';
import { NO_PREVIOUS_EXPORT, type PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import { deploymentName } from '../../output/environment.js';
import type { ExportFile } from '../../output/files.js';
import { hostNames } from '../../programs/host-names.js';
import type { Protects } from '../../protections/stated.js';
import { keptIn, textsIn } from '../../folder/manifest.js';
import type { Deployment } from '../../../../catalogue/plan/deployed-design.js';
import type { Decisions } from '../../edits/decisions.js';
import type { DataLoss } from '../../edits/data-loss.js';

export const PROJECT_FILE = 'docker-compose.yml';

export interface ComposeNames {
  readonly projectName: string;
  /** By the ID of the component. */
  readonly hosts: ReadonlyMap<string, string>;
}

export interface ComposeExport {
  readonly files: ExportFile[];
  readonly notes: string[];
  readonly noted?: readonly PlanNote[];
  readonly warnings?: PlanNote[];
  readonly losses?: DataLoss[];
  readonly kept?: PreviousExport;
  readonly protects?: Protects;
  readonly deployment?: () => Deployment;
}

/** Builds a project with the names of the last export, and reports the volumes that it no longer reads. */
export function withKeptNames(
  architecture: Architecture,
  manifest: string | null,
  { acceptLoss = [], notDeployed = [] }: Decisions,
  build: (architecture: Architecture, names: ComposeNames) => ComposeExport,
): ComposeExport {
  const text = textsIn(manifest).get(PROJECT_FILE) ?? '';
  const previous = keptIn(manifest).components;
  const projectName = /^name: ([a-z0-9-]+)$/m.exec(text)?.[1] ?? deploymentName(architecture);
  const { names, components, renamed } = hostNames(architecture, previous);
  const built = build(architecture, { projectName, hosts: names });
  const mounted = new Map(
    volumesIn(built.files.find(({ path }) => path === PROJECT_FILE)?.text ?? '').map(({ name, type }) => [name, type]),
  );
  const idOf = (name: string): string => previous.find(({ key }) => kebab(key) === name)?.id ?? slug(name);
  const open = (keptIn(manifest).lost ?? []).map((entry) => entry.split(' ')).map(([name = '', type = '']) => ({ name, type }));
  const lost = [...open, ...volumesIn(text)].filter(
    ({ name, type }) => mounted.get(name) !== type && ![...acceptLoss, ...notDeployed].includes(idOf(name)),
  );
  return {
    ...built,
    notes: [...renamed.map(({ component, message }) => `${component}: ${message}`), ...built.notes],
    losses: [...new Set(lost.map(({ name }) => name))].map((name) => ({
      component: idOf(name),
      message: mounted.has(name)
        ? `Its volume \`${name}\` has the files of other software.`
        : `No service mounts its volume \`${name}\` any more.`,
      protection: 'The files stay until you remove the volume.',
      migration: 'Dump the data before you start the new services. To rename stores, change one name in each export.',
    })),
    kept: { ...NO_PREVIOUS_EXPORT, components, lost: lost.map(({ name, type }) => `${name} ${type}`) },
  };
}

/** The volumes of components in an exported project, each with the image of the service of its name. File and block storage have none. */
export function volumesIn(project: string): { readonly name: string; readonly type: string }[] {
  const [services = '', volumes = ''] = project.split(/^volumes:$/m);
  return [...volumes.matchAll(/^ {2}"?([a-z][a-z0-9]*(?:-[a-z0-9]+)*)"?:/gm)].map(([, name = '']) => {
    const text = new RegExp(`^ {2}"?${name}"?:\\n(?: {4}.*\\n)*`, 'm').exec(services)?.[0] ?? '';
    return { name, type: /image: ([^:\n]+)/.exec(text)?.[1] ?? '' };
  });
}
