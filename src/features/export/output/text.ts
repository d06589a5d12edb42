import { Document, Scalar, visit } from 'yaml';
import { memoise } from '../../../base/index.js';

/** Characters that must be escaped: control characters, direction marks, and line separators that do not look like line ends. */
const INVISIBLE = /[\p{Cc}\p{Cf}\u2028\u2029]/u;

/** An export builds its files again for each trial of names or values, which changes few documents. */
const KEPT_DOCUMENTS = 2048;

/** YAML that parsers of versions 1.1 and 1.2 read alike: ambiguous strings are quoted, and lines are not folded. */
export const yaml = memoise(contentOf, printed, KEPT_DOCUMENTS);

/** JSON, with marks for the values that only YAML tells apart. */
function contentOf(document: unknown): string {
  return JSON.stringify(document, function (this: Record<string, unknown>, key, value: unknown) {
    if (typeof value === 'string') return typeof this[key] === 'string' ? value : { '#embedded': value };
    if (typeof value === 'number') return Number.isFinite(value) ? value : { '#number': String(value) };
    return value instanceof Map || value instanceof Set ? { '#entries': [...value] } : value;
  });
}

function printed(value: unknown): string {
  const document = new Document(value, { aliasDuplicateObjects: false, compat: 'yaml-1.1' });
  visit(document, {
    Scalar: (_, node) => {
      if (node.type !== 'BLOCK_LITERAL' && typeof node.value === 'string' && INVISIBLE.test(node.value)) node.type = 'QUOTE_DOUBLE';
    },
  });
  return escapeInvisible(document.toString({ lineWidth: 0, doubleQuotedAsJSON: true }));
}

/** A generated file as a value in YAML. It keeps its lines, so that users can edit it. */
export function embedded(text: string): Scalar {
  return Object.assign(new Scalar(text), { type: Scalar.BLOCK_LITERAL });
}

/** JSON over several lines. */
export function json(value: unknown): string {
  return escapeInvisible(`${JSON.stringify(value, null, 2)}\n`);
}

/** Replaces invisible characters by their escape `\uXXXX`. They occur only in double-quoted strings, where this escape is valid. */
function escapeInvisible(text: string): string {
  return text.replace(/[^\P{Cc}\n]|[\p{Cf}\u2028\u2029]/gu, (character) =>
    Array.from({ length: character.length }, (_, index) => `\\u${character.charCodeAt(index).toString(16).padStart(4, '0')}`).join(''),
  );
}
