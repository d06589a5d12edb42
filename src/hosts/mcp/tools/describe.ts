import { readFile } from 'node:fs/promises';
import { standardCatalogue } from '../../../../language/index.js';
import { open } from '../../../api/open.js';
import { RULES } from '../../../features/checks/index.js';
import type { Catalogue } from '../../../model/index.js';
import { LIBRARY } from '../../../catalogue/contracts/generated/library.js';
import { didYouMean } from '../../../api/did-you-mean.js';
import { CommandError } from '../../cli/host.js';
import { kindList, kindPage, sharedPage } from '../answer/kind-pages.js';
import type { Input, Output } from '../schemas.js';

const LANGUAGE = 'reference/language.md';

/** Topics that are pages of the manual. */
const PAGES: ReadonlyMap<string, string> = new Map([
  ['guide', 'skills/spandrel/SKILL.md'],
  ['import', 'skills/spandrel/import.md'],
  ['review', 'skills/spandrel/review.md'],
  ['suspicion', 'skills/spandrel/suspicion.md'],
  ['language', LANGUAGE],
  ['outages', 'reference/outages.md'],
  ...RULES.map(({ code }) => [code, `rules/${code}.md`] as const),
]);

let catalogue: Promise<Catalogue> | null = null;

/** The tool `describe`, and the resources. */
export async function describe({ topic }: Input<'describe'>, manual: URL): Promise<Output<'describe'>> {
  const page = PAGES.get(topic);
  if (page !== undefined) return { markdown: withoutHeader(await readFile(new URL(page, manual), 'utf8')) };
  if (topic === 'rules') return { markdown: RULES.map(({ code, severity, title }) => `- \`${code}\` (${severity}): ${title}`).join('\n') };
  const { kinds } = await (catalogue ??= standardCatalogue(LIBRARY));
  if (topic === 'kinds') return { markdown: kindList(kinds) };
  if (topic === 'shared') return { markdown: sharedPage(kinds) };
  const kind = kinds.find(({ name }) => name === topic);
  if (kind) return { markdown: kindPage(kind, kinds) };
  const section = sectionOf(await readFile(new URL(LANGUAGE, manual), 'utf8'), topic);
  if (section !== undefined) return { markdown: section };
  const guess = (await kindAdvice(topic)) || didYouMean(topic.slice(0, 100), [...PAGES.keys()]);
  throw new CommandError(`There is no topic ${topic.slice(0, 100)}${guess || '; the topics `kinds` and `rules` list all names'}`);
}

/** The kind that the language suggests for a word such as `postgres`. Empty when there is none. */
async function kindAdvice(word: string): Promise<string> {
  if (!/^\w{1,100}$/.test(word)) return '';
  const { findings } = await open({ uri: 'file:///topic.arch', text: `${word} x` });
  const unknown = findings.find(({ code, fixes }) => code === 'unknown-kind' && fixes.length > 0);
  return unknown?.suggestion ?? '';
}

/** Removes the front matter of a skill and the note on a generated page. */
function withoutHeader(page: string): string {
  return page.replace(/^---\r?\n[\s\S]*?\n---\s+/, '').replace(/^<!--.*-->\s+/, '');
}

/** The section of a page with a heading, in the singular or the plural. It ends at the next heading of its level or a higher one. */
function sectionOf(page: string, topic: string): string | undefined {
  const headings = [...page.matchAll(/^(#{2,}) (.+)$/gm)].map(({ index, 1: marks = '', 2: title = '' }) => ({
    index,
    level: marks.length,
    title: title.toLowerCase(),
  }));
  const wanted = topic.toLowerCase();
  const start = headings.find(({ title }) => title === wanted || title === `${wanted}s`);
  return start && page.slice(start.index, headings.find(({ index, level }) => index > start.index && level <= start.level)?.index).trim();
}
