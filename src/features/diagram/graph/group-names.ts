import type { DiagramGraph, DiagramNode } from './graph.js';
import { isCall, holdsData, titleOf } from './summary.js';

export function wordsOf(name: string): string[] {
  return name.split(/[_-]+|(?<=\p{Ll})(?=\p{Lu})/u).filter((word) => word !== '');
}

/** The words with which all names start: `fan_out` for `fan_out_queue` and `fan_out_worker`. */
export function commonStart(nodes: readonly DiagramNode[]): string {
  const [first = [], ...others] = nodes.map(({ name }) => wordsOf(name));
  const end = first.findIndex((word, at) => others.some((words) => words[at] !== word));
  return (end < 0 ? first : first.slice(0, end)).join('_');
}

/**
 * Names groups of components that call each other. The name is a word that half of the members have and few other cards. Without one, it is
 * the name of the lead: the member with the most calls in flows that is not a store. Metrics have no effect, so names stay while typing.
 */
export function groupNamer(
  { edges }: DiagramGraph,
  cards: readonly DiagramNode[],
): (members: readonly DiagramNode[], ending?: string) => { readonly name: string; readonly key: string } {
  const weights = new Map<string, number>();
  for (const { from, to, steps } of edges.filter(isCall))
    for (const id of [from, to]) weights.set(id, (weights.get(id) ?? 0) + (steps?.length ?? 1));
  const everywhere = wordCounts(cards);
  const weightOf = ({ id }: DiagramNode): number => weights.get(id) ?? 0;
  return (members, ending = 'group') => {
    const [lead] = [...members].sort((a, b) => Number(holdsData(a)) - Number(holdsData(b)) || weightOf(b) - weightOf(a));
    const [shared] = [...wordCounts(members)]
      .filter(([word, count]) => count > 1 && 2 * count >= members.length && 2 * count > (everywhere.get(word) ?? 0))
      .sort(([, a], [, b]) => b - a);
    return { name: shared?.[0] ?? `${lead ? titleOf(lead) : ''} ${ending}`, key: lead?.name ?? '' };
  };
}

function wordCounts(nodes: readonly DiagramNode[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { name } of nodes) for (const word of new Set(wordsOf(name))) counts.set(word, (counts.get(word) ?? 0) + 1);
  return counts;
}
