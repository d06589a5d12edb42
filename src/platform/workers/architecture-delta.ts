import { isDeepEqual } from '../../base/deep-equal.js';
import type { Architecture, Component, Flow, KindDeclaration } from '../../model/index.js';
import { removePrototypes } from '../../model/value.js';

/** A list in a message. An element that the previous list contains is replaced by its index there. */
type ListDelta<T> = readonly (number | T)[];

/** The difference between an architecture and the previous one that was sent to the same thread. */
export interface ArchitectureDelta {
  readonly components: ListDelta<Component>;
  readonly flows: ListDelta<Flow>;
  readonly kinds: ListDelta<KindDeclaration>;
  readonly rest: Omit<Architecture, 'components' | 'flows' | 'catalogue'>;
}

/**
 * Encodes architectures for one thread. An edit leaves most components as the same objects (see `StatementCache` of the language), and each object is sent
 * once. Copying thousands of components takes as long as the rules do. Cached results about a component stay valid in the thread.
 */
export function deltaEncoder(): (architecture: Architecture) => ArchitectureDelta {
  const [components, flows, kinds] = [listEncoder<Component>(), listEncoder<Flow>(), listEncoder<KindDeclaration>()];
  return ({ components: ownComponents, flows: ownFlows, catalogue, ...rest }) => ({
    components: components(ownComponents),
    flows: flows(ownFlows),
    kinds: kinds(catalogue.kinds),
    rest,
  });
}

/** Decodes the deltas of one encoder, in the same order. */
export function deltaDecoder(): (delta: ArchitectureDelta) => Architecture {
  const [components, flows, kinds] = [listDecoder<Component>(), listDecoder<Flow>(), listDecoder<KindDeclaration>()];
  let catalogue: Architecture['catalogue'] = { kinds: [] };
  return (delta) => {
    const declared = kinds(delta.kinds);
    if (declared !== catalogue.kinds) catalogue = { kinds: declared };
    return { ...removePrototypes(delta.rest), catalogue, components: components(delta.components), flows: flows(delta.flows) };
  };
}

function listEncoder<T extends object>(): (list: readonly T[]) => ListDelta<T> {
  let indices = new Map<T, number>();
  return (list) => {
    const delta = list.map((each) => indices.get(each) ?? each);
    indices = new Map(list.map((each, index) => [each, index]));
    return delta;
  };
}

/** Returns the same object for an element that has not changed, also when the language has read it again, and the same list when no element has changed. */
function listDecoder<T extends object>(): (delta: ListDelta<T>) => readonly T[] {
  let previous: readonly T[] = [];
  return (delta) => {
    const list = delta.map((each, index) => {
      const known = previous[typeof each === 'number' ? each : index];
      if (typeof each !== 'number') return known && isDeepEqual(known, each) ? known : removePrototypes(each);
      if (!known) throw new Error('A delta does not belong to the architecture before it');
      return known;
    });
    if (list.length !== previous.length || list.some((each, index) => each !== previous[index])) previous = list;
    return previous;
  };
}
