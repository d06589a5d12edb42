// Stores that the deployment shows, and that have no spans.
import { shortList } from '../../../base/index.js';
import { unique } from '../data.js';
import { isStore } from '../kinds.js';
import { assumed, callsIn, type Call, type CallStep, type Component, type Notes, type Route, type Step } from '../system.js';
import { snakeCase } from '../words.js';

/** Puts the calls of such stores into each traced visit of their callers. `stepsOf` gives the steps of one call. */
export function withUntracedStores(
  routes: readonly Route[],
  calls: readonly Call[],
  stepsOf: (call: CallStep) => Step[],
  notes: Notes,
): Route[] {
  const traced = tracedIn(routes);
  const hidden = calls.filter(({ from, to }) => traced.has(from) && isStore(to) && !traced.has(to));
  if (hidden.length === 0) return [...routes];
  const stores = unique(hidden.map(({ to }) => to));
  const names = shortList(stores.map(({ name }) => name));
  notes.questions.add('call', `Which requests use ${names}? No span shows it, so each request of a caller is assumed to.`, stores);
  const byCaller = Map.groupBy(hidden, ({ from }) => from);
  const extended = (step: Step): Step => ('block' in step ? { ...step, steps: step.steps.map(extended) } : withStores(step));
  const withStores = (step: CallStep): CallStep => {
    const added = (byCaller.get(step.to) ?? []).flatMap(({ from, to }) =>
      stepsOf({ to, async: false, steps: [], timeout: from.timeout, ...assumed('no span shows this call') }),
    );
    return { ...step, steps: [...added, ...step.steps.map(extended)] };
  };
  return routes.map((route) => ({ ...route, entry: withStores(route.entry) }));
}

/** Leaves out the assumed calls of traced services to a store that is named after another of its callers, as `mongodb-rate` is after `rate`. */
export function withoutForeignStores(calls: readonly Call[], routes: readonly Route[]): Call[] {
  const traced = tracedIn(routes);
  const stem = (name: string): string => snakeCase(name).replace(/_?(?:service|svc)$/, '');
  const isOwner = ({ from, to }: Call): boolean => `_${snakeCase(to.name)}_`.includes(`_${stem(from.name)}_`);
  const owned = new Set(
    calls.filter((call) => traced.size > 0 && isStore(call.to) && !traced.has(call.to) && isOwner(call)).map(({ to }) => to),
  );
  return calls.filter((call) => !(call.isAssumed && traced.has(call.from) && owned.has(call.to) && !isOwner(call)));
}

function tracedIn(routes: readonly Route[]): Set<Component> {
  return new Set(routes.flatMap(({ entry }) => [...callsIn(entry.to, [entry])].map(({ to }) => to)));
}
