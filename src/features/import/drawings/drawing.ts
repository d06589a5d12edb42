import { shortList } from '../../../base/index.js';
import { ImportError, type DrawnRegion } from '../system.js';

/** The meaning of a shape. A `note` is no part of the system. */
export type Shape = 'person' | 'store' | 'queue' | 'browser' | 'external' | 'note';

/** The texts of a node or an arrow beside its label. */
export interface Words {
  /** The label as it is written, in a notation without markup. */
  title?: string | undefined;
  technology?: string | undefined;
  description?: string | undefined;
  tags?: readonly string[] | undefined;
}

/** The look of a tag. */
export interface TagStyle {
  readonly title?: string | undefined;
  readonly color?: string | undefined;
}

/** A node of a drawing. A box that contains others is a group. */
export interface Box extends Words {
  /** The lines of its label. */
  lines: readonly string[];
  /** The written lines of the title and those below it. Absent when the first of `lines` is the title. */
  label?: { readonly heading: readonly string[]; readonly details: readonly string[] } | undefined;
  shape?: Shape | undefined;
  /** True when a model declares it as external, whatever its shape. */
  isExternal?: boolean;
  /** The name of its icon, stencil, class or type. */
  icon?: string | undefined;
  /** The group that it is deployed with. */
  parent?: Box | undefined;
  /** The frame or the element that it is drawn in, when that is not its `parent`. */
  within?: Box | undefined;
  /** True for a part of a program, such as a component of C4. */
  isPart?: boolean;
  /** True in a diagram that Spandrel has written. */
  isExported?: boolean;
  /** The meaning that its shape has only in such a diagram, or only in a view. */
  exportedShape?: Shape | undefined;
  /** True for a free text that has become the label of the icon beside it. */
  isCaption?: boolean;
  deployedIn?: DrawnRegion | undefined;
  machines?: number | undefined;
  /** The kind and the machines that an export states, such as `app server ×3`. */
  kind?: string | undefined;
  region?: string | undefined;
  /** The type of an element of C4, such as `container`. Such a box is no decoration. */
  type?: string | undefined;
  /** True for a group that is no system, such as a deployment node. */
  isPlace?: boolean;
  /** Its definition, as `path:line`. */
  place?: string | undefined;
}

export interface Arrow extends Readonly<Words> {
  readonly from: Box;
  readonly to: Box;
  /** The ends as they are drawn. They differ from `from` and `to` at a part of a program. */
  readonly ends?: { readonly from: Box; readonly to: Box };
  /** True for a relation of a diagram that Spandrel has written. */
  readonly isRelation?: boolean;
  readonly label: string;
  readonly isDashed: boolean;
  /** False for a line with no head or with two. */
  readonly isDirected: boolean;
  /** True when the notation states that it carries no requests. */
  readonly isUpkeep?: boolean;
}

/** One diagram or page, in any notation. */
export interface Drawing {
  readonly boxes: readonly Box[];
  /** The parts of programs that are not among the boxes. */
  readonly parts?: readonly Box[];
  readonly arrows: readonly Arrow[];
  readonly title?: string | undefined;
  readonly description?: string | undefined;
  readonly styles?: ReadonlyMap<string, TagStyle>;
  /** The contents that a design does not get, each with the step that adds it. */
  readonly omitted?: readonly (readonly [problem: string, remedy: string])[];
  /** True for C4, where an arrow is a dependency and seldom a response. */
  readonly isModel?: boolean;
}

/** An asynchronous call in a tag or a technology. Drivers such as `asyncpg` wait for their answer. */
export const ASYNCHRONOUS = /\basync(?:hronous)?(?![\w-])/i;

/** `literal` keeps a drawing as it is. `inferred` guesses servers and calls, for a design that has those in place of boxes. */
export type Reading = 'literal' | 'inferred';

/** The note on the views of a model. */
export function omittedViews(names: readonly string[]): NonNullable<Drawing['omitted']> {
  return names.length > 1 ? [[`the views ${shortList(names, 4)} are one diagram`, 'declare a `view` for each that you need']] : [];
}

/** The colour of a tag among those of a style, with the fill first. Fills that are nearly white look alike, so they give way to the outline. */
export function styleColorOf(colors: readonly string[]): string | undefined {
  const colored = colors.filter((color) => !/^(?:none|transparent|white|#fff|#ffffff)?$/i.test(color));
  return colored.find((color) => !/^#(?:[ef]{3}|(?:[ef][\da-f]){3})$/i.test(color)) ?? colored[0];
}

const ENTITIES = new Map(Object.entries({ amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", nbsp: ' ' }));
/** The rest of a longer label is prose. */
const MAX_LABEL = 4000;

/** Replaces the character references of XML and HTML. */
export function unescaped(written: string): string {
  return written.replace(/&(?:#(\d{1,7})|#x([\da-f]{1,6})|([a-z]{2,4}));/gi, (all, decimal?: string, hex?: string, name?: string) => {
    if (name !== undefined) return ENTITIES.get(name) ?? all;
    const code = decimal === undefined ? Number.parseInt(hex ?? '', 16) : Number(decimal);
    return code > 0 && code <= 0x10ffff && (code < 0xd800 || code > 0xdfff) ? String.fromCodePoint(code) : ' ';
  });
}

/** The lines of a label in HTML, as plain text. */
export function linesOf(html: string): string[] {
  const plain = html
    .slice(0, MAX_LABEL)
    .replace(/<\/?(?:br|div|p|li|hr|tr|h\d)\b[^<>]*>/gi, '\n')
    .replace(/<\/?[a-z][^<>]*>/gi, '');
  return unescaped(plain)
    .split('\n')
    .map((line) => line.replace(/\s+/g, ' ').trim())
    .filter(Boolean);
}

/** The words of an arrow whose label has its technology in square brackets, on a line of its own. */
export function labelWords(lines: readonly string[]): Words {
  const at = lines.findIndex((line) => /^\[[^[\]]*\]$/.test(line));
  return at < 0 ? {} : { title: lines.filter((_, index) => index !== at).join(' '), technology: lines[at]?.slice(1, -1) };
}

/** `place` is a file with a line. The message quotes nothing, because a label may have a secret. */
export function invalid(place: string, problem: string): ImportError {
  return new ImportError(`${place}: ${problem}; correct the drawing and import again`);
}
