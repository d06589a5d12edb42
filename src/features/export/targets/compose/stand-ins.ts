import { standInFiles } from '../../programs/stand-in/index.js';
import { STAND_IN } from '../../programs/stand-in/layout.js';
import { isRunning, type Project } from './project.js';

/** The name has no registry and no owner, so no image of a stranger can have it. */
export function standInImage(projectName: string): string {
  return `${projectName}-stand-in`;
}

/** A service of its own builds the image. With `build` in the service of a program, Compose would give it the name in `…_IMAGE`. */
export function addStandIns(project: Project, image: string): void {
  const { architecture, plan, hostOf } = project;
  const prefixOf = (id: string): string | undefined =>
    isRunning(project, plan.parts.get(id)?.brokers ?? id) || Object.hasOwn(project.volumes, hostOf(id)) ? hostOf(id) : undefined;
  const { files, notes } = standInFiles(architecture, { platform: 'containers', prefixOf });
  if (files.length === 0) return;
  project.files.push(...files);
  project.services['stand-in--image'] = { image, build: `./${STAND_IN.folder}`, pull_policy: 'build', deploy: { replicas: 0 } };
  for (const note of notes) project.note(note.component, note);
}
