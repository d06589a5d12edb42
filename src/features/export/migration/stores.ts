// Completes the list of stores, so that the ordinary rules keep what AWS cannot change in place.
import { plan } from '../../../catalogue/aws-plan/plan.js';
import type { Tool } from '../../../catalogue/aws-plan/tool.js';
import type { Plan } from '../../../catalogue/aws-resources/plan.js';
import { componentAt, viewAt } from '../../../catalogue/contracts/view.js';
import { engineOf } from '../../../catalogue/kinds/data/sql_database/engines/index.js';
import { isSameStore, type ExportedStore, type StoreSettings } from '../../../catalogue/plan-parts/exported-stores.js';
import { kebab } from '../../../catalogue/plan-parts/names.js';
import type { PreviousComponent, PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';
import { TWO_DIGITS } from '../../../catalogue/plan-parts/shard-order.js';
import { propertyHashes } from '../../../catalogue/plan/stable-names.js';
import { hostIdOf, type Architecture, type Component } from '../../../model/index.js';
import { storesIn } from '../edits/stores.js';
import { MANIFEST } from '../folder/manifest.js';
import { README } from '../output/files.js';
import type { MigratePart, MigrationStep } from './contract.js';
import { hasKind, type OldFolder } from './old-folder.js';
import { findDeclarations, findDescription } from './old-texts.js';

const KINDS_WITH_DATA = ['data_store', 'storage', 'message_queue', 'identity_provider', 'backup', 'prometheus', 'grafana'];

export const migrateStores: MigratePart = (old, kept, { design, target }) => {
  if (kept.project === null) return { kept };
  const tool = target === 'cdk' ? 'cdk' : 'terraform';
  const ordered = (stores: readonly ExportedStore[]): ExportedStore[] => stores.map((store) => withShardOrder(store, tool));
  const listed = ordered(old.isUpTo('0.4.0') ? withDataRoles(kept, design) : (kept.stores ?? []));
  const history = kept.history?.map((revision) => revision.map((state) => ({ ...state, stores: ordered(state.stores) })));
  const known = { ...kept, stores: listed, ...(history && { history }) };
  const stores = old.kept.extras ? listed : [...listed, ...findUnlistedStores(old, known, design, tool)];
  return {
    kept: { ...known, stores },
    review: (built) => (old.kept.stores || !built.plan ? [] : findUnknownLosses(old, design, built.plan, built.kept?.stores ?? [])),
  };
};

/** Up to 0.2, Terraform sorted the shards as text, and the CDK by number. */
function withShardOrder(store: ExportedStore, tool: Tool): ExportedStore {
  const { layout, shards = 1, sortedAsText = tool === 'terraform' ? shards : 0 } = store.settings;
  return layout !== undefined && shards >= TWO_DIGITS ? { ...store, settings: { ...store.settings, sortedAsText } } : store;
}

/** Up to 0.4.0, each Valkey group without snapshots was listed as a cache. Only a known cache that hosts no queue stays one. */
function withDataRoles({ stores = [], components, unbuilt = [] }: PreviousExport, design: Architecture): ExportedStore[] {
  // The manifest names no hosts. Null stands for one that the design no longer names either.
  const hosts = components
    .filter(
      (each) => hasKind(design, each.kind, 'message_queue') && !unbuilt.includes(each.key) && !stores.some(({ key }) => key === each.key),
    )
    .map(({ id }) => design.components.find((each) => each.id === id))
    .map((queue) => (queue ? hostIdOf(queue) : null));
  const isHostUnknown = hosts.some((host) => !stores.some(({ component }) => component === host));
  const holdsData = ({ component }: ExportedStore): boolean => {
    const original = components.find(({ id }) => id === component.replace(/@.*/, ''));
    return !original || !hasKind(design, original.kind, 'cache') || isHostUnknown || hosts.includes(original.id);
  };
  return stores.map((store) =>
    store.settings.persistent === false && holdsData(store)
      ? { ...store, settings: { ...store.settings, persistent: true, unprotected: true } }
      : store,
  );
}

/** The stores of 0.1 count as deployed as the design has them, but without the settings that only a new store can get. */
function findUnlistedStores(old: OldFolder, kept: PreviousExport, design: Architecture, tool: Tool): ExportedStore[] {
  const { stores = [], components } = kept;
  const first = plan(design, kept);
  const isUnlisted = ({ key, component, type }: ExportedStore): boolean => {
    const isCopy = component.includes('@') && ['files', 'keyspace', 'valkey'].includes(type);
    const own = isCopy ? first.kept.components.find(({ id }) => component.startsWith(`${id}@`))?.key : key;
    return components.some((each) => each.key === own) && !stores.some((each) => each.key === key);
  };
  const bare = storesIn(first, tool)
    .filter(isUnlisted)
    .map((store) => withShardOrder({ ...store, settings: listFirstSettings(old, store, design) }, tool));
  const deployed = storesIn(plan(design, { ...kept, stores: [...stores, ...bare] }), tool);
  return deployed.filter((store) => bare.some((each) => isSameStore(each, store)));
}

function listFirstSettings(old: OldFolder, { key, component, settings }: ExportedStore, design: Architecture): StoreSettings {
  const { layout, shards, source, version } = settings;
  const database = viewAt(design, component, 'sql_database');
  if (!database || layout === undefined || shards === undefined) return {};
  // 0.1 built the default in place of a version such as `5.7.44-rds.20260624`.
  const built = version?.includes('-rds.') ? { version: engineOf(database).aws.version } : {};
  // The names of a database tell whether its first export had read replicas.
  const previous = old.kept.components.find((each) => each.key === key);
  const description = previous && findDescription(old, previous);
  const hadReaders = description?.includes('read replica') ?? database.replication_factor > 1;
  const unsharded = hadReaders ? 'replicated' : 'single';
  return { layout: layout === 'sharded' ? layout : unsharded, shards, ...built, ...(source !== undefined && { source }) };
}

/** Without a list of stores, only one whose properties and region are unchanged is known to keep its data. */
function findUnknownLosses(old: OldFolder, design: Architecture, built: Plan, stores: readonly ExportedStore[]): MigrationStep[] {
  const lasting = stores.filter(({ removed, settings }) => !removed && settings.persistent !== false);
  const holdsData = (component: PreviousComponent): boolean =>
    lasting.some(({ key }) => key === component.key) || hasKind(design, component.kind, ...KINDS_WITH_DATA);
  return old.kept.components.filter(holdsData).flatMap((before) => {
    const after = built.kept.components.find(({ key }) => key === before.key);
    if (!after) return describeLoss(before.id, 'It has left the design');
    if (after.kind !== before.kind || !isOnlyStated(before, componentAt(design, after.id), design))
      return describeLoss(after.id, 'Its properties have changed');
    const own = lasting.find(({ key, component }) => key === before.key && component === after.id);
    return own && hasMoved(old, before, own, built) ? describeLoss(after.id, `It is in ${own.region} now`) : [];
  });
}

/** The properties that the migration offers to add to a store. None of them replaces it. */
const OFFERED = ['instance', 'master_eligible', 'max_receives', 'visibility_timeout'];

/** True if a component has its old properties, except for those that keep a setting of the old folder. */
function isOnlyStated({ print }: PreviousComponent, component: Component | null | undefined, design: Architecture): boolean {
  if (!component) return false;
  const { properties } = component;
  const factor = properties.replication_factor;
  let states = [
    component,
    ...(typeof factor === 'number' ? [{ ...component, properties: { ...properties, replication_factor: factor - 1 } }] : []),
  ];
  for (const offered of OFFERED)
    states = states.flatMap((state) => [state, { ...state, written: state.written.filter(({ name }) => name !== offered) }]);
  return states.map(propertyHashes(design)).includes(print);
}

function describeLoss(component: string, change: string): MigrationStep {
  return {
    component,
    message: `Its data can be lost. ${change}, and ${MANIFEST} does not list the deployed stores.`,
    loss: {
      protection: 'Only the deletion protection of AWS applies, where the store has one.',
      migration: 'Export the design as it is deployed first, which records the stores. Then export the edit.',
    },
  };
}

/** True if the old files have a store in another region. Without their texts, no store has moved. */
function hasMoved(old: OldFolder, component: PreviousComponent, store: ExportedStore, { regions }: Plan): boolean {
  const region = regions.find(({ code }) => code === store.region);
  const declarations = findDeclarations(old, component);
  if (!region || declarations.length === 0) return false;
  if (![...old.texts].some(([path, text]) => path !== README && text.includes(region.code))) return true;
  const isHome = region.key === old.kept.home;
  return !declarations.some(({ path, text }) => {
    if (path.endsWith('.ts')) return path.replace(/\/[^/]+$/, '') === (isHome ? 'lib' : `lib/${kebab(region.key)}`);
    const place = /^ {2}(?:provider|region) += (.*)/m.exec(text)?.[1];
    return place === undefined ? isHome : place === `aws.${region.key}` || place.includes(region.code);
  });
}
