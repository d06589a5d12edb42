// The `moved` blocks of the calls: for renames, for variants of a resource, and for the moves that the manifest lists.
import { declares } from '../library.js';
import { addressIn } from '../root/call.js';
import { addressOf, type ModuleCall, type Root } from '../root/root.js';
import { GAP, movedBlock } from '../syntax/blocks.js';
import type { Item } from '../syntax/hcl.js';
import type { Folder } from './folder.js';
import { withoutIndex } from './released.js';
import type { Renames } from './renames.js';

type Move = readonly [from: string, to: string];

/** The file with the moves that the manifest lists. */
export const LISTED_MOVES = 'moved_from_0.2.tf';

export interface Moves {
  /** The blocks of `moved.tf`. */
  readonly items: readonly Item[];
  /** The blocks for the moves that the manifest lists. */
  readonly listed: readonly Item[];
  /** The addresses that are still declared or that move, and so need no `removed` block. */
  readonly inUse: ReadonlySet<string>;
  /** The entries for the next manifest. */
  readonly kept: readonly string[];
}

export function findMoves(root: Root, calls: readonly ModuleCall[], renames: Renames, retained: readonly string[]): Moves {
  const { own, kept, owners } = followCalls(calls, root.folder);
  const inRoot = new Set([...root.declared.map((each) => root.current(addressOf(each))), ...renames.sources]);
  const isInModule = (address: string): boolean =>
    calls.some((each) => address.startsWith(`${each.address}.`) && declares(each.role, address.slice(each.address.length + 1)));
  // Terraform rejects a move whose source is still declared, and two moves with the same source or destination.
  const listed = root.folder
    .entries('moved')
    .map(([from = '', to = '']): Move => [from, to])
    .filter(([from]) => !isInModule(from) && !inRoot.has(addressIn(from)));
  const before = new Map(own.map(([from, to]) => [to, from]));
  // A listed move enters a chain of moves at its start, which is the destination of no other move.
  const startOf = (address: string): string => {
    const earlier = before.get(address);
    return earlier === undefined ? address : startOf(earlier);
  };
  const stillDeclared = retained.filter((address) => {
    const owner = owners.get(addressIn(address));
    return owner && declares(owner.role, address.slice(addressIn(address).length + 1));
  });
  return {
    items: [...renames.items, ...blocksOf(own)],
    listed: blocksOf(listed.map(([from, to]) => [from, startOf(to)])),
    inUse: new Set([...inRoot, ...listed.map(([from]) => addressIn(from)), ...stillDeclared, ...[...owners.keys()].map(withoutIndex)]),
    kept: [...kept, ...listed.map(([from, to]) => `moved ${from} ${to}`)],
  };
}

/** The moves of each call from its earlier addresses and variants. `owners` has the call for each of those addresses. */
function followCalls(calls: readonly ModuleCall[], folder: Folder): { own: Move[]; kept: string[]; owners: Map<string, ModuleCall> } {
  const [labels, variants] = [history(folder.entries('labels')), history(folder.entries('variants'))];
  const addresses = new Set(calls.map(({ address }) => address));
  const own: Move[] = [];
  const kept: string[] = [];
  const owners = new Map<string, ModuleCall>();
  for (const each of calls) {
    const { id, address, variant } = each;
    const places = [...(labels.get(id) ?? []).filter((place) => !addresses.has(place) && !owners.has(place)), address];
    for (const place of places) owners.set(place, each);
    own.push(...stepsOf(places));
    kept.push(`labels ${id} ${places.join(' ')}`);
    if (variant === undefined) continue;
    const forms = [...(variants.get(id) ?? []).filter((other) => other !== variant && declares(each.role, addressIn(other))), variant];
    own.push(...stepsOf(forms.map((form) => `${address}.${form}`)));
    kept.push(`variants ${id} ${forms.join(' ')}`);
  }
  return { own, kept, owners };
}

function blocksOf(moves: readonly Move[]): Item[] {
  return moves.flatMap(([from, to]) => [GAP, movedBlock(from, to)]);
}

function history(entries: readonly string[][]): Map<string, string[]> {
  return new Map(entries.map(([id = '', ...places]) => [id, [...new Set(places)]]));
}

function stepsOf(places: readonly string[]): Move[] {
  return places.slice(1).map((to, index) => [places[index] ?? to, to]);
}
