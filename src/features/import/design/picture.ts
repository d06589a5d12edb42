// The parts of the drawings that are no components and no calls, and the words of those that are.
import { oneLine } from '../../../base/index.js';
import { quoteText } from '../../../model/index.js';
import { ensure, unique } from '../data.js';
import { isExternal, isProgram, isQueue, isSource, isStore, isTelemetry } from '../kinds.js';
import { checkLimit } from '../limits.js';
import {
  callsIn,
  newComponent,
  set,
  type Call,
  type Component,
  type DrawnArrow,
  type DrawnTag,
  type Property,
  type System,
} from '../system.js';
import type { Flow } from './flows.js';

/** An arrow of a drawing, as the design writes it. */
export interface Line {
  readonly from: Component;
  readonly to: Component;
  readonly arrow: '->' | '~>' | '..>' | '<..>';
  readonly words: DrawnArrow;
  readonly writes?: boolean;
}

export interface Picture {
  /** True when all sources are drawings. */
  readonly isSketch: boolean;
  readonly title: string | undefined;
  readonly description: string | undefined;
  /** The boxes and the systems. */
  readonly shapes: readonly Component[];
  readonly lines: readonly Line[];
}

const ANSWER = /^(?:\d+[.):]? *)?(?:returns?|respon(?:ses?|ds?)|repl(?:y|ies)|answers?)\b/i;
const CONSUMES = /^(?:\d+[.):]? *)?(?:consum|subscrib|read|receiv|listen|poll|pull|dequeu|gets?\b|fetch)/i;
const WRITES = /^(?:\d+[.):]? *)?(?:sav|writ|stor|persist|insert|updat|upload)(?:e|es|s|ing)?\b/i;
const READS = /\b(?:read|load|fetch|get|quer|retriev|look|search|download|serv)/i;

const isShape = ({ kind }: Component): boolean => kind === 'box' || kind === 'system';
export const isCall = ({ arrow }: Line): boolean => arrow === '->' || arrow === '~>';

/** From the inside. */
function outerOf(component: Component): Component[] {
  const chain = new Set([component]);
  for (const each of chain) checkLimit('nesting', chain.add(each.drawn?.parent ?? component).size - 1);
  return [...chain].slice(1);
}

/** Separates the picture from the merged sources. Without a drawing, there is none. */
export function withoutPicture(merged: System, sources: readonly System[]): { system: System; picture: Picture | undefined } {
  const drawings = sources.flatMap(({ drawing }) => drawing ?? []);
  if (drawings.length === 0) return { system: merged, picture: undefined };
  const isSketch = sources.every(({ drawing, components }) => drawing !== undefined || components.length === 0);
  const arrows = merged.calls.flatMap(({ from, to, drawn }) => (drawn ? { from, to, words: drawn } : []));
  const components = settleFrames(merged.components, new Set(arrows.flatMap(({ from, to }) => [from, to])));
  const lines = linesOf(arrows);
  const calls = [...lines.filter(isCall), ...(isSketch ? [] : impliedCalls(lines))].map(({ from, to, arrow, writes = false }): Call => ({
    from,
    to,
    async: arrow === '~>',
    onlyWrites: writes,
  }));
  const [title, description] = (['title', 'description'] as const).map((key) => drawings.map((each) => each[key]).find(Boolean));
  return {
    system: {
      ...merged,
      components: components.filter((each) => !isShape(each)),
      calls: [...merged.calls.filter(({ drawn }) => !drawn), ...calls],
    },
    picture: { isSketch, title, description, shapes: components.filter(isShape), lines },
  };
}

/** Only a system or a component with machines has contents. A frame whose members are in other frames is left out. */
function settleFrames(components: readonly Component[], linked: ReadonlySet<Component>): Component[] {
  const known = new Set(components);
  for (const component of components) {
    const { drawn } = component;
    // Two pages can nest the same frames both ways.
    if (drawn?.parent && (!known.has(drawn.parent) || [component, ...outerOf(component)].at(-1)?.drawn?.parent === component))
      drawn.parent = undefined;
  }
  const parents = new Set(components.map(({ drawn }) => drawn?.parent));
  for (const each of components.filter((one) => parents.has(one) && (one.kind === 'box' || isExternal(one) || isSource(one)))) {
    each.kind = 'system';
    each.properties.clear();
  }
  const isShown = (each: Component): boolean => each.kind !== 'system' || linked.has(each) || each.drawn?.description !== '';
  const shown = new Set(components.filter(isShown).flatMap((each) => [each, ...outerOf(each)]));
  return components.filter((each) => shown.has(each));
}

/** Each arrow once, as a call or a relation. Its direction stays. */
function linesOf(arrows: readonly Omit<Line, 'arrow'>[]): Line[] {
  const lines: Line[] = [];
  const outgoing = new Map<Component, Map<Component, Map<string, Line>>>();
  const between = (from: Component, to: Component): Map<string, Line> =>
    ensure(
      ensure(outgoing, from, () => new Map()),
      to,
      () => new Map(),
    );
  const callers = new Map<Component, Set<Component>>();
  const keyOf = ({ label, technology, description, isTwoWay, isDashed }: DrawnArrow): string =>
    JSON.stringify([label, technology, description, isTwoWay, isDashed]);
  for (const { from, to, words } of arrows) {
    const key = keyOf(words);
    if (between(from, to).has(key)) continue;
    // A notation without two heads has a relation in each direction.
    const opposite = words.isRelation ? between(to, from).get(key) : undefined;
    if (opposite) {
      Object.assign(opposite, { arrow: '<..>' });
      continue;
    }
    const arrow = arrowOf(from, to, words, callers.get(from)?.has(to) === true);
    if (arrow === '->') ensure(callers, to, () => new Set()).add(from);
    const line = { from, to, words, arrow, writes: isStore(to) && WRITES.test(words.label) && !READS.test(words.label) };
    between(from, to).set(key, line);
    lines.push(line);
  }
  return lines;
}

/** `isSecond` is true when the end calls the start. */
function arrowOf(from: Component, to: Component, words: DrawnArrow, isSecond: boolean): Line['arrow'] {
  const { label, technology, isDashed, isModel } = words;
  if (words.isTwoWay) return '<..>';
  if (words.isRelation || from === to || isSource(to) || [from, to].some((each) => isShape(each) || isTelemetry(each))) return '..>';
  if (ANSWER.test(label)) return '..>';
  if (isQueue(from)) return isProgram(to) || isQueue(to) ? '~>' : '..>';
  if (isQueue(to) && CONSUMES.test(label)) return '..>';
  const isAsync = /\basync(?:hronous(?:ly)?)?(?![\w-])/i.test(`${label} ${technology}`) || (isDashed && isModel);
  if (isStore(from)) return (isAsync && !isStore(to)) || (isDashed && (to.kind === 'function' || isQueue(to))) ? '~>' : '..>';
  if (isAsync) return '~>';
  if (isDashed) return isProgram(from) && !isStore(to) && !isSecond ? '~>' : '..>';
  return isExternal(from) || (isSecond && !isModel) ? '..>' : '->';
}

/** A relationship of a part is one of its program too, and the flows need it. */
function impliedCalls(lines: readonly Line[]): Line[] {
  const wholeOf = (end: Component): Component => (end.kind === 'box' ? (outerOf(end).find((each) => !isShape(each)) ?? end) : end);
  return lines.flatMap((line) => {
    const [from, to] = [wholeOf(line.from), wholeOf(line.to)];
    return from === line.from && to === line.to ? [] : [{ ...line, from, to, arrow: arrowOf(from, to, line.words, false) }].filter(isCall);
  });
}

/** Marks the calls whose arrows all say that they write. */
export function withDrawnWrites(calls: readonly Call[], picture: Picture | undefined): Call[] {
  const lines = Map.groupBy(picture?.lines.filter(isCall) ?? [], ({ from }) => from);
  return calls.map((call) => {
    const own = lines.get(call.from)?.filter(({ to }) => to === call.to) ?? [];
    return picture ? { ...call, onlyWrites: own.length > 0 && own.every(({ writes }) => writes) } : call;
  });
}

/** The statements that the drawings add to a design. */
export interface Drawn {
  readonly isSketch: boolean;
  readonly description: string | undefined;
  readonly tags: readonly Component[];
  readonly shapes: readonly Component[];
  readonly lines: readonly (Line & { readonly options: ReadonlyMap<string, Property['value']> })[];
}

/** A whole text of a drawing, with its lines. Its reader has removed the secrets. */
export function wholeText(text: string): string {
  return quoteText(text.split('\n').map(oneLine).join('\n'));
}

/** Writes the words of the drawings into the properties of the components. Beside flows, a call is only written for its words. */
export function withWords(components: readonly Component[], flows: readonly Flow[], picture: Picture): Drawn {
  const { isSketch, shapes, description } = picture;
  const tags = new Map<string, Component>();
  const tagOf = ({ name, title, color }: DrawnTag): Component => {
    const tag = ensure(tags, name, () => ({ ...newComponent(name, 'tag', ''), title }));
    if (color !== null) set(tag, 'color', color.startsWith('#') ? quoteText(color) : color);
    return tag;
  };
  const optionsOf = (words: Pick<DrawnArrow, 'technology' | 'description' | 'tags'>, key: string): Map<string, Property['value']> => {
    const options = new Map<string, Property['value']>();
    if (words.technology !== '') options.set(key, wholeText(words.technology));
    if (words.description !== '') options.set('description', wholeText(words.description));
    return words.tags.length > 0 ? options.set('tagged', unique(words.tags.map(tagOf))) : options;
  };
  const all = [...components, ...shapes];
  const titles = new Map<string, string>();
  const hasRegions = !isSketch && components.some(({ region }) => region !== undefined);
  for (const component of all) {
    const { drawn, kind } = component;
    if (!drawn) continue;
    const outer = outerOf(component);
    const host = kind === 'box' ? outer.find((each) => !isShape(each)) : undefined;
    const system = outer.find((each) => each.kind === 'system');
    const { region } = drawn;
    if (host || kind === 'system' || isSource(component) || isExternal(component)) component.region = undefined;
    else if (region && (!hasRegions || (kind === 'box' && region.code !== undefined))) {
      component.region = hasRegions ? region.code : ensure(titles, region.code ?? region.provider ?? '', () => region.title);
      component.provider = region.provider;
    }
    // An icon without a label shows its name.
    component.title = drawn.title || component.name.replaceAll('_', ' ');
    if (system) component.system = undefined;
    set(component, 'in', host);
    set(component, 'system', system);
    if (kind === 'box' && drawn.shape !== 'plain') set(component, 'shape', drawn.shape);
    for (const [name, value] of optionsOf(drawn, 'technology')) set(component, name, value);
  }
  const steps = Map.groupBy(
    flows.flatMap(({ source, steps: own }) => [...callsIn(source, own)]),
    ({ from }) => from,
  );
  const known = new Set(all);
  const lines = picture.lines.flatMap((drawn) => {
    let line = drawn;
    if (!isSketch && isCall(line)) {
      const step = steps.get(line.from)?.find(({ to }) => to === drawn.to)?.step;
      line = { ...line, arrow: step ? (step.async ? '~>' : '->') : '..>' };
    }
    const options = optionsOf(line.words, isCall(line) ? 'protocol' : 'technology');
    const isNeeded = isSketch || !isCall(line) || line.words.label !== '' || options.size > 0;
    return isNeeded && known.has(line.from) && known.has(line.to) ? { ...line, options } : [];
  });
  setMissingColors([...tags.values()]);
  return { isSketch, description, tags: [...tags.values()], shapes, lines };
}

/** Red is left out, because it would look like a fault. */
const SPARE_COLORS = ['blue', 'orange', 'green', 'purple', 'teal', 'pink', 'yellow', 'gray'];

/** A picture shows only the tags with a colour, so each other tag gets one that is free. */
function setMissingColors(tags: readonly Component[]): void {
  const free = SPARE_COLORS.filter((color) => !tags.some(({ properties }) => properties.get('color')?.value === color));
  for (const [index, tag] of tags.filter(({ properties }) => !properties.has('color')).entries()) {
    // Steps of the golden angle give hues that are far apart.
    const channels = [0, 1, 2].map((third) => Math.round(140 + 90 * Math.cos(2.4 * index + (third * 2 * Math.PI) / 3)).toString(16));
    set(tag, 'color', free[index] ?? quoteText(`#${channels.join('')}`));
  }
}
