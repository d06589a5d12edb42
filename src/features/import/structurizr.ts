import { at, deep, list, number, text } from './data.js';
import type { Document } from './input/disk.js';
import { classified, isQueue, setMachines, softwareOf, type Software } from './kinds.js';
import { newComponent, type Call, type Component, type Notes, type System } from './system.js';

/** Reads a Structurizr workspace. Containers become components, as do systems without containers. People become users, and external elements external services. */
export function readStructurizr({ value }: Document, notes: Notes): System {
  const model = at(value, 'model');
  const components: Component[] = [];
  const byId = new Map<string, Component>();
  const add = (element: unknown, component: Component): void => {
    components.push(component);
    for (const each of [element, ...list(element, 'components')]) byId.set(text(each, 'id'), component);
  };
  for (const person of list(model, 'people')) add(person, newComponent(text(person, 'name'), 'users', 'person'));
  for (const system of list(model, 'softwareSystems')) {
    const containers = list(system, 'containers');
    for (const element of containers.length > 0 ? containers : [system]) {
      const technology = text(element, 'technology');
      const component = classified(
        text(element, 'name'),
        technology || (element === system ? 'software system' : 'container'),
        softwareOf(technology) ?? taggedKind(text(element, 'tags')) ?? (isExternal(element) ? { kind: 'external_service' } : undefined),
      );
      component.scope = text(system, 'name');
      add(element, component);
    }
  }
  const calls = deep(model, 'relationships').flatMap((relationship): Call[] => {
    const from = byId.get(text(relationship, 'sourceId'));
    const to = byId.get(text(relationship, 'destinationId'));
    const note = text(relationship, 'description') || undefined;
    if (!from || !to) return [];
    if (isQueue(to) && /^(?:consum|subscrib|read|receiv|listen)/i.test(note ?? '')) return [{ from: to, to: from, note }];
    return [{ from, to, note, async: /asynchronous/i.test(text(relationship, 'interactionStyle') + text(relationship, 'tags')) }];
  });
  deploy(list(model, 'deploymentNodes'), byId, notes);
  return { components, calls };
}

function isExternal(element: unknown): boolean {
  return /external|third.?party|saas/i.test(`${text(element, 'location')} ${text(element, 'tags')}`);
}

function taggedKind(tags: string): Software | undefined {
  if (/database/i.test(tags)) return { kind: 'sql_database' };
  if (/cache/i.test(tags)) return { kind: 'cache' };
  return /queue|message bus|topic/i.test(tags) ? { kind: 'message_queue' } : undefined;
}

/** Takes replicas and regions from the production environment, or else from the last one. */
function deploy(nodes: readonly unknown[], byId: ReadonlyMap<string, Component>, notes: Notes): void {
  const environments = nodes.map((node) => text(node, 'environment'));
  const chosen = environments.find((name) => /^(?:prod|live)/i.test(name)) ?? environments.at(-1);
  const machines = new Map<Component, number>();
  const visit = (node: unknown, outer: number, outerRegion: string | undefined): void => {
    const count = outer * (number(text(node, 'instances').split('..')[0]) ?? 1);
    const region = /\b[a-z]{2}-[a-z]+-\d\b/.exec(text(node, 'name').toLowerCase())?.[0] ?? outerRegion;
    for (const component of list(node, 'containerInstances').flatMap((instance) => byId.get(text(instance, 'containerId')) ?? [])) {
      machines.set(component, (machines.get(component) ?? 0) + count);
      component.region ??= region;
    }
    for (const child of list(node, 'children')) visit(child, count, region);
  };
  for (const node of nodes) {
    if (text(node, 'environment') === chosen) visit(node, 1, undefined);
    else notes.leftOut.add(`the deployment environment ${text(node, 'environment')}`);
  }
  for (const [component, count] of machines) setMachines(component, count);
}
