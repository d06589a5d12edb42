import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { RULES } from '../../src/features/checks/index.js';
import { manual } from '../../.config/scripts/docs/manual.js';
import { read } from '../language/reading.js';
import { anchorsOf } from './anchors.js';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const pages = await manual();
const written = readdirSync(path.join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.md'))
  .map((file) => file.split(path.sep).join('/'));
const textOf = (page: string): string => readFileSync(path.join(ROOT, page), 'utf8').replaceAll('\r\n', '\n');
const countsOf = (page: string): string[] => textOf(page).match(/\d[\d,]* of \d+(?:,\d+)*/g) ?? [];

/** The Arch examples of a page, each with its first line number. */
function examples(page: string): [name: string, text: string][] {
  const text = textOf(page);
  return [...text.matchAll(/^```arch\n([\s\S]*?)^```$/gm)].map(({ index, 1: example = '' }) => [
    `${page}:${text.slice(0, index).split('\n').length + 1}`,
    example,
  ]);
}

describe('the reference manual', () => {
  test.each([...pages.keys()])('%s is up to date (if not: `npm run docs`)', (page) => {
    expect(textOf(`docs/${page}`)).toBe(pages.get(page));
  });

  test.each(['kinds/', 'rules/'])('docs/%s has no page of a removed kind or rule', (folder) => {
    const below = (all: readonly string[]): string[] => all.filter((page) => page.startsWith(folder)).sort();
    expect(below(written)).toEqual(below([...pages.keys()]));
  });

  test('lists each page of a section in the index, under a name that no other section has', () => {
    const listed = written.filter((page) => !/^(?:kinds\/|rules\/|skills\/|README)/.test(page));
    expect(listed.filter((page) => !textOf('docs/README.md').includes(`](${page})`))).toEqual([]);
    // The playground also finds a page by its name alone.
    const names = listed.map((page) => path.posix.basename(page));
    expect(names).toEqual([...new Set(names)]);
  });

  test('has a page for each design rule, with a design that it reports and one that it accepts', () => {
    for (const { code } of RULES) {
      const page = pages.get(`rules/${code}.md`) ?? '';
      expect(page, code).toMatch(/^Reported: “.+”/m);
      expect(page.match(/^```arch$/gm)?.length ?? 0, code).toBeGreaterThan(1);
      expect(page, code).toMatch(/^(?:After the fix|Not reported):$/m);
      expect(pages.get('rules/README.md'), code).toContain(`(${code}.md)`);
    }
  });

  // The examples on the page of a rule are the cases of test/features/checks/rules.test.ts.
  const withOwnExamples = written.filter((page) => !/^rules\/.*\//.test(page));

  test.each(['README.md', ...withOwnExamples.map((page) => `docs/${page}`)].flatMap(examples))(
    'the Arch examples of %s have no errors',
    async (_, text) => {
      const { architecture, findings } = await read(text);
      expect(findings.filter(({ severity }) => severity === 'error').map(({ message }) => message)).toEqual([]);
      expect(architecture).not.toBeNull();
    },
  );

  test('the README repeats counts of the accuracy page, and leads with the same blind results', () => {
    const [headlines, scores] = [countsOf('README.md'), countsOf('docs/concepts/accuracy.md')];
    expect(headlines.slice(0, 2)).toEqual(scores.slice(0, 2));
    expect(headlines.filter((count) => !scores.includes(count))).toEqual([]);
  });

  test('the accuracy page has the score of the published benchmarks', () => {
    const [, score] = /^(\d+ of \d+) points are within a factor of two/m.exec(textOf('docs/tables/published-values.md')) ?? [];
    expect(countsOf('docs/concepts/accuracy.md')).toContain(score);
  });

  test.each(written)('the links of %s have existing targets', (page) => {
    for (const [, target = '', heading] of textOf(`docs/${page}`).matchAll(/\]\(([^)#\s:]*)(?:#([^)\s]+))?\)/g)) {
      const file = target === '' ? page : path.posix.join(path.posix.dirname(page), target);
      if (target !== '' && !target.endsWith('.md')) {
        expect(existsSync(path.join(ROOT, 'docs', file)), `${page} links to ${file}`).toBe(true);
        continue;
      }
      expect(written, `${page} links to ${file}`).toContain(file);
      if (heading === undefined) continue;
      expect(anchorsOf(textOf(`docs/${file}`)), `${page} links to ${file}#${heading}`).toContain(heading);
    }
  });
});
