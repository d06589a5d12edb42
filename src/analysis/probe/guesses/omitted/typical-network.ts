// Proposes the places that a design omits: a region for each component, and a location for its users. Without places, the metrics have no
// network delay. `withTypicalNetwork` builds the design with these places, so that `choices.ts` can test whether a passing verdict would
// fail. A component joins the region of a caller or callee, and users get the nearest location.
import { memoiseByObject } from '../../../../base/index.js';
import { GLOBAL_KINDS, isKind, parseQuantity, table, type Architecture, type Component, type Value } from '../../../../model/index.js';
import { callGraph } from '../../../../catalogue/contracts/call-graph.js';
import { withProperty } from '../../../../catalogue/contracts/fitted-values.js';
import { standardKindNamed } from '../../../../catalogue/contracts/metrics/units.js';
import { locationsOf, regionOf, userRoundTrip } from '../../../../catalogue/contracts/primitives/network-distance.js';
import { componentAt } from '../../../../catalogue/contracts/view.js';
import { DEFAULT_REGION } from '../../../../catalogue/providers/infrastructure.js';
import { USER_LOCATIONS } from '../../../../queueing/network/geography.js';

export interface TypicalNetwork {
  /** The first region of the design, or a new one. */
  readonly region: Component;
  readonly isNew: boolean;
  /** The region of each component that has none, by id. */
  readonly places: ReadonlyMap<string, string>;
  /** The ids of the users without a location. Empty when the place of the region is not known. */
  readonly users: ReadonlySet<string>;
  /** The location that is nearest to the region. */
  readonly location: string;
}

/** Null for a design that states its places. */
export const typicalNetworkOf = (design: Architecture): TypicalNetwork | null => proposedNetworks(design)[0] ?? null;

/** The proposal for a design, as a list with one entry or none. */
const proposedNetworks = memoiseByObject((design: Architecture): TypicalNetwork[] => {
  const { components } = design;
  const [first] = components;
  if (!first) return [];
  const stated = components.find((each) => isKind(each, 'region'));
  const region = stated ?? newRegion(design, first);
  const unplaced = components.filter(
    (each) => isKind(each, 'placed') && each.container === null && !GLOBAL_KINDS.some((kind) => isKind(each, kind)),
  );
  const places = new Map(unplaced.map(({ id }) => [id, ((stated && regionBeside(id, design)) ?? region).id]));
  const tripOf = (location: string): number => userRoundTrip(location, region) ?? Infinity;
  const location = [...USER_LOCATIONS.keys()].reduce((nearest, each) => (tripOf(each) < tripOf(nearest) ? each : nearest));
  const users = components.filter((each) => isKind(each, 'users') && locationsOf(each, design).length === 0 && tripOf(location) < Infinity);
  if (places.size + users.length === 0) return [];
  return [{ region, isNew: !stated, places, users: new Set(users.map(({ id }) => id)), location }];
});

/** The region of a caller, or else of a callee. */
function regionBeside(id: string, design: Architecture): Component | undefined {
  const graph = callGraph(design);
  const neighbours = [...graph.callers(id), ...graph.callees(id)].flatMap((each) => componentAt(design, each) ?? []);
  return neighbours.flatMap((each) => regionOf(design, each) ?? [])[0];
}

/** Builds the region that prices and exports assume, under a name that is still free. */
function newRegion(design: Architecture, { source, nameSource }: Component): Component {
  const { components, flows, scenarios, views, systems = [], constants = [], environments = [] } = design;
  const taken = new Set([components, flows, scenarios, views, systems, constants, environments].flat().map(({ name }) => name));
  let name = 'main';
  for (let count = 2; taken.has(name); count++) name = `main_${count}`;
  const { lineage = [], properties: declared = [] } = standardKindNamed(design, 'region') ?? {};
  const properties = table<Value>();
  // A declared default is a text. For a region it is a quantity, or else a plain word.
  for (const each of declared) {
    if (each.default === null) continue;
    const quantity = parseQuantity(each.default);
    properties[each.name] = 'error' in quantity ? each.default : quantity.value;
  }
  return {
    id: name,
    name,
    title: DEFAULT_REGION,
    kind: 'region',
    lineage,
    parent: null,
    container: null,
    properties,
    written: [],
    source,
    nameSource,
  };
}

export function withTypicalNetwork(design: Architecture): Architecture {
  const network = typicalNetworkOf(design);
  if (!network) return design;
  const components = design.components.map((each) => {
    const container = network.places.get(each.id);
    if (container !== undefined) return { ...withProperty(each, 'in', container), container };
    return network.users.has(each.id) ? withProperty(each, 'from', { [network.location]: 1 }) : each;
  });
  return { ...design, components: network.isNew ? [...components, network.region] : components };
}
