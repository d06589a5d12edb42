import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { standardCatalogue } from '../../language/index.js';
import { RULES } from '../../src/features/checks/index.js';
import { LIBRARY } from '../../src/catalogue/contracts/generated/library.js';

/** Words that hide the subject of a text. A text names the thing first: "Cached values never expire". */
const OPENING = /^(?:What|Who|Whoever|Whether|Whatever|Nobody|Somebody|Nothing|Of|Those|That of|So many)\b/;

const { kinds } = await standardCatalogue(LIBRARY);

/** Texts that users read, each with the name of the rule, kind, property or metric that it explains. */
const TEXTS: readonly (readonly [name: string, text: string])[] = [
  ...RULES.flatMap(({ code, title, doc, sources }) =>
    [title, doc, ...sources.map(({ text }) => text)].map((text) => [code, text] as const),
  ),
  ...kinds.flatMap((kind) => [kind, ...kind.properties, ...kind.metrics].map(({ name, doc }) => [`${kind.name}: ${name}`, doc] as const)),
];

test('titles and hovers name their subject first', () => {
  expect(TEXTS.filter(([, text]) => OPENING.test(text)).map(([name, text]) => `${name}: ${text}`)).toEqual([]);
});

const SOURCES = /\.(?:[cm]?[jt]s|tsx|arch|css|langium)$/;

/** The beginning of a comment or of one of its lines. */
const COMMENT = /^\s*(?:\/{2,}|\/\*+|\*)\s*(?=\S)/;

/** The lines of comments in a folder that open with one of the words, each with its place. */
function hiddenSubjects(folder: string): string[] {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((file) =>
    path.posix.join(folder, file.replaceAll('\\', '/')),
  );
  return files
    .filter((file) => SOURCES.test(file) && !file.includes('/generated/'))
    .flatMap((file) =>
      readFileSync(file, 'utf8')
        .split('\n')
        .flatMap((line, index) => {
          const text = COMMENT.test(line) ? line.replace(COMMENT, '') : '';
          return OPENING.test(text) ? [`${file}:${index + 1}: ${text}`] : [];
        }),
    );
}

test.each(['src', 'language', '.config'])('comments in %s name their subject first', (folder) => {
  expect(hiddenSubjects(folder)).toEqual([]);
});

const SYNONYM_OF_FIX = /\b(?:remed(?:y|ies)|repairs?|suggest(?:ed)? edits?)\b/i;
/** Code, the targets of links, and the repair of machines and replicas. */
const OTHER_SENSES = /`[^`]*`|\]\([^)]*\)|time to repair|read repair|repair failures/gi;

test('the manual and the texts of rules, kinds and commands have one word for a fix', () => {
  const pages = readdirSync('docs', { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.md'));
  const lines = ['README.md', 'package.json', ...pages.map((page) => path.join('docs', page))].flatMap((file) =>
    readFileSync(file, 'utf8')
      .split('\n')
      .map((line) => [file, line] as const),
  );
  expect([...TEXTS, ...lines].filter(([, text]) => SYNONYM_OF_FIX.test(text.replace(OTHER_SENSES, '')))).toEqual([]);
});
