import { CompletionItemKind } from 'vscode-languageserver';
import { ATTRIBUTES } from '../../../src/model/index.js';
import type { Component } from '../../generated/ast.js';
import type { VisibleSymbols } from '../../references/visible-symbols.js';
import { attributesOfKind } from '../../types/container-values.js';
import type { SlotResolver } from '../slot-resolver.js';
import type { Slot } from './site.js';
import { componentDetails, type Offer } from './values.js';
import { isStandard } from '../../workspace/library.js';

/** The attributes of a component, and the inner components of a composite. */
export function attributeOffers(path: readonly string[], slots: SlotResolver, symbols: VisibleSymbols): Offer[] {
  const component = slots.component(path, symbols);
  const table = component && slots.of(component);
  if (!table) return [];
  const kind = CompletionItemKind.Property;
  return [
    ...attributesOfKind(table).map((label) => ({ label, kind, snippet: label, detail: ATTRIBUTES[label], rank: 0 })),
    ...offersOf([...table.components.values()], slots),
  ];
}

/** The components that a value of `env` can refer to. Empty for any other slot. */
export function referenceOffers({ body, property, into }: Slot, slots: SlotResolver, symbols: VisibleSymbols): Offer[] {
  if (property !== 'env' || into.length !== 1 || !isStandard(slots.table(body, symbols)?.properties.get(property))) return [];
  return offersOf(
    [...symbols.components()].filter(({ name }) => body.of !== 'component' || name !== body.name),
    slots,
  );
}

function offersOf(components: readonly Component[], slots: SlotResolver): Offer[] {
  return components.flatMap((component) => {
    const table = slots.of(component);
    const attributes = table ? attributesOfKind(table) : [];
    const label = component.name ?? '';
    const snippet = `${label}.\${1|${attributes.join(',')}|}`;
    return attributes.length > 0 ? { label, kind: CompletionItemKind.Variable, snippet, rank: 6, ...componentDetails(component) } : [];
  });
}
