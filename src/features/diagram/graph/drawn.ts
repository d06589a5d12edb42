// The cards of boxes and the edges of relations.
import { memoiseByObject } from '../../../base/index.js';
import {
  declarationOfBox,
  relationArrow,
  systemAt,
  type Architecture,
  type Box,
  type BoxShape,
  type Relation,
} from '../../../model/index.js';
import { joinedTags } from './tags.js';
import { joinedWords } from './edge-words.js';
import { kindWords, type DiagramEdge, type DiagramNode } from './graph.js';
import { technologyOf } from './technology.js';

/** The design as a picture groups and selects it: each box is among the components and in its systems. It must not be analysed. */
export const withBoxesAsMembers = memoiseByObject((architecture: Architecture): Architecture => {
  const { boxes, components, systems } = architecture;
  if (!boxes) return architecture;
  const isIn = (inner: string | null, id: string): boolean =>
    inner !== null && (inner === id || isIn(systemAt(architecture, inner)?.system ?? null, id));
  const boxesOf = (id: string): string[] => boxes.flatMap((box) => (isIn(box.system, id) ? box.id : []));
  return {
    ...architecture,
    components: [...components, ...boxes.map(declarationOfBox)],
    ...(systems && { systems: systems.map((system) => ({ ...system, members: [...system.members, ...boxesOf(system.id)] })) }),
  };
});

/** A box has the colours of the components that look like it. */
const LOOKS: Readonly<Record<BoxShape, Pick<DiagramNode, 'family' | 'icon'>>> = {
  plain: { family: 'box', icon: 'box' },
  person: { family: 'edge', icon: 'users' },
  store: { family: 'data', icon: 'box' },
  queue: { family: 'messaging', icon: 'box' },
};

/** The card of a box. */
export function boxNode(box: Box, parent: string | null, titleOf: (id: string) => string, architecture: Architecture): DiagramNode {
  const { id, name, title, about, shape, tagged } = box;
  const kind = box.kind === 'box' && shape !== 'plain' ? shape : box.kind;
  return {
    id,
    kind,
    ...LOOKS[shape],
    isBox: true,
    name,
    title,
    ...(about && { about }),
    ...(tagged && { tagged }),
    ...technologyOf(declarationOfBox(box), architecture),
    parent,
    container: false,
    machines: null,
    badges: [],
    heat: null,
    measured: { utilisation: null, latency: null, errors: null, cost: null },
    problem: null,
    description: [title ?? name, kindWords(kind), about?.technology ?? [], parent === null ? [] : `in ${titleOf(parent)}`]
      .flat()
      .join(', '),
  };
}

/** One edge for the relations with the same ends and the same arrow, in source order. */
export function relationEdges(relations: readonly Relation[]): DiagramEdge[] {
  const groups = Map.groupBy(relations, (each) => `${each.from} ${relationArrow(each)} ${each.to}`);
  return [...groups].flatMap(([id, own]): DiagramEdge[] => {
    const [first] = own;
    if (!first) return [];
    const { from, to, isTwoWay } = first;
    const words = joinedWords(own.map(({ label = '', about }) => ({ text: label, isWritten: true, technology: about?.technology })));
    const description = [...new Set(own.flatMap(({ about }) => about?.description ?? []))].join(' ');
    const details = {
      ...(isTwoWay && { isTwoWay }),
      ...(description !== '' && { description, hasWrittenLabel: true as const }),
      ...joinedTags(own),
    };
    return [{ id, from, to, mode: 'relation', ...words, ...details, flows: [], rate: null, errors: null }];
  });
}

/** For the neighbours in a view, an edge that ends at a system ends at each of its members too. */
export function edgesToMembers(edges: readonly DiagramEdge[], architecture: Architecture): DiagramEdge[] {
  const membersOf = (id: string): readonly string[] => {
    const system = systemAt(architecture, id);
    return system ? [id, ...system.members, ...system.services] : [id];
  };
  return edges.flatMap((edge) => membersOf(edge.from).flatMap((from) => membersOf(edge.to).map((to) => ({ ...edge, from, to }))));
}
