// Both `cores` and `concurrency` size a server. The lower of the two counts, so an update does not mix them.
import type { Item } from './outline.js';

const SERVER = /^(?:app_server|web_server|worker)$/;

const RIVALS: ReadonlyMap<string, string> = new Map([
  ['cores', 'concurrency'],
  ['concurrency', 'cores'],
]);

/** The other word for the size of a server, if a person has written or changed it. `before` has the properties of the last import. */
export function editedRival<T extends Item>(kind: string, key: string, before: readonly T[], present: readonly T[]): T | undefined {
  const rival = SERVER.test(kind) ? present.find((each) => each.key === RIVALS.get(key)) : undefined;
  return before.some(({ code }) => code === rival?.code) ? undefined : rival;
}
