// Reads a drawing as it is drawn: every element, frame and arrow with its words. design/picture.ts finds the calls after the merge.
import { oneLine, shortList } from '../../../base/index.js';
import { tagColorOf } from '../../../model/index.js';
import { unique } from '../data.js';
import { isExternal, isSource } from '../kinds.js';
import { checkLimit } from '../limits.js';
import { withoutSecrets } from '../secrets/index.js';
import { leaveOut, newComponent, type Call, type Component, type DrawnRegion, type DrawnTag, type Notes, type System } from '../system.js';
import { isUpkeep } from './arrows.js';
import type { Arrow, Box, Drawing, Words } from './drawing.js';
import { cloudIn, regionIn } from './regions.js';
import { isKindLine, shownComponent, shownShape } from './shown-kinds.js';

const LEGEND = /^(?:legend|key)$/i;

const clean = (written = ''): string => oneLine(withoutSecrets(oneLine(written)));
const titleOf = (box: Box): string => clean(box.title ?? box.lines[0]);

/** From the inside. Mermaid allows two subgraphs to mention each other. */
function framesAround(box: Box): Box[] {
  const chain = new Set([box]);
  for (const each of chain) checkLimit('nesting', chain.add(each.within ?? each.parent ?? box).size - 1);
  return [...chain].slice(1);
}

export function literalSystem(drawing: Drawing, notation: string, path: string, notes: Notes): System {
  const arrows = drawing.arrows.map((arrow) => ({ ...arrow, ...arrow.ends }));
  const linked = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const listed = unique([...drawing.boxes, ...(drawing.parts ?? []), ...linked]);
  const around = new Map(unique(listed.flatMap((box) => [...framesAround(box).reverse(), box])).map((box) => [box, framesAround(box)]));
  const outerOf = (box: Box): Box[] => around.get(box) ?? [];
  const { shown, title } = withoutCaptions([...around.keys()], linked, outerOf, drawing.title);
  const isLegend = (box: Box): boolean => !linked.has(box) && [box, ...outerOf(box)].some((each) => LEGEND.test(titleOf(each)));
  const legend = shown.filter((box) => isLegend(box) && titleOf(box) !== '');
  if (legend.length > 0) notes.leftOut.add(`${path}: the legend: ${shortList(legend.map(titleOf), 4)}`);
  for (const [problem, remedy] of drawing.omitted ?? []) leaveOut(notes, `${path}: ${problem}`, remedy);
  const outers = new Set(shown.flatMap(outerOf));
  const kept = new Set(
    shown.filter((box) => !isLegend(box) && (linked.has(box) || titleOf(box) !== '' || (box.icon !== undefined && !outers.has(box)))),
  );
  const parentOf = (box: Box): Box | undefined => outerOf(box).find((each) => kept.has(each));
  const children = Map.groupBy([...kept], parentOf);
  const tagsOf = ({ tags = [] }: Words): DrawnTag[] =>
    unique(tags.map((tag) => tag.trim())).flatMap((tag) => {
      const { title: legendText = tag, color = '' } = drawing.styles?.get(tag) ?? {};
      return clean(tag) === '' ? [] : { name: clean(tag), title: clean(legendText), color: tagColorOf(color) };
    });

  const byBox = new Map<Box, Component>();
  for (const box of kept) {
    box.shape ??= box.exportedShape;
    const isFrame = children.get(box)?.every(({ isPart }) => isPart !== true) === true && box.type !== 'container';
    const component = isFrame ? newComponent(titleOf(box) || 'group', 'system', '') : shownComponent(box, notation, children.has(box));
    const region = regionOf(box, outerOf(box));
    component.place = box.place ?? path;
    component.scope = outerOf(box).map(titleOf).find(Boolean);
    if (!isFrame) component.region = region?.code;
    if (component.region !== undefined) component.provider = region?.provider;
    const shape = shownShape(box);
    const heading = box.label ? cleanLines(box.label.heading) : titleOf(box);
    const tags = tagsOf({ tags: [...(box.tags ?? []), ...externalTags(box, component)] });
    component.drawn = { ...textsOf(box), title: heading, tags, shape, region, isPart: box.isPart === true };
    checkLimit('components', byBox.set(box, component).size);
  }
  const counts = [...byBox].flatMap(([{ machines = 1 }, { kind, name }]) => (kind === 'box' && machines > 1 ? `${name} ×${machines}` : []));
  if (counts.length > 0)
    leaveOut(notes, `${path}: the instances of ${shortList(counts, 4)}`, 'turn a box into a component to give it `replicas`');
  // The region stands for a frame that has no other words and no other members.
  const outside = new Set([...byBox].flatMap(([box, each]) => (isSource(each) || isExternal(each) ? outerOf(box) : [])));
  for (const [box, { kind, drawn }] of byBox) {
    const isRegion = kind === 'system' && drawn?.title.toLowerCase() === drawn?.region?.title.toLowerCase();
    const isBare = drawn?.description === '' && drawn.technology === '' && drawn.tags.length === 0;
    const hasOthers = (): boolean =>
      [...byBox].some(([inner, each]) => each.drawn?.region?.title !== drawn?.region?.title && outerOf(inner).includes(box));
    if (isRegion && isBare && !linked.has(box) && !outside.has(box) && !hasOthers()) byBox.delete(box);
  }
  for (const [box, { drawn }] of byBox) if (drawn) drawn.parent = outerOf(box).flatMap((each) => byBox.get(each) ?? [])[0];

  const calls = arrows.flatMap((arrow): Call[] => {
    const [from, to] = [byBox.get(arrow.from), byBox.get(arrow.to)];
    return from && to ? [{ from, to, drawn: { ...arrowOf(arrow, drawing), tags: tagsOf(arrow) } }] : [];
  });
  return { components: [...byBox.values()], calls, drawing: { title: clean(title), description: clean(drawing.description) } };
}

function arrowOf(arrow: Arrow, { isModel = false }: Drawing): Omit<NonNullable<Call['drawn']>, 'tags'> {
  return {
    label: clean(arrow.title ?? arrow.label),
    technology: clean(arrow.technology),
    description: clean(arrow.description),
    isTwoWay: !arrow.isDirected,
    isDashed: arrow.isDashed,
    isRelation: arrow.isRelation === true || isUpkeep(arrow),
    isModel,
  };
}

/** A line in square brackets is the technology, and the other lines below the title are the description. */
function textsOf(box: Box): { technology: string; description: string } {
  const details = box.label?.details ?? box.lines.slice(1);
  const [second = ''] = details;
  const description = clean(box.description);
  // The further lines of an exported card are its metrics.
  if (box.isExported === true && isKindLine(second)) return { technology: clean(/ · (.*?)(?: ×[\d+–]+)?$/.exec(second)?.[1]), description };
  const bracketed = box.technology ? undefined : details.find((line) => /^\[.*\]$/.test(line));
  const technology = bracketed?.slice(1, -1) ?? box.technology ?? '';
  return {
    technology: box.isExported === true && isKindLine(technology) ? '' : clean(technology),
    description: cleanLines([...details.filter((line) => line !== bracketed), description]),
  };
}

/** Keeps the lines apart, unless a secret continues on the next one. */
function cleanLines(lines: readonly string[]): string {
  const [each, whole] = [lines.map((line) => clean(line)).filter(Boolean), clean(lines.join(' '))];
  return each.join(' ') === whole ? each.join('\n') : whole;
}

/** A tag for an external element that neither its kind nor its own tags show as one. */
function externalTags(box: Box, component: Component): string[] {
  const isShown = isExternal(component) || box.tags?.some((tag) => /extern|third.?party|saas/i.test(tag)) === true;
  return box.isExternal === true && !isShown ? ['external'] : [];
}

function regionOf(box: Box, outer: readonly Box[]): DrawnRegion | undefined {
  const chain = [box, ...outer];
  const deployed = chain.find((each) => each.deployedIn)?.deployedIn;
  const texts = chain.map((each) => clean(`${titleOf(each)} ${each.technology ?? ''}`));
  const cloud = chain.map(titleOf).flatMap((title) => (cloudIn(title)?.title === title ? (cloudIn(title) ?? []) : []))[0];
  return deployed ?? texts.map((text) => regionIn(text, texts.join())).find(Boolean) ?? cloud;
}

/** A free text is the title or the description of its frame. Outside of frames, the first one is the title of the drawing. */
function withoutCaptions(
  boxes: readonly Box[],
  linked: ReadonlySet<Box>,
  outerOf: (box: Box) => Box[],
  written: string | undefined,
): { shown: Box[]; title: string | undefined } {
  let title = written;
  const frames = new Set(boxes.flatMap((box) => (box.shape === 'note' ? [] : outerOf(box))));
  const shown = boxes.filter((box) => {
    if (box.shape !== 'note' || linked.has(box)) return true;
    if (box.isCaption === true) return false;
    const [frame] = outerOf(box);
    const isTitle = frame === undefined && title === undefined && box.lines.length === 1 && /^\p{L}.{2,79}$/u.test(titleOf(box));
    if (isTitle) title = titleOf(box);
    else if (frame && (frames.has(frame) || frame.lines.length > 0 || linked.has(frame))) {
      frame.lines = [...frame.lines, ...box.lines];
      frame.label &&= { ...frame.label, details: [...frame.label.details, ...box.lines] };
    } else return true;
    return false;
  });
  return { shown, title };
}
