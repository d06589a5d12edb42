// The edits that state which events start a target.
import { shortList } from '../../../base/index.js';
import { callGraph, callsByCallee } from '../../../catalogue/contracts/call-graph.js';
import { unusedName } from '../../../catalogue/contracts/design-index.js';
import { keyFiltersOf } from '../../../catalogue/contracts/event-calls.js';
import { componentAt } from '../../../catalogue/contracts/view.js';
import { sharesOf } from '../../../catalogue/kinds/messaging/message_queue/subscribers.js';
import { slug } from '../../../catalogue/plan-parts/names.js';
import { editsOnCalls } from '../../fixes/candidates/candidate-edit.js';
import { componentCopyChange } from '../../fixes/candidates/statement-text.js';
import { flowsWithCall, renamedInFlows, writtenCallsTo, type ObstacleCandidate, type ObstacleSite } from './site.js';

export function objectKeyEdits(bucket: string, to: string, site: ObstacleSite): ObstacleCandidate[] {
  const calls = writtenCallsTo(to, [bucket], site).filter((call) => keyFiltersOf(call).length === 0);
  return [
    ...editsOnCalls(calls, { key_prefix: '"incoming/"' }, 'uploads are below that prefix, and results are not'),
    ...editsOnCalls(calls, { key_prefix: '""' }, `the code of \`${to}\` ignores its own results`),
  ].map((each) => ({ ...each, needsDecision: true }));
}

/** Gives each further consumer a copy of a queue. Empty when a flow has several consumers, because its publisher would have to choose. */
export function ownQueueEdits(id: string, site: ObstacleSite): ObstacleCandidate[] {
  const { architecture } = site;
  const queue = componentAt(architecture, id);
  const consumers = callGraph(architecture)
    .callees(id)
    .flatMap((to) => componentAt(architecture, to) ?? [])
    .map((consumer) => ({ consumer, flows: flowsWithCall(id, consumer.id, site) }));
  const all = consumers.flatMap(({ flows }) => flows);
  if (!queue || new Set(all).size < all.length) return [];
  const moved = consumers.slice(1).map((each) => ({ ...each, name: unusedName(architecture, `${queue.name}_${each.consumer.name}`) }));
  return [
    {
      title: `Add ${shortList(moved.map(({ consumer, name }) => `the queue \`${name}\` for \`${consumer.id}\``))}`,
      changes: moved.flatMap(({ flows, name }) => [componentCopyChange(queue, name), ...renamedInFlows(flows, id, name, site)]),
      condition: 'the publishers send each message to the queue of its consumer',
    },
  ];
}

/** Gives the flows with the same consumers a copy of a queue. Empty when one flow has several types of message. */
export function queuePerTypeEdits(id: string, site: ObstacleSite): ObstacleCandidate[] {
  const { architecture } = site;
  const queue = componentAt(architecture, id);
  const types = Map.groupBy(callsByCallee(architecture).get(id) ?? [], (row) => [...sharesOf(row).keys()].sort().join());
  const groups = [...types.values()].map((rows) => [...new Set(rows.map(({ flow }) => flow))]);
  const all = groups.flat();
  if (!queue || groups.length < 2 || new Set(all).size < all.length) return [];
  const moved = groups.slice(1).map((flows) => ({ flows, name: unusedName(architecture, `${queue.name}_${slug(flows[0]?.name ?? '')}`) }));
  return [
    {
      title: `Add ${shortList(moved.map(({ flows, name }) => `the queue \`${name}\` for ${shortList(flows.map((flow) => `\`${flow.name}\``))}`))}`,
      changes: moved.flatMap(({ flows, name }) => [componentCopyChange(queue, name), ...renamedInFlows(flows, id, name, site)]),
      condition: 'the publishers send each message to the queue of its type',
    },
  ];
}
