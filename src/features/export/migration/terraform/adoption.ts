// The entries of a manifest for flat resources that move into modules. They describe the last export as if it had had those calls, so the
// exporter treats a rename, a release or a removal in the design as in any other folder.
import type { PreviousExport } from '../../../../catalogue/plan-parts/previous-export.js';
import type { TerraformRole } from '../../../../model/terraform-settings.js';
import { RETAINED, RETAINED_IN_ROOT } from './addresses.js';
import { placeInstances } from './instances.js';
import { withoutInstance, type Move, type OldResource, type OldRoot } from './old-root.js';
import { Placement, type Place } from './placement.js';

export interface Adoption {
  /** Further entries of `PreviousExport.calls`. */
  readonly calls: readonly string[];
  readonly retained: readonly string[];
}

/** Moves the resources of some roles into their modules. `last` is the old manifest as it is stored. */
export function adoptResources(root: OldRoot, last: PreviousExport, roles: readonly TerraformRole[]): Adoption {
  const placement = new Placement(root, last, roles);
  placeInstances(placement);
  const places = [...placement.places];
  const listed = new Set(last.stores ? last.retained : root.resources.flatMap(({ address }) => RETAINED_IN_ROOT.exec(address)?.[0] ?? []));
  const isRetained = ({ address }: OldResource, { inner }: Place): boolean => (last.stores ? listed.has(address) : RETAINED.test(inner));
  const retained = places.filter(([resource, place]) => isRetained(resource, place));
  const guarded = retained.flatMap(([, { call, inner, instances }]) =>
    instances.flatMap(([, key]) => (call.key === undefined || key === '' ? [] : `guarded ${call.id} ${call.address} ${inner}${key}`)),
  );
  const moved = new Set(places.map(([{ address }]) => address));
  return {
    calls: [
      ...placement.calls.map(({ id, address }) => `labels ${id} ${address}`),
      ...[...placement.variants].map(([id, form]) => `variants ${id} ${form}`),
      ...guarded,
      ...listMoves(root, places).map(([from, to]) => `moved ${from} ${to}`),
    ],
    retained: [
      ...[...listed].filter((address) => !moved.has(address)),
      ...retained.map(([, { call, inner }]) => `${call.address}.${inner}`),
    ],
  };
}

/** The moves of the old folder that lead to a placed resource, for a state that lacks them, and then those into the modules. */
function listMoves(root: OldRoot, places: readonly (readonly [OldResource, Place])[]): Move[] {
  const reached = new Set(places.map(([{ address }]) => address));
  for (const address of reached)
    for (const [from, to] of root.moves) if (withoutInstance(to) === address) reached.add(withoutInstance(from));
  const intoModules = places.flatMap(([{ address }, { call, inner, instances }]) =>
    instances.map(([from, to]): Move => [address + from, `${call.address}.${inner}${to}`]),
  );
  // A resource of a local module has its address already, and one that has left its local module returns to it.
  const destinations = new Set(intoModules.map(([, to]) => to));
  const earlier = root.moves.filter(([, to]) => reached.has(withoutInstance(to)));
  return [...earlier, ...intoModules].filter(([from]) => !destinations.has(from));
}
