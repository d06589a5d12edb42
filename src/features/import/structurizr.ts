import { groupBy } from '../../base/index.js';
import { at, deep, ensure, list, number, only, text, texts, unique } from './data.js';
import { componentOf } from './drawings/box-kinds.js';
import { ASYNCHRONOUS, linesOf, type Arrow, type Box, type Shape } from './drawings/drawing.js';
import { drawnSystem } from './drawings/system.js';
import type { Document } from './input/disk.js';
import { isRouter } from './kinds.js';
import { checkLimit } from './limits.js';
import type { Notes, System } from './system.js';

/** The words of tags, and the shapes of their styles. */
const SHAPES: readonly (readonly [RegExp, Shape])[] = [
  [/database|cache|\b(?:cylinder|bucket)\b/i, 'store'],
  [/queue|message bus|topic|\bpipe\b/i, 'queue'],
  [/extern|third.?party|saas/i, 'external'],
  [/browser/i, 'browser'],
];

const plainText = (element: unknown, key: string): string => linesOf(text(element, key).replaceAll('\\n', ' ')).join(' ');

/** Reads a Structurizr workspace. Containers become components, as do systems without containers. People become users, and external elements external services. */
export function readStructurizr({ path, value }: Document, notes: Notes): System {
  const model = at(value, 'model');
  const styles = new Map(
    list(value, 'views', 'configuration', 'styles', 'elements').map((each) => [text(each, 'tag'), text(each, 'shape')]),
  );
  const boxes: Box[] = [];
  const byId = new Map<string, Box>();
  const add = (element: unknown, type: string, outer?: Box): Box => {
    const tags = text(element, 'tags').split(',');
    const words = [text(element, 'location'), ...tags, ...tags.map((tag) => styles.get(tag.trim()))].join();
    const inherited = outer?.shape === 'external' ? outer.shape : undefined;
    const box: Box = {
      type,
      lines: [plainText(element, 'name')],
      technology: text(element, 'technology'),
      shape: type === 'person' ? type : (SHAPES.find(([pattern]) => pattern.test(words))?.[1] ?? inherited),
      kind: /(?:^|,)Kind: ([^,]*)/.exec(words)?.[1],
      // The tags of a theme have the form `Amazon Web Services - RDS`.
      icon: tags.find((tag) => / - |cache/i.test(tag)),
      parent: texts(element, 'group').reduce<Box | undefined>((parent, name) => ({ lines: [name], parent }), outer),
      place: text(element, 'place') || undefined,
    };
    checkLimit('boxes', boxes.push(box));
    for (const each of [element, ...list(element, 'components')]) byId.set(text(each, 'id'), box);
    return box;
  };
  for (const person of list(model, 'people')) add(person, 'person');
  for (const system of [...list(model, 'softwareSystems'), ...list(model, 'customElements')]) {
    const outer = add(system, 'software system');
    for (const container of list(system, 'containers')) add(container, 'container', outer);
  }
  const infrastructure = deploy(list(model, 'deploymentNodes'), byId, add, notes);
  const arrows = deep(model, 'relationships').flatMap((relationship): Arrow[] => {
    const [from, to] = ['sourceId', 'destinationId'].map((key) => byId.get(text(relationship, key)));
    // Structurizr derives a linked relationship from another one.
    if (!from || !to || at(relationship, 'linkedRelationshipId') !== undefined) return [];
    const technology = text(relationship, 'technology');
    const isDashed = ASYNCHRONOUS.test([technology, text(relationship, 'interactionStyle'), text(relationship, 'tags')].join());
    const isUpkeep = /^(?:reference|backup|replication)$/.test(technology);
    return [{ from, to, label: plainText(relationship, 'description'), isDashed, isDirected: true, isUpkeep }];
  });
  checkLimit('arrows', arrows.length);
  return drawnSystem({ boxes, arrows: throughInfrastructure(arrows, infrastructure), isModel: true }, 'Structurizr', path, notes);
}

/** People reach a container through the infrastructure nodes that the deployment puts before it. */
function throughInfrastructure(arrows: readonly Arrow[], infrastructure: ReadonlySet<Box>): Arrow[] {
  const incoming = groupBy(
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

/** Takes replicas and regions from the production environment, or else from the last one. Returns its infrastructure nodes. */
function deploy(nodes: readonly unknown[], byId: Map<string, Box>, add: (element: unknown, type: string) => Box, notes: Notes): Set<Box> {
  const environments = nodes.map((node) => text(node, 'environment'));
  const chosen = environments.find((name) => /^(?:prod|live)/i.test(name)) ?? environments.at(-1);
  const infrastructure = new Set<Box>();
  const visit = (node: unknown, outer: number, outerRegion: string | undefined): Box[] => {
    const count = outer * (number(text(node, 'instances').split('..')[0]) ?? 1);
    if (/^\d+\.\.\S+$/.test(text(node, 'instances')))
      notes.leftOut.add(`the upper end of the ${text(node, 'instances')} instances of ${plainText(node, 'name')}; write it as \`scaling\``);
    const region = /\b[a-z]{2}-[a-z]+-\d\b/.exec(text(node, 'name').toLowerCase())?.[0] ?? outerRegion;
    const own = list(node, 'infrastructureNodes').map((each) => add(each, 'infrastructure node'));
    for (const box of own) infrastructure.add(box);
    for (const instance of [...list(node, 'containerInstances'), ...list(node, 'softwareSystemInstances')]) {
      const box = byId.get(text(instance, 'containerId') || text(instance, 'softwareSystemId'));
      if (!box) continue;
      box.machines = (box.machines ?? 0) + count;
      byId.set(text(instance, 'id'), box);
      own.push(box);
    }
    for (const box of own) box.region ??= region;
    const inside = unique([...own, ...list(node, 'children').flatMap((child) => visit(child, count, region))]);
    // In a relationship, a node stands for the only element on it.
    byId.set(text(node, 'id'), only(inside) ?? { lines: [plainText(node, 'name')] });
    return inside;
  };
  for (const node of nodes) {
    if (text(node, 'environment') === chosen) visit(node, 1, undefined);
    else notes.leftOut.add(`the deployment environment ${text(node, 'environment')}`);
  }
  return infrastructure;
}
