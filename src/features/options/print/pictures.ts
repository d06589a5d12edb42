import type { SvgElement } from '../../diagram/drawing/svg.js';

export interface Image {
  readonly svg: SvgElement;
  readonly alt: string;
}

/** The pictures of a document, in the form that its format takes. */
export interface Pictures<Picture> {
  /** Without it, a table shows the cost over load. */
  readonly chart: Picture | null;
  /** By option. A text is the reason why a design is not drawn, and null stands for one with errors. */
  readonly diagrams: readonly (Picture | string | null)[];
}
