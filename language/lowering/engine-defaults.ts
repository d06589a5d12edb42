import type { AstNode } from 'langium';
import { copyTable, engineDefaultsOf, engineDefaultText, type Value, type WrittenProperty } from '../../src/model/index.js';
import { isComponent, isProperty } from '../generated/ast.js';
import type { KindTable } from '../references/kinds.js';
import { isStandard } from '../workspace/library.js';

/** A default of a design's own kind goes before that of an engine. */
export function hasStandardDefault(kind: KindTable, property: string): boolean {
  return kind.hiddenProperties.has(property) || isStandard(kind.defaults.get(property));
}

/** Replaces the defaults of a kind by those of the component's engine. */
export function applyEngineDefaults(properties: Record<string, Value>, kind: KindTable, written: readonly WrittenProperty[]): void {
  if (properties.engine === undefined) return;
  for (const [name, value] of Object.entries(engineDefaultsOf(kind.standardKinds, properties.engine))) {
    if (hasStandardDefault(kind, name) && !written.some((each) => each.name === name))
      properties[name] = typeof value === 'number' ? value : copyTable(value);
  }
}

/** The text of a default that the engine of a component's statement sets. Undefined without one. */
export function engineDefaultIn(node: AstNode | undefined, kind: KindTable, property: string): string | undefined {
  if (!isComponent(node) || !isStandard(kind.defaults.get(property)) || kind.hiddenProperties.has('engine')) return undefined;
  const engine = node.members.filter(isProperty).findLast(({ declaration }) => declaration?.$refText === 'engine');
  return engineDefaultText(kind.standardKinds, (engine?.value ?? kind.defaults.get('engine'))?.$cstNode?.text, property);
}
