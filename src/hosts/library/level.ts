import { levelsOf, systemsIn, type DiagramGraph, type DiagramLevel } from '../../features/diagram/index.js';
import { didYouMean } from './arguments.js';

/** The level or the system that the options of `draw` name. It must exist in the graph. */
export function chosenLevel(
  graph: DiagramGraph,
  level: DiagramLevel | undefined,
  system: string | undefined,
  design: string,
): DiagramLevel | { readonly system: string } {
  if (level === 'deployment' && !levelsOf(graph).includes(level))
    throw new RangeError(`${design} has no components in a region, which the level \`deployment\` needs`);
  if (system === undefined) return level ?? 'components';
  const names = systemsIn(graph).flatMap((node) => node.system?.id ?? []);
  if (!names.includes(system)) throw new RangeError(`${design} has no system ${system}${didYouMean(system, names)}`);
  return { system };
}
