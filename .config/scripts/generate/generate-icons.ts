// Converts the icons of the kinds (src/catalogue/kinds/**/icon.svg) to a module of shapes. The diagram draws shapes and never parses SVG text, so
// only the few tags and attributes of a monochrome 24×24 icon are allowed.
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { sourceText } from './source-text.js';

const ATTRIBUTES: ReadonlyMap<string, readonly string[]> = new Map([
  ['path', ['d']],
  ['circle', ['cx', 'cy', 'r']],
  ['ellipse', ['cx', 'cy', 'rx', 'ry']],
  ['rect', ['x', 'y', 'width', 'height', 'rx']],
]);
const FRAME =
  '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24" width="24" height="24" fill="none" stroke="currentColor" stroke-width="1.6" stroke-linecap="round" stroke-linejoin="round">';

const kinds = path.join(path.dirname(fileURLToPath(import.meta.url)), '../../../src/catalogue/kinds');
const icons = readdirSync(kinds, { recursive: true, encoding: 'utf8' })
  .map((file) => file.split(path.sep).join('/'))
  .filter((file) => path.basename(file) === 'icon.svg')
  .sort()
  .map((file) => [file === 'icon.svg' ? 'component' : path.basename(path.dirname(file)), shapesOf(file)]);

function shapesOf(file: string): unknown[] {
  const lines = sourceText(path.join(kinds, file)).trim().split('\n');
  if (lines[0] !== FRAME || lines.at(-1) !== '</svg>') throw new Error(`${file}: an icon starts with ${FRAME}`);
  return lines.slice(1, -1).map((line) => {
    const [, tag = '', text = ''] = /^\s*<([a-z]+)((?: [a-z]+="[^"]*")*)\/>$/.exec(line) ?? [];
    const attributes = [...text.matchAll(/ ([a-z]+)="([^"]*)"/g)].map(([, name = '', value = '']) => [name, value] as const);
    const allowed = ATTRIBUTES.get(tag);
    if (!allowed || attributes.some(([name]) => !allowed.includes(name))) throw new Error(`${file}: not a shape of an icon: ${line}`);
    return { tag, attributes: Object.fromEntries(attributes) };
  });
}

const generated = path.join(kinds, '../contracts/generated');
mkdirSync(generated, { recursive: true });
const target = path.join(generated, 'icons.ts');
const text = `// Generated from src/catalogue/kinds/**/icon.svg by .config/scripts/generate/generate-icons.ts.

export interface IconShape {
  readonly tag: string;
  readonly attributes: Readonly<Record<string, string>>;
}

/** Icons by kind, as shapes on a 24×24 grid. */
export const ICONS: ReadonlyMap<string, readonly IconShape[]> = new Map<string, readonly IconShape[]>(${JSON.stringify(icons, null, 2)});
`;
if (!existsSync(target) || sourceText(target) !== text) writeFileSync(target, text);
