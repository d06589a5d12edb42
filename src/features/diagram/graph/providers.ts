import { infrastructureOf } from '../../../catalogue/providers/infrastructure.js';
import { DEFAULT_PROVIDER, isKind, providerOf, type Architecture, type Component } from '../../../model/index.js';
import { componentsOf } from '../../../catalogue/contracts/view.js';
import type { DiagramNode } from './graph.js';

/** The texts of a node. When a design uses another provider than the default, each region without a `technology` shows its provider there. */
export function aboutOf(component: Component, architecture: Architecture): Pick<DiagramNode, 'about'> {
  const { about } = component;
  if (!isKind(component, 'region') || componentsOf(architecture, 'region').every((each) => providerOf(each) === DEFAULT_PROVIDER))
    return about ? { about } : {};
  const { title, usualRegion } = infrastructureOf(component);
  return { about: { technology: usualRegion === null ? `on ${title}` : title, ...about } };
}
