// The data of the role `broker`, from the logs of the queueing network.
import { sumBy } from '../../../../base/index.js';
import { callsByCallee } from '../../../../catalogue/contracts/call-graph.js';
import { rowsAfter, type CallRow } from '../../../../catalogue/contracts/call-table.js';
import { MAIN_STATION_ROLE } from '../../../../catalogue/contracts/primitives/server.js';
import { viewAt, viewOf } from '../../../../catalogue/contracts/view.js';
import { BANDWIDTH, transferStep } from '../../../../catalogue/kinds/messaging/message_queue/bandwidth.js';
import { hasBrokers } from '../../../../catalogue/kinds/messaging/message_queue/behaviour.js';
import { engineOf } from '../../../../catalogue/kinds/messaging/message_queue/engines/index.js';
import { limitedGroups, sharedReadRate } from '../../../../catalogue/kinds/messaging/message_queue/partition-limit.js';
import { jobOf } from '../../../../catalogue/kinds/messaging/message_queue/jobs.js';
import { isShared } from '../../../../catalogue/kinds/messaging/message_queue/members.js';
import { maxMessageSize, messageTime } from '../../../../catalogue/kinds/messaging/message_queue/messages.js';
import { storedSize } from '../../../../catalogue/kinds/messaging/message_queue/compression.js';
import { discardsDeadLetters } from '../../../../catalogue/kinds/messaging/message_queue/redelivery.js';
import { subscribersOf } from '../../../../catalogue/kinds/messaging/message_queue/subscribers.js';
import type { ComponentView } from '../../../../catalogue/contracts/behaviour.js';
import type { Component } from '../../../../model/index.js';
import type { MessageLog } from '../../../../queueing/network/index.js';
import { isApplication } from '../../../export/programs/software.js';
import { callId } from '../../../export/programs/stand-in/calls.js';
import { hostOf } from '../../../export/programs/stand-in/clients.js';
import type { Broker, TopicSettings } from '../../../export/programs/stand-in/program/rehearsal/broker/broker.js';
import type { Scene } from '../../../export/programs/stand-in/scene.js';
import { unplayedProperties } from '../front/stated.js';

const PLAYED = `engine runs_in replicas time cores concurrency partitions partition_threads acks retention message_size max_message_size key hot_key key_skew
  consumers dead_letter max_receives backoff queue prefetch visibility_timeout consumer_timeout max_poll_interval session_timeout
  static_membership batch linger compression high_throughput enhanced_fan_out disk_bandwidth network delivery ordered failover`;

/** These change only a price, or the loss of single brokers, which the faults name as unplayed. */
const OF_REPLICATION = 'replication_factor replication min_in_sync storage';

/** The imitation of the brokers of a queue, with all topics on them. `unplayed` is about this queue alone. */
export function brokerOf(queue: Component, scene: Scene): { data: Broker; unplayed: string[] } {
  const { architecture, compiled } = scene;
  const { id } = hostOf(queue, architecture);
  const { logs = [], stations } = compiled.network;
  const topics = logs.flatMap((log) => {
    const view = viewAt(architecture, log.owner, 'message_queue');
    return view && hostOf(view.component, architecture).id === id ? topicOf(view, log, scene) : [];
  });
  const { replicas = 1, servers = 1 } = stations[compiled.builder.lookup(queue.id, MAIN_STATION_ROLE) ?? -1] ?? {};
  const own = logs.find(({ owner }) => owner === queue.id);
  return {
    data: {
      id,
      cores: Math.max(1, replicas * servers),
      transfers: stations[compiled.builder.lookup(id, BANDWIDTH) ?? -1]?.replicas ?? 1,
      topics,
    },
    unplayed: [
      ...unplayedProperties(queue, `${PLAYED} ${OF_REPLICATION}`),
      ...(own ? gapsOf(viewOf<'message_queue'>(queue), own, scene) : []),
    ],
  };
}

/** The parts of a log that the imitation lacks. */
function gapsOf(view: ComponentView<'message_queue'>, { competing, keys, groups }: MessageLog, scene: Scene): string[] {
  const hasReadLimit = sharedReadRate(view) !== null && groups.length > (engineOf(view).readLimit?.groups ?? Infinity);
  return [
    ...(competing && keys.type === 'hashed' && keys.of ? [view.ordered ? 'ordered' : 'key'] : []),
    ...(hasReadLimit ? ['enhanced_fan_out: off'] : []),
    ...groups.flatMap(({ name }) => (canConsume(name, scene) ? [] : `${view.id} ~> ${name}`)),
  ];
}

function canConsume(id: string, { find, isServed }: Scene): boolean {
  const component = find(id);
  return component !== null && (isApplication(component) || isServed(component));
}

function topicOf(view: ComponentView<'message_queue'>, log: MessageLog, scene: Scene): TopicSettings {
  const { architecture } = scene;
  const { builder, network } = scene.compiled;
  const transfer = transferStep(view, builder);
  const groups = log.groups.filter(({ name }) => canConsume(name, scene));
  const isDivided = isShared(view) && log.groups.length > 1 && subscribersOf(architecture, view.id).length === 0;
  const shareOf = (row: CallRow, name: string): number =>
    sumBy(rowsAfter(row), ({ parent, call, times }) => (parent === row && call.to === name ? times : 0));
  return {
    ...log,
    id: view.id,
    hasKeys: log.keys.type === 'hashed',
    isTooLarge: storedSize(view) > maxMessageSize(view),
    discardsDeadLetters: discardsDeadLetters(view),
    election: hasBrokers(view) ? log.failover : 0,
    unsafeFor: log.acks === 'all' || !hasBrokers(view) ? undefined : log.copying,
    transfer: transfer?.do === 'serve' ? transfer.time : undefined,
    limits: limitedGroups(view, architecture).flatMap(({ role, share }) => {
      const limiter = network.limiters[builder.lookup(view.id, role) ?? -1];
      return limiter ? { weight: share, limiter } : [];
    }),
    groups,
    publications: (callsByCallee(architecture).get(view.id) ?? []).map((row) => ({
      call: callId(row),
      flow: row.flow.name,
      weight: scene.rateOf(row),
      time: messageTime(view, row.call.operation),
      ...jobOf(view, row.call, architecture),
      shares: isDivided ? groups.map(({ name }) => shareOf(row, name)) : undefined,
    })),
  };
}
