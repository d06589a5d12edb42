import { describe, expect, test } from 'vitest';
import { communitiesOf } from '../../../../src/features/diagram/graph/communities.js';
import { collapse, isGroup, layout, placesToCollapse, withGroups, type DiagramGraph } from '../../../../src/features/diagram/index.js';
import { elkInProcess } from '../../../../src/features/diagram/layout/elk-in-process.js';
import { boxes, crooked, crossing, misplaced } from '../faults.js';
import { edgeOf, nodeOf, randomGraph, teamGraph } from '../random.js';

/** The members of each group, by its name. */
function membersOf({ nodes }: DiagramGraph): Record<string, string[]> {
  const groups = nodes.filter(({ id }) => isGroup(id));
  return Object.fromEntries(groups.map(({ id, name }) => [name, nodes.filter(({ parent }) => parent === id).map((node) => node.id)]));
}

const renamed = (graph: DiagramGraph, nameOf: (id: string, index: number) => string): DiagramGraph => ({
  ...graph,
  nodes: graph.nodes.map((node, index) => ({ ...node, name: nameOf(node.id, index) })),
});

describe('a crowded diagram', () => {
  const teams = teamGraph(10, 1);

  test('is grouped by the first word of the names, and its users stay outside', () => {
    const { graph, by } = withGroups(teams);
    expect(by).toBe('name');
    expect(membersOf(graph).team3).toEqual(['team3_api', 'team3_core', 'team3_cache', 'team3_db', 'team3_worker']);
    expect(collapse(graph, placesToCollapse(graph)).nodes.map(({ name }) => name)).toEqual([
      'people',
      ...Array.from({ length: 10 }, (_, team) => `team${team}`),
    ]);
  });

  test('is grouped by the second word when all names share the first', () => {
    expect(Object.keys(membersOf(withGroups(renamed(teams, (id) => `prod_${id}`)).graph))).toHaveLength(10);
  });

  test('names a group after all words with which its members start', () => {
    expect(Object.keys(membersOf(withGroups(renamed(teams, (id) => id.replace('_', '_shop_'))).graph))).toContain('team3_shop');
  });

  test('with unrelated names is grouped by its calls, which finds the same teams', () => {
    const { graph, by } = withGroups(renamed(teams, (_, index) => `c${index}`));
    expect(by).toBe('calls');
    expect(Object.values(membersOf(graph))).toEqual(Object.values(membersOf(withGroups(teams).graph)));
  });

  test('has its groups inside the place of their components', () => {
    const nodes = [nodeOf('west', { container: true }), ...teams.nodes.map((node) => ({ ...node, parent: 'west' }))];
    const { graph } = withGroups({ ...teams, nodes });
    expect(graph.nodes.filter(({ id }) => isGroup(id)).map(({ parent }) => parent)).toEqual(Array(10).fill('west'));
  });

  test('of any shape keeps every component and edge, and has each group before its members', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const random = randomGraph(40 + 10 * seed, seed);
      const flat = { ...random, nodes: random.nodes.flatMap((node) => (node.container ? [] : [{ ...node, parent: null }])) };
      const { graph } = withGroups(flat);
      const ids = graph.nodes.map(({ id }) => id);
      expect(ids.filter((id) => !isGroup(id))).toEqual(flat.nodes.map(({ id }) => id));
      expect(graph.nodes.filter(({ parent }, index) => parent !== null && !ids.slice(0, index).includes(parent))).toEqual([]);
      expect(collapse(graph, placesToCollapse(graph)).nodes.length).toBeLessThanOrEqual(30);
    }
  });

  test('with many groups that call each other is a grid in which no edge crosses a card', async () => {
    const { graph } = withGroups(teamGraph(33, 3));
    const laidOut = await layout(collapse(graph, placesToCollapse(graph)), elkInProcess(), new Map(), {
      size: { width: 540, height: 770 },
    });
    expect(laidOut.geometry.sharesLanes).toBe(true);
    expect([...misplaced(laidOut), ...crossing(laidOut), ...crooked(laidOut, boxes(laidOut))]).toEqual([]);
  });
});

describe('a crowded diagram around a queue and shared stores', () => {
  const consumers = ['mail_in', 'mail_out', 'scan_fast', 'scan_slow', 'audit', 'billing', 'export', 'resize'];
  const writers = Array.from({ length: 12 }, (_, index) => `stats_${index}`);
  const calls = [
    ...['people door', 'door shop', 'shop pdf', 'shop drafts', 'shop db', 'shop bus'],
    ...consumers.flatMap((id) => [`bus ${id}`, `${id} db`, `${id} files`]),
    ...writers.flatMap((id) => [`bus ${id}`, `${id} stats_db`, `${id} files`]),
    'shop stats_db',
  ].map((call) => call.split(' '));
  const store = { family: 'data', icon: 'sql_database' };
  const others = { people: { icon: 'users' }, bus: { family: 'messaging' }, db: store, files: store, drafts: store, stats_db: store };
  const nodes = [...new Set(calls.flat())].map((id) => nodeOf(id, new Map(Object.entries(others)).get(id)));
  const { graph } = withGroups({ title: '', direction: 'auto', nodes, edges: calls.map(([from = '', to = '']) => edgeOf(from, to)) });

  test('keeps the cards of its entry and of the stores that several groups use', () => {
    const cards = graph.nodes.filter(({ parent, container }) => parent === null && !container);
    expect(cards.map(({ id }) => id)).toEqual(['people', 'door', 'db', 'bus', 'files']);
  });

  test('has one group for the programs with the same neighbours, and keeps private stores with their programs', () => {
    expect(Object.values(membersOf(graph)).map((members) => members.toSorted())).toEqual(
      [['shop', 'pdf', 'drafts'], consumers, [...writers, 'stats_db']].map((members) => members.toSorted()),
    );
  });
});

test('a small diagram is grouped only on request', () => {
  const small = teamGraph(3, 1);
  expect(withGroups(small)).toEqual({ graph: small, by: null });
  expect(Object.keys(membersOf(withGroups(small, true).graph))).toEqual(['team0', 'team1', 'team2']);
});

test('the communities of a ring of cliques are the cliques', () => {
  const cliques = [0, 4, 8, 12].map((first) => [first, first + 1, first + 2, first + 3]);
  const inside = cliques.flatMap((clique) => clique.flatMap((a) => clique.filter((b) => a < b).map((b) => [a, b] as const)));
  const between = [3, 7, 11, 15].map((last) => [last, (last + 1) % 16] as const);
  expect(communitiesOf(16, [...inside, ...between], 16)).toEqual(cliques);
});
