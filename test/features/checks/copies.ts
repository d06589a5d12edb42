import { design } from '../../catalogue/kinds/design.js';

/** Adds a suffix to all names of a design, so that several copies fit into one file. Quoted texts and units of rates stay. */
export async function renamed(text: string, suffix: string): Promise<string> {
  return (await renamer(text))(suffix);
}

async function renamer(text: string): Promise<(suffix: string) => string> {
  const { components, flows, scenarios } = await design(text);
  const own = components.filter(({ parent }) => parent === null);
  const names = [...own, ...flows, ...scenarios].map(({ name }) => name);
  if (names.length === 0) return () => text;
  const word = new RegExp(`"[^"]*"|(?<![\\w/.$-])(?:${[...new Set(names)].join('|')})(?![\\w-])`, 'g');
  return (suffix) => text.replace(word, (each) => (each.startsWith('"') ? each : each + suffix));
}

/** True when several copies of a text fit into one file. A kind can be declared only once. */
export function canBeCopied(text: string): boolean {
  return !/\bkind\b|\barchitecture\b/.test(text);
}

export async function copies(text: string, count: number): Promise<string> {
  const withSuffix = await renamer(text);
  return Array.from({ length: count }, (_, index) => withSuffix(`_${index}`)).join('\n');
}
