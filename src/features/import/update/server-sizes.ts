// Earlier releases sized a server with `concurrency`. Beside `cores`, the lower of the two counts, so an update does not mix them.
import { outlineOf, type Item } from './outline.js';

const SERVER = /^(?:app_server|web_server|worker)$/;

const RIVALS: ReadonlyMap<string, string> = new Map([
  ['cores', 'concurrency'],
  ['concurrency', 'cores'],
]);

/** True when an update goes on writing `concurrency`: the design has it, and its last import had none of the words that replace it. */
export function keepsConcurrency(imported: string | undefined, design: string): boolean {
  const earlier = imported ?? design;
  return !states(earlier, ['cores', 'event_loop']) && [earlier, design].some((text) => states(text, ['concurrency']));
}

/** The other word for the size of a server, if a person has written or changed it. `before` has the properties of the last import. */
export function editedRival<T extends Item>(kind: string, key: string, before: readonly T[], present: readonly T[]): T | undefined {
  const rival = SERVER.test(kind) ? present.find((each) => each.key === RIVALS.get(key)) : undefined;
  return before.some(({ code }) => code === rival?.code) ? undefined : rival;
}

/** True when a server or an environment has one of the properties. An assumed `event_loop` is a default, and replaces no `concurrency`. */
function states(design: string, names: readonly string[]): boolean {
  return [...outlineOf(design.replaceAll('event_loop: assumed on', '')).values()].some(({ word, code, properties }) =>
    word === 'environment'
      ? names.some((name) => code.includes(`${name}:`))
      : SERVER.test(word) && properties.some(({ key }) => names.includes(key)),
  );
}
