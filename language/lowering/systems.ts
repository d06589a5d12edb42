import { memoiseByObject } from '../../src/base/index.js';
import { copyTable, isKind, type Architecture, type Component, type System } from '../../src/model/index.js';
import { isExternalKind } from '../references/external-services.js';
import { isSystem, SYSTEM, systemPropertyOf } from '../references/systems.js';
import { PLACE_KIND } from '../references/well-known-kinds.js';
import type { Report } from '../validation/report.js';
import type { ComponentInstance } from './component-instance.js';
import type { Components } from './components.js';
import { boxOf } from './drawn.js';
import { isStandard } from '../workspace/library.js';

/** Maximum depth of nested systems. */
const MAX_SYSTEMS_DEEP = 100;

/**
 * Separates the systems and the boxes from the components, and finds the members of the systems. `lowered` has the order of the instances. Only the systems record a
 * membership, so that no metric and no export of a component can depend on it.
 */
export function withSystems(
  lowered: readonly Component[],
  components: Components,
  report: Report,
): Pick<Architecture, 'components' | 'systems' | 'boxes'> {
  const { instances } = components;
  if (!instances.some(({ isSystem, isBox }) => isSystem || isBox)) return { components: lowered };
  // The system that directly contains a component or a system. The instances around one come before it.
  const direct = new Map<string, string>();
  const members = new Map<string, { readonly members: string[]; readonly services: string[] }>();
  const statements = instances.flatMap((instance, index) => (lowered[index] ? [{ instance, own: lowered[index] }] : []));
  for (const { instance, own } of statements) {
    const { id, outer, parent } = instance;
    check(instance, report);
    const named = hasStandardProperty(instance) ? own.properties[SYSTEM] : undefined;
    const around = outer ?? parent;
    const system =
      typeof named === 'string' && components.get(named)?.isSystem
        ? named
        : around && (around.isSystem ? around.id : direct.get(around.id));
    if (system) direct.set(id, system);
    if (instance.isSystem) members.set(id, { members: [], services: [] });
  }
  for (const { instance, own } of statements) if (instance.isSystem) checkNesting(own, direct, report);
  for (const { instance, own } of statements) {
    if (instance.isSystem || instance.isBox || isKind(own, PLACE_KIND)) continue;
    const list = isExternalKind(instance.kind) ? 'services' : 'members';
    for (let at = direct.get(own.id); at !== undefined; at = direct.get(at)) members.get(at)?.[list].push(own.id);
  }
  const joins = Map.groupBy(
    statements.flatMap(({ instance, own }) =>
      instance.isSystem || instance.isBox || !hasStandardProperty(instance)
        ? []
        : own.written.flatMap((written) => (written.name === SYSTEM ? { component: own.id, written } : [])),
    ),
    ({ component }) => direct.get(component),
  );
  const boxes = statements.flatMap(({ instance, own }) => (instance.isBox ? boxOf(own, direct.get(own.id) ?? null) : []));
  const { systems, ...design } = {
    ...(boxes.length > 0 && { boxes }),
    components: statements.flatMap(({ instance, own }) =>
      instance.isSystem || instance.isBox
        ? []
        : own.properties[SYSTEM] === undefined || !hasStandardProperty(instance)
          ? own
          : unjoined(own),
    ),
    systems: statements.flatMap(({ instance, own }): System[] =>
      instance.isSystem
        ? [
            {
              ...own,
              system: direct.get(own.id) ?? null,
              members: [],
              services: [],
              ...members.get(own.id),
              joins: joins.get(own.id) ?? [],
            },
          ]
        : [],
    ),
  };
  return systems.length > 0 ? { ...design, systems } : design;
}

/** False when a kind of the design declares the property `system` itself. */
function hasStandardProperty({ kind }: ComponentInstance): boolean {
  return isStandard(kind.properties.get(SYSTEM));
}

/** A component without the property `system`. It stays the same object from one keystroke to the next. */
const unjoined = memoiseByObject((component: Component): Component => {
  const { [SYSTEM]: _, ...properties } = component.properties;
  return { ...component, properties: copyTable(properties), written: component.written.filter(({ name }) => name !== SYSTEM) };
});

function check({ id, node, kind, outer }: ComponentInstance, report: Report): void {
  const property = systemPropertyOf(node);
  if (property && outer?.isSystem)
    report.error('two-systems', `\`${id}\` has two systems: it is nested in \`${outer.id}\`, and it sets \`system\``, property);
  if (kind.components.size > 0 && isSystem(node)) {
    const advice = 'declare a kind that extends `placed`, and put its component into a system';
    report.error('wrong-kind', `A kind of system cannot declare components: ${advice}`, { node, property: 'kind' });
  }
}

/** Reports a system that contains itself or is nested too deeply, and takes it out of the system around it. */
function checkNesting({ id, written, nameSource }: Component, direct: Map<string, string>, report: Report): void {
  const seen = new Set<string>();
  let at = direct.get(id);
  for (; at !== undefined && at !== id && !seen.has(at) && seen.size < MAX_SYSTEMS_DEEP; at = direct.get(at)) seen.add(at);
  // A cycle further out is reported at one of its own systems.
  if (at === undefined || seen.has(at)) return;
  const where = written.find(({ name }) => name === SYSTEM)?.source ?? nameSource;
  if (at === id) report.error('system-cycle', `The system \`${id}\` belongs to itself`, where);
  else report.error('too-deep', `\`${id}\` is nested in more than ${MAX_SYSTEMS_DEEP} systems`, where);
  direct.delete(id);
}
