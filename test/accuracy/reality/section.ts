import { readFileSync, writeFileSync } from 'node:fs';

const PAGE = new URL('../../../docs/internals/validation.md', import.meta.url);

export const HEADING = '## Running software';

/** The section with its heading, up to the next heading of the same level. */
const SECTION = new RegExp(`^${HEADING}\n.*?(?=\n## )`, 'ms');

const readPage = (): string => readFileSync(PAGE, 'utf8').replaceAll('\r\n', '\n');

/** The section of docs/internals/validation.md that belongs to this suite. `npm run validity` writes the rest of the page. */
export const readSection = (): string => SECTION.exec(readPage())![0];

/** The sections about defaults and fits, whose figures are copied from their benchmarks. */
export const readCopiedSections = (): string => /^## Designs without measurements\n.*?(?=\n## Published)/ms.exec(readPage())![0];

export function writeSection(text: string): void {
  const page = readPage().replace(SECTION, () => text);
  writeFileSync(PAGE, page);
}
