/** The comment before the heading of an imported design. */
const CAVEAT = /^\/\/ .*\n\n(?=\/\/ Imported by )/;

/** The caveat follows the sources, unless the user has edited or deleted it. */
export function updateCaveat(previous: string, design: string, current: string): string {
  const [before = '', after = ''] = [previous, current].map((text) => CAVEAT.exec(text)?.[0]);
  return previous !== '' && design.startsWith(before) ? after + design.slice(before.length) : design;
}
