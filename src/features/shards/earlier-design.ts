import { SPELLINGS, copyTable, textFor, valueFor, type Architecture, type Component, type Spelling } from '../../model/index.js';

/** The design in a part of an earlier release has its values under names that are aliases today. */
export function migratedDesign(design: Architecture): Architecture {
  return { ...design, components: design.components.map((component) => SPELLINGS.reduce(withoutAlias, component)) };
}

function withoutAlias(component: Component, spelling: Spelling): Component {
  const { kind, alias, property } = spelling;
  if (!component.lineage.includes(kind)) return component;
  const { [alias]: value, ...others } = component.properties;
  if (value === undefined) return component;
  const { written, setByKind } = component;
  return {
    ...component,
    properties: copyTable({ ...others, [property]: valueFor(property, spelling, value) }),
    written: written.map((each) =>
      each.name === alias ? { ...each, name: property, alias, text: textFor(property, spelling, each.text) ?? each.text } : each,
    ),
    ...(setByKind && { setByKind: setByKind.map((name) => (name === alias ? property : name)) }),
  };
}
