import { shortList } from '../../../base/index.js';
import { isProgram, isQueue, isStore, isTelemetry } from '../kinds.js';
import { assumed, type Call, type Component, type Notes } from '../system.js';

/** The components that each one names. */
export type Dependencies = ReadonlyMap<Component, readonly Component[]>;

const holdsData = (component: Component): boolean => isStore(component) || isQueue(component) || component.duty?.role === 'pooler';

/** A shared file shows no call from a program without `depends_on`, if another reader depends on the store. */
export function withoutInherited(calls: readonly Call[], dependencies: Dependencies): Call[] {
  const byTarget = Map.groupBy(calls, ({ to }) => to);
  return calls.filter(({ from, to, file }) => {
    if (file === undefined || !holdsData(to) || dependencies.get(from)?.length !== 0 || from.duty !== undefined) return true;
    return !byTarget
      .get(to)
      ?.some((other) => other.file === file && other.from.image !== from.image && dependencies.get(other.from)?.includes(to));
  });
}

/**
 * The calls that `depends_on` suggests where no address shows any: to a store that nothing else calls, from a program without any store, and
 * from a balancer without targets. The other entries become a question. `listed` has the components that the files of each one name.
 */
export function assumedCalls(calls: readonly Call[], dependencies: Dependencies, listed: Dependencies, notes: Notes): Call[] {
  const [outgoing, incoming] = [Map.groupBy(calls, ({ from }) => from), Map.groupBy(calls, ({ to }) => to)];
  const unproven: Call[] = [];
  const found = [...dependencies].flatMap(([from, targets]) => {
    const own = outgoing.get(from) ?? [];
    // A shared list of all addresses shows no call, but it has each store that its readers can reach.
    const stores = listed.get(from)?.filter(holdsData) ?? [];
    const hasList = stores.length > 0 && own.every(({ to }) => !stores.includes(to));
    return targets.flatMap((to): Call[] => {
      const isKnown = own.some((call) => call.to === to) || outgoing.get(to)?.some((call) => call.to === from) === true;
      if (isKnown || isTelemetry(to) || isTelemetry(from)) return [];
      const isUncalled = !incoming.has(to) && !outgoing.has(to);
      const usesStore = isProgram(from) && holdsData(to) && (hasList ? stores.includes(to) : isUncalled || own.length === 0);
      // A web server in the image of a program is its proxy.
      const isFront = from.kind === 'web_server' && from.properties.has('engine') && from.image !== undefined && from.image === to.image;
      const forwards =
        (from.kind === 'load_balancer' || from.kind === 'api_gateway' || isFront) &&
        own.length === 0 &&
        isProgram(to) &&
        to.duty === undefined;
      if (usesStore || forwards) return [{ from, to, ...assumed('depends_on'), undirected: isQueue(to) }];
      unproven.push({ from, to });
      return [];
    });
  });
  if (unproven.length > 0)
    notes.questions.add(
      'call',
      `Are these calls? \`depends_on\` gives only a start order: ${shortList(
        unproven.map(({ from, to }) => `${from.name} -> ${to.name}`),
        12,
      )}.`,
      unproven.map(({ from }) => from),
    );
  return found;
}
