/**
 * Spandrel cannot see what is deployed, so each export counts as deployed until the user says otherwise. The history in the manifest makes that
 * possible: it has the state of each store before each of its changes.
 */
import type { ExportedStore } from '../../../catalogue/plan-parts/exported-stores.js';
import type { EarlierState, PreviousExport } from '../../../catalogue/plan-parts/previous-export.js';

/** Number of exports in the history. Older ones stay only while they have an open loss. */
const MAX_REVISIONS = 30;

/** The keys of the stores of a component, in any of some exports. A component with a standby replica has several. */
export function keysOf(component: string, exports: readonly PreviousExport[]): Set<string> {
  return new Set(
    exports.flatMap(({ components, stores = [], history = [] }) => [
      ...components.filter(({ id }) => id === component).map(({ key }) => key),
      ...[...stores, ...history.flat().flatMap((state) => state.stores)]
        .filter((each) => each.component === component)
        .map(({ key }) => key),
    ]),
  );
}

/** An export without the last change of some keys. Without a change in the history, their stores have never existed. Null if nothing is left to undo. */
export function withoutLastChange(kept: PreviousExport, keys: ReadonlySet<string>): PreviousExport | null {
  const { history = [], stores = [], components } = kept;
  const last = history.findLast((revision) => revision.some(({ key }) => keys.has(key)));
  const undone: readonly EarlierState[] =
    last?.filter(({ key }) => keys.has(key)) ?? [...keys].filter((key) => !isEmpty(stateOf(kept, key))).map((key) => ({ key, stores: [] }));
  if (undone.length === 0) return null;
  const states = new Map(undone.map((state) => [state.key, state]));
  return {
    ...kept,
    components: components.map((component) => {
      const state = states.get(component.key);
      const { zones: _, ...rest } = component;
      return state ? { ...rest, ...(state.zones !== undefined && { zones: state.zones }) } : component;
    }),
    stores: [...stores.filter(({ key }) => !states.has(key)), ...undone.flatMap((state) => state.stores)],
    history: history.map((revision) => revision.filter((state) => !undone.includes(state))).filter((revision) => revision.length > 0),
  };
}

/** The states that a deployment can still find: those of the last export, and the earlier ones with an open loss. */
export function deployableStores({ stores = [], history = [] }: PreviousExport): ExportedStore[] {
  return [...stores, ...history.flat().flatMap((state) => (state.openLoss ? state.stores : []))];
}

/** The history for the manifest of a new export. `isLost` tells whether that export has an open loss of some earlier stores. */
export function historyAfter(
  before: PreviousExport,
  after: PreviousExport,
  isLost: (stores: readonly ExportedStore[]) => boolean,
): EarlierState[][] {
  if (before.project === null) return [];
  const keys = new Set([before, after].flatMap(({ components, stores = [] }) => [...components, ...stores].map(({ key }) => key)));
  const changed = [...keys]
    .map((key) => stateOf(before, key))
    .filter((state) => identityOf(state) !== identityOf(stateOf(after, state.key)))
    .map((state): EarlierState => ({ ...state, openLoss: true }));
  return [...(before.history ?? []), ...(changed.length > 0 ? [changed] : [])]
    .map((revision) =>
      revision.map(({ openLoss, ...state }): EarlierState => (openLoss && isLost(state.stores) ? { ...state, openLoss } : state)),
    )
    .filter((revision, index, all) => index >= all.length - MAX_REVISIONS || revision.some(({ openLoss }) => openLoss));
}

function stateOf({ components, stores = [] }: PreviousExport, key: string): EarlierState {
  const zones = components.find((each) => each.key === key)?.zones;
  return { key, stores: stores.filter((each) => each.key === key), ...(zones !== undefined && { zones }) };
}

function isEmpty({ stores, zones }: EarlierState): boolean {
  return stores.length === 0 && zones === undefined;
}

/** A text that is equal for equal resources. The name of the component is no part of it. */
function identityOf({ stores, zones }: EarlierState): string {
  const texts = stores.map(({ type, region, settings, removed }) => JSON.stringify([type, region, settings, removed === true]));
  return JSON.stringify([zones, ...texts.sort()]);
}
