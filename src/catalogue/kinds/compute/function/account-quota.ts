import { infrastructureOf } from '../../../providers/infrastructure.js';
import { sumBy } from '../../../../base/index.js';
import type { Architecture } from '../../../../model/index.js';
import type { ComponentView } from '../../../contracts/behaviour.js';
import { regionOf } from '../../../contracts/primitives/network-distance.js';
import { selector } from '../../../contracts/selector.js';
import { viewsOf } from '../../../contracts/view.js';
import { CONCURRENT_EXECUTIONS, UNRESERVED_INSTANCES } from './limits.js';
import { limitValueOf } from '../../../contracts/limits/limit-value.js';

type Function = ComponentView<'function'>;

/** The default of `concurrency_limit`. */
const USUAL_LIMIT = CONCURRENT_EXECUTIONS.formula;

/** All functions of an account and region, which share one quota of instances. */
export interface Account {
  readonly functions: readonly Function[];
  /** Functions without a limit of their own. */
  readonly sharing: readonly Function[];
  /** Quota of the account and region. Infinite where the provider has no default quota and the region states none. */
  readonly quota: number;
  /** Sum of the limits that functions have of their own. AWS reserves them. */
  readonly reserved: number;
  /** Instances that remain for the functions without a limit of their own. */
  readonly shared: number;
  /** The part of `shared` that is provisioned, by function. It serves no other function, even while it is idle. */
  readonly provisioned: ReadonlyMap<string, number>;
}

const byRegion = selector((architecture) =>
  Map.groupBy(viewsOf(architecture, 'function'), ({ component }) => regionOf(architecture, component)?.id ?? null),
);

/** The accounts of a design: one for each region with functions. */
export const accountsIn = selector((architecture): readonly Account[] =>
  [...byRegion(architecture).values()].flatMap(([first]) => (first ? accountOf(first, architecture) : [])),
);

/** The functions that share the quota of a function. */
export function accountOf({ component }: Function, architecture: Architecture): Account {
  const region = regionOf(architecture, component);
  const functions = byRegion(architecture).get(region?.id ?? null) ?? [];
  const quota = limitValueOf(CONCURRENT_EXECUTIONS, component, architecture);
  if (quota === Infinity) return { functions, sharing: [], quota, reserved: 0, shared: quota, provisioned: new Map() };
  const sharing = functions.filter((each) => !hasOwnLimit(each));
  const reserved = functions.reduce((sum, each) => sum + (hasOwnLimit(each) ? limitOf(each) : 0), 0);
  const unreserved = infrastructureOf(component).hasDefaultQuotas ? UNRESERVED_INSTANCES : 1;
  const shared = Math.max(unreserved, quota - reserved);
  return { functions, sharing, quota, reserved, shared, provisioned: provisionedWithin(sharing, shared - unreserved) };
}

/** The provisioned instances of each function. Functions that together ask for more than `most` get equal shares of their requests. */
export function provisionedWithin(functions: readonly Function[], most: number): Map<string, number> {
  const asking = functions.filter(({ provisioned }) => provisioned > 0);
  const asked = sumBy(asking, ({ provisioned }) => provisioned);
  return new Map(asking.map(({ id, provisioned }) => [id, Math.floor(provisioned * Math.min(1, most / asked))]));
}

/** True when the text limits the function. AWS reserves that many instances of the quota for it. */
function hasOwnLimit({ concurrency_limit: limit, component }: Function): boolean {
  return limit !== USUAL_LIMIT || component.written.some(({ name }) => name === 'concurrency_limit');
}

function limitOf({ concurrency_limit: limit }: Function): number {
  return Math.max(1, Math.round(limit));
}

/** Maximum number of instances of a function: its own limit, or the shared ones that no other function has provisioned. Without a quota, the default of its limit. */
export function maxInstances(view: Function, architecture: Architecture): number {
  if (hasOwnLimit(view)) return limitOf(view);
  const { shared, provisioned } = accountOf(view, architecture);
  const ofOthers = sumBy([...provisioned], ([id, instances]) => (id === view.id ? 0 : instances));
  return shared === Infinity ? limitOf(view) : Math.round(shared) - ofOthers;
}

/** Maximum number of instances of several functions at once. The functions of an account that share instances count once. */
export function maxInstancesTogether(functions: readonly Function[], architecture: Architecture): number {
  const accounts = Map.groupBy(functions, ({ component }) => regionOf(architecture, component)?.id ?? null);
  return sumBy([...accounts.values()], (own) => {
    const sharing = own.filter((each) => !hasOwnLimit(each));
    const shared = sharing[0] ? accountOf(sharing[0], architecture).shared : 0;
    return sumBy(own.filter(hasOwnLimit), limitOf) + (shared === Infinity ? sumBy(sharing, limitOf) : Math.round(shared));
  });
}
