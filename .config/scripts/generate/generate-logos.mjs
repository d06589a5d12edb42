// Converts the logos of .config/scripts/generate/logos.mjs to a module of paths.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { chosenLogos } from './logos.mjs';

const generated = path.join(path.dirname(fileURLToPath(import.meta.url)), '../../../src/catalogue/contracts/generated');
mkdirSync(generated, { recursive: true });
const target = path.join(generated, 'logos.ts');
const logos = chosenLogos().map(({ words, path: shape }) => [words, shape]);
const text = `// Generated from Simple Icons by .config/scripts/generate/generate-logos.mjs.

/** Logos with the words for their products, as filled paths on a 24×24 grid. */
export const LOGOS: readonly (readonly [words: readonly string[], path: string])[] = ${JSON.stringify(logos)};
`;
if (!existsSync(target) || readFileSync(target, 'utf8') !== text) writeFileSync(target, text);
