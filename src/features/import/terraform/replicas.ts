// Virtual machines that are replicas of one service.
import { tagOf, valuesOf, type Resource } from '../aws/resources.js';
import { unique } from '../data.js';
import { nameOfAddress } from './names.js';

/** A number or a zone at the end of a name, or as a whole key. */
const POSITION =
  /(?:[-_]|(?<=["']))(?:[a-z]+[-_](?:north|south|east|west|central)+[-_]?|az[-_]?|zone[-_]?)?(?:\d{1,2}[-_]?[a-f]?|[a-f])(?=["'.[]|$)|\d{1,2}(?=["'.[]|$)/gi;

function withoutPositions(address: string): string {
  return address.replace(POSITION, '').replace(/\[(?:\d+|["']{2})\]/g, '');
}

/**
 * The group and the name of each machine that has a replica in another zone or subnet. Replicas have the same size and image, and their
 * addresses and tags differ only in a number or a zone.
 */
export function replicasAmong(machines: readonly Resource[]): Map<Resource, { readonly group: string; readonly name: string }> {
  const alike = Map.groupBy(machines, (each) =>
    JSON.stringify([
      withoutPositions(each.address),
      withoutPositions(tagOf(each, 'Name')),
      tagOf(each, 'Component'),
      each.region,
      ...valuesOf(each, 'location instancetype machinetype size vmsize ami imageid image').map((value) =>
        typeof value === 'string' && value.includes('⟦') ? withoutPositions(value) : value,
      ),
    ]),
  );
  return new Map(
    [...alike].flatMap(([group, own]) => {
      const places = unique(own.map((each) => JSON.stringify(valuesOf(each, 'availabilityzone zone subnetid'))));
      const isOneBlock = unique(own.map(({ id }) => id.replace(/\[\d+\]$/, ''))).length === 1;
      if (places.length < 2 || isOneBlock) return [];
      return own.map(
        (each) => [each, { group, name: nameOfAddress(withoutPositions(each.address)) || withoutPositions(each.name) }] as const,
      );
    }),
  );
}
