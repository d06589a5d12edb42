// The services in a folder of version 0.2 or earlier. Their owners have edited the lines around the placeholder images, and added what was missing.
import { textsIn } from '../../folder/manifest.js';
import { PROJECT_FILE } from './kept-names.js';
import type { Project } from './project.js';

export const KEEPS_PLACEHOLDERS = 'services=placeholders';

/** Notes the kept services, and leaves their variables in the order of the last export, because a moved line conflicts with an edit beside it. */
export function keepServices({ architecture, plan, services, note }: Project, manifest: string | null): void {
  const blocks = (textsIn(manifest).get(PROJECT_FILE) ?? '').split(/^ {2}(?=\S)/m);
  for (const { name } of plan.workloads.values()) {
    const service = services[name];
    const earlier: string[] = blocks.find((block) => block.startsWith(`${name}:`))?.match(/(?<=^ {6})\w+(?=:)/gm) ?? [];
    if (!service?.environment) continue;
    const variables = Object.entries(service.environment);
    const kept = earlier.flatMap((each) => variables.filter(([variable]) => variable === each));
    const added = variables.filter((each) => !kept.includes(each));
    // Owners add their variables at either end.
    services[name] = { ...service, environment: Object.fromEntries([...kept.slice(0, 1), ...added, ...kept.slice(1)]) };
  }
  note(
    architecture.name,
    `It keeps the services of an earlier export, where a program without an image is a placeholder. To get stand-ins, local processes, ports for replicas, and queues and tables with their variables, delete \`${KEEPS_PLACEHOLDERS}\` from .spandrel.json and export again.`,
  );
}
