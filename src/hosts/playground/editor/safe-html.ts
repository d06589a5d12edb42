import { webAddress } from '../../../model/about.js';
import { LIBRARY_SCHEME } from '../../../protocol/designs.js';
import { manualAddress } from '../data.js';

const ELEMENTS: ReadonlySet<string> = new Set(
  'p br hr em strong del code pre span a ul ol li blockquote table thead tbody tr th td h1 h2 h3 h4 h5 h6'.split(' '),
);
const RULE = new RegExp(`^${LIBRARY_SCHEME}:/*(rules/[\\w/-]+)\\.md$`);

/** The address of the manual page that a URI of the server names. Null for any other URI. */
export function ruleAddress(uri: string): string | null {
  const page = RULE.exec(uri)?.[1];
  return page === undefined ? null : manualAddress(page);
}

/** Copies the text of HTML with its plain formatting. Links lead only to the web or to the manual. */
export function safeCopy(html: string): HTMLElement {
  const copy = document.createElement('div');
  // A parsed document runs no script and loads nothing.
  copyChildren(new DOMParser().parseFromString(html, 'text/html').body, copy);
  return copy;
}

/** The same as HTML, for the client of the language server. */
export function safeHtml(html: string): string {
  return new XMLSerializer().serializeToString(safeCopy(html));
}

function copyChildren(from: Node, to: HTMLElement): void {
  for (const child of from.childNodes) {
    if (!(child instanceof Element) || !ELEMENTS.has(child.localName)) {
      if (child.nodeType !== Node.COMMENT_NODE) to.append(child.textContent ?? '');
      continue;
    }
    const element = child.localName === 'a' ? linkTo(child.getAttribute('href') ?? '') : document.createElement(child.localName);
    if (/^token-[a-z]+$/.test(child.className)) element.className = child.className;
    copyChildren(child, to.appendChild(element));
  }
}

function linkTo(target: string): HTMLElement {
  const [rule, web] = [ruleAddress(target), webAddress(target)];
  if (rule !== null) return Object.assign(document.createElement('a'), { href: rule });
  if (web === null) return document.createElement('span');
  return Object.assign(document.createElement('a'), { href: web, target: '_blank', rel: 'noopener noreferrer' });
}
