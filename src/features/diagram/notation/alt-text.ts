import { shortList } from '../../../base/index.js';
import type { FlowDetail } from '../flow/flow.js';
import type { DiagramGraph } from '../graph/graph.js';

/** The number of names or connections that a text lists. */
const MOST = 20;

/** "Architecture diagram of Shop. Components: web, db. Connections: web to db." */
export function graphText({ title, nodes, edges }: DiagramGraph): string {
  const names = new Map(nodes.map((node) => [node.id, node.title ?? node.name]));
  const cards = nodes.filter(({ container }) => !container).map((node) => node.title ?? node.name);
  return `Architecture diagram${of(title)}.${sentence('Components', cards)}${sentence('Connections', between(edges, names))}`;
}

export function sequenceText({ summary, participants, rows }: FlowDetail): string {
  const names = new Map(participants.map(({ id, title }) => [id, title]));
  const calls = rows.filter((each) => each.row === 'call');
  const numbered = between(calls, names).map((call, index) => `${calls[index]?.at ?? ''}. ${call}`);
  return `Sequence diagram${of(summary.title ?? summary.name)}.${sentence('Calls', numbered)}`;
}

function between(ends: readonly { readonly from: string; readonly to: string }[], names: ReadonlyMap<string, string>): string[] {
  return ends.map(({ from, to }) => `${names.get(from) ?? from} to ${names.get(to) ?? to}`);
}

function of(title: string): string {
  return title === '' ? '' : ` of ${title}`;
}

function sentence(subject: string, parts: readonly string[]): string {
  return parts.length > 0 ? ` ${subject}: ${shortList(parts, MOST)}.` : '';
}
