import { shortList } from '../../base/index.js';
import { at, deep, ensure, entries, list, number, only, text, texts, unique } from './data.js';
import { componentOf } from './drawings/box-kinds.js';
import {
  ASYNCHRONOUS,
  styleColorOf,
  linesOf,
  omittedViews,
  type Arrow,
  type Box,
  type Reading,
  type Shape,
  type TagStyle,
  type Words,
} from './drawings/drawing.js';
import { literalSystem } from './drawings/literal.js';
import { cloudIn, regionIn } from './drawings/regions.js';
import { drawnSystem } from './drawings/system.js';
import type { Document } from './input/disk.js';
import { isRouter } from './kinds.js';
import { checkLimit } from './limits.js';
import type { DrawnRegion, Notes, System } from './system.js';

/** The words of tags, and the shapes of their styles. */
const SHAPES: readonly (readonly [RegExp, Shape])[] = [
  [/database|cache|\b(?:cylinder|bucket)\b/i, 'store'],
  [/queue|message bus|topic|\bpipe\b/i, 'queue'],
  [/extern|third.?party|saas/i, 'external'],
  [/browser/i, 'browser'],
];

const plainText = (element: unknown, key: string): string => linesOf(text(element, key).replaceAll('\\n', ' ')).join(' ');

/** The tags that Structurizr adds, and those by which an export states a shape or a kind. */
const OWN_TAG =
  /^(?:Element|Person|Software System|Container|Component|Infrastructure Node|Relationship|Synchronous|Cylinder|Pipe|Relation|Dashed|Kind: .*)$/;

function wordsOf(element: unknown): Words {
  const [title, technology, description] = ['name', 'technology', 'description'].map((key) => text(element, key).replaceAll('\\n', ' '));
  const tags = text(element, 'tags').split(',');
  return { title, technology, description, tags: tags.filter((tag) => !OWN_TAG.test(tag.trim())) };
}

function stylesOf(workspace: unknown): Map<string, TagStyle> {
  const styles = (key: string, colors: readonly string[]): [string, TagStyle][] =>
    list(workspace, 'views', 'configuration', 'styles', key).map((style) => [
      text(style, 'tag'),
      { color: styleColorOf(colors.map((each) => text(style, each))) },
    ]);
  return new Map([...styles('relationships', ['color']), ...styles('elements', ['background', 'stroke'])].filter(([, { color }]) => color));
}

/** Reads a Structurizr workspace: its people, systems, containers and components, and its main deployment. */
export function readStructurizr({ path, value }: Document, notes: Notes, reading: Reading): System {
  const model = at(value, 'model');
  const styles = new Map(
    list(value, 'views', 'configuration', 'styles', 'elements').map((each) => [text(each, 'tag'), text(each, 'shape')]),
  );
  const boxes: Box[] = [];
  const byId = new Map<string, Box>();
  const parts = new Map<string, Box>();
  const groups = new Map<Box | undefined, Map<string, Box>>();
  const separator = text(model, 'properties', 'structurizr.groupSeparator');
  const frameOf = (element: unknown, outer: Box | undefined): Box | undefined =>
    texts(element, 'group')
      .flatMap((name) => (separator === '' ? name : name.split(separator)))
      .reduce((parent, name) => {
        const own = ensure(groups, parent, () => new Map());
        return ensure(own, name, () => ({ lines: [name], parent, isPart: parent?.isPart === true || parent?.type === 'container' }));
      }, outer);
  const add = (element: unknown, type: string, outer?: Box): Box => {
    const tags = text(element, 'tags').split(',');
    const words = [text(element, 'location'), ...tags, ...tags.map((tag) => styles.get(tag.trim()))].join();
    const inherited = outer?.shape === 'external' ? outer.shape : undefined;
    const box: Box = {
      type,
      lines: [plainText(element, 'name')],
      ...wordsOf(element),
      isExported: /^[a-z ]+(?: ×[\d+–]+)?$/.test(text(element, 'technology')),
      within: frameOf(element, outer),
      shape: type === 'person' ? type : (SHAPES.find(([pattern]) => pattern.test(words))?.[1] ?? inherited),
      isExternal: text(element, 'location') === 'External' || inherited !== undefined,
      kind: /(?:^|,)Kind: ([^,]*)/.exec(words)?.[1],
      // The tags of a theme have the form `Amazon Web Services - RDS`.
      icon: tags.find((tag) => / - |cache/i.test(tag)),
      parent: texts(element, 'group').reduce<Box | undefined>((parent, name) => ({ lines: [name], parent }), outer),
      place: text(element, 'place') || undefined,
    };
    // An export gives the kind to an element without a description.
    if (/^(?:users|external service)$/.test(box.description ?? '')) box.description = undefined;
    byId.set(text(element, 'id'), box);
    for (const each of list(element, 'components')) {
      byId.set(text(each, 'id'), box);
      parts.set(text(each, 'id'), { lines: [plainText(each, 'name')], ...wordsOf(each), within: frameOf(each, box), isPart: true });
    }
    checkLimit('boxes', boxes.push(box) + parts.size);
    return box;
  };
  for (const person of list(model, 'people')) add(person, 'person');
  for (const system of [...list(model, 'softwareSystems'), ...list(model, 'customElements')]) {
    const outer = add(system, 'software system');
    for (const container of list(system, 'containers')) add(container, 'container', outer);
  }
  const { infrastructure, nodes } = deploy(list(model, 'deploymentNodes'), byId, add, notes, reading);
  const arrows = deep(model, 'relationships').flatMap((relationship): Arrow[] => {
    const [from, to] = ['sourceId', 'destinationId'].map((key) => byId.get(text(relationship, key)));
    // Structurizr derives a linked relationship from another one.
    if (!from || !to || at(relationship, 'linkedRelationshipId') !== undefined) return [];
    const technology = text(relationship, 'technology');
    const isDashed = ASYNCHRONOUS.test([technology, text(relationship, 'interactionStyle'), text(relationship, 'tags')].join());
    const isUpkeep = /^(?:reference|backup|replication)$/.test(technology);
    const [start = from, end = to] = ['sourceId', 'destinationId'].map((key) => parts.get(text(relationship, key)));
    const { description: title, tags } = wordsOf(relationship);
    const isTagged = (tag: string): boolean => text(relationship, 'tags').split(',').includes(tag);
    // An export writes the mode of a dashed arrow after its technology.
    const mode = isTagged('Dashed') ? /(?:^|, )(async|reference|backup|replication)$/.exec(technology) : null;
    const isRelation = isTagged('Relation') || (mode !== null && mode[1] !== 'async');
    const words = { title, tags, technology: technology.slice(0, mode?.index), isRelation, ends: { from: start, to: end } };
    return [{ from, to, label: plainText(relationship, 'description'), isDashed, isDirected: true, isUpkeep, ...words }];
  });
  checkLimit('arrows', arrows.length);
  if (reading === 'inferred')
    return drawnSystem({ boxes, arrows: throughInfrastructure(arrows, infrastructure), isModel: true }, 'Structurizr', path, notes);
  const views = entries(value, 'views').flatMap(([key, own]) => (key.endsWith('Views') ? list(own).map((view) => text(view, 'key')) : []));
  const omitted = [...omittedViews(views)];
  if (nodes.length > 0)
    omitted.push([`the deployment nodes ${shortList(nodes, 4)} give only regions and replicas`, 'describe them in `description`']);
  const [title, description] = [text(value, 'name'), text(value, 'description')];
  const drawing = { boxes, parts: [...parts.values()], arrows, isModel: true, title, description, styles: stylesOf(value), omitted };
  return literalSystem(drawing, 'Structurizr', path, notes);
}

/** People reach a container through the infrastructure nodes that the deployment puts before it. */
function throughInfrastructure(arrows: readonly Arrow[], infrastructure: ReadonlySet<Box>): Arrow[] {
  const incoming = Map.groupBy(
    arrows.filter(({ from }) => infrastructure.has(from)),
    ({ to }) => to,
  );
  const entries = new Map<Box, Box>();
  const entryOf = (box: Box): Box => {
    const chain = new Set([box]);
    for (const each of chain)
      checkLimit('nesting', chain.add(only(unique(incoming.get(each)?.map(({ from }) => from) ?? [])) ?? each).size);
    return [...chain].findLast((each) => infrastructure.has(each) && isRouter(componentOf(each, ''))) ?? box;
  };
  return arrows.map((arrow) =>
    arrow.from.shape === 'person' ? { ...arrow, to: ensure(entries, arrow.to, () => entryOf(arrow.to)) } : arrow,
  );
}

/** Takes replicas and regions from the production environment, or else from the last one. Returns its infrastructure nodes, and the names of the others. */
function deploy(
  nodes: readonly unknown[],
  byId: Map<string, Box>,
  add: (element: unknown, type: string) => Box,
  notes: Notes,
  reading: Reading,
): { infrastructure: Set<Box>; nodes: string[] } {
  const environments = nodes.map((node) => text(node, 'environment'));
  const chosen = environments.find((name) => /^(?:prod|live)/i.test(name)) ?? environments.at(-1);
  const infrastructure = new Set<Box>();
  const names = new Set<string>();
  const visit = (node: unknown, outer: number, outerRegion: string | undefined, outerPlace?: DrawnRegion): Box[] => {
    const words = ['name', 'technology', 'tags'].map((key) => text(node, key)).join();
    const place = regionIn(words, `${words} ${outerPlace?.provider ?? ''}`) ?? outerPlace ?? cloudIn(words);
    if (plainText(node, 'name').toLowerCase() !== place?.title.toLowerCase()) names.add(plainText(node, 'name'));
    const count = outer * (number(text(node, 'instances').split('..')[0]) ?? 1);
    if (/^\d+\.\.\S+$/.test(text(node, 'instances')))
      notes.leftOut.add(`the upper end of the ${text(node, 'instances')} instances of ${plainText(node, 'name')}; write it as \`scaling\``);
    const region = /\b[a-z]{2}-[a-z]+-\d\b/.exec(text(node, 'name').toLowerCase())?.[0] ?? outerRegion;
    const own = list(node, 'infrastructureNodes').map((each) => add(each, 'infrastructure node'));
    for (const box of own) infrastructure.add(box);
    for (const instance of [...list(node, 'containerInstances'), ...list(node, 'softwareSystemInstances')]) {
      const box = byId.get(text(instance, 'containerId') || text(instance, 'softwareSystemId'));
      if (!box) continue;
      const isElsewhere = reading === 'literal' && box.deployedIn?.code !== undefined && box.deployedIn.code !== place?.code;
      if (isElsewhere) notes.leftOut.add(`the instances of ${box.lines[0] ?? ''} outside of ${box.deployedIn?.title ?? ''}`);
      else box.machines = (box.machines ?? 0) + count;
      byId.set(text(instance, 'id'), box);
      own.push(box);
    }
    for (const box of own) Object.assign(box, { region: box.region ?? region, deployedIn: box.deployedIn ?? place });
    const inside = unique([...own, ...list(node, 'children').flatMap((child) => visit(child, count, region, place))]);
    // In a relationship, a node stands for the only element on it.
    byId.set(
      text(node, 'id'),
      only(inside) ?? { lines: [plainText(node, 'name')], ...wordsOf(node), tags: [], kind: 'box', deployedIn: place },
    );
    return inside;
  };
  for (const node of nodes) {
    if (text(node, 'environment') === chosen) visit(node, 1, undefined);
    else notes.leftOut.add(`the deployment environment ${text(node, 'environment')}`);
  }
  return { infrastructure, nodes: [...names].filter(Boolean) };
}
