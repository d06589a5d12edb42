/** The `moved` blocks of a folder with module calls: for adopted resources, renamed calls, and variants of a resource. */
import type { Item } from '../syntax/hcl.js';
import { Layout, type PreviousLayout } from '../modules/layout.js';
import { addressOf, movedBlock, movesOf, readdressed, type Moves } from '../moves.js';
import type { PreviousModule } from '../protection.js';
import type { Call, Calls } from './call.js';
import type { ModularFolder } from './folder.js';
import { declares, variantsOf } from './library.js';
import { addressIn, at, textOf, type RootFiles } from './printed.js';
import { withoutIndex } from './released.js';

type Move = readonly [from: string, to: string];

/** The file with the moves from the addresses of the flat layout. */
export const EARLIER_ADDRESSES = 'moved_from_0.2.tf';

export function callMoves(
  calls: Calls,
  printed: RootFiles,
  previous: PreviousModule & PreviousLayout,
  folder: ModularFolder,
): { moves: Moves; fromFlat: Item[]; kept: string[] } {
  const { scope, taken, all } = calls;
  const inRoot = scope.declared.filter((each) => !taken.has(addressOf(each)));
  const renamed = movesOf(inRoot, scope.plan.kept);
  // Terraform rejects a move whose source is still declared, and two moves with the same source or destination.
  const inUse = new Set([...inRoot.map(addressOf).map((address) => renamed.present.get(address) ?? address), ...renamed.sources]);
  const isInModule = (address: string): boolean =>
    all.some((each) => address.startsWith(`${each.address}.`) && declares(each.role, address.slice(each.address.length + 1)));
  const adopted = [
    ...folder.entries('moved').map(([from = '', to = '']): Move => [from, to]),
    ...adoption(calls, printed, previous, folder),
  ].filter(([from]) => !isInModule(from) && !inUse.has(addressIn(from)));
  const [labels, variants] = [history(folder.entries('labels')), history(folder.entries('variants'))];
  const addresses = new Set(all.map(({ address }) => address));
  const own: Move[] = [];
  const kept: string[] = [];
  const owners = new Map<string, Call>();
  for (const each of all) {
    const { id, address, variant } = each;
    // An empty folder can meet the state of a short root whose network had no `count`.
    const uncounted = each.role === 'network' && !folder.exposes('*') ? [withoutIndex(address)] : [];
    const places = [...(labels.get(id) ?? uncounted).filter((place) => !addresses.has(place) && !owners.has(place)), address];
    for (const place of places) owners.set(place, each);
    own.push(...stepsOf(places));
    kept.push(`labels ${id} ${places.join(' ')}`);
    if (variant === undefined) continue;
    const earlier = folder.hasUnknownState ? variantsOf(each.role, variant) : (variants.get(id) ?? []);
    const forms = [...earlier.filter((other) => other !== variant && declares(each.role, addressIn(other))), variant];
    own.push(...stepsOf(forms.map((form) => `${address}.${form}`)));
    kept.push(`variants ${id} ${forms.join(' ')}`);
  }
  const before = new Map(own.map(([from, to]) => [to, from]));
  // An adopted resource enters a chain of moves at its start, which is the destination of no other move.
  const startOf = (address: string): string => {
    const earlier = before.get(address);
    return earlier === undefined ? address : startOf(earlier);
  };
  // A protected resource needs no `removed` block while its module declares it.
  const declared = previous.retained.filter((address) => {
    const owner = owners.get(addressIn(address));
    return owner && declares(owner.role, address.slice(addressIn(address).length + 1));
  });
  return {
    moves: {
      present: new Map([...renamed.present, ...[...taken].map(([address, { by, inner }]): Move => [address, `${by.address}.${inner}`])]),
      items: [...renamed.items, ...blocksOf(own)],
      sources: [...renamed.sources, ...adopted.map(([from]) => addressIn(from)), ...declared, ...[...owners.keys()].map(withoutIndex)],
    },
    fromFlat: blocksOf(adopted.map(([from, to]) => [from, startOf(to)])),
    kept: [...kept, ...adopted.map(([from, to]) => `moved ${from} ${to}`)],
  };
}

/** The moves of the flat layout, for states that lack them, and then those into the modules. */
function adoption(
  { scope, taken }: Calls,
  printed: RootFiles,
  previous: PreviousLayout,
  { adopted, hasUnknownState }: ModularFolder,
): Move[] {
  if (adopted.length === 0) return [];
  // Some releases had no local modules, so each of their callers may still be in the root.
  const { components } = hasUnknownState ? scope.plan.kept : previous;
  const { present, items } = new Layout(scope, { ...previous, components }).moves;
  const resources = new Map([...taken].filter(([, { by, inner }]) => inner !== '' && adopted.includes(by.role)));
  const ofInstances = [...printed.values()].flat().filter((item) => movesIn([item]).some(([from]) => resources.has(addressIn(from))));
  return [
    ...movesIn([...items, ...readdressed(ofInstances, present)]),
    ...[...resources].flatMap(([address, { by, inner, instances }]) =>
      instances.map(([from, to]): Move => [(present.get(address) ?? address) + from, `${by.address}.${inner}${to}`]),
    ),
  ];
}

export function movesIn(items: readonly Item[]): Move[] {
  return items.flatMap((item): Move[] =>
    item.is === 'block' && item.block.type === 'moved' ? [[textOf(at(item.block, 'from')), textOf(at(item.block, 'to'))]] : [],
  );
}

function blocksOf(moves: readonly Move[]): Item[] {
  return moves.flatMap(([from, to]): Item[] => [{ is: 'gap' }, movedBlock(from, to)]);
}

function history(entries: readonly string[][]): Map<string, string[]> {
  return new Map(entries.map(([id = '', ...places]) => [id, [...new Set(places)]]));
}

function stepsOf(places: readonly string[]): Move[] {
  return places.slice(1).map((to, index) => [places[index] ?? to, to]);
}
