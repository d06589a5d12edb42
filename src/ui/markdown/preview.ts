import { isDeepEqual } from '../../base/deep-equal.js';
import { failedDrawing, type Block, type Drawing } from './block.js';
import type { Shown } from './fence.js';

export interface PreviewHost {
  draw(page: string, block: Block): Promise<Drawing>;
  /** Reloads all previews. */
  refresh(): void;
  /** Called with all files that the pictures depend on, as in `Drawing`. */
  watch(files: ReadonlySet<string>): void;
}

/** A block of a page, through its edits. */
interface Slot {
  block: Block;
  /** True when the drawing of the current text and files has been requested. */
  isRequested: boolean;
  files: readonly string[];
  /** The latest result, which can be that of an earlier text. */
  shown: Shown | null;
  /** The result that the preview has. */
  rendered: Shown | null;
}

interface Page {
  slots: readonly Slot[];
  /** The time of the first edit or reload that no rendering has followed. */
  unrenderedSince: number | null;
}

/** Milliseconds without an edit before a reload, which can blank the preview for a moment. VS Code's own updates in place come after 300 ms. */
const PAUSE = 1500;
/** A page that is not rendered within these milliseconds has no preview any more. */
const CLOSED_AFTER = 10_000;
const MAX_PAGES = 50;

/**
 * The pictures of the pages that have a preview. A rendering cannot wait, so it gets the latest result of each block. Drawing starts at the
 * edit, and usually ends before the preview updates itself. A later result needs a reload, which waits for a pause of typing.
 */
export class PreviewPictures {
  readonly #pages = new Map<string, Page>();
  #isDrawing = false;
  #current: Slot | undefined;
  #lastEdit = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly host: PreviewHost) {}

  /** The content of the blocks of a page that is being rendered. */
  render(uri: string, blocks: readonly Block[]): (Shown | null)[] {
    const slots = slotsFor(blocks, this.#pages.get(uri)?.slots ?? []);
    this.#pages.delete(uri);
    this.#pages.set(uri, { slots, unrenderedSince: null });
    for (const oldest of [...this.#pages.keys()].slice(0, -MAX_PAGES)) this.#pages.delete(oldest);
    for (const slot of slots) slot.rendered = slot.shown;
    void this.#drawAll();
    return slots.map(({ shown }) => shown);
  }

  /** Reports an edit of a page. Its blocks are read only when it has a preview with pictures. */
  pageEdited(uri: string, blocks: () => readonly Block[]): void {
    if (!this.#pages.has(uri)) return;
    this.#forgetClosed();
    const page = this.#pages.get(uri);
    if (page) {
      page.slots = slotsFor(blocks(), page.slots);
      page.unrenderedSince ??= Date.now();
    }
    this.#lastEdit = Date.now();
    void this.#drawAll();
  }

  /** Reports that a file was edited, saved, created or deleted. */
  fileChanged(uri: string): void {
    const folder = uri.slice(0, uri.lastIndexOf('/') + 1);
    // The files of a running drawing are not known yet.
    const affected = this.#slots().filter((slot) => slot === this.#current || slot.files.some((file) => file === uri || file === folder));
    if (affected.length === 0) return;
    for (const slot of affected) slot.isRequested = false;
    this.#forgetClosed();
    this.#lastEdit = Date.now();
    void this.#drawAll();
  }

  /** Draws all blocks again. */
  redraw(): void {
    for (const slot of this.#slots()) slot.isRequested = false;
    void this.#drawAll();
  }

  dispose(): void {
    this.#pages.clear();
    clearTimeout(this.#timer);
  }

  #slots(): Slot[] {
    return [...this.#pages.values()].flatMap(({ slots }) => slots);
  }

  #forgetClosed(): void {
    for (const [uri, { unrenderedSince }] of this.#pages)
      if (unrenderedSince !== null && Date.now() - unrenderedSince > CLOSED_AFTER) this.#pages.delete(uri);
  }

  /** Draws one block at a time, so that the texts between two drawings are skipped. */
  async #drawAll(): Promise<void> {
    if (this.#isDrawing) return;
    this.#isDrawing = true;
    clearTimeout(this.#timer);
    for (let next = this.#next(); next; next = this.#next()) {
      const [uri, slot] = next;
      slot.isRequested = true;
      this.#current = slot;
      const { picture, errors, files } = await this.host
        .draw(uri, slot.block)
        .catch((error: unknown) => failedDrawing(error instanceof Error ? error.message : String(error)));
      // The last picture stays during an error, so that the page does not jump at each half-typed word.
      const shown = { picture: picture ?? slot.shown?.picture ?? null, errors };
      if (!isDeepEqual(shown, slot.shown)) slot.shown = shown;
      slot.files = files;
    }
    this.#current = undefined;
    this.#isDrawing = false;
    this.host.watch(new Set(this.#slots().flatMap(({ files }) => files)));
    this.#timer = setTimeout(this.#refresh.bind(this), Math.max(0, this.#lastEdit + PAUSE - Date.now()));
  }

  /** The next block to draw, from the page that was rendered last. */
  #next(): [page: string, slot: Slot] | null {
    for (const [uri, { slots }] of [...this.#pages].reverse()) {
      const slot = slots.find(({ isRequested }) => !isRequested);
      if (slot) return [uri, slot];
    }
    return null;
  }

  #refresh(): void {
    const outdated = [...this.#pages.values()].filter(({ slots }) => slots.some(({ shown, rendered }) => shown !== rendered));
    for (const page of outdated) {
      page.unrenderedSince ??= Date.now();
      for (const slot of page.slots) slot.rendered = slot.shown;
    }
    if (outdated.length > 0) this.host.refresh();
  }
}

/** An unchanged block keeps its slot. The changed ones take the remaining slots in their order. */
function slotsFor(blocks: readonly Block[], before: readonly Slot[]): Slot[] {
  const free = [...before];
  const unchanged = blocks.map(({ options, text }) => {
    const index = free.findIndex(({ block }) => block.options === options && block.text === text);
    return index < 0 ? undefined : free.splice(index, 1)[0];
  });
  return blocks.map(({ options, text }, index) => {
    const changed = { block: { options, text }, isRequested: false };
    return unchanged[index] ?? Object.assign(free.shift() ?? { files: [], shown: null, rendered: null }, changed);
  });
}
