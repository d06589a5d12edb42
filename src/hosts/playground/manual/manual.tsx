import { useSignal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { counted } from '../../../base/counted.js';
import { MANUAL_INDEX, manualAddress } from '../data.js';
import { showError } from '../notice.js';
import { manualPages, pageElements, parsed } from './pages.js';
import { search, type Hit } from './search.js';

/** The headings of the first page of the manual, which have no `href`, and the first link of each item. */
async function readContents(): Promise<{ readonly href?: string; readonly title: string }[]> {
  const items = parsed((await manualPages()).get(MANUAL_INDEX) ?? '').querySelectorAll('h2, li');
  return [...items].flatMap((item) => {
    if (item.localName === 'h2') return { title: item.textContent };
    const link = item.querySelector('a');
    return link ? { href: link.getAttribute('href') ?? '', title: link.textContent.replace(/:.*/, '') } : [];
  });
}

export function Manual({ page, heading }: { readonly page: string; readonly heading: string }): JSX.Element {
  const article = useRef<HTMLElement>(null);
  const contents = useSignal<Awaited<ReturnType<typeof readContents>>>([]);
  const query = useSignal('');
  const hits = useSignal<readonly Hit[] | null>(null);
  const find = async (text: string): Promise<void> => {
    query.value = text;
    const found = text.trim() === '' ? null : await search(text);
    if (query.value === text) hits.value = found;
  };
  useEffect(() => {
    readContents().then((read) => (contents.value = read), showError);
  }, [contents]);
  const isSearching = hits.value !== null;
  useEffect(() => {
    let isCurrent = !isSearching;
    pageElements(page).then((elements) => {
      if (isCurrent && article.current) showPage(article.current, elements, heading);
    }, showError);
    return () => void (isCurrent = false);
  }, [page, heading, isSearching]);
  const endSearch = ({ target }: MouseEvent): void => {
    if (target instanceof Element && target.closest('a')) void find('');
  };
  return (
    <div class="page manual" onClick={endSearch}>
      <div class="side">
        <input
          type="search"
          aria-label="Search the manual"
          placeholder="Search the manual"
          value={query.value}
          onInput={({ currentTarget }) => void find(currentTarget.value).catch(showError)}
          onKeyDown={({ key }) => {
            if (key !== 'Enter') return;
            document.querySelector<HTMLElement>('.hits a')?.focus();
          }}
        />
        <nav aria-label="Manual">
          {contents.value.map(({ href, title }) =>
            href === undefined ? (
              <strong key={title}>{title}</strong>
            ) : (
              <a key={href} href={href} aria-current={href === manualAddress(page) ? 'page' : undefined}>
                {title}
              </a>
            ),
          )}
        </nav>
      </div>
      <article ref={article} hidden={isSearching} />
      {hits.value === null ? null : (
        <div class="hits">
          <h1 aria-live="polite">{counted(hits.value.length, 'result')}</h1>
          {hits.value.map((hit) => (
            <a key={hit.address} href={hit.address}>
              <strong>{hit.title === hit.page ? hit.title : `${hit.page} › ${hit.title}`}</strong>
              {hit.excerpt}
            </a>
          ))}
        </div>
      )}
    </div>
  );
}

function showPage(article: HTMLElement, elements: readonly Node[] | null, heading: string): void {
  article.replaceChildren(...(elements ?? [Object.assign(document.createElement('h1'), { textContent: 'The manual has no such page' })]));
  const title = article.querySelector('h1');
  document.title = `${title?.textContent ?? 'Manual'} · Spandrel`;
  const target = [...article.querySelectorAll<HTMLElement>('[id]')].find(({ id }) => id === heading);
  if (target) target.scrollIntoView();
  else article.parentElement?.scrollTo(0, 0);
  // A user who empties the search field keeps typing there.
  if (document.activeElement instanceof HTMLInputElement) return;
  const focused = target ?? title;
  focused?.setAttribute('tabindex', '-1');
  focused?.focus({ preventScroll: true });
}
