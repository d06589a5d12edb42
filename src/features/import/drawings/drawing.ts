import { ImportError } from '../system.js';

/** The meaning of a shape. A `note` is no part of the system. */
export type Shape = 'person' | 'store' | 'queue' | 'browser' | 'external' | 'note';

/** A node of a drawing. A box that contains others is a group. */
export interface Box {
  /** The lines of its label. */
  lines: readonly string[];
  shape?: Shape | undefined;
  technology?: string | undefined;
  /** The name of its icon, stencil, class or type. */
  icon?: string | undefined;
  parent?: Box | undefined;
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

export interface Arrow {
  readonly from: Box;
  readonly to: Box;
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
  readonly arrows: readonly Arrow[];
  /** True for C4, where an arrow is a dependency and seldom a response. */
  readonly isModel?: boolean;
}

/** An asynchronous call in a tag or a technology. Drivers such as `asyncpg` wait for their answer. */
export const ASYNCHRONOUS = /\basync(?:hronous)?(?![\w-])/i;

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

/** `place` is a file with a line. The message quotes nothing, because a label may have a secret. */
export function invalid(place: string, problem: string): ImportError {
  return new ImportError(`${place}: ${problem}; correct the drawing and import again`);
}
