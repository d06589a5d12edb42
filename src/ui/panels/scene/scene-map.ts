import { coveredPlaces, detailAt, readableSize, renderMap, type LaidOut, type MapLayers } from '../../../features/diagram/index.js';
import { PANEL } from '../theme.js';

/** The map that replaces the cards of a zoomed-out scene. */
export class SceneMap {
  /** Places that are one card each. */
  #covered: ReturnType<typeof coveredPlaces> = new Map();
  #layers: MapLayers | null = null;
  /** The map may be outdated while the diagram is zoomed in, because it is hidden then. */
  #isCurrent = false;
  #nameSize = 0;
  readonly #elements = new Map<number, SVGElement[]>();

  /** Null before the first update. */
  get layers(): MapLayers | null {
    return this.#layers;
  }

  get isCurrent(): boolean {
    return this.#isCurrent;
  }

  get covered(): { has(place: string): boolean } {
    return this.#covered;
  }

  /** Elements of each node by its index: the card of a place, and names. */
  get elements(): ReadonlyMap<number, readonly SVGElement[]> {
    return this.#elements;
  }

  update(laidOut: LaidOut): void {
    this.#covered = coveredPlaces(laidOut);
    this.#layers = renderMap(laidOut, this.#covered, PANEL, this.#nameSize);
    this.#isCurrent = true;
  }

  invalidate(): void {
    this.#isCurrent = false;
  }

  /** Updates the map for a zoom at which it is visible. Returns true when its layers have changed. */
  resize(laidOut: LaidOut, zoom: number): boolean {
    const size = readableSize(zoom);
    if (detailAt(zoom) !== 'map' || (this.#isCurrent && size === this.#nameSize)) return false;
    this.#nameSize = size;
    this.update(laidOut);
    return true;
  }

  findElements(svg: SVGElement | null): void {
    this.#elements.clear();
    for (const element of svg?.querySelectorAll<SVGElement>('[data-cover], [data-name]') ?? []) {
      const index = Number(element.getAttribute('data-cover') ?? element.getAttribute('data-name'));
      this.#elements.set(index, [...(this.#elements.get(index) ?? []), element]);
    }
  }
}
