// The output of `likec4 export json`: https://likec4.dev/tooling/cli/
import { at, entries, isFields, list, text, texts } from '../data.js';
import { isQueue, isStore, softwareOf } from '../kinds.js';
import { checkLimit } from '../limits.js';
import { linesOf, omittedViews, type Arrow, type Box, type Drawing, type Shape, type Words } from './drawing.js';
import { looksOf } from './likec4-styles.js';

const SHAPES = new Map<string, Shape>([
  ['person', 'person'],
  ['storage', 'store'],
  ['cylinder', 'store'],
  ['bucket', 'store'],
  ['queue', 'queue'],
  ['browser', 'browser'],
]);
/** Each model declares its own kinds of elements, so their names are the only sign of a level. */
const GROUP = /system|domain|group|enterprise|boundary|context|platform|cloud|layer|team|product/i;
const DEPLOYABLE = /service|app|container|database|queue|mobile|actor|person/i;

/** True for one model, or for the list of the models of several projects. */
export function isLikeC4(value: unknown): boolean {
  const [model] = list(value);
  return isFields(at(model, 'elements')) && isFields(at(model, 'relations'));
}

/** The models of an export. The parts of a service belong to it, except for its stores and queues. */
export function parseLikeC4(value: unknown): Drawing[] {
  return list(value).map((model) => {
    const elements = entries(model, 'elements').sort(([a], [b]) => a.length - b.length);
    checkLimit('boxes', elements.length);
    const outerOf = (id: string): string => id.slice(0, Math.max(0, id.lastIndexOf('.')));
    const parents = new Set(elements.map(([id]) => outerOf(id)));
    const byId = new Map<string, Box>();
    const groups = new Set<Box>();
    const drawn = new Map<string, Box>();
    const { styles, shapesOf, kindTagOf } = looksOf(model);
    for (const [id, element] of elements) {
      const box = boxOf(id, element);
      box.exportedShape ??= shapesOf(id, element).flatMap((shape) => SHAPES.get(shape) ?? [])[0];
      box.tags = [...(box.tags ?? []), ...kindTagOf(element)];
      const outer = byId.get(outerOf(id));
      const kind = text(element, 'kind');
      const isPart = outer !== undefined && !groups.has(outer);
      box.parent = isPart ? outer.parent : outer;
      Object.assign(box, { within: drawn.get(outerOf(id)), isPart });
      drawn.set(id, box);
      byId.set(id, isPart && (holdsData(outer) || !holdsData(box)) ? outer : box);
      const isGroup = GROUP.test(kind) || (!outer && !DEPLOYABLE.test(kind));
      if (parents.has(id) && !isPart && isGroup && box.shape === undefined) groups.add(box);
    }
    // Older exports have the name of an element in place of a reference.
    const idOf = (reference: unknown): string => text(at(reference, 'model') ?? reference);
    const arrows = entries(model, 'relations').flatMap(([, relation]): Arrow[] => {
      const ids = ['source', 'target'].map((end) => idOf(at(relation, end)));
      const [from, to, start, end] = [byId, drawn].flatMap((boxes) => ids.map((id) => boxes.get(id)));
      const isAsync = /async/i.test([text(relation, 'kind'), ...texts(relation, 'tags')].join());
      // Relationships are dashed by default, so only their kind or a tag makes them asynchronous.
      const arrow = { label: linesOf(text(relation, 'title')).join(' '), ...wordsOf(relation), isDashed: isAsync, isDirected: true };
      return from && to && start && end ? [{ from, to, ends: { from: start, to: end }, ...arrow }] : [];
    });
    checkLimit('arrows', arrows.length);
    const instances = entries(model, 'deployments', 'elements').filter(([, node]) => at(node, 'element') !== undefined);
    const environments = [...Map.groupBy(instances, ([id]) => id.split('.')[0] ?? '')];
    const [, chosen = []] = environments.find(([name]) => /^(?:prod|live)/i.test(name)) ?? environments.at(-1) ?? [];
    for (const [id, own] of Map.groupBy(chosen, ([, node]) => text(node, 'element'))) {
      const box = byId.get(id);
      if (box) box.machines = Math.max(box.machines ?? 0, own.length);
    }
    const omitted = omittedViews(entries(model, 'views').map(([id]) => id));
    return {
      boxes: [...new Set(byId.values())],
      parts: [...drawn.values()],
      arrows,
      styles,
      omitted,
      // A model without a project has this title.
      title: text(model, 'project', 'title').replace(/^default$/, '') || undefined,
    };
  });
}

/** A description is a text, or an object with plain text or Markdown. */
function wordsOf(owner: unknown): Words {
  const [summary = '', description = ''] = ['summary', 'description'].map(
    (key) => text(owner, key) || text(owner, key, 'txt') || text(owner, key, 'md').replace(/\*\*|`|^ *#+ /gm, ''),
  );
  return {
    title: text(owner, 'title') || undefined,
    technology: text(owner, 'technology') || undefined,
    description: description.includes(summary) ? description : `${summary} ${description}`,
    tags: texts(owner, 'tags'),
  };
}

function boxOf(id: string, element: unknown): Box {
  const styled = (key: string): string => text(element, 'style', key) || text(element, key);
  const kind = text(element, 'kind');
  const shape = SHAPES.get(styled('shape'));
  const isExternal = /external|third.?party|saas/i.test([kind, ...texts(element, 'tags')].join());
  return {
    lines: linesOf(text(element, 'title') || id.slice(id.lastIndexOf('.') + 1)),
    shape: isExternal && shape !== 'person' ? 'external' : shape,
    isExternal,
    ...wordsOf(element),
    exportedShape: /^(?:actor|person|user)$/i.test(kind) ? 'person' : undefined,
    icon: /^\w+:[\w-]+$/.test(styled('icon')) ? styled('icon') : kind,
  };
}

function holdsData({ shape, technology = '' }: Box): boolean {
  const software = softwareOf(technology.slice(0, 200));
  return shape === 'store' || shape === 'queue' || (software !== undefined && (isStore(software) || isQueue(software)));
}
