import { parsePath } from '../../../../model/index.js';
import { isPortable, matchOf, type RequestMatch } from '../../../plan-parts/request-match.js';
import type { Destination, Note, Routed } from '../../../plan-parts/routing.js';

/** `proxy` is the rest of a path, and `p2` a parameter without a name. */
const USABLE = /^(?!proxy$|p\d+$)[\w-]+$/;

/** Names the path parameters as the flows of functions do. API Gateway rejects two names at one place of a path, so the first one counts. */
export function withParameterNames<D extends Destination>(targets: readonly Routed<D>[], note: Note): Routed<D>[] {
  const names = new Map<string, string>();
  const placeOf = ({ segments }: RequestMatch, index: number): string => JSON.stringify(segments.slice(0, index + 1));
  const namesOf = (match: RequestMatch): (string | null)[] => match.segments.map((_, index) => names.get(placeOf(match, index)) ?? null);
  for (const { flow, route } of targets.flatMap(({ readsParameters, calls }) => (readsParameters ? calls : []))) {
    const match = matchOf(route);
    if (!route || !match?.segments.includes(null)) continue;
    if (!isPortable(match)) {
      note(`The function of \`${flow}\` gets no \`pathParameters\`, because no route key can have its \`route\`.`, 'action');
      continue;
    }
    for (const [index, part] of parsePath(route.path).segments.slice(1).entries()) {
      if (part.type !== 'parameter') continue;
      const isFree = USABLE.test(part.name) && !namesOf(match).includes(part.name);
      const name = names.get(placeOf(match, index)) ?? (isFree ? part.name : `p${index + 1}`);
      names.set(placeOf(match, index), name);
      if (name !== part.name)
        note(
          `Part ${index + 1} of the path of \`${flow}\` is \`pathParameters.${name}\`, because a parameter needs one plain name of its own in all routes.`,
          'action',
        );
    }
  }
  return targets.map((target) => ({
    ...target,
    matches: target.matches.map((match) => (match.segments.includes(null) ? { ...match, names: namesOf(match) } : match)),
  }));
}
