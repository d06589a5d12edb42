import { isGroup, type DiagramGraph } from '../../../features/diagram/index.js';
import type { MenuItem } from '../controls/menu.js';
import type { WhatIfState } from './state.js';

/** The factor of a new slowdown. The what-if offers others. */
const SLOWDOWN = 3;

/** The zone of the deployment that contains an element of the page; null for any other element. */
export function zoneAt(element: EventTarget | null): number | null {
  const zone = element instanceof Element ? element.closest('[data-zone]')?.getAttribute('data-zone') : null;
  return zone == null ? null : Number(zone);
}

/** The menu items that inject a fault into a node. A group stands for its components. */
export function faultItems(whatIf: WhatIfState, graph: DiagramGraph | undefined, id: string | null, chosenZone: number | null): MenuItem[] {
  const node = graph?.nodes.find((each) => each.id === id);
  if (!graph || !node) return [];
  const targetsOf = (target: string): string[] =>
    isGroup(target) ? graph.nodes.flatMap((each) => (each.parent === target ? targetsOf(each.id) : [])) : [target];
  const item = (label: string, zone: number | null, slowdown: number | null): MenuItem => ({
    label,
    run: () => {
      whatIf.addFaults(targetsOf(node.system?.id ?? node.id).map((component) => ({ component, zone, slowdown })));
      return undefined;
    },
  });
  const [zone, words] = chosenZone === null ? [1, 'One Zone'] : [chosenZone, `Zone ${chosenZone}`];
  const zones = node.zones !== undefined ? [item(`Fail ${words}`, zone, null), item(`Slow ${words}`, zone, SLOWDOWN)] : [];
  return [item('Fail This', null, null), item('Slow This', null, SLOWDOWN), ...zones];
}
