import type { Architecture } from '../../model/index.js';
import { BASE_ENVIRONMENT, environmentKey } from '../plan-parts/environment-names.js';
import { kebab, PROJECT_LENGTH, shorten, slug } from '../plan-parts/names.js';
import type { PlanNote } from '../plan-parts/note.js';
import type { PreviousExport } from '../plan-parts/previous-export.js';

type Note = (component: string, message: string, warning?: PlanNote['warning']) => void;

/** The prefix of resource names. It stays the same as in the previous export, because AWS would replace nearly every resource otherwise. */
export function projectName(architecture: Architecture, kept: PreviousExport, note: Note): string {
  const { name } = architecture;
  // AWS rejects load balancers whose names start with `internal-`.
  const allowed = slug(`${name} ${kept.system ?? ''}`).replace(/^(?=internal(?:_|$))/, 'x_');
  const current = kebab(shorten(allowed, PROJECT_LENGTH.full));
  const previous = kept.project ?? current;
  if (previous !== current)
    note(
      name,
      `Its names on AWS begin with \`${previous}\`, as in the last export, so that no resource is replaced. To replace all resources, delete .spandrel.json.`,
    );
  return previous;
}

/** The environment in resource names. Null for the base design. It stays the same as in the previous export, like the prefix. */
export function environmentName(architecture: Architecture, kept: PreviousExport, note: Note): string | null {
  const { name, environment, environments = [] } = architecture;
  if (environment === undefined) return kept.environment ?? null;
  // A folder with names and without an environment was that of the base design.
  const key = kept.environment ?? (kept.project === null ? environmentKey(environment, architecture) : BASE_ENVIRONMENT);
  if (key !== environment) note(name, `Resource names have \`${key}\` for the environment ${environment}.`);
  const twin = environments.find((each) => each.name !== environment && environmentKey(each.name, architecture) === key);
  if (twin) {
    const message = `A new export of the environment ${twin.name} gets the same resource names. Rename it, or deploy it to another account.`;
    note(name, message, 'action');
  }
  return key;
}
