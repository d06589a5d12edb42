import { highlightCode } from '@lezer/highlight';
import { arch, COLOURS } from '../editor/language.js';
import { openDesign } from '../navigation.js';
import { loadPart } from '../parts.js';

/** The HTML of each page, by its name. The build has rendered it from docs/, so it is trusted. */
export async function manualPages(): Promise<ReadonlyMap<string, string>> {
  return new Map(Object.entries(await loadPart('manual')).flatMap(([name, html = '']) => (name.endsWith('.png') ? [] : [[name, html]])));
}

export function parsed(html: string): HTMLElement {
  return new DOMParser().parseFromString(html, 'text/html').body;
}

/** The elements of a page, with its pictures and with coloured examples. Null for an unknown page. */
export async function pageElements(name: string): Promise<Node[] | null> {
  const html = (await manualPages()).get(name);
  if (html === undefined) return null;
  const [body, part] = [parsed(html), await loadPart('manual')];
  for (const image of body.querySelectorAll('img')) image.src = part[image.dataset.picture ?? ''] ?? '';
  for (const code of body.querySelectorAll('code.language-arch')) decorate(code);
  return [...body.childNodes];
}

function decorate(code: Element): void {
  const text = code.textContent;
  code.replaceChildren();
  highlightCode(
    text,
    arch.parser.parse(text),
    COLOURS,
    (textContent, className) => {
      code.append(Object.assign(document.createElement('span'), { textContent, className }));
    },
    () => {
      code.append('\n');
    },
  );
  const button = Object.assign(document.createElement('button'), { className: 'try', textContent: 'Open in the Editor' });
  button.addEventListener('click', () => {
    openDesign({ files: [{ path: 'example.arch', text }], environment: null }, { text: 'Opened an example of the manual.' });
  });
  code.parentElement?.after(button);
}
