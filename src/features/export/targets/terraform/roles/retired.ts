/**
 * Retains a store or key that leaves a call while its module still declares the resource, such as one topic of a cluster. `removed` accepts neither an
 * instance nor a declared resource, so the instance first moves to an unused address of the root.
 */
import { comment, nested, ref, type Item } from '../syntax/hcl.js';
import { addressOf, movedBlock, type Moves } from '../moves.js';
import type { Calls } from './call.js';
import type { ModularFolder } from './folder.js';
import { declares } from './library.js';
import { addressIn } from './printed.js';

interface KeptMoves {
  readonly moves: Moves;
  readonly kept: string[];
}

/** The ID of a call, its address, and the address of an instance in its module. */
type Instance = readonly [id: string, call: string, inner: string];

export function withRetired({ moves, kept }: KeptMoves, calls: Calls, folder: ModularFolder): KeptMoves {
  const byId = new Map(calls.all.map((each) => [each.id, each]));
  const guarded = guardedInstances(calls);
  const present = new Set(guarded.map(pathOf));
  const absent = (kind: 'guarded' | 'retired'): Instance[] =>
    folder
      .entries(kind)
      .map(([id = '', call = '', inner = '']): Instance => [id, byId.get(id)?.address ?? call, inner])
      .filter((each) => !present.has(pathOf(each)));
  // An undeclared resource has a block in `removed.tf`, and a variant moves to the current one.
  const left = absent('guarded').filter(([id, , inner]) => {
    const call = byId.get(id);
    return call && call.variant === undefined && declares(call.role, addressIn(inner));
  });
  const retired = [...new Map([...absent('retired'), ...left].map((each) => [pathOf(each), each])).values()];
  return {
    moves: { ...moves, items: [...moves.items, ...retired.flatMap(retirement)] },
    kept: [...kept, ...guarded.map((each) => `guarded ${each.join(' ')}`), ...retired.map((each) => `retired ${each.join(' ')}`)],
  };
}

/** The stores and keys of components that depend on a `count` or a `for_each`. */
function guardedInstances({ scope, taken }: Calls): Instance[] {
  return scope.declared
    .filter(({ type, isProtected }) => isProtected || type === 'aws_kms_key')
    .flatMap((each) => taken.get(addressOf(each)) ?? [])
    .flatMap(({ by, inner, instances }) =>
      instances.flatMap(([, key]): Instance[] => (by.origin && key !== '' ? [[by.id, by.address, inner + key]] : [])),
    );
}

function pathOf([, call, inner]: Instance): string {
  return `${call}.${inner}`;
}

function retirement(instance: Instance): Item[] {
  const [id, , inner] = instance;
  const [type = '', ...words] = inner.match(/[\w-]+/g) ?? [];
  // No label of a printed resource has a dash.
  const unused = `${type}.${[id, ...words].join('-')}`;
  return [
    { is: 'gap' },
    comment('This resource has left the design. It stays in the account until you delete it there.'),
    movedBlock(pathOf(instance), unused),
    { is: 'gap' },
    nested('removed', [['from', ref(unused)], nested('lifecycle', [['destroy', false]])]),
  ];
}
