import { shortList } from '../../base/index.js';
import { systemAt, systemsOf, type Architecture, type Scenario, type System } from '../../model/index.js';
import type { Names } from './canonical.js';
import type { Move } from './comparison.js';

/** The new names of systems that were renamed: they have the same components, after `translate`. */
export function renamedSystems(before: Architecture, after: Architecture, translate: Names['component']): ReadonlyMap<string, string> {
  const added = new Set((after.systems ?? []).filter(({ id }) => !systemAt(before, id)));
  const renamed = new Map<string, string>();
  for (const old of before.systems ?? []) {
    if (systemAt(after, old.id)) continue;
    const current = [...added].find((each) => membersText(each, (id) => id) === membersText(old, translate));
    if (current && added.delete(current)) renamed.set(old.id, current.id);
  }
  return renamed;
}

function membersText({ members }: System, translate: Names['component']): string {
  return members.map(translate).sort().join(', ');
}

/** The components that the faults of a scenario reach through systems. Null without such a fault. */
export function faultedMembers({ events }: Scenario, architecture: Architecture, names: Names): string | null {
  const systems = events.flatMap(({ target, other }) =>
    [target, other].flatMap((end) => systemAt(architecture, end?.component ?? null) ?? []),
  );
  const texts = new Set(systems.map((system) => `${names.component(system.id)} (${membersText(system, names.component)})`));
  return texts.size > 0 ? [...texts].sort().join(', ') : null;
}

/** The components whose innermost system has changed. A move changes no behaviour, so it is not an edit. */
export function movesOf(before: Architecture, after: Architecture, matched: ReadonlyMap<string, string>, names: Names): Move[] {
  if (!before.systems && !after.systems) return [];
  return [...matched].flatMap(([old, component]) => {
    const [was, is] = [systemsOf(before, old).at(-1), systemsOf(after, component).at(-1)];
    const move = { component, before: was ? names.component(was.id) : null, after: is?.id ?? null };
    return move.before === move.after ? [] : move;
  });
}

/** One sentence for the components that moved the same way. */
export function moveNotes(moves: readonly Move[]): string[] {
  const wayOf = ({ before, after }: Move): string => {
    if (after === null) return `out of the system \`${before ?? ''}\``;
    return before === null ? `into the system \`${after}\`` : `from the system \`${before}\` to \`${after}\``;
  };
  return [...Map.groupBy(moves, wayOf)].map(([way, own]) => `${shortList(own.map(({ component }) => `\`${component}\``))} moved ${way}.`);
}
