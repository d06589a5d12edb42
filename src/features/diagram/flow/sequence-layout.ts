import { widthOf, type Weight } from '../drawing/text.js';
import type { Box, Point } from '../layout/geometry.js';
import { FONT } from '../layout/sizes.js';
import { foldedText, replyText, type Block, type FlowDetail, type Message, type Participant, type Reply, type Row } from './flow.js';
import { wrapped } from './wrapped.js';

/** Dimensions of a sequence diagram, in pixels. `name` is the font size of the participants. */
export const SEQUENCE = { line: 15, name: 13, icon: 24, tab: 20 } as const;
/** Widths at which a text is wrapped. */
const WIDEST = { name: 116, label: 200 } as const;
/** Distance of a text from a lifeline, which leaves room for the number of its call. */
const INDENT = 20;
const BAR = 10;
/** Distance of a frame from its contents. */
const PADDING = 8;
/** Size of the loop of a component that calls itself. */
const LOOP = { width: 34, height: 14 } as const;

export interface SequenceLayout {
  readonly width: number;
  /** Height of the participants, and of everything below them. Each part has its own origin. */
  readonly headHeight: number;
  readonly height: number;
  readonly lifelines: readonly Lifeline[];
  readonly calls: readonly PlacedCall[];
  readonly blocks: readonly PlacedBlock[];
  readonly notes: readonly Caption[];
}

interface Lifeline {
  readonly participant: Participant;
  readonly x: number;
  readonly width: number;
  readonly lines: readonly string[];
}

/** Lines of text, from their top left corner. */
export interface Caption extends Point {
  readonly lines: readonly string[];
}

export interface PlacedCall {
  readonly message: Message;
  readonly callee: Participant;
  readonly route: readonly Point[];
  readonly number: Point;
  readonly label: Caption;
  readonly options: Caption;
  /** The box around the arrow and its texts. */
  readonly area: Box;
  /** The activation of the callee. */
  readonly bar: Box;
  /** The arrow of the answer; null for a call without one. */
  readonly reply: readonly Point[] | null;
  readonly time: Caption;
  readonly isUnbounded: boolean;
}

export interface PlacedBlock {
  readonly block: Block;
  readonly box: Box;
  /** Width of the tab with the name of the block. */
  readonly tab: number;
  readonly sections: readonly { readonly top: number; readonly caption: Caption }[];
}

interface OpenBlock {
  readonly block: Block;
  readonly sections: { readonly top: number; readonly lines: readonly string[] }[];
  left: number;
  right: number;
}

/** Places a sequence. Lifelines are as close as their names and the texts between them allow, and no text is shortened. */
export function layOutSequence(detail: FlowDetail): SequenceLayout {
  const lifelines = lifelinesOf(detail);
  // Frames can reach beyond the first participant.
  const shift = 1 - new RowPlacer(lifelines, detail.rows).left;
  const shifted = lifelines.map((each) => ({ ...each, x: each.x + shift }));
  const { right, y, calls, blocks, notes } = new RowPlacer(shifted, detail.rows);
  return {
    width: Math.ceil(right + 1),
    headHeight: SEQUENCE.icon + 18 + Math.max(...lifelines.map(({ lines }) => lines.length)) * SEQUENCE.line,
    height: y + 12,
    lifelines: shifted,
    calls: calls.toSorted((a, b) => a.message.at - b.message.at),
    blocks,
    notes,
  };
}

function linesOf(text: string): string[] {
  return wrapped(text, WIDEST.label, FONT.label);
}

function widest(lines: readonly string[], size: number = FONT.label, weight: Weight = 'regular'): number {
  return Math.max(0, ...lines.map((line) => widthOf(line, size, weight)));
}

/** True when the time of a call is on the arrow of its answer. Otherwise it is beside the callee. */
function isAnswered({ mode, from, to }: Message): boolean {
  return mode === 'sync' && from !== to;
}

function lifelinesOf({ participants, rows }: FlowDetail): Lifeline[] {
  const columns = new Map(participants.map(({ id }, index) => [id, index]));
  /** By column: the distances that it needs from earlier columns. */
  const needs = participants.map((): (readonly [column: number, distance: number])[] => []);
  const need = (from: string, to: string, lines: readonly string[]): void => {
    const [a = 0, b = 0] = [columns.get(from), columns.get(to)];
    needs[a === b ? a + 1 : Math.max(a, b)]?.push([Math.min(a, b), widest(lines) + INDENT + 14]);
  };
  const messages = new Map<number, Message>();
  for (const row of rows) {
    if (row.row === 'call') {
      messages.set(row.at, row);
      need(row.from, row.to, [...linesOf(row.label), ...linesOf(row.options)]);
    }
    const message = row.row === 'reply' ? messages.get(row.at) : undefined;
    if (row.row === 'reply' && message) need(isAnswered(message) ? message.from : message.to, message.to, linesOf(replyText(row, message)));
  }
  const lifelines: Lifeline[] = [];
  for (const [column, participant] of participants.entries()) {
    const lines = wrapped(participant.title, WIDEST.name, SEQUENCE.name, 'bold');
    const width = Math.ceil(Math.max(72, widest(lines, SEQUENCE.name, 'bold') + 16));
    const previous = lifelines.at(-1);
    const beside = (previous ? previous.x + previous.width / 2 + 12 : 0) + width / 2;
    const x = Math.max(beside, ...(needs[column] ?? []).map(([other, distance]) => (lifelines[other]?.x ?? 0) + distance));
    lifelines.push({ participant, x: Math.ceil(x), width, lines });
  }
  return lifelines;
}

/** Places the rows from top to bottom. */
class RowPlacer {
  readonly calls: PlacedCall[] = [];
  readonly blocks: PlacedBlock[] = [];
  readonly notes: Caption[] = [];
  y = 8;
  left = Infinity;
  right = 0;
  readonly #lifelines: ReadonlyMap<string, Lifeline>;
  readonly #blocks: OpenBlock[] = [];
  /** The calls that have not ended, by their number. */
  readonly #open = new Map<number, Omit<PlacedCall, 'reply' | 'time' | 'isUnbounded'>>();

  constructor(lifelines: readonly Lifeline[], rows: readonly Row[]) {
    this.#lifelines = new Map(lifelines.map((each) => [each.participant.id, each]));
    for (const { x, width } of lifelines) this.#cover(x - width / 2, x + width / 2);
    for (const row of rows) this.#place(row);
  }

  #place(row: Row): void {
    switch (row.row) {
      case 'call':
        this.#call(row);
        return;
      case 'reply':
        this.#reply(row);
        return;
      case 'open':
        this.#blocks.push({ block: row.block, sections: [], left: Infinity, right: -Infinity });
        this.#section(row.text, SEQUENCE.tab);
        return;
      case 'else':
        this.#section(row.text, 0);
        return;
      case 'close':
        this.#close();
        return;
      case 'folded':
        this.notes.push(this.#caption((this.#lifelines.get(row.over)?.x ?? 0) + 12, [foldedText(row)]));
    }
  }

  #cover(left: number, right: number): void {
    const extent = this.#blocks.at(-1) ?? this;
    extent.left = Math.min(extent.left, left);
    extent.right = Math.max(extent.right, right);
  }

  /** Places lines below the last row. */
  #caption(x: number, lines: readonly string[]): Caption {
    const caption = { x, y: this.y, lines };
    this.y += lines.length * SEQUENCE.line;
    this.#cover(x, x + widest(lines));
    return caption;
  }

  #call(message: Message): void {
    const [from, to] = [this.#lifelines.get(message.from), this.#lifelines.get(message.to)];
    if (!from || !to) return;
    const top = this.y;
    const [labelLines, optionLines] = [linesOf(message.label), linesOf(message.options)];
    const x = to.x >= from.x ? from.x + INDENT : from.x - INDENT - widest([...labelLines, ...optionLines]);
    const [label, options] = [this.#caption(x, labelLines), this.#caption(x, optionLines)];
    const y = Math.max(this.y + 3, top + 11);
    const start = { x: from.x, y };
    // A component that is entered again has a second bar beside the first.
    const centre = to.x + ([...this.#open.values()].some((open) => open.message.to === message.to) ? BAR / 2 : 0);
    const end = { x: centre + (to.x > from.x ? -BAR : BAR) / 2, y: from === to ? y + LOOP.height : y };
    const route = from === to ? [start, { x: from.x + LOOP.width, y }, { x: from.x + LOOP.width, y: end.y }, end] : [start, end];
    const left = Math.min(from.x, to.x) - 15;
    const right = Math.max(...route.map((point) => point.x + 15), centre + 15, x + widest([...labelLines, ...optionLines]));
    this.#cover(left, right);
    this.y = end.y + 11;
    const [area, bar] = [
      { x: left, y: top, width: right - left, height: this.y - top },
      { x: centre - BAR / 2, y: end.y - 4, width: BAR, height: 0 },
    ];
    this.#open.set(message.at, { message, callee: to.participant, route, number: start, label, options, area, bar });
  }

  #reply(row: Reply): void {
    const call = this.#open.get(row.at);
    if (!call) return;
    this.#open.delete(row.at);
    const { message, bar, number: start } = call;
    const lines = linesOf(replyText(row, message));
    const isLeftwards = isAnswered(message) && start.x < bar.x;
    const time = this.#caption(isLeftwards ? bar.x - 10 - widest(lines) : bar.x + BAR + 8, lines);
    const y = this.y + (lines.length === 0 ? 6 : isAnswered(message) ? 2 : -2);
    const side = isLeftwards ? 1 : -1;
    const reply = [
      { x: bar.x + (isLeftwards ? 0 : BAR), y },
      { x: start.x + (side * BAR) / 2, y },
    ];
    this.y = y + 9;
    const ended = { ...call, bar: { ...bar, height: y + 3 - bar.y }, time, isUnbounded: row.p99.unbounded === true };
    this.calls.push({ ...ended, reply: isAnswered(message) ? reply : null });
  }

  #section(text: string, least: number): void {
    const lines = linesOf(text);
    this.#blocks.at(-1)?.sections.push({ top: this.y + 2, lines });
    this.y += 2 + Math.max(least, lines.length * SEQUENCE.line + 3) + 3;
  }

  #close(): void {
    const open = this.#blocks.pop();
    if (!open) return;
    const tab = Math.ceil(widthOf(open.block, FONT.label, 'bold')) + 14;
    const x = open.left - PADDING;
    const sections = open.sections.map(({ top, lines }, index) => ({
      top,
      caption: { x: x + 7 + (index === 0 ? tab : 0), y: top + 2.5, lines },
    }));
    const right = Math.max(open.right, ...sections.map(({ caption }) => caption.x + widest(caption.lines))) + PADDING;
    const top = sections[0]?.top ?? this.y;
    this.blocks.push({ block: open.block, box: { x, y: top, width: right - x, height: this.y + 1 - top }, tab, sections });
    this.y += 7;
    this.#cover(x, right);
  }
}
