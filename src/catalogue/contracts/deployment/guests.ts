// The hosts and the guests of a design, as `runs_in` names them.
import { guestRoleOf, hostIdOf, sharesProcesses, type Architecture, type Component } from '../../../model/index.js';
import { selector } from '../selector.js';
import { callGraph } from '../call-graph.js';
import { componentAt } from '../view.js';

export function hostOf(architecture: Architecture, guest: Component): Component | null {
  const id = hostIdOf(guest);
  return id === null ? null : componentAt(architecture, id);
}

/** The component whose processes serve the calls of another: the host of a queue or of a cache, or else the component itself. */
export function serverOf(architecture: Architecture, component: Component): Component {
  return (sharesProcesses(component) ? hostOf(architecture, component) : null) ?? component;
}

/** The guests in source order, by the id of their host. */
export const guestsByHost = selector(({ components }) =>
  Map.groupBy(
    components.filter((each) => hostIdOf(each) !== null),
    (each) => hostIdOf(each) ?? '',
  ),
);

export function guestsOf(architecture: Architecture, host: string): readonly Component[] {
  return guestsByHost(architecture).get(host) ?? [];
}

/** The ids of some components, and of the hosts that they need. */
export function withHostIds(ids: Iterable<string>, architecture: Architecture): ReadonlySet<string> {
  const all = new Set(ids);
  if (guestsByHost(architecture).size === 0) return all;
  for (const id of all) {
    const component = componentAt(architecture, id);
    all.add((component && hostIdOf(component)) ?? id);
  }
  return all;
}

/** True for a server that only runs pods. */
export function onlyRunsPods({ id }: Component, design: Architecture): boolean {
  if (!guestsOf(design, id).some((each) => guestRoleOf(each) === 'pods')) return false;
  return callGraph(design).callers(id).length + callGraph(design).callees(id).length === 0;
}
