// Finds the container and the zone of a component. They come from its nesting, from `in`, or from a system or a composite around it.
import type { Property } from '../generated/ast.js';
import { PLACE_PROPERTY } from '../references/placement.js';
import { PLACE_KIND } from '../references/well-known-kinds.js';
import type { ComponentInstance } from './component-instance.js';
import type { ComponentIds } from './lowering-context.js';
import { statedPropertiesOf, type Overrides } from './overrides.js';
import { zoneIn } from './zones.js';

export class ComponentPlacement {
  constructor(private readonly components: Pick<ComponentIds, 'of'> & { readonly overrides: Overrides }) {}

  /** The component in which the text nests a component, unless the environment moves it. */
  nestingOf(instance: ComponentInstance): ComponentInstance | null {
    const isMoved =
      this.components.overrides.changes('component', instance.id) && this.placeProperty(instance)?.$container.$type === 'Override';
    return isMoved ? null : instance.nestedIn;
  }

  /** The container of a composite. It also contains the inner components. */
  containerOf(instance: ComponentInstance): string | null {
    const [{ parent }, nestedIn] = [instance, this.nestingOf(instance)];
    if (nestedIn) return nestedIn.id;
    for (const member of statedPropertiesOf(instance, this.components.overrides)) {
      if (member.declaration?.$refText !== PLACE_PROPERTY || member.value?.$type !== 'NameValue') continue;
      const path = zoneIn(member.value)?.region ?? member.value.path;
      return (path && this.components.of(path, parent)) ?? null;
    }
    return this.inheritedContainer(instance);
  }

  private placeProperty(instance: ComponentInstance): Property | undefined {
    return statedPropertiesOf(instance, this.components.overrides).find(({ declaration }) => declaration?.$refText === PLACE_PROPERTY);
  }

  /** The nearest system around a component that sets `in`. A region takes no place from a system. */
  placingSystem({ outer, kind }: ComponentInstance): ComponentInstance | null {
    let system = outer;
    while (system?.isSystem && !this.placeProperty(system)) system = system.outer;
    return system?.isSystem && !kind.standardKinds.includes(PLACE_KIND) ? system : null;
  }

  /** The container that a component without one gets from a system around it, or from its composite. */
  inheritedContainer(instance: ComponentInstance): string | null {
    const giver = this.placingSystem(instance) ?? instance.parent;
    return giver && this.containerOf(giver);
  }

  /** The zone of a component: its own, or that of the system or the composite that contains it. */
  zoneOf(instance: ComponentInstance): number | undefined {
    const place = this.placeProperty(instance);
    if (place) return zoneIn(place.value)?.index;
    const giver = this.placingSystem(instance) ?? instance.parent;
    return instance.nestedIn || !giver ? undefined : this.zoneOf(giver);
  }
}
