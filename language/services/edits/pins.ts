import { URI, type LangiumDocuments } from 'langium';
import type { TextEdit, WorkspaceEdit } from 'vscode-languageserver';
import { declarationAt, MAX_PIN_DISTANCE, type Architecture, type DesignEdit, type Pin } from '../../../src/model/index.js';
import { isView, type View } from '../../generated/ast.js';
import { propertyOf, writtenPins } from '../../lowering/layouts.js';
import type { ArchDocument } from '../../workspace/imports.js';
import { item, statement } from './deletion.js';

type PinEdit = DesignEdit & { readonly edit: 'pin' | 'unpin' };

/** A replacement by offsets. Its text has line feeds. */
interface Splice {
  readonly start: number;
  readonly end: number;
  readonly text?: string;
}

/**
 * Writes or removes pins in the view that is shown, or else in the view that arranges the level. That view exists only while it has pins.
 * A text is the reason for a refusal.
 */
export function editPins(change: PinEdit, architecture: Architecture, documents: LangiumDocuments): WorkspaceEdit | string {
  const document = documents.getDocument(URI.parse(architecture.file)) as ArchDocument | undefined;
  const views = document?.parseResult.value.elements.filter(isView) ?? [];
  const name = change.view ?? architecture.layouts?.find(({ level }) => level === change.level)?.name;
  const view = views.find((each) => each.name === name);
  if (!document || (name !== undefined && !view)) return 'The view is no longer in the text.';
  const { textDocument } = document;
  const text = textDocument.getText();
  const splices = change.edit === 'unpin' ? removal(view, change.card) : addition(change, view, { architecture, views, text });
  if (typeof splices === 'string') return splices;
  const edits = splices.map(({ start, end, text: written = '' }): TextEdit => ({
    range: { start: textDocument.positionAt(start), end: textDocument.positionAt(end) },
    newText: text.includes('\r\n') ? written.replaceAll('\n', '\r\n') : written,
  }));
  return { changes: Object.fromEntries([[architecture.file, edits]]) };
}

/** A text is the reason why nothing is removed. */
function removal(view: View | undefined, card: string | null): Splice[] | string {
  const property = view && propertyOf(view, 'pins');
  const pins = view ? writtenPins(view) : [];
  const pin = pins.find((each) => each.card === card);
  if (!view || !property || (card !== null && !pin)) return card === null ? 'No card is pinned.' : `${card} is not pinned.`;
  if (pin && pins.length > 1)
    return [
      item(
        pin.call,
        pins.map(({ call }) => call),
      ),
    ];
  if (!propertyOf(view, 'arranges')) return [statement(property)];
  const cut = statement(view);
  const text = view.$cstNode?.root.fullText ?? '';
  // The empty line before a view at the end of the file goes with it.
  const blank = cut.end === text.length ? (/\n(\r?\n)$/.exec(text.slice(Math.max(0, cut.start - 3), cut.start))?.[1]?.length ?? 0) : 0;
  return [{ ...cut, start: cut.start - blank }];
}

interface Design {
  readonly architecture: Architecture;
  readonly views: readonly View[];
  readonly text: string;
}

function addition(change: PinEdit & { edit: 'pin' }, view: View | undefined, { architecture, views, text }: Design): Splice[] | string {
  const inside = /^inside\((.+)\)$/.exec(change.level)?.[1];
  const unknown = [...change.pins.map(({ card }) => card), ...(inside === undefined ? [] : [inside])].find(
    (id) => declarationAt(architecture, id)?.id !== id,
  );
  if (unknown !== undefined) return `${unknown} is no longer in the text.`;
  if (inside === undefined && !/^(?:components|overview|deployment)$/.test(change.level)) return `There is no level ${change.level}.`;
  if (change.pins.length === 0) return 'The diagram has no card to pin.';
  const pins = [...new Map(change.pins.map((pin) => [pin.card, pin])).values()];
  if (view) return intoView(view, pins, text);
  const base = change.level === 'components' ? 'layout' : `${(inside ?? change.level).replaceAll('.', '_')}_layout`;
  let name = base;
  for (let count = 2; views.some((each) => each.name === name); count++) name = `${base}_${count}`;
  const lines = [`arranges: ${change.level}`, ...(change.direction ? [`direction: ${change.direction}`] : []), listText(pins)];
  return [{ start: text.trimEnd().length, end: text.length, text: `\n\nview ${name} ${bodyText(lines)}\n` }];
}

function intoView(view: View, pins: readonly Pin[], text: string): Splice[] {
  const list = propertyOf(view, 'pins')?.$cstNode;
  const written = writtenPins(view).flatMap(({ card, call }) => (call.$cstNode ? [{ card, cst: call.$cstNode }] : []));
  const last = written.at(-1)?.cst;
  if (!last) return [list ? { start: list.offset, end: list.end, text: listText(pins) } : newProperty(view, listText(pins), text)];
  const replaced = pins.flatMap((pin) => {
    const old = written.find(({ card }) => card === pin.card)?.cst;
    return old ? [{ start: old.offset, end: old.end, text: pinText(pin) }] : [];
  });
  const added = pins.filter((pin) => !written.some(({ card }) => card === pin.card)).map(pinText);
  if (added.length === 0) return replaced;
  const indent = /\n([ \t]*)$/.exec(text.slice(list?.offset, last.offset))?.[1];
  const separator = indent === undefined ? ' ' : `\n${indent}`;
  // A comment behind the last pin stays on its line.
  const rest = /^(,?)[ \t]*\/\/[^\r\n]*/.exec(text.slice(last.end, list?.end));
  const end = last.end + (rest?.[0].length ?? 0);
  const tail = `${rest?.[1] ? '' : ','}${rest?.[0] ?? ''}${rest && indent === undefined ? '\n    ' : separator}`;
  return [...replaced, { start: last.end, end, text: tail + added.join(`,${separator}`) }];
}

/** Adds a property as the last line of a view. A view on one line gets a line for each property. */
function newProperty({ $cstNode: cst, properties }: View, property: string, text: string): Splice {
  const { offset = 0, end = 0, range } = cst ?? {};
  const start = text.slice(0, end - 1).trimEnd().length;
  const open = text.lastIndexOf('{', properties[0]?.$cstNode?.offset ?? end);
  if (range?.start.line !== range?.end.line || text.slice(offset, end).includes('/*')) return { start, end, text: `\n  ${property}\n}` };
  return { start: open, end, text: bodyText([...properties.map((each) => each.$cstNode?.text ?? ''), property]) };
}

function bodyText(properties: readonly string[]): string {
  return `{\n${properties.map((each) => `  ${each}\n`).join('')}}`;
}

function listText(pins: readonly Pin[]): string {
  return `pins: [\n${pins.map((pin) => `    ${pinText(pin)}`).join(',\n')}\n  ]`;
}

function pinText({ card, x, y }: Pin): string {
  const pixels = (value: number): number => Math.min(MAX_PIN_DISTANCE, Math.abs(Math.round(value)));
  return `pin(${card}, ${x < 0 ? 'left' : 'right'}: ${pixels(x)}, ${y < 0 ? 'up' : 'down'}: ${pixels(y)})`;
}
