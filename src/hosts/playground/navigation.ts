/**
 * The address and the history of the page. The fragment of a design is its link. Each entry of the history also has the design as its
 * state, so Back and a reload restore a design that is too large for a link, and the design behind a page of the manual.
 * The entries of one design share an id, so a move between them changes only the page.
 */
import { signal } from '@preact/signals';
import { randomId } from '../../ui/controllers/names.js';
import { LINK_PREFIX, readLink, writeLink, type LinkedDesign } from '../../features/report/design-link.js';
import { exampleAddress, MANUAL_INDEX, START_EXAMPLE } from './data.js';
import { keep, keptAs, type Kept } from './kept.js';
import { notice, showError, type Notice } from './notice.js';
import { SITE } from './parts.js';
import { Session } from './session.js';

export type Page =
  | { readonly section: 'design' | 'examples' }
  | { readonly section: 'manual'; readonly page: string; readonly heading: string }
  /** An address that has no design. */
  | { readonly section: 'error'; readonly error: string };

export const page = signal<Page>({ section: 'design' });
export const session = signal<Session | null>(null);
/** The reason why the address does not have the open design, or null. */
export const linkError = signal<string | null>(null);

/** The fragment of the open design while it has no link. */
export const UNLINKED = '#/design';
/** Milliseconds after an edit before the address changes. Browsers limit the rate of such changes. */
const STORE_DELAY = 400;

let timer: ReturnType<typeof setTimeout> | undefined;
/** Counts the changes of the address. An asynchronous step that a later change has overtaken has no effect. */
let changes = 0;
/** The change whose address is being read. Until then, the current entry does not belong to the open design. */
let unread: number | null = null;
/** The name of the open design while it is an unchanged example. */
let openExample: string | null = null;
/** The id of the open design. It stays the same through all edits. */
let openId = '';

interface Found {
  readonly design: LinkedDesign;
  readonly example: string | null;
  /** Set for a design that this tab has opened before. */
  readonly id?: string | undefined;
}

function exampleNamed(name: string | undefined): Found | undefined {
  const example = SITE.examples.find((each) => each.name === name);
  return example && { design: { files: example.files, environment: null }, example: example.name };
}

const exampleAt = (fragment: string): Found | undefined =>
  exampleNamed(fragment === '' ? START_EXAMPLE : /^#\/examples\/(.*)$/.exec(fragment)?.[1]);

function readingPage(fragment: string): Page | null {
  if (fragment === '#/examples') return { section: 'examples' };
  const [matched, name = MANUAL_INDEX, heading = ''] = /^#\/manual(?:\/([^:]*)(?::(.*))?)?$/.exec(fragment) ?? [];
  return matched === undefined ? null : { section: 'manual', page: name, heading };
}

/** The design of the current entry, with the edits that were made in other entries. */
function stored(): Found | undefined {
  const { id, ...own } = (history.state ?? {}) as Kept & { readonly id?: string };
  const { design, example } = (id === undefined ? null : keptAs(id)) ?? own;
  const found = design ? { design, example: null } : exampleNamed(example);
  return found && { ...found, id };
}

const keptOf = (design: LinkedDesign): Kept => (openExample === null ? { design } : { example: openExample });

/** Keeps the open design for a reload and for its other entries. */
export function keepDesign(): void {
  if (session.value) keep(openId, keptOf(session.value.design()));
}

/** Shows a page. An error of the page before it is closed, unless it offers an action. */
function show(next: Page): void {
  if (next.section !== page.value.section && notice.value?.isError && !notice.value.action) notice.value = null;
  page.value = next;
}

/** Writes the open design into the current entry of the history: the state at once, and then the link. */
async function write(): Promise<void> {
  clearTimeout(timer);
  keepDesign();
  const open = session.value;
  if (!open || page.value.section === 'error' || unread === changes) return;
  const design = open.design();
  history.replaceState({ id: openId, ...keptOf(design) }, '');
  if (openExample !== null || page.value.section !== 'design') return;
  const change = ++changes;
  const link = await writeLink((await open.shared()).design);
  if (change !== changes) return;
  linkError.value = 'error' in link ? link.error : null;
  history.replaceState({ id: openId, design }, '', 'error' in link ? UNLINKED : `#${link.fragment}`);
}

export function storeDesign(): void {
  write().catch(showError);
}

/** Adds an entry to the history. The entry before it keeps the open design. */
function push(fragment: string): void {
  storeDesign();
  changes++;
  history.pushState(null, '', fragment);
}

function start({ design, example, id = randomId() }: Found, undo?: () => void): void {
  // On a touch screen, the focus would open the keyboard.
  if (session.value && !matchMedia('(pointer: coarse)').matches) requestAnimationFrame(focusEditor);
  openId = id;
  openExample = example;
  linkError.value = null;
  session.value?.dispose();
  session.value = new Session(design, example, {
    edited: () => {
      openExample = null;
      clearTimeout(timer);
      timer = setTimeout(storeDesign, STORE_DELAY);
    },
    undoOpening: () => {
      undo?.();
      return undo !== undefined;
    },
    restart: () => {
      notice.value = null;
      start({ design: session.value?.design() ?? design, example: openExample, id });
    },
  });
}

/** The element with the focus often ends with the replaced design, and Undo needs the focus in the editor. */
function focusEditor(): void {
  if (page.value.section === 'design') session.value?.editors.shown.value.view.focus();
}

/** Replaces the open design. The notice offers to restore a design of the user. */
function replace(found: Found, message: Notice | null, shown: Page = { section: 'design' }): void {
  const replaced = message && openExample === null ? session.value?.design() : undefined;
  const undo = replaced && openDesign.bind(null, replaced, null);
  page.value = shown;
  notice.value =
    message && (undo ?? message.notes) ? { ...message, action: undo && { label: 'Restore Previous Design', run: undo } } : null;
  start(found, undo);
}

/** Opens a design in a new entry of the history. */
export function openDesign(design: LinkedDesign, message: Notice | null): void {
  push(UNLINKED);
  replace({ design, example: null }, message);
  storeDesign();
}

/** Follows a link within the site. */
export function go(fragment: string): void {
  const [reading, example] = [readingPage(fragment), exampleAt(fragment)];
  if (!reading && !example && page.value.section === 'design') return;
  push(reading || example ? fragment : openExample === null ? UNLINKED : exampleAddress(openExample));
  if (example && example.example !== openExample) replace(example, { text: `Opened ${example.design.files[0].path}.` });
  else show(reading ?? { section: 'design' });
  storeDesign();
}

async function linkedAt(fragment: string): Promise<Found | { readonly error: string }> {
  if (fragment === UNLINKED) return { error: 'This address has no design: the design was too large for a link.' };
  if (!fragment.startsWith(`#${LINK_PREFIX}`)) return { error: 'This address names no design, example or page. The link may be cut.' };
  const design = await readLink(fragment.slice(1));
  return 'error' in design ? design : { design, example: null };
}

const restored = ({ design }: Found): Notice => ({ text: `Opened ${design.files[0].path} from the history.` });

/** Shows the page of the current address, after a load or a move in the history. */
export async function followAddress(): Promise<void> {
  clearTimeout(timer);
  keepDesign();
  const change = ++changes;
  unread = change;
  const entry = stored();
  const found = readingPage(location.hash) ?? entry ?? exampleAt(location.hash) ?? (await linkedAt(location.hash));
  if (change !== changes) return;
  unread = null;
  if (!('design' in found)) {
    const shown: Page = 'section' in found ? found : { section: 'error', error: found.error };
    const behind = entry ?? (session.value ? undefined : exampleNamed(START_EXAMPLE));
    if (behind && behind.id !== openId) replace(behind, restored(behind), shown);
    else show(shown);
  } else if (found.id === openId) show({ section: 'design' });
  else if (found.id !== undefined) replace(found, restored(found));
  else if (JSON.stringify(found.design) === JSON.stringify(session.value?.design())) {
    show({ section: 'design' });
    openExample = found.example;
  } else replace(found, { text: `Opened ${found.design.files[0].path} from the address.` });
  // The link of an entry can be older than its state.
  await write();
}

/** Copies the link of a design. False when the browser does not allow it; the address then has the link. */
export async function copyLink(design: LinkedDesign): Promise<boolean> {
  const link = await writeLink(design);
  if ('error' in link) throw new Error(`${link.error} Download the files instead.`);
  try {
    await navigator.clipboard.writeText(new URL(`#${link.fragment}`, location.href).href);
    return true;
  } catch {
    openExample = null;
    await write();
    return false;
  }
}
