import MiniSearch from 'minisearch';
import { manualAddress } from '../data.js';
import { manualPages, parsed } from './pages.js';

/** The text below one heading. */
interface Section {
  readonly id: number;
  readonly address: string;
  readonly page: string;
  readonly title: string;
  /** The pages of the rules are many, and would hide the other results. */
  readonly weight: number;
  text: string;
}

export interface Hit extends Pick<Section, 'address' | 'page' | 'title'> {
  readonly excerpt: string;
}

const MAX_HITS = 30;
const EXCERPT_LENGTH = 170;

async function createIndex(): Promise<{ readonly sections: readonly Section[]; readonly index: MiniSearch<Section> }> {
  const sections: Section[] = [];
  for (const [name, html] of await manualPages()) {
    const body = parsed(html);
    const page = body.querySelector('h1')?.textContent ?? name;
    const weight = name.startsWith('rules/') ? 0.5 : 1;
    let section: Section | undefined;
    for (const { localName, id, textContent } of body.children) {
      if (/^h[1-3]$/.test(localName)) {
        const address = manualAddress(name, localName === 'h1' ? '' : id);
        sections.push((section = { id: sections.length, address, page, title: textContent, weight, text: '' }));
      } else if (section) section.text += `${textContent} `;
    }
  }
  const index = new MiniSearch<Section>({ fields: ['title', 'page', 'text'] });
  await index.addAllAsync(sections, { chunkSize: 200 });
  return { sections, index };
}

let created: ReturnType<typeof createIndex> | undefined;

/** The sections that have all words. The first search builds the index. */
export async function search(query: string): Promise<Hit[]> {
  const { sections, index } = await (created ??= createIndex());
  const results = index.search(query, {
    combineWith: 'AND',
    prefix: true,
    fuzzy: (term) => (term.length > 4 ? 1 : false),
    boost: { title: 4, page: 2 },
    boostDocument: (id: number) => sections[id]?.weight ?? 1,
  });
  return results.slice(0, MAX_HITS).flatMap(({ id, terms }) => {
    const section = sections[id as number];
    return section ? { ...section, excerpt: excerptOf(section.text, terms) } : [];
  });
}

function excerptOf(written: string, terms: readonly string[]): string {
  const text = written.replace(/\s+/g, ' ');
  const found = terms.map((term) => text.toLowerCase().indexOf(term)).find((at) => at >= 0) ?? 0;
  const start = found < 60 ? 0 : text.lastIndexOf(' ', found - 40) + 1;
  const end = start + EXCERPT_LENGTH;
  return `${start > 0 ? '…' : ''}${text.slice(start, end)}${end < text.length ? '…' : ''}`;
}
