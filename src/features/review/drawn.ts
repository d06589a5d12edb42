// The changes of boxes and relations. They change no behaviour, so they are notes and marks in the picture, and no edits.
import { shortList } from '../../base/index.js';
import { relationArrow, type Architecture, type Box, type Relation } from '../../model/index.js';
import type { DrawnChange } from './comparison.js';

/** `renamed` translates the id of a component of the old design. */
export function drawnChanges(before: Architecture, after: Architecture, renamed: (id: string) => string): DrawnChange[] {
  const boxes = ({ boxes: all = [] }: Architecture, nameOf: typeof renamed): Contents =>
    contentsOf(
      all,
      ({ id }) => id,
      (box: Box) => [box.title, box.shape, box.about, box.icon, box.tagged, ...[box.system, box.container].map((id) => id && nameOf(id))],
    );
  const relations = ({ relations: all = [] }: Architecture, nameOf: typeof renamed): Contents =>
    contentsOf(
      all,
      (each) => `${nameOf(each.from)} ${relationArrow(each)} ${nameOf(each.to)}`,
      ({ label, about, tagged }: Relation) => [label, about, tagged],
    );
  return [
    ...changesOf('box', boxes(before, renamed), boxes(after, String)),
    ...changesOf('relation', relations(before, renamed), relations(after, String)),
  ];
}

/** By name, a text that is equal for equal statements. */
type Contents = ReadonlyMap<string, string>;

function contentsOf<T>(parts: readonly T[], nameOf: (part: T) => string, valuesOf: (part: T) => readonly unknown[]): Contents {
  const textOf = (part: T): string => JSON.stringify(valuesOf(part));
  return new Map([...Map.groupBy(parts, nameOf)].map(([name, own]) => [name, own.map(textOf).sort().join()]));
}

function changesOf(subject: DrawnChange['subject'], before: Contents, after: Contents): DrawnChange[] {
  return [...new Set([...after.keys(), ...before.keys()])].flatMap((name): DrawnChange[] => {
    const [old, current] = [before.get(name), after.get(name)];
    return old === current ? [] : [{ subject, name, change: old === undefined ? 'added' : current === undefined ? 'removed' : 'changed' }];
  });
}

/** One sentence for each subject and type of change. */
export function drawnNotes(changes: readonly DrawnChange[]): string[] {
  return [...Map.groupBy(changes, ({ subject, change }) => `${subject} ${change}`).values()].flatMap(([first, ...others]) => {
    if (!first) return [];
    const names = shortList([first, ...others].map(({ name }) => `\`${name}\``));
    const subjects = first.subject === 'box' ? 'boxes' : 'relations';
    return `The ${others.length > 0 ? `${subjects} ${names} are` : `${first.subject} ${names} is`} ${first.change}.`;
  });
}
