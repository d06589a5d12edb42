import type { Architecture, Component } from '../../../../model/index.js';
import { callsByCallee } from '../../../contracts/call-graph.js';
import type { IgnoredValue, Ignoring } from '../../../contracts/ignored-value.js';
import type { StatementSupport } from '../../../contracts/statement-support.js';
import { componentAt, viewOf } from '../../../contracts/view.js';
import { sharedBrokers } from './brokers.js';

const POLLS = ['consume', 'read'];

export const queueStatements: StatementSupport = {
  containers: { message_queue: (topic, _, architecture) => sharedBrokers(topic, (id) => componentAt(architecture, id)) !== null },
  arrows: ['async'],
  otherMeanings: (queue, architecture) => [...backlogLimit(queue), ...polls(queue, architecture)],
  misleading: ['queue', ...POLLS],
};

const UNBOUNDED: Ignoring = {
  cause: 'not_modelled',
  text: ' on the backlog: it limits only the requests that wait for a broker; expect a `lag` instead',
  changes: ['errors'],
  worsens: true,
};

function backlogLimit(component: Component): IgnoredValue[] {
  const { queue } = viewOf<'message_queue'>(component);
  return queue === undefined ? [] : [{ ...UNBOUNDED, component, property: 'queue', fromBacklog: queue }];
}

function polls(component: Component, architecture: Architecture): IgnoredValue[] {
  return (callsByCallee(architecture).get(component.id) ?? []).flatMap(({ call }): IgnoredValue[] => {
    if (call.operation === null || !POLLS.includes(call.operation)) return [];
    const text = ` on the backlog: the call counts as a publication; write \`${call.to} ~> ${call.from}\` after the publisher`;
    return [{ cause: 'not_modelled', text, changes: ['own'], worsens: true, component, call, property: call.operation }];
  });
}
