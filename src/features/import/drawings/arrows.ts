// Arrows that are no calls, or that point against their calls.
import { isProgram, isRouter, isSource, isStore } from '../kinds.js';
import type { Component } from '../system.js';
import type { Arrow, Box } from './drawing.js';

const UPKEEP =
  /^(?:service )?(?:regist(?:ers?|ry|ration)|discover[sy]?|heartbeats?|health.?checks?|deploys?\b.*|(?:(?:fetch|load|pull)e?s? )?config(?:uration)?)(?: with| to| itself)?(?:$| ?[/&,+(]| and )/i;
const REGISTRY = /registry|discovery|eureka|consul\b|nacos|config/i;

/** True for work that no request causes. "Register" can also be a request, so the line or one of its ends must agree. */
export function isUpkeep(arrow: Arrow): boolean {
  const { from, to, label, isDashed } = arrow;
  return arrow.isUpkeep === true || (UPKEEP.test(label) && (isDashed || REGISTRY.test(`${from.lines[0]} ${to.lines[0]}`)));
}

export function isEvent(label: string): boolean {
  return /trigger|event|notif|stream|cdc|change/i.test(label);
}

/**
 * The arrows that show the way of the data to its readers. That way leads from stores through programs that nothing calls to a router without a
 * backend. A drawing with such a way also points at its users.
 */
export function dataFlow(arrows: readonly Arrow[], components: ReadonlyMap<Box, Component>): Set<Arrow> {
  const directed = arrows.filter(({ isDirected }) => isDirected);
  const [incoming, outgoing] = [Map.groupBy(directed, ({ to }) => to), Map.groupBy(directed, ({ from }) => from)];
  const is = (test: (component: Component) => boolean, box: Box): boolean => {
    const component = components.get(box);
    return component !== undefined && test(component);
  };
  const supplied = new Set([...components.keys()].filter((box) => is(isStore, box)));
  const missing = new Map([...incoming].map(([box, { length }]) => [box, length]));
  for (const box of supplied)
    for (const { to, label } of outgoing.get(box) ?? []) {
      if (!isEvent(label)) missing.set(to, (missing.get(to) ?? 0) - 1);
      if (missing.get(to) === 0 && (is(isProgram, to) || is(isRouter, to))) supplied.add(to);
    }
  const readers = new Set(
    [...supplied].filter((box) => is(isRouter, box) && (outgoing.get(box) ?? []).every(({ to }) => is(isSource, to))),
  );
  for (const box of readers) for (const { from } of incoming.get(box) ?? []) if (!is(isStore, from)) readers.add(from);
  const isDelivery = ({ from, to }: Arrow): boolean => is(isSource, to) && (readers.has(from) || !components.has(from));
  return new Set(readers.size === 0 ? [] : directed.filter((arrow) => readers.has(arrow.to) || isDelivery(arrow)));
}
