import { levelsOf, systemsIn, type DiagramGraph, type DiagramLevel } from '../../../features/diagram/index.js';
import { didYouMean } from '../did-you-mean.js';
import { CommandError } from '../host.js';
import type { DiagramOptions } from '../options.js';

/** The level or the system that the options name. It must exist in the graph. */
export function chosenLevel(
  graph: DiagramGraph,
  { level = 'components', system, view }: DiagramOptions,
  file: string,
): DiagramLevel | { readonly system: string } {
  const subject = view === undefined ? file : `the view ${view} of ${file}`;
  if (level === 'deployment' && !levelsOf(graph).includes(level))
    throw new CommandError(`${subject} has no components in a region, which --level deployment needs`);
  if (system === undefined) return level;
  const names = systemsIn(graph).flatMap((node) => node.system?.id ?? []);
  if (names.includes(system)) return { system };
  const known = names.length > 0 ? `it has ${names.join(', ')}` : 'it has none';
  throw new CommandError(`${subject} has no system ${system}${didYouMean(system, names) || `; ${known}`}`);
}
