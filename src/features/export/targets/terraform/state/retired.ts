// Retains a store or key that leaves a call while its module still declares the resource, such as one topic of a cluster. `removed` accepts neither an
// instance nor a declared resource, so the instance first moves to an unused address of the root.
import { declares } from '../library.js';
import { addressIn } from '../root/call.js';
import type { Guarded, Root } from '../root/root.js';
import { GAP, movedBlock, removedBlock } from '../syntax/blocks.js';
import { comment, type Item } from '../syntax/hcl.js';

/** The ID of a call, its address, and the address of an instance in its module. */
type Instance = readonly [id: string, call: string, inner: string];

/** The blocks for `moved.tf`, and the entries for the next manifest. */
export function findRetired({ calls, guarded: all, folder }: Root): { items: Item[]; kept: string[] } {
  const byId = new Map(calls.map((each) => [each.id, each]));
  const guarded = all.flatMap(listInstances);
  const present = new Set(guarded.map(pathOf));
  const absent = (kind: 'guarded' | 'retired'): Instance[] =>
    folder
      .entries(kind)
      .map(([id = '', address = '', inner = '']): Instance => [id, byId.get(id)?.address ?? address, inner])
      .filter((each) => !present.has(pathOf(each)));
  // An undeclared resource has a block in `removed.tf`, and a variant moves to the current one.
  const left = absent('guarded').filter(([id, , inner]) => {
    const owner = byId.get(id);
    return owner && owner.variant === undefined && declares(owner.role, addressIn(inner));
  });
  const retired = [...new Map([...absent('retired'), ...left].map((each) => [pathOf(each), each])).values()];
  return {
    items: retired.flatMap(retirement),
    kept: [...guarded.map((each) => `guarded ${each.join(' ')}`), ...retired.map((each) => `retired ${each.join(' ')}`)],
  };
}

/** A store or key of a component, if it depends on a `count` or a `for_each`. */
function listInstances({ instance }: Guarded): Instance[] {
  if (!instance) return [];
  const [{ id, address, origin }, inner] = instance;
  return origin && inner !== addressIn(inner) ? [[id, address, inner]] : [];
}

function pathOf([, address, inner]: Instance): string {
  return `${address}.${inner}`;
}

function retirement(instance: Instance): Item[] {
  const [id, , inner] = instance;
  const [type = '', ...words] = inner.match(/[\w-]+/g) ?? [];
  // No label of a resource in the root has a dash.
  const unused = `${type}.${[id, ...words].join('-')}`;
  const reason = comment('This resource has left the design. It stays in the account until you delete it there.');
  return [GAP, reason, movedBlock(pathOf(instance), unused), GAP, removedBlock(unused)];
}
