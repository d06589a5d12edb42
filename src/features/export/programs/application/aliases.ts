// Variables start with the key of a callee. It differs from the callee's name when that is reserved or long.
import { slug } from '../../../../catalogue/plan-parts/names.js';
import { variableName } from './contract.js';

interface Callee {
  readonly id: string;
  /** The start of its generated variables. */
  readonly prefix: string;
}

/** The further name of each variable that lacks the name of its callee: `TASKS_URL` for `TASKS_2_URL`. An ambiguous name is left out. */
export function aliasesOf(names: readonly string[], callees: readonly Callee[]): Map<string, string> {
  const starts = callees
    .map(({ id, prefix }) => ({ given: variableName(prefix, ''), wanted: variableName(slug(id), '') }))
    .sort((a, b) => b.given.length - a.given.length);
  const taken = new Set(names);
  const aliases = new Map<string, string>();
  for (const name of names) {
    const own = starts.find(({ given }) => name.startsWith(given));
    if (!own) continue;
    const alias = own.wanted + name.slice(own.given.length);
    if (taken.has(alias) || starts.some(({ given, wanted }) => given !== own.given && [given, wanted].includes(own.wanted))) continue;
    taken.add(alias);
    aliases.set(name, alias);
  }
  return aliases;
}
