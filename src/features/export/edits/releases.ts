/** A store that gets `existing: on` after an export has built it is released: it stays in the account, and the deployment stops managing it. */
import type { Plan } from '../../../catalogue/aws-resources/plan.js';
import { isSameStore, STORE_NAMES, type ExportedStore, type StoreType } from '../../../catalogue/plan-parts/exported-stores.js';
import type { PlanNote } from '../../../catalogue/plan-parts/note.js';
import type { PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import type { DataLoss } from './data-loss.js';
import type { Decisions } from './decisions.js';
import type { Tool } from '../../../catalogue/aws-plan/tool.js';

/**
 * The stores that work with only the resources that their deployed templates retain. CloudFormation deletes a database or a cache after a snapshot.
 * It also deletes the security group of a store in a VPC, the policy of a bucket or a queue, and the client of a user pool.
 */
const RETAINED_BY_CDK: ReadonlySet<StoreType> = new Set(['table', 'stream', 'metrics']);

/** The stores of the last export that this one releases. */
export function findReleasedStores(plan: Plan, earlier: PreviousExport, tool: Tool, decisions: Decisions): ExportedStore[] {
  return findReleasable(plan, earlier, (store) =>
    tool === 'cdk' ? isRetainedByCdk(store, earlier, decisions) : hasModuleCall(store, earlier),
  );
}

/** A component is released with all its stores, or not at all. `isRetained` tells whether the folder can leave a store in the account. */
export function findReleasable(plan: Plan, earlier: PreviousExport, isRetained: (store: ExportedStore) => boolean): ExportedStore[] {
  const deployed = (earlier.stores ?? []).filter(({ removed }) => !removed);
  const isReleasable = (store: ExportedStore): boolean =>
    plan.regions.some(({ code }) => code === store.region) && !isPaired(store, deployed) && isRetained(store);
  return (plan.unbuilt ?? []).flatMap(({ component, reason }) => {
    const key = plan.kept.components.find(({ id }) => id === component)?.key;
    const formerId = earlier.components.find((each) => each.key === key)?.id;
    const own = deployed.filter((store) => store.component.replace(/@.*/, '') === formerId);
    return reason === 'existing' && own.every(isReleasable) ? own : [];
  });
}

/** A deployment would end the replication between a released store and one that it still manages. The source of a topic is its cluster. */
function isPaired({ key, type, settings }: ExportedStore, all: readonly ExportedStore[]): boolean {
  if (type === 'topic') return false;
  const isSource = all.some((other) => other.type !== 'topic' && other.settings.source === key);
  return isSource || settings.source !== undefined || settings.replicated === true;
}

function isRetainedByCdk({ key, type }: ExportedStore, { constructs = [] }: PreviousExport, { cdk }: Decisions): boolean {
  const hasOwnConstruct =
    constructs.some((entry) => entry.startsWith(`${key}=`)) || (type === 'table' && cdk?.constructs?.table !== undefined);
  return RETAINED_BY_CDK.has(type) && !hasOwnConstruct;
}

/** Only a module call has one address for all resources of a store. A topic is in the call of its cluster. */
function hasModuleCall({ key, type, settings }: ExportedStore, { calls = [] }: PreviousExport): boolean {
  const id = type === 'topic' ? settings.source : key;
  return calls.some((entry) => entry.startsWith(`labels ${id ?? ''} `));
}

const EFFECTS: Readonly<Record<Tool, string>> = {
  terraform: 'The next apply removes its resources from the state, and deletes none of them.',
  cdk: 'The next deployment removes it from its stack, and CloudFormation retains it.',
};

/** One warning for each released component, by its present name. */
export function describeReleases(released: readonly ExportedStore[], earlier: PreviousExport, { kept }: Plan, tool: Tool): PlanNote[] {
  const presentId = ({ component }: ExportedStore): string => {
    const key = earlier.components.find(({ id }) => id === component)?.key;
    return kept.components.find((each) => each.key === key)?.id ?? component;
  };
  const message = `It exists already, so it stays in the account with its data. ${EFFECTS[tool]} Look up its address first, for the input of its connection. It still needs the key and the network of this deployment.`;
  return [...new Set(released.map(presentId))].map((component) => ({ component, message, warning: 'action' }));
}

const IMPORTS: Readonly<Record<Tool, string>> = { terraform: '`terraform import`', cdk: '`cdk import`' };

/** The stores that left an export with `existing: on`, and that this one builds again. */
export function findRebuiltStores({ stores = [], unbuilt = [] }: PreviousExport, after: readonly ExportedStore[], tool: Tool): DataLoss[] {
  return after
    .filter((store) => unbuilt.includes(store.key) && store.settings.persistent !== false)
    .filter((store) => stores.some((each) => each.removed && isSameStore(each, store)))
    .map(({ component, type, region }) => ({
      component,
      message: `Its ${STORE_NAMES[type]} in ${region} has left the deployment, and would be built again without its data.`,
      protection: 'The deployment does not delete the existing one, but the application no longer reaches it.',
      migration: `To keep the data, keep \`existing: on\`. To manage it here again, adopt its resources with ${IMPORTS[tool]} before you deploy.`,
    }));
}
