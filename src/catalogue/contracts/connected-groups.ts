import { memoiseByObject } from '../../base/index.js';
import { isKind, type Architecture, type Value } from '../../model/index.js';
import { callsIn } from './call-graph.js';

/** Groups the components that calls or properties connect. The result maps the id of a component to one id of its group. */
export const connectedGroups = memoiseByObject(({ components, flows, connections }: Architecture): ((id: string) => string) => {
  const parents = new Map(components.map(({ id }) => [id, id]));
  const rootOf = (id: string): string => {
    let root = id;
    for (let parent = parents.get(root); parent !== undefined && parent !== root; parent = parents.get(root)) {
      parents.set(root, parents.get(parent) ?? parent);
      root = parent;
    }
    return root;
  };
  // A region would connect everything.
  const regions = new Set(components.filter((each) => isKind(each, 'region')).map(({ id }) => id));
  const join = (one: string, other: Value | null | undefined): void => {
    if (typeof other === 'object' && other !== null) for (const each of Object.values(other) as Value[]) join(one, each);
    else if (typeof other === 'string' && parents.has(other) && !regions.has(other)) parents.set(rootOf(other), rootOf(one));
  };
  const calls = flows.flatMap((flow) => callsIn(flow));
  for (const { from, to } of [...calls, ...connections]) join(from, to);
  for (const { id, parent, container, written, properties } of components)
    join(id, [parent ?? '', container ?? '', ...written.flatMap(({ name }) => properties[name] ?? [])]);
  return rootOf;
});
