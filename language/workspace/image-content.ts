import { ICON_TOO_LARGE, MAX_ICON_BYTES } from '../../src/model/index.js';
import type { ReadFailure } from './read-failure.js';

/** Maximum width and height of an icon in pixels. A small file can unpack to a huge bitmap. */
const MAX_SIDE = 2048;

const NOT_AN_IMAGE: ReadFailure = { error: 'is not a PNG, JPEG, GIF or SVG image' };

/**
 * Checks the content of an image file, and returns it as a `data:` URI. The content decides the format, and not the name.
 *
 * @param content - A `data:` URI in base64, or the text of an SVG.
 */
export function imageData(content: string): string | ReadFailure {
  if (content.length > 2 * MAX_ICON_BYTES) return { error: ICON_TOO_LARGE };
  const bytes = bytesOf(content);
  if (bytes === null) return NOT_AN_IMAGE;
  if (bytes.length > MAX_ICON_BYTES) return { error: ICON_TOO_LARGE };
  const bitmap = bitmapOf(bytes);
  if (bitmap && Math.max(bitmap.width, bitmap.height) > MAX_SIDE)
    return { error: `has ${bitmap.width} × ${bitmap.height} pixels; an icon has at most ${MAX_SIDE} × ${MAX_SIDE}` };
  return (bitmap ? null : faultOfSvg(bytes)) ?? `data:image/${bitmap?.type ?? 'svg+xml'};base64,${btoa(bytes)}`;
}

/** The bytes as a text with one character for each; null for invalid base64. */
function bytesOf(content: string): string | null {
  const start = /^data:[\w/+.-]*;base64,/.exec(content)?.[0];
  if (start === undefined) return Array.from(new TextEncoder().encode(content), (byte) => String.fromCharCode(byte)).join('');
  const base64 = content.slice(start.length);
  return base64.length % 4 === 0 && /^[a-z\d+/]*={0,2}$/i.test(base64) ? atob(base64) : null;
}

interface Bitmap {
  readonly type: 'png' | 'jpeg' | 'gif';
  readonly width: number;
  readonly height: number;
}

function bitmapOf(bytes: string): Bitmap | null {
  const byte = (at: number): number => bytes.charCodeAt(at);
  const word = (at: number): number => byte(at) * 256 + byte(at + 1);
  const long = (at: number): number => word(at) * 65_536 + word(at + 2);
  const sized = (type: Bitmap['type'], width: number, height: number): Bitmap | null =>
    width * height > 0 ? { type, width, height } : null;
  if (bytes.startsWith('\x89PNG\r\n\x1A\n\0\0\0\rIHDR')) return bytes.includes('IEND') ? sized('png', long(16), long(20)) : null;
  if (/^GIF8[79]a/.test(bytes)) return bytes.endsWith('\0;') ? sized('gif', byte(6) + byte(7) * 256, byte(8) + byte(9) * 256) : null;
  if (!bytes.startsWith('\xFF\xD8')) return null;
  // Each segment has a marker and a length. The markers C0 to C2 start a baseline, an extended and a progressive frame (ITU-T T.81, B.1).
  for (let at = 2; byte(at) === 0xff; at += 2 + word(at + 2))
    if (byte(at + 1) >= 0xc0 && byte(at + 1) <= 0xc2) return sized('jpeg', word(at + 7), word(at + 5));
  return null;
}

/** A target inside the file: an element, or an embedded bitmap or font. */
const INTERNAL = String.raw`#|data:(?:image/(?:png|jpeg|gif)|font/|application/(?:x-)?font)`;

/** Browsers ignore these parts of an SVG that is shown as an image. Other programs that open a saved picture may not. */
const ACTIVE_PARTS: readonly (readonly [pattern: RegExp, name: string])[] = [
  [/[<:](?:script|handler)[\s/>]|\son[a-z]{1,30}\s*=/i, 'a script'],
  [/[<:]foreignObject[\s/>]|www\.w3\.org\/1999\/xhtml/i, 'HTML'],
  [/<!ENTITY|<!ATTLIST/, 'a declaration of entities'],
  [
    new RegExp(
      String.raw`(?:href|\ssrc)\s*=\s*["'](?!${INTERNAL})|url\((?!\s*(?:["']|&quot;)?(?:${INTERNAL}))|@import|image-set\(|xml:base|attributeName\s*=\s*["'][\w:]{0,30}href`,
      'i',
    ),
    'a link to another file',
  ],
];

function faultOfSvg(bytes: string): ReadFailure | null {
  const root = /<[a-z][^<>]*>/i.exec(withoutComments(bytes))?.[0] ?? '';
  const isSvg = /^(?:\xEF\xBB\xBF)?\s*</.test(bytes) && /^<svg\s/.test(root) && /<\/svg>$|\/>$/.test(withoutComments(bytes).trimEnd());
  if (!isSvg) return NOT_AN_IMAGE;
  if (!/\sxmlns\s*=\s*["']http:\/\/www\.w3\.org\/2000\/svg["']/.test(root)) return { error: 'lacks `xmlns="http://www.w3.org/2000/svg"`' };
  const character = (code: number): string => String.fromCharCode(Math.min(code, 0xff));
  // XML and CSS can both write a letter as its number.
  const plain = bytes
    .replace(/&#(x?)([\da-f]+);/gi, (_, hex: string, digits: string) => character(parseInt(digits, hex === '' ? 10 : 16)))
    .replace(/\\([\da-f]{1,6})\s?/gi, (_, digits: string) => character(parseInt(digits, 16)))
    .replace(/\\|<!\[CDATA\[|\]\]>/g, '');
  const part = ACTIVE_PARTS.find(([pattern]) => [bytes, plain, withoutComments(plain)].some((text) => pattern.test(text)))?.[1];
  return part === undefined ? null : { error: `contains ${part}; an icon has only shapes and embedded bitmaps` };
}

function withoutComments(text: string): string {
  return text.replace(/<!--[\s\S]*?(?:-->|$)/g, '');
}
