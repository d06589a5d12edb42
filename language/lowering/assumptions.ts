import { memoiseByObject } from '../../src/base/index.js';
import type { Architecture, Component } from '../../src/model/index.js';
import { spanOf } from '../validation/report.js';
import type { LoweringContext } from './lowering-context.js';

/** The field `assumed` of a property, a call or an expectation. */
export function markOf({ assumed }: { readonly assumed: boolean }): { readonly assumed?: true } {
  return assumed ? { assumed } : {};
}

/** An edit leaves most components as the same objects. */
const assumingDefaults = memoiseByObject((component: Component): Component => ({ ...component, assumesDefaults: true }));

/** Marks the components of the files with `defaults: assumed`. */
export function withAssumedDefaults(architecture: Architecture, { documents }: LoweringContext): Architecture {
  const assumedDefaults = documents.flatMap(({ parseResult }) => {
    const statement = parseResult.value.elements.find(({ $type }) => $type === 'Defaults');
    return statement ? [spanOf(statement)] : [];
  });
  if (assumedDefaults.length === 0) return architecture;
  const files = new Set(assumedDefaults.map(({ file }) => file));
  const { components } = architecture;
  const marked = new Set<string | null>();
  // A composite comes before its parts, whose kind can be in another file.
  for (const { id, parent, source } of components) if (files.has(source.file) || marked.has(parent)) marked.add(id);
  return { ...architecture, assumedDefaults, components: components.map((each) => (marked.has(each.id) ? assumingDefaults(each) : each)) };
}
