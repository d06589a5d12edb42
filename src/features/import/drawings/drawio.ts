// draw.io files: pages of cells, each with a style. https://www.drawio.com/doc/faq/diagram-source-edit
import { counted } from '../../../base/index.js';
import { checkLimit } from '../limits.js';
import { ImportError } from '../system.js';
import { unwrapped } from './box-kinds.js';
import { labelWords, linesOf, type Arrow, type Box, type Drawing, type Shape, type Words } from './drawing.js';
import { inflate } from './inflate.js';
import { parseXml, type Element } from './xml.js';

interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

interface Cell {
  /** The attributes of the cell, and those of the object around it. */
  readonly data: ReadonlyMap<string, string>;
  /** A named style, such as `text`, has an empty value. */
  readonly style: ReadonlyMap<string, string>;
  readonly geometry: Element | undefined;
}

const SHAPES: readonly (readonly [RegExp, Shape])[] = [
  [/^(?:text|note\d?|callout|line|curlyBracket|partialRectangle|tableRow)$|arrow|annotation/i, 'note'],
  [/actor|person/i, 'person'],
  [/direct_data|queue/i, 'queue'],
  [/cylinder|datastore|flowchart\.(?:database|stored_data)/i, 'store'],
  [/webBrowser|browserWindow/, 'browser'],
  [/^cloud$/, 'external'],
];
/** The distance in pixels up to which a loose end of a line belongs to a box. */
const REACH = 12;
/** Positions are compared in pairs. On a page with more boxes, only containers and attached lines count. */
const MAX_PLACED = 2000;

/** The pages of a draw.io file, or of an SVG that includes one. */
export function parseDrawio(content: string, path: string): Drawing[] {
  const outer = parseXml(content, path);
  const included = outer.name === 'svg' ? outer.attributes.get('content') : undefined;
  const root = included === undefined ? outer : parseXml(included, path);
  let spent = 0;
  const unpacked = (packed: string): string => {
    try {
      const data = Uint8Array.from(atob(packed), (character) => character.charCodeAt(0));
      const bytes = inflate(data, spent);
      spent += bytes.length;
      const text = new TextDecoder().decode(bytes);
      return text.startsWith('<') ? text : decodeURIComponent(text);
    } catch (error) {
      if (error instanceof ImportError) throw error;
      throw new ImportError(`${path}:1: a compressed page is damaged; save the file again in draw.io`);
    }
  };
  const pages = root.name === 'mxfile' ? root.children.filter(({ name }) => name === 'diagram') : [{ children: [root], text: '' }];
  return pages
    .flatMap(({ children, text }) => children[0] ?? (text === '' ? [] : parseXml(unpacked(text), path)))
    .filter(({ name }) => name === 'mxGraphModel')
    .map((model) => pageOf(cellsOf(model), root.attributes.size === 0 && root.children[0]?.attributes.get('id') === 'architecture'));
}

function cellsOf(model: Element): Map<string, Cell> {
  const elements = model.children.find(({ name }) => name === 'root')?.children ?? [];
  return new Map(
    elements.map((element) => {
      const cell = element.children.find(({ name }) => name === 'mxCell') ?? element;
      const data = new Map([...cell.attributes, ...element.attributes]);
      const style = (data.get('style') ?? '').split(';').map((pair) => [pair.split('=')[0] ?? '', pair.split('=')[1] ?? ''] as const);
      return [data.get('id') ?? '', { data, style: new Map(style), geometry: cell.children.find(({ name }) => name === 'mxGeometry') }];
    }),
  );
}

function labelOf({ data, style }: Cell): string[] {
  const written = (data.get('label') ?? data.get('value') ?? '').slice(0, 4000);
  const filled = data.has('placeholders') ? written.replace(/%(\w+)%/g, (_, key: string) => data.get(key)?.slice(0, 200) ?? '') : written;
  return linesOf(style.get('html') === '1' ? filled : filled.replaceAll('&', '&amp;').replaceAll('<', '&lt;'));
}

/** The texts in the data of a cell. */
function wordsOf({ data }: Cell): Words {
  const description = data.get('c4Description') ?? data.get('tooltip');
  return { description: linesOf(description ?? '').join(' '), tags: data.get('tags')?.split(' ').slice(0, 20) };
}

function boxOf(cell: Cell): Box {
  const { data, style } = cell;
  const [[first = '', value] = []] = style;
  const stencil = style.get('resIcon') ?? style.get('prIcon') ?? style.get('grIcon') ?? style.get('shape') ?? (value === '' ? first : '');
  const image = /([\w-]{1,80})\.(?:svg|png)$/.exec(style.get('image')?.slice(-90) ?? '')?.[1];
  const type = data.get('c4Type');
  const isLying = stencil.startsWith('cylinder') && /^(?:south|north)$/.test(style.get('direction') ?? '');
  const shape = isLying ? 'queue' : SHAPES.find(([pattern]) => pattern.test(stencil))?.[1];
  return {
    lines: data.has('c4Name') ? linesOf(data.get('c4Name') ?? '') : labelOf(cell),
    shape: /external/i.test(type ?? '') && shape !== 'person' ? 'external' : shape,
    technology: data.get('c4Technology'),
    ...wordsOf(cell),
    icon: image ?? (/^mxgraph\.(?!basic|flowchart|c4)/.test(stencil) || style.has('prIcon') ? stencil.split('.').at(-1) : undefined),
  };
}

function pageOf(cells: ReadonlyMap<string, Cell>, isExported: boolean): Drawing {
  const parentOf = ({ data }: Cell): Cell | undefined => cells.get(data.get('parent') ?? '\n');
  const ancestorsOf = (cell: Cell): Cell[] => {
    const chain: Cell[] = [];
    for (let each = parentOf(cell); each; each = parentOf(each)) checkLimit('nesting', chain.push(each));
    return chain;
  };
  const isShown = (cell: Cell): boolean => [cell, ...ancestorsOf(cell)].every(({ data }) => data.get('visible') !== '0');
  const is = (key: string, cell: Cell | undefined): boolean => cell?.data.get(key) === '1';
  /** The coordinates of a cell are relative to its parent. */
  const areaOf = (cell: Cell, element = cell.geometry): Area => {
    const own = (key: string, from = element): number => Number(from?.attributes.get(key)) || 0;
    const outer = ancestorsOf(cell).flatMap(({ geometry }) => geometry ?? []);
    const shifted = (key: string): number => outer.reduce((total, each) => total + own(key, each), own(key));
    return { x: shifted('x'), y: shifted('y'), width: own('width'), height: own('height') };
  };
  const shown = [...cells.values()].filter(isShown);
  const vertices = shown.filter((cell) => is('vertex', cell) && !is('edge', parentOf(cell)));
  checkLimit('boxes', vertices.length);
  const boxes = new Map(vertices.map((cell) => [cell, Object.assign(boxOf(cell), { isExported })]));
  const bySize = (vertices.length > MAX_PLACED ? [] : [...boxes])
    .map(([cell, box]) => ({ box, area: areaOf(cell) }))
    .filter(({ box, area }) => box.shape !== 'note' && area.width > 0)
    .sort((a, b) => a.area.width * a.area.height - b.area.width * b.area.height);
  for (const [index, { box, area }] of bySize.entries())
    box.parent = bySize.find((other, rank) => rank > index && other.area.width > area.width && contains(other.area, area, 0))?.box;
  for (const [cell, box] of boxes) {
    const container = parentOf(cell);
    box.parent ??= container && boxes.get(container);
  }

  const labels = Map.groupBy(
    shown.filter((cell) => is('edge', parentOf(cell))),
    parentOf,
  );
  let loose = 0;
  const edges = shown.filter((cell) => is('edge', cell));
  checkLimit('arrows', edges.length);
  const arrows = edges.flatMap((edge): Arrow[] => {
    const { data, style, geometry } = edge;
    const [source, target] = ['source', 'target'].map((end) => {
      const attached = cells.get(data.get(end) ?? '\n');
      if (attached) return boxes.get(attached);
      const point = geometry?.children.find(({ attributes }) => attributes.get('as') === `${end}Point`);
      const place = point && areaOf(edge, point);
      return place && bySize.find(({ area }) => contains(area, place, REACH) && !contains(area, place, -5 * REACH))?.box;
    });
    if (!source || !target) {
      loose++;
      return [];
    }
    const [atStart, atEnd] = [(style.get('startArrow') ?? 'none') !== 'none', style.get('endArrow') !== 'none'];
    const [from, to] = atStart && !atEnd ? [target, source] : [source, target];
    const texts = [edge, ...(labels.get(edge) ?? [])].map(labelOf);
    const label = [...(texts[0] ?? []), ...(texts.slice(1).at(-1) ?? [])].join(' ');
    const words = { title: texts.flat().join(' '), ...labelWords(texts.flat()), ...(data.has('c4Type') ? {} : wordsOf(edge)) };
    const isRelation = isExported && style.has('dashPattern');
    return [{ from, to, label, ...words, isRelation, isDashed: style.get('dashed') === '1', isDirected: atStart !== atEnd }];
  });
  const cards = withCaptions([...boxes.values()], arrows);
  for (const card of cards) card.lines = unwrapped(card.lines, card.icon === undefined ? 'box' : 'icon');
  return { boxes: cards, arrows, omitted: loose > 0 ? [[`${counted(loose, 'line')} with an end at no shape`, 'attach the ends']] : [] };
}

/** A card is often a frame around one icon, with the label on either or in a text beside the icon. The box with the arrows stands for all. */
function withCaptions(boxes: readonly Box[], arrows: readonly Arrow[]): Box[] {
  const linked = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const parents = new Set(boxes.map(({ parent }) => parent));
  const parts = new Set<Box>();
  for (const [frame, inner] of Map.groupBy(boxes, ({ parent }) => parent)) {
    const [icon, ...others] = inner.filter(({ shape }) => shape !== 'note');
    if (!frame || others.length > 0 || inner.some((each) => parents.has(each))) continue;
    const card = linked.has(frame) && !inner.some((each) => linked.has(each)) ? frame : icon;
    if (!card || (card === icon && icon.lines.length > 0)) continue;
    const [first, ...further] = [frame, ...inner].filter(({ lines }) => lines.length > 0);
    // The other texts of a frame with the arrows are in no box that stays.
    if (card === frame) card.description = [card.description, ...further.flatMap(({ lines }) => lines)].filter(Boolean).join(' ');
    card.lines = first?.lines ?? [];
    if (card === icon && first !== frame && first) first.isCaption = true;
    card.icon = icon?.icon ?? card.icon;
    card.shape ??= icon?.shape;
    if (card === icon) frame.lines = [];
    else for (const each of inner) parts.add(each);
  }
  return boxes.filter((box) => !parts.has(box));
}

function contains(outer: Area, inner: Area, margin: number): boolean {
  return (
    inner.x >= outer.x - margin &&
    inner.y >= outer.y - margin &&
    inner.x + inner.width <= outer.x + outer.width + margin &&
    inner.y + inner.height <= outer.y + outer.height + margin
  );
}
