import type { Component, Trait } from '../../model/index.js';
import { TRAITS } from './generated/kinds.js';

/** The kind of a component, or the one that it extends, that declares a trait. */
export function kindWithTrait({ lineage }: Component, trait: Trait): string | undefined {
  return lineage.find((kind) => TRAITS.get(kind)?.includes(trait));
}

export function hasTrait(component: Component, trait: Trait): boolean {
  return kindWithTrait(component, trait) !== undefined;
}
